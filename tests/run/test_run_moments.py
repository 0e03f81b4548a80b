"""The moments that the Overview plays: one Pod's way, in order, with the numbers of its real decision."""

from itertools import pairwise

import pytest
from terminal_client import fresh

from orrery.kernel import SECOND
from orrery.records.moments import MomentRecord
from orrery.records.texts import all_text
from orrery.run.narration.moments.log import MOMENTS_KEPT
from orrery.run.narration.moments.messages import MessageMoments
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.scenes import manifests

pytestmark = pytest.mark.integration


def sized(name, cpu, **spec):
    return manifests.pod(name, container={"resources": {"requests": {"cpu": cpu}}}, **spec)


def after(run, *documents, seconds=8):
    flow = run.actions.apply(list(documents))
    run.kernel.run_for(seconds * SECOND)
    return [each for each in moments_of(run) if each.flow == flow]


def moments_of(run):
    run.store.settle()
    return [each for each in run.store.records.values() if isinstance(each, MomentRecord)]


def results(moment):
    return {each.node: all_text(each.text) or each.points for each in moment.nodes}


def test_one_pod_of_a_deployment_is_followed_from_its_request_to_its_status():
    run = fresh().simulation
    moments = after(run, manifests.deployment("web"))
    assert all(a.to_ns <= b.from_ns and a.time_ns <= b.time_ns for a, b in pairwise(moments))
    first = moments[0]
    assert (first.source, first.subject, moments[1].kind) == ("kubectl", "Deployment web", "stored")
    own = [each for each in moments if each.pod]
    assert len({each.pod for each in own}) == 1 and own[-1].is_last
    node = run.store.records[f"pod/{own[0].pod}"].node
    way = [each.target or each.kind for each in own if each.kind not in ("score", "lot")]
    assert way == [
        "etcd", "kube-scheduler", "asks", "fits", "choice", "kube-apiserver", "etcd", "bound", f"{node}/kubelet",
        *[f"{node}/containerd"] * 3, "kube-apiserver", "etcd",
    ]
    stored = [all_text(each.label) for each in own if each.kind == "stored"]
    assert stored == ["no node 노드 없음", f"node: {node} 노드: {node}", "Running"]
    lot = next(each for each in own if each.kind == "lot")
    assert lot.node == node and node in results(lot) and len(lot.nodes) > 1


def test_filters_and_scores_are_those_of_the_decision():
    terminal = fresh()
    run = terminal.simulation
    terminal.run("kubectl taint node worker-1 gpu=yes:NoSchedule")
    after(run, sized("big", "3", nodeName="worker-2"), sized("small", "1", nodeName="worker-3"))
    moments = after(run, sized("shop", "2"))
    filters = [(each.label, results(each)) for each in moments if each.kind == "filter"]
    assert filters == [
        ("TaintToleration", {"worker-1": "taint 테인트"}), ("NodeResourcesFit", {"worker-2": "too little CPU CPU 부족"})
    ]
    same, *others = [results(each) for each in moments if each.kind == "score"]
    assert len(set(same.values())) == 1 and others and all(min(each.values()) == 0 for each in others)
    decision = list(run.projections.recent.of(SchedulingDecision))[-1]
    totals = {each.node: each.total for each in decision.nodes if each.passed}
    assert {node: sum(each[node] for each in (same, *others)) for node in same} == totals
    choice = next(each for each in moments if each.kind == "choice")
    assert (choice.node, choice.label.en) == (decision.selected, "best: free resources")

    refused = after(run, sized("huge", "5"))[-1]
    assert (refused.kind, refused.is_last) == ("refused", True)

    terminal.run("kubectl cordon worker-3 worker-4; kubectl create priorityclass urgent --value=10")
    kinds = {each.kind: each for each in after(run, sized("urgent", "3", priorityClassName="urgent"), seconds=40)}
    assert results(kinds["preemption"]) == {"worker-2": "evicts big big 축출"} and kinds["bound"].node == "worker-2"
    hops = [each for each in run.store.records.values() if each.type == "hop" and each.flow == kinds["bound"].flow]
    assert {each.label.en for each in hops if each.protocol == "api"} == {"bind Pod", "Pod status"}
    assert min(hops, key=lambda each: each.event).source == "kube-scheduler", "the arrows begin anew"


def test_a_pod_that_cannot_start_ends_with_its_reason_and_reads_have_no_moments():
    terminal = fresh()
    run = terminal.simulation
    terminal.run("kubectl get pods -A")
    assert moments_of(run) == []
    moments = after(run, manifests.pod("lost", image="nginx:no-such-tag"), seconds=20)
    assert moments[-1].is_last and moments[-1].label in ("ErrImagePull", "ImagePullBackOff")
    assert "container" not in [each.kind for each in moments]
    terminal.run("for each in $(seq 30); do kubectl create configmap c$each; done")
    assert len(moments_of(run)) == MOMENTS_KEPT


def test_the_votes_of_an_election_follow_its_fault():
    run = fresh().simulation
    run.store.settle()
    records = run.store.records.values()
    leader = next(each.id for each in records if each.type == "component" and each.name == "etcd" and each.leader)
    run.actions.fault("crash-process", component=leader)
    run.kernel.run_for(5 * SECOND)
    fault, *votes = moments_of(run)
    assert fault.kind == "fault" and {(each.kind, each.flow) for each in votes} == {("vote", votes[0].flow)}
    assert len(votes) >= 4, "the question and its answer, for the pre-vote and for the vote"


def test_an_error_in_making_moments_is_told_and_does_not_stop_the_pod(monkeypatch):
    run = fresh().simulation
    monkeypatch.setattr(MessageMoments, "sent", lambda *_: 1 / 0)
    after(run, manifests.pod("web"))
    assert [mark.subject for mark in run.store.marks if mark.kind == "display-error"] == ["Moments"]
    assert [each.status for each in run.store.records.values() if each.type == "pod" and each.name == "web"] == [
        "Running"
    ]


def test_a_winner_that_beats_different_nodes_on_different_scores_names_both():
    terminal = fresh()
    run = terminal.simulation
    after(run, sized("big", "2", nodeName="worker-1"), sized("small", "1500m", nodeName="worker-2"))
    terminal.run("kubectl cordon worker-1 worker-2; kubectl create deployment web --image=nginx:1.27 --replicas=2")
    terminal.run("sleep 10; kubectl uncordon worker-1 worker-2; sleep 1; kubectl scale deployment web --replicas=3")
    terminal.wait(8)
    choice = [each for each in moments_of(run) if each.kind == "choice"][-1]
    assert (choice.node, choice.label.en) == ("worker-2", "free resources + spread")
