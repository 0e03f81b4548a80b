"""The address of an API server is in etcd under a lease, and disappears when the server crashes."""

from orrery.etcd.events import EtcdApplied, LeaseChanged
from orrery.kernel import MINUTE, SECOND, MessageSent, localized
from orrery.machinery.resources import ENDPOINTSLICES
from orrery.teaching.scenes import focus, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

KEYS = "/registry/masterleases/"


def _addresses(run: SceneRun) -> list[str]:
    """The endpoints of the Service "kubernetes"."""
    found = state.stored(run, ENDPOINTSLICES, "kubernetes") or {}
    return [address for endpoint in found.get("endpoints") or () for address in endpoint["addresses"]]


def _crash(run: SceneRun) -> None:
    trace.listen(run, EtcdApplied, LeaseChanged, MessageSent)
    server = state.components(run, "kube-apiserver")[-1]
    ip = run.kernel.hosts[server.partition("/")[0]].ip
    run.notes.update(server=server, ip=ip, at_ns=run.kernel.now_ns)
    run.actions.fault("crash-process", component=server)


def _key_gone(run: SceneRun) -> bool:
    return any(f"{KEYS}{run.notes['ip']}" in event.deletes for event in trace.events(run, EtcdApplied))


def _keys(run: SceneRun) -> list[str]:
    hosts = (server.partition("/")[0] for server in state.components(run, "kube-apiserver"))
    return [f"key:{KEYS}{run.kernel.hosts[host].ip}" for host in hosts]


def _renewed(run: SceneRun) -> bool:
    leases = run.projections.etcd_activity.leases.values()
    holders = {life.holder for life in leases if sum(at_ns > run.started_ns for at_ns in life.renewals_ns) >= 3}
    return holders >= {*state.components(run, "kube-apiserver")}


LEASES = focus.picture("etcd-leases", _keys, whole=True)

SCENE = Scene(
    id="lease-expiry",
    title=localized("When a lease expires, so does its key"),
    text=localized(
        "Each API server stores its address in etcd with a 15-second lease. If the server crashes, the lease expires "
        "and etcd deletes the key.",
    ),
    steps=(
        Wait("all API servers serve the Service kubernetes",
             lambda run: len(_addresses(run)) == len(state.components(run, "kube-apiserver")), MINUTE),
        START,
        Wait("all have renewed their leases three times", _renewed, MINUTE),
        say("Each API server stores its address in etcd with a 15-second lease, which it keeps renewing.", LEASES),
        Do("crash an API server", _crash),
        Wait("etcd deletes its key", _key_gone, MINUTE),
        Expect("not at once", lambda run: run.kernel.now_ns - run.notes["at_ns"] >= 5 * SECOND),
        Expect("with the lease", lambda run: trace.events(run, LeaseChanged, change="revoked")),
        Expect("though no client asked for it", lambda run: not trace.events(
            run, MessageSent, protocol="etcd", kind="LeaseRevoke", part="request")),
        say("One server crashes and stops renewing its lease. The lease expires, and etcd deletes the key.", LEASES),
        Wait("the others have taken it out", lambda run: run.notes["ip"] not in _addresses(run), MINUTE),
        Expect("the others are still there",
               lambda run: len(_addresses(run)) == len(state.components(run, "kube-apiserver")) - 1),
        say("These keys supply the endpoints of the \"kubernetes\" Service. Only the two live servers remain.",
            focus.picture("keys", _keys, focus.object_(ENDPOINTSLICES, "kubernetes"), "field:addresses")),
        Do("restart it", lambda run: run.actions.fault("restart-process", component=run.notes["server"])),
        Wait("it is back", lambda run: run.notes["ip"] in _addresses(run), MINUTE, aside=True),
    ),
)
