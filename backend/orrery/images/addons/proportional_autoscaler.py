"""cluster-proportional-autoscaler: scales a workload with the number of nodes and cores, such as CoreDNS.

The parameters are in a ConfigMap, which it creates with ``--default-params`` if it is missing. Source: kubernetes-sigs/
cluster-proportional-autoscaler.
"""

from __future__ import annotations

import orjson

from orrery.client import ApiClient
from orrery.images.building import anywhere
from orrery.kernel import NO_CAUSE, SECOND, Fatal, Process, RpcError, sleep
from orrery.machinery import quantity
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import Document, dig
from orrery.machinery.resources import CONFIGMAPS, NODES, by_name
from orrery.machinery.wire import StatusError
from orrery.userland.container_image import Executable
from orrery.userland.program import Launch

POLL_S = 10


class ProportionalAutoscaler:
    """``run`` is the main coroutine of the program."""

    def __init__(self, process: Process, api: ApiClient, launch: Launch) -> None:
        kind, _, name = (launch.flag("target") or "").partition("/")
        found = by_name(kind.lower())
        if found is None or not name:
            raise Fatal(f'target format error: "{launch.flag("target") or ""}"')
        self._process = process
        self._api = api
        self._target, self._name = found, name
        self._namespace = launch.flag("namespace") or launch.namespace
        self._config = launch.flag("configmap") or ""
        self._defaults = launch.flag("default-params") or "{}"
        seconds = launch.flag("poll-period-seconds") or ""
        self._poll_ns = (int(seconds) if is_decimal(seconds) and int(seconds) else POLL_S) * SECOND

    async def run(self) -> None:
        self._process.log(f"Scaling Namespace: {self._namespace}, Target: {self._target.singular}/{self._name}")
        while True:
            self._process.kernel.cause = NO_CAUSE
            try:
                await self._scale()
            except (StatusError, RpcError) as error:
                self._process.log(f"Update failure: {error}", "error")
            await sleep(self._poll_ns)

    async def _scale(self) -> None:
        data = await self._parameters()
        nodes, _ = await self._api.list(NODES, quiet=True)
        try:
            wanted = replicas(data, nodes)
        except (ValueError, TypeError, AttributeError) as error:
            self._process.log(f"Error parsing params: {error}", "error")
            return
        path = self._target.path(self._namespace, self._name, "scale")
        scale = await self._api.ask("GET", path, quiet=True)
        now = int(dig(scale, "spec", "replicas", default=0))
        if now != wanted:
            self._process.log(f"Replicas are not as expected : updating replicas from {now} to {wanted}")
            await self._api.ask("PUT", path, body={**scale, "spec": {"replicas": wanted}})

    async def _parameters(self) -> dict[str, str]:
        try:
            stored = await self._api.get(CONFIGMAPS, self._config, self._namespace, quiet=True)
        except StatusError as error:
            if error.reason != "NotFound":
                raise
            data = {name: orjson.dumps(value).decode() for name, value in orjson.loads(self._defaults).items()}
            self._process.log("ConfigMap not found, will create one with default params")
            stored = await self._api.create(CONFIGMAPS, {
                "apiVersion": "v1", "kind": "ConfigMap", "data": data,
                "metadata": {"name": self._config, "namespace": self._namespace},
            })
        return dict(stored.get("data") or {})


def replicas(data: dict[str, str], nodes: list[Document]) -> int:
    """The number of replicas for a cluster: by the mode ``linear`` or ``ladder``. Raises ValueError without valid
    parameters."""
    mode = next((each for each in ("linear", "ladder") if each in data), None)
    if mode is None:
        raise ValueError("unsupported control mode")
    parameters: Document = orjson.loads(data[mode])
    counted = [
        node for node in nodes if parameters.get("includeUnschedulableNodes") or not dig(node, "spec", "unschedulable")
    ]
    cores = sum(quantity.nano(dig(node, "status", "allocatable", "cpu", default="0")) for node in counted) // 10**9
    if mode == "ladder":
        steps = (("coresToReplicas", cores), ("nodesToReplicas", len(counted)))
        return max(_step(parameters.get(name) or [], amount) for name, amount in steps)
    needs = [
        -(-amount // int(per)) for amount, per in
        ((cores, parameters.get("coresPerReplica")), (len(counted), parameters.get("nodesPerReplica"))) if per
    ]
    spare = bool(parameters.get("preventSinglePointFailure")) and len(counted) > 1
    least = max(int(parameters.get("min") or 1), 2 if spare else 1)
    most = int(parameters.get("max") or 1 << 30)
    return min(most, max(least, *needs))


def _step(ladder: list[list[int]], amount: int) -> int:
    """The replicas of the last rung that an amount reaches."""
    reached = [int(count) for begin, count in sorted(ladder) if int(begin) <= amount]
    return reached[-1] if reached else 1


_NAME = "cluster-proportional-autoscaler"


async def _main(process: Process, launch: Launch) -> int:
    await ProportionalAutoscaler(process, launch.client(process, _NAME), launch).run()
    return 0


_FLAGS = "target namespace configmap default-params poll-period-seconds logtostderr v"
IMAGES = (anywhere(_NAME, executable=Executable(_NAME, _main, (8080,), flags=_FLAGS)),)
