"""The visitors of the demo shop: a client that asks an address every two seconds, without waiting for the answer."""

from __future__ import annotations

from orrery.images.apps.calls import failure, get, target_of
from orrery.images.building import program_image
from orrery.kernel import SECOND, Process, RpcError, TimeoutExpired, sleep
from orrery.kernel.trace import NO_CAUSE
from orrery.node.traffic.outcomes import reported
from orrery.userland.container_image import Executable
from orrery.userland.program import Execution, Launch

EVERY_NS = 2 * SECOND


async def visit(process: Process, launch: Launch) -> int:
    try:
        (url,) = launch.arguments
        wanted = target_of(url)
    except ValueError:
        process.log("Usage: visitors URL")
        return 2
    execution = Execution(process, (), len, len, launch.ip, launch.pod, launch.image, launch.read, launch.parts)

    async def ask() -> None:
        process.kernel.cause = NO_CAUSE  # nobody's action: it belongs to no flow
        try:
            with reported(execution, wanted) as attempt:
                attempt.code = await get(execution, wanted)
            problem = failure(url, attempt.code)
        except (RpcError, TimeoutExpired) as error:
            problem = failure(url, error)
        if problem:
            process.log(problem.rstrip())

    process.log(f"Requesting {url} every {EVERY_NS // SECOND} s; only failures are logged.")
    while True:
        await sleep(EVERY_NS)
        process.spawn(ask(), name="visit")


_PROGRAM = Executable("visitors", visit, is_in_any_image=False, calls_arguments=True)
IMAGES = (program_image("docker.io/orrery/visitors", 3, _PROGRAM),)
