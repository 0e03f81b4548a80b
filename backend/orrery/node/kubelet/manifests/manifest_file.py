"""Makes a static Pod of the text of a manifest file (pure).

Source: Kubernetes, pkg/kubelet/config.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

from orrery.machinery.encoding.documents import DocumentError, read_documents
from orrery.machinery.objects import Document, annotations_of, meta, name_of, namespace_of
from orrery.machinery.resources import PODS
from orrery.machinery.validation import validate_create
from orrery.machinery.wire import StatusError
from orrery.machinery.writing.defaults import apply_defaults, with_implied_requests
from orrery.machinery.writing.schema import decode
from orrery.node.kubelet.manifests.static_pods import HASH, SOURCE, TOLERATION

_REFERENCES = {
    **dict.fromkeys(("serviceAccountName", "serviceAccount", "serviceAccountToken"), "serviceaccounts"),
    **dict.fromkeys(("configMap", "configMapRef", "configMapKeyRef"), "configmaps"),
    **dict.fromkeys(("secret", "secretRef", "secretKeyRef", "imagePullSecrets"), "secrets"),
    **dict.fromkeys(("persistentVolumeClaim", "ephemeral"), "persistentvolumeclaims"),
    "csi": "csidrivers", "resourceClaims": "resourceclaims", "clusterTrustBundle": "clustertrustbundles",
    "podCertificate": "podcertificates",
}
"""By field of a spec: the objects of the API server that it names."""
_FREE_KEYS = ("nodeSelector", "matchLabels", "options")  # maps whose keys are not fields


class BadManifest(Exception):
    """The kubelet cannot run what a file contains."""


@lru_cache(maxsize=64)  # all files are read again when one changes
def static_pod(text: bytes, path: str, node_name: str) -> Document:
    """The Pod with its defaults, named after the node; callers must not change it. Its UID is a checksum, so a changed
    file is another Pod."""
    written = _decoded(text, path)
    if not meta(written).get("name"):
        raise BadManifest("invalid pod: [metadata.name: Required value]")
    uid = hashlib.md5(ascii([node_name, path, written]).encode(), usedforsecurity=False).hexdigest()
    spec = written.get("spec") or {}
    pod = with_implied_requests(apply_defaults(PODS, {
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {
            "name": f"{name_of(written)}-{node_name}", "namespace": namespace_of(written) or "default", "uid": uid,
            "labels": meta(written).get("labels") or {},
            "annotations": {**annotations_of(written), HASH: uid, SOURCE: "file"},
        },
        "spec": {**spec, "nodeName": node_name, "tolerations": [*(spec.get("tolerations") or ()), TOLERATION]},
    }))
    if causes := validate_create(PODS, pod):
        raise BadManifest(f"invalid pod: [{' '.join(map(str, causes))}]")
    if referenced := next(_references(pod["spec"]), ""):
        raise BadManifest(f"static pods may not reference {referenced}")
    return pod


def _decoded(text: bytes, path: str) -> Document:
    """The file's first document, without unknown fields."""
    try:
        first = next(iter(read_documents(text)), None)
        if isinstance(first, dict) and (first.get("apiVersion"), first.get("kind")) == ("v1", "Pod"):
            return decode(first, "v1", "Pod", field_validation="Ignore").document
        why = "it is not an object of kind Pod in version v1"
    except (DocumentError, StatusError) as error:
        why = str(error)
    raise BadManifest(f"{path}: couldn't parse as pod({why}), please check config file")


def _references(part: Any) -> Iterator[str]:
    """The kinds of objects that a part of a spec names."""
    if isinstance(part, list):
        for each in part:
            yield from _references(each)
    elif isinstance(part, dict):
        for field, value in part.items():
            if value and field in _REFERENCES:
                yield _REFERENCES[field]
            elif field not in _FREE_KEYS:
                yield from _references(value)
