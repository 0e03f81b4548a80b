"""Faults of the program in a container. `orrery.node.containerd.program_faults` carries them out."""

from typing import get_args

from orrery.kernel.faults.cluster_targets import ContainerFault
from orrery.kernel.faults.definition import Fault


def _fault(name: ContainerFault) -> Fault:
    return Fault(
        name=name,
        target="container",
        run=lambda container: container.inject(name),
        refusal=lambda container: container.refusal(name),
        present=lambda container: [{}] if container.has(name) else [],
        repair=lambda container: container.repair(name),
    )


CONTAINER_FAULTS = tuple(map(_fault, get_args(ContainerFault)))
