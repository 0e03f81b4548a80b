"""The schedulers' ``KubeSchedulerConfiguration``: inline in the cluster's file, as a document next to it, or in a file
of its own.

It is written to each scheduler's host, as with kubeadm's ``scheduler.extraArgs`` and ``config``.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from orrery.cluster.config import ClusterConfig
from orrery.cluster.document import ConfigError, Field, read_documents
from orrery.cluster.named_files import NamedFiles
from orrery.machinery.encoding.documents import DocumentError, read_document
from orrery.machinery.encoding.text import NotText, mentioned_path, read_text
from orrery.scheduler.config import SchedulerConfig
from orrery.scheduler.configuration import API_VERSION, KIND, ConfigurationError, enabling, parse_configuration
from orrery.scheduler.custom.loading import PluginError, PluginFile, keep, plugins_of
from orrery.scheduler.release import release_of

CONFIG_PATH = "/etc/kubernetes/scheduler-config.yaml"
Files = Sequence[PluginFile]
_ELECTION = {
    "leader-elect": "leaderElect",
    "leader-elect-lease-duration": "leaseDuration",
    "leader-elect-renew-deadline": "renewDeadline",
    "leader-elect-retry-period": "retryPeriod",
    "leader-elect-resource-name": "resourceName",
    "leader-elect-resource-namespace": "resourceNamespace",
}

__all__ = [
    "API_VERSION", "CONFIG_PATH", "KIND", "checked_document", "named_file", "of_cluster", "scheduler_config",
    "with_config_file", "with_flags", "with_plugins",
]


def of_cluster(found: Field, config: ClusterConfig, base: Path | None) -> ClusterConfig:
    """``scheduler`` of a Cluster document: a KubeSchedulerConfiguration, the name of a file with one, or
    ``{configuration: FILE, plugins: [{file: my_plugin.py}]}``."""
    written, listed = found, None
    if isinstance(found.value, dict) and "kind" not in found.value and {"configuration", "plugins"} & {*found.value}:
        inner, listed = found.get("configuration"), found.get("plugins")
        found.done()
        files = tuple(_plugin_file(each, base) for each in (listed.list() if listed is not None else ()))
        config = with_plugins(config, files)
        if inner is None:
            return config
        written = inner
    if config.scheduler is not None and listed is None:
        raise found.error(f"the file also contains a separate {KIND}; keep one of them")
    files = config.scheduler_plugins
    document = named_file(written, base, files) if isinstance(written.value, str) else checked_document(written, files)
    return config.replace(scheduler=enabling(document, plugins_of(files)))


def with_plugins(config: ClusterConfig, files: Files) -> ClusterConfig:
    """Add plugin files; plugins that no profile mentions are enabled in the first one. Raises PluginError."""
    if not files:
        return config
    every = tuple(dict.fromkeys((*config.scheduler_plugins, *files)))
    return config.replace(scheduler=enabling(config.scheduler, plugins_of(every)), scheduler_plugins=every)


def _plugin_file(found: Field, base: Path | None) -> PluginFile:
    file = found.need("file", "file: my_plugin.py")
    found.done()
    if base is None:
        raise file.error("files cannot be read here; pass it with --scheduler-plugin")
    path = mentioned_path(base, file.text())
    try:
        return keep(path.name, read_text(path))
    except (OSError, NotText) as error:
        reason = error.strerror if isinstance(error, OSError) else error
        raise file.error(f"{path} cannot be read: {reason}; use a path relative to this file's folder") from None
    except PluginError as error:
        raise file.error(str(error)) from None


def checked_document(found: Field, files: Files = ()) -> dict[str, Any]:
    """The document as plain values. Raises ConfigError with the line, the field and how to fix it."""
    plain = found.plain()
    try:
        parse_configuration(plain, plugins=plugins_of(files))
    except ConfigurationError as error:
        raise found.below(error.path).error(error.problem) from None
    return dict(plain)


def named_file(found: Field, base: Path | None, files: Files = ()) -> dict[str, Any]:
    """The document in a file, whose name is relative to the file that mentions it."""
    if base is None:
        raise found.error(f"files cannot be read here; write the {KIND} inline")
    path = mentioned_path(base, found.text())
    try:
        documents = read_documents(read_text(path))
    except OSError as error:
        raise found.error(
            f"{path} cannot be read: {error.strerror}; use a path relative to this file's folder"
        ) from None
    except (NotText, ConfigError) as error:
        raise found.error(f"in {path}: {error}") from None
    if len(documents) != 1:
        raise found.error(f"{path} contains {len(documents)} documents; keep one {KIND} in it")
    try:
        return checked_document(documents[0], files)
    except ConfigError as error:
        raise found.error(f"in {path}: {error}") from None


def with_config_file(flag: Field | None, config: ClusterConfig, base: Path | None) -> ClusterConfig:
    """Apply kubeadm's flag ``config``: a path on the control planes, whose content must be available here."""
    if flag is None or config.scheduler is not None:
        return config
    name = Path(flag.text()).name
    if base is None or not (base / name).is_file():
        raise flag.error(
            f"{flag.value} was not provided; add the {KIND} to this file as a separate document, or put {name} beside "
            f"it"
        )
    return config.replace(scheduler=named_file(Field(name, flag.line, flag.path), base))


def with_flags(config: ClusterConfig, flags: Mapping[str, Field]) -> ClusterConfig:
    """Apply kubeadm's flags for leader election, which override the configuration."""
    return config.replace(scheduler=_with_election(config.scheduler, flags, config.scheduler_plugins))


def _with_election(
    before: Mapping[str, Any] | None, flags: Mapping[str, Field], files: Files
) -> Mapping[str, Any] | None:
    given = {name: flags[flag] for flag, name in _ELECTION.items() if flag in flags}
    if not given:
        return before
    document: dict[str, Any] = {**(before or {"apiVersion": API_VERSION, "kind": KIND})}
    election = dict(document.get("leaderElection") or {})
    for name, flag in given.items():
        election[name] = flag.text() == "true" if flag.text() in ("true", "false") else flag.text()
    document["leaderElection"] = election
    try:
        parse_configuration(document, plugins=plugins_of(files))
    except ConfigurationError as error:
        name = error.path.rpartition(".")[2]
        raise given.get(name, next(iter(given.values()))).error(error.problem) from None
    return document


def scheduler_config(flags: Mapping[str, Field], named: NamedFiles, version: str, files: Files) -> SchedulerConfig:
    """The configuration of a scheduler of Kubernetes ``version`` that starts with these flags. Raises ConfigError."""
    file, document, read = flags.get("config"), None, SchedulerConfig()
    if file is not None:
        try:
            found = read_document(named.text(file).encode(errors="replace"))
            document = found if isinstance(found, Mapping) else {}
            read = parse_configuration(document, plugins=plugins_of(files))
        except (DocumentError, ConfigurationError) as error:
            raise ConfigError(f"{file.text()}: {error}") from None
    election = {flag: flags[flag] for flag in _ELECTION if flag in flags}
    if "leader-elect" in election and election["leader-elect"].text() == str(read.leader_elect).lower():
        del election["leader-elect"]
    if election:
        read = parse_configuration(_with_election(document, election, files) or {}, plugins=plugins_of(files))
    return replace(read, version=version, release=release_of(version))
