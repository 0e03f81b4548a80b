"""The objects of the add-ons, by name, such as ``coredns``; and the examples that their documentation uses."""

from __future__ import annotations

import re
from collections.abc import Mapping
from copy import deepcopy
from functools import lru_cache
from pathlib import Path
from typing import Any

import yaml

FOLDER = Path(__file__).parent
METRICS_SERVER_URL = "https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml"
_PUBLISHED = {
    re.compile(r"https://github\.com/kubernetes-sigs/metrics-server/releases/.*/components\.yaml"): "metrics-server",
    re.compile(r"https://(kubernetes|k8s)\.io/examples/application/php-apache\.yaml"): "php-apache",
    re.compile(r"https://(kubernetes|k8s)\.io/examples/admin/dns/dnsutils\.yaml"): "dnsutils",
    re.compile(r"https://raw\.githubusercontent\.com/kubernetes/ingress-nginx/.*/deploy\.yaml"): "ingress-nginx",
    re.compile(r"https://github\.com/kubernetes-sigs/gateway-api/releases/.*/standard-install\.yaml"): "gateway-api",
}
"""By the addresses at which their projects publish them."""


def documents(name: str, values: Mapping[str, str] | None = None) -> list[dict[str, Any]]:
    """The objects of an add-on, in the order of their creation. ``values`` replace words in the file."""
    text = manifest_text(name)
    for word, value in (values or {}).items():
        text = text.replace(word, value)
    return deepcopy(_parsed(text))


def published(url: str) -> str | None:
    """The text of a published manifest; None if this address is unknown."""
    text = next((manifest_text(name) for pattern, name in _PUBLISHED.items() if pattern.fullmatch(url)), None)
    if text is not None and url.endswith("/provider/baremetal/deploy.yaml"):
        return text.replace("type: LoadBalancer", "type: NodePort")
    return text


@lru_cache(maxsize=16)
def manifest_text(name: str) -> str:
    return (FOLDER / f"{name}.yaml").read_text(encoding="utf-8")


@lru_cache(maxsize=16)  # each API server asks, and a browser has only the slow parser
def _parsed(text: str) -> list[dict[str, Any]]:
    return [*yaml.load_all(text, _Loader)]


_Loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
