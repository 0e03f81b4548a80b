"""Of three schedulers only the one with the lease works. When it crashes, another takes over."""

from orrery.client import LeadershipChanged
from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import LEASES
from orrery.teaching.scenes import focus, manifests, state, trace
from orrery.teaching.scenes.scene import Do, Expect, Scene, SceneRun, Wait, say

NAME = "kube-scheduler"
SCHEDULERS = focus.picture("replicas", f"role:{NAME}")


def _holder(run: SceneRun) -> str:
    lease = state.stored(run, LEASES, NAME, "kube-system")
    return str(dig(lease, "spec", "holderIdentity", default="")).partition("_")[0]


def _transitions(run: SceneRun) -> int:
    return int(dig(state.stored(run, LEASES, NAME, "kube-system"), "spec", "leaseTransitions", default=0))


def _crash(run: SceneRun) -> None:
    leader = state.leader_of(run, NAME)
    trace.listen(run, LeadershipChanged)
    run.notes.update(leader=leader, transitions=_transitions(run), at_ns=run.kernel.now_ns)
    run.actions.fault("crash-process", component=leader)
    run.actions.apply([manifests.pod("patient-pod")])


def _restart(run: SceneRun) -> None:
    run.notes["back_ns"] = run.kernel.now_ns
    run.actions.fault("restart-process", component=run.notes["leader"])


def _stands_by(run: SceneRun) -> bool:
    """Whether it has been running for a while without taking the lease."""
    leader = str(run.notes["leader"])
    return (
        run.kernel.now_ns > run.notes["back_ns"] + 3 * SECOND and run.kernel.process(leader).state == "running"
        and state.leader_of(run, NAME) not in ("", leader)
    )


SCENE = Scene(
    id="scheduler-failover",
    title=localized("When the active scheduler crashes"),
    text=localized(
        "There are three schedulers, but only the one holding the Lease is active. When it crashes, another takes "
        "over after about 15 seconds.",
    ),
    steps=(
        Expect("the lease names its holder", lambda run: state.leader_of(run, NAME) == f"{_holder(run)}/{NAME}"),
        say("Only one of the three schedulers is active: the one that keeps renewing the Lease.", SCHEDULERS),
        Do("crash the leader; make a Pod", _crash),
        Wait("the Pod is stored", lambda run: state.pods(run, "patient-pod"), 30 * SECOND),
        Wait("half of the lease is over", lambda run: run.kernel.now_ns > run.notes["at_ns"] + 7 * SECOND),
        say("The leader crashes. No other scheduler can take over until the Lease expires, so a new Pod has to wait.",
            SCHEDULERS),
        Expect("it has no node", lambda run: not state.node_of(state.pods(run, "patient-pod")[0])),
        Wait("another scheduler leads", lambda run: state.leader_of(run, NAME) not in ("", run.notes["leader"]),
             MINUTE),
        Expect("not before the lease ran out", lambda run: run.kernel.now_ns - run.notes["at_ns"] > 10 * SECOND),
        Expect("the lease counts the change", lambda run: _transitions(run) == run.notes["transitions"] + 1),
        Wait("the Pod is Ready", lambda run: state.ready_pods(run, "patient-pod"), MINUTE),
        Expect("one new leader, not two", lambda run: len(
            trace.events(run, LeadershipChanged, lease=f"kube-system/{NAME}", leads=True)) == 1),
        say("Another scheduler acquires the Lease and binds the Pod to a node.",
            focus.picture("replicas", f"role:{NAME}", focus.pods("patient-pod"))),
        Do("restart the old leader", _restart),
        Wait("it stands by", _stands_by),
    ),
)
