"""Reads the objects in the input's files, and accounts for every file. The rules themselves are in `files`."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field

from orrery.check.input.files.charts import chart_folders, chart_verdicts
from orrery.check.input.files.cluster_dumps import HISTORY, is_dump_history
from orrery.check.input.files.file_types import verdict_by_type
from orrery.check.input.files.helm_output import is_helm_output, traced_to_templates
from orrery.check.input.files.kustomizations import KustomizedFiles, kustomized_files
from orrery.check.input.files.manifests import FileContents, GivenObject, ObjectOrigin, is_for_orrery, read_manifest
from orrery.check.input.files.sources import FileVerdict, SourceText, UnusableInput, folder_of, shell_path
from orrery.check.input.places import CoverageEntry, FilePlace, UncheckedPart
from orrery.kernel import localized

__all__ = ["GivenObject", "ObjectOrigin", "ObjectsRead", "SourceText", "UnusableInput", "read_texts"]

MOST_OBJECTS = 100_000
_TEMPLATE_LINES = localized(
    "Helm's output does not say which line of a template an object came from, so results point at line 1.",
)


@dataclass(slots=True)
class ObjectsRead:
    """The objects of an input. `kinds` has their kinds and those of empty lists. `files` has an entry for every
    file, and `unchecked` has one for each chart, kustomization or other file that could not be used."""

    objects: list[GivenObject] = field(default_factory=list)
    kinds: dict[str, None] = field(default_factory=dict)
    files: list[CoverageEntry] = field(default_factory=list)
    unchecked: list[UncheckedPart] = field(default_factory=list)
    assumptions: list[str] = field(default_factory=list)


def read_texts(texts: Iterable[SourceText]) -> ObjectsRead:
    """Returns the objects in some files, and what became of each file. Raises UnusableInput."""
    sources, reading = list(texts), ObjectsRead()
    charts = chart_folders(sources) if any(map(is_helm_output, sources)) else {}
    for source, (verdict, found, list_kinds) in _contents(sources):
        objects = traced_to_templates(source, found, charts) if is_helm_output(source) else found
        if any(each.origin.file != source.name for each in objects):
            reading.assumptions = [_TEMPLATE_LINES]
        reading.objects += objects
        reading.kinds |= dict.fromkeys([*list_kinds, *(each.document["kind"] for each in objects)])
        place = FilePlace(source.name, verdict.line)
        reading.files.append(CoverageEntry(source.name, verdict.status, verdict.reason, place))
        if verdict.listed_as:
            reading.unchecked.append(
                UncheckedPart(verdict.listed_as, verdict.reason, place, about="path", command=verdict.command)
            )
        if len(reading.objects) > MOST_OBJECTS:
            raise UnusableInput(localized(
                "the input has more than {most} objects; leave out Events or some namespaces", most=MOST_OBJECTS,
            ))
    return reading


def _contents(sources: Sequence[SourceText]) -> Iterator[tuple[SourceText, FileContents]]:
    """Yields each file of the input with its contents, as determined by the first rule that applies to it."""
    files = {each.name: each for each in sources if not each.is_context}
    in_charts = chart_verdicts(files)
    kustomized = kustomized_files((each for each in sources if each.name not in in_charts), files)
    for source in (each for each in sources if not each.is_context):
        if verdict := source.verdict or kustomized.others.get(source.name):
            yield source, FileContents(verdict)
        elif verdict := in_charts.get(source.name):
            yield source, _chart_contents(source, verdict)
        elif source.is_found and is_dump_history(source.name, files):
            yield source, FileContents(HISTORY)
        elif verdict := verdict_by_type(source):
            yield source, FileContents(kustomized.resources.get(source.name, verdict))
        else:
            yield source, _manifest_contents(source, kustomized)


def _chart_contents(source: SourceText, verdict: FileVerdict) -> FileContents:
    """Returns the contents of a chart's file, which has objects only if it is a plain manifest passed by name."""
    if not source.is_found and (contents := read_manifest(source._replace(is_found=True))).objects:
        return contents
    return FileContents(verdict)


def _manifest_contents(source: SourceText, kustomized: KustomizedFiles) -> FileContents:
    """Returns the contents of a YAML or JSON file, without the objects that a kustomization may change or omit."""
    contents = read_manifest(source)  # a syntax error stops the check even if it is in a base
    if not source.is_found and source.name not in kustomized.overlaid:
        return contents
    if verdict := kustomized.resources.get(source.name):
        return FileContents(verdict)
    if folder_of(source.name) in kustomized.folders and not all(is_for_orrery(obj) for obj, _ in contents.objects):
        return FileContents(FileVerdict("not-checked", localized(
            "the kustomization in its folder does not list it",
        ), source.name, f"orrery check {shell_path(source.name)}"))
    return contents
