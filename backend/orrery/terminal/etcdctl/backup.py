"""etcd-backup: regular snapshots and every revision between them, so that any revision can be restored.

etcd itself only saves whole snapshots. This tool adds the revisions between them with a watch of all keys, like any
client of the simulated members; its files are on the disk of its host.

    etcd-backup run    [--dir D] [--endpoints E] [--every 60s]   until it is interrupted
    etcd-backup list   [--dir D]
    etcd-backup build  [--dir D] [--revision N | --time T] FILE  a snapshot of that point, for etcdutl snapshot restore
"""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import UTC, datetime
from itertools import groupby

from orrery.cluster import pki
from orrery.etcd import errors
from orrery.etcd.backup import archive, snapshot_file
from orrery.etcd.backup.archive import ArchiveError
from orrery.etcd.backup.snapshot_file import SnapshotError
from orrery.etcd.client import Client
from orrery.etcd.disk.schema import StoredLease
from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.kv import FROM_KEY
from orrery.etcd.requests.watch import WatchEvent, WatchResponse
from orrery.kernel import MILLISECOND, SECOND, sleep
from orrery.machinery.digits import is_decimal
from orrery.terminal.command import Invocation
from orrery.terminal.etcdctl.context import PASSING, EtcdEndpoint, endpoints_of, error_text
from orrery.terminal.go_flags import duration_ns
from orrery.terminal.host_files import HostFiles
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError

DIRECTORY = "/var/backups/etcd"
AGAIN_NS = 500 * MILLISECOND
VERBS = {
    "run": OptionSyntax("--dir= --endpoints= --every="), "list": OptionSyntax("--dir="),
    "build": OptionSyntax("--dir= --revision= --time="),
}
USAGE = (__doc__ or "").partition("\n\n")[2].partition("\n\n")[2]


async def etcd_backup(invocation: Invocation, files: HostFiles) -> int:
    try:
        verb = "".join(invocation.arguments[:1])
        if not verb or {"-h", "--help"} & {*invocation.arguments}:
            invocation.stdout(USAGE)
            return 0
        if verb not in VERBS:
            raise UsageError(f'unknown command "{verb}"')
        options = VERBS[verb].read(invocation.arguments)
        if verb == "build":
            return await _build(invocation, files, options)
        options.at_most(0)
        return await _run(invocation, files, options) if verb == "run" else _list(invocation, files, options)
    except (UsageError, ArchiveError, SnapshotError, OSError) as error:
        invocation.stderr(f"Error: {error}\n")
        return 1
    except EtcdError as error:
        invocation.stderr(f"Error: {error_text(error)}\n")
        return 1


def complete(words: list[str], current: str) -> list[str]:
    if words and words[0] in VERBS and current.startswith("-"):
        return VERBS[words[0]].completions(current)
    return [verb for verb in VERBS if verb.startswith(current)] if not words else []


# ------------------------------------------------------------------------------------------------------ run


@dataclass(slots=True)
class _Run:
    """A running backup."""

    invocation: Invocation
    files: HostFiles
    directory: str
    client: Client
    endpoint: EtcdEndpoint
    every_ns: int
    revision: int = 0  # the last archived revision
    due_ns: int = 0
    # the checksum of each archive that is being written, by its first revision
    crcs: dict[int, int] = field(default_factory=dict)
    leases: dict[int, bool] = field(default_factory=dict)

    async def snapshot(self) -> None:
        file = await self.client.snapshot(self.endpoint.address)
        contents = snapshot_file.decode(snapshot_file.verify(file))
        if not self.revision:
            self.check(contents.revision)
        path = f"{self.directory}/snapshot-{contents.revision}.db"
        # from an earlier run: start it again
        self.files.delete(f"{self.directory}/archive-{contents.revision + 1}.log")
        await self.files.put(path, file)
        self.leases |= {lease.id: True for lease in contents.leases}
        self.crcs[contents.revision + 1] = 0
        self.due_ns = self.invocation.process.now_ns + self.every_ns
        self.revision = self.revision or contents.revision
        self.invocation.stdout(f"saved {path}: revision {contents.revision}\n")

    def check(self, revision: int) -> None:
        """Refuse a directory with later revisions than the cluster has: they belong to another cluster."""
        snapshots, archives = _files(self.files, self.directory)
        known = max([*snapshots, *(number - 1 for number in archives)], default=0)
        if archives:
            read_back = archive.read(self.files.read(archives[max(archives)]) or b"")
            known = max([known, *(record.revision for record in read_back.records[-1:])])
        if known > revision:
            what = f"{self.directory} extends to revision {known}, but the cluster is at {revision}"
            raise ArchiveError(f"{what}: this is a different history")

    async def follow(self) -> None:
        """Archive what a watch reports, until its member is gone."""
        stream = await self.client.watch(
            b"\0", FROM_KEY, start_revision=self.revision + 1, prev_kv=False, require_leader=False
        )
        try:
            while True:
                response = await stream.next()
                if response.compact_revision:
                    raise errors.compacted()
                await self.take(response)
                if self.invocation.process.now_ns >= self.due_ns:
                    await self.snapshot()
        finally:
            stream.close()

    async def take(self, response: WatchResponse) -> None:
        for revision, events in groupby(response.events, key=lambda event: event.kv.mod_revision):
            if revision <= self.revision:
                continue
            known = list(events)
            first = max(number for number in self.crcs if number <= revision)
            record = archive.archived(
                known, self.invocation.process.host.wall_ns(), await self.new_leases(known), revision=revision
            )
            data, self.crcs[first] = archive.pack(record, self.crcs[first])
            await self.files.append(f"{self.directory}/archive-{first}.log", data)
            self.revision = revision
            for number in [number for number in self.crcs if number < first]:
                del self.crcs[number]

    async def new_leases(self, events: list[WatchEvent]) -> list[StoredLease]:
        """The time to live of leases that appear for the first time with these keys."""
        found: list[StoredLease] = []
        for lease in dict.fromkeys(event.kv.lease for event in events if event.kv.lease):
            if lease not in self.leases:
                lease_status = await self.client.lease_time_to_live(lease)
                self.leases[lease] = True
                if lease_status.granted_s > 0:
                    found.append(StoredLease(lease, lease_status.granted_s))
        return found


