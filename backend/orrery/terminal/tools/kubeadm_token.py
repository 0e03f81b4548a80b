"""kubeadm token: the bootstrap tokens with which machines join the cluster."""

from __future__ import annotations

import base64
import hashlib
import re

from orrery.client import ApiClient
from orrery.kernel import SECOND, RpcError
from orrery.machinery.kinds.secrets import BOOTSTRAP_TOKEN
from orrery.machinery.objects import Document, name_of
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.resources import SECRETS
from orrery.machinery.time import format_time, human_duration, parse_go_duration, parse_time
from orrery.machinery.wire import StatusError
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError

VERBS = {
    "create": OptionSyntax("--ttl= --print-join-command --description= --usages= --groups="),
    "delete": OptionSyntax(), "generate": OptionSyntax(), "list": OptionSyntax(),
}
USAGE = "kubeadm token (create [TOKEN] [--ttl 24h] [--print-join-command] | delete TOKEN | generate | list)"
_TOKEN = re.compile(r"([a-z0-9]{6})\.([a-z0-9]{16})")
_NAMESPACE, _PREFIX = "kube-system", "bootstrap-token-"
_NODES = "system:bootstrappers:kubeadm:default-node-token"
_USAGE = "usage-bootstrap-"
_TITLES = ("TOKEN", "TTL", "EXPIRES", "USAGES", "DESCRIPTION", "EXTRA GROUPS")


async def run(shell: ShellState, invocation: Invocation, words: list[str]) -> int:
    """The words after ``kubeadm token``. Raises UsageError."""
    verb = "".join(words[:1])
    if verb not in VERBS or words == ["delete"]:
        raise UsageError(f"usage: {USAGE}")
    options = VERBS[verb].read(words)
    given = options.rest
    options.at_most(len(given) if verb == "delete" else int(verb == "create"))
    if verb == "generate":
        invocation.stdout(f"{_new(invocation)}\n")
        return 0
    config = shell.services.config
    api = ApiClient(
        invocation.process, config.endpoint, user="kubernetes-admin", groups=("kubeadm:cluster-admins",),
        user_agent="kubeadm",
    )
    try:
        if verb == "create":
            await _create(shell, invocation, api, given[0] if given else _new(invocation), options)
        elif verb == "delete":
            for name in (token.partition(".")[0] for token in given):
                await api.delete(SECRETS, f"{_PREFIX}{name}", _NAMESPACE)
                invocation.stdout(f'bootstrap token "{name}" deleted\n')
        else:
            await _list(invocation, api)
    except (StatusError, RpcError) as error:
        invocation.stderr(f"error: {error}\n")
        return 1
    finally:
        api.close()
    return 0


def _new(invocation: Invocation) -> str:
    random = invocation.process.random
    return f"{random.suffix(6)}.{random.suffix(16)}"


async def _create(
    shell: ShellState, invocation: Invocation, api: ApiClient, token: str, options: ParsedOptions
) -> None:
    parts = _TOKEN.fullmatch(token)
    if parts is None:
        raise UsageError(f'the bootstrap token "{token}" was not of the form "{_TOKEN.pattern}"')
    try:
        ttl_ns = parse_go_duration(options.last("ttl", "24h"))
    except ValueError as error:
        raise UsageError(str(error)) from None
    data = {
        "token-id": parts[1], "token-secret": parts[2], "auth-extra-groups": ",".join(options.all("groups")) or _NODES,
        **{f"{_USAGE}{use}": "true" for use in options.last("usages", "signing,authentication").split(",")},
    }
    if options.last("description"):
        data["description"] = options.last("description")
    if ttl_ns:
        data["expiration"] = format_time(invocation.process.wall_ns() + ttl_ns)
    await api.create(SECRETS, {
        "metadata": {"name": f"{_PREFIX}{parts[1]}", "namespace": _NAMESPACE}, "type": BOOTSTRAP_TOKEN,
        "data": {key: base64.b64encode(value.encode()).decode() for key, value in data.items()},
    })
    if "print-join-command" not in options:
        invocation.stdout(f"{token}\n")
        return
    kernel, endpoint = shell.services.kernel, shell.services.config.endpoint
    key = hashlib.sha256(cluster_authority(kernel.seed, kernel.epoch_s).key.public.der).hexdigest()
    invocation.stdout(f"kubeadm join {endpoint} --token {token} --discovery-token-ca-cert-hash sha256:{key} \n")


async def _list(invocation: Invocation, api: ApiClient) -> None:
    found, _ = await api.list(SECRETS, _NAMESPACE, field_selector=f"type={BOOTSTRAP_TOKEN}")
    rows = [_TITLES, *(_row(secret, invocation.process.wall_ns()) for secret in found)]
    if len(rows) == 1:
        return
    widths = [max(map(len, column)) + 3 for column in zip(*rows, strict=True)]
    for row in rows:
        invocation.stdout("".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip() + "\n")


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
