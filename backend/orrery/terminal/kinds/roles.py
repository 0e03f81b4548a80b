"""Roles and ClusterRoles."""

from __future__ import annotations

from orrery.machinery.objects import Object
from orrery.machinery.policies.rbac import compact, split_rules
from orrery.machinery.resources import CLUSTERROLES, ROLES
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import go_list


async def _describe(context: DescribeContext, obj: Object) -> str:
    writer = context.writer()
    writer.title(obj, namespaced=False)
    writer.described(obj)
    writer.line(0, "PolicyRule:")
    writer.line(1, "Resources\tNon-Resource URLs\tResource Names\tVerbs")
    writer.line(1, "---------\t-----------------\t--------------\t-----")
    for rule in sorted(compact(split_rules(obj.get("rules") or ())), key=_order):
        shown = (go_list(rule.get(field)) for field in ("nonResourceURLs", "resourceNames", "verbs"))
        writer.line(1, "\t".join([_resource(rule), *shown]))
    return writer.text()


def _order(rule: Object) -> str:
    fields = ("verbs", "apiGroups", "resources", "resourceNames", "nonResourceURLs")
    return ",".join(go_list(rule.get(field)) for field in fields)


def _resource(rule: Object) -> str:
    """``deployments.apps/scale``"""
    if not rule.get("resources"):
        return ""
    resource, slash, subresource = str(rule["resources"][0]).partition("/")
    group = rule["apiGroups"][0]
    return (f"{resource}.{group}" if group else resource) + slash + subresource


DISPLAY = Display(ROLES, describe=_describe)
CLUSTER_DISPLAY = Display(CLUSTERROLES, describe=_describe)
