"""What etcd stores: one key for each object, with versions, the same on every member."""

from orrery.etcd.events import EtcdApplied, RaftLogChanged
from orrery.kernel import MessageSent, localized
from orrery.machinery.resources import CONFIGMAPS, NODES, PODS
from orrery.teaching.scenes import api, focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ALL = CONFIGMAPS.path("default")
ONE = CONFIGMAPS.path("default", "settings")
KEY = CONFIGMAPS.key("default", "settings")
SETTINGS = f"key:{KEY}"


def _versions(run: SceneRun, member: str) -> list[tuple[int, int, str]]:
    """What a member applied of the key: (revision, version, the colour in it)."""
    return [
        (event.revision, version, "red" if '"red"' in value else "blue")
        for event in trace.events(run, EtcdApplied, member=member) for key, value, _, version in event.puts
        if key == KEY
    ]


def _everywhere(run: SceneRun, count: int) -> bool:
    """Whether every member has applied the same versions, this many."""
    members = state.components(run, "etcd")
    first = _versions(run, members[0])
    return len(first) == count and all(_versions(run, member) == first for member in members)


def _begin(run: SceneRun) -> None:
    trace.listen(run, EtcdApplied, RaftLogChanged, MessageSent)
    api.send(run, "made", "POST", ALL, manifests.config_map("settings", color="red"))


def _past(run: SceneRun) -> None:
    query = {"resourceVersion": api.version_of(run, "made"), "resourceVersionMatch": "Exact"}
    api.send(run, "past", "GET", ALL, query=query)


def _past_color(run: SceneRun) -> str:
    items = api.answer(run, "past").body["items"]
    return next((item["data"]["color"] for item in items if item["metadata"]["name"] == "settings"), "")


def _from_the_leader(run: SceneRun) -> bool:
    """Whether only the leader sent entries."""
    senders = {event.source for event in trace.events(run, MessageSent, protocol="raft", kind="AppendEntries")}
    return senders == {state.etcd_leader(run)}


def _same_place(run: SceneRun) -> bool:
    """Whether the entry has the same index and term in every log."""
    places = {
        (event.member, index, term) for event in trace.events(run, RaftLogChanged)
        for index, term, text in event.entries if KEY in text
    }
    members = {member for member, _, _ in places}
    return members == {*state.components(run, "etcd")} and len({place[1:] for place in places}) == 1


def _keys(run: SceneRun) -> bool:
    keys = run.projections.objects.by_key
    pod = state.pods(run, "resident")[0]
    return (
        KEY == "/registry/configmaps/default/settings" and KEY in keys
        and NODES.key("", "worker-1") == "/registry/minions/worker-1" in keys
        and keys[PODS.key("default", "resident")].document["spec"]["nodeName"] == state.node_of(pod)
    )


SCENE = Scene(
    id="etcd-store",
    title=localized("A look inside etcd"),
    text=localized(
        "Each object is stored under one key. The leader adds each write to the log. Once a majority has saved the "
        "write to disk, every member applies it.",
    ),
    steps=(
        START,
        Do("create", _begin),
        Wait("201 Created", lambda run: api.code(run, "made") == 201),
        Wait("all members have applied it", lambda run: _everywhere(run, 1)),
        say("Each object has one key in etcd. The key is a path made up of the kind, namespace and name.",
            focus.picture("keys", SETTINGS)),
        say("The leader sends each write to the followers. Every member stores it at the same position in its log.",
            focus.picture("copies", SETTINGS, whole=True)),
        Expect("the leader gave it to the others", _from_the_leader),
        Expect("it has one place in all logs", _same_place),
        Expect("it is version 1", lambda run: _versions(run, state.components(run, "etcd")[0])[0][1] == 1),
        Expect("its revision is the resourceVersion", lambda run: str(
            _versions(run, state.components(run, "etcd")[0])[0][0]) == api.version_of(run, "made")),
        Do("change", lambda run: api.send(
            run, "changed", "PATCH", ONE, {"data": {"color": "blue"}}, content_type=api.MERGE_PATCH)),
        Wait("all members have applied both", lambda run: _everywhere(run, 2)),
        Do("read the past", _past),
        Wait("the past", lambda run: api.code(run, "past") == 200),
        Expect("it was red then", lambda run: _past_color(run) == "red"),
        say("An update adds a new version of the key. You can still read the old one by specifying its revision.",
            focus.picture("revisions", SETTINGS)),
        Do("run a Pod", lambda run: run.actions.apply([manifests.pod("resident")])),
        Wait("it is Ready", lambda run: state.ready_pods(run, "resident")),
        Expect("the keys are Kubernetes' own", _keys),
        say("Pods and Nodes have keys too. For historical reasons, Nodes are stored under /registry/minions.",
            focus.picture("keys", focus.object_(NODES, "worker-1"), focus.pod("resident"))),
    ),
)
