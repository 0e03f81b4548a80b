"""The last two readings of every container and node, and the usage between them (metrics-server, pkg/storage)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from orrery.images.addons.exposition import MetricSample
from orrery.kernel import MILLISECOND, SECOND

FRESH_NS = 10 * SECOND  # a new container needs this time to have a usage without a second reading

Pod = tuple[str, str]  # namespace, name


class Reading(NamedTuple):
    """Cumulative CPU time and current memory. ``started_ns`` 0: unknown."""

    time_ns: int
    cpu_ns: int
    memory_bytes: int
    started_ns: int = 0


class Usage(NamedTuple):
    """The average CPU usage in billionths of a core over ``window_ns`` until ``time_ns``, and the memory then."""

    time_ns: int
    window_ns: int
    cpu_nano: int
    memory_bytes: int


class Scrape(NamedTuple):
    """What one kubelet answered: readings of the node, and of containers by Pod and name."""

    node: Reading | None
    pods: dict[Pod, dict[str, Reading]]


def scrape(samples: Iterable[MetricSample]) -> Scrape:
    """The readings on a kubelet's page ``/metrics/resource``. Incomplete ones are left out."""
    found: dict[tuple[str, str, str], dict[str, float]] = {}
    times_ms: dict[tuple[str, str, str], int] = {}
    for name, labels, value, time_ms in samples:
        subject, _, what = name.partition("_")
        if subject not in ("container", "node"):
            continue
        key = (labels.get("namespace", ""), labels.get("pod", ""), labels.get("container", ""))
        found.setdefault(key, {})[what] = value
        if what == "cpu_usage_seconds_total" and time_ms is not None:
            times_ms[key] = time_ms
    node, pods = None, dict[Pod, dict[str, Reading]]()
    for key, values in found.items():
        cpu_s, memory = values.get("cpu_usage_seconds_total"), values.get("memory_working_set_bytes")
        if cpu_s is None or memory is None or key not in times_ms:
            continue
        started_ns = round(values.get("start_time_seconds", 0) * 1000) * MILLISECOND
        reading = Reading(times_ms[key] * MILLISECOND, round(cpu_s * SECOND), int(memory), started_ns)
        if key[1]:
            pods.setdefault(key[:2], {})[key[2]] = reading
        else:
            node = reading
    return Scrape(node, pods)


class UsageStore:
    """``nodes`` and ``pods`` have what is known now."""

    def __init__(self) -> None:
        self.nodes: dict[str, Usage] = {}
        self.pods: dict[Pod, dict[str, Usage]] = {}
        self._last = dict[str, Scrape]()

    def put(self, scrapes: Mapping[str, Scrape]) -> None:
        """Stores the readings of one round, by node. A node that did not answer keeps its last one, without a usage."""
        self.nodes = {
            name: usage for name, now in scrapes.items() if now.node is not None
            for usage in [_between(self._node_before(name), now.node)] if usage is not None
        }
        self.pods = {}
        for name, now in scrapes.items():
            before = self._last[name].pods if name in self._last else {}
            for pod, containers in now.pods.items():
                used = {key: _of_container(before.get(pod, {}).get(key), one) for key, one in containers.items()}
                complete = {key: usage for key, usage in used.items() if usage is not None}
                if len(complete) == len(used):
                    self.pods[pod] = complete
        self._last |= scrapes

    def forget(self, nodes: Iterable[str]) -> None:
        """Forgets all nodes but these."""
        self._last = {name: self._last[name] for name in nodes if name in self._last}

    def _node_before(self, name: str) -> Reading | None:
        return self._last[name].node if name in self._last else None


def _of_container(before: Reading | None, now: Reading) -> Usage | None:
    """The usage since the last reading, or since the start of a new container."""
    if before is None or (now.started_ns and before.started_ns < now.started_ns):
        if not now.started_ns or now.time_ns - now.started_ns < FRESH_NS:
            return None
        before = Reading(now.started_ns, 0, 0)
    return _between(before, now)


def _between(before: Reading | None, now: Reading) -> Usage | None:
    if before is None or now.time_ns <= before.time_ns or now.cpu_ns < before.cpu_ns:
        return None
    window_ns = now.time_ns - before.time_ns
    return Usage(now.time_ns, window_ns, (now.cpu_ns - before.cpu_ns) * SECOND // window_ns, now.memory_bytes)
