"""The cluster that a step names."""

from typing import Any

import yaml

from orrery.cluster import EXAMPLES, ClusterConfig, parse
from orrery.cluster.load import API_VERSION
from orrery.kernel import localized

_KEYS: dict[str, dict[str, Any]] = {"default": {}, "small": {"controlPlanes": 1, "workers": 2}}
NAMED = (*_KEYS, "lecture")
MAX_WORKERS = 20


def cluster_text(source: str | dict[str, Any]) -> str:
    """The cluster's file. `source`: one of NAMED, the keys of a Cluster, or the text itself."""
    if source == "lecture":
        return (EXAMPLES / "lecture.yaml").read_text(encoding="utf-8")
    if isinstance(source, str) and source not in _KEYS:
        return source
    keys = source if isinstance(source, dict) else _KEYS[source]
    return yaml.safe_dump({"apiVersion": API_VERSION, "kind": "Cluster", **keys}, sort_keys=False, allow_unicode=True)


def cluster_of(source: str | dict[str, Any]) -> ClusterConfig:
    """Parses a cluster, which can name no further files, and so no plugins. Raises ConfigError."""
    return parse(cluster_text(source))


def check_cluster(source: str | dict[str, Any]) -> None:
    if len(cluster_of(source).workers) > MAX_WORKERS:
        raise ValueError(localized("a lesson's cluster can have at most {most} workers", most=MAX_WORKERS))
