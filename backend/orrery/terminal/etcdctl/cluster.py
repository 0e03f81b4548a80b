"""endpoint health and status."""

from __future__ import annotations

from collections.abc import Callable, Coroutine, Sequence
from dataclasses import dataclass
from typing import Any

from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.maintenance import StatusResponse
from orrery.etcd_api import encoding
from orrery.terminal.etcdctl.context import EtcdctlContext, EtcdEndpoint, endpoint_of, error_text
from orrery.terminal.etcdctl.messages import go_json, print_header
from orrery.terminal.etcdctl.printing import as_json, duration, size, table

_TITLES = (
    "endpoint", "ID", "version", "storage version", "db size", "in use", "percentage not in use", "quota", "is leader",
    "is learner", "raft term", "raft index", "raft applied index", "errors", "downgrade target version",
    "downgrade enabled",
)


@dataclass(slots=True)
class _EndpointHealth:
    endpoint: str
    healthy: bool
    took_ns: int
    error: str = ""


async def health(context: EtcdctlContext) -> int:
    """Check each endpoint by a linearizable read of the key "health", which needs a quorum; all in parallel."""
    context.flow("other", "etcdctl endpoint health", "etcd")
    found = await ask_all(context, _health)
    output = context.output
    if output == "json":
        context.print(
            as_json(
                [
                    {"endpoint": one.endpoint, "health": one.healthy, "took": duration(one.took_ns)}
                    | ({"error": one.error} if one.error else {})
                    for one in found
                ]
            )
        )
    elif output == "fields":
        for one in found:
            context.print(f'"Endpoint" : "{one.endpoint}"\n"Health" : {str(one.healthy).lower()}')
            context.print(f'"Took" : {duration(one.took_ns)}\n"Error" : {one.error}\n')
    elif output == "table":
        rows = [[one.endpoint, str(one.healthy).lower(), duration(one.took_ns), one.error] for one in found]
        context.print(table(["endpoint", "health", "took", "error"], rows))
    else:
        for one in found:
            if one.healthy:
                took = duration(one.took_ns)
                context.print(f"{one.endpoint} is healthy: successfully committed proposal: took = {took}")
            else:
                context.invocation.stderr(f"{one.endpoint} is unhealthy: failed to commit proposal: {one.error}\n")
    if all(one.healthy for one in found):
        return 0
    context.invocation.stderr("Error: unhealthy cluster\n")
    return 1


async def _health(context: EtcdctlContext, endpoint: EtcdEndpoint) -> _EndpointHealth:
    process = context.invocation.process
    begin_ns = process.now_ns
    error = ""
    try:
        await context.client(endpoint).range(b"health")
    except EtcdError as failure:
        error = error_text(failure)
    return _EndpointHealth(endpoint.text, not error, process.now_ns - begin_ns, error)


async def status(context: EtcdctlContext) -> int:
    context.flow("other", "etcdctl endpoint status", "etcd")
    found = [one for one in await ask_all(context, _status) if one is not None]
    rows = [_status_row(endpoint, answer) for endpoint, answer in found]
    if context.output == "json":
        messages = [(endpoint, encoding.status(answer)) for endpoint, answer in found]
        context.print(as_json([{"Endpoint": where, "Status": go_json(message)} for where, message in messages]))
    elif context.output == "fields":
        for endpoint, answer in found:
            _print_fields(context, endpoint, answer)
    elif context.output == "table":
        context.print(table(_TITLES, rows))
    else:
        for row in rows:
            context.print(", ".join(row))
    if len(found) == len(await requested_endpoints(context)):
        return 0
    context.invocation.stderr("Error: failed to get the status of some endpoints\n")
    return 1


async def _status(context: EtcdctlContext, endpoint: EtcdEndpoint) -> tuple[str, StatusResponse] | None:
    try:
        return endpoint.text, await context.client(endpoint).status(endpoint.address)
    except EtcdError as error:
        context.invocation.stderr(f"Failed to get the status of endpoint {endpoint.text} ({error_text(error)})\n")
        return None


def _print_fields(context: EtcdctlContext, endpoint: str, answer: StatusResponse) -> None:
    print_header(context, encoding.status(answer))
    context.print(f'"Version" : "{answer.version}"\n"StorageVersion" : "{answer.storage_version}"')
    context.print(f'"DBSize" : {answer.db_size_bytes}\n"DBSizeInUse" : {answer.db_size_in_use_bytes}')
    context.print(f'"DBSizeQuota" : {answer.quota_bytes}\n"Leader" : {answer.leader_id}')
    context.print(f'"IsLearner" : {str(answer.is_learner).lower()}\n"RaftIndex" : {answer.raft_index}')
    context.print(f'"RaftTerm" : {answer.term}\n"RaftAppliedIndex" : {answer.raft_applied_index}')
    errors = " ".join(f'"{error}"' for error in answer.errors)
    context.print(f'"Errors" : [{errors}]\n"Endpoint" : "{endpoint}"')
    context.print('"DowngradeTargetVersion" : ""\n"DowngradeEnabled" : false\n')


def _status_row(endpoint: str, answer: StatusResponse) -> list[str]:
    leads = str(answer.leader_id == answer.header.member_id).lower()
    used, whole = answer.db_size_in_use_bytes, answer.db_size_bytes
    return [
        endpoint, f"{answer.header.member_id:x}", answer.version, answer.storage_version, size(whole), size(used),
        f"{100 - 100 * used // whole if whole else 0}%", size(answer.quota_bytes), leads,
        str(answer.is_learner).lower(), str(answer.term), str(answer.raft_index), str(answer.raft_applied_index),
        ", ".join(answer.errors), "", "false",
    ]


async def requested_endpoints(context: EtcdctlContext) -> Sequence[EtcdEndpoint]:
    """The endpoints to use: with `--cluster` those of all members."""
    if "cluster" not in context.options:
        return context.endpoints
    answer = await context.client().members()
    host = context.invocation.process.host.name
    return [endpoint_of(url, host) for member in answer.members for url in member.client_urls]


async def ask_all[T](
    context: EtcdctlContext, ask: Callable[[EtcdctlContext, EtcdEndpoint], Coroutine[Any, Any, T]]
) -> list[T]:
    """Send a request to all endpoints in parallel; the answers are in the order of the endpoints."""
    endpoints = await requested_endpoints(context)
    async with context.invocation.process.task_group() as group:
        tasks = [group.spawn(ask(context, endpoint), name=endpoint.text) for endpoint in endpoints]
    return [task.result for task in tasks]
