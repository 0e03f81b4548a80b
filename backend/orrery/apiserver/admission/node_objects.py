"""What else a kubelet may write: its own CSINode, Lease, ResourceSlices and certificates, the status of claims, and
tokens for its Pods. Source: ``plugin/pkg/admission/noderestriction``."""

from __future__ import annotations

from orrery.apiserver.admission.plugin import CREATE, DELETE, UPDATE, Write
from orrery.apiserver.authorization.decision import Attributes
from orrery.machinery.kinds.certificatesigningrequests import request_of
from orrery.machinery.objects import Document, dig, drop, name_of, node_name_of, uid_of
from orrery.machinery.pki.der import Malformed
from orrery.machinery.resources import CSIDRIVERS, PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS
from orrery.machinery.storage.volumes import claim_name
from orrery.machinery.wire import StatusError

HANDLED = {
    "leases": (CREATE,), "csinodes": (CREATE,), "resourceslices": (CREATE, DELETE),
    "certificatesigningrequests": (CREATE,), "persistentvolumeclaims/status": (UPDATE,),
    "serviceaccounts/token": (CREATE,),
}
_OF_KUBELETS = ("kubernetes.io/kubelet-serving", "kubernetes.io/kube-apiserver-client-kubelet")
_OF_CLAIMS = ("capacity", "conditions", "allocatedResources", "allocatedResourceStatuses")
_AUDIENCE = "request-serviceaccounts-token-audience"


async def refusal(write: Write, node: str) -> str:
    """Why the kubelet may not write this; ``""`` if it may."""
    what = write.exchange.resource.plural
    if what in ("leases", "csinodes"):
        kind = "node lease" if what == "leases" else "CSINode"
        own = name_of(write.obj) == node
        return "" if own else f"can only access {kind} with the same name as the requesting node"
    if what == "resourceslices":
        verb, content = ("create", write.new) if write.operation == CREATE else ("delete", write.old)
        own = dig(content, "spec", "nodeName") == node
        return "" if own else f"can only {verb} ResourceSlice with the same NodeName as the requesting node"
    if what == "certificatesigningrequests":
        return _certificate(write.obj, node)
    if what == "persistentvolumeclaims":
        same = _fixed(write.obj) == _fixed(write.old or {})
        only = "is not allowed to update fields other than status.quantity and status.conditions"
        return "" if same else f'node "{node}" {only}'
    return await _token(write, node)


def _certificate(asked: Document, node: str) -> str:
    if dig(asked, "spec", "signerName") not in _OF_KUBELETS:
        return ""
    try:
        name = request_of(asked).subject.common_name
    except Malformed as error:
        return f"unable to parse csr: {error}"
    return "" if name == f"system:node:{node}" else f"can only create a node CSR with CN=system:node:{node}"


def _fixed(claim: Document) -> Document:
    """What a kubelet does not change when a volume has grown."""
    for path in (("metadata", "resourceVersion"), ("metadata", "managedFields"), *(("status", x) for x in _OF_CLAIMS)):
        claim = drop(claim, *path)
    return claim


async def _token(write: Write, node: str) -> str:
    """A token must belong to a Pod on the Node, and be for somebody to whom the Pod's volumes send it."""
    spec, exchange = write.obj.get("spec") or {}, write.exchange
    bound = spec.get("boundObjectRef") or {}
    if (bound.get("apiVersion"), bound.get("kind")) != ("v1", "Pod") or not bound.get("name"):
        return "node requested token not bound to a pod"
    if not bound.get("uid"):
        return "node requested token with a pod binding without a uid"
    pod = write.cacher.find(PODS, exchange.info.namespace, bound["name"])
    if pod is None:
        raise StatusError.not_found(PODS, bound["name"])
    if uid_of(pod) != bound["uid"]:
        return f"the UID in the bound object reference ({bound['uid']}) does not match the UID in record. " \
               "The object might have been deleted and then recreated"
    if node_name_of(pod) != node:
        return "node requested token bound to a pod scheduled on a different node"
    audiences = spec.get("audiences") or [""]
    if len(audiences) > 1:
        return "node may only request 0 or 1 audiences"
    if audiences[0] in _audiences(write, pod):
        return ""
    info = exchange.info._replace(verb=_AUDIENCE, resource=None, unserved=("", audiences[0]), subresource="")
    if (await write.tools.authorizer.decide(Attributes(exchange.identity, info))).allowed:
        return ""
    return f'{exchange.identity.name} is not authorized to request tokens for audience "{audiences[0]}"'


def _audiences(write: Write, pod: Document) -> list[str]:
    """For whom the Pod's volumes need tokens: those of its own, and of drivers."""
    cacher, namespace, found = write.cacher, write.exchange.info.namespace, list[str]()
    for volume in dig(pod, "spec", "volumes", default=()):
        for source in dig(volume, "projected", "sources", default=()):
            if source.get("serviceAccountToken") is not None:
                found.append(source["serviceAccountToken"].get("audience") or "")
        driver = dig(volume, "csi", "driver")
        if claim := claim_name(pod, volume):
            bound = dig(cacher.find(PERSISTENTVOLUMECLAIMS, namespace, claim), "spec", "volumeName")
            driver = dig(cacher.find(PERSISTENTVOLUMES, "", bound), "spec", "csi", "driver") if bound else None
        if driver:
            requests = dig(cacher.find(CSIDRIVERS, "", driver), "spec", "tokenRequests", default=())
            found += [request.get("audience") or "" for request in requests]
    return found
