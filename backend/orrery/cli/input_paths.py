"""Reads the files, folders and standard input that are passed to a check. `check.input.files` judges their contents."""

import os
import sys
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice
from pathlib import Path

from orrery.check.input.files import file_types
from orrery.check.input.files.charts import CHART_FILE
from orrery.check.input.files.cluster_dumps import LOGS_START, is_dump_history
from orrery.check.input.files.helm_output import is_helm_output
from orrery.check.input.files.kustomizations import KUSTOMIZATION_FILES, MOST_KUSTOMIZATIONS, read_kustomization
from orrery.check.input.files.sources import STDIN_NAME, FileVerdict, SourceText, UnusableInput, path_in, shell_path
from orrery.machinery.encoding import text

STANDARD_INPUT = "-"
MOST_BYTES = 512 << 20  # of all files together
MOST_SEARCHED_FOLDERS = 20_000  # for the chart that Helm's output came from


def read_paths(paths: Sequence[str]) -> list[SourceText]:
    """Returns every file in the paths, followed by the kustomizations and charts that they refer to. Raises
    UnusableInput."""
    listed = _listed(paths)
    names = {each.name for each in listed.values()}
    sources, bytes_left, files_left = [], MOST_BYTES, file_types.MOST_FILES
    for path, entry in listed.items():
        is_skipped = entry.verdict or (entry.is_found and is_dump_history(entry.name, names))
        source = entry if is_skipped else _with_text(path, entry, bytes_left)
        if len(listed) > 1 and not (source.is_found or source.verdict or source.text.strip()):
            # A failed `helm template` leaves such an input. Alone, it is refused for having nothing to check.
            source = source._replace(verdict=FileVerdict("not-checked", "it is empty", source.name))
        sources.append(source)
        bytes_left -= len(source.text)
        files_left -= bool(source.text)
        if files_left < 0:
            raise UnusableInput(f"the input has more than {file_types.MOST_FILES} manifests; choose a smaller folder")
    return [*sources, *_outside_bases(sources), *(_local_charts() if any(map(is_helm_output, sources)) else ())]


def _listed(paths: Sequence[str]) -> dict[str, SourceText]:
    """Returns the files by their absolute paths, still without their texts."""
    roots = [Path(path).resolve() for path in paths if os.path.isdir(path)]
    listed: dict[str, SourceText] = {}
    for path in paths:
        if path == STANDARD_INPUT:
            listed[path] = SourceText(STDIN_NAME, "")
        elif not os.path.isdir(path):
            listed[os.path.abspath(_shown(path))] = SourceText(_shown(path), "")
        else:
            for entry in _entries_below(_shown(path), roots):
                listed.setdefault(os.path.abspath(entry.name), entry)
                if len(listed) > file_types.MOST_PATHS:
                    raise UnusableInput(f"{path} has more than {file_types.MOST_PATHS} files; choose a smaller folder")
    return listed


def _shown(path: str) -> str:
    """Returns a path relative to the working directory if it is inside it, as CI systems expect."""
    if os.path.realpath(path) != os.path.realpath(os.path.normpath(path)):  # ".." after a symbolic link
        path = os.path.realpath(path)
    try:
        relative = os.path.relpath(path or ".")
    except ValueError:  # it is on another drive
        relative = path
    return Path(os.path.normpath(path) if relative.startswith("..") else relative).as_posix()


def _entries_below(root: str, roots: Sequence[Path]) -> Iterator[SourceText]:
    """Yields each file below a folder, and each folder that is not opened. `roots` are all folders of the input."""
    errors: list[OSError] = []
    for current, folders, names in os.walk(root, onerror=errors.append):
        folder = Path(current).as_posix()
        yield from (SourceText(path_in(folder, name), "", is_found=True) for name in sorted(names))
        for name in sorted(folders):
            path = path_in(folder, name)
            if file_types.TOOL_FOLDER.match(name):
                yield SourceText(f"{path}/", "", is_found=True)
            elif os.path.islink(path):
                yield SourceText(path, "", is_found=True, verdict=_link_verdict(path, roots))
        folders[:] = sorted(name for name in folders if not file_types.TOOL_FOLDER.match(name))
    for error in errors:
        yield _unreadable(SourceText(Path(error.filename).as_posix(), "", is_found=error.filename != root), error)


