"""Recovery of the components that only some clusters have: those of a cloud, add-ons, and drivers of devices."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl

from orrery.chaos.cluster.world import ClusterWorld, attempt
from orrery.chaos.recovery.trial import BALANCER, COMPONENTS, CONTROL_PLANE, WORKERS, RecoveryTrial
from orrery.cluster.config import CloudConfig
from orrery.images.addons.manifests import documents
from orrery.kernel import SECOND, RpcError, sleep
from orrery.machinery.objects import Document, dig
from orrery.machinery.resources import DEPLOYMENTS, INGRESSES, SERVICES
from orrery.machinery.yaml import parse_yaml

ADD_ONS: dict[str, tuple[str, ...]] = {
    "cloud-controller-manager": (BALANCER, "cloud"),
    "cloud-api": (CONTROL_PLANE,),
    "metrics-server": (BALANCER, CONTROL_PLANE, WORKERS),
    "ingress-nginx-controller": (BALANCER, CONTROL_PLANE),
    "kubernetes-dashboard": (BALANCER, CONTROL_PLANE),
    "prometheus": (BALANCER, CONTROL_PLANE, WORKERS),
    "alertmanager": (WORKERS,),
    "device-plugin": (BALANCER,),  # it talks only to its kubelet, so the machine loses the API
    "dra-driver": (BALANCER,),
}
_GPUS = Path(__file__).with_name("gpus.yaml")
_GPU_USERS = ("trainer", "claimer")
_GPU_PODS = 5  # of each: that needs GPUs of all three workers
_ALERT = "TrainerRuns"
_RULE = f"""\
      - alert: {_ALERT}
        expr: count(container_start_time_seconds{{container="trainer"}}) > 0
"""
_METADATA = {"name": "late", "namespace": "default"}
_BACKEND = {"service": {"name": "late", "port": {"number": 80}}}
_BALANCED = {
    "type": "LoadBalancer", "ipFamilyPolicy": "RequireDualStack", "selector": {"app": "web"}, "ports": [{"port": 80}],
}
_SERVICE = {"metadata": _METADATA, "spec": _BALANCED}
_INGRESS = {"metadata": _METADATA, "spec": {"ingressClassName": "nginx", "defaultBackend": _BACKEND}}


class AddOnTrial(RecoveryTrial):
    """During the faults people also ask for a load balancer, an Ingress, and Pods with GPUs. The first two must get an
    address, the Pods must run, and the dashboard and monitoring must show what is new."""

    components = COMPONENTS | ADD_ONS

    def _build(self, seed: int, members: int) -> ClusterWorld:
        return ClusterWorld(seed, members, cloud=CloudConfig())

    def _install(self) -> None:
        super()._install()
        add_ons = (each for name in ("metrics-server", "ingress-nginx", "dashboard") for each in documents(name))
        self._world.create([*add_ons, *_monitoring(), *parse_yaml(_GPUS.read_text("utf-8"))])

    async def _change(self) -> None:
        await super()._change()
        api = self._world.connect()
        for kind, obj in ((SERVICES, _SERVICE), (INGRESSES, _INGRESS)):
            while not await attempt(api.get(kind, "late", "default")):
                await attempt(api.create(kind, obj))
                await sleep(SECOND)
        for name in _GPU_USERS:
            while not await attempt(api.patch(DEPLOYMENTS, name, {"spec": {"replicas": _GPU_PODS}}, "default")):
                await sleep(SECOND)

    def _not_done(self) -> list[str]:
        found = super()._not_done()
        for kind in (SERVICES, INGRESSES):
            if not dig(self._read(kind.path("default", "late")), "status", "loadBalancer", "ingress"):
                found.append(f"the {kind.kind} late has no address")
        metrics = self._read("/apis/metrics.k8s.io/v1beta1/namespaces/default/pods").get("items", ())
        measured = {each["metadata"]["name"] for each in metrics}
        names = (pod["metadata"]["name"] for pod in self._pods("web"))
        found += [f"{name} has no metrics" for name in names if name not in measured]
        found += [f"{name} is not scaled up" for name in _GPU_USERS if len(self._pods(name)) < _GPU_PODS]
        return found or list(self._not_shown())

    def _not_shown(self) -> Iterator[str]:
        """The new Pods that the dashboard and Prometheus do not know, and the new alert."""
        page = self._page("kubernetes-dashboard", "kubernetes-dashboard:80", "pods?skip=1")
        series = self._page("monitoring", "prometheus:9090", "api/v1/query?query=container_start_time_seconds")
        for name in (pod["metadata"]["name"] for pod in self._pods("web")):
            if name not in page:
                yield f"the dashboard does not list {name}"
            if name not in series:
                yield f"Prometheus has no metrics of {name}"
        alerts = self._page("monitoring", "alertmanager:9093", "api/v2/alerts")
        if _ALERT not in alerts or "NodeDown" in alerts or "ApiServerDown" in alerts:
            yield f"Alertmanager has the alerts {alerts}"

    def _page(self, namespace: str, service: str, path: str) -> str:
        path, _, query = f"{SERVICES.path(namespace, service)}/proxy/{path}".partition("?")
        return str(self._read(path, dict(parse_qsl(query))))

    def _read(self, path: str, query: dict[str, str] | None = None) -> Any:
        """What the API has at a path; empty if the request fails."""

        async def read() -> Any:
            try:
                answer = await self._world.connect().send("GET", path, query)
            except RpcError:
                return {}
            return answer.body if answer.ok else {}

        return self._world.ask(read())


def _monitoring() -> Iterator[Document]:
    """With a rule whose alert fires only after people's change."""
    for each in documents("monitoring"):
        rules = dig(each, "data", "alerts.yml")
        yield {**each, "data": {**each["data"], "alerts.yml": rules + _RULE}} if rules else each
