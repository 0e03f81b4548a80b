"""Signs the ConfigMap ``kube-public/cluster-info`` with every bootstrap token (the controller "bootstrapsigner"). So a
machine that only knows a token can check the address and the certificate of the cluster that it joins.

Source: Kubernetes, pkg/controller/bootstrap/bootstrapsigner.go; RFC 7515, appendix F (detached content).
"""

from __future__ import annotations

import base64
import hashlib
import hmac
from collections.abc import Mapping
from typing import Any

import orjson

from orrery.controllers.controller import Controller, cached
from orrery.controllers.identity.token_cleaner import NAMESPACE, expiry_ns
from orrery.kernel import localized
from orrery.machinery.kinds.secrets import BOOTSTRAP_TOKEN
from orrery.machinery.objects import name_of, namespace_of, put
from orrery.machinery.pki.tokens import base64url
from orrery.machinery.resources import CONFIGMAPS, SECRETS

CLUSTER_INFO = "kube-public/cluster-info"
KUBECONFIG = "kubeconfig"
SIGNATURE = "jws-kubeconfig-"
NAME_PREFIX = "bootstrap-token-"


class BootstrapSigner(Controller):
    """The only key is the ConfigMap."""

    name = "bootstrap-signer"
    compares = localized("bootstrap tokens vs. the signatures in cluster-info")
    account = "bootstrap-signer"
    workers = 1

    def start(self) -> None:
        self._secrets, self._maps = self.informers.of(SECRETS), self.informers.of(CONFIGMAPS)
        self._secrets.add_handlers(self._token_changed, lambda _, new: self._token_changed(new), self._token_changed)
        self._maps.add_handlers(self._map_changed, lambda _, new: self._map_changed(new))

    def _token_changed(self, secret: Mapping[str, Any]) -> None:
        if secret.get("type") == BOOTSTRAP_TOKEN and namespace_of(secret) == NAMESPACE:
            self.queue.add(CLUSTER_INFO)

    def _map_changed(self, changed: Mapping[str, Any]) -> None:
        if f"{namespace_of(changed)}/{name_of(changed)}" == CLUSTER_INFO:
            self.queue.add(CLUSTER_INFO)

    async def sync(self, key: str) -> None:
        info = cached(self._maps.cache, key)
        data = (info or {}).get("data") or {}
        if info is None or KUBECONFIG not in data:
            return
        signed = {name: value for name, value in data.items() if not name.startswith(SIGNATURE)}
        for secret in self._secrets.cache.list(NAMESPACE):
            token = signing_token(secret, self.process.wall_ns())
            if token is not None:
                signed[SIGNATURE + token[0]] = detached_signature(data[KUBECONFIG], *token)
        if signed == data:
            return
        await self.api.update(CONFIGMAPS, put(info, "data", value=signed))
        self.acted(
            key, observed=localized("the bootstrap tokens have changed"),
            difference=localized("the signatures are out of date"),
            actions=[localized("signed it")],
        )


def signing_token(secret: Mapping[str, Any], now_ns: int) -> tuple[str, str] | None:
    """Id and secret of a bootstrap token that may sign now; None for others."""
    if secret.get("type") != BOOTSTRAP_TOKEN:
        return None
    data = secret.get("data") or {}
    identifier, value, use = (
        base64.b64decode(data.get(name) or "").decode("utf-8", "replace")
        for name in ("token-id", "token-secret", "usage-bootstrap-signing")
    )
    expires_ns = expiry_ns(secret)
    valid = expires_ns is None or expires_ns > now_ns
    is_named = name_of(secret) == NAME_PREFIX + identifier
    return (identifier, value) if identifier and value and use == "true" and is_named and valid else None


def detached_signature(content: str, identifier: str, secret: str) -> str:
    """A JSON web signature (HS256) without the content itself."""
    header = base64url(orjson.dumps({"alg": "HS256", "kid": identifier}))
    signed = f"{header}.{base64url(content.encode())}".encode()
    return f"{header}..{base64url(hmac.new(secret.encode(), signed, hashlib.sha256).digest())}"
