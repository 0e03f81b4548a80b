"""Since when the endpoints of a Service are out of date: the annotation from which kube-proxy measures its delay.

Source: Kubernetes, staging/src/k8s.io/endpointslice/util/trigger_time_tracker.go.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from orrery.machinery.objects import Document, annotations_of, find_condition, key_of, meta, name_of

ANNOTATION = "endpoints.kubernetes.io/last-change-trigger-time"


class _Seen(NamedTuple):
    """The creation of a Service, and when each of its Pods became ready or unready."""

    service: str
    pods: Mapping[str, str]


class TriggerTimes:
    """What was seen of each Service when it was looked at last. Times are timestamps, which sort as text."""

    def __init__(self) -> None:
        self._seen: dict[str, _Seen] = {}

    def forget(self, key: str) -> None:
        self._seen.pop(key, None)

    def changed_at(self, service: Document, pods: Iterable[Document]) -> str:
        """The earliest change since the last call; "" if there is none."""
        created = str(meta(service).get("creationTimestamp") or "")
        ready = {name_of(pod): find_condition(pod, "Ready") or {} for pod in pods}
        times = {name: str(condition.get("lastTransitionTime") or "") for name, condition in ready.items()}
        before = self._seen.get(key_of(service))
        self._seen[key_of(service)] = _Seen(created, times)
        if before is None:
            return created
        news = [time for name, time in times.items() if time > before.pods.get(name, "")]
        return min([*news, *([created] if created > before.service else [])], default="")


def stamped(obj: Document, time: str) -> Document:
    """An object with endpoints that is about to be written, with the annotation; without it if nothing has changed."""
    annotations = {name: value for name, value in annotations_of(obj).items() if name != ANNOTATION}
    if time:
        annotations[ANNOTATION] = time
    metadata = {name: value for name, value in obj["metadata"].items() if name != "annotations"}
    return {**obj, "metadata": {**metadata, **({"annotations": annotations} if annotations else {})}}