async def _run(invocation: Invocation, files: HostFiles, options: ParsedOptions) -> int:
    endpoints = endpoints_of(options, invocation.process.host.name)
    certificate = pki.terminal_certificate(invocation.process.kernel)
    client = Client(invocation.process, [endpoint.address for endpoint in endpoints], certificate=certificate)
    directory = options.last("dir", DIRECTORY)
    run = _Run(invocation, files, directory, client, endpoints[0], duration_ns(options, "every", "60s"))
    invocation.process.start_flow(kind="other", title="etcd-backup run", subject="etcd")
    try:
        await run.snapshot()
        while True:
            try:
                await run.follow()
            except EtcdError as error:
                if error.code == errors.OUT_OF_RANGE:  # compacted before it was archived: start again
                    invocation.stderr(f"revisions after {run.revision} were compacted before they were archived\n")
                    run.revision, run.crcs = 0, {}
                    await run.snapshot()
                    continue
                if error.code not in PASSING:
                    raise
                await sleep(AGAIN_NS)
    finally:
        client.close()
        invocation.stdout(f"archived up to revision {run.revision}\n")


# ------------------------------------------------------------------------------------------------------ list, build


def _files(files: HostFiles, directory: str) -> tuple[dict[int, str], dict[int, str]]:
    """Snapshots by their revisions and archives by their first revisions, both ascending."""
    snapshots: dict[int, str] = {}
    archives: dict[int, str] = {}
    for path in files.below(directory):
        name = path.rpartition("/")[2]
        for prefix, suffix, found in (("snapshot-", ".db", snapshots), ("archive-", ".log", archives)):
            number = name.removeprefix(prefix).removesuffix(suffix)
            if name == f"{prefix}{number}{suffix}" and is_decimal(number):
                found[int(number)] = path
    return dict(sorted(snapshots.items())), dict(sorted(archives.items()))


def _list(invocation: Invocation, files: HostFiles, options: ParsedOptions) -> int:
    snapshots, archives = _files(files, options.last("dir", DIRECTORY))
    for revision, path in snapshots.items():
        size_bytes = len(files.read(path) or b"")
        invocation.stdout(f"{path}  revision {revision}  {size_bytes} bytes\n")
    for path in archives.values():
        found = archive.read(files.read(path) or b"")
        torn = "  (the last record is torn)" if found.torn else ""
        if found.records:
            first, last = found.records[0], found.records[-1]
            when = f"{archive.clock(first.time_ns)} to {archive.clock(last.time_ns)}"
            invocation.stdout(f"{path}  revisions {first.revision} to {last.revision}  {when}{torn}\n")
    return 0


async def _build(invocation: Invocation, files: HostFiles, options: ParsedOptions) -> int:
    """Build a snapshot from the newest one before that point and the archive after it."""
    if len(options.rest) != 1:
        raise UsageError("etcd-backup build needs one argument: the file to write")
    if "revision" in options and "time" in options:
        raise UsageError("--revision and --time are mutually exclusive")
    to_revision, to_time_ns = options.number("revision", 0), _time(options.last("time"))
    directory = options.last("dir", DIRECTORY)
    snapshots, archives = _files(files, directory)
    if not snapshots:
        raise ArchiveError(f"there is no snapshot in {directory}")
    found = [archive.read(files.read(path) or b"") for path in archives.values()]
    records = [record for each in found for record in each.records]
    if to_time_ns:
        to_revision = archive.revision_at(records, to_time_ns)
    elif not to_revision and found and found[-1].torn:
        path, whole = archives[max(archives)], max([*snapshots, *(record.revision for record in records[-1:])])
        raise ArchiveError(f"the last record of {path} is torn: --revision {whole} is the last complete one")
    fitting = [revision for revision in snapshots if not to_revision or revision <= to_revision]
    if not fitting:
        raise ArchiveError(f"there is no snapshot at or before revision {to_revision}")
    path = snapshots[fitting[-1]]
    contents = snapshot_file.decode(snapshot_file.verify(files.read(path) or b""))
    built = archive.roll_forward(contents, records, to_revision=to_revision)
    await files.write(options.rest[0], snapshot_file.sign(snapshot_file.encode(built)))
    count = built.revision - contents.revision
    invocation.stdout(f"{options.rest[0]}: revision {built.revision}, from {path} and {count} revisions after it\n")
    return 0


def _time(text: str) -> int:
    """A time such as 2026-01-01T00:00:07.5Z, in unix nanoseconds; 0 for an empty text."""
    if not text:
        return 0
    try:
        moment = datetime.fromisoformat(text)
    except ValueError:
        raise UsageError(f"{text!r} is not a time such as 2026-01-01T00:00:07Z") from None
    moment = moment if moment.tzinfo else moment.replace(tzinfo=UTC)
    whole = int(moment.timestamp())
    return whole * SECOND + moment.microsecond * 1000
