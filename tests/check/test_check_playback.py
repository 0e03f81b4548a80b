"""The run that people watch, in the full simulation, shows what the check has found."""

import math

import pytest
from own_applications import checked, prepared, service, workload

from orrery.check.plan import failure_named
from orrery.check.playback_run import run_of
from orrery.check.settled_cluster import settle_first_placement
from orrery.kernel import SECOND, FlowStarted
from orrery.machinery.objects import pod_is_ready, uid_of
from orrery.machinery.resources import NODES, PODS
from orrery.runner.process.live_run import LiveRun

pytestmark = pytest.mark.integration

TWO_NODES = {"workers": [{"name": "w1"}, {"name": "w2"}]}
SLOW = {"readinessProbe": {"httpGet": {"port": 8080}, "initialDelaySeconds": 20, "periodSeconds": 2}}


def opened(document):
    run = LiveRun(document.seed, document.cluster(), epoch_s=0)
    for _ in run.replay(document.taken(), document.until_ns, sending=False):
        pass
    return run


def let_pass(run, span_ns):
    end_ns = run.kernel.now_ns + span_ns
    while run.kernel.now_ns < end_ns:  # the pace stops the kernel at each moment that it would show
        run.kernel.run_until(end_ns)


@pytest.mark.parametrize(("name", "nodes"), [
    ("drain/{node}", ["w1", "w2"]), ("upgrade", ["w1-new", "w2-new"]), ("upgrade/in-place", ["w1", "w2"]),
    ("rollout/default/Deployment/cart", ["w1", "w2"]),
])
def test_the_service_is_down_as_long_as_the_check_says(name, nodes):
    cart = workload("cart", container=SLOW, strategy={"type": "Recreate"})
    settled = settle_first_placement(prepared(cart, service("cart"), nodes=TWO_NODES))
    (node,) = settled.layout.workloads["default/Deployment/cart"].nodes
    failure = failure_named(settled.layout, name.format(node=node))
    document = run_of(settled, 0, failure)
    outcome = settled.attempt(failure)
    told_s = sum(each.until_ns - each.from_ns for each in outcome.stretches["default/cart"] if each.is_down) / SECOND

    run = opened(document)
    objects, down_s = run.projections.objects, 0

    def pods():
        return [each.document for each in objects.all_of(PODS) if each.namespace == "default"]

    assert [(pod["spec"]["nodeName"], pod_is_ready(pod)) for pod in pods()] == [(node, True)]
    for _ in range(outcome.ended_ns // SECOND + 10):
        let_pass(run, SECOND)
        down_s += not any(pod_is_ready(pod) and "deletionTimestamp" not in pod["metadata"] for pod in pods())
    assert told_s > 10 and abs(down_s - told_s) <= 15
    assert sorted(each.name for each in objects.all_of(NODES)) == nodes and not run.kernel.faults.bugs
    assert "node-specific Pods" not in str(run.store.records.get("consequence")), "a replaced node has not crashed"
    uids = [uid_of(each.document) for each in objects.by_key.values()]
    assert len({*uids}) == len(uids), "the run has the check's seed, but must not draw its UIDs again"


def test_viewers_do_not_wait_in_real_time_for_the_new_machine_of_an_upgrade():
    settled = settle_first_placement(prepared(workload("cart"), service("cart"), nodes=TWO_NODES))
    document = run_of(settled, 0, failure_named(settled.layout, "upgrade"))
    run = opened(document)
    run.pace.watched = run.pace.pages_animate = True
    run.pace.play()
    for _ in range(50):  # five seconds
        if run.projections.objects.get(NODES, "", "w1-new") is None:
            [*run.pace.advance(0.1, math.inf)]
    assert run.projections.objects.get(NODES, "", "w1-new") is not None


def test_a_watched_upgrade_opens_shortly_before_the_outage():
    last = {"nodeSelector": {"turn": "last"}}
    nodes = {"workers": [{"name": "w1"}, {"name": "w2"}, {"name": "w3", "labels": {"turn": "last"}}]}
    objects = workload("cart", container=SLOW, pod=last), service("cart")
    cell = checked(*objects, nodes=nodes).rows[0].cells["upgrade"]
    document = run_of(settle_first_placement(prepared(*objects, nodes=nodes)), 0, cell.occasion.failure, cell.skip_s)
    run = opened(document)

    def places():
        pods = run.projections.objects.all_of(PODS)
        return [each.document["spec"].get("nodeName") for each in pods if each.namespace == "default"]

    assert places() == ["w3"]
    flows = []
    run.kernel.trace.subscribe(lambda event: flows.append(event.subject) if type(event) is FlowStarted else None)
    let_pass(run, 60 * SECOND)
    assert places() == ["w3-new"] and flows.count("nodes") == 1, "the page needs a flow that begins before its eyes"


def test_the_watched_run_draws_the_lots_of_the_check_and_offers_no_second_database():
    nodes = {"workers": [{"name": f"w{number}"} for number in range(6)]}
    settled = settle_first_placement(prepared(workload("db", container=SLOW), service("db"), nodes=nodes))
    (node,) = settled.layout.workloads["default/Deployment/db"].nodes
    failure = failure_named(settled.layout, f"drain/{node}")
    document = run_of(settled, 0, failure, 30)
    steps = settled.attempt(failure).steps
    run = opened(document)
    (new,) = (each.document for each in run.projections.objects.all_of(PODS) if each.name.startswith("db-"))
    assert [step.node for step in steps["default/Deployment/db"] if step.kind == "placed"] == [new["spec"]["nodeName"]]
    run.store.settle()
    line = run.store.records["consequence"]
    assert f"{node} was drained, and the only db Pod ran there" in line.text.en and line.improvement is None
