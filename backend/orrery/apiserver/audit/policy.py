"""Which requests the audit log contains, at which stages and how completely: the first rule that matches decides.

Source: Kubernetes, "Auditing" in its documentation; staging/src/k8s.io/apiserver/pkg/audit/policy.
"""

from __future__ import annotations

from dataclasses import dataclass

from orrery.apiserver.exchange import Exchange

NONE, METADATA, REQUEST, RESPONSE = LEVELS = ("None", "Metadata", "Request", "RequestResponse")
RECEIVED, STARTED, COMPLETE = "RequestReceived", "ResponseStarted", "ResponseComplete"
STAGES = (RECEIVED, STARTED, COMPLETE, "Panic")
READS = ("get", "list", "watch")


@dataclass(frozen=True, slots=True)
class AuditedResources:
    """``resources``: such as pods, pods/log, */scale; none means all of the group, which may be ``*``."""

    group: str = ""
    resources: tuple[str, ...] = ()
    names: tuple[str, ...] = ()

    def includes(self, exchange: Exchange) -> bool:
        info = exchange.info
        if self.group not in (info.group, "*") or (self.names and info.name not in self.names):
            return False
        wanted = (info.qualified, "*", f"*/{info.subresource}" if info.subresource else "", f"{info.plural}/*")
        return not self.resources or any(name in self.resources for name in wanted if name)


@dataclass(frozen=True, slots=True)
class AuditRule:
    """Empty fields match everything. ``paths`` may end in ``*``. With ``omits_managed_fields``, objects are logged
    without their ``managedFields``."""

    level: str
    users: tuple[str, ...] = ()
    groups: tuple[str, ...] = ()
    verbs: tuple[str, ...] = ()
    resources: tuple[AuditedResources, ...] = ()
    namespaces: tuple[str, ...] = ()
    paths: tuple[str, ...] = ()
    omitted: tuple[str, ...] = ()
    omits_managed_fields: bool = False

    def matches(self, exchange: Exchange) -> bool:
        info, user = exchange.info, exchange.sender or exchange.identity
        if self.users and user.name not in self.users:
            return False
        if self.groups and not any(group in self.groups for group in user.groups):
            return False
        if self.verbs and info.verb not in self.verbs:
            return False
        if not info.plural:
            if self.resources or self.namespaces:
                return False
            return not self.paths or any(
                info.path.startswith(path[:-1]) if path.endswith("*") else info.path == path for path in self.paths
            )
        if self.paths or (self.namespaces and info.namespace not in self.namespaces):
            return False
        return not self.resources or any(each.includes(exchange) for each in self.resources)


@dataclass(frozen=True, slots=True)
class AuditPolicy:
    """``omitted``: stages that are never logged."""

    rules: tuple[AuditRule, ...]
    omitted: tuple[str, ...] = ()

    @property
    def names_objects(self) -> bool:
        """Whether the level depends on the names of objects."""
        return any(each.names for rule in self.rules for each in rule.resources)

    def rule(self, exchange: Exchange, stage: str) -> AuditRule:
        """The rule that says how this stage of a request is logged."""
        if stage in self.omitted:
            return UNLOGGED
        rule = next((rule for rule in self.rules if rule.matches(exchange)), UNLOGGED)
        return UNLOGGED if stage in rule.omitted else rule


UNLOGGED = AuditRule(NONE)
_COMPONENTS = ("system:kube-controller-manager", "system:kube-proxy", "system:kube-scheduler", "system:apiserver")
USUAL = AuditPolicy((
    AuditRule(NONE, paths=("/healthz*", "/livez*", "/readyz*", "/version*", "/metrics*", "/openapi*")),
    AuditRule(NONE, resources=(
        AuditedResources("", ("events",)), AuditedResources("events.k8s.io"), AuditedResources("coordination.k8s.io"),
    )),
    AuditRule(NONE, users=_COMPONENTS, verbs=READS),
    AuditRule(NONE, groups=("system:nodes",), verbs=READS),
    AuditRule(METADATA, verbs=READS),
    AuditRule(REQUEST, resources=(AuditedResources("", ("pods", "pods/*")),)),
    AuditRule(METADATA),
), omitted=(RECEIVED,))
"""Without --audit-policy-file: writes to Pods with their body, everything else without. Health checks, leases, Events
and reads by the system's own components are left out."""
