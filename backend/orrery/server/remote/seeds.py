"""Runs simulation tests on all CPUs of a Ray cluster."""

from collections.abc import Callable
from concurrent.futures import Executor, Future
from typing import Any

from orrery.run.release import release
from orrery.server.remote.cluster import RemoteError, connect, differs


class ClusterExecutor(Executor):
    """Computes functions of this release on the cluster's machines. Raises RemoteError, also from `result`."""

    def __init__(self, address: str) -> None:
        ray = connect(address)
        self._error = ray.exceptions.RayError
        self._compute = ray.remote(num_cpus=1, max_retries=3)(_compute)
        self.cpus = int(ray.cluster_resources().get("CPU", 0))
        if self.cpus < 1:
            raise RemoteError(f"the Ray cluster at {address} has no CPUs")

    def submit(self, function: Callable[..., Any], /, *arguments: Any, **named: Any) -> Future[Any]:
        computed: Future[Any] = self._compute.remote(release(), function, arguments, named).future()
        result: Future[Any] = Future()

        def done(_: object) -> None:
            try:
                machine, known, value = computed.result()
            except self._error as error:
                last_line = str(error).strip().rpartition("\n")[2]
                result.set_exception(RemoteError(f"a machine in the Ray cluster failed: {last_line}"))
                return
            if known == release():
                result.set_result(value)
            else:
                result.set_exception(RemoteError(differs(machine, known)))

        computed.add_done_callback(done)
        return result


def _compute(
    wanted: str, function: Callable[..., Any], arguments: tuple[Any, ...], named: dict[str, Any]
) -> tuple[str, str, Any]:
    """Runs on the other machine; returns its name, its release of Orrery and the result, if that is the same one."""
    import platform

    return platform.node(), release(), function(*arguments, **named) if release() == wanted else None
