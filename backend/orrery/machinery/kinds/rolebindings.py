"""RoleBindings: who has the permissions of a role in one namespace."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.kinds.roles import RoleStrategy
from orrery.machinery.objects import name_of
from orrery.machinery.policies.rbac import GROUP, GROUP_KIND, SERVICE_ACCOUNT, USER
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import names, rbac
from orrery.machinery.wire import StatusCause


def _validate(binding: Mapping[str, Any]) -> list[StatusCause]:
    return rbac.binding(binding, namespaced=True)


def binding_cells(binding: Mapping[str, Any], now_s: int) -> Cells:
    """A binding's role, and its subjects by kind, also of a ClusterRoleBinding."""
    role, subjects = binding.get("roleRef") or {}, binding.get("subjects") or ()
    by_kind = (
        ", ".join(_subject_name(subject) for subject in subjects if subject.get("kind") == kind)
        for kind in (USER, GROUP_KIND, SERVICE_ACCOUNT)
    )
    return [name_of(binding), f"{role.get('kind', '')}/{role.get('name', '')}", age(binding, now_s), *by_kind]


def _subject_name(subject: Mapping[str, Any]) -> str:
    name = str(subject.get("name", ""))
    return f"{subject.get('namespace', '')}/{name}" if subject.get("kind") == SERVICE_ACCOUNT else name


BINDING_COLUMNS = (
    NAME,
    Column("Role", "The role whose permissions the subjects get."),
    AGE,
    Column("Users", "The users among the subjects.", priority=1),
    Column("Groups", "The groups among the subjects.", priority=1),
    Column("ServiceAccounts", "The ServiceAccounts among the subjects.", priority=1),
)

ROLEBINDINGS = Resource(
    group=GROUP,
    version="v1",
    plural="rolebindings",
    singular="rolebinding",
    kind="RoleBinding",
    namespaced=True,
    name_rule=names.path_segment,
    defaults=rbac.fill_binding,
    validate=_validate,
    validate_update=rbac.binding_update,
    columns=BINDING_COLUMNS,
    cells=binding_cells,
    strategy=RoleStrategy,
)
