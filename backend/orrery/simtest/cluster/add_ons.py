"""Recovery of the components that only some clusters have: those of a cloud, metrics-server, an Ingress controller."""

from __future__ import annotations

from orrery.addons.manifests import documents
from orrery.cluster.config import CloudConfig
from orrery.kernel import SECOND, RpcError, sleep
from orrery.machinery.objects import dig
from orrery.machinery.resources import INGRESSES, SERVICES
from orrery.machinery.wire import StatusError
from orrery.simtest.cluster.recovery import BALANCER, COMPONENTS, CONTROL_PLANE, WORKERS, RecoveryTrial
from orrery.simtest.cluster.world import ClusterWorld, Document, attempt

ADD_ONS: dict[str, tuple[str, ...]] = {
    "cloud-controller-manager": (BALANCER, "cloud"),
    "cloud-api": (CONTROL_PLANE,),
    "metrics-server": (BALANCER, CONTROL_PLANE, WORKERS),
    "ingress-nginx-controller": (BALANCER, CONTROL_PLANE),
}
_METADATA = {"name": "late", "namespace": "default"}
_BACKEND = {"service": {"name": "late", "port": {"number": 80}}}
_BALANCED = {"type": "LoadBalancer", "selector": {"app": "web"}, "ports": [{"port": 80}]}
_SERVICE = {"metadata": _METADATA, "spec": _BALANCED}
_INGRESS = {"metadata": _METADATA, "spec": {"ingressClassName": "nginx", "defaultBackend": _BACKEND}}


class AddOnTrial(RecoveryTrial):
    """During the faults people also ask for a load balancer and an Ingress. Both must get an address, and the new Pods
    must get metrics."""

    components = COMPONENTS | ADD_ONS

    def _build(self, seed: int) -> ClusterWorld:
        return ClusterWorld(seed, cloud=CloudConfig())

    def _install(self) -> None:
        super()._install()
        self._world.create([*documents("metrics-server"), *documents("ingress-nginx")])

    async def _change(self) -> None:
        await super()._change()
        api = self._world.connect()
        for kind, obj in ((SERVICES, _SERVICE), (INGRESSES, _INGRESS)):
            while not await attempt(api.get(kind, "late", "default")):
                await attempt(api.create(kind, obj))
                await sleep(SECOND)

    def _not_done(self) -> list[str]:
        found = super()._not_done()
        for kind in (SERVICES, INGRESSES):
            if not dig(self._read(kind.path("default", "late")), "status", "loadBalancer", "ingress"):
                found.append(f"the {kind.kind} late has no address")
        metrics = self._read("/apis/metrics.k8s.io/v1beta1/namespaces/default/pods").get("items", ())
        measured = {each["metadata"]["name"] for each in metrics}
        names = (pod["metadata"]["name"] for pod in self._pods("web"))
        return found + [f"{name} has no metrics" for name in names if name not in measured]

    def _read(self, path: str) -> Document:
        """What the API has at a path; empty if the request fails."""

        async def read() -> Document:
            try:
                return dict(await self._world.connect().ask("GET", path))
            except (StatusError, RpcError):
                return {}

        found: Document = self._world.ask(read())
        return found
