"""The command line of etcdctl: flags, endpoints, subcommands."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping

from orrery.etcd import EtcdError
from orrery.etcd.version import API_VERSION, VERSION
from orrery.terminal.command import Invocation
from orrery.terminal.etcdctl import (
    auth,
    cluster,
    coordination,
    keys,
    leases,
    maintenance,
    members,
    mirror,
    snapshots,
    txns,
    watch,
)
from orrery.terminal.etcdctl.context import CommandError, EtcdctlContext, ReadPem, endpoints_of, error_text
from orrery.terminal.host_files import HostFiles
from orrery.userland.options import ParsedOptions, UsageError, read

Subcommand = Callable[[EtcdctlContext], Awaitable[int]]

COMMANDS: Mapping[str, Subcommand] = {
    "get": keys.get,
    "put": keys.put,
    "del": keys.delete,
    "watch": watch.watch,
    "txn": txns.txn,
    "compaction": keys.compaction,
    "endpoint health": cluster.health,
    "endpoint status": cluster.status,
    "endpoint hashkv": maintenance.hashkv,
    "member list": members.list_all,
    "member add": members.add,
    "member remove": members.remove,
    "member update": members.update,
    "member promote": members.promote,
    "move-leader": members.move_leader,
    "alarm list": maintenance.alarms,
    "alarm disarm": maintenance.disarm,
    "defrag": maintenance.defrag,
    "lock": coordination.lock,
    "elect": coordination.elect,
    "make-mirror": mirror.make_mirror,
    "user add": auth.user_add,
    "user delete": auth.user_delete,
    "user get": auth.user_get,
    "user list": auth.user_list,
    "user passwd": auth.user_passwd,
    "user grant-role": auth.user_grant_role,
    "user revoke-role": auth.user_revoke_role,
    "role add": auth.role_add,
    "role delete": auth.role_delete,
    "role get": auth.role_get,
    "role list": auth.role_list,
    "role grant-permission": auth.role_grant_permission,
    "role revoke-permission": auth.role_revoke_permission,
    "auth enable": auth.enable,
    "auth disable": auth.disable,
    "auth status": auth.status,
    "lease grant": leases.grant,
    "lease list": leases.list_all,
    "lease timetolive": leases.time_to_live,
    "lease keep-alive": leases.keep_alive,
    "lease revoke": leases.revoke,
    "snapshot save": snapshots.save,
    "snapshot status": snapshots.status,
    "snapshot restore": snapshots.restore,
}

_SUMMARIES = {
    "get": "Gets the key or a range of keys",
    "put": "Puts the given key into the store",
    "del": "Removes the specified key or range of keys [key, range_end)",
    "watch": "Watches events stream on keys or prefixes",
    "txn": "Txn processes all the requests in one transaction",
    "compaction": "Compacts the event history in etcd",
    "endpoint health": "Checks the healthiness of endpoints specified in `--endpoints` flag",
    "endpoint status": "Prints out the status of endpoints specified in `--endpoints` flag",
    "endpoint hashkv": "Prints the KV history hash for each endpoint in --endpoints",
    "member list": "Lists all members in the cluster",
    "member add": "Adds a member into the cluster",
    "member remove": "Removes a member from the cluster",
    "member update": "Updates a member in the cluster",
    "member promote": "Promotes a non-voting member in the cluster",
    "move-leader": "Transfers leadership to another etcd cluster member.",
    "alarm list": "Lists all alarms",
    "alarm disarm": "Disarms all alarms",
    "lock": "Acquires a named lock",
    "elect": "Observes and participates in leader election",
    "make-mirror": "Makes a mirror at the destination etcd cluster",
    "defrag": "Defragments the storage of the etcd members with given endpoints",
    "user add": "Adds a new user",
    "user delete": "Deletes a user",
    "user get": "Gets detailed information of a user",
    "user list": "Lists all users",
    "user passwd": "Changes password of user",
    "user grant-role": "Grants a role to a user",
    "user revoke-role": "Revokes a role from a user",
    "role add": "Adds a new role",
    "role delete": "Deletes a role",
    "role get": "Gets detailed information of a role",
    "role list": "Lists all roles",
    "role grant-permission": "Grants a key to a role",
    "role revoke-permission": "Revokes a key from a role",
    "auth enable": "Enables authentication",
    "auth disable": "Disables authentication",
    "auth status": "Returns authentication status",
    "lease grant": "Creates leases",
    "lease list": "List all active leases",
    "lease timetolive": "Get lease information",
    "lease keep-alive": "Keeps leases alive (renew)",
    "lease revoke": "Revokes leases",
    "snapshot save": "Stores an etcd node backend snapshot to a given file",
    "snapshot status": "[deprecated] Gets backend snapshot status of a given file",
    "snapshot restore": "Restores an etcd member snapshot to an etcd directory",
}

# All flags of the real one, and whether they take a value. Key files and authorities are ignored.
FLAGS = {
    "endpoints": True,
    "cacert": True,
    "cert": True,
    "key": True,
    "user": True,
    "password": True,
    "write-out": True,
    "command-timeout": True,
    "dial-timeout": True,
    "keepalive-time": True,
    "keepalive-timeout": True,
    "insecure-skip-tls-verify": False,
    "insecure-transport": False,
    "debug": False,
    "hex": False,
    "discovery-srv": True,
    "prefix": False,
    "from-key": False,
    "keys-only": False,
    "print-value-only": False,
    "count-only": False,
    "rev": True,
    "limit": True,
    "order": True,
    "sort-by": True,
    "consistency": True,
    "lease": True,
    "prev-kv": False,
    "ignore-value": False,
    "ignore-lease": False,
    "interactive": False,
    "cluster": False,
    "once": False,
    "keys": False,
    "physical": False,
    "progress-notify": False,
    "help": False,
    "version": False,
    "peer-urls": True,
    "ttl": True,
    "listen": False,
    "dest-prefix": True,
    "no-dest-prefix": False,
    "dest-cert": True,
    "dest-key": True,
    "dest-cacert": True,
    "dest-insecure-transport": False,
    "learner": False,
    "no-password": False,
    "new-user-password": True,
    "detail": False,
} | snapshots.RESTORE_FLAGS
SHORT = {"w": "write-out", "i": "interactive", "h": "help", "l": "listen"}
_GROUPS = tuple(dict.fromkeys(name.partition(" ")[0] for name in COMMANDS if " " in name))


async def etcdctl(
    invocation: Invocation, read_pem: ReadPem, environment: Mapping[str, str] | None = None,
    files: HostFiles | None = None,
) -> int:
    """`environment` may have ETCDCTL_ENDPOINTS; files are in `files`, or on the disk of the process's host."""
    try:
        flags = FLAGS | {"prefix": True} if "make-mirror" in invocation.arguments else FLAGS
        options = read(invocation.arguments, flags, SHORT)
        name, arguments = _subcommand(options)
        if not name:
            invocation.stdout(_usage())
            return 0
        if name == "version":
            invocation.stdout(f"etcdctl version: {VERSION}\nAPI version: {API_VERSION}\n")
            return 0
        endpoints = endpoints_of(options, environment or {}, invocation.process.host.name)
        context = EtcdctlContext(
            invocation, options, endpoints, arguments, files or HostFiles(invocation.process.host), read_pem, name
        )
        try:
            return await COMMANDS[name](context)
        finally:
            context.close()
    except _Unknown as error:
        invocation.stderr(f"Error: {error}\nRun 'etcdctl --help' for usage.\nError: {error}\n")
        return 1
    except UsageError as error:
        invocation.stderr(f"Error: {error}\n")
        return 128
    except CommandError as error:
        invocation.stderr(f"Error: {error}\n")
        return error.code
    except EtcdError as error:
        invocation.stderr(f"Error: {error_text(error)}\n")
        return 1


