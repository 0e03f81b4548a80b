"""The page's tables, rollouts and logs agree with kubectl, and reading them changes nothing."""

import pytest
from apart import booted
from watched_cluster import CLUSTER, WatchedCluster

from orrery.cluster import parse
from orrery.kernel import DEFAULT_EPOCH_S, HOUR, SECOND, ProcessExited
from orrery.machinery.time import human_duration
from orrery.run.dashboard.relatives import MOST_SIBLINGS, Ownership
from orrery.runner.api import objects
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import Refusal

TICKS = "sh -c 'i=0; while true; do i=$((i+1)); echo Tick $i; sleep 1; done'"


def _boot():
    cluster = WatchedCluster(simulation=LiveRun(7, parse(CLUSTER), epoch_s=DEFAULT_EPOCH_S))
    cluster.simulation.pace.mode = "fastest"
    for line in (
        f"run solo --image=busybox -- {TICKS}",
        f"create deployment pair --replicas=2 --image=busybox -- {TICKS}",
        "run crash --image=busybox -- sh -c 'date; printf unfinished; exit 1'",
        "run typo --image=nginx:no-such-tag",
        """run nowhere --image=nginx --overrides='{"spec": {"nodeSelector": {"a": "b"}}}'""",
        "create job once --image=busybox -- true",
    ):
        assert "created" in cluster.run(f"kubectl {line}")
    cluster.wait(25)
    return cluster


def _logs(cluster, name, resource="pods", **options):
    return objects.pod_logs(cluster.simulation, resource, name, **options)


def _texts(logs):
    return [line.text for line in logs.lines]


def _pair(cluster):
    return objects.object_(cluster.simulation, "deployments", "pair", "default")


@pytest.mark.parametrize(("name", "options"), [
    ("solo", {}), ("solo", {"search": "tick 1"}), ("crash", {}), ("crash", {"previous": True}),
    ("kube-scheduler-cp-1", {"namespace": "kube-system"}),
])
def test_the_lines_are_those_of_the_command_that_is_shown(name, options):
    cluster = booted(_boot)
    logs = _logs(cluster, name, **options)
    assert logs.lines and _texts(logs) == cluster.run(logs.command.replace(" -f", "") + " | cat").splitlines()


@pytest.mark.parametrize(("name", "options", "reason"), [
    ("typo", {}, "not started"), ("nowhere", {}, "not been scheduled"), ("gone", {}, "does not exist"),
    ("solo", {"previous": True}, "no previous"), ("solo", {"container": "a; b"}, "no container"),
])
def test_a_refusal_has_kubectls_message(name, options, reason):
    cluster = booted(_boot)
    logs = _logs(cluster, name, **options)
    (failure,) = logs.failures
    assert reason in failure.reason.en and failure.message and failure.message in cluster.run(logs.command)


@pytest.mark.parametrize(("fault", "arguments", "reason"), [
    ("crash-host", {"host": "NODE"}, "cannot reach the kubelet"),
    ("crash-process", {"component": "NODE/kubelet"}, "cannot reach the kubelet"),
    ("hang-process", {"component": "NODE/kubelet"}, "cannot reach the kubelet"),
    ("cut-link", {"a": "NODE", "b": "cp-1"}, "cannot reach the kubelet"),
    ("crash-process", {"component": "cp-1/kube-apiserver"}, "no response from the API server"),
    ("crash-process", {"component": "cp-1/etcd"}, "no response from the API server"),
    ("skew-clock", {"host": "NODE", "skew_ns": -24 * HOUR}, "kubelet refuses"),
    ("crash-process", {"component": "NODE/containerd"}, ""),
    ("cut-link", {"a": "NODE", "b": "lb"}, ""),
])
def test_a_fault_stops_the_logs_only_if_it_stops_kubectl(fault, arguments, reason):
    cluster = booted(_boot)
    node = cluster.node_of("solo")
    cluster.fault(fault, 1, **{k: v.replace("NODE", node) if isinstance(v, str) else v for k, v in arguments.items()})
    logs, printed = _logs(cluster, "solo"), cluster.run("kubectl logs solo --request-timeout=2s")
    assert bool(logs.lines) == ("Tick" in printed) == (not reason)
    assert not reason or reason in logs.failures[0].reason.en


def test_a_workloads_pods_are_merged_by_time_and_fail_one_by_one():
    cluster = booted(_boot)
    logs = _logs(cluster, "pair", "deployments")
    assert {line.pod for line in logs.lines[-2:]} == set(logs.pods) and len(logs.pods) == 2
    printed = cluster.run(logs.command.replace(" -f", "")).splitlines()
    assert sorted(printed) == sorted(f"[pod/{line.pod}/busybox] {line.text}" for line in logs.lines)
    lost, left = logs.pods
    cluster.fault("crash-host", 1, host=cluster.node_of(lost))
    logs = _logs(cluster, "pair", "deployments")
    assert [each.pod for each in logs.failures] == [lost] and {line.pod for line in logs.lines} == {left}
    with pytest.raises(Refusal):
        _logs(cluster, "cp-1", "nodes")


