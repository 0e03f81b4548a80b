"""The probes of a control plane's component. They send no requests, which keeps an idle cluster cheap: a probe passes
if a process that does not hang listens at its address, and has a health check at its path."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from orrery.client.component_server import ANYWHERE
from orrery.kernel import SECOND, Host
from orrery.machinery.serving.health import KINDS
from orrery.node.containerd.component_pods import ComponentPod, Spec, command_of

STARTUP, LIVENESS, READINESS = "Startup", "Liveness", "Readiness"
_NO_ANSWER = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
_LOOPBACK = ("127.0.0.1", "localhost", "::1")
_PATHS = (*KINDS, "health", "version")
_REPORT_S = 10  # a probe that keeps failing is reported at most this often


@dataclass(slots=True)
class _Probe:
    """``port`` 0: it asks none. ``flaw``: why it fails although something listens."""

    kind: str
    spec: Spec
    port: int = 0
    request: str = ""
    refused: str = ""
    flaw: str = ""
    failing_ns: int | None = None  # since when
    failures: int = 0


class ComponentProbes:
    """Those of one container."""

    def __init__(self, component: ComponentPod) -> None:
        self._component = component
        self.has_failed = ""  # the kind of probe that demands a restart
        specs = {kind: component.container.get(f"{kind.lower()}Probe") for kind in (STARTUP, LIVENESS, READINESS)}
        probes = [_probe(kind, spec, component.container, component.process.host)
                  for kind, spec in specs.items() if spec]
        self._first = [each for each in probes if each.kind == STARTUP]
        self._later = [each for each in probes if each.kind != STARTUP]

    def check(self) -> Iterator[tuple[str, str]]:
        """Updates what the probes say about the component. Yields the kind and output of each new failure."""
        component = self._component
        if not component.has_started:
            for probe in self._first:
                if output := self._output(probe):
                    yield from self._count(probe, output)
                    return
            component.has_started = True
        is_ready = True
        for probe in self._later:
            if output := self._output(probe):
                yield from self._count(probe, output)
                if probe.kind == READINESS:
                    is_ready = component.is_ready and probe.failures < probe.spec["failureThreshold"]
            else:
                probe.failing_ns, probe.failures = None, 0
        component.is_ready = is_ready

    def _output(self, probe: _Probe) -> str:
        process = self._component.process
        if probe.port and probe.port not in process.host.listeners:
            return probe.refused
        return f"{probe.request}{_NO_ANSWER}" if process.state == "hung" else probe.flaw

    def _count(self, probe: _Probe, output: str) -> Iterator[tuple[str, str]]:
        process, spec = self._component.process, probe.spec
        if probe.failing_ns is None:
            probe.failing_ns = max(process.now_ns, process.started_ns + spec.get("initialDelaySeconds", 0) * SECOND)
        step_s = max(1, spec["periodSeconds"], spec["timeoutSeconds"] * output.endswith(_NO_ANSWER))
        failures = (process.now_ns - probe.failing_ns) // (step_s * SECOND)
        if failures > probe.failures:
            probe.failures = failures
            if failures <= spec["failureThreshold"] or failures * step_s % _REPORT_S < step_s:
                yield probe.kind, output
            if failures >= spec["failureThreshold"] and probe.kind != READINESS:
                self.has_failed = probe.kind


def _probe(kind: str, spec: Spec, container: Spec, host: Host) -> _Probe:
    action = spec.get("httpGet") or spec.get("tcpSocket")
    if not action:
        return _Probe(kind, spec, flaw="exec and grpc probes of this component are not simulated; use httpGet")
    named = {each.get("name"): each["containerPort"] for each in container.get("ports") or ()}
    port, address = named.get(action["port"], action["port"]), action.get("host") or host.ip
    if not isinstance(port, int):
        return _Probe(kind, spec, flaw=f'strconv.Atoi: parsing "{port}": invalid syntax')
    scheme, path = str(action.get("scheme", "")).lower(), str(action.get("path", ""))
    request = f'Get "{scheme}://{address}:{port}{path}": ' if scheme else ""
    probe = _Probe(kind, spec, port, request, f"{request}dial tcp {address}:{port}: connect: connection refused")
    flags = dict(word.partition("=")[::2] for word in command_of(container))
    bound, metrics = flags.get("--bind-address", ANYWHERE[0]), flags.get("--listen-metrics-urls", "")
    is_plain = any(url.startswith("http:") and url.endswith(f":{port}") for url in metrics.split(","))
    if address not in (*_LOOPBACK, *host.ips, host.name) or (
        bound not in ANYWHERE and (bound in _LOOPBACK) != (address in _LOOPBACK)
    ):
        probe.flaw = probe.refused
    elif scheme == "https" and is_plain:
        probe.flaw = f"{request}http: server gave HTTP response to HTTPS client"
    elif scheme == "http" and not is_plain:
        probe.flaw = "HTTP probe failed with statuscode: 400"
    elif scheme and path.partition("?")[0].strip("/").partition("/")[0] not in _PATHS:
        probe.flaw = f"HTTP probe failed with statuscode: {404 if is_plain else 403}"
    return probe
