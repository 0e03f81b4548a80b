"""Two clients update the same object: the second gets 409 Conflict and tries again."""

from typing import Any

from orrery.apiserver import RequestAuthorized
from orrery.kernel import localized
from orrery.machinery.resources import CONFIGMAPS
from orrery.run.actions.user_actions import ADMIN_GROUPS
from orrery.teaching.scenes import api, focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ALL = CONFIGMAPS.path("default")
ONE = CONFIGMAPS.path("default", "board")
A, B = "writer-A", "writer-B"
BOARD = focus.picture("writers", f"path:{ONE}", f"user:{A}", f"user:{B}")


def _writer(note: str) -> api.Identity:
    """Notes end with the writer's letter."""
    return A if note.endswith("a") else B, ADMIN_GROUPS


def _read(run: SceneRun, *notes: str) -> None:
    for note in notes:
        api.send(run, note, "GET", ONE, identity=_writer(note))


def _put(run: SceneRun, note: str, read: str, **data: str) -> None:
    """Replaces the object as it was read, with a change."""
    document: dict[str, Any] = api.answer(run, read).body
    api.send(run, note, "PUT", ONE, {**document, "data": {**document["data"], **data}}, identity=_writer(note))


def _data(run: SceneRun) -> dict[str, str]:
    found: dict[str, str] = (state.stored(run, CONFIGMAPS, "board") or {})["data"]
    return found


def _patch_both(run: SceneRun) -> None:
    """Sends two patches at the same instant."""
    for note in ("a", "b"):
        patch = {"data": {note: "patched"}}
        api.send(run, note, "PATCH", ONE, patch, content_type=api.MERGE_PATCH, identity=_writer(note))


def _delete_old(run: SceneRun) -> None:
    """Deletes the object only if it still has the version that was read first."""
    precondition = {"resourceVersion": api.version_of(run, "read-a")}
    options = {"kind": "DeleteOptions", "apiVersion": "v1", "preconditions": precondition}
    api.send(run, "delete", "DELETE", ONE, options, identity=_writer("a"))


SCENE = Scene(
    id="two-writers",
    title=localized("Two concurrent writers"),
    text=localized(
        "Two people edit the same version of an object. The second person gets a 409 Conflict error and retries, so "
        "neither change is lost.",
    ),
    steps=(
        Do("listen to the verdicts", lambda run: trace.listen(run, RequestAuthorized)),
        Do("create", lambda run: api.send(run, "made", "POST", ALL, manifests.config_map("board", text="hello"))),
        Wait("201 Created", lambda run: api.code(run, "made") == 201),
        START,
        Do("both read", lambda run: _read(run, "read-a", "read-b")),
        Wait("both have it", lambda run: api.code(run, "read-a") == api.code(run, "read-b") == 200),
        Expect("of one version", lambda run: api.version_of(run, "read-a") == api.version_of(run, "read-b")),
        say("Two people read the same object and get the same resourceVersion.", BOARD),
        Do("the first writes", lambda run: _put(run, "write-a", "read-a", first="was here")),
        Wait("200 OK", lambda run: api.code(run, "write-a") == 200),
        Expect("with a new resourceVersion",
               lambda run: int(api.version_of(run, "write-a")) > int(api.version_of(run, "read-a"))),
        say("Writer A saves first. The object gets a new version, so writer B's copy is now out of date.", BOARD),
        Do("the second writes", lambda run: _put(run, "write-b", "read-b", second="was here")),
        Wait("409 Conflict", lambda run: api.code(run, "write-b") == 409),
        Expect("the message says why", lambda run: "the object has been modified; please apply your changes to the "
               "latest version and try again" in api.answer(run, "write-b").body["message"]),
        Expect("the first change stands", lambda run: _data(run).get("first") == "was here"),
        say("Writer B's update is based on the old version, so it is rejected with 409 Conflict.", BOARD),
        Do("the second reads again", lambda run: _read(run, "reread-b")),
        Wait("it has it", lambda run: api.code(run, "reread-b") == 200),
        Do("the second writes again", lambda run: _put(run, "rewrite-b", "reread-b", second="was here")),
        Wait("200 OK", lambda run: api.code(run, "rewrite-b") == 200),
        say("Writer B rereads the object and retries. Both changes are kept.", BOARD),
        Expect("no change is lost", lambda run: _data(run) == {
            "text": "hello", "first": "was here", "second": "was here"}),
        Do("two patches at the same instant", _patch_both),
        Wait("both succeed", lambda run: api.code(run, "a") == api.code(run, "b") == 200),
        Expect("both are there", lambda run: _data(run)["a"] == _data(run)["b"] == "patched"),
        say("A PATCH does not need a version, so two simultaneous patches both succeed.", BOARD),
        Do("delete if it is still the first version", _delete_old),
        Wait("409 Conflict", lambda run: api.code(run, "delete") == 409),
        say("A DELETE can also specify a version. If that version is out of date, the request is rejected.", BOARD),
        Expect("the storage refused it", lambda run: (
            trace.events(run, RequestAuthorized, user=A)[-1].stages[-1].stage == "storage")),
        Expect("it is still there", lambda run: state.stored(run, CONFIGMAPS, "board")),
    ),
)
