"""Hosts, their processes, and the links between them."""

from collections.abc import Callable, Mapping
from typing import cast

from orrery.apiserver.events import RequestAudited
from orrery.kernel import (
    ClockChanged,
    DiskChanged,
    HostCrashed,
    HostDeleted,
    HostStarted,
    Kernel,
    LinkChanged,
    Process,
    ProcessExited,
    ProcessHung,
    ProcessResumed,
    ProcessStarted,
    TraceEvent,
)
from orrery.node.ignored import SettingsIgnored
from orrery.records.machines import ComponentRecord, Cut, HostRecord, HostRole, LinkRecord, ProcessState
from orrery.records.texts import localize
from orrery.run.facts.handlers import Handlers
from orrery.run.record_store import RecordStore
from orrery.terminal.context import SHELL


class Machines:
    """The state of hosts, processes and links, read from the kernel when a record is made."""

    def __init__(self, store: RecordStore, kernel: Kernel) -> None:
        self._store = store
        self._kernel = kernel
        self._since_ns: dict[str, int] = {}
        self._reason: dict[str, str] = {}
        self._requests: dict[str, int] = {}  # answered, by API server
        self._ignored: dict[str, list[str]] = {}
        self._blocked: dict[str, str] = {}
        self._gone: set[str] = set()
        self.on_host_changed: Callable[[int, str], object] = lambda t_ns, name: None
        self.on_leader_changed: Callable[[int], object] = lambda t_ns: None
        self.leads: dict[str, bool] = {}  # by component: whether it leads, for those that have a leader

    def handlers(self) -> Handlers:
        return {
            HostCrashed: self._host_changed,
            HostDeleted: self._host_changed,
            HostStarted: self._host_changed,
            ClockChanged: self._host_changed,
            DiskChanged: self._host_changed,
            ProcessStarted: self._process_changed,
            ProcessExited: self._process_changed,
            ProcessHung: self._process_changed,
            ProcessResumed: self._process_changed,
            LinkChanged: self._link_changed,
            RequestAudited: self._request_answered,
            SettingsIgnored: self._settings_ignored,
        }

    def show_all(self) -> None:
        """Makes a record of every host, component and broken link."""
        now_ns = self._kernel.now_ns
        for host in self._kernel.hosts.values():
            self._touch_machine(now_ns, host.name)
        for link in self._kernel.network.links():
            if not link.healthy:
                self._touch_link(now_ns, link.a, link.b)

    def set_gone(self, t_ns: int, name: str, is_gone: bool) -> None:
        """A host that is gone has no records, and neither have its components."""
        if is_gone != (name in self._gone):
            self._gone ^= {name}
            self._touch_machine(t_ns, name)

    def _touch_machine(self, t_ns: int, name: str) -> None:
        self._touch_host(t_ns, name)
        for process in self._kernel.hosts[name].processes.values():
            if ":" not in process.name:
                self.touch_component(t_ns, process.id)

    def touch_component(self, t_ns: int, component: str) -> None:
        self._store.touch(t_ns, component, lambda: self._component(component))

    def set_leader(self, t_ns: int, component: str, leads: bool) -> None:
        if self.leads.get(component) != leads:
            self.leads[component] = leads
            self.on_leader_changed(t_ns)
            self.touch_component(t_ns, component)

    def set_blocked(self, t_ns: int, blocked: dict[str, str]) -> None:
        """Why components cannot do their work, by their ids."""
        before, self._blocked = self._blocked, blocked
        for component in before | blocked:
            if before.get(component) != blocked.get(component):
                self.touch_component(t_ns, component)

    def _host_changed(self, event: TraceEvent) -> None:
        self._touch_host(event.time_ns, event.source)
        self.on_host_changed(event.time_ns, event.source)

    def _touch_host(self, t_ns: int, name: str) -> None:
        self._store.touch(t_ns, f"host/{name}", lambda: self._host(name))

    def _process_changed(self, event: TraceEvent) -> None:
        component = event.source
        if ":" in component:
            return  # a command in a container
        self._since_ns[component] = event.time_ns
        self._reason[component] = event.reason if isinstance(event, ProcessExited) else ""
        if isinstance(event, ProcessStarted):
            self._ignored.pop(component, None)
        if isinstance(event, ProcessExited) and component in self.leads:
            self.leads[component] = False
        self.touch_component(event.time_ns, component)

    def _settings_ignored(self, event: SettingsIgnored) -> None:
        if not event.container_id:
            self._ignored[event.source] = event.names
            self.touch_component(event.time_ns, event.source)

    def _request_answered(self, event: RequestAudited) -> None:
        self._requests[event.source] = self._requests.get(event.source, 0) + 1
        self.touch_component(event.time_ns, event.source)

    def _link_changed(self, event: TraceEvent) -> None:
        assert isinstance(event, LinkChanged)
        self._touch_link(event.time_ns, event.a, event.b)

    def _touch_link(self, t_ns: int, a: str, b: str) -> None:
        self._store.touch(t_ns, f"link/{a}|{b}", lambda: self._link(a, b))

    def _host(self, name: str) -> HostRecord | None:
        if name in self._gone:
            return None
        hosts = self._kernel.hosts
        host = hosts[name]
        order = [other.name for other in hosts.values() if other.role == host.role].index(name)
        return HostRecord(
            id=f"host/{name}", name=name, ip=host.ip, role=cast(HostRole, host.role), up=host.up,
            clock_skew_ns=host.clock_skew_ns, disk_slow_ns=host.disk.slow_ns, disk_full=host.disk.full,
            disk_lies=host.disk.lies, disk_tears=host.disk.tears,
            disk_damaged=bool(host.disk.damaged), order=order, deleted=host.deleted,
        )

    def _component(self, component: str) -> ComponentRecord | None:
        host, _, name = component.partition("/")
        process: Process | None = self._kernel.hosts[host].processes.get(name)
        if process is None or process.name == SHELL or host in self._gone:
            return None  # its container or host is gone, or it is a shell of the page's terminal
        return ComponentRecord(
            id=component, host=process.host.name, name=process.name, state=cast(ProcessState, process.state),
            restarts=process.restarts, leader=self.leads.get(component), since_ns=self._since_ns.get(component, 0),
            reason=localize(self._reason.get(component, "")), requests=self._requests.get(component, 0),
            ignored=tuple(self._ignored.get(component, ())), blocked=localize(self._blocked.get(component, "")),
        )

    def _link(self, a: str, b: str) -> LinkRecord | None:
        link = self._kernel.network.link(a, b)
        if link.healthy or a in self._gone or b in self._gone:
            return None
        return LinkRecord(
            id=f"link/{a}|{b}", a=a, b=b, cut=_CUTS[(link.is_cut(a), link.is_cut(b))], slow_ns=link.slow_ns,
            drop=link.drop,
        )


_CUTS: Mapping[tuple[bool, bool], Cut] = {
    (False, False): "no",
    (True, True): "both",
    (True, False): "a-to-b",
    (False, True): "b-to-a",
}
