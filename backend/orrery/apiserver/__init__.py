"""kube-apiserver: all other components read and write the cluster's state through it.

Begin with chain.py, the path of every request; routes.py chooses its handler, and server.py makes the parts. The other
modules beside them are what the folders share: the request, users, flags, trace events and metrics.

    authentication/    who sends a request: certificates, tokens, impersonation
    flow_control/      priority and fairness: whether it begins, waits or fails
    authorization/     whether they may: Node authorizer, RBAC, ABAC, webhook
    policy/            the default roles and bindings
    verbs/             get, list, watch, create, update, patch, delete, reviews; bodies and formats
    subresources/      pods/binding, pods/eviction, pods/exec, deployments/scale ...
    endpoints/         what names no stored object: health, version, discovery, OpenAPI, metrics
    admission/         plugins that change or refuse a write, one file each
    storage/           objects as keys in etcd, encryption at rest, the watch cache
    extensions/        custom resources, aggregated APIs, calls of webhooks and kubelets
    audit/             counts, traces and logs each answer
    background/        the objects that the server creates itself, compaction, leader election

A request arrives as a remote call at port 6443: kind "METHOD /path", body an ``ApiRequest``; the answer is an
``ApiResponse``. A watch arrives as a stream: first the ``ApiResponse``, then events as ``{"type", "object"}``.

Rules
- No part knows the server: each gets its collaborators when it is made or called. An ``Exchange`` is only the request.
- All state is in etcd: any server may crash, and any server can answer any request.
- Every write is a transaction that fails if the object has changed since it was read. No write is lost.
- Objects are plain documents and are never changed once stored or sent: a write makes a new one.
- Errors are Status documents with Kubernetes' messages (``StatusError``). Any other exception is a bug and ends the
  process.
- The cause of a write flows through etcd and the watch cache to the watchers.

The package knows nothing about scheduling or controllers, and only the bootstrap policy names clients.
"""

from orrery.apiserver.config import ApiServerConfig
from orrery.apiserver.events import RequestAudited, RequestAuthorized, Verdict
from orrery.apiserver.server import ApiServer
from orrery.apiserver.storage.encryption import EncryptionKey, EncryptionRule, Provider

__all__ = [
    "ApiServer",
    "ApiServerConfig",
    "EncryptionKey",
    "EncryptionRule",
    "Provider",
    "RequestAudited",
    "RequestAuthorized",
    "Verdict",
]
