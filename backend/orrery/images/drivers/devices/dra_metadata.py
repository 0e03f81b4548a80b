"""The files that tell a container about the devices of its claims (``DeviceMetadata``).

Source: Kubernetes, "Access DRA Device Metadata" in its documentation.
"""

from __future__ import annotations

from collections.abc import Sequence

import orjson

from orrery.machinery.objects import Object, annotations_of, name_of, namespace_of, uid_of
from orrery.machinery.workloads.resource_claims import POD_CLAIM_ANNOTATION

_IN_CONTAINER = "/var/run/kubernetes.io/dra-device-attributes"


def metadata_folder(driver: str) -> str:
    """Where a driver keeps the files on its node."""
    return f"/var/lib/kubelet/plugins/{driver}/dra-device-metadata/"


def container_path(claim: Object, request: str, driver: str) -> str:
    """A claim that was made from a template has a random name, so the path has the name of the Pod's entry."""
    entry = annotations_of(claim).get(POD_CLAIM_ANNOTATION)
    where = f"resourceclaimtemplates/{entry}" if entry else f"resourceclaims/{name_of(claim)}"
    return f"{_IN_CONTAINER}/{where}/{request}/{driver}-metadata.json"


def metadata_text(claim: Object, request: str, devices: Sequence[Object]) -> str:
    """The file for one request of a claim."""
    entry = annotations_of(claim).get(POD_CLAIM_ANNOTATION)
    document = {
        "kind": "DeviceMetadata", "apiVersion": "metadata.resource.k8s.io/v1beta1",
        "metadata": {"name": name_of(claim), "namespace": namespace_of(claim), "uid": uid_of(claim), "generation": 1},
        **({"podClaimName": entry} if entry else {}), "requests": [{"name": request, "devices": devices}],
    }
    return orjson.dumps(document, option=orjson.OPT_INDENT_2 | orjson.OPT_APPEND_NEWLINE).decode()
