"""The history of an exercise's setup, which would be its solution, cannot be read."""

import pytest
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
