"""What crictl does in the same way in the terminal and in a debug Pod of a node."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.kernel import Process, RpcFailure
from orrery.node import cri
from orrery.userland.image import parse_reference
from orrery.userland.shell.context import Write


async def pull_command(process: Process, images: Sequence[str], out: Write, err: Write) -> int:
    """``crictl pull IMAGE``. Raises RpcError if the runtime does not answer."""
    if len(images) != 1 or not images[0]:
        err("FATA[0000] image name cannot be empty\n")
        return 1
    channel = process.dial(cri.address(process.host.name), protocol=cri.PROTOCOL)
    try:
        parse_reference(images[0])
        reply = await channel.call("PullImage", {"image": images[0]}, timeout_ns=None)
    except ValueError as error:
        err(f'FATA[0000] pulling image: failed to parse image reference "{images[0]}": {error}\n')
        return 1
    except RpcFailure as failure:
        err(f"FATA[0000] pulling image: rpc error: code = {failure.code} desc = {failure.message}\n")
        return 1
    finally:
        channel.close()
    out(f"Image is up to date for {reply['image_ref']}\n")
    return 0
