"""snapshot save, status and restore, for etcdctl and etcdutl."""

from __future__ import annotations

from dataclasses import dataclass

import orjson

from orrery.etcd.backup import data_directory, database_file, snapshot_file
from orrery.etcd.backup.data_directory import InitialCluster
from orrery.etcd.backup.snapshot_file import SnapshotError
from orrery.etcd.errors import EtcdError
from orrery.kernel import SECOND, Host
from orrery.machinery.portable import utc_time
from orrery.terminal.command import Invocation
from orrery.terminal.etcdctl.context import EtcdctlContext, error_text
from orrery.terminal.etcdctl.printing import as_json, size, table
from orrery.terminal.host_files import HostFiles
from orrery.userland.options import ParsedOptions, UsageError

ERROR, INTERRUPTED, BAD_ARGUMENTS = 1, 5, 128
DEPRECATED = "Deprecated: Use `etcdutl snapshot {}` instead.\n\n"
RESTORE_FLAGS = (
    "--data-dir= --initial-advertise-peer-urls= --initial-cluster= --initial-cluster-token= --name= --skip-hash-check "
    "--bump-revision= --mark-compacted"
)
RESTORE_ABSENT = "--wal-dir --initial-memory-map-size"


async def save(context: EtcdctlContext) -> int:
    """Save the database of one member. It is written to a temporary file first, so that the file is never
    incomplete."""
    if len(context.arguments) != 1:
        raise UsageError("snapshot save expects one argument")
    path, stderr = context.arguments[0], context.invocation.stderr
    endpoints = [endpoint.text for endpoint in context.endpoints]
    if len(endpoints) != 1:
        stderr(f"Error: snapshot must be requested to one selected node, not multiple [{' '.join(endpoints)}]\n")
        return INTERRUPTED
    log = _ToolLog(context.invocation)
    files, part = context.files, f"{path}.part"
    context.flow("request", f"etcdctl snapshot save {path}", context.endpoints[0].address.host)
    begin_ns = context.invocation.process.now_ns
    try:
        await files.write(part, b"")
        log.line("snapshot/v3_snapshot.go:68", "created temporary db file", path=part)
        log.line("snapshot/v3_snapshot.go:76", "fetching snapshot", endpoint=endpoints[0])
        file = await context.client().snapshot(context.endpoints[0].address)
        if not snapshot_file.has_sum(file):
            stderr(f"Error: sha256 checksum not found [bytes: {len(file)}]\n")
            return INTERRUPTED
        await files.write(part, file)
        got = {"size": size(len(file)), "took": _ago(context.invocation.process.now_ns - begin_ns)}
        log.line("snapshot/v3_snapshot.go:91", "fetched snapshot", endpoint=endpoints[0], **got)
        await files.write(path, file)
        log.line("snapshot/v3_snapshot.go:100", "saved", path=path)
    except OSError as error:
        stderr(f"Error: could not open {part} (open {part}: {error})\n")
        return INTERRUPTED
    except EtcdError as error:
        stderr(f"Error: {error_text(error)}\n")
        return INTERRUPTED
    finally:
        files.delete(part)
    context.print(f"Snapshot saved at {path}")
    return 0


async def status(context: EtcdctlContext) -> int:
    context.invocation.stderr(DEPRECATED.format("status"))
    return show_status(context.invocation, context.files, context.arguments, context.output)


async def restore(context: EtcdctlContext) -> int:
    context.invocation.stderr(DEPRECATED.format("restore"))
    return await make_data_directory(context.invocation, context.files, context.arguments, context.options)


def _database(files: HostFiles, path: str) -> bytes | None:
    """A snapshot, or a member's own file."""
    database_file.bring_up_to_date(files.host.disk, files.resolve(path))
    file = files.read(path)
    return None if file is None else database_file.as_bbolt(file)


def show_status(invocation: Invocation, files: HostFiles, arguments: list[str], output: str) -> int:
    """Print hash, revision, number of keys and size of a snapshot, after checking its pages."""
    if len(arguments) != 1:
        invocation.stderr("Error: snapshot status requires exactly one argument\n")
        return BAD_ARGUMENTS
    if output not in ("simple", "json", "table", "fields"):
        invocation.stderr(f"Error: {output} not supported as output format\n")
        return ERROR
    file = _database(files, arguments[0])
    if file is None:
        invocation.stderr(f"Error: stat {arguments[0]}: no such file or directory\n")
        return ERROR
    try:
        found = snapshot_file.status(file)
    except SnapshotError as error:
        invocation.stderr(f"Error: {error}\n")
        return ERROR
    cells = [f"{found.hash:x}", str(found.revision), str(found.total_key), size(found.total_size), found.version]
    numbers = {
        "hash": found.hash, "revision": found.revision, "totalKey": found.total_key, "totalSize": found.total_size,
        "version": found.version,
    }
    match output:
        case "json":
            invocation.stdout(as_json(numbers) + "\n")
        case "table":
            invocation.stdout(table(["hash", "revision", "total keys", "total size", "version"], [cells]) + "\n")
        case "fields":
            names = ("Hash", "Revision", "Keys", "Size", "Version")
            lines = [f'"{name}" : {number}\n' for name, number in zip(names, numbers.values(), strict=True)]
            invocation.stdout("".join(lines))
        case _:
            invocation.stdout(", ".join(cells) + "\n")
    return 0