def _link_verdict(path: str, roots: Sequence[Path]) -> FileVerdict:
    target = Path(path).resolve()
    if any(
        target.is_relative_to(root) and not any(map(file_types.TOOL_FOLDER.match, target.relative_to(root).parts))
        for root in roots
    ):
        return FileVerdict("irrelevant", "it links to a folder that is already part of the input")
    reason = "it links to a folder outside the input"
    return FileVerdict("not-checked", reason, path, f"orrery check {shell_path(path)}")


def _unreadable(entry: SourceText, error: OSError) -> SourceText:
    """Returns an entry marked as not checked. Raises UnusableInput if it was passed by name."""
    if not entry.is_found:
        raise UnusableInput(f"{entry.name} cannot be read: {error.strerror}")
    return entry._replace(verdict=FileVerdict("not-checked", f"it cannot be read ({error.strerror})", entry.name))


def _with_text(path: str, entry: SourceText, most_bytes: int) -> SourceText:
    """Returns an entry with its text, if the check needs it. Raises UnusableInput."""
    try:
        data = _read_bytes(path, most_bytes + 1) if not entry.is_found or _is_needed(entry.name) else b""
    except OSError as error:
        return _unreadable(entry, error)
    if len(data) > most_bytes:
        raise UnusableInput(f"the input is larger than {MOST_BYTES >> 20} MiB; check one part at a time")
    try:
        return entry._replace(text=text.decoded(data))
    except text.NotText as error:
        lossy = entry._replace(text=data.decode(errors="replace"))
        is_manifest = not entry.is_found or file_types.looks_like_manifest(lossy.text)
        if is_manifest and LOGS_START not in lossy.text and not file_types.verdict_by_type(lossy):
            raise UnusableInput(f"{entry.name}: {error}") from None
        return lossy


def _is_needed(name: str) -> bool:
    """Returns whether a file that was found in a folder has to be read in full. Raises OSError."""
    is_always_read = file_types.ALWAYS_READ.search(name) is not None
    if not (is_always_read or file_types.MAYBE_READ.search(name)) or not os.stat(name).st_size:  # 0 for a pipe too
        return False
    head = _read_bytes(name, file_types.HEAD_BYTES).replace(b"\0", b"")  # UTF-16 pads ASCII with zero bytes
    return is_always_read or file_types.KUBERNETES_HINT.search(head.decode("latin-1")) is not None


def _read_bytes(path: str, count: int) -> bytes:
    if path != STANDARD_INPUT:
        with open(path, "rb") as file:
            return file.read(min(count, os.fstat(file.fileno()).st_size) if os.path.isfile(path) else count)
    if sys.stdin is None or sys.stdin.isatty():
        raise UnusableInput("'-' means standard input, but nothing was piped in")
    return sys.stdin.buffer.read(count)


def _outside_bases(sources: Sequence[SourceText]) -> list[SourceText]:
    """Returns the kustomizations outside the input that it builds on, since they affect the command to render it."""
    seen, waiting = {each.name for each in sources}, list(sources)
    bases: list[SourceText] = []
    while waiting and len(bases) <= MOST_KUSTOMIZATIONS:
        source = waiting.pop()
        try:
            kustomization = read_kustomization(source)
        except UnusableInput:
            continue  # reported later, if the file is part of the input
        if kustomization is not None:
            bases += [source] if source.is_context else []
            for name in (path_in(path, file) for path in kustomization.resources for file in KUSTOMIZATION_FILES):
                waiting += [] if name in seen else _context(name)
                seen.add(name)
    return bases


def _local_charts() -> list[SourceText]:
    """Returns each Chart.yaml below the working directory, or none if there are too many folders to search."""
    walk, charts = os.walk("."), []
    for folder, folders, names in islice(walk, MOST_SEARCHED_FOLDERS):
        folders[:] = [name for name in folders if not file_types.TOOL_FOLDER.match(name)]
        if CHART_FILE in names:
            charts += _context(Path(folder, CHART_FILE).as_posix())
    return [] if next(walk, None) else charts


def _context(name: str) -> list[SourceText]:
    """Returns a list with the given file from outside the input, or an empty list if it cannot be read."""
    with suppress(OSError, text.NotText):
        if os.path.isfile(name):
            return [SourceText(name, text.read_text(Path(name), file_types.HEAD_BYTES), is_found=True, is_context=True)]
    return []
