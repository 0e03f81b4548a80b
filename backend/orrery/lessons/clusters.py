"""The cluster that a step names."""

from typing import Any

import yaml

from orrery.cluster import EXAMPLES, ClusterConfig, parse
from orrery.cluster.load import API_VERSION

NAMED = ("default", "lecture")


def cluster_text(source: str | dict[str, Any]) -> str:
    """The cluster's file. `source`: one of NAMED, the keys of a Cluster, or the text itself."""
    if source == "lecture":
        return (EXAMPLES / "lecture.yaml").read_text(encoding="utf-8")
    if isinstance(source, str) and source != "default":
        return source
    keys = source if isinstance(source, dict) else {}
    return yaml.safe_dump({"apiVersion": API_VERSION, "kind": "Cluster", **keys}, sort_keys=False, allow_unicode=True)


def cluster_of(source: str | dict[str, Any]) -> ClusterConfig:
    """Raises ConfigError. The cluster can name no further files, and so no plugins."""
    return parse(cluster_text(source))
