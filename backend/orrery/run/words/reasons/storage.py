"""The reasons of the controllers of claims, volumes and attachments."""

from orrery.controllers.storage import reasons
from orrery.kernel import localized
from orrery.run.words.names import cut, pod_name
from orrery.run.words.reasons.parts import clock, quoted


def of_claim(reason: reasons.ClaimReason, name: str) -> str:
    match reason:
        case reasons.ConsumerAwaited(storage_class):
            return localized(
                "{name} stays Pending until a Pod that uses it is scheduled, because its class {storage_class} has "
                "WaitForFirstConsumer",
                name=name, storage_class=cut(storage_class),
            )
        case reasons.ProvisionerAwaited(provisioner):
            return localized(
                "{name} waits for the provisioner {provisioner} to create a volume, which happens only if that runs in "
                "the cluster",
                name=name, provisioner=cut(provisioner),
            )
        case reasons.NoVolume(message):
            return localized("{name} gets no volume: {message}", name=name, message=quoted(message))
        case reasons.VolumeLost(volume):
            return localized(
                "{name} is Lost, because its volume {volume} was deleted or belongs to another claim",
                name=name,
                volume=cut(volume),
            )
        case reasons.ResizerAwaited(size):
            return localized(
                "{name} has not grown to {size} yet: its driver's resizer has to expand the volume, and a kubelet its "
                "file system",
                name=name, size=size,
            )
        case reasons.ClaimInUse(pod):
            return localized(
                "{name} stays Terminating while Pod {pod} uses it (finalizer kubernetes.io/pvc-protection)",
                name=name, pod=pod_name(pod),
            )


def of_volume(reason: reasons.VolumeReason, name: str) -> str:
    match reason:
        case reasons.VolumeInUse(claim):
            return localized(
                "{name} stays Terminating while it is bound to the claim {claim} (finalizer "
                "kubernetes.io/pv-protection)",
                name=name, claim=cut(claim),
            )
        case reasons.VolumeRetained(claim):
            return localized(
                "{name} stays Released: its policy Retain keeps the data of the deleted claim {claim}, and no other "
                "claim gets it until you remove spec.claimRef",
                name=name, claim=cut(claim),
            )
        case reasons.DeleterAwaited():
            return localized("{name} has lost its claim, and waits for its provisioner to delete it", name=name)


def of_attachment(reason: reasons.AttachmentReason, name: str) -> str:
    match reason:
        case reasons.UnmountAwaited(node, timeout_s, due_ns):
            return localized(
                "the controller detaches the volume once {node} reports it unmounted, or at {time}, after {seconds} s, "
                "if that node is not Ready",
                node=node, time=clock(due_ns), seconds=timeout_s,
            )
        case reasons.DetacherAwaited(node, driver):
            return localized(
                "the driver {driver} has yet to detach the volume from {node}", driver=cut(driver), node=node,
            )
        case reasons.VolumeHeld(_, node):
            return localized(
                "{name} waits for a volume that only one node can have, and that is still attached to {node}",
                name=name, node=node,
            )
        case reasons.AttacherAwaited(_, driver, ""):
            return localized("{name} waits for the driver {driver} to attach its volume", name=name, driver=cut(driver))
        case reasons.AttacherAwaited(_, driver, error):
            return localized(
                "the driver {driver} cannot attach the volume of {name}: {message}",
                name=name, driver=cut(driver), message=quoted(error),
            )
