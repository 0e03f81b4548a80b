"""kube-apiserver: all other components read and write the cluster's state through it.

    chain.py           the path of every request, in order: begin here
    requests.py        verb, resource and name          deadlines.py       how long a request may take
    authentication/    who sends a request: certificates, tokens, impersonation; identity.py
    authorization/     whether they may: Node authorizer, RBAC        policy/            default roles and bindings
    admission/         plugins that change or refuse a write, one file each
    reading.py         get, list                        watching.py        watch
    writing.py         create, update, patch            deletion.py        delete, deletecollection
    applying.py        server-side apply                options.py         dryRun, fieldManager, fieldValidation
    revising.py        updates without losing concurrent writes
    subresources/      pods/binding, pods/eviction, deployments/scale ...; reviews.py: ``kubectl auth can-i``
    service_allocation.py   cluster addresses and node ports
    paths.py           health, version, discovery, OpenAPI, metrics      openapi_protobuf.py   OpenAPI for kubectl
    zpages.py          /flagz and /statusz
    documents.py, selection.py, rendering.py    a request's body, its selectors, the format of its answer
    storage.py         objects as keys in etcd          cacher.py          the watch cache
    aggregation.py     kinds of other servers                 remote_watch.py    watches of these
    encryption.py      encryption at rest
    audit.py           counts, trace, audit log         events.py          trace events
    bootstrap.py       the system's namespaces and the Service "kubernetes"
    custom_kinds.py    CustomResourceDefinitions              conversion.py      versions that a webhook converts
    remote.py          calls of webhooks and other servers
    flow_control/      priority and fairness              reconciling.py     work that follows changes
    background_tasks.py   bookmarks, compaction, expiry       server.py          the process

A request arrives as a remote call at port 6443: kind "METHOD /path", body an ``ApiRequest``; the answer is an
``ApiResponse``. A watch arrives as a stream: first the ``ApiResponse``, then events as ``{"type", "object"}``.

Rules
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
