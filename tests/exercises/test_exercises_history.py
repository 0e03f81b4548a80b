"""The history of an exercise's setup, which would be its solution, cannot be read."""

import pytest
import yaml
from terminal_client import TerminalClient

from orrery.run.actions.user_actions import ResponseHandler
from orrery.teaching.exercises.checking import prepared
from orrery.teaching.lessons.reading import read

pytestmark = pytest.mark.integration

EXERCISE = """
format: exercise/1
id: setting
title: A setting
task: Correct it.
start:
  cluster: small
  do: [run: kubectl create configmap setting --from-literal=value=HEALTHY]
problem: [run: "kubectl patch configmap setting -p '{\\"data\\": {\\"value\\": \\"BROKEN\\"}}'"]
allow: [repair]
goals: [{id: fixed, text: It is right, check: "objects['configmaps/setting'].data.value != 'BROKEN'"}]
"""
KEY = "/registry/configmaps/default/setting"


def test_neither_etcd_nor_a_watch_nor_the_audit_log_has_the_setup():
    run = prepared(read(EXERCISE).lesson.exercises.popitem()[1], 3)
    terminal = TerminalClient(run.simulation)
    broken = int(terminal.run("kubectl get configmap setting -o jsonpath='{.metadata.resourceVersion}'"))
    assert "HEALTHY" not in terminal.run("cat /var/log/audit.log")
    assert "compacted" in terminal.run(f"etcdctl get {KEY} --rev={broken - 1}")
    assert "compacted" in terminal.run(f"timeout 2 etcdctl watch {KEY} --rev=1")
    files = terminal.run("grep -rlae HEALTHY /var/lib/etcd; echo --; grep -rlae BROKEN /var/lib/etcd")
    assert files.split() == ["--", "/var/lib/etcd/member/snap/db"]
    watched = []
    query, handler = {"watch": "1", "resourceVersion": "2"}, ResponseHandler(watched.append, watched.append, list)
    run.simulation.actions.request("GET", "/api/v1/configmaps", query, {}, b"", handler)
    terminal.wait(1)
    assert "too old resource version" in str(watched) and "HEALTHY" not in str(watched)

    terminal.run("""kubectl patch configmap setting -p '{"data": {"value": "MINE"}}'""")
    assert '"verb":"patch"' in terminal.run("grep configmaps/setting /var/log/audit.log")
    run.simulation.actions.fault("restart-process", component="cp-1/etcd")
    terminal.wait(30)
    assert "MINE" in terminal.run(f"etcdctl get {KEY}"), "etcd starts from its rewritten files"
    assert "compacted" in terminal.run(f"etcdctl get {KEY} --rev={broken - 1}")


BREAK = {"run": """kubectl patch configmap setting -p '{"data": {"value": "BROKEN"}}'"""}
STOP = [{"run": "ssh cp-3 mv /etc/kubernetes/manifests/etcd.yaml /tmp/"}, {"wait": "25s"}]
START = "ssh cp-3 mv /tmp/etcd.yaml /etc/kubernetes/manifests/"
FILL = [
    {"run": r"sed -i 's#^\( *\)- --name=.*#&\n\1- --quota-backend-bytes=4194304#' /etc/kubernetes/manifests/etcd.yaml"},
    {"wait": "5s"}, {"wait": "leaders.etcd != ''"},
    {"run": "for i in $(seq 20); do head -c 250000 /dev/zero | tr '\\0' x | etcdctl put /a || break; done; true"},
]
LOSE_QUORUM = [*({"fault": "crash-host", "host": host} for host in ("cp-2", "cp-3")), {"wait": "10s"}]


def with_problem(problem, control_planes=3):
    cluster = {"apiVersion": "orrery.dev/v1", "kind": "Cluster", "controlPlanes": control_planes, "workers": 1}
    exercise = yaml.safe_load(EXERCISE) | {"problem": problem}
    exercise["start"]["cluster"] = cluster
    run = prepared(read(yaml.safe_dump(exercise)).lesson.exercises.popitem()[1], 3)
    for host in run.simulation.kernel.hosts.values():
        assert [path for path in host.disk.list("/var/lib/etcd") if b"HEALTHY" in host.disk.read(path)] == []
    return run.simulation, TerminalClient(run.simulation)


@pytest.mark.parametrize("problem", [[BREAK, *STOP], [*STOP, BREAK]], ids=["stopped after", "stopped before"])
def test_a_stopped_member_forgets_the_setup_too_and_starts_again(problem):
    _, terminal = with_problem(problem)
    cached = "kubectl -s https://cp-3:6443 get --raw '/api/v1/namespaces/default/configmaps/setting?resourceVersion=0'"
    assert "HEALTHY" not in terminal.run(cached)
    terminal.run(START)
    terminal.wait(40)
    assert "BROKEN" in terminal.run(cached)
    assert terminal.run("etcdctl endpoint health --cluster").count("is healthy") == 3
    assert "BROKEN" in terminal.run(f"ssh cp-3 etcdctl get {KEY} --consistency=s")


def test_members_without_a_quorum_forget_the_setup_and_recover():
    simulation, terminal = with_problem([BREAK, *LOSE_QUORUM])
    simulation.actions.fault("heal-all")
    terminal.wait(60)
    assert terminal.run("etcdctl endpoint health --cluster").count("is healthy") == 3
    assert "BROKEN" in terminal.run("kubectl get configmap setting -o yaml")


def test_a_full_etcd_forgets_the_setup_and_stays_full():
    _, terminal = with_problem([BREAK, *FILL], control_planes=1)
    assert "HEALTHY" not in terminal.run(f"timeout 2 etcdctl watch {KEY} --rev=1")
    terminal.run("etcdctl defrag; etcdctl alarm disarm")
    assert "database space exceeded" in terminal.run("head -c 250000 /dev/zero | tr '\\0' x | etcdctl put /a")
