"""A watch instead of polling: one request stays open, and every change arrives as an event."""

import orjson

from orrery.etcd.requests.watch import WatchResponse
from orrery.kernel import SECOND, MessageSent, localized
from orrery.machinery.resources import CONFIGMAPS, PODS
from orrery.run.actions.user_actions import ADMIN_GROUPS
from orrery.teaching.scenes import api, focus, manifests, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ALL = CONFIGMAPS.path("default")
ONE = CONFIGMAPS.path("default", "news")
WATCHER: api.Identity = ("watcher", ADMIN_GROUPS)
POLLER: api.Identity = ("poller", ADMIN_GROUPS)
CLIENTS = focus.picture("watch", f"path:{ALL}", f"user:{POLLER[0]}", f"user:{WATCHER[0]}")
MANY = tuple(f"page-{number}" for number in range(8))


def _fill(run: SceneRun) -> None:
    run.actions.apply([manifests.config_map(name, text="x" * 400) for name in MANY])


def _open(run: SceneRun) -> None:
    run.notes["version"] = api.version_of(run, "list")
    api.watch(run, "watch", ALL, version=run.notes["version"], identity=WATCHER)


def _poll(run: SceneRun) -> None:
    run.notes["polled_ns"] = run.kernel.now_ns
    api.send(run, "poll", "GET", ALL, identity=POLLER)


def _change(run: SceneRun) -> None:
    api.send(run, "changed", "PATCH", ONE, {"data": {"headline": "second"}}, content_type=api.MERGE_PATCH)


def _in_order(run: SceneRun) -> bool:
    items = api.answer(run, "watch").items
    versions = [int(item["object"]["metadata"]["resourceVersion"]) for item in items]
    return versions == sorted(versions) and versions[0] > int(run.notes["version"])


def _polls(run: SceneRun) -> list[str]:
    """The components that listed Pods repeatedly while nothing changed. One list before a watch is normal, and a load
    balancer only forwards the requests of others."""
    requests = [
        event for event in trace.events(run, MessageSent, protocol="api", part="request")
        if event.kind.startswith(f"GET {PODS.path()}")
    ]
    asked = [event.target for event in requests]
    asking = [event.source for event in requests if event.source not in asked]
    return [source for source in asking if asking.count(source) > 1]


def _saved(run: SceneRun) -> bool:
    """Whether an event is smaller than a list."""
    item = len(orjson.dumps(api.answer(run, "watch").items[0]))
    return 5 * item < len(orjson.dumps(api.answer(run, "list").body))


def _came_through_etcd(run: SceneRun) -> bool:
    """Whether each event came from a watch of etcd."""
    key = CONFIGMAPS.key("default", "news").encode()
    return any(
        isinstance(event.body, WatchResponse) and any(change.kv.key == key for change in event.body.events)
        for event in trace.events(run, MessageSent, protocol="etcd", part="item")
    )


POLL = (
    Do("poll", _poll),
    Wait("two seconds", lambda run: api.code(run, "poll") and run.kernel.now_ns > run.notes["polled_ns"] + 2 * SECOND),
)

SCENE = Scene(
    id="watch",
    title=localized("Watching instead of polling"),
    text=localized("A single request stays open and delivers changes in order, so clients do not need to poll."),
    steps=(
        Do("fill the collection", _fill),
        Wait("it is full", lambda run: all(
            CONFIGMAPS.key("default", name) in run.projections.objects.by_key for name in MANY)),
        START,
        Do("listen", lambda run: trace.listen(run, MessageSent)),
        Do("list once", lambda run: api.send(run, "list", "GET", ALL, identity=WATCHER)),
        *POLL,
        Wait("the list", lambda run: api.code(run, "list") == 200),
        Do("open a watch", _open),
        Wait("it is open", lambda run: api.code(run, "watch") == 200),
        say("Two clients read the list into their caches. One of them then opens a watch.", CLIENTS),
        Do("create", lambda run: api.send(
            run, "made", "POST", ALL, manifests.config_map("news", headline="first"))),
        Wait("ADDED", lambda run: api.event_types(run, "watch") == ["ADDED"]),
        say("The watcher receives a new object immediately, as one small event. The poller has not seen it yet.",
            CLIENTS),
        Do("forget what was heard", trace.clear),
        *POLL * 5,
        Expect("no component polled", lambda run: not _polls(run)),
        say("The poller keeps fetching the whole list even when nothing changes. The watch stays idle.", CLIENTS),
        Do("change", _change),
        Wait("MODIFIED", lambda run: api.event_types(run, "watch") == ["ADDED", "MODIFIED"]),
        Do("delete", lambda run: api.send(run, "gone", "DELETE", ONE)),
        Wait("DELETED", lambda run: api.event_types(run, "watch") == ["ADDED", "MODIFIED", "DELETED"]),
        say("The watcher receives an update and a deletion in order. The poller still has the deleted object.",
            CLIENTS),
        Expect("in the order of their revisions", _in_order),
        Expect("the API server had it from a watch of etcd", _came_through_etcd),
        Expect("an event is a fraction of the list", _saved),
        Do("close the watch", lambda run: api.close_watch(run, "watch")),
    ),
)
