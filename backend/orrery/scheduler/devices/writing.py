"""Writes the allocation and the reservation of a claim, before its Pod is bound; or takes them back.

Source: kube-scheduler ``plugins/dynamicresources`` (bindClaim). Kubernetes repeats a write after a conflict. Here a
write whose answer was lost is repeated too: otherwise its devices might be given away twice.
"""

from __future__ import annotations

from orrery.kernel import SECOND, RpcError
from orrery.machinery.objects import Document, is_deleting, key_of, meta, name_of, namespace_of, put, uid_of
from orrery.machinery.resources import RESOURCECLAIMS
from orrery.machinery.wire import StatusError
from orrery.machinery.workloads.resource_claims import FINALIZER, allocation_of, consumer, consumers_of, is_reserved_for
from orrery.scheduler.framework import Handle
from orrery.scheduler.state.nodeinfo import PodInfo

MAX_TRIES = 10


class WriteFailed(Exception):
    """The claim cannot be used; the message is the scheduler's."""


async def reserve_claim(handle: Handle, pod: PodInfo, claim: Document, allocation: Document | None) -> Document:
    """Stores the reservation for the Pod, with the allocation if it is new; returns the stored claim. Raises
    WriteFailed."""
    for left in reversed(range(MAX_TRIES)):
        try:
            return await _write(handle, pod, claim, allocation)
        except (StatusError, RpcError) as error:
            if not left or isinstance(error, StatusError) and error.code != 409:
                what = "allocation and reservation" if allocation is not None else "reservation"
                raise WriteFailed(f"add {what} to claim {key_of(claim)}: {error}") from None
            if isinstance(error, RpcError):
                await handle.sleep(SECOND)
        try:
            claim = await handle.api.get(RESOURCECLAIMS, name_of(claim), namespace_of(claim))
        except StatusError as error:
            raise WriteFailed(f"get updated claim {key_of(claim)} after conflict: {error}") from None
        except RpcError:
            continue  # the next write fails or conflicts, and the claim is read again
    raise AssertionError("the last try returns or raises")


async def _write(handle: Handle, pod: PodInfo, claim: Document, allocation: Document | None) -> Document:
    if is_reserved_for(claim, pod.object):
        return claim  # the answer to the write was lost
    if is_deleting(claim):
        raise WriteFailed(f"claim {key_of(claim)} got deleted in the meantime")
    if allocation is not None:
        if allocation_of(claim) is not None:
            raise WriteFailed(f"claim {key_of(claim)} got allocated elsewhere in the meantime")
        finalizers = meta(claim).get("finalizers") or []
        if FINALIZER not in finalizers:
            claim = await handle.api.update(
                RESOURCECLAIMS, put(claim, "metadata", "finalizers", value=[*finalizers, FINALIZER])
            )
        claim = put(claim, "status", "allocation", value=allocation)
    reserved = [*consumers_of(claim), consumer(pod.object)]
    return await handle.api.update(RESOURCECLAIMS, put(claim, "status", "reservedFor", value=reserved), "status")


async def release_claim(handle: Handle, pod: PodInfo, claim: Document) -> None:
    """Removes the reservation for a Pod that could not be bound. The claim stays allocated."""
    patch = {
        "metadata": {"uid": uid_of(claim)}, "status": {"reservedFor": [{"$patch": "delete", "uid": pod.uid}]},
    }
    await _try(handle, claim, "unreserve", patch, "strategic")


async def deallocate(handle: Handle, claim: Document) -> None:
    """Frees the devices of a claim that no other Pod uses."""
    version = meta(claim).get("resourceVersion")
    gone = {"allocation": None, "reservedFor": None, "devices": None}
    await _try(handle, claim, "deallocate", {"metadata": {"resourceVersion": version}, "status": gone}, "merge")


async def _try(handle: Handle, claim: Document, what: str, patch: Document, kind: str) -> None:
    """A failure is only logged: the next attempt of the Pod gets here again."""
    try:
        await handle.api.patch(
            RESOURCECLAIMS, name_of(claim), patch, namespace_of(claim),
            type="strategic" if kind == "strategic" else "merge", subresource="status",
        )
    except (StatusError, RpcError) as error:
        handle.log(f'"{what}" resourceclaim="{key_of(claim)}" err="{error}"', "error")
