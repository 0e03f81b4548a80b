"""The credentials for private registries: the Secrets that a Pod names in ``imagePullSecrets``."""

from __future__ import annotations

import base64
import binascii
from collections.abc import Callable, Mapping
from typing import Any

import orjson

from orrery.client import ApiClient
from orrery.kernel import RpcError
from orrery.machinery.objects import dig, namespace_of
from orrery.machinery.resources import SECRETS
from orrery.machinery.wire import StatusError
from orrery.node.kubelet.view import Pod
from orrery.userland.image import Reference, fingerprint

_KEYS = (".dockerconfigjson", ".dockercfg")
_HUB = ("index.docker.io", "docker.io", "registry-1.docker.io")


class PullSecrets:
    """``on_missing`` is called with a Pod and the names of its Secrets that do not exist."""

    def __init__(self, api: ApiClient, on_missing: Callable[[Pod, str], object]) -> None:
        self._api = api
        self._on_missing = on_missing

    async def login(self, pod: Pod, reference: Reference) -> str:
        """The fingerprint of the credentials for an image; "" if the Pod has none."""
        names = [str(each.get("name")) for each in dig(pod, "spec", "imagePullSecrets", default=None) or ()]
        missing, found = [], ""
        for name in names:
            try:
                secret = await self._api.get(SECRETS, name, namespace_of(pod), quiet=True)
            except (StatusError, RpcError):
                missing.append(name)
                continue
            found = found or login_in(secret, reference)
        if missing:
            self._on_missing(pod, ", ".join(missing))
        return fingerprint(found) if found else ""


def login_in(secret: Mapping[str, Any], reference: Reference) -> str:
    """``user:password`` for an image in a Secret of type dockerconfigjson or dockercfg; "" if it has none."""
    for key in _KEYS:
        try:
            content = orjson.loads(base64.b64decode(dig(secret, "data", key, default="")))
        except (ValueError, binascii.Error):
            continue
        for place, entry in (content.get("auths") or content if key == _KEYS[0] else content).items():
            if _covers(str(place), reference) and isinstance(entry, dict):
                given = f"{entry.get('username', '')}:{entry.get('password', '')}"
                if given != ":":
                    return given
                return base64.b64decode(entry.get("auth") or "").decode("utf-8", "replace")
    return ""


def _covers(place: str, reference: Reference) -> bool:
    """Whether credentials for a registry, or for a part of it, are valid for an image."""
    host, _, path = place.removeprefix("https://").removeprefix("http://").partition("/")
    path = "" if path.strip("/") in ("v1", "v2") else path.strip("/")
    same = host == reference.registry or (host in _HUB and reference.registry in _HUB)
    return same and (not path or f"{reference.repository}/".startswith(f"{path}/"))
