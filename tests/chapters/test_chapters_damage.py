"""A student who breaks something is told what, and can finish the chapter with what the page offers."""

import random
import re
from pathlib import Path

import pytest
from terminal_client import TerminalClient
from waiting import until

from orrery.kernel import SECOND
from orrery.records.chapters import StepRequest
from orrery.runner.process.side_replay import SideReplay
from orrery.teaching.chapters import placeholders
from orrery.teaching.chapters.library import built_in_chapters
from orrery.teaching.exercises.chapter_damage import damage_of
from orrery.teaching.exercises.checking import prepared
from orrery.teaching.exercises.copies import copy_at
from orrery.teaching.exercises.side_work import due_work, take_result
from orrery.teaching.lessons.library import CHAPTERS
from orrery.teaching.lessons.reading import read

pytestmark = pytest.mark.integration

IDS = sorted(path.stem for path in CHAPTERS.glob("*.yaml"))
KINDS = "pods,deployments,services,configmaps,secrets,pvc,pv,pdb,serviceaccounts,roles,rolebindings"
OWN = """
format: exercise/1
id: own
title: Own
task: Read a setting.
within: 10s
start: {cluster: small, do: [run: kubectl create configmap a]}
steps:
  - {id: hello, say: Hello.}
  - {id: read, say: There is a., task: List it., type: [kubectl get cm a], until: printed.contains('DATA')}
  - {id: click, say: Use the mouse., task: Crash a worker., until: "!nodes['worker-1'].ready"}
"""


class Learner:
    """Knows only the record of the current step, as the page does."""

    def __init__(self, chapter, seed=1):
        self.checks = 0
        self.enter(prepared(next((each for each in built_in_chapters() if each.id == chapter), chapter), seed))

    def enter(self, run):
        self.run, self.terminal = run, TerminalClient(run.simulation, page=True)

    @property
    def step(self):
        return self.run.attempt.current.record()

    def wait(self, seconds, until=lambda: False):
        for _ in range(seconds):
            if until():
                return
            self.run.kernel.run_for(SECOND)
            if (work := due_work(self.run)) is not None:
                self.checks += 1
                take_result(self.run, work(self.run))

    def type(self, text):
        for line in text.split("\n"):
            self.terminal.type(line)
            self.wait(60, lambda: self.terminal.kind != "busy")
        if self.terminal.kind == "busy":
            self.terminal.interrupt()
        self.wait(3)

    def ask(self, action):
        self.run.take_step(StepRequest(action=action, number=self.step.number))

    def go_back(self):
        self.enter(copy_at(self.run, self.step.damage.back_ns))

    def read(self):
        self.wait(3)
        self.wait(120, lambda: self.step.state != "preparing" or self.step.damage)
        self.ask("predict")

    def take_step(self):
        """Returns whether the page led back."""
        self.read()
        while self.step.has_hint:
            self.ask("hint")
        for line in () if self.step.damage or self.step.state == "done" else self.step.solution or self.step.commands:
            self.type(line)
        self.wait(480, lambda: self.step.state == "done" or self.step.damage)
        if self.step.damage:
            self.go_back()
            return True
        assert self.step.state == "done", f"stranded at {self.step.step}: {self.terminal.printed[-300:]}"
        self.ask("next")
        return False

    def reach(self, step):
        while self.run.attempt.is_open and self.step.step != step:
            assert not self.take_step()
        self.read()
        return self

    def deletions(self):
        """A command for each file, and for each object that no controller would replace."""
        lines = [f"rm {name}" for name in self.terminal.run("ls -1").split() if name.endswith(".yaml")]
        for namespace in ("default", "test"):
            names = self.terminal.run(f"kubectl get {KINDS} -n {namespace} -o name").split()
            own = [each for each in names if not re.search(r"/(default|kube.*)$|^pod/.*-.*-", each)]
            lines += [f"kubectl delete {each} -n {namespace} --wait=false" for each in own]
        return lines


def test_a_task_is_not_done_without_its_service_and_one_step_back_finishes_the_chapter():
    learner = Learner("services").reach("unlabel")
    assert learner.checks == 0
    learner.type("kubectl delete svc shop")
    assert learner.step.damage.text.en == "The Service `shop` has been deleted. Step 6 will not work as written."
    learner.type(learner.run.attempt.current.solution[0])
    learner.wait(20, lambda: learner.step.may_skip)
    assert (learner.step.state, learner.step.then, learner.step.prediction.right) == ("working", None, None)
    learner.ask("next")
    learner.read()
    learner.type("kubectl set selector service shop app=shpo")
    assert (learner.step.number, learner.step.remark, learner.step.damage.back_to) == (5, None, 4)
    assert copy_at(learner.run, learner.run.kernel.now_ns).attempt.current.record() == learner.step
    learner.go_back()
    assert learner.reach("").run.attempt.record().state == "passed"


@pytest.mark.parametrize(("chapter", "step", "line", "said"), [
    ("resources", "request", "rm report.yaml shop.yaml", "The file `report.yaml` is missing. Step 4 will"),
    ("pods", "inside", "kubectl delete pod shop", "The Pod `shop` has been deleted. This step will"),
    ("pods", "run", "ssh worker-1 poweroff; ssh worker-2 systemctl stop kubelet",
     "The machine `worker-1` is down. `kubelet` is not running on `worker-2`."),
    ("pods", "nodes", "kubectl create quota none --hard=pods=0", "The ResourceQuota `none` is not expected"),
    ("pods", "list", "kubectl exec -it shop -- sh\nrm -r /usr/share/nginx", "because of `rm -r /usr/share/nginx`"),
    ("services", "labels", "kubectl scale deploy shop --replicas=0", "The Deployment `shop` is not in the state"),
    ("probes", "readiness", "kubectl delete pod visitors --now", "The Pod `visitors` has been deleted"),
    ("yaml", "file", "kubectl config set-context --current --namespace=x", "The file `.kube/config` is not"),
    ("yaml", "file", "echo > shop.yaml", "The file `shop.yaml` is not in the state"),
])
def test_the_damage_is_named(chapter, step, line, said):
    learner = Learner(chapter).reach(step)
    learner.type(line)
    assert said in learner.step.damage.text.en


