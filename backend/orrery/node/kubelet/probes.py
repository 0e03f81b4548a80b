"""Liveness, readiness and startup probes: one loop for each probe of each running container.

HTTP and TCP probes go to the Pod's address on this host as background messages, like heartbeats. Exec probes are calls
to the runtime. Only changed results are reported.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from orrery.kernel import (
    NO_CAUSE,
    SECOND,
    DeadlineExceeded,
    Event,
    Host,
    Message,
    Process,
    RpcError,
    RpcFailure,
    Task,
    TimeoutExpired,
    sleep,
)
from orrery.machinery.metrics import Metrics
from orrery.machinery.objects import condition_is_true, key_of, name_of, namespace_of, uid_of
from orrery.node.containerd.machine import Machine, Running
from orrery.node.cri import RUNNING, ContainerStatus
from orrery.node.events import ProbeResult
from orrery.node.kubelet.environment import expanded
from orrery.node.kubelet.runtime import Runtime, described
from orrery.node.kubelet.view import Container, Pod, container_status
from orrery.node.traffic.encryption import speaks_tls
from orrery.node.traffic.pages import Request

PROBES = ("startup", "liveness", "readiness")
ERRORED = "errored and resulted in unknown state"
_SLACK_NS = 2 * SECOND  # after which the runtime should have ended a command that took too long


class ProbeOutcome(NamedTuple):
    """The result of one probe. ``is_error``: it could not be made, and does not count."""

    success: bool
    output: str
    is_error: bool = False


# pod, container, probe, result
OnFailure = Callable[[Pod, Container, str, ProbeOutcome], object]


class Prober:
    """``verdicts``: the results by (container id, probe). ``on_change`` is called with the Pod's UID."""

    def __init__(
        self, process: Process, runtime: Runtime, machine: Machine, *, on_change: Callable[[str], object],
        on_failure: OnFailure,
    ) -> None:
        self.verdicts: dict[tuple[str, str], bool] = {}
        self._process = process
        self._runtime = runtime
        self._machine = machine
        self._on_change = on_change
        self._on_failure = on_failure
        self._began_ns = process.wall_ns()
        self._loops: dict[tuple[str, str], Task] = {}
        self._containers: dict[str, list[str]] = {}  # by Pod
        self.metrics = Metrics()
        self._results = self.metrics.counter(
            "prober_probe_total",
            "Cumulative number of a liveness, readiness or startup probe for a container by result.",
            "container", "namespace", "pod", "pod_uid", "probe_type", "result",
        )  # fmt: skip
        self._unready: dict[str, Event] = {}  # by container: its readiness probe waits for the next period

    def follow(self, pod: Pod, containers: list[Container], *, stopping: bool = False) -> None:
        """Probes exactly the Pod's running containers. ``stopping``: only readiness probes continue."""
        uid = uid_of(pod)
        running: list[str] = []
        for container in containers:
            status = self._runtime.pod(uid).latest(str(container["name"]))
            if status is None or status.state != RUNNING:
                continue
            running.append(status.id)
            if status.started_ns < self._began_ns and status.id not in self._containers.get(uid, ()):
                self._adopt(pod, status)
            for probe in PROBES:
                spec = container.get(f"{probe}Probe")
                key = (status.id, probe)
                if stopping and probe != "readiness":
                    self._stop(key)
                elif spec and key not in self._loops:
                    loop = self._loop(pod, container, status, probe, spec)
                    self._loops[key] = self._process.spawn(loop, name=f"{probe} probe {key_of(pod)}")
        for container_id in self._containers.get(uid, ()):
            if container_id not in running:
                self._forget(container_id)
        self._containers[uid] = running

    def _adopt(self, pod: Pod, status: ContainerStatus) -> None:
        """A container of the previous kubelet stays started and ready until its probes say otherwise."""
        reported = container_status(pod.get("status") or {}, status.name)
        if reported.get("containerID") == status.uri and reported.get("started"):
            self.verdicts[status.id, "startup"] = True
            if reported.get("ready") and condition_is_true(pod, "Ready"):
                self.verdicts[status.id, "readiness"] = True

    def probe_now(self, uid: str) -> None:
        """The Pod's status is reported: containers that are not ready yet are probed at once."""
        for container_id in self._containers.get(uid, ()):
            if container_id in self._unready:
                self._unready[container_id].set()

    def remove(self, uid: str) -> None:
        """Ends every probe of a Pod."""
        for container_id in self._containers.pop(uid, ()):
            self._forget(container_id)
        for labels in [labels for labels in self._results.values if uid in labels]:
            del self._results.values[labels]

    def _forget(self, container_id: str) -> None:
        for probe in PROBES:
            self._stop((container_id, probe))
            self.verdicts.pop((container_id, probe), None)

    def _stop(self, key: tuple[str, str]) -> None:
        loop = self._loops.pop(key, None)
        if loop is not None:
            loop.kill()

    async def _loop(
        self, pod: Pod, container: Container, status: ContainerStatus, probe: str, spec: Mapping[str, Any]
    ) -> None:
        key = (status.id, probe)
        if probe == "startup" and key in self.verdicts:
            return
        period_ns = int(spec.get("periodSeconds") or 10) * SECOND
        if status.started_ns < self._began_ns:  # a restarted kubelet does not send all probes at once
            await sleep(self._process.random.below(period_ns))
        since_ns = self._process.wall_ns() - status.started_ns
        await sleep(max(0, int(spec.get("initialDelaySeconds") or 0) * SECOND - since_ns))
        run, last, due_ns = 0, None, self._process.now_ns
        while True:
            self._process.kernel.cause = NO_CAUSE
            due_ns = min(due_ns, self._process.now_ns)  # a probe out of turn begins a new period
            due_ns += ((self._process.now_ns - due_ns) // period_ns + 1) * period_ns
            if probe == "startup" or self._has_started(container, status):
                answer = await self._try(pod, status, container, spec)
                if not answer.success:
                    self._on_failure(pod, container, probe, answer)
                if answer.is_error:
                    await sleep(max(0, due_ns - self._process.now_ns))
                    continue
                self._results.add(
                    str(container["name"]), namespace_of(pod), name_of(pod), uid_of(pod), probe.capitalize(),
                    "successful" if answer.success else "failed",
                )  # fmt: skip
                run = run + 1 if answer.success == last else 1
                last = answer.success
                needed = int(spec.get("successThreshold" if last else "failureThreshold") or (1 if last else 3))
                if run >= needed and self.verdicts.get(key) != last:
                    self._decide(pod, container, key, probe, answer)
                    if probe == "startup" or (probe == "liveness" and not last):
                        return  # startup succeeded, or the container is about to be killed
            elif not self._startup_pending(container, status):
                return
            await self._pause(status.id, probe, max(0, due_ns - self._process.now_ns))

    async def _pause(self, container_id: str, probe: str, left_ns: int) -> None:
        """Waits until the next probe is due. Until a container is ready, ``probe_now`` ends this."""
        if probe != "readiness" or self.verdicts.get((container_id, probe)):
            await sleep(left_ns)
            return
        wake = self._unready[container_id] = self._process.event()
        timer = self._process.call_later(left_ns, wake.set)
        try:
            await wake.wait()
        finally:
            timer.cancel()
            self._unready.pop(container_id, None)

    def _decide(self, pod: Pod, container: Container, key: tuple[str, str], probe: str, answer: ProbeOutcome) -> None:
        first = key not in self.verdicts
        self.verdicts[key] = answer.success
        if first and probe == "readiness" and not answer.success:
            return  # it was not ready before either
        uid = uid_of(pod)
        self._process.emit(
            ProbeResult(
                pod=key_of(pod), uid=uid, container=str(container["name"]), probe=probe, success=answer.success,
                output=answer.output,
            )
        )  # fmt: skip
        self._on_change(uid)

    def _has_started(self, container: Container, status: ContainerStatus) -> bool:
        return not container.get("startupProbe") or self.verdicts.get((status.id, "startup"), False)

    def _startup_pending(self, container: Container, status: ContainerStatus) -> bool:
        return self.verdicts.get((status.id, "startup")) is None

    # -- one probe

    async def _try(
        self, pod: Pod, status: ContainerStatus, container: Container, spec: Mapping[str, Any]
    ) -> ProbeOutcome:
        if spec.get("exec"):
            return await self._exec(status, container, spec)
        get = spec.get("httpGet")
        socket = get or spec.get("tcpSocket") or spec.get("grpc") or {}
        host = str(socket.get("host") or "")
        ip = host or self._pod_ip(uid_of(pod))
        port, path = _port(container, socket.get("port")), _path(get or {})
        if not port:
            return ProbeOutcome(False, f'strconv.Atoi: parsing "{socket.get("port")}": invalid syntax', is_error=True)
        limit_s = int(spec.get("timeoutSeconds") or 1)
        try:
            with self._process.timeout(limit_s * SECOND):
                method = "GET" if get else "connect"
                code = await self._request(pod, port, path, method, host, _host_header(get or {}))
        except TimeoutExpired:
            why = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
            text = f'Get "{_url(get, ip, port)}": {why}' if get else f"dial tcp {ip}:{port}: i/o timeout"
            return ProbeOutcome(False, text)
        if spec.get("grpc"):
            if code is not None and any(_speaks_grpc(one) for one in self._servers(pod, host) if one.accepts(port)):
                return ProbeOutcome(True, "")
            await sleep(limit_s * SECOND)  # the client tries to connect until then
            why = f"within {limit_s}s: context deadline exceeded"
            return ProbeOutcome(False, f'timeout: failed to connect service "{ip}:{port}" {why}')
        if code is not None and get:
            return self._http_outcome(pod, get, host, port, code)
        if code is not None:
            return ProbeOutcome(True, "")
        refused = f"dial tcp {ip}:{port}: connect: connection refused"
        return ProbeOutcome(False, f'Get "{_url(get, ip, port)}": {refused}' if get else refused)

    def _http_outcome(self, pod: Pod, http: Mapping[str, Any], host: str, port: int, code: int) -> ProbeOutcome:
        """The result for an HTTP status, if client and server agree on TLS."""
        server = next((one for one in self._servers(pod, host) if one.accepts(port)), None)
        encrypts, secure = None if server is None else speaks_tls(server, port), http.get("scheme") == "HTTPS"
        if secure and encrypts is False:
            url = _url(http, host or self._pod_ip(uid_of(pod)), port)
            return ProbeOutcome(False, f'Get "{url}": http: server gave HTTP response to HTTPS client')
        code = 400 if encrypts and not secure else code
        return ProbeOutcome(200 <= code < 400, f"HTTP probe failed with statuscode: {code}")

    async def get(self, pod: Pod, container: Container, http: Mapping[str, Any]) -> bool:
        """Sends a hook's HTTP request to a container; returns whether it answered."""
        port, path = _port(container, http.get("port")), _path(http)
        target = str(http.get("host") or "")
        return await self._request(pod, port, path, "GET", target, _host_header(http)) is not None

    def _servers(self, pod: Pod, target: str) -> list[Running]:
        """The containers at an address on this machine, or those of the Pod. Probes come from the node, so that
        ``localhost`` is the node."""
        if not target:
            return self._machine.answering(uid_of(pod))
        return self._machine.at(self._process.host.ip if target in ("localhost", "127.0.0.1") else target)

    async def _request(self, pod: Pod, port: int, path: str, method: str, target: str, header: str) -> int | None:
        """Requests a path at a port and returns the status; None: nothing listens there. ``target``: another address
        than the Pod's; ``header``: another Host header than the address."""
        process = self._process
        network, host = process.kernel.network, process.host
        there, call = f"{host.name}/{name_of(pod)}", network.next_call()
        codes: list[int | None] = []
        back = Event(process.kernel)

        def arrived(asked: Message, _: Host) -> None:
            network.trace_received(asked)
            servers = self._servers(pod, target)
            program = next((one for one in servers if port in one.handlers), None)
            if program is None:
                answers = (each.http_status(port, path) for each in servers)
                reply(next((code for code in answers if code is not None), None))
            elif method == "GET":
                process.spawn(ask(program), name=f"probe of {there}")
            else:
                reply(200)

        async def ask(program: Running) -> None:
            pages = await program.answer(port, Request(method=method, path=path, host=header or program.ip))
            reply(pages[0].code if pages and pages[0] is not None else None)

        def reply(code: int | None) -> None:
            codes.append(code)
            outcome = "refused" if codes[0] is None else str(codes[0]) if method == "GET" else "accepted"
            answer = network.make(there, process.id, "probe", outcome, None, True, "response", call)
            network.post(host, host, answer, answered)

        def answered(answer: Message, _: Host) -> None:
            network.trace_received(answer)
            back.set()

        kind = f"GET :{port}{path}" if method == "GET" else f"connect :{port}"
        network.post(
            host, host, network.make(process.id, there, "probe", kind, None, True, "request", call), arrived
        )
        await back.wait()
        return codes[0]

    async def _exec(self, status: ContainerStatus, container: Container, spec: Mapping[str, Any]) -> ProbeOutcome:
        written = {str(each["name"]): str(each.get("value") or "") for each in container.get("env") or ()}
        command = [expanded(str(word), written) for word in spec["exec"].get("command") or ()]
        limit_ns = int(spec.get("timeoutSeconds") or 1) * SECOND
        try:
            reply = await self._runtime.call(
                "ExecSync", quiet=True, timeout_ns=limit_ns + _SLACK_NS, container_id=status.id, command=command,
                timeout_s=limit_ns // SECOND,
            )  # fmt: skip
        except RpcError as error:
            is_late = isinstance(error, RpcFailure) and error.code == "DeadlineExceeded"
            if not is_late and not isinstance(error, DeadlineExceeded):
                return ProbeOutcome(False, described(error), is_error=True)
            shown = " ".join(map(str, command))
            return ProbeOutcome(False, f'command timed out: "{shown}" timed out after {limit_ns // SECOND}s')
        return ProbeOutcome(reply["exit_code"] == 0, str(reply["output"] or reply.get("errors", "")))

    def _pod_ip(self, uid: str) -> str:
        sandbox = self._runtime.pod(uid).ready_sandbox
        return sandbox.ip if sandbox is not None else ""


def _url(http: Mapping[str, Any], ip: str, port: int) -> str:
    return f"{str(http.get('scheme') or 'HTTP').lower()}://{ip}:{port}{_path(http)}"


def _path(http: Mapping[str, Any]) -> str:
    return "/" + str(http.get("path") or "").removeprefix("/")


def _speaks_grpc(program: Running) -> bool:
    """Whether a server answers gRPC health checks. Those of unknown images do."""
    image = program.interior.image
    return not image.described or image.name.endswith(("/etcd", "/agnhost"))


def _host_header(http: Mapping[str, Any]) -> str:
    """The Host header that a request sets; "" if none."""
    headers = {str(each["name"]).lower(): str(each.get("value") or "") for each in http.get("httpHeaders") or ()}
    return headers.get("host", "")


def _port(container: Container, port: object) -> int:
    """A port by number or by its name in the container; 0 if there is no such name."""
    if isinstance(port, int):
        return port
    for declared in container.get("ports") or ():
        if declared.get("name") == port:
            return int(declared["containerPort"])
    return int(str(port)) if str(port).isdecimal() else 0
