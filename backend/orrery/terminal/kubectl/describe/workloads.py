"""What the descriptions of workloads share."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery import selectors
from orrery.machinery.objects import Object, dig, is_controlled_by, pod_phase
from orrery.machinery.resources import PODS
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import PrefixWriter


def selector_text(selector: Mapping[str, Any] | None) -> str:
    """A label selector in its text form."""
    return str(selectors.of_workload({"spec": {"selector": selector}})) or "<none>"


def conditions(writer: PrefixWriter, obj: Object) -> None:
    """The conditions, with their reasons."""
    listed = dig(obj, "status", "conditions", default=())
    if listed:
        writer.write(0, "Conditions:\n  Type\tStatus\tReason\n")
        writer.write(1, "----\t------\t------\n")
        for one in listed:
            writer.line(1, f"{one['type']} \t{one['status']}\t{one.get('reason', '')}")


async def pod_phases(context: DescribeContext, obj: Object) -> str:
    """How many of an object's Pods are in which phase."""
    selector = str(selectors.of_workload(obj))
    pods = await context.api.items(PODS, obj["metadata"]["namespace"], labels=selector)
    phases = [pod_phase(pod) for pod in pods if is_controlled_by(pod, obj)]
    return " / ".join(
        f"{phases.count(phase)} {word}" for phase, word in (
            ("Running", "Running"), ("Pending", "Waiting"), ("Succeeded", "Succeeded"), ("Failed", "Failed"),
        )
    )
