"""The command line of etcdctl: flags, endpoints, subcommands."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from typing import NamedTuple

from orrery.etcd.errors import EtcdError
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
from orrery.terminal.etcdctl.context import BAD_FEATURE, CommandError, EtcdctlContext, ReadPem, endpoints_of, error_text
from orrery.terminal.go_flags import GoSyntax, duration_ns
from orrery.terminal.host_files import HostFiles
from orrery.userland.options import ParsedOptions, UsageError

_JSON, _ALL = ("simple", "json"), ("simple", "json", "fields", "table")
_GLOBAL = (
    "--endpoints= --cacert= --cert= --key= --user= --password= -w|--write-out= --command-timeout= --hex "
    "--insecure-skip-tls-verify --insecure-transport"
)
_HARMLESS = "--dial-timeout= --keepalive-time= --keepalive-timeout="
_ABSENT = (
    "-d|--discovery-srv --discovery-srv-name --insecure-discovery --max-request-bytes --max-recv-bytes "
    "--auth-jwt-token"
)
_ABSENT_COMMANDS = ("check", "completion", "diagnosis", "downgrade", "options")
_WITHOUT_ARGUMENTS = ("txn", "alarm", "auth", "user list", "role list")


class Subcommand(NamedTuple):
    """`absent`: the flags of the real one that are not simulated. `diagnostics`: those that only add output."""

    run: Callable[[EtcdctlContext], Awaitable[int]]
    summary: str
    flags: str = ""
    outputs: tuple[str, ...] = (*_JSON, "fields")
    absent: str = ""
    diagnostics: str = ""


COMMANDS: Mapping[str, Subcommand] = {
    "get": Subcommand(
        keys.get, "Gets the key or a range of keys",
        "--prefix --from-key --consistency= --count-only --keys-only --limit= --order= --print-value-only --rev= "
        "--sort-by=",
        absent="--max-create-rev --max-mod-rev --min-create-rev --min-mod-rev --stream",
    ),
    "put": Subcommand(
        keys.put, "Puts the given key into the store", "--ignore-lease --ignore-value --lease= --prev-kv",
    ),
    "del": Subcommand(
        keys.delete, "Removes the specified key or range of keys [key, range_end)", "--prefix --from-key --prev-kv",
        absent="--range",
    ),
    "watch": Subcommand(
        watch.watch, "Watches events stream on keys or prefixes", "--prefix --prev-kv --rev=",
        absent="-i|--interactive", diagnostics="--progress-notify",
    ),
    "txn": Subcommand(txns.txn, "Txn processes all the requests in one transaction", "-i|--interactive"),
    "compaction": Subcommand(keys.compaction, "Compacts the event history in etcd", "--physical", outputs=_ALL),
    "endpoint health": Subcommand(
        cluster.health, "Checks the healthiness of endpoints specified in `--endpoints` flag", "--cluster",
        outputs=_ALL,
    ),
    "endpoint status": Subcommand(
        cluster.status, "Prints out the status of endpoints specified in `--endpoints` flag", "--cluster", outputs=_ALL,
    ),
    "endpoint hashkv": Subcommand(
        maintenance.hashkv, "Prints the KV history hash for each endpoint in --endpoints", "--cluster --rev=",
        outputs=_ALL,
    ),
    "member list": Subcommand(members.list_all, "Lists all members in the cluster", "--consistency=", outputs=_ALL),
    "member add": Subcommand(members.add, "Adds a member into the cluster", "--peer-urls= --learner", outputs=_JSON),
    "member remove": Subcommand(members.remove, "Removes a member from the cluster", outputs=_JSON),
    "member update": Subcommand(members.update, "Updates a member in the cluster", "--peer-urls=", outputs=_JSON),
    "member promote": Subcommand(members.promote, "Promotes a non-voting member in the cluster", outputs=_JSON),
    "move-leader": Subcommand(
        members.move_leader, "Transfers leadership to another etcd cluster member.", outputs=("simple",),
    ),
    "alarm list": Subcommand(maintenance.alarms, "Lists all alarms"),
    "alarm disarm": Subcommand(maintenance.disarm, "Disarms all alarms"),
    "defrag": Subcommand(
        maintenance.defrag, "Defragments the storage of the etcd members with given endpoints", "--cluster",
        outputs=_ALL, absent="--data-dir",
    ),
    "lock": Subcommand(coordination.lock, "Acquires a named lock", "--ttl="),
    "elect": Subcommand(coordination.elect, "Observes and participates in leader election", "-l|--listen"),
    "make-mirror": Subcommand(
        mirror.make_mirror, "Makes a mirror at the destination etcd cluster",
        "--prefix= --dest-prefix= --no-dest-prefix --rev=", outputs=_ALL,
        absent="--dest-cacert --dest-cert --dest-key --dest-insecure-transport --dest-user "
        "--dest-password --max-txn-ops",
    ),
    "user add": Subcommand(auth.user_add, "Adds a new user", "--interactive[=] --new-user-password= --no-password"),
    "user delete": Subcommand(auth.user_delete, "Deletes a user"),
    "user get": Subcommand(auth.user_get, "Gets detailed information of a user", "--detail", outputs=_JSON),
    "user list": Subcommand(auth.user_list, "Lists all users", outputs=_JSON),
    "user passwd": Subcommand(auth.user_passwd, "Changes password of user", "--interactive[=]"),
    "user grant-role": Subcommand(auth.user_grant_role, "Grants a role to a user"),
    "user revoke-role": Subcommand(auth.user_revoke_role, "Revokes a role from a user"),
    "role add": Subcommand(auth.role_add, "Adds a new role"),
    "role delete": Subcommand(auth.role_delete, "Deletes a role"),
    "role get": Subcommand(auth.role_get, "Gets detailed information of a role", outputs=_JSON),
    "role list": Subcommand(auth.role_list, "Lists all roles"),
    "role grant-permission": Subcommand(auth.role_grant_permission, "Grants a key to a role", "--prefix --from-key"),
    "role revoke-permission": Subcommand(
        auth.role_revoke_permission, "Revokes a key from a role", "--prefix --from-key",
    ),
    "auth enable": Subcommand(auth.enable, "Enables authentication"),
    "auth disable": Subcommand(auth.disable, "Disables authentication"),
    "auth status": Subcommand(auth.status, "Returns authentication status", outputs=_JSON),
    "lease grant": Subcommand(leases.grant, "Creates leases"),
    "lease list": Subcommand(leases.list_all, "List all active leases"),
    "lease timetolive": Subcommand(leases.time_to_live, "Get lease information", "--keys"),
    "lease keep-alive": Subcommand(leases.keep_alive, "Keeps leases alive (renew)", "--once"),
    "lease revoke": Subcommand(leases.revoke, "Revokes leases"),
    "snapshot save": Subcommand(snapshots.save, "Stores an etcd node backend snapshot to a given file", outputs=_ALL),
    "snapshot status": Subcommand(
        snapshots.status, "[deprecated] Gets backend snapshot status of a given file", outputs=_ALL,
    ),
    "snapshot restore": Subcommand(
        snapshots.restore, "Restores an etcd member snapshot to an etcd directory", snapshots.RESTORE_FLAGS,
        outputs=_ALL, absent=snapshots.RESTORE_ABSENT,
    ),
}
_GROUPS = tuple(dict.fromkeys(name.partition(" ")[0] for name in COMMANDS if " " in name))


def syntax_of(name: str) -> GoSyntax:
    """The flags of a subcommand; for any other name, those that all have."""
    own = COMMANDS.get(name)
    flags, absent, diagnostics = (own.flags, own.absent, own.diagnostics) if own else ("", "", "")
    flags = flags or "--cluster" * (name == "endpoint")
    return GoSyntax(
        f"{_GLOBAL} {flags}", harmless=_HARMLESS, diagnostics=f"--debug {diagnostics}", absent=f"{_ABSENT} {absent}"
    )


async def etcdctl(
    invocation: Invocation, read_pem: ReadPem, environment: Mapping[str, str] | None = None,
    files: HostFiles | None = None,
) -> int:
    """`environment` may have flags, such as ETCDCTL_ENDPOINTS; files are in `files`, or on the disk of the host."""
    try:
        name, options = _read(list(invocation.arguments), environment or {})
    except UsageError as error:
        invocation.stderr(f"Error: {error}\nRun 'etcdctl --help' for usage.\nError: {error}\n")
        return 1
    if name not in COMMANDS or "help" in options:
        version = f"etcdctl version: {VERSION}\nAPI version: {API_VERSION}\n"
        invocation.stdout(version if name == "version" else _usage())
        return 0
    try:
        _check(name, options)
        options.report_diagnostics(invocation.stderr)
        host = invocation.process.host
        context = EtcdctlContext(
            invocation, options, endpoints_of(options, host.name), options.rest, files or HostFiles(host), read_pem,
            name,
        )
        try:
            await context.log_in()
            return await COMMANDS[name].run(context)
        finally:
            context.close()
    except UsageError as error:
        invocation.stderr(f"Error: {error}\n")
        return 128
    except CommandError as error:
        invocation.stderr(f"Error: {error}\n")
        return error.code
    except EtcdError as error:
        invocation.stderr(f"Error: {error_text(error)}\n")
        return 1


def _read(words: list[str], environment: Mapping[str, str]) -> tuple[str, ParsedOptions]:
    """The subcommand, whose words may be cut short while they are unambiguous, and its flags. Raises UsageError."""
    path: list[str] = []
    while not path or " ".join(path) in _GROUPS:
        word, words = syntax_of(" ".join(path)).command(words, switches=("--insecure-discovery",))
        if not word:
            break
        names = [name.split() for name in (*COMMANDS, *_ABSENT_COMMANDS, "help", "version")]
        known = {name[len(path)]: True for name in names if name[:len(path)] == path}
        fitting = [word] if word in known else [name for name in known if name.startswith(word)]
        if len(fitting) != 1:
            raise UsageError(f'unknown command "{" ".join([*path, word])}" for "etcdctl"')
        path += fitting
    name = " ".join(path)
    if name in _ABSENT_COMMANDS:
        raise UsageError(f'command "{name}" is not simulated')
    options, everywhere = syntax_of(name).read(["etcdctl", *words]), syntax_of("")
    variables = {f"ETCDCTL_{flag.upper().replace('-', '_')}": flag for flag in (*everywhere.names, "debug")}
    inherited = [f"--{flag}={environment[key]}" for key, flag in variables.items() if environment.get(key)]
    preset = everywhere.read(["etcdctl", *inherited])
    options.values, options.diagnostics = preset.values | options.values, preset.diagnostics | options.diagnostics
    for flag in _HARMLESS.split():
        duration_ns(options, flag.strip("-="), "1s")
    return name, options


def _check(name: str, options: ParsedOptions) -> None:
    """Refuses arguments and output formats that the subcommand would ignore. Raises UsageError, CommandError."""
    output = options.last("write-out", "simple")
    if options.rest and name.startswith(_WITHOUT_ARGUMENTS):
        raise UsageError(f"{name} command does not accept any arguments")
    if output not in (*_ALL, "protobuf"):
        raise CommandError(BAD_FEATURE, "unsupported output format")
    if output not in COMMANDS[name].outputs:
        why = "not supported as output format" if output == "table" else (
            f"is not simulated as an output format for {name}"
        )
        raise CommandError(BAD_FEATURE, f"{output} {why}")
    if "hex" in options and output in ("json", "fields"):
        raise CommandError(BAD_FEATURE, f"--hex is not simulated with the output format {output}")


def _usage() -> str:
    return (
        "NAME:\n\tetcdctl - A simple command line client for etcd3.\n\nUSAGE:\n\tetcdctl [flags]\n\n"
        f"VERSION:\n\t{VERSION}\n\nAPI VERSION:\n\t{API_VERSION}\n\n\nCOMMANDS:\n"
    ) + "".join(f"\t{name:<24}{COMMANDS[name].summary}\n" for name in sorted(COMMANDS))


def complete(words: list[str], current: str) -> list[str]:
    """Completions for the current word, given the words before it."""
    bare = [word for word in words if not word.startswith("-")]
    if current.startswith("-"):
        return syntax_of(" ".join(bare[:2 if bare and bare[0] in _GROUPS else 1])).completions(current)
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