class _Unknown(Exception):
    """No such subcommand."""


def _subcommand(options: ParsedOptions) -> tuple[str, list[str]]:
    """The subcommand and its arguments; "" for none."""
    words = options.rest
    if "version" in options or words[:1] == ["version"]:
        return "version", []
    if not words or words[0] == "help" or "help" in options:
        return "", []
    if words[0] in _GROUPS:
        name = " ".join(words[:2])
        if name not in COMMANDS:
            raise _Unknown(f'unknown command "{name}" for "etcdctl"')
        return name, words[2:]
    if words[0] not in COMMANDS:
        raise _Unknown(f'unknown command "{words[0]}" for "etcdctl"')
    return words[0], words[1:]


def _usage() -> str:
    lines = [
        "NAME:",
        "\tetcdctl - A simple command line client for etcd3.",
        "",
        "USAGE:",
        "\tetcdctl [flags]",
        "",
        "VERSION:",
        f"\t{VERSION}",
        "",
        "API VERSION:",
        f"\t{API_VERSION}",
        "",
        "",
        "COMMANDS:",
    ]
    lines += [f"\t{name:<24}{text}" for name, text in sorted(_SUMMARIES.items())]
    return "\n".join(lines) + "\n"


def complete(words: list[str], current: str) -> list[str]:
    """Completions for the current word, given the words before it."""
    if current.startswith("-"):
        return [
            f"--{flag}" + ("=" if takes else "") for flag, takes in FLAGS.items() if f"--{flag}".startswith(current)
        ]
    bare = [word for word in words if not word.startswith("-")]
    names = [name.split(" ") for name in COMMANDS]
    if not bare:
        return [name for name in dict.fromkeys(name[0] for name in names) if name.startswith(current)]
    if len(bare) == 1 and bare[0] in _GROUPS:
        return [name[1] for name in names if name[0] == bare[0] and name[1].startswith(current)]
    if bare[0] in ("get", "watch", "del", "put"):
        return [prefix for prefix in _PREFIXES if prefix.startswith(current)]
    return []


_PREFIXES = (
    "/registry/",
    "/registry/pods/",
    "/registry/deployments/",
    "/registry/replicasets/",
    "/registry/nodes/",
    "/registry/services/",
    "/registry/minions/",
    "/registry/leases/",
    "/registry/events/",
)
