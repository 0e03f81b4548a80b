"""What a failing probe asks, and what the program answers."""

import re

from orrery.kernel import localized
from orrery.machinery.objects import Object, dig
from orrery.node.kubelet.containers.probes import PROBES
from orrery.run.diagnosis.blockages.blockage import Blockage, listening, with_existing
from orrery.run.diagnosis.blockages.containers import PodContainer
from orrery.run.diagnosis.blockages.evidence import Evidence
from orrery.run.diagnosis.faults.programs import LINGERS_NS, fault_in
from orrery.run.facts.workloads.open_ports import open_ports, running_in
from orrery.run.words.names import cut

HANDLERS = ("exec", "httpGet", "tcpSocket", "grpc")
REFUSED = "connection refused"
_STATUS = re.compile(r"statuscode: (\d+)")
_PREFIX = re.compile(r"^(\(combined from similar events\): )?(\w+) probe (failed|errored[^:]*): ")


def of_kill(evidence: Evidence, container: PodContainer) -> Blockage | None:
    """The probe for which the kubelet ended the container last time, or is ending it."""
    facts = evidence.facts(container.pod, "started", "restarted", "exited", "liveness", "startup")
    if not evidence.has_facts:
        return _of_reported_kill(evidence, container)
    own = [fact for fact in facts if fact.part == container.spec["name"]]
    for kind in ("restarted", "exited"):
        if own and own[-1].kind == kind:
            own.pop()
    if not own or own[-1].kind not in PROBES:
        return None
    return _failed(container, own[-1].kind, own[-1].detail, own[-1].ports, has_killed=True)


def _of_reported_kill(evidence: Evidence, container: PodContainer) -> Blockage | None:
    """The probe that has ended a container, according to the Events. It is for runs that keep no facts."""
    probe = "startup" if container.spec.get("startupProbe") else "liveness"
    output = _last_output(evidence, container, probe) if container.last_end else None
    return None if output is None else _failed(container, probe, output, None, has_killed=True)


def of_running(evidence: Evidence, container: PodContainer) -> Blockage | None:
    """The probe that keeps a running container from being ready, or one that the kubelet cannot make."""
    if not container.runs:
        return None
    probe = "readiness" if container.status.get("started") else "startup"
    found = None
    if not container.status.get("ready") and (output := _last_output(evidence, container, probe)) is not None:
        ports = open_ports(running_in(evidence.cluster, container.pod, evidence.at_ns))
        recorded = [fact.ports for fact in evidence.facts(container.pod, probe)]
        ports = recorded[-1] if ports is None and recorded else ports
        is_crashing = not ports and container.last_end.get("exitCode")  # then no probe of any port could pass
        found = None if is_crashing else _failed(container, probe, output, ports)
    return found or next(filter(None, (_unknown_name(container, each) for each in PROBES)), None)


def _last_output(evidence: Evidence, container: PodContainer, probe: str) -> str | None:
    """Of the last failure since the Pod was ready, unless an injected fault explains it. Only Events tell failures
    that change no verdict."""
    name, pod = container.spec["name"], container.pod
    outputs = [
        (fact.time_ns, fact.detail) for fact in evidence.facts(pod, probe) if fact.part == name and fact.setting
    ]
    for time_ns, event in evidence.events(pod, "Unhealthy"):
        prefix = _PREFIX.match(message := event.get("message", ""))
        is_own = dig(event, "involvedObject", "fieldPath", default="").endswith(f"{{{name}}}")
        if is_own and prefix and prefix[2].lower() == probe:
            outputs.append((time_ns, message[prefix.end() :]))
    ready_ns = max((fact.time_ns for fact in evidence.facts(pod, "ready")), default=0)
    time_ns, output = max(outputs, default=(-1, ""))
    faults = (fault_in(evidence.cluster, pod, each) for each in (container.status, container.last_end))
    if any(each and each.from_ns <= time_ns <= (each.until_ns or time_ns) + LINGERS_NS for each in faults):
        return None
    return output if time_ns >= ready_ns else None


def _handler(container: PodContainer, probe: str) -> tuple[str, Object]:
    spec = container.spec.get(f"{probe}Probe") or {}
    return next(((kind, spec[kind]) for kind in HANDLERS if spec.get(kind)), ("", {}))


def _named_ports(container: PodContainer) -> dict[str, int]:
    return {port["name"]: port["containerPort"] for port in container.spec.get("ports") or () if port.get("name")}


def _unknown_name(container: PodContainer, probe: str) -> Blockage | None:
    kind, handler = _handler(container, probe)
    port, named = handler.get("port"), _named_ports(container)
    if not isinstance(port, str) or port in named:
        return None
    text = localized(
        "cannot run its {probe} probe: the container has no port named {port}", probe=probe, port=cut(port),
    )
    return container.wrong(with_existing(text, named, port), f"{probe}Probe", kind, "port")


def _failed(
    container: PodContainer, probe: str, output: str, ports: tuple[int, ...] | None, *, has_killed: bool = False
) -> Blockage | None:
    """`ports`: those on which the Pod listens. Nothing if the program only has not finished starting."""
    kind, handler = _handler(container, probe)
    port: int | str = handler.get("port", 0)
    port = _named_ports(container).get(str(port), port)
    error = output.strip().rpartition("\n")[2]
    cause = cut(error.rpartition(": ")[2], 60)

    def wrong(problem: str, *path: str) -> Blockage:
        text = localized("fails its {probe} probe: {problem}", probe=probe, problem=problem)
        return container.wrong(text, f"{probe}Probe", *path)

    if not kind or isinstance(port, str):
        return None
    if kind == "exec" and "command timed out" not in output:
        silent = localized("the command exits with a non-zero code")
        return wrong(cut(error, 60) or silent, kind, "command")
    if status := _STATUS.search(output):
        problem = localized(
            "the program responds to {path} with status {code}", path=cut(handler.get("path", "/")), code=status[1],
        )
        return wrong(problem, kind, "path") if status[1] == "404" else wrong(problem, kind)
    if "HTTP response to HTTPS client" in output:
        problem = localized("port {port} speaks HTTP, not HTTPS", port=port)
        return wrong(problem, kind, "scheme")
    if handler.get("host"):
        return wrong(cause, kind)
    is_unanswered = REFUSED in output or "failed to connect" in output
    if is_unanswered and ports is not None and port not in ports:
        return wrong(_closed(port, ports), kind, "port")
    if REFUSED in output and not has_killed:
        return None
    if REFUSED in output and ports is not None:
        problem = localized("the probe gives up before the program opens port {port}", port=port)
        return wrong(problem, "failureThreshold" if probe == "startup" else "initialDelaySeconds")
    if not is_unanswered and any(word in output for word in ("timed out", "Timeout", "timeout")):
        return wrong(localized("the response does not arrive in time"), "timeoutSeconds")
    return wrong(cause, kind)


def _closed(port: int, ports: tuple[int, ...]) -> str:
    return localized("port {port} refuses the connection; {instead}", port=port, instead=listening(ports))
