"""Checks of single fields of a Pod's spec (``ValidatePodSpec``)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from orrery.machinery.encoding.internal_json import internal
from orrery.machinery.objects import Object
from orrery.machinery.validation import addresses, amounts, names, placement
from orrery.machinery.validation.causes import (
    by_rule,
    duplicate,
    forbidden,
    invalid,
    named,
    not_supported,
    required,
    too_long,
)
from orrery.machinery.wire import StatusCause

DNS_POLICIES = ("ClusterFirstWithHostNet", "ClusterFirst", "Default", "None")
PREEMPTION_POLICIES = ("PreemptLowerPriority", "Never")
PULL_POLICIES = ("Always", "IfNotPresent", "Never")
RESTART_POLICIES = ("Always", "OnFailure", "Never")
_HOSTNAME_LONGEST = 64
_MAX_SERVERS, _MAX_SEARCHES, _MAX_SEARCH = 3, 32, 2048


def single_fields(spec: Object, field: str) -> list[StatusCause]:
    """Names, numbers and short lists."""

    def name(of: str, rule: Any = names.subdomain) -> list[StatusCause]:
        return by_rule(f"{field}.{of}", spec[of], rule) if spec.get(of) else []

    causes, deadline = name("serviceAccountName") + name("nodeName"), spec.get("activeDeadlineSeconds")
    if deadline is not None and not 1 <= deadline < 2**31:
        detail = "must be between 1 and 2147483647, inclusive"
        causes.append(invalid(f"{field}.activeDeadlineSeconds", deadline, detail))
    causes += name("hostname", names.label) + name("subdomain", names.label)
    causes += placement.tolerations(spec.get("tolerations") or (), f"{field}.tolerations")
    causes += _host_aliases(spec, f"{field}.hostAliases")
    causes += name("priorityClassName")
    if spec.get("runtimeClassName") is not None:
        causes += by_rule(f"{field}.runtimeClassName", spec["runtimeClassName"], names.subdomain)
    causes += choice(spec.get("preemptionPolicy"), PREEMPTION_POLICIES, f"{field}.preemptionPolicy")
    return causes + amounts.resources({"limits": spec.get("overhead") or {}}, f"{field}.overhead")


def choice(value: str | None, allowed: Sequence[str], field: str) -> list[StatusCause]:
    """One of a few values; None is valid, an empty text is not."""
    if value is None or value in allowed:
        return []
    return [not_supported(field, value, allowed) if value else required(field)]


def policies(spec: Object, field: str) -> list[StatusCause]:
    """``restartPolicy`` and ``dnsPolicy``, which defaults set."""
    causes = choice(spec.get("restartPolicy") or "", RESTART_POLICIES, f"{field}.restartPolicy")
    return causes + choice(spec.get("dnsPolicy") or "", DNS_POLICIES, f"{field}.dnsPolicy")


def hostname_override(spec: Object, path: str) -> list[StatusCause]:
    name = spec.get("hostnameOverride")
    if name is None:
        return []
    causes = [
        forbidden(path, f"may not be specified when {other} is true")
        for other in ("setHostnameAsFQDN", "hostNetwork") if spec.get(other)
    ]
    if len(name) > _HOSTNAME_LONGEST:
        causes.append(too_long(path, _HOSTNAME_LONGEST))
    return causes + by_rule(path, name, names.subdomain)


def host_ports(spec: Object, field: str, *, of_pod: bool) -> list[StatusCause]:
    """On the host's network, a container's port is the node's."""
    causes = []
    for at, container in enumerate(spec.get("containers") or () if spec.get("hostNetwork") else ()):
        for index, port in enumerate(container.get("ports") or ()):
            host_port = port.get("hostPort") or 0
            if (of_pod or host_port) and host_port != (port.get("containerPort") or 0):
                detail = "must match `containerPort` when `hostNetwork` is true"
                causes.append(invalid(f"{field}[{at}].ports[{index}].hostPort", host_port, detail))
    return causes


