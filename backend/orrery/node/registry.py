"""An image registry, outside the cluster: serves manifests and layers with limited bandwidth.

Calls, under the protocol "image":
- ``GET /v2/<repository>/manifests/<tag>`` answers the manifest: digest, layers and user;
- ``GET /v2/<repository>/blobs/<digest>`` streams the layer. All downloads of a client share the client's bandwidth, and
  all clients share the registry's.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orrery.kernel import MILLISECOND, SECOND, Address, Call, Process, RpcFailure, sleep
from orrery.userland.container_image import ImageCatalogue
from orrery.userland.image import MIB, Reference, digest_of, fingerprint, layers_of

PORT = 443
PROTOCOL = "image"
PIECE_NS = 400 * MILLISECOND
_THINK_NS = 15 * MILLISECOND


LOGINS = (("private.example.com", "student:orrery"),)
"""The private registry that every cluster knows."""


@dataclass(frozen=True, slots=True)
class RegistryConfig:
    """``logins``: ``user:password`` by private registry."""

    host: str = "registry"
    logins: tuple[tuple[str, str], ...] = LOGINS
    line_bytes_per_s: int = 250 * MIB
    client_bytes_per_s: int = 40 * MIB

    @property
    def address(self) -> Address:
        return Address(self.host, PORT)


class ImageRegistry:
    """The registry's process; ``run`` is its main coroutine."""

    def __init__(self, process: Process, images: ImageCatalogue, config: RegistryConfig | None = None) -> None:
        self._images = images
        self._process = process
        self._config = config or RegistryConfig()
        self._downloads: dict[str, int] = {}  # by client

    async def run(self) -> None:
        self._process.serve(PORT, self._handle, protocol=PROTOCOL)
        await self._process.event().wait()

    async def _handle(self, call: Call) -> object:
        body = call.body
        assert isinstance(body, Mapping)
        if "layer" in body:
            await self._send_layer(call, int(body["size_bytes"]))
            return None
        await sleep(_THINK_NS)
        return self._manifest(Reference(**body["image"]), str(body.get("login") or ""))

    def _manifest(self, reference: Reference, login: str) -> dict[str, Any]:
        config = self._config
        needed = dict(config.logins).get(reference.registry)
        if needed is not None and login != fingerprint(needed):
            raise RpcFailure("Unknown", (
                f"unexpected status from HEAD request to https://{reference.registry}: 401 Unauthorized" if login else
                "pull access denied, repository does not exist or may require authorization: authorization failed: no "
                "basic auth credentials"
            ))
        why = self._images.why_missing(reference)
        if why:
            raise RpcFailure("NotFound" if why.endswith(": not found") else "Unknown", why)
        profile = self._images.find(reference)
        return {
            "digest": digest_of(reference),
            "layers": [{"digest": d, "size_bytes": size} for d, size in layers_of(reference, profile.size_bytes)],
            "user": profile.user,
        }

    async def _send_layer(self, call: Call, size_bytes: int) -> None:
        downloads = self._downloads
        downloads[call.peer] = downloads.get(call.peer, 0) + 1
        try:
            left = size_bytes
            while left > 0:
                rate = self._rate(call.peer)
                piece = min(left, max(1, rate * PIECE_NS // SECOND))
                await sleep(piece * SECOND // rate)
                left -= piece
                call.push(f"{piece} bytes", {"bytes": piece, "left_bytes": left})
        finally:
            downloads[call.peer] -= 1
            if not downloads[call.peer]:
                del downloads[call.peer]

    def _rate(self, peer: str) -> int:
        """Bytes a second for one download of this client at the current load."""
        config = self._config
        mine = config.client_bytes_per_s // self._downloads[peer]
        share = config.line_bytes_per_s // sum(self._downloads.values())
        return max(1, min(mine, share))
