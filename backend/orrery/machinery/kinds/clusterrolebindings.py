"""ClusterRoleBindings: who has the permissions of a ClusterRole in the whole cluster."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.kinds.rolebindings import BINDING_COLUMNS, binding_cells
from orrery.machinery.kinds.roles import RoleStrategy
from orrery.machinery.policies.rbac import GROUP
from orrery.machinery.resource import Resource
from orrery.machinery.validation import names, rbac
from orrery.machinery.wire import StatusCause


def _validate(binding: Mapping[str, Any]) -> list[StatusCause]:
    return rbac.binding(binding, namespaced=False)


CLUSTERROLEBINDINGS = Resource(
    group=GROUP,
    version="v1",
    plural="clusterrolebindings",
    singular="clusterrolebinding",
    kind="ClusterRoleBinding",
    namespaced=False,
    name_rule=names.path_segment,
    defaults=rbac.fill_binding,
    validate=_validate,
    validate_update=rbac.binding_update,
    columns=BINDING_COLUMNS,
    cells=binding_cells,
    strategy=RoleStrategy,
)
