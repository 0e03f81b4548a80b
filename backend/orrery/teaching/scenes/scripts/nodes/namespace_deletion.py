"""A namespace is deleted after everything in it."""

from orrery.apiserver import RequestAuthorized
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import CONFIGMAPS, NAMESPACES, PODS
from orrery.run.actions.user_actions import ADMIN
from orrery.teaching.scenes import api, focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

SPACE = "workshop"
MORE = CONFIGMAPS.path(SPACE)
WORKSHOP = focus.applications(focus.object_(NAMESPACES, SPACE), whole=True)


def _furnish(run: SceneRun) -> None:
    pod, service = manifests.pod("lathe"), manifests.service("lathe")
    pod["metadata"]["namespace"] = service["metadata"]["namespace"] = SPACE
    run.actions.apply([manifests.namespace(SPACE), service, pod])


def _left(run: SceneRun) -> list[str]:
    """The keys that are left in the namespace."""
    return [key for key, stored in run.projections.objects.by_key.items() if stored.namespace == SPACE]


def _is_running(run: SceneRun) -> bool:
    return str(dig(state.stored(run, PODS, "lathe", SPACE), "status", "phase")) == "Running"


def _phase(run: SceneRun) -> str:
    return str(dig(state.stored(run, NAMESPACES, SPACE), "status", "phase", default=""))


SCENE = Scene(
    id="namespace-deletion",
    title=localized("When a namespace is deleted"),
    text=localized(
        "The namespace enters the Terminating phase and accepts no new objects. It disappears once everything in it "
        "has been deleted.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, RequestAuthorized)),
        Do("create a namespace with objects", _furnish),
        Wait("its Pod runs", _is_running, 2 * MINUTE),
        START,
        say("The workshop namespace contains a Service and a Pod.", WORKSHOP),
        Do("delete it", lambda run: run.actions.delete("namespaces", "", SPACE)),
        Wait("Terminating", lambda run: _phase(run) == "Terminating"),
        Do("make something in it", lambda run: api.send(
            run, "late", "POST", MORE, manifests.config_map("late", namespace=SPACE))),
        Wait("refused: 403", lambda run: api.code(run, "late") == 403),
        Expect("because it is being terminated",
               lambda run: "is being terminated" in api.answer(run, "late").body["message"]),
        say("Once deletion starts, no new objects can be created in the namespace.",
            focus.picture("admission", focus.last_request(resource="configmaps", verb="create", user=ADMIN))),
        Wait("its Pod is gone", lambda run: state.stored(run, PODS, "lathe", SPACE) is None, 2 * MINUTE),
        Expect("the namespace is still there", lambda run: _phase(run) == "Terminating"),
        say("The namespace stays in the Terminating phase while a controller deletes its contents.", WORKSHOP),
        Wait("it is gone", lambda run: state.stored(run, NAMESPACES, SPACE) is None, 2 * MINUTE),
        Expect("nothing is left of it", lambda run: not _left(run)),
        say("Once it is empty, the namespace itself is deleted.", WORKSHOP),
    ),
)
