"""What Undo offers, the worked solution, and the moment at which a copy opens."""

import pytest
from exercise_lab import SOLUTION, exercise, mistakes_in, types
from terminal_client import TerminalClient

from orrery.teaching.exercises.checking import prepared

pytestmark = pytest.mark.integration

WORKED = f"worked:\n  - {{say: Scale it., run: '{SOLUTION}'}}\n  - {{when: 'false', say: Never.}}\ndebrief"


def test_only_commands_that_have_changed_something_are_kept():
    run = prepared(exercise(), 1)
    terminal, app = TerminalClient(run.simulation, page=True), run.attempt.observer.saved["app"]
    changes = [
        f"kubectl label deployment {app} a=b", "echo a > /opt/note", "ssh worker-1 systemctl restart kubelet; false",
        "mv /opt/note /opt/other", "kubectl create namespace a", "V=restart; systemctl --quiet $V kubelet",
        "kubectl run a --image=nginx:1.27; kubectl wait --for=condition=Ready pod/a", "kubectl exec a -- touch /srv/a",
        "kubectl exec a -- sh -c 'echo a > /srv/b'",
    ]
    others = [
        f"kubectl scale deployment {app} --replicas=0", "kubectl create cm a --dry-run=server", "kubectl delete pod no",
        "kubctl get pods", "systemctl restart nothing", "rm /opt/nothing", "alias g=ls; X=1; cd /etc", "man ls",
        "sed -i s/absent/x/ /etc/hosts", "systemctl status kubelet", "echo a > /dev/null",
        "systemctl --no-pager status kubelet", "alias; systemctl is-active kubelet", "S=status; systemctl $S kubelet",
        "systemctl", "ip -br addr", "iptables -t nat -L", "kubeadm --help", "sysctl net.ipv4.ip_forward",
        "kubectl exec a -- ls /srv", "kubectl exec a -- rm /srv/nothing", "kubectl exec a -- sh -c 'ls > /dev/null'",
        f"KUBE_EDITOR='sed -i s/replicas:.*/replicas:x/' kubectl edit deployment {app}",
    ]
    for line in (*others, *changes, *others):
        terminal.run(line)
    assert [each.text for each in run.attempt.actions.kept] == changes


def test_the_worked_solution_is_the_last_hint_and_follows_the_debrief():
    run = prepared(exercise("debrief", WORKED), 1)
    attempt = run.attempt
    run.help([attempt.next_hint()])
    assert attempt.record().next_hint_solves and attempt.record().worked == ()
    run.help([attempt.next_hint()])
    record = attempt.record()
    assert [each.run for each in record.worked] == [SOLUTION.replace("${{ saved.app }}", attempt.observer.saved["app"])]
    assert (len(record.hints), record.hints_used, record.has_hint) == (1, 2, False)


def test_a_worked_solution_that_does_not_pass_is_a_mistake():
    wrong = exercise("debrief", WORKED.replace("replicas=2", "replicas=0"))
    assert [place for place, _ in mistakes_in(wrong, 1, "worked")] == ["worked"]


def test_a_copy_knows_its_first_failed_request_also_if_the_goal_has_failed_earlier():
    run = prepared(exercise(), 1)
    types(run, SOLUTION.replace("replicas=2", "replicas=1"))
    goal, copy = run.attempt.record().goals[1], run.attempt.goals["survives"].outcome.failed_in
    assert goal.has_copy and copy.inputs[0].time_ns < goal.failed_ns <= copy.until_ns
