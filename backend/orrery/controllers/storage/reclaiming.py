"""What the reclaim policies Delete and Recycle mean for volumes that no external provisioner looks after (pure).

Source: Kubernetes, pkg/controller/volume/persistentvolume (reclaimVolume); pkg/volume/util/recyclerclient.
"""

from __future__ import annotations

from orrery.machinery import quantity
from orrery.machinery.objects import Document, annotations_of, dig, name_of
from orrery.machinery.storage.csi_migration import csi_of
from orrery.machinery.storage.volumes import PROVISIONED_BY_ANNOTATION, capacity_of

NAMESPACE = "default"  # of the Pods that empty volumes
RECYCLER = "recycler-for-"  # begins their names
_IMAGE = "registry.k8s.io/build-image/debian-base:bookworm-v1.0.6"
_SCRIPT = 'test -e /scrub && find /scrub -mindepth 1 -delete && test -z "$(ls -A /scrub)" || exit 1'
_LEAST_S = {"hostPath": 60, "nfs": 300}  # that such a Pod may take
_FOR_EACH_GIB_S = 30


def is_external(volume: Document) -> bool:
    """Whether it is left to an external provisioner to delete the volume."""
    creator = annotations_of(volume).get(PROVISIONED_BY_ANNOTATION)
    if creator is not None and not creator.startswith("kubernetes.io/"):
        return True
    return bool(csi_of(volume))


def deletion_problem(volume: Document) -> str:
    """Why the controller cannot delete a volume's data; "" if it can."""
    path = dig(volume, "spec", "hostPath", "path")
    if path is None:
        return (f'error getting deleter volume plugin for volume "{name_of(volume)}": no deletable volume plugin '
                "matched")
    is_temporary = "/tmp/" in path[:-1]
    return "" if is_temporary else f"host_path deleter only supports /tmp/.+ but received provided {path}"


def recycler_for(volume: Document) -> Document | None:
    """The Pod that empties a volume; None if its kind cannot be recycled."""
    kind = next((each for each in _LEAST_S if each in volume["spec"]), None)
    if kind is None:
        return None
    source = {field: value for field, value in volume["spec"][kind].items() if field in ("server", "path")}
    container = {
        "name": "pv-recycler", "image": _IMAGE, "command": ["/bin/sh"], "args": ["-c", _SCRIPT],
        "volumeMounts": [{"name": "vol", "mountPath": "/scrub"}],
    }
    limit_s = max(_LEAST_S[kind], (quantity.units(capacity_of(volume)) >> 30) * _FOR_EACH_GIB_S)
    return {
        "apiVersion": "v1", "kind": "Pod", "metadata": {"name": RECYCLER + name_of(volume), "namespace": NAMESPACE},
        "spec": {
            "activeDeadlineSeconds": limit_s, "restartPolicy": "Never", "containers": [container],
            "volumes": [{"name": "vol", kind: source}],
        },
    }
