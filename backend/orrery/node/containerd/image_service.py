"""The runtime's image service: the calls about images, listed in ``IMAGE_CALLS``."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any

from orrery.kernel import Channel, Process, RpcFailure
from orrery.machinery.objects import Object
from orrery.machinery.workloads.runtimes import RuntimeKind, is_unknown_short_name
from orrery.node.containerd.machine import Machine
from orrery.node.containerd.pull import pull
from orrery.node.containerd.store import Store
from orrery.node.cri import Image
from orrery.node.runtime_errors import pull_failure
from orrery.userland.image import parse_reference


class ImageService:
    """The images of one node. ``registry``: where it pulls them from."""

    def __init__(
        self, process: Process, machine: Machine, store: Store, registry: Channel, kind: RuntimeKind
    ) -> None:
        self._kind = kind
        self._process = process
        self._machine = machine
        self._store = store
        self._registry = registry
        machine.image_bytes = store.image_bytes

    def find(self, image: str) -> Image:
        """An image on this node. Raises RpcFailure."""
        stored = self._store.images.get(str(parse_reference(image)))
        if stored is None:
            raise RpcFailure("NotFound", f'failed to get image from containerd "{image}": not found')
        return stored

    async def ensure_sandbox(self) -> Image:
        """Makes sure that the node has the image that sandboxes run."""
        image = self._machine.images.sandbox
        return self._store.images.get(image) or await self._pull(image)

    async def _pull(self, image: str, login: str = "") -> Image:
        reference = parse_reference(image)
        if not self._machine.images.runs_on(reference, self._machine.system):
            why = f'failed to pull and unpack image "{reference}": no match for platform in manifest: not found'
            raise RpcFailure("NotFound", why)
        try:
            stored = await pull(self._process, self._registry, self._store, reference, login)
        except RpcFailure as failure:
            raise pull_failure(self._kind, reference, failure) from None
        self._machine.image_bytes = self._store.image_bytes
        return stored

    def _check_name(self, image: str) -> None:
        """Raises RpcFailure for a short name that the runtime does not know."""
        if is_unknown_short_name(self._kind, image):
            raise RpcFailure(
                "Unknown", f'short-name "{image}" did not resolve to an alias and no unqualified-search registries are '
                'defined in "/etc/containers/registries.conf"',
            )

    async def pull_image(self, body: Object) -> dict[str, Any]:
        self._check_name(str(body["image"]))
        image = await self._pull(str(body["image"]), str(body.get("login") or ""))
        return {"image_ref": image.image_id, "size_bytes": image.size_bytes}

    async def image_status(self, body: Object) -> object:
        self._check_name(str(body["image"]))
        return self._store.images.get(str(parse_reference(str(body["image"]))))

    async def list_images(self, body: Object) -> object:
        return [*self._store.images.values()]

    async def remove_image(self, body: Object) -> None:
        self._store.drop_image(str(parse_reference(str(body["image"]))))
        self._machine.image_bytes = self._store.image_bytes


IMAGE_CALLS: dict[str, Callable[[ImageService, Object], Awaitable[object]]] = {
    "PullImage": ImageService.pull_image,
    "ImageStatus": ImageService.image_status,
    "ListImages": ImageService.list_images,
    "RemoveImage": ImageService.remove_image,
}
