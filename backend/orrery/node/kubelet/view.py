"""A Pod's sandboxes and containers in the runtime, and helpers to check them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orrery.machinery.workloads import restarts
from orrery.node.cri import EXITED, RUNNING, SANDBOX_READY, ContainerStatus, SandboxStatus

Container = Mapping[str, Any]
Pod = Mapping[str, Any]

# (container id, probe) -> whether it succeeds; missing if not known yet.
Verdicts = Mapping[tuple[str, str], bool]
PULLING_FAILS = {"ErrImagePull": "image can't be pulled", "ImagePullBackOff": "trying and failing to pull image"}


@dataclass(frozen=True, slots=True)
class PodRuntime:
    """The sandboxes and containers of one Pod."""

    sandboxes: tuple[SandboxStatus, ...] = ()
    containers: tuple[ContainerStatus, ...] = ()

    @property
    def sandbox(self) -> SandboxStatus | None:
        """The newest sandbox."""
        return max(self.sandboxes, key=lambda s: (s.attempt, s.created_ns), default=None)

    @property
    def ready_sandbox(self) -> SandboxStatus | None:
        newest = self.sandbox
        return newest if newest is not None and newest.state == SANDBOX_READY else None

    def latest(self, name: str) -> ContainerStatus | None:
        """The newest container of that name."""
        mine = (c for c in self.containers if c.name == name)
        return max(mine, key=lambda c: (c.attempt, c.created_ns), default=None)

    def current(self, name: str) -> ContainerStatus | None:
        """The newest container of that name, unless the Pod has got another sandbox since."""
        found, sandbox = self.latest(name), self.ready_sandbox
        return found if found is None or sandbox is None or found.sandbox_id == sandbox.id else None

    def before(self, name: str) -> ContainerStatus | None:
        """The previous container of that name."""
        mine = sorted((c for c in self.containers if c.name == name), key=lambda c: (c.attempt, c.created_ns))
        return mine[-2] if len(mine) > 1 else None

    @property
    def superseded(self) -> list[ContainerStatus]:
        """Ended containers that a later one of the same name has ended after, too."""
        ended = sorted((c for c in self.containers if c.state == EXITED), key=lambda c: (c.attempt, c.created_ns))
        newest = {c.name: c.id for c in ended}
        return [c for c in ended if newest[c.name] != c.id]

    @property
    def running(self) -> list[ContainerStatus]:
        return [c for c in self.containers if c.state == RUNNING]


NOTHING = PodRuntime()


def init_containers(pod: Pod) -> list[Container]:
    return list((pod.get("spec") or {}).get("initContainers") or ())


def containers(pod: Pod) -> list[Container]:
    return list((pod.get("spec") or {}).get("containers") or ())


def ephemeral_containers(pod: Pod) -> list[Container]:
    """Those that ``kubectl debug`` has added."""
    return list((pod.get("spec") or {}).get("ephemeralContainers") or ())


def all_containers(pod: Pod) -> list[Container]:
    return [*init_containers(pod), *containers(pod), *ephemeral_containers(pod)]


def container_status(status: Mapping[str, Any], name: str) -> dict[str, Any]:
    """What a Pod's status says about a container; empty if nothing."""
    groups = ("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
    return next((each for group in groups for each in status.get(group) or () if each["name"] == name), {})


def is_sidecar(container: Container) -> bool:
    """Whether an init container keeps running (restartPolicy: Always)."""
    return container.get("restartPolicy") == "Always"


def grace_period_s(pod: Pod) -> int:
    """How long the Pod's containers may take to end."""
    given = (pod.get("spec") or {}).get("terminationGracePeriodSeconds")
    return 30 if given is None else int(given)


def restarts_after(pod: Pod, container: Container, exit_code: int) -> bool:
    """Whether a container that ended with this code is started again."""
    return restarts.restarts_after(pod.get("spec") or {}, container, exit_code)


def is_started(container: Container, status: ContainerStatus, verdicts: Verdicts) -> bool:
    """Whether a container runs and has passed its startup probe, if it has one."""
    if status.state != RUNNING:
        return False
    return not container.get("startupProbe") or verdicts.get((status.id, "startup"), False)


def is_changed(container: Container, status: ContainerStatus) -> bool:
    """Whether the Pod's image has changed since the container was created, if only in its spelling."""
    return container.get("image") != (status.written_image or status.image)


def is_done(container: Container, status: ContainerStatus | None, verdicts: Verdicts) -> bool:
    """Whether the next init container may start: this one has succeeded, or, as a sidecar, has started."""
    if status is None:
        return False
    if is_sidecar(container):
        return is_started(container, status, verdicts)
    return status.state == EXITED and status.exit_code == 0


def has_main_container(pod: Pod, runtime: PodRuntime) -> bool:
    """Whether one of the Pod's main containers has been created in its current sandbox."""
    sandbox, names = runtime.ready_sandbox, [c["name"] for c in containers(pod)]
    return sandbox is not None and any(c.sandbox_id == sandbox.id and c.name in names for c in runtime.containers)


def is_initialized(pod: Pod, runtime: PodRuntime, verdicts: Verdicts) -> bool:
    """Whether the last init container is done. If a main container exists, it was. In a new sandbox they run again."""
    last = init_containers(pod)[-1:]
    return all(is_done(c, runtime.current(str(c["name"])), verdicts) for c in last) or has_main_container(pod, runtime)


def orphan(runtime: PodRuntime) -> Pod | None:
    """A Pod reconstructed from its sandbox, because the API server does not know it."""
    sandbox = runtime.sandbox
    if sandbox is None:
        return None
    names = dict.fromkeys(c.name for c in runtime.containers)
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"namespace": sandbox.namespace, "name": sandbox.name, "uid": sandbox.pod_uid},
        "spec": {"containers": [{"name": name} for name in names]},
        "status": {},
    }
