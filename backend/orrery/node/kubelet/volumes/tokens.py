"""The tokens of ServiceAccounts that are mounted into Pods: asked for when a Pod starts, and renewed before they
expire (``pkg/kubelet/token``)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from orrery.client import ApiClient
from orrery.machinery.objects import dig, name_of, namespace_of, uid_of
from orrery.machinery.resources import SERVICEACCOUNTS
from orrery.machinery.time import parse_time

_RENEWED_PERCENT = 80  # of the lifetime


class _Token(NamedTuple):
    text: str
    renew_ns: int
    ends: str


class PodTokens:
    """The tokens of one kubelet's Pods."""

    def __init__(self, api: ApiClient) -> None:
        self._api = api
        self._known: dict[tuple[str, str], _Token] = {}  # by the Pod's UID and the token's path

    async def get(self, pod: Mapping[str, Any], source: Mapping[str, Any]) -> str:
        """The token for one source of a projected volume. Raises StatusError, RpcError."""
        key = uid_of(pod), str(source.get("path"))
        known = self._known.get(key)
        process = self._api.process
        if known is not None and process.wall_ns() < known.renew_ns:
            return known.text
        audience = source.get("audience")
        spec = {
            "audiences": [audience] if audience else None, "expirationSeconds": source.get("expirationSeconds"),
            "boundObjectRef": {"apiVersion": "v1", "kind": "Pod", "name": name_of(pod), "uid": uid_of(pod)},
        }
        account = str(dig(pod, "spec", "serviceAccountName") or "default")
        body = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": spec}
        path = SERVICEACCOUNTS.path(namespace_of(pod), account, "token")
        answer = await self._api.ask("POST", path, None, body, quiet=True)
        now_ns, end_ns = process.wall_ns(), parse_time(answer["status"]["expirationTimestamp"])
        renew_ns = now_ns + (end_ns - now_ns) * _RENEWED_PERCENT // 100
        self._known[key] = _Token(answer["status"]["token"], renew_ns, answer["status"]["expirationTimestamp"])
        return self._known[key].text

    async def for_driver(self, pod: Mapping[str, Any], driver: str, request: Mapping[str, Any]) -> dict[str, str]:
        """A token for one of a CSIDriver's ``tokenRequests``, with its end. Raises StatusError, RpcError."""
        path = f"/{driver}/{request.get('audience')}"  # no file of a volume has an absolute path
        text = await self.get(pod, {**request, "path": path})
        return {"token": text, "expirationTimestamp": self._known[uid_of(pod), path].ends}

    def is_due(self, pod: Mapping[str, Any]) -> bool:
        """Whether one of the Pod's tokens should be renewed."""
        now_ns, uid = self._api.process.wall_ns(), uid_of(pod)
        return any(token.renew_ns <= now_ns for (owner, _), token in self._known.items() if owner == uid)

    def forget(self, uid: str) -> None:
        for key in [key for key in self._known if key[0] == uid]:
            del self._known[key]
