"""The runtime's data on its host's disk: images, sandboxes, containers. It survives crashes of containerd and of the
host."""

from __future__ import annotations

from typing import Any

import orjson

from orrery.kernel import DiskFull, Process, RpcFailure
from orrery.kernel.disk import Disk
from orrery.kernel.kept_json import kept_json
from orrery.node.cri import ContainerStatus, Image, SandboxStatus
from orrery.userland.image import Reference, digest_of, layers_of, parse_reference

ROOT = "/var/lib/containerd/"
_IMAGES = ROOT + "images/"
_SANDBOXES = ROOT + "sandboxes/"
_CONTAINERS = ROOT + "containers/"
_CONTENT = ROOT + "content/"
_FULL = "no space left on device"


def install_image(disk: Disk, reference: Reference, size_bytes: int) -> None:
    """Puts an image on a new machine's disk, as if it had been pulled."""
    disk.install(_IMAGES + str(reference), kept_json(Image(str(reference), digest_of(reference), size_bytes, "")))


class Store:
    """A write-through cache of the data on disk, read once when containerd starts."""

    def __init__(self, process: Process) -> None:
        self._process = process
        self._disk = process.disk
        self.images: dict[str, Image] = {}
        self.sandboxes: dict[str, SandboxStatus] = {}
        self.containers: dict[str, ContainerStatus] = {}
        for document in self._load(_IMAGES):
            self.images[document["reference"]] = Image(**document)
        for document in self._load(_SANDBOXES):
            self.sandboxes[document["id"]] = SandboxStatus(**document)
        for document in self._load(_CONTAINERS):
            self.containers[document["id"]] = ContainerStatus(**document)
        self.sandboxes = dict(sorted(self.sandboxes.items(), key=lambda item: (item[1].created_ns, item[0])))
        self.containers = dict(sorted(self.containers.items(), key=lambda item: (item[1].created_ns, item[0])))

    def has_layer(self, digest: str) -> bool:
        return self._disk.exists(_CONTENT + digest)

    async def put_layer(self, digest: str) -> None:
        await self._write(_CONTENT + digest, b"{}")

    async def put_image(self, image: Image) -> None:
        await self._write(_IMAGES + image.reference, kept_json(image))
        self.images[image.reference] = image

    @property
    def image_bytes(self) -> int:
        """The size of all images."""
        return sum(image.size_bytes for image in self.images.values())

    def drop_image(self, reference: str) -> None:
        """Removes an image and its layers."""
        image = self.images.pop(reference, None)
        if image is not None:
            self._disk.delete(_IMAGES + reference)
            for digest, _ in layers_of(parse_reference(reference), image.size_bytes):
                self._disk.delete(_CONTENT + digest)

    async def put_sandbox(self, sandbox: SandboxStatus) -> None:
        self.sandboxes[sandbox.id] = sandbox
        await self._write(_SANDBOXES + sandbox.id, kept_json(sandbox))

    async def put_container(self, container: ContainerStatus) -> None:
        self.containers[container.id] = container
        await self._write(_CONTAINERS + container.id, kept_json(container))

    def note_container(self, container: ContainerStatus) -> None:
        """Keeps a container's new state without waiting for the disk."""
        self.containers[container.id] = container
        self._write_in_background(_CONTAINERS + container.id, kept_json(container))

    def note_sandbox(self, sandbox: SandboxStatus) -> None:
        self.sandboxes[sandbox.id] = sandbox
        self._write_in_background(_SANDBOXES + sandbox.id, kept_json(sandbox))

    def drop_sandbox(self, sandbox_id: str) -> None:
        if self.sandboxes.pop(sandbox_id, None) is not None:
            self._disk.delete(_SANDBOXES + sandbox_id)

    def drop_container(self, container_id: str) -> None:
        if self.containers.pop(container_id, None) is not None:
            self._disk.delete(_CONTAINERS + container_id)

    def _write_in_background(self, path: str, data: bytes) -> None:
        """If the disk is full, the new state is lost with this process, which then finds it out from the machine."""
        try:
            self._disk.write(path, data)
        except DiskFull:
            self._process.log(f"failed to write {path}: {_FULL}", level="error")
            return
        self._process.spawn(self._disk.sync(path), name="sync")

    async def _write(self, path: str, data: bytes) -> None:
        """Raises RpcFailure if the disk is full."""
        try:
            self._disk.write(path, data)
        except DiskFull:
            raise RpcFailure("Unknown", f"failed to write {path.rpartition('/')[0]}: {_FULL}") from None
        await self._disk.sync(path)

    def _load(self, prefix: str) -> list[dict[str, Any]]:
        return [orjson.loads(self._disk.read(path) or b"{}") for path in self._disk.list(prefix)]
