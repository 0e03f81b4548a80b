"""Causes in hosts, links and processes: only those that are there now."""

from collections.abc import Iterator

from orrery.kernel import SECOND, Kernel
from orrery.kernel.faults import partition_groups
from orrery.kernel.faults.hosts import SHUTDOWN
from orrery.kernel.faults.targets import tagged_zone
from orrery.run.diagnosis.causes.cause import OutageCause
from orrery.run.diagnosis.faults.origins import Origins

RESTARTS_WITHIN_NS = 30 * SECOND  # after a boot, the processes and Pods of a host run again


class MachineFaults:
    def __init__(self, kernel: Kernel, origins: Origins) -> None:
        self._kernel = kernel
        self._origins = origins

    def of_host(self, name: str) -> list[OutageCause]:
        host = self._kernel.hosts.get(name)
        if host is None or (host.up and not host.off_by):
            return []
        workers = [each for each in self._kernel.hosts.values() if each.role == "worker" and not each.deleted]
        if host in workers and len(workers) > 1 and not any(each.up for each in workers):
            return [
                OutageCause(
                    "workers-off", "", tuple(one for each in workers for one in self._origins.of_fault(each.name))
                )
            ]
        if host.deleted:
            return [OutageCause("host-removed", name, self._origins.of_fault(name))]
        if zone := tagged_zone(host.off_by):
            return [OutageCause("zone-off", zone, self._origins.of_fault(name))]
        return [OutageCause("shut-down" if host.off_by == SHUTDOWN else "host-off", name, self._origins.of_fault(name))]

    def isolates(self, cause: OutageCause, host: str) -> bool:
        """Whether the cause is that this host, or its zone, is cut off."""
        if cause.kind == "zone-cut-off":
            outside = next(each.name for each in self._kernel.hosts.values() if each.role == "outside")
            return any(each.key == cause.key for each in self.between(host, outside))
        return (cause.kind, cause.subject) == ("cut-off", host)

    def of_process(self, host: str, name: str) -> list[OutageCause]:
        """Why it does not work; nothing if the host has no such process."""
        process = self._kernel.find_process(f"{host}/{name}")
        if process is None or not process.host.up:
            return self.of_host(host)
        if process.state == "running":
            return []
        inputs = self._origins.of_fault(process.id)
        if not inputs and (booting := self.of_boot(host)):
            return booting
        return [OutageCause("hung" if process.state == "hung" else "stopped", host, inputs, name)]

    def of_boot(self, host: str) -> list[OutageCause]:
        """The crash from which a host is still recovering."""
        inputs, up_ns = self._origins.of_fault(host), self._kernel.now_ns - self._kernel.hosts[host].booted_ns
        return [OutageCause("rebooted", host, inputs, is_past=True)] if inputs and up_ns < RESTARTS_WITHIN_NS else []

    def between(self, a: str, b: str) -> list[OutageCause]:
        """Why nothing gets from one host to another and back."""
        link = self._kernel.network.faulty_link(a, b)
        if link is None:
            return []
        return [*self._cuts(a, b, link.cut), *(self.of_link(a, b, "drop") if link.drop >= 1 else ())]

    def of_link(self, a: str, b: str, fault: str) -> list[OutageCause]:
        """`fault`: "slow" or "drop"."""
        name = "|".join(sorted((a, b)))
        return [OutageCause("link-slow" if fault == "slow" else "link-lossy", name, self._origins.of_link(name, fault))]

    def _cuts(self, a: str, b: str, cuts: dict[str, tuple[str, ...]]) -> Iterator[OutageCause]:
        link = "|".join(sorted((a, b)))
        for name in dict.fromkeys(name for names in cuts.values() for name in names):
            inputs = self._origins.of_link(link, f"cut {name}")
            if not name:
                ways = [f"{one} → {other}" for one, other in ((a, b), (b, a)) if name in cuts.get(one, ())]
                only = "" if ways[1:] else ways[0]
                yield OutageCause("one-way" if only else "link-cut", link, inputs, only)
                continue
            if zone := tagged_zone(name):
                yield OutageCause("zone-cut-off", zone, inputs)
                continue
            groups = partition_groups(name)
            has_all = sum(map(len, groups)) > 2  # otherwise it only parts two hosts
            alone = next((end for end in (b, a) if has_all and [end] in map(list, groups)), "")
            yield OutageCause("cut-off", alone, inputs) if alone else OutageCause("split", name, inputs)
