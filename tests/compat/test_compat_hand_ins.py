"""The lesson, hand-ins and run in `94ab0748` give what their README states."""

import csv
import io
from pathlib import Path

import pytest
from other_release import add_a_random_draw
from terminal_client import TerminalClient

from orrery.cli.application import run as orrery
from orrery.run.documents import read_run
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

SAMPLES = Path(__file__).with_name("94ab0748")


@pytest.fixture(autouse=True)
def _in_the_folder(monkeypatch):
    monkeypatch.chdir(SAMPLES)


def grades(tmp_path, *arguments, code=0):
    assert orrery(["grade", *arguments, "--csv", str(tmp_path / "out.csv")]) == code
    return list(csv.DictReader(io.StringIO((tmp_path / "out.csv").read_text(encoding="utf-8-sig"))))


def test_the_lesson_has_no_mistakes(capsys):
    assert orrery(["lesson", "check", "week.yaml", "--seeds", "1"]) == 0
    assert "No mistakes" in capsys.readouterr().out


def test_the_hand_ins_keep_their_grades(tmp_path):
    rows = grades(tmp_path, "solved.json", "solved.link", "unsolved.json", "--lesson", "week.yaml")
    assert [[row[key] for key in ("name", "points", "bakery/serves", "bakery/spare", "hints")] for row in rows] == [
        ["김하나", "5", "2", "3", "0"], ["김하나", "5", "2", "3", "0"], ["Bo O'Neil", "2", "2", "0", "1"],
    ]


def test_practice_earns_nothing_in_the_exam(tmp_path):
    assert grades(tmp_path, "unsolved.json", "--lesson", "exam.yaml", code=1)[0]["points"] == "0"


@pytest.mark.parametrize("has_other_names", [False, True])
def test_a_hand_in_that_names_a_pod_keeps_its_grade(tmp_path, monkeypatch, has_other_names):
    if has_other_names:
        add_a_random_draw(monkeypatch)
    assert grades(tmp_path, "names-a-pod.json", "--lesson", "mode.yaml")[0]["points"] == "1"


def test_the_run_has_its_objects_and_its_image():
    assert orrery(["replay", "run.json"]) == 0
    document = read_run(Path("run.json").read_text(encoding="utf-8"))
    run = Simulation(document.seed, document.cluster(), epoch_s=document.epoch_s)
    run.kernel.inbox.replay(document.taken(), until_ns=document.until_ns)
    terminal = TerminalClient(run)
    assert terminal.run("kubectl get deploy -o name; kubectl get cm note -o jsonpath={.data.text}").split() == [
        "deployment.apps/hello", "월요일",
    ]
    assert "ready to serve" in terminal.run("kubectl wait --for=condition=Ready pod/own; kubectl logs own")
