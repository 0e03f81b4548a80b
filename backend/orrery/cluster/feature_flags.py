"""The flags ``feature-gates`` and ``runtime-config``, from kubeadm's extraArgs."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.apiserver.subresources.pod_streams import SPLIT_STREAMS_GATE
from orrery.cluster.document import Field
from orrery.machinery.policies.admission_manifests import GATE as MANIFESTS_GATE
from orrery.machinery.resources import OPTIONAL, Resource
from orrery.machinery.workloads.tolerations import COMPARISON_GATE
from orrery.machinery.writing.gated_fields import BETA, GATES

_KNOWN = GATES | {COMPARISON_GATE, SPLIT_STREAMS_GATE}
_GROUPS = {"AllAlpha": _KNOWN - BETA, "AllBeta": BETA}


def feature_flags(arguments: Mapping[str, Field], before: frozenset[str]) -> frozenset[str]:
    """The gates that are on. Those that change nothing here are ignored. Raises ConfigError."""
    found = arguments.get("feature-gates")
    if found is None:
        return before
    given = _switches(found)
    enabled = {gate for group, gates in _GROUPS.items() if given.get(group) for gate in gates}
    return frozenset(gate for gate in _KNOWN if given.get(gate, gate in enabled))


def other_gates(arguments: Mapping[str, Field]) -> list[str]:
    """The gates that are named and change nothing here. Raises ConfigError."""
    found = arguments.get("feature-gates")
    return [gate for gate in (_switches(found) if found else ()) if gate not in (*_KNOWN, *_GROUPS, MANIFESTS_GATE)]


def gates_in(flag: str | None) -> frozenset[str]:
    """The gates that the value of a component's ``--feature-gates`` turns on. Raises ConfigError."""
    return feature_flags({"feature-gates": Field(flag, 0, "--feature-gates")} if flag else {}, frozenset())


def stays_on(arguments: Mapping[str, Field], gate: str) -> bool:
    """Whether a beta gate that is on by default is on with these flags. Raises ConfigError."""
    found = arguments.get("feature-gates")
    given = {} if found is None else _switches(found)
    return given.get(gate, given.get("AllBeta", True))


def runtime_config(arguments: Mapping[str, Field], before: frozenset[str]) -> frozenset[str]:
    """The API versions that are off by default and on here. Raises ConfigError."""
    found = arguments.get("runtime-config")
    if found is None:
        return before
    given = _switches(found, "true")
    return frozenset(
        kind.api_version for kind in OPTIONAL if next((given[key] for key in _keys(kind) if key in given), False)
    )


def _keys(kind: Resource) -> tuple[str, ...]:
    """What can turn a kind on, the most specific first."""
    stage = "alpha" if "alpha" in kind.version else "beta"
    return f"{kind.api_version}/{kind.plural}", kind.api_version, f"api/{stage}", "api/all"


def _switches(field: Field, default: str = "") -> dict[str, bool]:
    """Parses ``NAME=true,OTHER=false``."""
    given: dict[str, bool] = {}
    for item in filter(None, (part.strip() for part in field.text().split(","))):
        name, _, value = item.partition("=")
        value = (value or default).lower()
        if value not in ("true", "false"):
            raise field.error(f"{item!r} must be set to true or false; for example, write {name or 'GATE'}=true")
        given[name] = value == "true"
    return given
