"""Subjects for the pictures of requests and handshakes. They look only at what has happened since the previous caption,
so that a picture never shows an earlier request of the same user."""

from typing import Any

from orrery.apiserver.events import RequestAuthorized
from orrery.client.events import TlsHandshake
from orrery.etcd.events import EtcdHandshake
from orrery.kernel import TraceEvent
from orrery.teaching.scenes.focus import Mark
from orrery.teaching.scenes.scene import SceneRun


def _has(event: TraceEvent, fields: dict[str, Any]) -> bool:
    return all(getattr(event, name) == value for name, value in fields.items())


def request(*, refused: bool | None = None, earlier: bool = False, **fields: Any) -> Mark:
    """The last request with these fields of RequestAuthorized. `earlier`: it may belong to a previous caption."""
    def mark(run: SceneRun) -> str:
        found = [
            event for event in run.projections.recent.of(RequestAuthorized, run.started_ns if earlier else run.step_ns)
            if _has(event, fields) and refused in (None, any(each.verdict == "deny" for each in event.stages))
        ]
        return f"request:{found[-1].id}"

    return mark


def handshake(kind: type[TlsHandshake | EtcdHandshake], /, subject: str = "handshake", **fields: Any) -> Mark:
    """The last handshake with these fields."""
    def mark(run: SceneRun) -> str:
        found = [event for event in run.projections.recent.of(kind, run.step_ns) if _has(event, fields)]
        return f"{subject}:{found[-1].id}"

    return mark
