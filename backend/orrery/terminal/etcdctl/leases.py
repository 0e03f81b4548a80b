"""lease grant, list, timetolive, keep-alive, revoke."""

from __future__ import annotations

from typing import Any

from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.kv import printable
from orrery.etcd.requests.lease import LeaseGrant, LeaseKeepAlive, LeaseLeases, LeaseRevoke, LeaseTimeToLive
from orrery.etcd_api import encoding
from orrery.etcd_api.messages import rpc_pb2
from orrery.kernel import SECOND, sleep
from orrery.machinery.expressions.numbers import parse_hex, parse_int
from orrery.terminal.etcdctl.context import CommandError, EtcdctlContext, error_text
from orrery.terminal.etcdctl.messages import go_json, print_header, print_json, quoted
from orrery.terminal.etcdctl.printing import as_json
from orrery.userland.options import UsageError


def _flat(context: EtcdctlContext, message: Any, more: dict[str, Any]) -> None:
    """clientv3 has its own responses for leases, with the header's fields next to the others."""
    context.print(as_json(go_json(message.header) | more))


async def grant(context: EtcdctlContext) -> int:
    if len(context.arguments) != 1:
        raise UsageError("lease grant command needs TTL argument")
    text = context.arguments[0]
    try:
        ttl_s = parse_int(text)
    except ValueError as error:
        raise UsageError(f"bad TTL ({error})") from None
    context.flow("request", "etcdctl lease grant", "lease")
    try:
        message = encoding.lease_grant(await context.client().ask(LeaseGrant(0, ttl_s)))
    except EtcdError as error:
        raise CommandError(1, f"failed to grant lease ({error_text(error)})") from None
    if context.output == "json":
        _flat(context, message, {"ID": message.ID, "TTL": message.TTL, "Error": ""})
    elif context.output == "fields":
        print_header(context, message)
        context.print(f'"ID" : {message.ID}\n"TTL" : {message.TTL}')
    else:
        context.print(f"lease {message.ID:016x} granted with TTL({message.TTL}s)")
    return 0


async def list_all(context: EtcdctlContext) -> int:
    message = encoding.lease_leases(await context.client().ask(LeaseLeases()))
    if context.output == "json":
        _flat(context, message, {"leases": [{"id": lease.ID} for lease in message.leases]})
        return 0
    if context.output == "fields":
        print_header(context, message)
    else:
        context.print(f"found {len(message.leases)} leases")
    for lease in message.leases:
        context.print(f'"ID" : {lease.ID}' if context.output == "fields" else f"{lease.ID:016x}")
    return 0


async def time_to_live(context: EtcdctlContext) -> int:
    lease = _lease(context, "lease timetolive command needs lease ID as argument")
    keys = "keys" in context.options
    message = encoding.lease_time_to_live(await context.client().ask(LeaseTimeToLive(lease, keys=keys)))
    if context.output == "json":
        document = go_json(message)
        _flat(context, message, {
            "id": lease, "ttl": message.TTL, "granted-ttl": message.grantedTTL, "keys": document.get("keys"),
        })
    elif context.output == "fields":
        print_header(context, message)
        context.print(f'"ID" : {lease}\n"TTL" : {message.TTL}\n"GrantedTTL" : {message.grantedTTL}')
        for key in message.keys:
            context.print(f'"Key" : {quoted(key)}')
    elif message.TTL < 0:
        context.print(f"lease {lease:016x} already expired")
    else:
        text = f"lease {lease:016x} granted with TTL({message.grantedTTL}s), remaining({message.TTL}s)"
        if keys:
            text += f", attached keys([{' '.join(printable(key) for key in message.keys)}])"
        context.print(text)
    return 0


async def keep_alive(context: EtcdctlContext) -> int:
    """Renew the lease until interrupted or until it is gone; with `--once`, renew it once."""
    lease = _lease(context, "lease keep-alive command needs lease ID as argument")
    client = context.client()
    while True:
        message = encoding.lease_keep_alive(await client.ask(LeaseKeepAlive(lease), quiet=True))
        if message.TTL <= 0:
            if "once" in context.options:
                raise CommandError(1, "etcdserver: requested lease not found")
            context.print(f"lease {lease:016x} expired or revoked.")
            return 0
        if context.output == "json":
            _flat(context, message, {"ID": lease, "TTL": message.TTL})
        elif context.output == "fields":
            print_header(context, message)
            context.print(f'"ID" : {lease}\n"TTL" : {message.TTL}')
        else:
            context.print(f"lease {lease:016x} keepalived with TTL({message.TTL})")
        if "once" in context.options:
            return 0
        await sleep(max(1, message.TTL // 3) * SECOND)


async def revoke(context: EtcdctlContext) -> int:
    lease = _lease(context, "lease revoke command needs 1 argument")
    context.flow("request", f"etcdctl lease revoke {lease:016x}", f"lease {lease:016x}")
    try:
        answer = await context.client().ask(LeaseRevoke(lease))
    except EtcdError as error:
        raise CommandError(1, f"failed to revoke lease ({error_text(error)})") from None
    message = encoding.only_header(rpc_pb2.LeaseRevokeResponse)(answer)
    if context.output == "json":
        print_json(context, message)
    elif context.output == "fields":
        print_header(context, message)
    else:
        context.print(f"lease {lease:016x} revoked")
    return 0


def _lease(context: EtcdctlContext, lacking: str) -> int:
    if len(context.arguments) != 1:
        raise UsageError(lacking)
    try:
        return parse_hex(context.arguments[0])
    except ValueError as error:
        raise UsageError(f"bad lease ID arg ({error}), expecting ID in Hex") from None
