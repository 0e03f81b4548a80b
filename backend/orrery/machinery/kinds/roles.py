"""Roles: permissions in one namespace."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import meta, name_of
from orrery.machinery.policies.rbac import GROUP
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import NAME, UNKNOWN, Cells, Column
from orrery.machinery.validation import names, rbac
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy


def _validate(role: Mapping[str, Any]) -> list[StatusCause]:
    return rbac.rules(role, namespaced=True)


def role_cells(role: Mapping[str, Any], now_s: int) -> Cells:
    """Name and time of creation, also of a ClusterRole."""
    return [name_of(role), meta(role).get("creationTimestamp") or UNKNOWN]


ROLE_COLUMNS = (NAME, Column("Created At", "When the object was created.", "date"))


class RoleStrategy(Strategy):
    """Roles and bindings, in a namespace or for the cluster."""

    create_on_update = True


ROLES = Resource(
    group=GROUP,
    version="v1",
    plural="roles",
    singular="role",
    kind="Role",
    namespaced=True,
    name_rule=names.path_segment,
    validate=_validate,
    columns=ROLE_COLUMNS,
    cells=role_cells,
    strategy=RoleStrategy,
)
