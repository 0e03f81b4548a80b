"""The kernel knows neither Pods nor zones, so the run finds them for it."""

from collections.abc import Sequence
from typing import Literal, Protocol

from orrery.kernel.localized import localized

ContainerFault = Literal["crash-container", "crash-loop", "hang-container", "leak-memory"]


class TargetContainer(Protocol):
    """A container of a Pod, across its restarts."""

    @property
    def place(self) -> str:
        """Its name as "namespace/pod/container"."""

    def runs(self, component: str) -> bool:
        """Whether that process is its program."""

    def has(self, fault: ContainerFault) -> bool: ...

    def refusal(self, fault: ContainerFault) -> str: ...

    def inject(self, fault: ContainerFault) -> None: ...

    def repair(self, fault: ContainerFault) -> None: ...


class ClusterTargets:
    """The targets of a kernel without a cluster: there are none."""

    def container(self, pod: str, name: str) -> TargetContainer:
        """Without `name`, the Pod's default container. Raises ValueError with a sentence."""
        raise ValueError(localized("there is no Pod '{pod}': specify an existing one as namespace/name", pod=pod))

    def faulty_containers(self) -> Sequence[TargetContainer]:
        return ()

    def hosts_in(self, zone: str) -> Sequence[str]:
        return ()