@pytest.mark.parametrize("forks", [True, False])
def test_an_own_chapter_reports_only_what_going_back_would_repair(forks, monkeypatch):
    for module in ("side_work", "copies"):
        monkeypatch.setattr(f"orrery.teaching.exercises.{module}.has_fork", lambda: forks)
    learner = Learner(*read(OWN).lesson.exercises.values())
    learner.type("kubectl create configmap b")
    assert (learner.step.damage, learner.checks) == (None, int(forks))
    learner.type("kubectl delete configmap a")
    assert learner.step.damage.text.en.startswith("The ConfigMap `a` has been deleted. Step 2")
    learner.type("kubectl create configmap a")
    assert learner.step.damage is None


def test_a_replay_in_another_process_finds_the_same_damage():
    learner = Learner(*read(OWN).lesson.exercises.values())
    learner.terminal.run("kubectl delete configmap a")
    learner.run.kernel.run_for(SECOND)
    work = due_work(learner.run)
    result = until(SideReplay(learner.run.simulation, work).result)
    assert "has been deleted" in result and result == work(learner.run)


def test_nothing_is_blamed_on_a_typo_before_the_check_and_a_finished_task_disproves_the_damage():
    learner = Learner(*read(OWN).lesson.exercises.values()).reach("read")
    for line in ("kubectl delete cm a", "kubectl get cm a"):
        learner.terminal.run(line)
    assert (learner.step.is_checking, learner.step.remark) == (True, None)
    learner.wait(2)
    assert learner.step.damage and not learner.step.is_checking
    learner.terminal.run("kubectl get cm")
    assert (learner.step.state, learner.step.damage) == ("done", None)


def test_a_wrong_edit_for_the_task_raises_no_alarm_until_the_solution_is_shown():
    learner = Learner("yaml").reach("edit")
    learner.type("sed -i s/1.27/1.99/ shop.yaml")
    while learner.step.has_hint:
        assert learner.checks and learner.step.damage is None
        learner.ask("hint")
    assert "`shop.yaml`" in learner.step.damage.text.en


def test_a_solution_may_use_a_variable_from_an_earlier_step():
    text = OWN.replace("Hello.", "Hello., task: Name it., type: [A=cm], until: last.ok").replace("get cm", "get $A")
    learner = Learner(*read(text).lesson.exercises.values()).reach("read")
    learner.type("kubectl create configmap b")
    assert learner.checks and learner.step.damage is None
    learner.type("unset A")
    assert learner.step.damage.back_to == 0


def test_undo_is_suggested_only_for_a_command_that_has_changed_something():
    (chapter,) = read(OWN.replace("Crash a worker.", '"Write `KEY: VALUE`."')).lesson.exercises.values()
    learner = Learner(chapter).reach("click")
    for line, is_change in [
        ("kubectl label cm a KEY=VALUE", True), ("kubectl label cm a KEY=VALUE", False),
        ("kubectl label pod NAME app-", False), ("kubectl label cm a b=c; kubectl get pod NAME", True),
    ]:
        learner.terminal.run(line)
        remark = learner.step.remark
        assert "placeholder" in remark.en and ("Undo" in remark.en) == ("되돌리기" in remark.ko) == is_change, line


def test_a_placeholder_is_noticed_in_a_file_and_in_a_command_that_succeeds():
    (chapter,) = read(OWN.replace("Crash a worker.", '"Write `KEY: VALUE`."')).lesson.exercises.values()
    learner = Learner(chapter).reach("click")
    remarks = []
    for line in ("kubectl label cm a KEY=VALUE", "echo 'a: VALUE' > a.yaml", "sed -i s/VALUE/b/ a.yaml", "echo NAME"):
        learner.terminal.run(line)
        remarks.append(learner.step.remark and learner.step.remark.en.partition(". ")[0])
    assert remarks == ["`KEY` is a placeholder", "`a.yaml` still contains the placeholder `VALUE`", None, None]
    page = Path(__file__).parents[2] / "frontend/src/views/terminal/editor.ts"
    assert f"'{placeholders.WORDS}'" in page.read_text()


@pytest.mark.parametrize("name", IDS)
def test_no_damage_is_found_after_any_command_of_the_solutions(name):
    learner = Learner(name, seed=2)
    while learner.run.attempt.is_open:
        learner.read()
        for line in learner.run.attempt.current.solution:
            learner.type(line)
            assert damage_of(learner.run) is None, line
        learner.wait(480, lambda: learner.step.state == "done")
        assert learner.step.state == "done"
        learner.ask("next")


@pytest.mark.parametrize("name", IDS)
def test_a_chapter_can_be_finished_after_deletions_before_random_steps(name):
    learner, chance, returns = Learner(name), random.Random(name), 0
    count = len(learner.run.attempt.exercise.steps)
    damaged = chance.sample(range(count), count // 2 + 1)
    while learner.run.attempt.is_open:
        if learner.step.number in damaged:
            damaged.remove(learner.step.number)
            lines = learner.deletions()
            for line in chance.sample(lines, len(lines)):  # until one was needed
                learner.type(line)
                if learner.step.damage:
                    assert re.search("been deleted|is missing", learner.step.damage.text.en), (learner.step.step, line)
                    break
        returns += learner.take_step()
        assert returns <= count
    assert returns and learner.run.attempt.record().state == "passed"
