"""The objects of a run as lists and trees at an instant, and the differences between their versions."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import yaml

from orrery.kernel import SECOND, Kernel
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.encoding.bodies import ObjectDumper
from orrery.machinery.objects import controller_of, is_deleting, labels_of, meta, owners_of, uid_of
from orrery.machinery.resources import EVENTS, RESOURCES, Resource
from orrery.machinery.serving import tables
from orrery.machinery.time import parse_time
from orrery.records.objects import KindView, ObjectRow, VersionView, WriterView
from orrery.run.dashboard.cells import wide_cells
from orrery.run.dashboard.health import health_of
from orrery.run.facts.objects.custom_kinds import label_of
from orrery.run.facts.objects.versions import UNKNOWN_WRITER, ObjectTimeline, ObjectVersions, StoredVersion
from orrery.terminal.kinds import summary

ROWS_KEPT = 20_000
DOCUMENTS_KEPT = 300
MAX_PATHS = 4
CELLS_LEFT_OUT = ("Name", "Age", "Last Seen", "First Seen")  # the page counts ages itself, as its clock moves


class _BlockDumper(ObjectDumper):
    """Writes text of several lines as a block, and quotes text that would be read as another type, as kubectl does."""


def _represent_text(dumper: Any, text: str) -> Any:
    if "\n" in text:
        return dumper.represent_scalar("tag:yaml.org,2002:str", text, style="|")
    is_text = text and dumper.resolve(yaml.ScalarNode, text, (True, False)) == "tag:yaml.org,2002:str"
    return dumper.represent_scalar("tag:yaml.org,2002:str", text, style=None if is_text else '"')


_BlockDumper.add_representer(str, _represent_text)


def as_yaml(document: Mapping[str, Any]) -> str:
    """As `kubectl get -o yaml` writes it: keys sorted."""
    text: str = yaml.dump(dict(document), Dumper=_BlockDumper, sort_keys=True, allow_unicode=True, width=1 << 20)
    return text


class Inventory:
    """Rows and documents of objects, cached by version."""

    def __init__(self, kernel: Kernel, history: ObjectVersions) -> None:
        self._kernel = kernel
        self.history = history
        self._rows = BoundedDict[tuple[str, int], ObjectRow](ROWS_KEPT)
        self._documents = BoundedDict[tuple[str, int], dict[str, Any]](DOCUMENTS_KEPT)

    def kinds(self) -> tuple[KindView, ...]:
        return tuple(
            KindView(
                resource=label_of(r), kind=r.kind, api_version=r.api_version, namespaced=r.namespaced,
                short=r.short_names[0] if r.short_names else "",
                columns=tuple(c.name for c in tables.columns(r) if c.priority == 0 and c.name not in CELLS_LEFT_OUT),
                wide_columns=tuple(c.name for c in tables.columns(r)),
            )
            for r in (*RESOURCES, *self.history.custom.all())
        )

    def find(self, name: str) -> Resource | None:
        """A kind by the name that the page uses."""
        return next((r for r in (*RESOURCES, *self.history.custom.all()) if label_of(r) == name), None)

    def rows(self, time_ns: int, resource: Resource | None = None) -> Iterator[ObjectRow]:
        for past, version in self.history.at(time_ns, resource):
            yield self.row(past, version)

    def events_about(self, row: ObjectRow, time_ns: int) -> Iterator[tuple[ObjectRow, dict[str, Any]]]:
        """The Kubernetes Events that name an object of this kind and name."""
        subject = f"{row.kind.lower()}/{row.name}"
        for past, version in self.history.at(time_ns, EVENTS):
            if subject in (event := self.row(past, version)).cells:
                yield event, self.document(past, version)

    def children(self, uid: str, time_ns: int, resource: Resource) -> Iterator[tuple[ObjectRow, dict[str, Any]]]:
        """The objects of one kind that an object owned at an instant."""
        for past, version in self.history.at(time_ns, resource):
            if self.row(past, version).owner_uid == uid:
                yield self.row(past, version), self.document(past, version)

    def all_of(self, resource: Resource, time_ns: int) -> Iterator[tuple[ObjectRow, dict[str, Any]]]:
        for past, version in self.history.at(time_ns, resource):
            yield self.row(past, version), self.document(past, version)

    def document(self, past: ObjectTimeline, version: StoredVersion) -> dict[str, Any]:
        key = (past.id, version.revision)
        found = self._documents.get(key)
        if found is None:
            found = self._documents[key] = self.history.document(past, version)
        return found

    def row(self, past: ObjectTimeline, version: StoredVersion) -> ObjectRow:
        key = (past.id, version.revision)
        found = self._rows.get(key)
        if found is None:
            found = self._rows[key] = self._make_row(past, version)
        return found

    def ns_of(self, timestamp: object) -> int:
        """A timestamp of an object as virtual time; 0 if it is older than the run."""
        try:
            return max(0, parse_time(str(timestamp)) - self._kernel.epoch_s * SECOND)
        except ValueError:
            return 0

    def now_s(self, time_ns: int) -> int:
        return self._kernel.epoch_s + time_ns // SECOND

    def _make_row(self, past: ObjectTimeline, version: StoredVersion) -> ObjectRow:
        document = self.document(past, version)
        resource = past.resource
        owner = controller_of(document) or next(iter(owners_of(document)), None)
        cells = resource.cells(document, self.now_s(version.time_ns))
        columns = tables.columns(resource)
        return ObjectRow(
            id=past.id, resource=label_of(resource), kind=resource.kind, namespace=past.namespace, name=past.name,
            uid=uid_of(document), revision=version.revision,
            created_ns=self.ns_of(meta(document).get("creationTimestamp")), changed_ns=version.time_ns,
            labels=labels_of(document), owner=f"{owner['kind']}/{owner['name']}" if owner else None,
            owner_uid=str(owner.get("uid", "")) if owner else None, summary=summary(resource, document),
            cells=tuple(
                str(cell).partition(" (")[0] if column.name == "Restarts" else str(cell)
                for column, cell in zip(columns, cells, strict=True)
                if column.priority == 0 and column.name not in CELLS_LEFT_OUT
            ),
            deleting=is_deleting(document), wide=wide_cells(resource, document, self._kernel.epoch_s),
            health=health_of(resource, document),
        )

    def versions(self, past: ObjectTimeline, before: int | None, limit: int) -> tuple[list[VersionView], bool]:
        """The versions, newest first, and whether there are older ones."""
        end = len(past.versions)
        while before is not None and end and past.versions[end - 1].revision >= before:
            end -= 1
        start = max(0, end - limit)
        found = [self._version(past, index) for index in range(end - 1, start - 1, -1)]
        return found, start > 0

    def _version(self, past: ObjectTimeline, index: int) -> VersionView:
        version = past.versions[index]
        document = self.history.document(past, version)
        paths: list[str] = []
        if version.verb == "updated" and index:
            paths = list(differences(self.history.document(past, past.versions[index - 1]), document))
        writer = version.writer
        return VersionView(
            revision=version.revision, t_ns=version.time_ns, verb=version.verb, uid=uid_of(document), flow=version.flow,
            event=version.event, changed=tuple(paths[:MAX_PATHS]), more=max(0, len(paths) - MAX_PATHS),
            writer=None if writer == UNKNOWN_WRITER else WriterView(
                user=writer.user, agent=writer.agent, component=writer.component, event=writer.event
            ),
        )


def differences(before: Any, after: Any, path: str = "") -> Iterator[str]:
    """The paths of the fields that differ, except the resourceVersion."""
    if isinstance(before, Mapping) and isinstance(after, Mapping):
        for key in dict.fromkeys((*before, *after)):
            inner = f"{path}.{key}" if path else str(key)
            if inner != "metadata.resourceVersion":
                yield from differences(before.get(key), after.get(key), inner)
    elif isinstance(before, list) and isinstance(after, list) and len(before) == len(after):
        for index, (one, other) in enumerate(zip(before, after, strict=True)):
            yield from differences(one, other, f"{path}{_place(one, other, index)}")
    elif before != after:
        yield path


def merge_edits(base: Any, live: Any, mine: Any, path: str = "") -> tuple[Any, list[tuple[str, Any]]]:
    """Merges two edits of ``base``: ``live`` is stored now, ``mine`` was typed. Returns ``mine`` with the changes that
    others made, and the conflicts: the path and the stored value of each field that both changed."""
    if live == base or mine == live:
        return mine, []
    if mine == base:
        return live, []
    if isinstance(base, Mapping) and isinstance(live, Mapping) and isinstance(mine, Mapping):
        merged: dict[str, Any] = {}
        clashes: list[tuple[str, Any]] = []
        for key in dict.fromkeys((*mine, *live)):
            inner = f"{path}.{key}" if path else str(key)
            value, found = merge_edits(base.get(key), live.get(key), mine.get(key), inner)
            clashes += found
            if value is not None:
                merged[key] = value
        return merged, clashes
    lists = isinstance(base, list) and isinstance(live, list) and isinstance(mine, list)
    if lists and len(base) == len(live) == len(mine):
        items = [
            merge_edits(*three, f"{path}{_place(three[0], three[2], index)}")
            for index, three in enumerate(zip(base, live, mine, strict=True))
        ]
        return [value for value, _ in items], [clash for _, found in items for clash in found]
    return mine, [(path, live)]


def _place(one: Any, other: Any, index: int) -> str:
    """[nginx] where both items are of one name or type, [0] otherwise."""
    for key in ("name", "type"):
        if isinstance(one, Mapping) and isinstance(other, Mapping) and one.get(key) == other.get(key) is not None:
            return f"[{one[key]}]"
    return f"[{index}]"


def matching(
    rows: Iterable[ObjectRow], *, resource: str = "", namespace: str = "", search: str = ""
) -> Iterator[ObjectRow]:
    """The rows of a kind and a namespace whose name, kind or labels hold every word of `search`."""
    words = search.lower().split()
    for row in rows:
        if resource and row.resource != resource or namespace and row.namespace != namespace:
            continue
        if words:
            text = " ".join((row.name, row.kind, row.resource, *(f"{k}={v}" for k, v in row.labels.items()))).lower()
            if not all(word in text for word in words):
                continue
        yield row
