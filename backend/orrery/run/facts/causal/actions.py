"""Rules for what people do: requests, faults and repairs. Every story reaches back to one of these."""

from orrery.kernel import FlowStarted, Kernel, LocalizedText, localized
from orrery.kernel.faults import FAULTS, partition_groups
from orrery.node.events import ProgramFaultChanged
from orrery.run.events.flow_titles import parse_title
from orrery.run.facts.causal.log import CausalFact, FactLog
from orrery.run.facts.machines.open_faults import OpenFaults, is_repair
from orrery.run.words.fault_texts import FAULT_TEXTS
from orrery.run.words.names import DELETED, YOU, component_name, cut, object_name, pod_name

_FAULTS = {
    "crash-host": localized("turned off {subject}", subject=""),
    "shutdown-host": localized("shut down {subject}", subject=""),
    "crash-zone": localized("turned off the zone {subject}", subject=""),
    "isolate-zone": localized("isolated {subject}", subject=""),
    "restart-host": localized("turned on {subject}", subject=""),
    "crash-process": localized("killed {subject}", subject=""),
    "hang-process": localized("froze {subject}", subject=""),
    "restart-process": localized("restarted {subject}", subject=""),
    "resume-process": localized("resumed {subject}", subject=""),
    "cut-link": localized("cut the link {subject}", subject=""),
}
_WHOLE = {
    "partition": localized("split the network"),
    "heal-all": localized("repaired all faults"),
    "chaos": localized("started random faults"),
    "heal": localized("stopped the random faults"),
}
_REQUESTS = {
    "apply": localized("applied {object}", object=""),
    "apply-more": localized("applied {object} and {more} more", object="", more=0),
    "scale": localized("scaled {object} to {replicas}", object="", replicas=0),
    "delete": DELETED,
    "create": localized("asked to create {object}", object=""),
    "replace": localized("replaced {object}", object=""),
    "patch": localized("changed {object}", object=""),
    "get": localized("asked for {object}", object=""),
}


def ran(command: str, most: int) -> LocalizedText:
    return localized("ran {command}", command=cut(command, most))


def action_fact(event: FlowStarted) -> CausalFact:
    """A request from the page or a real client, or a command in a terminal."""
    what, arguments = parse_title(event)
    if what in _REQUESTS:
        name = object_name(str(arguments["object"]))
        text = _REQUESTS[what].filled({**arguments, "object": name, "what": name})
    else:
        text = ran(event.title, 64)
    return CausalFact("action", "", YOU, text, "violet", part=event.source, sudden=True)


class ActionRules:
    def __init__(self, log: FactLog, kernel: Kernel) -> None:
        self._log, self._kernel = log, kernel
        self._open = OpenFaults()
        self._unnamed: int | None = None  # a flow

    def started(self, event: FlowStarted) -> None:
        if event.kind == "request":
            self._log.add(action_fact(event), event, None, flow=event.flow)
            if event.title == "kubectl apply -f -":
                self._unnamed = event.flow
        elif event.kind == "fault":
            self._fault(event)

    def wrote(self, flow: int, path: str) -> None:
        """`kubectl apply -f -` does not say what it applies, so the fact is named after the first object."""
        if flow == self._unnamed and (facts := self._log.of_flow(flow)):
            facts[0].text, self._unnamed = _REQUESTS["apply"].filled({"object": object_name(path)}), None

    def _fault(self, event: FlowStarted) -> None:
        fault, repairs = event.title.partition(" ")[0], is_repair(event.title.partition(" ")[0])
        is_link = "|" in event.subject
        subject = cut(event.subject.replace("|", " – ")) if is_link else component_name(event.subject)
        if fault in FAULTS and FAULTS[fault].target == "container":
            subject = pod_name(event.subject.split("/")[1])
        if fault in _FAULTS:
            text = _FAULTS[fault].filled({"subject": subject})
        elif fault in _WHOLE:
            text = _WHOLE[fault]
        else:
            title = FAULT_TEXTS[fault].title.filled({"subject": subject})
            text = (
                localized("made a repair: {title}", title=title)
                if repairs
                else localized("injected a fault: {title}", title=title)
            )
        fact = CausalFact(
            "repair" if repairs else "fault",
            "",
            YOU,
            text,
            "ok" if repairs else "bad",
            part=fault,
            sudden=True,
            detail=event.subject if fault == "partition" else "",
        )
        self._log.add(fact, event, None, flow=event.flow)
        self._follow(fact.number, fault, event.subject, event.time_ns)
        fact.places = () if repairs else _places(self._kernel, fault, event.subject)

    def restarted(self, component: str, time_ns: int) -> None:
        """A supervisor has restarted a process, which ends its fault."""
        if self._open.has(component):
            self._follow(0, "restart-process", component, time_ns)

    def program_fault_changed(self, event: ProgramFaultChanged) -> None:
        if not event.is_present:
            self._follow(0, f"heal-{event.fault}", f"{event.pod}/{event.container}", event.time_ns)

    def _follow(self, fact: int, fault: str, subject: str, time_ns: int) -> None:
        for number in self._open.follow(fact, fault, subject):
            if (over := self._log.get(number)) is not None:
                over.ended_ns = time_ns


def _places(kernel: Kernel, fault: str, subject: str) -> tuple[str, ...]:
    """The component, container or hosts that a fault hits; for a fault of the network, the links as "a|b"."""
    if fault == "crash-zone":
        return tuple(kernel.faults.targets.hosts_in(subject))
    if fault == "isolate-zone":
        inside = kernel.faults.targets.hosts_in(subject)
        return tuple(f"{a}|{b}" for b in kernel.hosts if b not in inside for a in inside)
    if fault != "partition":
        return (subject,)
    groups = partition_groups(subject)
    return tuple(f"{a}|{b}" for at, group in enumerate(groups) for other in groups[:at] for a in group for b in other)
