"""Recognizes Helm charts, the files that belong to them, and the commands that render them."""

import posixpath
import re
import shlex
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any

from orrery.check.input.files.sources import (
    INTO_CHECK,
    FileVerdict,
    SourceText,
    folder_of,
    path_in,
    shell_path,
    with_parents,
)
from orrery.kernel import localized
from orrery.machinery.encoding.documents import DocumentError, locate_documents
from orrery.machinery.objects import dig

CHART_FILE = "Chart.yaml"
_CHART_PART = re.compile(r"templates|charts|crds|files|ci|(Chart|requirements)\.(yaml|lock)|.*values.*\.(ya?ml|json)")
_REPOSITORY = re.compile(r"(https?://)(?:[^/]*@)?(\w[\w.:/~%+-]*)")  # leaves out credentials and the query


def chart_folders(sources: Iterable[SourceText]) -> dict[str, str]:
    """Returns the folder of each chart by the chart's name, leaving out names that several charts share."""
    names = {
        folder_of(each.name): str(_field(each, "name")) for each in sources
        if posixpath.basename(each.name) == CHART_FILE
    }
    counts = Counter(names.values())
    return {name: folder for folder, name in names.items() if counts[name] == 1}


def chart_verdicts(files: Mapping[str, SourceText]) -> dict[str, FileVerdict]:
    """Returns the verdict on each file that belongs to a chart. A subchart belongs to its parent."""
    folders = {folder_of(name) for name in files if posixpath.basename(name) == CHART_FILE}
    members: dict[str, list[str]] = {}
    for name in files if folders else ():
        for path in with_parents(name):
            if folder_of(path) in folders and _CHART_PART.fullmatch(posixpath.basename(path)):
                members.setdefault(folder_of(path), []).append(name)
                break
    verdicts: dict[str, FileVerdict] = {}
    for folder, names in members.items():
        chart_file = path_in(folder, CHART_FILE)
        if _field(files.get(chart_file), "type") == "library":
            verdicts |= dict.fromkeys(names, FileVerdict("irrelevant", localized(
                "it belongs to a library chart, which creates no objects of its own",
            )))
            continue
        verdicts |= dict.fromkeys(names, FileVerdict("not-checked", localized(
            "it belongs to the Helm chart {chart}", chart=folder,
        )))
        steps = [*_download_steps(folder, names, files), f"helm template {shell_path(folder)} {INTO_CHECK}"]
        verdicts[chart_file] = FileVerdict("not-checked", localized(
            "it is a Helm chart, which has to be rendered first",
        ), folder, " && ".join(steps))
    return verdicts


def _download_steps(folder: str, members: list[str], files: Mapping[str, SourceText]) -> list[str]:
    """Returns the commands that fetch a chart's dependencies, unless its `charts` folder already has them all."""
    lists = (_field(files.get(path_in(folder, name)), "dependencies") for name in (CHART_FILE, "requirements.yaml"))
    dependencies = [each for listed in lists if isinstance(listed, list) for each in listed]
    prefix = f"{path_in(folder, 'charts')}/"
    present = {
        re.sub(r"/.*|-v?\d+\.\d+[^/]*\.tgz$", "", name.removeprefix(prefix))
        for name in members if name.startswith(prefix)
    }
    if all(str(dig(each, "name")) in present for each in dependencies):
        return []
    # With a lock file, Helm only downloads from repositories that have been added.
    urls = filter(None, (_REPOSITORY.match(str(dig(each, "repository"))) for each in dependencies))
    repositories = {re.sub(r"\W+", "-", url[2]).strip("-"): url[1] + url[2].rstrip("/") for url in urls}
    added = [shlex.join(["helm", "repo", "add", name, url]) for name, url in repositories.items()]
    return [*added, f"helm dependency build {shell_path(folder)}"]


def _field(source: SourceText | None, key: str) -> Any:
    """Returns a top-level field of a file, or None if the file is missing or invalid."""
    try:
        documents = locate_documents(source.text, repeats=True) if source else []
    except DocumentError:
        return None
    return dig(documents[0].document, key) if documents else None
