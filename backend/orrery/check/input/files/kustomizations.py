"""Recognizes kustomizations, how they build on each other, and the commands that render them."""

import posixpath
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from orrery.check.input.files.file_types import has_manifest_suffix
from orrery.check.input.files.manifests import parsed_documents
from orrery.check.input.files.sources import (
    INTO_CHECK,
    FileVerdict,
    SourceText,
    UnusableInput,
    folder_of,
    path_in,
    shell_path,
    with_parents,
)
from orrery.check.phrases import few
from orrery.kernel import localized
from orrery.machinery.objects import dig

KUSTOMIZATION_FILES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
MOST_KUSTOMIZATIONS = 5_000
_LISTING_KEYS = ("apiVersion", "kind", "metadata", "resources", "bases", "sortOptions", "buildMetadata")
_RESOURCE_FIELDS = ("resources", "bases", "components")
_PLUGIN_FIELDS = ("transformers", "generators", "validators")  # files or folders
_FILE_FIELDS = (
    "patches", "patches.path", "patchesStrategicMerge", "patchesJson6902.path", "replacements.path", "configurations",
    "crds", "openapi.path", "helmCharts.valuesFile", "helmCharts.additionalValuesFiles",
    *(f"{kind}Generator.{key}" for kind in ("configMap", "secret") for key in ("files", "envs", "env")),
)


@dataclass(frozen=True, slots=True)
class KustomizationFile:
    """A kustomization and the paths that it refers to. `inputs` are its patches, generator files and the like."""

    source: SourceText
    resources: tuple[str, ...]
    inputs: tuple[str, ...]
    charts: tuple[str, ...]
    only_lists: bool
    is_component: bool
    loads_from_outside: bool


@dataclass(slots=True)
class KustomizedFiles:
    """The verdicts on the `resources` of kustomizations that need rendering, and on all `others`: the kustomizations
    themselves, their inputs and their charts. `folders` has the folder of each kustomization that needs rendering.
    `overlaid` are the resources that an overlay in another folder builds on."""

    resources: dict[str, FileVerdict] = field(default_factory=dict)
    others: dict[str, FileVerdict] = field(default_factory=dict)
    folders: set[str] = field(default_factory=set)
    overlaid: set[str] = field(default_factory=set)


def read_kustomization(source: SourceText) -> KustomizationFile | None:
    """Returns the kustomization in a file, or None if the file is something else. Raises UnusableInput."""
    if posixpath.basename(source.name) not in KUSTOMIZATION_FILES or source.verdict:
        return None
    documents = parsed_documents(source)
    document = documents[0].document if documents else None
    if not isinstance(document, dict) or "spec" in document:  # Flux has a kind of the same name
        return None
    folder = folder_of(source.name)
    resources, plugins = _strings(document, *_RESOURCE_FIELDS), _strings(document, *_PLUGIN_FIELDS)
    files = [re.sub(r"^[^/=]*=", "", each) for each in _strings(document, *_FILE_FIELDS)]
    chart_home = dig(document, "helmGlobals", "chartHome", default="charts")
    charts = [
        f"{chart_home}/{name}"
        for name in _strings(document, "helmCharts.name", "helmChartInflationGenerator.chartName")
    ]
    loaded = [*files, *charts, *filter(has_manifest_suffix, resources + plugins)]
    return KustomizationFile(
        source,
        resources=tuple(path_in(folder, each) for each in resources),
        inputs=tuple(path_in(folder, each) for each in files + plugins),
        charts=tuple(path_in(folder, each) for each in charts),
        only_lists=all(key in _LISTING_KEYS for key, value in document.items() if value)
        and (document.get("resources") or []) == _strings(document, "resources"),
        is_component=document.get("kind") == "Component",
        loads_from_outside=any(posixpath.normpath(each).startswith(("../", "/")) for each in loaded),
    )


def _strings(document: Any, *paths: str) -> list[str]:
    """Returns the one-line strings at some dotted paths, which may lead through lists."""
    def below(value: Any, keys: list[str]) -> Iterator[str]:
        for each in value if isinstance(value, list) else [value]:
            if keys:
                yield from below(dig(each, keys[0]), keys[1:])
            elif isinstance(each, str) and each.isprintable():
                yield each

    return [each for path in paths for each in below(document, path.split("."))]


