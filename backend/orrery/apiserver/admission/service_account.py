"""ServiceAccount: a Pod runs under an existing service account, by default ``default``, whose token is mounted into its
containers, and whose secrets for registries it uses.

In a new namespace that account may not exist yet: the plugin waits up to a second for its controller, as Kubernetes
does (``plugin/pkg/admission/serviceaccount``).
"""

from __future__ import annotations

import hashlib

from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.apiserver.authorization.node import used_by
from orrery.kernel import MILLISECOND, sleep
from orrery.kernel.kept_json import kept_json
from orrery.kernel.randomness import NAME_ALPHABET
from orrery.machinery.objects import Document, annotations_of, dig, name_of, put
from orrery.machinery.policies import mountable_secrets
from orrery.machinery.resources import SERVICEACCOUNTS
from orrery.machinery.storage.volumes import TOKEN_VOLUME
from orrery.machinery.wire import StatusError
from orrery.machinery.writing.defaults import add_default_service_account

DEFAULT = "default"
MIRROR = "kubernetes.io/config.mirror"
TOKEN_PATH = "/var/run/secrets/kubernetes.io/serviceaccount"
_VOLUME = {"projected": {"defaultMode": 0o644, "sources": [
    {"serviceAccountToken": {"expirationSeconds": 3607, "path": "token"}},
    {"configMap": {"name": "kube-root-ca.crt", "items": [{"key": "ca.crt", "path": "ca.crt"}]}},
    {"downwardAPI": {"items": [
        {"path": "namespace", "fieldRef": {"apiVersion": "v1", "fieldPath": "metadata.namespace"}},
    ]}},
]}}
_LOOKUPS = 10
_LOOKUP_PAUSE_NS = 100 * MILLISECOND


async def _admit(write: Write) -> None:
    if write.operation != CREATE or MIRROR in annotations_of(write.obj):
        return
    write.new = add_default_service_account(write.obj)
    found = await _account(write)
    if found.get("imagePullSecrets") and not write.obj["spec"].get("imagePullSecrets"):
        write.new = put(write.obj, "spec", "imagePullSecrets", value=found["imagePullSecrets"])
    mounts = write.obj["spec"].get("automountServiceAccountToken")
    if mounts is None:
        mounts = found.get("automountServiceAccountToken")
    if mounts is not False:
        write.new = with_token(write.obj)


async def _validate(write: Write) -> None:
    spec = write.obj.get("spec") or {}
    if write.operation == CREATE and MIRROR in annotations_of(write.obj):
        if why := _too_much(write.obj, spec):
            raise write.refusal(f"a mirror pod may not {why}")
        return
    account = await _account(write)
    if not mountable_secrets.are_limited(account):
        return
    if write.operation == CREATE:
        if why := mountable_secrets.refusal(spec, account):
            raise write.refusal(why)
    elif why := mountable_secrets.container_refusal(spec, account, "ephemeralContainers"):
        raise StatusError.of(500, "", why)


def _too_much(pod: Document, spec: Document) -> str:
    """What a Pod that shows a static Pod uses although its kubelet cannot have it."""
    if spec.get("serviceAccountName"):
        return "reference service accounts"
    if any(used_by(pod, "secrets")):
        return "reference secrets"
    sources = [part for one in spec.get("volumes") or () for part in dig(one, "projected", "sources", default=())]
    uses_token = any(part.get("serviceAccountToken") is not None for part in sources)
    return "use ServiceAccountToken volume projections" if uses_token else ""


async def _account(write: Write) -> Document:
    """The Pod's account. Raises StatusError 403 if there is none."""
    account, namespace = str(dig(write.obj, "spec", "serviceAccountName") or ""), write.exchange.info.namespace
    if not account:
        raise write.refusal(f"no service account specified for pod {namespace}/{name_of(write.obj)}")
    found = await _find(write, namespace, account)
    if found is None:
        why = f'error looking up service account {namespace}/{account}: serviceaccount "{account}" not found'
        raise write.refusal(why)
    return found


async def _find(write: Write, namespace: str, account: str) -> Document | None:
    found = write.cacher.find(SERVICEACCOUNTS, namespace, account)
    if found is not None:
        return found
    for lookups_left in range(_LOOKUPS if account == DEFAULT else 1, 0, -1):
        found = await write.tools.registry.storage.get(SERVICEACCOUNTS, namespace, account)
        if found is not None:
            return found
        if lookups_left > 1:
            await sleep(_LOOKUP_PAUSE_NS + write.exchange.process.random.below(_LOOKUP_PAUSE_NS))
    return None


def with_token(pod: Document) -> Document:
    """The Pod with the volume that holds its token, the cluster's authority and its namespace. Containers that mount
    something else at that path keep it."""
    spec = pod["spec"]
    own = [each["name"] for each in spec.get("volumes") or () if each.get("name", "").startswith(TOKEN_VOLUME)]
    name = own[0] if own else _volume_name(spec)
    mount = {"name": name, "readOnly": True, "mountPath": TOKEN_PATH}
    changed: Document = {}
    for field in ("initContainers", "containers"):
        listed = spec.get(field) or []
        changed[field] = [
            one if any(each.get("mountPath") == TOKEN_PATH for each in one.get("volumeMounts") or ())
            else {**one, "volumeMounts": [*(one.get("volumeMounts") or ()), mount]}
            for one in listed
        ]
        if changed[field] == listed:
            del changed[field]
    if not changed:
        return pod
    volumes = [*(spec.get("volumes") or ()), *(() if own else ({"name": name, **_VOLUME},))]
    return {**pod, "spec": {**spec, **changed, "volumes": volumes}}


def _volume_name(spec: Document) -> str:
    """Pods of one template get the same name, so that what was computed for one of them can be used for all."""
    digest = hashlib.sha256(kept_json(spec)).digest()
    return TOKEN_VOLUME + "".join(NAME_ALPHABET[byte % len(NAME_ALPHABET)] for byte in digest[:5])


def _handles(operation: str, what: str) -> bool:
    return (operation, what) in ((CREATE, "pods"), (UPDATE, "pods/ephemeralcontainers"))


PLUGIN = AdmissionPlugin("ServiceAccount", _handles, admit=_admit, validate=_validate)
