"""The logs of a Pod, or of a workload's Pods merged by time, as `kubectl logs` would print them."""

import shlex
from dataclasses import dataclass

from orrery.apiserver.subresources.pod_streams import assigned_node
from orrery.kernel import SECOND, localized
from orrery.machinery import selectors
from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.resources import NODES, PODS, Resource
from orrery.machinery.wire import StatusError
from orrery.node.kubelet.api.server import ContainerTarget, Line
from orrery.node.kubelet.view import container_status
from orrery.records.objects import PodLogFailure, PodLogLine, PodLogs
from orrery.records.texts import localize
from orrery.run.dashboard.health import WORST_FIRST
from orrery.run.dashboard.inventory import Inventory
from orrery.run.dashboard.log_path import NO_PREVIOUS, NOT_STARTED, LogPath, NoLog
from orrery.run.simulation import Simulation
from orrery.terminal.kubectl.errors import Failure
from orrery.terminal.kubectl.verbs.logs import check_container, container_names, main_container

MOST_PODS = 50
MOST_LINES = 500
MOST_CHARACTERS = 2_000  # of a line
MOST_FOLLOWED = 5  # real kubectl refuses to follow more logs at once

_NO_PODS = localized("No Pod matches its selector.")
_NO_NODE = localized("The Pod has not been scheduled to a node yet.")
_NO_CONTAINER = localized("The Pod has no container with this name.")
_NOT_KEPT = localized("The node no longer has the logs from that time.")


@dataclass(frozen=True, slots=True)
class LogQuery:
    """Without a `container`, each Pod's default one is read. `search` ignores case."""

    resource: Resource
    namespace: str
    name: str
    container: str = ""
    previous: bool = False
    search: str = ""


class PodLogReader:
    """Answers one query at one instant. With `hides_causes` it tells no more than kubectl would: it names no faults,
    and even the past can be read only while the kubelet answers."""

    def __init__(
        self, simulation: Simulation, inventory: Inventory, query: LogQuery, at_ns: int, *, hides_causes: bool
    ) -> None:
        self._simulation, self._inventory, self._query = simulation, inventory, query
        self._at_ns, self._is_past = at_ns, at_ns < simulation.kernel.now_ns
        self._epoch_ns = simulation.kernel.epoch_s * SECOND
        self._hides_causes = hides_causes

    def read(self) -> PodLogs:
        """The newest matching lines, and why the logs of some or all Pods cannot be read."""
        failures: list[PodLogFailure] = []
        try:
            needs_path = self._hides_causes or not self._is_past
            path = LogPath(self._simulation, names_causes=not self._hides_causes) if needs_path else None
            pods, count = self._pods()
        except NoLog as failure:
            path, pods, count = None, [], 0
            failures.append(_failure("", failure))
        merged: list[tuple[int, str, str]] = []
        matches, search = 0, self._query.search.lower()
        for pod in pods:
            try:
                lines = self._lines(pod, path)
            except NoLog as failure:
                failures.append(_failure(name_of(pod), failure))
                continue
            lines = [line for line in lines if search in line[1].lower()] if search else lines
            matches, name = matches + len(lines), name_of(pod)
            merged += [(time_ns, name, text) for time_ns, text in lines[-MOST_LINES:]]
        newest = sorted(merged, key=lambda line: line[:2])[-MOST_LINES:]
        return PodLogs(
            command=self._command(count), pods=tuple(sorted(map(name_of, pods))), more_pods=count - len(pods),
            containers=tuple(dict.fromkeys(name for pod in pods for name in container_names(pod))),
            container=self._query.container or (main_container(pods[0]) if pods else ""),
            lines=tuple(PodLogLine(t_ns=at - self._epoch_ns, pod=pod, text=_cut(text)) for at, pod, text in newest),
            more_lines=matches - len(newest), failures=tuple(failures), is_past=self._is_past,
        )

    def _command(self, pods: int) -> str:
        query = self._query
        words = [query.name] if query.resource is PODS else [f"{query.resource.singular}/{query.name}", "--all-pods"]
        words += ["-n", query.namespace] if query.namespace != "default" else []
        words += ["-c", query.container] if query.container else []
        words += ["--previous"] if query.previous else ["-f"] if pods <= MOST_FOLLOWED else []
        search = f" | grep -iF -e {shlex.quote(query.search)}" if query.search else ""
        return f"kubectl logs {shlex.join(words)}{search}"

    def _stored(self, resource: Resource, name: str) -> Document:
        past = self._inventory.history.past(resource, self._query.namespace, name)
        if past is None or (version := past.at(self._at_ns)) is None:
            reason = localized("The {kind} does not exist, so there are no logs to read.", kind=resource.kind)
            raise NoLog(reason, StatusError.not_found(resource, name).message)
        return self._inventory.document(past, version)

    def _pods(self) -> tuple[list[Document], int]:
        """The Pods to read, and how many there are in all. Of too many, the unhealthy ones are read."""
        query = self._query
        subject = self._stored(query.resource, query.name)
        if query.resource is PODS:
            return [subject], 1
        selector, every = selectors.of_workload(subject), self._inventory.rows(self._at_ns, PODS)
        rows = [row for row in every if row.namespace == query.namespace and selector.matches(row.labels)]
        if not rows:
            raise NoLog(_NO_PODS)
        rows.sort(key=lambda row: WORST_FIRST.index(row.health))
        return [self._stored(PODS, row.name) for row in rows[:MOST_PODS]], len(rows)

    def _lines(self, pod: Document, path: LogPath | None) -> list[Line]:
        container = self._query.container or main_container(pod)
        try:
            check_container(pod, container)
            node = name_of(self._stored(NODES, assigned_node(pod)))
        except Failure as failure:
            raise NoLog(_NO_CONTAINER, failure.text) from None
        except StatusError as error:
            raise NoLog(_NO_NODE, error.message) from None
        wanted = ContainerTarget(self._query.namespace, name_of(pod), container, self._query.previous)
        log = path.log(node, wanted) if path else None
        if self._is_past:
            return self._earlier_lines(node, container_status(pod.get("status") or {}, container))
        return log.peek() if log else []

    def _earlier_lines(self, node: str, status: Document) -> list[Line]:
        """The lines up to the instant, of the container that the Pod's status named then."""
        uri = dig(status, *(("lastState", "terminated") if self._query.previous else ()), "containerID")
        if not uri:
            raise NoLog(NO_PREVIOUS if self._query.previous else NOT_STARTED)
        parts = self._simulation.cluster.pods.nodes.get(node)
        log = parts.machine.log_of(str(uri).rpartition("/")[2]) if parts else None
        if log is None:
            raise NoLog(_NOT_KEPT)
        until_ns = self._epoch_ns + self._at_ns + log.host.clock_skew_ns
        lines = [line for line in log.peek(after_ns=0) if line[0] <= until_ns]
        is_full = log.process is not None and len(log.process.output) == log.process.output.maxlen
        if not lines and (is_full or log.dropped_ns >= 0):
            raise NoLog(_NOT_KEPT)
        return lines


def _failure(pod: str, failure: NoLog) -> PodLogFailure:
    return PodLogFailure(pod=pod, reason=localize(failure.reason), message=failure.message)


def _cut(text: str) -> str:
    return text if len(text) <= MOST_CHARACTERS else f"{text[:MOST_CHARACTERS]}…"
