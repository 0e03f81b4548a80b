"""What `orrery lesson export` checks before it renders a clip."""

import click
import pytest

from orrery.cli.application import run as orrery
from orrery.cli.clips.encoding import FORMATS
from orrery.cli.clips.lesson_clip import Shot, check_length, step_range


@pytest.mark.parametrize(("text", "indexes"), [(None, [0, 1, 2, 3]), ("2", [1]), ("2-3", [1, 2]), ("3-", [2, 3])])
def test_steps_are_numbered_from_one_and_include_the_last(text, indexes):
    assert [*step_range(text, 4)] == indexes


@pytest.mark.parametrize(("line", "problem"), [
    ("leader-crash a.mp4 --steps 0", "numbered from 1 to 5"),
    ("leader-crash a.mp4 --steps 2-6", "numbered from 1 to 5"),
    ("leader-crash a.mp4 --steps 6-", "numbered from 1 to 5"),
    ("leader-crash a.mp4 --steps 3-2", "use 2-3"),
    ("leader-crash a.mp4 --steps 1,2", "not a step or a range"),
    ("leader-crush a.mp4", "did you mean leader-crash?"),
    ("absent.yaml a.mp4", "absent.yaml cannot be read"),
    ("leader-crash absent/a.gif", "the folder absent does not exist"),
    ("leader-crash a.webm", "ending in .mp4 or .gif"),
    ("leader-crash a.html --steps 1", "ending in .mp4 or .gif"),
    ("leader-crash a.mp4 --handout", "omit --handout"),
    ("leader-crash a.MP4", "apt install ffmpeg"),
    ("leader-crash a.html", "apt install chromium"),
])
def test_a_mistake_gets_one_line_and_leaves_no_file(line, problem, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", str(tmp_path))
    assert orrery(["lesson", "export", *line.split(), "--browser", "absent"]) == 2
    (said,) = capsys.readouterr().err.splitlines()
    assert problem in said and [*tmp_path.iterdir()] == []


def test_a_clip_that_is_too_long_is_refused_with_a_range_that_fits():
    shots = [Shot(step, 0, 60_000) for step in range(4, 9)]
    check_length(shots, FORMATS[".mp4"])
    check_length(shots[:3], FORMATS[".gif"])
    with pytest.raises(click.ClickException, match="5.0 minutes, but the limit for GIF is 3 minutes: try --steps 5-7"):
        check_length(shots, FORMATS[".gif"])
