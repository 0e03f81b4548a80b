"""Bootstrap tokens: ``id.secret``, kept in a Secret of ``kube-system``, with which kubeadm joins machines."""

from __future__ import annotations

import base64
import re

from orrery.apiserver.identity import AUTHENTICATED, User
from orrery.apiserver.storage.cacher import Cacher
from orrery.kernel import SECOND, Process
from orrery.machinery.kinds.secrets import BOOTSTRAP_GROUP, BOOTSTRAP_TOKEN
from orrery.machinery.objects import is_deleting
from orrery.machinery.resources import SECRETS
from orrery.machinery.time import parse_time

_TOKEN = re.compile("([a-z0-9]{6})\\.([a-z0-9]{16})")


def user_of(process: Process, cacher: Cacher, token: str) -> User | None:
    """The user of a bootstrap token; None if there is no such token, or it has expired or is being deleted."""
    match = _TOKEN.fullmatch(token)
    found = cacher.find(SECRETS, "kube-system", f"bootstrap-token-{match[1]}") if match else None
    if match is None or found is None or found.get("type") != BOOTSTRAP_TOKEN or is_deleting(found):
        return None
    data = {key: base64.b64decode(value).decode("utf-8", "replace") for key, value in (found.get("data") or {}).items()}
    if (data.get("token-id"), data.get("token-secret")) != match.groups():
        return None
    if data.get("usage-bootstrap-authentication") != "true" or _has_expired(process, data.get("expiration", "")):
        return None
    extra = data.get("auth-extra-groups", "")
    groups = sorted(set(extra.split(","))) if extra else []
    if not all(BOOTSTRAP_GROUP.fullmatch(group) for group in groups):
        return None
    return User(f"system:bootstrap:{match[1]}", ("system:bootstrappers", *groups, AUTHENTICATED))


def _has_expired(process: Process, expiration: str) -> bool:
    if not expiration:
        return False
    try:
        return parse_time(expiration) // SECOND <= process.wall_ns() // SECOND
    except ValueError:
        return True
