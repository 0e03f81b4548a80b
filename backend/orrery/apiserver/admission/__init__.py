"""Admission: plugins that change a write, or refuse it, before it is stored.

Each plugin is one file with a ``AdmissionPlugin``, and one line in ``PLUGINS``, whose order is Kubernetes' own
(``pkg/kubeapiserver/options/plugins.go``). ``admit`` may change the object and runs first, for all plugins; then, after
validation, ``validate`` may only refuse. Both raise StatusError, 403 as a rule. Some are off unless
--enable-admission-plugins names them.
"""

from __future__ import annotations

from functools import cache

from orrery.apiserver.admission import (
    always_pull_images,
    certificates,
    claim_resize,
    default_ingress_class,
    default_storage_class,
    default_tolerations,
    deny_external_ips,
    event_rate_limit,
    extended_resource_toleration,
    hard_anti_affinity,
    image_policy,
    limit_ranger,
    mutating_policies,
    namespace_autoprovision,
    namespace_exists,
    namespace_lifecycle,
    node_restriction,
    owner_references,
    pod_node_selector,
    pod_resize,
    pod_security,
    pod_toleration_restriction,
    pod_topology_labels,
    policies,
    priority,
    resource_quota,
    runtime_class,
    service_account,
    storage_protection,
    taint_nodes,
    webhooks,
)
from orrery.apiserver.admission.plugin import CONNECT, CREATE, DELETE, UPDATE, AdmissionPlugin, PluginTools, Write

__all__ = ["CONNECT", "CREATE", "DELETE", "PLUGINS", "UPDATE", "AdmissionPlugin", "PluginTools", "Write", "mutating",
           "needed", "validating"]

PLUGINS: tuple[AdmissionPlugin, ...] = (
    namespace_autoprovision.PLUGIN,
    namespace_lifecycle.PLUGIN,
    namespace_exists.PLUGIN,
    hard_anti_affinity.PLUGIN,
    limit_ranger.PLUGIN,
    service_account.PLUGIN,
    node_restriction.PLUGIN,
    taint_nodes.PLUGIN,
    always_pull_images.PLUGIN,
    image_policy.PLUGIN,
    pod_security.PLUGIN,
    pod_node_selector.PLUGIN,
    priority.PLUGIN,
    default_tolerations.PLUGIN,
    pod_toleration_restriction.PLUGIN,
    event_rate_limit.PLUGIN,
    extended_resource_toleration.PLUGIN,
    default_storage_class.PLUGIN,
    storage_protection.PLUGIN,
    owner_references.PLUGIN,
    claim_resize.PLUGIN,
    runtime_class.PLUGIN,
    default_ingress_class.PLUGIN,
    certificates.APPROVAL,
    certificates.SIGNING,
    certificates.ATTESTATION,
    certificates.SUBJECT_RESTRICTION,
    deny_external_ips.PLUGIN,
    pod_topology_labels.PLUGIN,
    pod_resize.PLUGIN,
    mutating_policies.PLUGIN,
    webhooks.MUTATING,
    policies.PLUGIN,
    webhooks.VALIDATING,
    resource_quota.PLUGIN,  # last, so that nothing else refuses what it has charged
)


def mutating(write: Write) -> tuple[AdmissionPlugin, ...]:
    """The plugins that may change this write."""
    config = write.tools.config
    return _chosen(write.operation, write.exchange.info.admitted, config.enabled, config.disabled)[0]


def validating(write: Write) -> tuple[AdmissionPlugin, ...]:
    """The plugins that may refuse this write after validation."""
    config = write.tools.config
    return _chosen(write.operation, write.exchange.info.admitted, config.enabled, config.disabled)[1]


def needed(write: Write, plugins: tuple[AdmissionPlugin, ...]) -> list[AdmissionPlugin]:
    """Those that have something to do."""
    kinds, static = write.cacher.kinds, write.tools.static.objects
    return [
        each for each in plugins
        if not each.needs or (kind := kinds[each.needs]).objects or kind.unreadable or each.needs in static
    ]


@cache
def _chosen(
    operation: str, what: str, enabled: tuple[str, ...], disabled: tuple[str, ...]
) -> tuple[tuple[AdmissionPlugin, ...], tuple[AdmissionPlugin, ...]]:
    on = [p for p in PLUGINS if (p.default or p.name in enabled) and p.name not in disabled]
    active = [plugin for plugin in on if plugin.handles(operation, what)]
    return tuple(p for p in active if p.admit is not None), tuple(p for p in active if p.validate is not None)
