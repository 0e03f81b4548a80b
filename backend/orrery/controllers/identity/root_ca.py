"""Puts the certificate of the cluster's authority into every namespace, as ConfigMap ``kube-root-ca.crt``, so that Pods
can check the API server."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, cached
from orrery.kernel import localized
from orrery.machinery.objects import is_deleting, name_of, namespace_of
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.resources import CONFIGMAPS, NAMESPACES

NAME = "kube-root-ca.crt"
_DESCRIPTION = (
    "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the "
    "internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes "
    "clusters."
)


class RootCaPublisher(Controller):
    """Keys are namespaces."""

    name = "root-ca-certificate-publisher"
    compares = localized("the cluster's CA certificate vs. its copy in each namespace")
    account = "root-ca-cert-publisher"
    workers = 1

    def start(self) -> None:
        self._namespaces = self.informers.of(NAMESPACES)
        self._maps = self.informers.of(CONFIGMAPS)
        self._namespaces.add_handlers(self.enqueue, lambda _, new: self.enqueue(new))
        self._maps.add_handlers(None, lambda _, new: self._map_changed(new), self._map_changed)

    def _map_changed(self, changed: Mapping[str, Any]) -> None:
        if name_of(changed) == NAME:
            self.queue.add(namespace_of(changed))

    async def sync(self, key: str) -> None:
        namespace = cached(self._namespaces.cache, key)
        if namespace is None or is_deleting(namespace):
            return
        kernel = self.process.kernel
        data = {"ca.crt": cluster_authority(kernel.seed, kernel.epoch_s).pem}
        known = self._maps.cache.get(key, NAME)
        if known is not None and known.get("data") == data:
            return
        if known is not None:
            await self.api.update(CONFIGMAPS, {**known, "data": data})
            return
        metadata = {"name": NAME, "namespace": key, "annotations": {"kubernetes.io/description": _DESCRIPTION}}
        await self.api.create(CONFIGMAPS, {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data})
        self.acted(
            key,
            observed=localized("the cluster's certificate is missing"),
            difference=reports.ONE_IS_NEEDED,
            actions=[reports.created(NAME)],
        )
