"""An etcd transaction: two Services request the same address, and exactly one gets it."""

from orrery.apiserver.service_allocation import ADDRESSES
from orrery.etcd.events import EtcdApplied
from orrery.etcd.requests.kv import Put, Txn
from orrery.kernel import MessageSent, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import SERVICES
from orrery.teaching.scenes import api, focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ADDRESS = "10.96.77.77"
RIVALS = ("rival-a", "rival-b")
CLAIM = f"key:{ADDRESSES}{ADDRESS}"


def _race(run: SceneRun) -> None:
    """Sends both requests at the same instant."""
    trace.listen(run, EtcdApplied, MessageSent)
    for name in RIVALS:
        api.send(run, name, "POST", SERVICES.path("default"), manifests.service(name, clusterIP=ADDRESS))


def _codes(run: SceneRun) -> list[int]:
    return sorted(api.code(run, name) for name in RIVALS)


def _winner(run: SceneRun) -> str:
    return next(name for name in RIVALS if api.code(run, name) == 201)


def _transactions(run: SceneRun) -> list[Txn]:
    """The transactions that should store one of the Services."""
    keys = [SERVICES.key("default", name).encode() for name in RIVALS]
    return [
        event.body for event in trace.events(run, MessageSent, protocol="etcd", part="request")
        if isinstance(event.body, Txn) and any(isinstance(op, Put) and op.key in keys for op in event.body.success)
    ]


def _together(run: SceneRun) -> bool:
    """Whether the Service and the key of its address were written in one revision."""
    key = SERVICES.key("default", _winner(run))
    for event in trace.events(run, EtcdApplied):
        keys = [put[0] for put in event.puts]
        if key in keys:
            return len(keys) == 2 and any(ADDRESS in other for other in keys)
    return False


SCENE = Scene(
    id="atomic-claim",
    title=localized("All or nothing"),
    text=localized(
        "Two Services request the same cluster IP. Only one gets it, because an etcd transaction checks and reserves "
        "the address in a single step.",
    ),
    steps=(
        START,
        Do("create both at once", _race),
        Wait("both are answered", lambda run: all(_codes(run))),
        say("Two Services request the same address. Each transaction writes two keys, but only if the address is free.",
            focus.picture("transactions", CLAIM, focus.part("requests"))),
        say("etcd checks and writes in one step. One transaction writes both keys, and the other writes nothing.",
            focus.picture("transactions", CLAIM, whole=True)),
        Expect("one succeeds, one is refused", lambda run: _codes(run) == [201, 422]),
        Expect("the refusal names the field", lambda run: any(
            "spec.clusterIP" in api.answer(run, name).body.get("message", "") for name in RIVALS)),
        Expect("transactions with conditions and several writes", lambda run: _transactions(run) and all(
            len(txn.compare) >= 2 and len(txn.success) == 2 for txn in _transactions(run))),
        say("Here, both keys have the same revision. A real API server reserves the address in a separate write.",
            focus.picture("revisions", lambda run: f"key:{SERVICES.key('default', _winner(run))}", CLAIM)),
        Expect("both keys in one revision", _together),
        Expect("only the winner is stored", lambda run: [
            name for name in RIVALS if state.stored(run, SERVICES, name) is not None] == [_winner(run)]),
        Expect("with the address", lambda run: dig(
            state.stored(run, SERVICES, _winner(run)), "spec", "clusterIP") == ADDRESS),
    ),
)
