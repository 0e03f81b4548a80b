"""REST requests that a scene sends to the API server. Each is kept under a note, where the scene finds the answer."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

import orjson

from orrery.machinery.resources import CONFIGMAPS
from orrery.machinery.wire import ApiResponse
from orrery.run.actions.user_actions import ADMIN, ADMIN_GROUPS, ResponseHandler
from orrery.teaching.scenes import manifests
from orrery.teaching.scenes.scene import SceneRun

JSON = "application/json"
MERGE_PATCH = "application/merge-patch+json"

Identity = tuple[str, tuple[str, ...]]
ADMIN_USER: Identity = (ADMIN, ADMIN_GROUPS)
ANONYMOUS: Identity = ("system:anonymous", ("system:unauthenticated",))


@dataclass(slots=True)
class ApiAnswer:
    """The answer so far. `code` 0: none yet. `items`: the events of a watch; `closed`: the server ended it."""

    number: int = 0
    code: int = 0
    body: Any = None
    items: list[Mapping[str, Any]] = field(default_factory=list)
    closed: bool = False


def send(
    run: SceneRun, note: str, method: str, path: str, body: Any = None, *, query: Mapping[str, str] | None = None,
    content_type: str = JSON, identity: Identity = ADMIN_USER, certificate: str = "",
    headers: Mapping[str, str] | None = None,
) -> None:
    """Sends a request, as a user or with a client certificate."""
    answer = run.notes[note] = ApiAnswer()

    def on_response(response: ApiResponse) -> None:
        answer.code, answer.body = response.code, response.body

    def on_end() -> None:
        answer.closed = True

    sent = {"content-type": content_type, "accept": JSON, "user-agent": "scene", **(headers or {})}
    answer.number = run.actions.request(
        method, path, query or {}, sent, b"" if body is None else orjson.dumps(body),
        ResponseHandler(on_response, answer.items.append, on_end),
        identity=identity, certificate=certificate,
    )


def retry(run: SceneRun, note: str, method: str, path: str, body: Any = None, *, content_type: str = JSON) -> bool:
    """Sends a request, and again after each failure; whether it has succeeded."""
    if run.notes.get(note) is None or (code(run, note) >= 400 and code(run, note) != 409):
        send(run, note, method, path, body, content_type=content_type)
    return code(run, note) in (200, 201, 409)  # 409: an earlier attempt has succeeded after all


def create_config_map(run: SceneRun, name: str, **data: str) -> bool:
    """Creates a ConfigMap, with more attempts after failures; whether it exists now."""
    return retry(run, name, "POST", CONFIGMAPS.path("default"), manifests.config_map(name, **data))


def watch(run: SceneRun, note: str, path: str, *, version: str = "", identity: Identity = ADMIN_USER) -> None:
    """Opens a watch."""
    query = {"watch": "true", "resourceVersion": version} if version else {"watch": "true"}
    send(run, note, "GET", path, query=query, identity=identity)


def close_watch(run: SceneRun, note: str) -> None:
    run.actions.cancel_request(answer(run, note).number)


def answer(run: SceneRun, note: str) -> ApiAnswer:
    found: ApiAnswer = run.notes[note]
    return found


def code(run: SceneRun, note: str) -> int:
    """The status code of an answer; 0 until it is there."""
    return answer(run, note).code


def event_types(run: SceneRun, note: str) -> list[str]:
    """The types of a watch's events, such as ADDED."""
    return [str(item["type"]) for item in answer(run, note).items]


def version_of(run: SceneRun, note: str) -> str:
    """The resourceVersion of the object, or list, in an answer."""
    return str(answer(run, note).body["metadata"]["resourceVersion"])
