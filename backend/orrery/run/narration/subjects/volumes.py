"""Where the volumes of claims are."""

from orrery.etcd.events import EtcdApplied
from orrery.machinery.objects import dig
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, VOLUMEATTACHMENTS
from orrery.machinery.storage.volumes import volume_name_of
from orrery.records.subjects import VolumeRecord
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.record_store import RecordStore

MOST_PLACES = 20


class VolumePlaces:
    def __init__(self, store: RecordStore, objects: Objects) -> None:
        self._store, self._objects = store, objects
        objects.watch(self._changed)

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is PERSISTENTVOLUMECLAIMS:
            self._touch(event.time_ns, either.namespace, either.name)
        elif either.resource is PERSISTENTVOLUMES or either.resource is VOLUMEATTACHMENTS:
            is_volume = either.resource is PERSISTENTVOLUMES
            volume = either if is_volume else self._objects.get(PERSISTENTVOLUMES, "", _volume_of(either))
            if volume is not None and (claim := dig(volume.document, "spec", "claimRef")):
                self._touch(event.time_ns, claim.get("namespace", ""), claim.get("name", ""))

    def _touch(self, t_ns: int, namespace: str, name: str) -> None:
        self._store.touch(t_ns, f"volume/{namespace}/{name}", lambda: self._record(namespace, name))

    def _record(self, namespace: str, name: str) -> VolumeRecord | None:
        claim = self._objects.get(PERSISTENTVOLUMECLAIMS, namespace, name)
        volume = self._objects.get(PERSISTENTVOLUMES, "", volume_name_of(claim.document)) if claim else None
        if volume is None:
            return None
        attachments = {
            dig(each.document, "spec", "nodeName", default=""): bool(dig(each.document, "status", "attached"))
            for each in self._objects.all_of(VOLUMEATTACHMENTS) if _volume_of(each) == volume.name
        }
        terms = dig(volume.document, "spec", "nodeAffinity", "required", "nodeSelectorTerms") or ()
        rules = (rule for term in terms for rule in term.get("matchExpressions") or () if rule["operator"] == "In")
        return VolumeRecord(
            id=f"volume/{namespace}/{name}",
            attached=tuple(node for node, is_attached in attachments.items() if is_attached)[:MOST_PLACES],
            attaching=tuple(node for node, is_attached in attachments.items() if not is_attached)[:MOST_PLACES],
            places=tuple(value for rule in rules for value in rule.get("values") or ())[:MOST_PLACES],
        )


def _volume_of(attachment: Stored) -> str:
    return str(dig(attachment.document, "spec", "source", "persistentVolumeName", default=""))
