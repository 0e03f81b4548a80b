"""Deletes bootstrap tokens that have expired (the controller "tokencleaner", which kubeadm turns on).

Source: Kubernetes, pkg/controller/bootstrap/tokencleaner.go.
"""

from __future__ import annotations

import binascii
from collections.abc import Mapping
from typing import Any

from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, cached
from orrery.kernel import localized
from orrery.machinery.kinds.secrets import BOOTSTRAP_TOKEN
from orrery.machinery.objects import Document, name_of, namespace_of, uid_of
from orrery.machinery.portable import strict_base64
from orrery.machinery.resources import SECRETS
from orrery.machinery.time import parse_time

NAMESPACE = "kube-system"


class TokenCleaner(Controller):
    """Keys are Secrets with a bootstrap token."""

    name = "token-cleaner"
    compares = localized("bootstrap token expiry times vs. the current time")
    account = "token-cleaner"
    workers = 1

    def start(self) -> None:
        self._secrets = self.informers.of(SECRETS)
        self._secrets.add_handlers(self._changed, lambda _, new: self._changed(new))

    def _changed(self, secret: Document) -> None:
        if secret.get("type") == BOOTSTRAP_TOKEN and namespace_of(secret) == NAMESPACE:
            self.enqueue(secret)

    async def sync(self, key: str) -> None:
        secret = cached(self._secrets.cache, key)
        expires_ns = None if secret is None else expiry_ns(secret)
        if secret is None or expires_ns is None:
            return
        left_ns = expires_ns - self.process.wall_ns()
        if left_ns > 0:
            self.queue.add_after(key, left_ns)
            return
        self.acted(
            key, observed=localized("the token has expired"), difference=reports.MUST_BE_DELETED,
            actions=[reports.DELETED_IT],
        )
        await self.api.delete(SECRETS, name_of(secret), namespace_of(secret), uid=uid_of(secret))


def expiry_ns(secret: Mapping[str, Any]) -> int | None:
    """When the token expires; None if it does not. An expiration that makes no sense counts as expired."""
    text = (secret.get("data") or {}).get("expiration")
    if not text:
        return None
    try:
        return parse_time(strict_base64(text).decode())
    except (binascii.Error, ValueError):
        return 0
