"""The images that people define in the cluster's configuration."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from orrery.images.apps.admission import review_or_name
from orrery.kernel import MILLISECOND
from orrery.userland.container_image import ContainerImage, Imitation
from orrery.userland.image import Reference


@dataclass(frozen=True, slots=True)
class ImageDefinition:
    """``name``: a repository in full. ``command``: empty for the last part of the name. ``ends``: it is no server."""

    name: str
    size_bytes: int
    command: tuple[str, ...] = ()
    ports: tuple[int, ...] = ()
    ends: bool = False
    ready_ns: int = 500 * MILLISECOND
    stop_ns: int = 100 * MILLISECOND
    latency_ns: int = 0
    error_percent: int = 0


class DefinedImages:
    """Those of one cluster. They hide the images of the same name that Orrery knows."""

    def __init__(self, definitions: Iterable[ImageDefinition] = ()) -> None:
        self._definitions = [*definitions]

    def find(self, reference: Reference) -> ContainerImage | None:
        found = next((each for each in self._definitions if each.name == reference.name), None)
        return found and ContainerImage(
            found.name, found.size_bytes, cmd=found.command or (found.name.rpartition("/")[2],), ports=found.ports,
            server=not found.ends, ready_ns=found.ready_ns, stop_ns=found.stop_ns, latency_ns=found.latency_ns,
            error_percent=found.error_percent, imitation=Imitation(answer=review_or_name),
        )
