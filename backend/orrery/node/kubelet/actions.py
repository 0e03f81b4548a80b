"""Decides which containers of a Pod to start and stop: a pure function, like kuberuntime's ``computePodActions``."""

from __future__ import annotations

from dataclasses import dataclass, field

from orrery.machinery.restarts import ALL, rule_for
from orrery.node.cri import CREATED, EXITED, RUNNING, ContainerStatus
from orrery.node.kubelet.view import (
    Container,
    Pod,
    PodRuntime,
    Verdicts,
    containers,
    ephemeral_containers,
    init_containers,
    is_changed,
    is_done,
    is_initialized,
    is_sidecar,
    restarts_after,
)

KILLED_CODE = 137  # of a container that was killed


@dataclass(frozen=True, slots=True)
class ContainerKill:
    """A container to stop, and why."""

    container: ContainerStatus
    message: str


@dataclass(slots=True)
class PodActions:
    """``kill_pod``: stop everything first. ``create_sandbox``: with this ``attempt``. ``start``: names of the
    containers to start, in order."""

    kill_pod: bool = False
    create_sandbox: bool = False
    attempt: int = 0
    start: list[str] = field(default_factory=list)
    kill: list[ContainerKill] = field(default_factory=list)


def compute_actions(pod: Pod, runtime: PodRuntime, verdicts: Verdicts) -> PodActions:
    """The next steps for a Pod that should run."""
    if runtime.ready_sandbox is None:
        return _with_new_sandbox(pod, runtime)
    actions = PodActions()
    for container in ephemeral_containers(pod):  # they are never restarted
        if runtime.latest(str(container["name"])) is None:
            actions.start.append(str(container["name"]))
    if not is_initialized(pod, runtime, verdicts):
        _next_init_container(pod, runtime, verdicts, actions)
        return actions
    for container in [*filter(is_sidecar, init_containers(pod)), *containers(pod)]:
        _main_container(pod, container, runtime, verdicts, actions)
    if not actions.start and not actions.kill and not _anything_left(pod, runtime):
        actions.kill_pod = True
    return actions


def restarts_all(pod: Pod, runtime: PodRuntime) -> bool:
    """Whether a container has ended in a way that restarts the whole Pod (``RestartAllContainers``)."""
    for container in (*init_containers(pod), *containers(pod)):
        last = runtime.latest(str(container["name"])) if container.get("restartPolicyRules") else None
        if last is not None and last.state == EXITED and rule_for(container, last.exit_code) == ALL:
            return True
    return False


def should_restart(pod: Pod, container: Container, status: ContainerStatus | None) -> bool:
    """Whether to start a stopped container (again)."""
    if status is None or status.state == CREATED:
        return True
    return status.state != RUNNING and restarts_after(pod, container, status.exit_code)


def _with_new_sandbox(pod: Pod, runtime: PodRuntime) -> PodActions:
    last = runtime.sandbox
    actions = PodActions(kill_pod=last is not None, attempt=last.attempt + 1 if last is not None else 0)
    again = [c for c in containers(pod) if should_restart(pod, c, runtime.latest(str(c["name"])))]
    if last is not None and runtime.containers and not again:
        return actions  # all containers are done: no sandbox is needed
    if last is not None and runtime.containers and not any(restarts_after(pod, c, 1) for c in containers(pod)):
        return actions
    actions.create_sandbox = True
    first = init_containers(pod)[:1]
    actions.start = [str(c["name"]) for c in first or again]
    return actions


def _next_init_container(pod: Pod, runtime: PodRuntime, verdicts: Verdicts, actions: PodActions) -> None:
    """The next init container follows the last one that has started; sidecars before it must keep running."""
    inits, begun = init_containers(pod), False
    for number in reversed(range(len(inits))):
        container = inits[number]
        status = runtime.current(str(container["name"]))
        if begun and not is_sidecar(container):
            continue
        if status is None or status.state != RUNNING:
            if _has_failed(pod, container, status):
                actions.kill_pod = True
                actions.start.clear()
                return
            if begun or (status is not None and not is_done(container, status, verdicts)):
                actions.start.insert(0, str(container["name"]))
        elif is_sidecar(container) and is_changed(container, status):
            _replace(status, actions)
        elif reason := _probe_failure(container, status, verdicts):
            actions.kill.append(ContainerKill(status, reason))
        if not begun and is_done(container, status, verdicts) and number + 1 < len(inits):
            actions.start.insert(0, str(inits[number + 1]["name"]))
        begun = begun or status is not None
    if not begun:
        actions.start.append(str(inits[0]["name"]))


def _has_failed(pod: Pod, container: Container, status: ContainerStatus | None) -> bool:
    """Whether an init container has failed for good."""
    return (
        status is not None and status.state == EXITED and status.exit_code != 0
        and not restarts_after(pod, container, status.exit_code)
    )  # fmt: skip


def _main_container(
    pod: Pod, container: Container, runtime: PodRuntime, verdicts: Verdicts, actions: PodActions
) -> None:
    name = str(container["name"])
    status = runtime.latest(name)
    if status is None or status.state != RUNNING:
        if should_restart(pod, container, status):
            actions.start.append(name)
        return
    if is_changed(container, status):
        _replace(status, actions)
        return
    reason = _probe_failure(container, status, verdicts)
    if reason:
        restarts = restarts_after(pod, container, KILLED_CODE)
        actions.kill.append(ContainerKill(status, f"{reason}, will be restarted" if restarts else reason))
        if restarts:  # even if it then exits with 0
            actions.start.append(name)


def _replace(status: ContainerStatus, actions: PodActions) -> None:
    """A container with another image is restarted regardless of the restart policy."""
    actions.kill.append(ContainerKill(status, f"Container {status.name} definition changed, will be restarted"))
    actions.start.append(status.name)


def _probe_failure(container: Container, status: ContainerStatus, verdicts: Verdicts) -> str:
    for probe in ("liveness", "startup"):
        if container.get(f"{probe}Probe") and verdicts.get((status.id, probe)) is False:
            return f"Container {container['name']} failed {probe} probe"
    return ""


def _anything_left(pod: Pod, runtime: PodRuntime) -> bool:
    latest = (runtime.latest(str(c["name"])) for c in containers(pod))
    return any(status is not None and status.state == RUNNING for status in latest)
