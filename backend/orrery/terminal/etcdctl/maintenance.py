"""endpoint hashkv, defrag, alarm list and disarm."""

from __future__ import annotations

from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.maintenance import AlarmRequest, AlarmResponse, Defragment, HashKv, HashKvResponse
from orrery.etcd_api import encoding
from orrery.terminal.etcdctl.cluster import ask_all, requested_endpoints
from orrery.terminal.etcdctl.context import EtcdctlContext, EtcdEndpoint, error_text
from orrery.terminal.etcdctl.messages import go_json, print_header, print_json
from orrery.terminal.etcdctl.printing import as_json, table


async def hashkv(context: EtcdctlContext) -> int:
    """The hash of all keys up to a revision. Members with different hashes have different data."""
    context.flow("other", "etcdctl endpoint hashkv", "etcd")
    found = [one for one in await ask_all(context, _hash) if one is not None]
    messages = [(endpoint, encoding.hash_kv(answer)) for endpoint, answer in found]
    rows = [[endpoint, str(answer.hash), str(answer.hash_revision)] for endpoint, answer in found]
    match context.output:
        case "json":
            context.print(as_json([{"Endpoint": where, "HashKV": go_json(message)} for where, message in messages]))
        case "table":
            context.print(table(["endpoint", "hash", "hash revision"], rows))
        case "fields":
            for where, message in messages:
                print_header(context, message)
                context.print(f'"Endpoint" : "{where}"\n"Hash" : {message.hash}')
                context.print(f'"HashRevision" : {message.hash_revision}\n')
        case _:
            for row in rows:
                context.print(", ".join(row))
    return 0 if len(found) == len(await requested_endpoints(context)) else 1


async def _hash(context: EtcdctlContext, endpoint: EtcdEndpoint) -> tuple[str, HashKvResponse] | None:
    try:
        revision = context.options.number("rev", 0)
        return endpoint.text, await context.client(endpoint).ask(HashKv(revision), endpoint.address)
    except EtcdError as error:
        context.invocation.stderr(f"Failed to get the hash of endpoint {endpoint.text} ({error_text(error)})\n")
        return None


async def defrag(context: EtcdctlContext) -> int:
    """Defragment each endpoint, one after the other, because a member serves no requests meanwhile."""
    context.flow("request", "etcdctl defrag", "etcd")
    failures = 0
    for endpoint in await requested_endpoints(context):
        try:
            await context.client(endpoint).ask(Defragment(), endpoint.address)
            context.print(f"Finished defragmenting etcd member[{endpoint.text}]")
        except EtcdError as error:
            context.invocation.stderr(f"Failed to defragment etcd member[{endpoint.text}] ({error_text(error)})\n")
            failures += 1
    return 1 if failures else 0


async def alarms(context: EtcdctlContext) -> int:
    return await _alarm(context, AlarmRequest())


async def disarm(context: EtcdctlContext) -> int:
    """Clear all alarms."""
    raised: AlarmResponse = await context.client().ask(AlarmRequest())
    code = 0
    for alarm in raised.alarms:
        code = await _alarm(context, AlarmRequest("DEACTIVATE", alarm.member_id, alarm.alarm)) or code
    return code


async def _alarm(context: EtcdctlContext, request: AlarmRequest) -> int:
    answer: AlarmResponse = await context.client().ask(request)
    message = encoding.alarm(answer)
    if context.output == "json":
        print_json(context, message)
    elif context.output == "fields":
        print_header(context, message)
        for raised in answer.alarms:
            context.print(f'"MemberID" : {raised.member_id}\n"AlarmType" : {raised.alarm}\n')
    else:
        for raised in answer.alarms:
            context.print(f"memberID:{raised.member_id} alarm:{raised.alarm} ")
    return 0
