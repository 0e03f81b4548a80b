"""RoleBindings and ClusterRoleBindings."""

from __future__ import annotations

from orrery.machinery.objects import Object
from orrery.machinery.resources import CLUSTERROLEBINDINGS, ROLEBINDINGS
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext


async def _describe(context: DescribeContext, obj: Object) -> str:
    role = obj.get("roleRef") or {}
    writer = context.writer()
    writer.title(obj, namespaced=False)
    writer.described(obj)
    writer.line(0, "Role:")
    writer.line(1, f"Kind:\t{role.get('kind', '')}")
    writer.line(1, f"Name:\t{role.get('name', '')}")
    writer.line(0, "Subjects:")
    writer.line(1, "Kind\tName\tNamespace")
    writer.line(1, "----\t----\t---------")
    for subject in obj.get("subjects") or ():
        writer.line(1, "\t".join(str(subject.get(field) or "") for field in ("kind", "name", "namespace")))
    return writer.text()


DISPLAY = Display(ROLEBINDINGS, describe=_describe)
CLUSTER_DISPLAY = Display(CLUSTERROLEBINDINGS, describe=_describe)
