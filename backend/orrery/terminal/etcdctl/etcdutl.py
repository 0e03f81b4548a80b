"""etcdutl, for the files of stopped members."""

from __future__ import annotations

from orrery.etcd.version import API_VERSION, VERSION
from orrery.terminal.command import Invocation
from orrery.terminal.etcdctl.snapshots import RESTORE_ABSENT, RESTORE_FLAGS, make_data_directory, show_status
from orrery.terminal.go_flags import GoSyntax
from orrery.terminal.host_files import HostFiles
from orrery.userland.options import UsageError

SYNTAX = GoSyntax("-w|--write-out=")
RESTORE = GoSyntax(RESTORE_FLAGS, harmless="-w|--write-out=", absent=RESTORE_ABSENT)
_ABSENT_COMMANDS = ("completion", "defrag", "hash", "hashkv", "iterate-bucket", "list-bucket", "migrate")
_USAGE = """Usage:
  etcdutl [command]

Available Commands:
  help        Help about any command
  snapshot    Manages etcd node snapshots
  version     Prints the version of etcdutl

Flags:
  -h, --help               help for etcdutl
  -w, --write-out string   set the output format (fields, json, protobuf, simple, table) (default "simple")

Use "etcdutl [command] --help" for more information about a command.
"""
_SNAPSHOT_USAGE = """Usage:
  etcdutl snapshot [command]

Available Commands:
  restore     Restores an etcd member snapshot to an etcd directory
  status      Gets backend snapshot status of a given file

Flags:
  -h, --help   help for snapshot

Global Flags:
  -w, --write-out string   set the output format (fields, json, protobuf, simple, table) (default "simple")

Use "etcdutl snapshot [command] --help" for more information about a command.
"""


async def etcdutl(invocation: Invocation, files: HostFiles) -> int:
    try:
        if (name := SYNTAX.command(invocation.arguments)[0]) in _ABSENT_COMMANDS:
            raise UsageError(f'command "{name}" is not simulated')
        options = (RESTORE if "restore" in invocation.arguments else SYNTAX).read(["etcdutl", *invocation.arguments])
    except UsageError as error:
        invocation.stderr(f"Error: {error}\n{_USAGE}\nError: {error}\n")
        return 1
    words = options.rest[:1] if "help" in options else options.rest
    match words[:2]:
        case ["snapshot", "status"]:
            return show_status(invocation, files, words[2:], options.last("write-out", "simple"))
        case ["snapshot", "restore"]:
            if "data-dir" not in options:
                lacking = 'Error: required flag(s) "data-dir" not set\n'
                invocation.stderr(f"{lacking}{_SNAPSHOT_USAGE}\n{lacking}")
                return 1
            return await make_data_directory(invocation, files, words[2:], options)
        case ["snapshot", *_]:
            invocation.stdout(_SNAPSHOT_USAGE)
        case ["version", *_]:
            invocation.stdout(f"etcdutl version: {VERSION}\nAPI version: {API_VERSION}\n")
        case [] | ["help", *_]:
            invocation.stdout(_USAGE)
        case [name, *_]:
            unknown = f'Error: unknown command "{name}" for "etcdutl"\n'
            invocation.stderr(f"{unknown}Run 'etcdutl --help' for usage.\n{unknown}")
            return 1
    return 0


def complete(words: list[str], current: str) -> list[str]:
    """Completions for the current word; none for file names."""
    if current.startswith("-"):
        return (RESTORE if "restore" in words else SYNTAX).completions(current)
    bare = [word for word in words if not word.startswith("-")]
    names = ["snapshot", "version"] if not bare else ["restore", "status"] if bare == ["snapshot"] else []
    return [name for name in names if name.startswith(current)]
