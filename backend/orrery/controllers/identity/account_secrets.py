"""Writes the tokens of ServiceAccounts into Secrets of type ``kubernetes.io/service-account-token``, and deletes those
whose account is gone (``pkg/controller/serviceaccount/tokens_controller.go``)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, cached
from orrery.kernel import localized
from orrery.machinery.objects import annotations_of, is_deleting, name_of, namespace_of, uid_of
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.policies.account_secrets import ACCOUNT, ACCOUNT_UID, TYPE, filled, signing_key
from orrery.machinery.resources import SECRETS, SERVICEACCOUNTS


class AccountSecrets(Controller):
    """Keys are Secrets."""

    name = "serviceaccount-token"
    compares = localized("token Secrets vs. their ServiceAccounts")
    account = None  # the others' identities depend on it

    def start(self) -> None:
        self._accounts = self.informers.of(SERVICEACCOUNTS)
        self._secrets = self.informers.of(SECRETS)
        self._secrets.add_handlers(self._secret_changed, lambda _, new: self._secret_changed(new))
        self._accounts.add_handlers(self._account_changed, None, self._account_changed)

    def _secret_changed(self, secret: Mapping[str, Any]) -> None:
        if secret.get("type") == TYPE:
            self.enqueue(secret)

    def _account_changed(self, account: Mapping[str, Any]) -> None:
        for secret in self._secrets.cache.list(namespace_of(account)):
            if annotations_of(secret).get(ACCOUNT) == name_of(account):
                self._secret_changed(secret)

    async def sync(self, key: str) -> None:
        secret = cached(self._secrets.cache, key)
        if secret is None or is_deleting(secret):
            return
        annotations = annotations_of(secret)
        account = self._accounts.cache.get(namespace_of(secret), annotations.get(ACCOUNT, ""))
        if account is None or annotations.get(ACCOUNT_UID, uid_of(account)) != uid_of(account):
            await self.api.delete(SECRETS, name_of(secret), namespace_of(secret), uid=uid_of(secret))
            actions: list[str] = [reports.DELETED_IT]
            difference = localized("its ServiceAccount is gone")
        elif "token" not in (secret.get("data") or {}):
            kernel = self.process.kernel
            authority = cluster_authority(kernel.seed, kernel.epoch_s).pem
            await self.api.update(SECRETS, filled(secret, account, signing_key(kernel.seed), authority))
            actions = [localized("wrote the token")]
            difference = localized("it has no token")
        else:
            return
        self.acted(
            key,
            observed=localized("a Secret for a ServiceAccount token"),
            difference=difference,
            actions=actions,
        )
