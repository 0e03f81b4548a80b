"""Liveness, readiness and startup probes: one loop for each probe of each running container.

Only changed results are reported. ``probe_checks`` makes the single probes.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from orrery.kernel import (
    NO_CAUSE,
    SECOND,
    Event,
    Process,
    Task,
    sleep,
)
from orrery.machinery.objects import condition_is_true, is_deleting, key_of, name_of, namespace_of, uid_of
from orrery.machinery.serving.metrics import Metrics
from orrery.node.cri import RUNNING, ContainerStatus
from orrery.node.events import ProbeResult
from orrery.node.kubelet.containers.probe_checks import ProbeChecks, ProbeOutcome
from orrery.node.kubelet.runtime import Runtime
from orrery.node.kubelet.view import Container, Pod, container_status

PROBES = ("startup", "liveness", "readiness")

# pod, container, probe, result
OnFailure = Callable[[Pod, Container, str, ProbeOutcome], object]


class Prober:
    """``verdicts``: the results by (container id, probe). ``on_change`` is called with the Pod's UID."""

    def __init__(
        self, process: Process, runtime: Runtime, checks: ProbeChecks, *, on_change: Callable[[str], object],
        on_failure: OnFailure,
    ) -> None:
        self.verdicts: dict[tuple[str, str], bool] = {}
        self._process = process
        self._runtime = runtime
        self._checks = checks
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
        )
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
                    if spec and probe == "startup" and key not in self.verdicts and is_deleting(pod):
                        self.verdicts[key] = True  # it counts as started, but only a readiness probe makes it ready
                        self.verdicts.setdefault((status.id, "readiness"), False)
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
        started_by = self._process.kernel.cause
        while True:
            self._process.kernel.cause = NO_CAUSE
            due_ns = min(due_ns, self._process.now_ns)  # a probe out of turn begins a new period
            due_ns += ((self._process.now_ns - due_ns) // period_ns + 1) * period_ns
            if probe == "startup" or self._has_started(container, status):
                answer = await self._checks.run(pod, status, container, spec)
                if not answer.success or answer.is_warning:
                    self._on_failure(pod, container, probe, answer)
                if answer.is_error:
                    await sleep(max(0, due_ns - self._process.now_ns))
                    continue
                self._results.add(
                    str(container["name"]), namespace_of(pod), name_of(pod), uid_of(pod), probe.capitalize(),
                    "successful" if answer.success else "failed",
                )
                run = run + 1 if answer.success == last else 1
                last = answer.success
                needed = int(spec.get("successThreshold" if last else "failureThreshold") or (1 if last else 3))
                if run >= needed and self.verdicts.get(key) != last:
                    if last and probe != "liveness":  # becoming ready is part of what has started the container
                        self._process.kernel.cause, started_by = started_by, NO_CAUSE
                    self._decide(pod, container, key, probe, answer)
                    if probe == "startup" or (probe == "liveness" and not last):
                        return  # startup succeeded, or the container is about to be killed
                if last and self.verdicts.get(key) and self._process.kernel.parking.is_on:
                    await self._checks.until_it_may_fail(status, spec)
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
        )
        self._on_change(uid)

    def _has_started(self, container: Container, status: ContainerStatus) -> bool:
        return not container.get("startupProbe") or self.verdicts.get((status.id, "startup"), False)

    def _startup_pending(self, container: Container, status: ContainerStatus) -> bool:
        return self.verdicts.get((status.id, "startup")) is None