def dns_config(spec: Object, field: str) -> list[StatusCause]:
    config = spec.get("dnsConfig")
    if spec.get("dnsPolicy") == "None":
        if config is None:
            return [required(field, "must provide `dnsConfig` when `dnsPolicy` is None")]
        if not config.get("nameservers"):
            detail = "must provide at least one DNS nameserver when `dnsPolicy` is None"
            return [required(f"{field}.nameservers", detail)]
    servers, searches = ((config or {}).get(name) or () for name in ("nameservers", "searches"))
    causes: list[StatusCause] = []
    if len(servers) > _MAX_SERVERS:
        causes.append(invalid(f"{field}.nameservers", servers, f"must not have more than {_MAX_SERVERS} nameservers"))
    for index, server in enumerate(servers):
        causes += by_rule(f"{field}.nameservers[{index}]", server, addresses.address)
    if len(searches) > _MAX_SEARCHES:
        causes.append(invalid(f"{field}.searches", searches, f"must not have more than {_MAX_SEARCHES} search paths"))
    if len(" ".join(searches)) > _MAX_SEARCH:
        detail = f"must not have more than {_MAX_SEARCH} characters (including spaces) in the search list"
        causes.append(invalid(f"{field}.searches", searches, detail))
    for index, search in enumerate(searches):
        if search != ".":
            causes += by_rule(f"{field}.searches[{index}]", search.removesuffix("."), names.search_domain)
    for index, option in enumerate((config or {}).get("options") or ()):
        if not option.get("name"):
            causes.append(required(f"{field}.options[{index}]", "must not be empty"))
    return causes


def _host_aliases(spec: Object, field: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    for index, alias in enumerate(spec.get("hostAliases") or ()):
        ip = str(alias.get("ip") or "")
        causes += by_rule(f"{field}[{index}].ip", ip, addresses.address)
        for at, name in enumerate(alias.get("hostnames") or ()):
            causes += by_rule(f"{field}[{index}].hostnames[{at}]", name, names.subdomain)
    return causes


def gates(spec: Object, field: str) -> list[StatusCause]:
    """Scheduling gates and readiness gates."""
    causes: list[StatusCause] = []
    for index, gate in enumerate(spec.get("readinessGates") or ()):
        kind = str(gate.get("conditionType") or "")
        causes += by_rule(f"{field}.readinessGates[{index}].conditionType", kind, names.qualified)
    taken: list[str] = []
    for index, gate in enumerate(spec.get("schedulingGates") or ()):
        name, path = str(gate.get("name") or ""), f"{field}.schedulingGates[{index}]"
        causes += by_rule(path, name, names.qualified)
        if name in taken:
            causes.append(duplicate(path, name))
        taken.append(name)
    return causes


def claims(spec: Object, field: str) -> list[StatusCause]:
    """Validates ``resourceClaims``."""
    causes: list[StatusCause] = []
    taken: list[str] = []
    sources = ("resourceClaimName", "resourceClaimTemplateName")
    for index, claim in enumerate(spec.get("resourceClaims") or ()):
        path, name = f"{field}[{index}]", str(claim.get("name") or "")
        if name and name in taken:
            causes.append(duplicate(f"{path}.name", name))
        else:
            causes += named(f"{path}.name", name, names.label)
        taken.append(name)
        given = [source for source in sources if claim.get(source) is not None]
        shown = internal(claim, "PodResourceClaim")
        if len(given) > 1:
            detail = "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified"
            causes.append(invalid(path, shown, detail))
        elif not given:
            detail = "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`"
            causes.append(invalid(path, shown, detail))
        causes += [cause for each in given for cause in by_rule(f"{path}.{each}", claim[each], names.subdomain)]
    return causes


def account_tokens(spec: Object) -> list[StatusCause]:
    """A token of a ServiceAccount needs one."""
    volumes: Sequence[Object] = () if spec.get("serviceAccountName") else spec.get("volumes") or ()
    return [
        forbidden(
            f"spec.volumes[{at}].projected.sources[{index}].serviceAccountToken",
            "must not be specified when serviceAccountName is not set",
        )
        for at, volume in enumerate(volumes)
        for index, source in enumerate((volume.get("projected") or {}).get("sources") or ())
        if source.get("serviceAccountToken") is not None
    ]
