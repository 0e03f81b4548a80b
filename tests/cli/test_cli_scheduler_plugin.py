"""`--scheduler-plugin FILE`: custom plugins in a run, and the error messages for invalid files."""

import json
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from orrery.cli.application import application

pytestmark = pytest.mark.integration

EXAMPLES = Path(__file__).parents[2] / "examples"


def orrery(*words: str) -> Result:
    return CliRunner().invoke(application, list(words), standalone_mode=False)


def test_a_plugin_changes_the_run_which_stays_reproducible() -> None:
    words = ("run", "--for", "12s", "--seed", "3")
    plain = json.loads(orrery(*words).stdout)
    own = [json.loads(orrery(*words, "--scheduler-plugin", str(EXAMPLES / "scheduler_plugin.py")).stdout)
           for _ in range(2)]
    assert own[0]["sha256"] == own[1]["sha256"] != plain["sha256"]


def test_an_invalid_plugin_file_is_reported_in_one_sentence(tmp_path: Path) -> None:
    for name, text, words in (
        ("loop.py", "while True: pass", "loop.py, line 1: TooManySteps"),
        ("empty.py", "", "it has no plugin"),
        ("clock.py", "import time", "a plugin may not import time"),
    ):
        (tmp_path / name).write_text(text)
        result = orrery("run", "--for", "1s", "--scheduler-plugin", str(tmp_path / name))
        assert words in str(result.exception)
    assert "cannot be read: No such file" in str(
        orrery("run", "--for", "1s", "--scheduler-plugin", str(tmp_path / "nowhere.py")).exception
    )