async def make_data_directory(
    invocation: Invocation, files: HostFiles, arguments: list[str], options: ParsedOptions
) -> int:
    """Create the data directory of a new cluster from a snapshot."""
    if len(arguments) != 1:
        invocation.stderr("Error: snapshot restore requires exactly one argument\n")
        return BAD_ARGUMENTS
    name = options.last("name", "default")
    directory = options.last("data-dir") or f"{name}.etcd"
    log = _ToolLog(invocation, console=True)
    facts = {
        "path": arguments[0], "wal-dir": f"{directory}/member/wal", "data-dir": directory,
        "snap-dir": f"{directory}/member/snap",
    }
    try:
        cluster = InitialCluster.parse(
            options.last("initial-cluster", "default=http://localhost:2380"),
            options.last("initial-cluster-token", "etcd-cluster"),
        )
        urls = options.last("initial-advertise-peer-urls", "http://localhost:2380").split(",")
        member = cluster.member(name, urls)
        if files.below(directory):
            raise SnapshotError(f'data-dir "{directory}" not empty or could not be read')
        log.line("snapshot/v3_snapshot.go:251", "restoring snapshot", **facts)
        file = _database(files, arguments[0])
        if file is None:
            raise SnapshotError(f"open {arguments[0]}: no such file or directory")
        contents = snapshot_file.decode(snapshot_file.verify(file, skip_hash_check="skip-hash-check" in options))
        bump = options.number("bump-revision", 0)
        if (bump > 0) != ("mark-compacted" in options):
            raise SnapshotError("--mark-compacted required if --revision-bump")
        if bump > 0:
            contents = snapshot_file.bumped(contents, bump)
        path = files.resolve(directory)
        await data_directory.create(invocation.process, path, contents, cluster, member)
        log.line("membership/store.go:141", "Trimming membership information from the backend...")
        for each in cluster.members:
            log.line(
                "membership/cluster.go:421", "added member", **{
                    "cluster-id": f"{cluster.id:x}", "local-member-id": "0", "added-peer-id": f"{each.id:x}",
                    "added-peer-peer-urls": list(each.peer_urls),
                }
            )
    except SnapshotError as error:
        invocation.stderr(f"Error: {error}\n")
        return ERROR
    log.line("snapshot/v3_snapshot.go:272", "restored snapshot", **facts)
    if len(cluster.members) == 1 and (others := _running_peers(files.host)):
        invocation.stderr(
            f"[orrery] This directory is for a cluster with one member, but etcd also runs on {others} with the "
            f"current data. To replace that cluster, restore on every member, with --name and --initial-cluster.\n"
        )
    return 0


def _running_peers(host: Host) -> str:
    """The hosts of the other members of the host's etcd that run."""
    own = host.processes.get("etcd")
    names = own.group() if own is not None and own.group is not None else ()
    peers = (host.kernel.find_process(name) for name in names)
    return ", ".join(each.host.name for each in peers if each is not None and each is not own and each.alive)


@dataclass(slots=True)
class _ToolLog:
    """The log lines that the real tools write to standard error: etcdctl as JSON, etcdutl as text."""

    invocation: Invocation
    console: bool = False

    def line(self, caller: str, message: str, **facts: object) -> None:
        now_ns = self.invocation.process.host.wall_ns()
        if self.console:
            when = utc_time(now_ns // SECOND).strftime("%Y-%m-%dT%H:%M:%SZ")
            shown = orjson.dumps(facts).decode().replace('":', '": ').replace(',"', ', "') if facts else ""
            self.invocation.stderr("\t".join([when, "info", caller, message, *([shown] if shown else [])]) + "\n")
            return
        line = {"level": "info", "ts": now_ns / SECOND, "caller": caller, "msg": message} | facts
        self.invocation.stderr(as_json(line) + "\n")


def _ago(span_ns: int) -> str:
    seconds = span_ns // SECOND
    return "now" if seconds < 1 else "1 second ago" if seconds == 1 else f"{seconds} seconds ago"

