"""member list, add, remove, update, promote; move-leader."""

from __future__ import annotations

from orrery.etcd.requests.cluster import (
    Member,
    MemberAdd,
    MemberList,
    MemberPromote,
    MemberRemove,
    MembersResponse,
    MemberUpdate,
)
from orrery.etcd.requests.maintenance import MoveLeader
from orrery.etcd_api import encoding
from orrery.etcd_api.messages import rpc_pb2
from orrery.machinery.expressions.numbers import parse_hex
from orrery.terminal.etcdctl.context import EtcdctlContext
from orrery.terminal.etcdctl.keys import is_serializable
from orrery.terminal.etcdctl.messages import print_header, print_json
from orrery.terminal.etcdctl.printing import table
from orrery.userland.options import UsageError


async def list_all(context: EtcdctlContext) -> int:
    context.flow("other", "etcdctl member list", "etcd")
    answer: MembersResponse = await context.client().ask(MemberList(not is_serializable(context)))
    message = encoding.members(rpc_pb2.MemberListResponse)(answer)
    match context.output:
        case "json":
            print_json(context, message)
        case "table":
            titles = ["ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner"]
            context.print(table(titles, [_row(member) for member in answer.members]))
        case "fields":
            print_header(context, message)
            for member in answer.members:
                lines = [f'"ID" : {member.id}', f'"Name" : "{member.name}"']
                lines += [f'"PeerURL" : "{url}"' for url in member.peer_urls]
                lines += [f'"ClientURL" : "{url}"' for url in member.client_urls]
                context.print("\n".join([*lines, f'"IsLearner" : {str(member.is_learner).lower()}', ""]))
        case _:
            for member in answer.members:
                context.print(", ".join(_row(member)))
    return 0


def _row(member: Member) -> list[str]:
    status = "started" if member.name else "unstarted"
    urls = ",".join(member.peer_urls), ",".join(member.client_urls)
    return [f"{member.id:x}", status, member.name, *urls, str(member.is_learner).lower()]


async def add(context: EtcdctlContext) -> int:
    """Prints the settings with which the new member must be started."""
    arguments, urls = context.arguments, _urls(context)
    if len(arguments) != 1:
        raise UsageError("member name not provided" if not arguments else "too many arguments")
    if not urls:
        raise UsageError("member peer urls not provided")
    learner = "learner" in context.options
    context.flow("request", f"etcdctl member add {arguments[0]}", arguments[0])
    answer: MembersResponse = await context.client().ask(MemberAdd(urls, learner))
    added = answer.member
    assert added is not None
    if context.output == "json":
        print_json(context, encoding.member_added(answer))
        return 0
    context.print(f"Member {added.id:x} added to cluster {answer.header.cluster_id:x}\n")
    listed: MembersResponse = await context.client().ask(MemberList())
    members = [
        f"{arguments[0] if member.id == added.id else member.name}={url}"
        for member in listed.members
        for url in member.peer_urls
    ]
    context.print(f'ETCD_NAME="{arguments[0]}"')
    context.print(f'ETCD_INITIAL_CLUSTER="{",".join(members)}"')
    context.print(f'ETCD_INITIAL_ADVERTISE_PEER_URLS="{",".join(urls)}"')
    context.print('ETCD_INITIAL_CLUSTER_STATE="existing"')
    return 0


async def remove(context: EtcdctlContext) -> int:
    id = _id(context, "member ID is not provided")
    context.flow("request", f"etcdctl member remove {id:x}", f"{id:x}")
    answer: MembersResponse = await context.client().ask(MemberRemove(id))
    if context.output == "json":
        print_json(context, encoding.members(rpc_pb2.MemberRemoveResponse)(answer))
    else:
        context.print(f"Member {id:16x} removed from cluster {answer.header.cluster_id:16x}")
    return 0


async def update(context: EtcdctlContext) -> int:
    id, urls = _id(context, "member ID is not provided"), _urls(context)
    if not urls:
        raise UsageError("member peer urls not provided")
    context.flow("request", f"etcdctl member update {id:x}", f"{id:x}")
    answer: MembersResponse = await context.client().ask(MemberUpdate(id, urls))
    if context.output == "json":
        print_json(context, encoding.members(rpc_pb2.MemberUpdateResponse)(answer))
    else:
        context.print(f"Member {id:16x} updated in cluster {answer.header.cluster_id:16x}")
    return 0


async def promote(context: EtcdctlContext) -> int:
    id = _id(context, "member ID is not provided")
    context.flow("request", f"etcdctl member promote {id:x}", f"{id:x}")
    answer: MembersResponse = await context.client().ask(MemberPromote(id))
    if context.output == "json":
        print_json(context, encoding.members(rpc_pb2.MemberPromoteResponse)(answer))
    else:
        context.print(f"Member {id:16x} promoted in cluster {answer.header.cluster_id:16x}")
    return 0


async def move_leader(context: EtcdctlContext) -> int:
    """Sends the request to the leader, which must be among the endpoints."""
    if len(context.arguments) != 1:
        raise UsageError("move-leader command needs 1 argument")
    target = _parse(context.arguments[0], UsageError)
    context.flow("request", f"etcdctl move-leader {target:x}", f"{target:x}")
    client = context.client()
    for endpoint in context.endpoints:
        status = await client.status(endpoint.address)
        if status.leader_id == status.header.member_id:
            await client.ask(MoveLeader(target), endpoint.address)
            context.print(f"Leadership transferred from {status.leader_id:16x} to {target:16x}")
            return 0
    endpoints = " ".join(endpoint.text for endpoint in context.endpoints)
    raise UsageError(f"no leader endpoint given at [{endpoints}]")


def _urls(context: EtcdctlContext) -> tuple[str, ...]:
    return tuple(url for text in context.options.all("peer-urls") for url in text.split(",") if url)


def _id(context: EtcdctlContext, lacking: str) -> int:
    if len(context.arguments) != 1:
        raise UsageError(lacking)
    try:
        return _parse(context.arguments[0], ValueError)
    except ValueError as error:
        raise UsageError(f"bad member ID arg ({error}), expecting ID in Hex") from None


def _parse(text: str, error: type[ValueError]) -> int:
    try:
        return parse_hex(text, is_signed=False)
    except ValueError as problem:
        raise error(str(problem)) from None
