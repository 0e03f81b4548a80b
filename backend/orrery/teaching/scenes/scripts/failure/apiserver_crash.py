"""An API server crashes behind the load balancer, and the others continue, because they keep no state."""

from orrery.apiserver import RequestAudited
from orrery.cluster.events import BackendChanged
from orrery.kernel import SECOND, localized
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import api, focus, manifests, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ALL = CONFIGMAPS.path("default")
ONE = CONFIGMAPS.path("default", "ledger")
VISITS = ("visit-1", "visit-2", "visit-3")
SERVERS = focus.picture("replicas", "role:kube-apiserver")


def _servers(run: SceneRun) -> list[str]:
    """The API servers that answered requests about ConfigMaps, in order of first appearance."""
    return [*dict.fromkeys(event.source for event in trace.events(run, RequestAudited, resource="configmaps"))]


def _visit(run: SceneRun) -> None:
    """Sends three requests, each over its own connection."""
    for name in VISITS:
        run.actions.apply([manifests.config_map(name, hello="world")])


def _crash(run: SceneRun) -> None:
    trace.listen(run, BackendChanged)
    created = trace.events(run, RequestAudited, resource="configmaps", verb="create", code=201)
    run.notes["server"] = created[-1].source
    run.actions.fault("crash-process", component=run.notes["server"])


def _ask_again(run: SceneRun) -> bool:
    """Repeats the request until it is answered, as a client does after a lost connection."""
    if api.code(run, "again") in (0, 200):
        return api.code(run, "again") == 200
    api.send(run, "again", "GET", ONE)
    return False


def _is_out(run: SceneRun) -> bool:
    return bool(trace.events(run, BackendChanged, backend=run.notes["server"], up=False))


def _by_another(run: SceneRun) -> bool:
    last = trace.events(run, RequestAudited, resource="configmaps", verb="get", name="ledger", code=200)[-1]
    return last.source != str(run.notes["server"])


SCENE = Scene(
    id="apiserver-crash",
    title=localized("When an API server crashes"),
    text=localized("API servers are stateless. When one crashes, the load balancer sends requests to the others."),
    steps=(
        Do("listen", lambda run: trace.listen(run, RequestAudited)),
        START,
        Do("three visits", _visit),
        Wait("all are answered", lambda run: len(
            trace.events(run, RequestAudited, resource="configmaps", verb="create", code=201)) == len(VISITS)),
        Do("look at the clock", lambda run: run.notes.update(at_ns=run.kernel.now_ns)),
        Wait("the answers have arrived", lambda run: run.kernel.now_ns > run.notes["at_ns"] + SECOND // 10),
        Expect("more than one server answered", lambda run: len(_servers(run)) >= 2),
        say("The load balancer spreads connections across the API servers.", SERVERS),
        Do("write through one of them", lambda run: api.send(
            run, "made", "POST", ALL, manifests.config_map("ledger", balance="100"))),
        Wait("201 Created", lambda run: api.code(run, "made") == 201),
        say("One of the servers stores a ConfigMap named ledger in etcd.", SERVERS),
        Do("crash it", _crash),
        Do("ask for what it stored", lambda run: api.send(run, "again", "GET", ONE)),
        Wait("another server answers", _ask_again, 30 * SECOND),
        say("That server crashes. Another one returns the same data, because the data is in etcd.", SERVERS),
        Expect("it was another", _by_another),
        Expect("the data is the same", lambda run: api.answer(run, "again").body["data"] == {"balance": "100"}),
        Wait("the load balancer has taken it out", _is_out, 20 * SECOND),
        Do("write", lambda run: api.send(
            run, "spent", "PATCH", ONE, {"data": {"balance": "90"}}, content_type=api.MERGE_PATCH)),
        Wait("writes go on", lambda run: api.code(run, "spent") == 200),
        say("After three failed health checks, the load balancer takes the server out of rotation. Writes continue.",
            SERVERS),
        Do("restart it", lambda run: run.actions.fault("restart-process", component=run.notes["server"])),
        Wait("it is back", lambda run: trace.events(
            run, BackendChanged, backend=run.notes["server"], up=True), 30 * SECOND),
    ),
)
