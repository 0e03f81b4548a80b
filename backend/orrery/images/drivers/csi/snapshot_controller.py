"""snapshot-controller: creates a VolumeSnapshotContent for each VolumeSnapshot of a claim, or binds the one that the
snapshot names, and reports when it is ready.

It runs in a container (``snapshot-controller``), once in a cluster. ``csi_snapshotter`` has the driver take the
snapshot. Source: kubernetes-csi/external-snapshotter, pkg/common-controller.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from orrery.client import ApiClient, Informer
from orrery.controllers.common import reports
from orrery.controllers.config import ControllerManagerConfig
from orrery.controllers.controller import Controller, Informers, split
from orrery.images.drivers.csi.provisioner import RETRY_NS
from orrery.kernel import Process, RpcError, localized
from orrery.machinery import quantity
from orrery.machinery.objects import (
    Document,
    annotations_of,
    dig,
    is_deleting,
    key_of,
    meta,
    name_of,
    namespace_of,
    uid_of,
)
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, Resource
from orrery.machinery.storage.snapshots import (
    BEING_DELETED,
    DEFAULT_CLASS,
    VOLUMESNAPSHOTCLASSES,
    VOLUMESNAPSHOTCONTENTS,
    VOLUMESNAPSHOTS,
    has_one_source,
)
from orrery.machinery.storage.volumes import volume_name_of
from orrery.machinery.time import format_time
from orrery.machinery.wire import StatusError

_PREFIX = "snapshot.storage.kubernetes.io"
BOUND, SOURCE = f"{_PREFIX}/volumesnapshot-bound-protection", f"{_PREFIX}/volumesnapshot-as-source-protection"
OF_CLAIM = f"{_PREFIX}/pvc-as-source-protection"
_ORIGINS = ("dynamically provisioned", "pre-provisioned")
_OF_CLASS = ("GetSnapshotClassFailed", "SetDefaultSnapshotClassFailed")  # these leave a snapshot ready


class _Refused(RpcError):
    """Why a snapshot cannot be taken, with the reason of its Event. ``detail``: the error in other words."""

    def __init__(self, reason: str, message: str, detail: str = "") -> None:
        super().__init__(message)
        self.reason = reason
        self.detail = detail or message


@contextmanager
def _if_denied(report: Callable[[StatusError], object]) -> Iterator[None]:
    """Reports a failed write, unless the object has only changed meanwhile."""
    try:
        yield
    except StatusError as error:
        if error.code not in (404, 409):
            report(error)
        raise


def _refuse(reason: str, message: str) -> None:
    raise _Refused(reason, message)


async def snapshots(process: Process, api: ApiClient) -> None:
    """The program: works until it is stopped."""
    informers = Informers(api)
    controller = SnapshotController(process, api, informers, ControllerManagerConfig())
    controller.start()
    await informers.start()
    process.log('"Starting snapshot controller"')
    controller.run()
    await process.event().wait()


class SnapshotController(Controller):
    """Keys are VolumeSnapshots."""

    name = "snapshot"
    workers = 10
    backoff_ns = RETRY_NS
    compares = localized("VolumeSnapshots vs. their VolumeSnapshotContents")

    def start(self) -> None:
        self._snapshots: Informer = self.informers.of(VOLUMESNAPSHOTS)
        self._contents = self.informers.of(VOLUMESNAPSHOTCONTENTS)
        self._classes = self.informers.of(VOLUMESNAPSHOTCLASSES)
        self._claims = self.informers.of(PERSISTENTVOLUMECLAIMS)
        self._volumes = self.informers.of(PERSISTENTVOLUMES)
        self._snapshots.add_handlers(self.enqueue, lambda _, new: self.enqueue(new))
        self._contents.add_handlers(self._content_changed, lambda _, new: self._content_changed(new),
                                    self._content_changed)

    def _content_changed(self, content: Document) -> None:
        if not has_one_source(content) and not is_deleting(content):
            message = "Exactly one of VolumeHandle and SnapshotHandle should be specified"
            self._warn(content, "ContentValidationError", message)
        reference = dig(content, "spec", "volumeSnapshotRef", default={})
        self.queue.add(f"{reference.get('namespace')}/{reference.get('name')}")
        for snapshot in self._snapshots.cache.list():  # also one that the content does not name any more
            if dig(snapshot, "status", "boundVolumeSnapshotContentName") == name_of(content):
                self.enqueue(snapshot)

    def _warn(self, obj: Document, reason: str, message: str) -> None:
        self.recorder.event(obj, "Warning", reason, message)

    async def sync(self, key: str) -> None:
        snapshot = self._snapshots.cache.get(*split(key))
        if snapshot is None:
            return
        claim = self._claims.cache.get(namespace_of(snapshot), _claim_name(snapshot))
        if claim is not None and OF_CLAIM in _finalizers(claim) and not self._is_read(claim):
            message = "Error check and remove PVC Finalizer for VolumeSnapshot"
            with _if_denied(lambda _: self._warn(snapshot, "ErrorPVCFinalizer", message)):
                await self._protect(PERSISTENTVOLUMECLAIMS, claim, without=(OF_CLAIM,))
        try:
            if is_deleting(snapshot):
                await self._delete(snapshot)
            else:
                await self._advance(snapshot, claim)
        except _Refused as problem:
            await self._fail(snapshot, problem.reason, str(problem))
            raise

    def _is_read(self, claim: Document) -> bool:
        """Whether a snapshot of the claim is still being taken."""
        return any(_claim_name(one) == name_of(claim) and not _is_ready(one) and not is_deleting(one)
                   for one in self._snapshots.cache.list(namespace_of(claim)))

    async def _advance(self, snapshot: Document, claim: Document | None) -> None:
        """The next step towards a snapshot that is ready. Raises _Refused."""
        claim_name, content_name = _claim_name(snapshot), _content_name(snapshot)
        if bool(claim_name) is bool(content_name):
            message = "Exactly one of PersistentVolumeClaimName and VolumeSnapshotContentName should be specified"
            raise _Refused("SnapshotValidationError", message)
        if claim_name:
            snapshot = await self._with_class(snapshot, claim)
        try:
            content = self._content_of(snapshot)
        except _Refused as problem:
            self._finalizers_failed(snapshot, problem.detail)
            raise
        deletes = content is not None and dig(content, "spec", "deletionPolicy") == "Delete"
        with _if_denied(lambda error: self._finalizers_failed(snapshot, _not_updated(snapshot, error))):
            snapshot = await self._protect(VOLUMESNAPSHOTS, snapshot, (SOURCE, *((BOUND,) if deletes else ())))
        if content is None:
            if content_name or _is_ready(snapshot):
                raise _Refused("SnapshotContentMissing", "VolumeSnapshotContent is missing")
            content = await self._create(snapshot, claim)
        elif not dig(content, "spec", "volumeSnapshotRef", "uid"):
            if _is_ready(snapshot):
                raise _Refused("SnapshotMisbound", "VolumeSnapshotContent is not bound to the VolumeSnapshot correctly")
            content = await self._bind(snapshot, content)
        with _if_denied(lambda error: _refuse(
            "SnapshotStatusUpdateFailed", f"Snapshot status update failed, {_not_updated(snapshot, error)}"
        )):
            await self._report(snapshot, content)

    def _finalizers_failed(self, snapshot: Document, why: str) -> None:
        self._warn(snapshot, "SnapshotFinalizerError", f"Failed to check and update snapshot: {why}")

    async def _bind(self, snapshot: Document, content: Document) -> Document:
        reference = {**content["spec"]["volumeSnapshotRef"], "uid": uid_of(snapshot)}
        chosen = dig(snapshot, "spec", "volumeSnapshotClassName")
        spec = {**content["spec"], "volumeSnapshotRef": reference,
                **({"volumeSnapshotClassName": chosen} if chosen else {})}
        self.acted(
            key_of(snapshot),
            observed=localized("a VolumeSnapshotContent references this snapshot"),
            difference=localized("the VolumeSnapshotContent is not bound to the snapshot"),
            actions=[localized("bound the content")],
        )
        failed = "Snapshot failed to bind VolumeSnapshotContent"
        with _if_denied(lambda error: _refuse("SnapshotBindFailed", f"{failed}, {error}")):
            return await self.api.update(VOLUMESNAPSHOTCONTENTS, {**content, "spec": spec})

    async def _with_class(self, snapshot: Document, claim: Document | None) -> Document:
        """The snapshot with its class: the default one of its driver, unless it names another."""
        name = dig(snapshot, "spec", "volumeSnapshotClassName")
        if name:
            if self._classes.cache.get("", name) is None:
                why = f'{VOLUMESNAPSHOTCLASSES.singular}.{VOLUMESNAPSHOTCLASSES.group} "{name}" not found'
                raise _Refused("GetSnapshotClassFailed", f"Failed to get snapshot class with error {why}")
            return snapshot
        driver, problem = "", ""
        try:
            driver = str(dig(self._volume_of(snapshot, claim), "spec", "csi", "driver", default=""))
        except LookupError as error:
            problem = str(error.args[0])
        usual = [one for one in self._classes.cache.list()
                 if annotations_of(one).get(DEFAULT_CLASS) == "true" and one.get("driver") == driver]
        if problem or len(usual) != 1:
            many = f"{len(usual)} default snapshot classes were found"
            why = problem or (many if usual else "cannot find default snapshot class")
            raise _Refused("SetDefaultSnapshotClassFailed", f"Failed to set default snapshot class with error {why}")
        self.acted(
            key_of(snapshot), observed=localized("the snapshot does not specify a class"),
            difference=reports.ONE_IS_NEEDED,
            actions=[localized("chose the default, {name}", name=name_of(usual[0]))],
        )
        spec = {**snapshot["spec"], "volumeSnapshotClassName": name_of(usual[0])}
        return await self.api.update(VOLUMESNAPSHOTS, {**snapshot, "spec": spec})

    def _volume_of(self, snapshot: Document, claim: Document | None) -> Document:
        """The volume of the snapshot's claim. Raises LookupError if it has none."""
        name = _claim_name(snapshot)
        if claim is None:
            missing = f'persistentvolumeclaim \\"{name}\\" not found'
            raise LookupError(f'failed to retrieve PVC {name} from the lister: "{missing}"')
        if dig(claim, "status", "phase") != "Bound":
            raise LookupError(f"the PVC {name} is not yet bound to a PV, will not attempt to take a snapshot")
        return self._volumes.cache.get("", volume_name_of(claim)) or {}

    def _content_of(self, snapshot: Document) -> Document | None:
        """The content that belongs to a snapshot. _Refused if it belongs to another one."""
        is_given = bool(_content_name(snapshot))
        name = _content_name(snapshot) or f"snapcontent-{uid_of(snapshot)}"
        content = self._contents.cache.get("", name)
        if content is None:
            return None
        if is_given is not bool(dig(content, "spec", "source", "snapshotHandle")):
            found, expected = _ORIGINS if is_given else _ORIGINS[::-1]
            raise _Refused(
                "SnapshotContentMismatch",
                f"VolumeSnapshotContent {'' if is_given else f'{name} '}is {found} while expecting a {expected} one",
                f"snapshot {key_of(snapshot)} expects a {expected} VolumeSnapshotContent {name} but gets a {found} one",
            )
        reference = dig(content, "spec", "volumeSnapshotRef", default={})
        wanted = (name_of(snapshot), namespace_of(snapshot))
        other = reference.get("uid") != uid_of(snapshot) and (reference.get("uid") or not is_given)
        if (reference.get("name"), reference.get("namespace")) != wanted or other:
            message = f"VolumeSnapshotContent [{name}] is bound to a different snapshot"
            raise _Refused("SnapshotContentMisbound", message)
        return content

    async def _create(self, snapshot: Document, claim: Document | None) -> Document:
        """Describes the snapshot for the driver, and keeps its claim until it is taken."""
        failed = "Failed to create snapshot content with error"
        if claim is None or is_deleting(claim):
            why = "cannot get claim from snapshot" if claim is None else \
                "cannot add finalizer on claim because it is being deleted"
            named = name_of(snapshot) if claim is None else name_of(claim)
            message = f"{failed} snapshot controller failed to update {named} on API server: {why}"
            raise _Refused("SnapshotContentCreationFailed", message)
        await self._protect(PERSISTENTVOLUMECLAIMS, claim, (OF_CLAIM,))
        try:
            volume = self._volume_of(snapshot, claim)
        except LookupError as error:
            why = f'failed to get input parameters to create snapshot {name_of(snapshot)}: "{error.args[0]}"'
            raise _Refused("SnapshotContentCreationFailed", f"{failed} {why}") from None
        if not dig(volume, "spec", "csi"):
            why = f"cannot find CSI PersistentVolumeSource for volume {volume_name_of(claim)}"
            raise _Refused("SnapshotContentCreationFailed", f"{failed} {why}")
        chosen = self._classes.cache.get("", snapshot["spec"]["volumeSnapshotClassName"]) or {}
        name = f"snapcontent-{uid_of(snapshot)}"
        reference = {
            "apiVersion": VOLUMESNAPSHOTS.api_version, "kind": "VolumeSnapshot", "namespace": namespace_of(snapshot),
            "name": name_of(snapshot), "uid": uid_of(snapshot),
            "resourceVersion": meta(snapshot).get("resourceVersion", ""),
        }
        try:
            content = await self.api.create(VOLUMESNAPSHOTCONTENTS, {
                "apiVersion": VOLUMESNAPSHOTCONTENTS.api_version, "kind": "VolumeSnapshotContent",
                "metadata": {"name": name}, "spec": {
                    "driver": chosen.get("driver"), "deletionPolicy": chosen.get("deletionPolicy", "Delete"),
                    "volumeSnapshotClassName": name_of(chosen), "volumeSnapshotRef": reference,
                    "source": {"volumeHandle": volume["spec"]["csi"]["volumeHandle"]},
                    "sourceVolumeMode": volume["spec"].get("volumeMode", "Filesystem"),
                },
            })
        except StatusError as error:
            if error.reason == "AlreadyExists":
                return await self.api.get(VOLUMESNAPSHOTCONTENTS, name)
            message = f"Error creating volume snapshot content object for snapshot {key_of(snapshot)}: {error}."
            self._warn(snapshot, "CreateSnapshotContentFailed", message)
            raise _Refused("SnapshotContentCreationFailed", f"{failed} {_not_updated(snapshot, error)}") from None
        waits = f"Waiting for a snapshot {key_of(snapshot)} to be created by the CSI driver."
        self.recorder.event(snapshot, "Normal", "CreatingSnapshot", waits)
        self.acted(
            key_of(snapshot),
            observed=localized("there is no VolumeSnapshotContent yet"),
            difference=localized("the driver has to take the snapshot"),
            actions=[reports.created(name)],
        )
        return content

    async def _report(self, snapshot: Document, content: Document) -> None:
        known, before = content.get("status") or {}, snapshot.get("status") or {}
        status = {
            "boundVolumeSnapshotContentName": name_of(content), "readyToUse": bool(known.get("readyToUse")),
            **({"restoreSize": quantity.format_bytes(known["restoreSize"])} if known.get("restoreSize") else {}),
            **({"creationTime": format_time(known["creationTime"])} if "creationTime" in known else {}),
            **({"error": known["error"]} if known.get("error") else {}),
        }
        if status == before:
            return
        await self.api.update(VOLUMESNAPSHOTS, {**snapshot, "status": status}, "status")
        if "creationTime" in status and "creationTime" not in before:
            done = f"Snapshot {key_of(snapshot)} was successfully created by the CSI driver."
            self.recorder.event(snapshot, "Normal", "SnapshotCreated", done)
        if status["readyToUse"] and not before.get("readyToUse"):
            self.recorder.event(snapshot, "Normal", "SnapshotReady", f"Snapshot {key_of(snapshot)} is ready to use.")

    async def _fail(self, snapshot: Document, reason: str, message: str) -> None:
        """Writes the problem into the status, unless it is there already."""
        snapshot = await self.api.get(VOLUMESNAPSHOTS, name_of(snapshot), namespace_of(snapshot))
        status = snapshot.get("status") or {}
        if dig(status, "error", "message") == message:
            return
        error = {"time": self.process.timestamp(), "message": message}
        status = {**status, "error": error, **({} if reason in _OF_CLASS else {"readyToUse": False})}
        self._warn(snapshot, reason, message)
        await self.api.update(VOLUMESNAPSHOTS, {**snapshot, "status": status}, "status")

    def _report_deletion(self, snapshot: Document, action: str) -> None:
        self.acted(
            key_of(snapshot), observed=localized("the snapshot is being deleted"),
            difference=localized("its VolumeSnapshotContent still exists"), actions=[action],
        )

    async def _delete(self, snapshot: Document) -> None:
        """Deletes the content if its policy says so, and then lets the snapshot go."""
        try:
            content = self._content_of(snapshot)
        except _Refused:
            content = None
        if content is not None and self._is_restored(snapshot):
            message = "Snapshot is being used to restore a PVC"
            self._warn(snapshot, "SnapshotDeletePending", message)
            raise RpcError(message)
        if content is not None and annotations_of(content).get(BEING_DELETED) != "yes":
            self._report_deletion(snapshot, localized("marked {name}", name=name_of(content)))
            marks = {**annotations_of(content), BEING_DELETED: "yes"}
            changed = {**content, "metadata": {**meta(content), "annotations": marks}}
            content = await self.api.update(VOLUMESNAPSHOTCONTENTS, changed)
        deletes = content is not None and dig(content, "spec", "deletionPolicy") == "Delete"
        if content is not None and deletes and not is_deleting(content):
            self._report_deletion(snapshot, reports.deleted(name_of(content)))
            message = "Failed to delete snapshot content API object"
            with _if_denied(lambda _: self._warn(snapshot, "SnapshotContentObjectDeleteError", message)):
                await self.api.delete(VOLUMESNAPSHOTCONTENTS, name_of(content))
        await self._protect(VOLUMESNAPSHOTS, snapshot, without=(SOURCE,) if deletes else (SOURCE, BOUND))

    def _is_restored(self, snapshot: Document) -> bool:
        """Whether a volume is being created from it."""
        return any(
            dig(claim, "spec", "dataSource", "kind") == "VolumeSnapshot"
            and dig(claim, "spec", "dataSource", "name") == name_of(snapshot)
            and dig(claim, "status", "phase") == "Pending"
            for claim in self._claims.cache.list(namespace_of(snapshot))
        )

    async def _protect(
        self, kind: Resource, obj: Document, more: tuple[str, ...] = (), without: tuple[str, ...] = ()
    ) -> Document:
        """Adds or removes finalizers."""
        before = _finalizers(obj)
        after = [each for each in dict.fromkeys((*before, *more)) if each not in without]
        if after == before or (is_deleting(obj) and len(after) > len(before)):
            return obj
        self.acted(
            key_of(obj),
            observed=localized("{kind} (finalizers: {count})", kind=kind.kind, count=len(before)),
            difference=localized("a snapshot depends on it") if more
            else localized("it is no longer needed by any snapshot"),
            actions=[localized("added a finalizer") if more else reports.REMOVED_FINALIZER],
        )
        return await self.api.update(kind, {**obj, "metadata": {**meta(obj), "finalizers": after}})


def _not_updated(snapshot: Document, error: StatusError) -> str:
    return f"snapshot controller failed to update {key_of(snapshot)} on API server: {error}"


def _claim_name(snapshot: Document) -> str:
    return str(dig(snapshot, "spec", "source", "persistentVolumeClaimName", default=""))


def _content_name(snapshot: Document) -> str:
    return str(dig(snapshot, "spec", "source", "volumeSnapshotContentName", default=""))


def _is_ready(snapshot: Document) -> bool:
    return bool(dig(snapshot, "status", "readyToUse"))


def _finalizers(obj: Document) -> list[str]:
    return [*(meta(obj).get("finalizers") or ())]
