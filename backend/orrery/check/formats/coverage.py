"""Counts and phrases that describe how much of the input was checked."""

from collections import Counter
from collections.abc import Iterable, Sequence

from orrery.check.input.places import CoverageEntry, UncheckedPart
from orrery.check.phrases import KIND_TITLES, few
from orrery.check.report import CheckReport
from orrery.kernel import localized

PARTLY_CHECKED = "partly-checked"
_STATUS_PHRASES = {
    "checked": localized("{count} checked", count=0),
    PARTLY_CHECKED: localized("{count} partly checked", count=0),
    "irrelevant": localized("{count} irrelevant", count=0),
    "not-checked": localized("{count} not checked", count=0),
}
_FAILURE_TITLES = {str(kind): title for kind, title in KIND_TITLES.items()}


def statuses_of(entries: Sequence[CoverageEntry], report: CheckReport) -> list[str]:
    """Returns the status of each entry. A checked entry that has an unchecked part is only partly checked."""
    with_gaps = {each.subject for each in report.unchecked}
    return [PARTLY_CHECKED if each.status == "checked" and each.subject in with_gaps else each.status
            for each in entries]


def coverage_counts(report: CheckReport) -> dict[str, dict[str, int]]:
    """Returns how many files and how many objects have each status."""
    files, objects = (Counter(statuses_of(entries, report)) for entries in (report.files, report.objects))
    return {
        "files": {status: files[status] for status in _STATUS_PHRASES},
        "objects": {status: objects[status] for status in _STATUS_PHRASES},
    }


def coverage_phrases(report: CheckReport) -> list[str]:
    """Returns one phrase that counts the files, one for the objects, and one for anything else that was left out."""
    counts, phrases = coverage_counts(report), list[str]()
    files, objects = (
        [_STATUS_PHRASES[status].filled({"count": count}) for status, count in counts[key].items() if count]
        for key in ("files", "objects")
    )
    if files:
        phrases.append(localized("files: {counts}", counts=files))
    if objects:
        phrases.append(localized("objects: {counts}", counts=objects))
    counted = {each.subject for each in (*report.files, *report.objects) if each.status != "irrelevant"}
    others = [
        each for each in report.unchecked
        if each.subject not in counted and not (each.about == "path" and counts["files"]["not-checked"])
    ]
    if others:
        names = few([*dict.fromkeys(part_names(others).values())], 1)
        phrases.append(localized("not checked: {names}", names=names))
    return phrases


def irrelevant_phrases(report: CheckReport) -> list[str]:
    """Returns up to two lines that summarize the files and objects that do not affect availability."""
    files = [each.subject for each in report.files if each.status == "irrelevant"]
    kinds = Counter(_split_key(each.subject)[1] for each in report.objects if each.status == "irrelevant")
    phrases: list[str] = []
    if files:
        phrases.append(localized("Files: {names}", names=few(files, 3)))
    if kinds:
        names = [f"{kind} ({count})" for kind, count in kinds.most_common()]
        phrases.append(localized("Objects by kind: {names}", names=few(names)))
    return phrases


def part_names(parts: Sequence[UncheckedPart]) -> dict[UncheckedPart, str]:
    """Returns a readable name for each part, such as "Deployment cart"."""
    names = object_names(each.subject for each in parts if each.about == "object" and each.subject.count("/") >= 2)
    return {
        each: each.subject if each.about == "path"
        else names.get(each.subject) or _FAILURE_TITLES.get(each.subject, each.subject)
        for each in parts
    }


def part_place(part: UncheckedPart) -> str:
    """Returns the file and line of an object. A path already names its place, and a failure has none."""
    return str(part.place) if part.about == "object" else ""


def object_names(keys: Iterable[str]) -> dict[str, str]:
    """Returns a readable name for each object or Service. Namespaces are included only if there are several."""
    split = {key: _split_key(key) for key in keys}
    has_several = len({namespace for namespace, _, _ in split.values() if namespace}) > 1
    return {
        key: (f"{kind} {namespace}/{name}" if has_several and namespace else f"{kind} {name}").strip()
        for key, (namespace, kind, name) in split.items()
    }


def _split_key(key: str) -> tuple[str, str, str]:
    """Splits "namespace/Kind/name". The key of a Service's row is "namespace/name", so its kind is empty."""
    namespace, _, rest = key.partition("/")
    kind, slash, name = rest.partition("/")
    return (namespace, kind, name) if slash else (namespace, "", rest)
