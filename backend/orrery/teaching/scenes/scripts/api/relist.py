"""A watch from an old version fails with 410 Gone, and the client lists again."""

from typing import Any

from orrery.client.events import CacheSynced
from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import api, focus, manifests, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ALL = CONFIGMAPS.path("default")
CLIENT = focus.picture("watch", f"path:{ALL}")


def _leave(run: SceneRun) -> None:
    run.notes["version"] = api.version_of(run, "list")
    run.actions.apply([manifests.config_map("while-away", seen="no")])


def _crash_all(run: SceneRun) -> None:
    """Crashes all API servers, which lose their watch caches."""
    trace.listen(run, CacheSynced)
    for host in run.kernel.hosts.values():
        if "kube-apiserver" in host.processes:
            run.actions.fault("restart-process", component=f"{host.name}/kube-apiserver")


def _gone(run: SceneRun) -> dict[str, Any] | None:
    """The watch's 410, as an event or as the response."""
    answer = api.answer(run, "late")
    for item in answer.items:
        if item["type"] == "ERROR" and item["object"]["code"] == 410:
            found: dict[str, Any] = item["object"]
            return found
    return answer.body if answer.code == 410 else None


def _watch_again(run: SceneRun) -> bool:
    """Opens the old watch as soon as a server answers again."""
    answer = run.notes.get("late")
    if answer is None or (answer.closed and _gone(run) is None):
        api.watch(run, "late", ALL, version=run.notes["version"])
    return _gone(run) is not None


def _names(run: SceneRun) -> list[str]:
    return [item["metadata"]["name"] for item in api.answer(run, "fresh").body["items"]]


SCENE = Scene(
    id="relist",
    title=localized("410 Gone: list again"),
    text=localized(
        "If a client tries to resume a watch from too far in the past, the API server returns 410. The client then "
        "fetches the list again.",
    ),
    steps=(
        START,
        Do("list", lambda run: api.send(run, "list", "GET", ALL)),
        Wait("the list", lambda run: api.code(run, "list") == 200),
        Do("leave", _leave),
        Wait("it is stored", lambda run: CONFIGMAPS.key("default", "while-away") in run.projections.objects.by_key),
        say("A client fetches the list and disconnects. An object created after that is missing from its cache.",
            CLIENT),
        Do("restart all API servers", _crash_all),
        Wait("the old watch is answered 410", _watch_again, MINUTE),
        Expect("its reason is Expired", lambda run: (_gone(run) or {})["reason"] == "Expired"),
        say("The API servers restart and lose their event history. Watching from the old version returns 410 Gone.",
            CLIENT),
        Do("list again", lambda run: api.send(run, "fresh", "GET", ALL)),
        Wait("the new list", lambda run: api.code(run, "fresh") == 200),
        Expect("nothing is missing", lambda run: "while-away" in _names(run)),
        Do("watch from there", lambda run: api.watch(run, "watch", ALL, version=api.version_of(run, "fresh"))),
        Wait("the watch is open", lambda run: api.code(run, "watch") == 200),
        Wait("an informer lists again", lambda run: [
            event for event in trace.events(run, CacheSynced) if "too old resource version" in event.relisted
        ], 60 * SECOND),
        Do("close the watch", lambda run: api.close_watch(run, "watch")),
        say("The client fetches the list again, finds the object it missed and watches from the new version.", CLIENT),
    ),
)
