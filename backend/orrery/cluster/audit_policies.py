"""Kubernetes' audit ``Policy``: a document in the cluster's file, or a file that ``audit-policy-file`` names."""

from __future__ import annotations

from orrery.apiserver.audit.policy import LEVELS, STAGES, AuditedResources, AuditPolicy, AuditRule
from orrery.cluster.document import ConfigError, Field, read_documents
from orrery.cluster.named_files import NamedFiles

API_VERSION = "audit.k8s.io/v1"
KIND = "Policy"


def policy_file(flag: Field, files: NamedFiles) -> AuditPolicy:
    """The policy in the file that the flag names. Raises ConfigError."""
    text = files.text(flag)
    try:
        documents = read_documents(text)
        if len(documents) == 1:
            return audit_policy(documents[0])
    except ConfigError as error:
        raise flag.error(f"in {flag.value}, {error}") from None
    raise flag.error(f"{flag.value} must contain one {KIND}")


def audit_policy(document: Field) -> AuditPolicy:
    """The policy in a document. Raises ConfigError with the position and how to fix it."""
    document.need("apiVersion", API_VERSION).choice(API_VERSION)
    document.need("kind", KIND).choice(KIND)
    document.get("metadata")
    unmanaged = _omits_managed_fields(document, False)
    omitted, rules = _stages(document), document.need("rules", "[{level: Metadata}]")
    document.done()
    if not rules.list():
        raise rules.error("is empty; for example, write [{level: Metadata}]")
    return AuditPolicy(tuple(_rule(item, unmanaged) for item in rules.list()), omitted)


def _rule(item: Field, unmanaged: bool) -> AuditRule:
    level = item.need("level", "Metadata").choice(*LEVELS)
    resources = item.get("resources")
    rule = AuditRule(
        level, _texts(item, "users"), _texts(item, "userGroups"), _texts(item, "verbs"),
        tuple(map(_resources, resources.list())) if resources is not None else (), _texts(item, "namespaces"),
        _texts(item, "nonResourceURLs"), _stages(item), _omits_managed_fields(item, unmanaged),
    )
    item.done()
    if rule.paths and (rule.resources or rule.namespaces):
        raise item.error("can cover resources or nonResourceURLs, but not both; write two rules")
    for path in rule.paths:
        if path != "*" and (not path.startswith("/") or "*" in path[:-1]):
            raise item.error(f"{path!r} must begin with / and may have * only at its end; for example, write /healthz*")
    return rule


def _omits_managed_fields(item: Field, default: bool) -> bool:
    found = item.get("omitManagedFields")
    return found.flag() if found is not None else default


def _resources(item: Field) -> AuditedResources:
    group = item.get("group")
    found = AuditedResources(
        group.text() if group is not None else "", _texts(item, "resources"), _texts(item, "resourceNames")
    )
    item.done()
    if found.names and not found.resources:
        raise item.error("has resourceNames without resources; for example, add resources: [configmaps]")
    return found


def _stages(item: Field) -> tuple[str, ...]:
    found = item.get("omitStages")
    return tuple(each.choice(*STAGES) for each in found.list()) if found is not None else ()


def _texts(item: Field, name: str) -> tuple[str, ...]:
    found = item.get(name)
    return tuple(each.text() for each in found.list()) if found is not None else ()
