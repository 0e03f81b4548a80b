"""Resources and host ports of a Pod, read once for all Pods with the same containers.

Thousands of Pods come from one template, and each is read when it is added and again when it is bound.
"""

from __future__ import annotations

from functools import lru_cache
from typing import Any

import orjson

from orrery.kernel.kept_json import kept_json
from orrery.scheduler.pod_requirements.host_ports import HostPort, host_ports
from orrery.scheduler.pod_requirements.requests import NONZERO_DEFAULTS, Amounts, pod_requests

Written = tuple[tuple[str, int], ...]
Requirements = tuple[Amounts, Amounts, tuple[HostPort, ...], tuple[Written, Written]]
"""Requests; requests with defaults for missing ones; host ports; both requests again as tuples, which are equal for
equal requests. Shared: never change them."""

_PARTS = ("resources", "ports", "restartPolicy")


def requirements_of(spec: dict[str, Any]) -> Requirements:
    """The requirements of a Pod with that spec."""
    containers = [(each.get("resources"), each.get("ports"), None) for each in spec.get("containers") or ()]
    inits = spec.get("initContainers")
    first = [(each.get("resources"), each.get("ports"), each.get("restartPolicy")) for each in inits] if inits else ()
    try:
        written = kept_json((containers, first, spec.get("resources"), spec.get("overhead")))
    except TypeError:  # numbers beyond 64 bits
        return read_requirements(spec)
    return _requirements_of(written)


@lru_cache(maxsize=4096)
def _requirements_of(written: bytes) -> Requirements:
    containers, inits, resources, overhead = orjson.loads(written)
    return read_requirements({
        "containers": [dict(zip(_PARTS, each, strict=True)) for each in containers],
        "initContainers": [dict(zip(_PARTS, each, strict=True)) for each in inits],
        "resources": resources,
        "overhead": overhead,
    })


def read_requirements(spec: dict[str, Any]) -> Requirements:
    """Computes a Pod spec's requests and host ports, without the cache."""
    requests, nonzero = pod_requests(spec), pod_requests(spec, NONZERO_DEFAULTS)
    return requests, nonzero, host_ports(spec), (tuple(requests.items()), tuple(nonzero.items()))