def kustomized_files(candidates: Iterable[SourceText], files: Mapping[str, SourceText]) -> KustomizedFiles:
    """Returns the verdicts on the kustomizations among the candidates and on the files that they use. Raises
    UnusableInput."""
    known = {folder_of(each.source.name): each for each in map(read_kustomization, candidates) if each}
    if len(known) > MOST_KUSTOMIZATIONS:
        raise UnusableInput(localized(
            "the input has more than {most} kustomizations; choose a smaller folder", most=MOST_KUSTOMIZATIONS,
        ))
    result = KustomizedFiles()
    leaves: dict[str, FileVerdict] = {}
    users: dict[str, list[str]] = {}  # the leaves that use each path
    # Plain lists come last, because they need rendering too if an overlay uses one of their files.
    for folder, parts in sorted(_leaves(known), key=lambda each: _is_plain_list(known[each[0]], files)):
        leaf = parts[0]
        if _is_plain_list(leaf, files) and not any(path in users for path in leaf.resources):
            leaves[leaf.source.name] = FileVerdict("checked", localized("it only lists files, which are read directly"))
            continue
        leaves[leaf.source.name] = _leaf_verdict(folder, parts)
        result.folders.update(folder_of(each.source.name) for each in parts)
        result.overlaid.update(path for each in parts[1:] for path in each.resources)
        used = (path for each in parts for path in (each.source.name, *each.resources, *each.inputs, *each.charts))
        for path in dict.fromkeys(used):
            users.setdefault(path, []).append(folder)
    resources = {path for each in known.values() for path in each.resources}
    charts = {path for each in known.values() for path in each.charts}
    for name in files if users else ():
        path = next((each for each in with_parents(name) if each in charts), name) if charts else name
        if path in users:
            (result.resources if name in resources else result.others)[name] = FileVerdict("not-checked", localized(
                "it has to be rendered as part of {overlays}", overlays=few(users[path]),
            ))
    result.others |= leaves
    return result


def _is_plain_list(kustomization: KustomizationFile, files: Mapping[str, SourceText]) -> bool:
    """Returns whether a kustomization does nothing but list manifests that are part of the input."""
    return kustomization.only_lists and all(
        path in files and has_manifest_suffix(path) for path in kustomization.resources
    )


def _leaves(known: Mapping[str, KustomizationFile]) -> Iterator[tuple[str, list[KustomizationFile]]]:
    """Yields the folder of each kustomization that nothing builds on, with that kustomization and all of its bases.
    A cycle has no such kustomization, so one of its members stands for it."""
    bases = {
        folder: [path for path in (*each.resources, *each.inputs) if path in known] for folder, each in known.items()
    }
    used = {path for paths in bases.values() for path in paths}
    covered: set[str] = set()
    for folder in sorted(known, key=lambda each: (each in used, not bases[each])):
        if folder in covered or known[folder].source.is_context:
            continue
        reached, waiting = {}, [folder]
        while waiting:
            if (path := waiting.pop()) not in reached:
                reached[path] = known[path]
                waiting += bases[path]
        covered.update(reached)
        yield folder, [*reached.values()]


def _leaf_verdict(folder: str, parts: list[KustomizationFile]) -> FileVerdict:
    """Returns the verdict on the first of `parts`, with a command that has the options needed by any of them."""
    if any(folder in each.resources for each in parts):
        return FileVerdict("not-checked", localized(
            "this kustomization includes itself, directly or through a base, so it cannot be rendered",
        ), folder)
    if parts[0].is_component:
        return FileVerdict("not-checked", localized(
            "it is a Kustomize component that no kustomization in the input uses",
        ), folder)
    options = " --enable-helm" if any(each.charts for each in parts) else ""
    options += " --load-restrictor LoadRestrictionsNone" if any(each.loads_from_outside for each in parts) else ""
    return FileVerdict("not-checked", localized(
        "it is a kustomization, which has to be rendered first",
    ), folder, f"kubectl kustomize {shell_path(folder)}{options} {INTO_CHECK}")
