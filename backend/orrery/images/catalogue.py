"""The catalogue of images. Each import of a module below adds the ``IMAGES`` that it defines."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from re import search
from types import ModuleType

from orrery.images.addons import (  # noqa: F401
    alertmanager,
    coredns,
    dashboard,
    extender,
    ingress,
    konnectivity,
    kube_proxy,
    metrics_server,
    pod_certificate_signer,
    problem_detector,
    prometheus,
    proportional_autoscaler,
    scheduler,
)
from orrery.images.apps import (  # noqa: F401
    access_reviews,
    admission,
    agnhost,
    apache,
    echo_servers,
    extension,
    general,
    guestbook,
    httpbin,
    load_generators,
    nginx,
    pause,
    plain_servers,
    visitors,
    wordpress,
    work_queues,
)
from orrery.images.apps.databases import (  # noqa: F401
    cassandra,
    mongo,
    mysql,
    postgres,
    rabbitmq,
    redis,
    zookeeper,
)
from orrery.images.apps.defined import DefinedImages
from orrery.images.apps.stand_in import plain_stand_in, stand_in, standing_in, with_entry_point
from orrery.images.availability import runs_on, why_missing
from orrery.images.building import ANYWHERE
from orrery.images.drivers import (  # noqa: F401
    csi,
    devices,
)
from orrery.images.published import version_tag
from orrery.images.software import SOFTWARE
from orrery.kernel import SECOND
from orrery.userland.container_image import ContainerImage, ContainerPurpose
from orrery.userland.image import Reference

BUILT_IN: tuple[ContainerImage, ...] = tuple(
    image for module in [*globals().values()] if isinstance(module, ModuleType) for image in module.IMAGES
)


USUAL_STARTUP_NS = SECOND
STAND_IN_VARIABLE = "ORRERY_STAND_IN"  # in somebody's own application, gives one container a plain stand-in


@dataclass(frozen=True, slots=True)
class AssumedImages:
    """What is assumed about the images of somebody's own application. ``exist``: the registry has all of them.
    ``plain``: repositories that a plain stand-in replaces, each with the time until it listens."""

    exist: bool = False
    plain: tuple[tuple[str, int], ...] = ()


def _with_tag(image: ContainerImage, tag: str) -> ContainerImage:
    image = replace(image, tag=tag, known=SOFTWARE)
    if not image.software or not image.log:
        return image
    version = image.version_of(image.software)
    return replace(image, log=tuple(line.replace("{version}", version) for line in image.log))


class Catalogue:
    """The images of one cluster. ``unknown``: whether the registry also has those without a description."""

    def __init__(
        self, images: Sequence[ContainerImage] = BUILT_IN, defined: DefinedImages | None = None, *,
        unknown: bool = True, sandbox: str = pause.PAUSE, assumed: AssumedImages | None = None,
    ) -> None:
        self._all_exist, self._plain = bool(assumed and assumed.exist), dict(assumed.plain if assumed else ())
        self.defined = defined or DefinedImages()
        self.unknown = unknown
        self.sandbox = sandbox
        self.executables = {each.executable.name: each.executable for each in images if each.executable is not None}
        self.tools = {name: tool for each in images for name, tool in each.own_tools.items()}
        self.commands = {name: command for each in images for name, command in each.commands.items()}
        self.packages = {name: tools for each in images for name, tools in each.packages.items()}
        self._images = {each.name: each for each in images if not each.name.startswith(ANYWHERE)}
        self._similar = {each.short_name: each for each in reversed(images)}
        self._tags = {each.name: each.tags for each in images if each.tags}
        self.defined.built_in = self._images

    def described(self, reference: Reference) -> ContainerImage | None:
        """The built-in image of this name."""
        return self._images.get(reference.name)

    def find(self, reference: Reference, use: ContainerPurpose | None = None) -> ContainerImage:
        """The image as it is defined, or else the built-in one, or a stand-in."""
        is_marked = self._all_exist and use is not None and STAND_IN_VARIABLE in use.environment
        if is_marked or (reference.name in self._plain and (use is not None or str(reference) != self.sandbox)):
            startup_ns = self._plain.get(reference.name, USUAL_STARTUP_NS)
            return replace(plain_stand_in(reference, use, startup_ns), known=SOFTWARE)
        image, definition = self._built_in(reference, use), self.defined.find(reference)
        if definition is None:
            return image
        is_imitated = image.described or not image.is_stand_in
        defined = definition.image(image if is_imitated else None, reference.tag)
        image = replace(defined, has_certificate=image.has_certificate, known=SOFTWARE)
        return image if is_imitated or use is None else with_entry_point(image, use)

    def _built_in(self, reference: Reference, use: ContainerPurpose | None) -> ContainerImage:
        image = self.described(reference)
        if image is None:
            name = reference.repository.rpartition("/")[2]
            official = reference._replace(registry="docker.io", repository=f"library/{name}")
            image = stand_in(reference, self.described(official), self._similar.get(name), use)
        image = _with_tag(image, version_tag(image.tags, reference) if image.described or image.tags else "")
        if image.new_references and search(image.new_references, str(reference)):
            image = replace(image, old_tools=())
        if use is not None and image.described and image.shell:
            image = standing_in(image, use)
        if "nanoserver" in str(reference):
            image = replace(image, windows_user="ContainerUser")
        if "orrery/" in reference.repository:
            image = replace(image, has_certificate=True)
        if image.described and "alpine" in reference.tag + image.tag:
            clients = None if image.clients is None else (*image.clients, "wget", "nslookup")  # applets of busybox
            return replace(image, base="busybox", clients=clients)
        return image

    def why_missing(self, reference: Reference) -> str:
        """The registry's error message; "" if it has the image."""
        definition, known = self.defined.find(reference), self.described(reference) is not None
        if definition is not None and definition.lacks(reference.tag):
            return f"{reference}: not found"
        if self._all_exist or (definition is not None and (definition.tag or not known)):
            return ""
        return why_missing(reference, self._tags, known=known, unknown=self.unknown)

    def runs_on(self, reference: Reference, system: str) -> bool:
        """Whether the image exists for linux or windows."""
        return self._all_exist or runs_on(reference, self._tags, system)
