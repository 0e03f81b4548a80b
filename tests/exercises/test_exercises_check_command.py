"""`orrery lesson check` finds expressions that can never be true, and gives their lines."""

from pathlib import Path

import pytest
from click.testing import CliRunner

from orrery.cli.commands.lesson import check

pytestmark = pytest.mark.integration

EXERCISE = """format: exercise/1
id: a
title: Title
task: Scale ${{ objects['deployments/web'].metadata.nmae }}.
start:
  cluster: small
  do: [run: kubectl create deployment web --image=nginx:1.27, run: kubectl create configmap gone]
problem: [run: kubectl delete configmap gone]
goals:
  - id: a
    text: Scaled
    check: objects['deployments/web'].spec.replicas == 2 && objects['configmaps/solved'].kind == 'ConfigMap'
  - {id: b, text: Later, needs: [a], after: [run: kubectl run trial --image=nginx], check: apps.trial.restarts == 0}
never:
  - {text: a, check: "objects['deployments/web'].spec.pasued == true"}
  - {text: b, check: apps.wbe.restarts > 0}
  - {text: c, check: "objects['deployments/web'].spec.paused == true || apps.web.restarts > 0"}
  - {text: d, check: "objects['secrets/cheated'].type == 'Opaque' || 'pods/forbidden' in objects"}
  - {text: e, check: "objects['configmaps/gone'].data.a == 'b'"}
solutions: [[run: kubectl scale deployment web --replicas=2; kubectl create configmap solved]]
cheats: [[run: kubectl create secret generic cheated]]
within: 30s
"""
LESSON = """format: lesson/1
title: Title
parts:
  - title: Part
    minutes: 1
    steps:
      - start: {cluster: small, do: [run: kubectl create deployment web --image=nginx:1.27]}
        do: [wait: "objects['deployments/web'].status.redyReplicas == 1 || seconds > 1"]
        question:
          ask: Does it restart?
          options:
            - {text: "Yes", right: apps.wbe.restarts > 0, why: It runs.}
            - {text: "No", right: apps.web.restarts == 0}
        say: It does not.
"""


def mistakes(folder: Path, text: str, seeds: int) -> list[str]:
    (file := folder / "a.yaml").write_text(text)
    result = CliRunner().invoke(check, [str(file), f"--seeds={seeds}"], standalone_mode=False, catch_exceptions=False)
    assert result.return_value == 1
    return [line.removeprefix(f"{file}: ") for line in result.stdout.splitlines() if line.startswith(f"{file}: ")]


@pytest.mark.parametrize("forks", [True, False], ids=["forked", "replayed"])
def test_an_exercise_may_name_only_what_one_of_its_runs_has_or_a_rule_forbids(forks, tmp_path, monkeypatch) -> None:
    monkeypatch.setattr("orrery.teaching.exercises.copies.has_fork", lambda: forks)
    task, field, name = mistakes(tmp_path, EXERCISE, 1)
    assert task.startswith("line 4: ") and "no field 'nmae'; did you mean 'name'?" in task
    assert field == "line 15: a: objects['deployments/web'].spec has no field 'pasued'; did you mean 'paused'?"
    assert name.startswith("line 16: a: no run had the app 'wbe'; did you mean 'web'?")


def test_the_waits_and_answers_of_a_lesson_are_checked_too(tmp_path: Path) -> None:
    wait, answer = mistakes(tmp_path, LESSON, 1)
    assert wait.startswith("line 8: ") and "'redyReplicas'" in wait
    assert answer.startswith("line 12: ") and "'wbe'" in answer


def test_fields_are_checked_without_a_run(tmp_path: Path) -> None:
    assert [each.partition(":")[0] for each in mistakes(tmp_path, EXERCISE, 0)] == ["line 4", "line 15"]
