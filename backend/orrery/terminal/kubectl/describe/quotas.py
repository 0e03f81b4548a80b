"""Quotas and limits, as the descriptions of Namespaces, ResourceQuotas and LimitRanges print them."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.machinery.objects import Object, dig, name_of
from orrery.terminal.kubectl.describe.writer import PrefixWriter

_FIELDS = ("min", "max", "defaultRequest", "default", "maxLimitRequestRatio")
_HEADINGS = "Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio"
_RULES = "----\t--------\t---\t---\t---------------\t-------------\t-----------------------"
_SCOPES = {
    "Terminating": "Matches all pods that have an active deadline. These pods have a limited lifespan on a node before "
                   "being actively terminated by the system.",
    "NotTerminating": "Matches all pods that do not have an active deadline. These pods usually include long running "
                      "pods whose container command is not expected to terminate.",
    "BestEffort": "Matches all pods that do not have resource requirements set. These pods have a best effort quality "
                  "of service.",
    "NotBestEffort": "Matches all pods that have at least one resource requirement set. These pods have a burstable or "
                     "guaranteed quality of service.",
}


def limits(writer: PrefixWriter, ranges: Sequence[Object], indent: str) -> None:
    """The items of LimitRanges in one table."""
    writer.line(0, f"{indent}{_HEADINGS}")
    writer.line(0, f"{indent}{_RULES}")
    for limit_range in ranges:
        for item in dig(limit_range, "spec", "limits", default=()):
            columns = [item.get(field) or {} for field in _FIELDS]
            for name in sorted({name for column in columns for name in column}):
                cells = "\t".join(str(column.get(name, "-")) for column in columns)
                writer.line(0, f"{indent}{item.get('type')}\t{name}\t{cells}")


def scopes(writer: PrefixWriter, quota: Object, level: int, mark: str) -> None:
    """The scopes of a quota, with kubectl's explanations."""
    listed = sorted(dig(quota, "spec", "scopes", default=()))
    if listed:
        writer.line(level, f"Scopes:\t{', '.join(listed)}")
    for scope in listed:
        if scope in _SCOPES:
            writer.line(level, f"{mark}{_SCOPES[scope]}")


def amounts(writer: PrefixWriter, quota: Object, level: int) -> None:
    """What is used of each resource."""
    hard, used = (dig(quota, "status", field, default={}) for field in ("hard", "used"))
    for name in sorted(hard):
        writer.line(level, f"{name}\t{used.get(name, '0')}\t{hard[name]}")


def of_namespace(writer: PrefixWriter, quotas: Sequence[Object], ranges: Sequence[Object]) -> None:
    """The part of a Namespace's description about quotas and limits."""
    writer.line(0, "")
    if not quotas:
        writer.line(0, "No resource quota.")
    else:
        writer.line(0, "Resource Quotas")
    for quota in sorted(quotas, key=name_of):
        writer.line(1, f"Name:\t{name_of(quota)}")
        scopes(writer, quota, 1, "* ")
        writer.line(1, "Resource\tUsed\tHard")
        writer.line(1, "--------\t---\t---")
        amounts(writer, quota, 1)
    writer.line(0, "")
    if not ranges:
        writer.line(0, "No LimitRange resource.")
        return
    writer.line(0, "Resource Limits")
    limits(writer, ranges, " ")
