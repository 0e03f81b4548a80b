"""Prepared sections: their recording, their key, the cache, and the command that fills it."""

import asyncio
import gzip
import json
import os
from functools import cache
from pathlib import Path
from types import SimpleNamespace

import pytest
from waiting import HANG_S

from orrery.cli.application import run as orrery
from orrery.records.prepared import PreparedStep
from orrery.run import release
from orrery.runner.lessons.section_recorder import SUMMARY, SectionSummary, record_section
from orrery.runner.refusals import Refusal
from orrery.server.classroom.preparing import Preparer
from orrery.server.classroom.section_cache import SectionCache, key_of
from orrery.teaching.lessons.outline import Outline
from orrery.teaching.lessons.reading import read

pytestmark = pytest.mark.integration

TEXT = Path(__file__).with_name("transcripts").joinpath("lesson.yaml").read_text()
SHORT = "{format: lesson/1, title: Short, parts: [{title: One, minutes: 1, steps: [%s]}]}"
STEP = "{start: {cluster: small}, say: Hello., do: [%s]}"


def section_of(text=TEXT, folder=None):
    return Outline(read(text, folder).lesson).sections[0]


@cache
def recorded():
    return dict(filter(None, record_section(section_of(), 7)))


def step(number):
    return PreparedStep.model_validate_json(gzip.decompress(recorded()[str(number)]))


def test_steps_follow_each_other_and_none_knows_a_later_answer():
    steps, answer = [step(number) for number in range(3)], section_of().steps[1].place
    assert [each.snapshot is not None for each in steps] == [True, False, False]
    assert [each.to_ns for each in steps[:2]] == [each.from_ns for each in steps[1:]]
    assert [each.results.get(answer) for each in steps] == [None, None, (False, True)]
    for name in ("0", "0-details", "1", "1-details"):
        assert b"It survives" not in gzip.decompress(recorded()[name])
    assert any(path.startswith("/story/why") for path, _, _ in json.loads(gzip.decompress(recorded()["0-details"])))


def test_a_section_is_recorded_the_same_every_time():
    assert dict(filter(None, record_section(section_of(), 7))) == recorded()


def test_a_step_begins_with_its_own_pod_or_request():
    steps = """
        {start: {cluster: small, do: [run: kubectl run old --image=nginx:1.27, wait: apps.old.ready == 1]},
         do: [wait: 1s, run: kubectl run new --image=nginx:1.27, wait: 2s], say: A., show: reported,
         subjects: [run=new]},
        {do: [run: kubectl get nodes, wait: 1s, run: kubectl get secrets], say: B., show: access, subjects: [request]}
    """
    files = dict(filter(None, record_section(section_of(SHORT % steps), 7)))
    for name, own, other in (("0", "new", "old"), ("1", "secrets", "nodes")):
        figures = json.loads(gzip.decompress(files[name]))["figures"]
        assert figures[0]["at_ms"] == 0 and own in str(figures[0]) and f"{other}'" not in str(figures)


def test_the_run_of_a_step_replays_to_its_digest(tmp_path, capsys):
    (tmp_path / "run.json").write_text(step(2).run)
    assert orrery(["replay", str(tmp_path / "run.json")]) == 0
    assert SectionSummary.model_validate_json(recorded()[SUMMARY]).steps[2].run.digest in capsys.readouterr().out


def test_the_key_follows_seed_steps_files_and_code_but_not_notes(tmp_path, monkeypatch):
    def key(pod="a", seed=1, text=SHORT % (STEP % "{apply: pod.yaml}")):
        (tmp_path / "pod.yaml").write_text(f"{{apiVersion: v1, kind: ConfigMap, metadata: {{name: {pod}}}}}")
        return key_of(section_of(text, tmp_path), seed)

    assert key() == key(text=SHORT % (STEP.replace("say:", "notes: Mine., say:") % "{apply: pod.yaml}"))
    keys = [key(), key(pod="b"), key(seed=2), key(text=SHORT % (STEP % "{wait: 1s}"))]
    home = tmp_path / "orrery"
    monkeypatch.setattr(release, "HOME", home)
    try:
        for name in (
            release.CATALOGUE, "teaching/__init__.py", "teaching/fields.txt", "runner/__init__.py", "server/__init__.py"
        ):
            (home / name).parent.mkdir(parents=True, exist_ok=True)
            (home / name).write_text(name)
            release.recording_release.cache_clear()
            keys.append(key())
    finally:
        release.recording_release.cache_clear()
    assert len(set(keys)) == len(keys) - 1 and keys[-1] == keys[-2], "only the server's code shapes no recording"


def test_the_cache_drops_what_was_used_longest_ago_and_what_is_damaged(tmp_path):
    kept = SectionCache(tmp_path, most_bytes=2500)
    for age, key in enumerate("ab"):
        kept.write(key, {"0": bytes(1000)})
        os.utime(tmp_path / f"{key}.zip", (age, age))
    assert kept.read("a") == {"0": bytes(1000)}
    kept.write("c", {"0": bytes(1000)})
    assert [kept.has(key) for key in "abc"] == [True, False, True]
    (tmp_path / "c.zip").write_bytes((tmp_path / "c.zip").read_bytes().replace(bytes(1000), b"x" * 1000))
    assert kept.read("c") is None and not kept.has("c")


def test_an_unexpected_error_answers_whoever_waits_for_a_step(tmp_path):
    async def start():
        raise OSError("too many open files")

    async def wait():
        preparer = Preparer(SimpleNamespace(seed=1, processes=SimpleNamespace(start=start)), SectionCache(tmp_path))
        await asyncio.wait_for(preparer.file(preparer.key_of(section_of()), "0"), HANG_S)

    with pytest.raises(Refusal):
        asyncio.run(wait())


@pytest.mark.parametrize(("action", "code", "told"), [
    ("{wait: 1s}", 0, "1 section is prepared"), ("{expect: 1 == 2}", 2, "'One' cannot be played"),
])
def test_the_command_fills_the_cache_or_names_what_fails(tmp_path, monkeypatch, capsys, action, code, told):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    (tmp_path / "mine.yaml").write_text(SHORT % (STEP % action))
    assert orrery(["lesson", "prepare", str(tmp_path / "mine.yaml"), "--seed", "3"]) == code
    assert told in "".join(capsys.readouterr())
    assert SectionCache().has(key_of(section_of(SHORT % (STEP % action)), 3))
