"""``kubectl rollout`` for DaemonSets and StatefulSets: progress, and history from their ControllerRevisions."""

from __future__ import annotations

from orrery.controllers.workloads.revisions import template_of
from orrery.machinery.objects import Document, dig, is_controlled_by, meta
from orrery.machinery.resources import CONTROLLERREVISIONS, STATEFULSETS, Resource
from orrery.terminal.kubectl.errors import error
from orrery.terminal.kubectl.finding import Found
from orrery.terminal.kubectl.verb import Kubectl


def progress(resource: Resource, obj: Document) -> tuple[str, bool]:
    """The progress of a rollout, in kubectl's words. Failure with the strategy OnDelete."""
    if dig(obj, "spec", "updateStrategy", "type") != "RollingUpdate":
        raise error("rollout status is only available for RollingUpdate strategy type")
    return _stateful_progress(obj) if resource is STATEFULSETS else _daemon_progress(obj)


def _stateful_progress(stateful_set: Document) -> tuple[str, bool]:
    spec, now = stateful_set["spec"], stateful_set.get("status") or {}
    if (meta(stateful_set).get("generation") or 0) > (now.get("observedGeneration") or 0):
        return "Waiting for statefulset spec update to be observed...", False
    wanted = spec.get("replicas") or 0
    missing = wanted - (now.get("readyReplicas") or 0)
    if missing > 0:
        return f"Waiting for {missing} pods to be ready...", False
    updated = now.get("updatedReplicas") or 0
    planned = wanted - dig(spec, "updateStrategy", "rollingUpdate", "partition", default=0)
    if updated < planned:
        head = "Waiting for partitioned roll out to finish"
        return f"{head}: {updated} out of {planned} new pods have been updated...", False
    return f"partitioned roll out complete: {updated} new pods have been updated...", True


def _daemon_progress(daemon_set: Document) -> tuple[str, bool]:
    name, now = daemon_set["metadata"]["name"], daemon_set.get("status") or {}
    if (meta(daemon_set).get("generation") or 0) > (now.get("observedGeneration") or 0):
        return "Waiting for daemon set spec update to be observed...", False
    head = f'Waiting for daemon set "{name}" rollout to finish: '
    wanted = now.get("desiredNumberScheduled") or 0
    updated, available = now.get("updatedNumberScheduled") or 0, now.get("numberAvailable") or 0
    if updated < wanted:
        return f"{head}{updated} out of {wanted} new pods have been updated...", False
    if available < wanted:
        return f"{head}{available} of {wanted} updated pods are available...", False
    return f'daemon set "{name}" successfully rolled out', True


async def revisions(kubectl: Kubectl, item: Found) -> dict[int, Document]:
    """The ControllerRevisions of an object by their numbers, in order."""
    found = await kubectl.api.items(CONTROLLERREVISIONS, item.namespace)
    own = {int(one.get("revision") or 0): one for one in found if is_controlled_by(one, item.object)}
    return {number: own[number] for number in sorted(own)}


async def undoing(kubectl: Kubectl, item: Found, wanted: int) -> tuple[str, Document | None]:
    """The message and the patch that restore a revision; no patch if nothing changes."""
    known = await revisions(kubectl, item)
    if not wanted and len(known) < 2:
        raise error("no last revision to roll back to")
    chosen = wanted or [*known][-2]
    if chosen not in known:
        raise error(f"unable to find specified revision {wanted} in history")
    if template_of(known[chosen]) == item.object["spec"]["template"]:
        return f"skipped rollback (current template already matches revision {wanted})", None
    return "rolled back", known[chosen]["data"]
