"""ClusterRoles: permissions for the whole cluster, or for the namespaces of the RoleBindings that name them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.kinds.roles import ROLE_COLUMNS, RoleStrategy, role_cells
from orrery.machinery.policies.rbac import GROUP
from orrery.machinery.resource import Resource
from orrery.machinery.validation import names, rbac
from orrery.machinery.validation.causes import invalid, required
from orrery.machinery.validation.placement import label_selector
from orrery.machinery.wire import StatusCause


def _validate(role: Mapping[str, Any]) -> list[StatusCause]:
    causes = rbac.rules(role, namespaced=False)
    aggregation = role.get("aggregationRule")
    if aggregation is None:
        return causes
    selectors = aggregation.get("clusterRoleSelectors")
    if not selectors:
        why = "at least one clusterRoleSelector required if aggregationRule is non-nil"
        return [*causes, required("aggregationRule.clusterRoleSelectors", why)]
    for index, selector in enumerate(selectors):
        path = f"aggregationRule.clusterRoleSelectors[{index}]"
        if found := label_selector(selector, path):
            causes += [*found, invalid(path, None, "invalid label selector.")]
    return causes


CLUSTERROLES = Resource(
    group=GROUP,
    version="v1",
    plural="clusterroles",
    singular="clusterrole",
    kind="ClusterRole",
    namespaced=False,
    name_rule=names.path_segment,
    validate=_validate,
    columns=ROLE_COLUMNS,
    cells=role_cells,
    strategy=RoleStrategy,
)