def test_the_past_has_the_lines_up_to_then_while_the_node_keeps_them():
    cluster = booted(_boot)
    then_ns, then = cluster.simulation.kernel.now_ns, _logs(cluster, "solo")
    cluster.wait(3)
    assert _logs(cluster, "solo", at_ns=then_ns).lines == then.lines != _logs(cluster, "solo").lines
    cluster.run("kubectl delete pod solo --now")
    cluster.wait(65)
    assert "no longer has the logs" in _logs(cluster, "solo", at_ns=then_ns).failures[0].reason.en


def test_an_exercise_learns_neither_the_cause_nor_the_lines_behind_a_fault(monkeypatch):
    cluster = booted(_boot)
    then_ns, node = cluster.simulation.kernel.now_ns, cluster.node_of("solo")
    cluster.fault("crash-process", 1, component=f"{node}/kubelet")
    plain = f"The API server cannot reach the kubelet on {node}."
    assert len(_logs(cluster, "solo").failures[0].reason.en) > len(plain)
    monkeypatch.setattr(objects, "shown_from_ns", lambda run: 1)
    assert [_logs(cluster, "solo", at_ns=at_ns).failures[0].reason.en for at_ns in (None, then_ns)] == [plain] * 2


def test_reading_changes_neither_the_trace_nor_a_log_file():
    cluster = booted(_boot)
    run = cluster.simulation
    files = run.cluster.pods.nodes[cluster.node_of("crash")].machine.logs
    status = objects.object_(run, "pods", "crash", "default").object["status"]["containerStatuses"][0]
    log = files.get(status["containerID"].rpartition("/")[2])
    before = run.kernel.trace.digest(), log.size_bytes
    assert _texts(_logs(cluster, "crash"))[-1] == "unfinished"
    assert (run.kernel.trace.digest(), log.size_bytes) == before


def test_the_components_logs_show_a_crash_but_not_each_command_of_a_pod():
    cluster = booted(_boot)
    cluster.run("kubectl exec solo -- true")
    cluster.fault("crash-process", 1, component="worker-1/kubelet")
    events = cluster.simulation.projections.logs.forwards(0)
    assert [each.source for each in events if isinstance(each, ProcessExited)] == ["worker-1/kubelet"]


@pytest.mark.parametrize("resource", ["pods", "deployments", "nodes", "jobs", "services", "priorityclasses", "events"])
def test_the_cells_are_those_of_kubectl_get_wide(resource):
    cluster = booted(_boot)
    listed = objects.objects(cluster.simulation, resource=resource)
    head, *lines = cluster.run(f"kubectl get {resource} -o wide").splitlines()

    def text(cell):
        if isinstance(cell, str):
            return cell
        return f"{cell.before}{human_duration(listed.at_ns - cell.since_s * SECOND)}{cell.after}"

    columns = next(kind.wide_columns for kind in listed.kinds if kind.resource == resource)
    rows = [" ".join(map(text, row.wide)).split() for row in listed.rows if row.namespace in ("", "default")]
    assert head.split() == " ".join(columns).upper().split() and sorted(rows) == sorted(map(str.split, lines))


def test_only_unhealthy_objects_are_marked_and_a_short_list_keeps_them():
    cluster = booted(_boot)
    rows = objects.objects(cluster.simulation).rows
    marked = {row.name: row.health for row in rows if row.health != "ok" and row.kind != "Event"}
    assert marked == dict.fromkeys(("crash", "typo", "nowhere"), "failing")
    assert {row.name for row in objects.objects(cluster.simulation, limit=3).rows} == set(marked)
    node = cluster.node_of("pair")
    cluster.fault("crash-host", 60, host=node)
    health = {(row.kind, row.name): row.health for row in objects.objects(cluster.simulation).rows}
    assert (health["Node", node], health["Deployment", "pair"]) == ("failing", "warning")


def test_a_broken_version_is_stuck_before_and_after_the_deadline_until_it_is_rolled_back():
    cluster = booted(_boot)
    cluster.run("""kubectl patch deployment pair -p '{"spec": {"progressDeadlineSeconds": 10}}'""")
    cluster.run("kubectl set image deployment/pair busybox=nginx:no-such-tag")
    assert _pair(cluster).rollout.state == "progressing"
    cluster.wait(5)
    rollout = _pair(cluster).rollout
    assert rollout.state == "stuck" and "ImagePull" in rollout.awaited.summary
    assert [(each.number, each.ready, each.is_current) for each in rollout.revisions] == [(2, 0, True), (1, 2, False)]
    assert [each.depth for each in _pair(cluster).family] == [0, 1, 2, 1, 2, 2]
    cluster.wait(10)
    assert "progress deadline" in _pair(cluster).rollout.message
    cluster.run("kubectl rollout undo deployment/pair; sleep 3")
    assert (_pair(cluster).rollout.state, _pair(cluster).rollout.revisions[0].number) == ("complete", 3)
    cluster.run("kubectl rollout pause deployment/pair")
    assert _pair(cluster).rollout.state == "paused"


def test_a_family_ends_despite_a_circle_and_counts_what_it_leaves_out():
    row = objects.objects(booted(_boot).simulation).rows[0]
    owners = {"a": "b", "b": "a"} | {str(number): "b" for number in range(MOST_SIBLINGS + 5)}
    rows = [row.model_copy(update={"id": uid, "uid": uid, "owner_uid": owner}) for uid, owner in owners.items()]
    family, more = Ownership(rows).family(rows[1])
    assert [each.uid for each in family[:3]] == ["a", "b", "0"] and (len(family), more) == (MOST_SIBLINGS + 2, 5)
