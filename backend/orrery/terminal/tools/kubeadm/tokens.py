"""kubeadm token: the bootstrap tokens with which machines join the cluster."""

from __future__ import annotations

import base64
import hashlib
import re

from orrery.client import ApiClient
from orrery.cluster.kubeconfig import ADMIN, ADMIN_PATH
from orrery.kernel import SECOND
from orrery.machinery.kinds.secrets import BOOTSTRAP_GROUP, BOOTSTRAP_TOKEN
from orrery.machinery.objects import Document, name_of
from orrery.machinery.pki import x509
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.resources import SECRETS
from orrery.machinery.time import format_time, human_duration, parse_go_duration, parse_time
from orrery.terminal.tools.kubeadm.call import SYSTEM, KubeadmCall
from orrery.userland.options import UsageError

TOKEN = re.compile(r"([a-z0-9]{6})\.([a-z0-9]{16})")
_PREFIX = "bootstrap-token-"
_NODES = "system:bootstrappers:kubeadm:default-node-token"
_USAGE = "usage-bootstrap-"
_TITLES = ("TOKEN", "TTL", "EXPIRES", "USAGES", "DESCRIPTION", "EXTRA GROUPS")


async def generate(call: KubeadmCall) -> None:
    call.options.at_most(0)
    call.say(_new(call))


async def delete(call: KubeadmCall) -> None:
    if not call.options.rest:
        raise UsageError("usage: kubeadm token delete TOKEN…")
    api = _client(call)
    for name in (token.partition(".")[0] for token in call.options.rest):
        await api.delete(SECRETS, f"{_PREFIX}{name}", SYSTEM)
        call.say(f'bootstrap token "{name}" deleted')


def key_hash(authority: str) -> str:
    """That of the public key in a certificate, as --discovery-token-ca-cert-hash takes it. Raises ValueError."""
    return f"sha256:{hashlib.sha256(x509.certificate_in(authority).key).hexdigest()}"


def _client(call: KubeadmCall) -> ApiClient:
    """Like kubectl, it has the administrator's credentials on every host."""
    if call.control_plane is not None:
        return call.client_of(ADMIN_PATH)
    api = call.client(call.config.endpoint)
    api.user, api.groups = ADMIN.common_name, ADMIN.organizations
    return api


def _new(call: KubeadmCall) -> str:
    random = call.process.random
    return f"{random.suffix(6)}.{random.suffix(16)}"


async def create(call: KubeadmCall) -> None:
    options = call.options
    options.at_most(1)
    token = options.rest[0] if options.rest else _new(call)
    parts = TOKEN.fullmatch(token)
    if parts is None:
        raise UsageError(f'the bootstrap token "{token}" was not of the form "{TOKEN.pattern}"')
    try:
        ttl_ns = parse_go_duration(options.last("ttl", "24h"))
    except ValueError as error:
        raise UsageError(str(error)) from None
    groups = ",".join(options.all("groups")) or _NODES
    for group in groups.split(","):
        if not BOOTSTRAP_GROUP.fullmatch(group):
            raise UsageError(f'bootstrap group "{group}" is invalid (must match {BOOTSTRAP_GROUP.pattern})')
    data = {
        "token-id": parts[1], "token-secret": parts[2], "auth-extra-groups": groups,
        **{f"{_USAGE}{use}": "true" for use in options.last("usages", "signing,authentication").split(",")},
    }
    if options.last("description"):
        data["description"] = options.last("description")
    if ttl_ns:
        data["expiration"] = format_time(call.process.wall_ns() + ttl_ns)
    await _client(call).create(SECRETS, {
        "metadata": {"name": f"{_PREFIX}{parts[1]}", "namespace": SYSTEM}, "type": BOOTSTRAP_TOKEN,
        "data": {key: base64.b64encode(value.encode()).decode() for key, value in data.items()},
    })
    if "print-join-command" not in options:
        call.say(token)
        return
    kernel, endpoint = call.host.kernel, call.config.endpoint
    key = key_hash(cluster_authority(kernel.seed, kernel.epoch_s).pem)
    call.say(f"kubeadm join {endpoint.host}:{endpoint.port} --token {token} --discovery-token-ca-cert-hash {key} ")


async def list_all(call: KubeadmCall) -> None:
    call.options.at_most(0)
    found, _ = await _client(call).list(SECRETS, SYSTEM, field_selector=f"type={BOOTSTRAP_TOKEN}")
    if found:
        call.table([_TITLES, *(_row(secret, call.process.wall_ns()) for secret in found)])


def _row(secret: Document, now_ns: int) -> tuple[str, ...]:
    data = {key: base64.b64decode(value).decode("utf-8", "replace") for key, value in secret["data"].items()}
    expires, left = data.get("expiration", ""), "<forever>"
    if expires:
        try:
            left_ns = parse_time(expires) - now_ns
            left = human_duration(left_ns // SECOND * SECOND) if left_ns > 0 else "<invalid>"
        except ValueError:
            left = "<invalid>"
    uses = sorted(key.removeprefix(_USAGE) for key, value in data.items() if key.startswith(_USAGE) and value == "true")
    return (
        f"{data.get('token-id', name_of(secret).removeprefix(_PREFIX))}.{data.get('token-secret', '')}", left,
        expires or "<never>", ",".join(uses) or "<none>", data.get("description") or "<none>",
        data.get("auth-extra-groups") or "<none>",
    )
