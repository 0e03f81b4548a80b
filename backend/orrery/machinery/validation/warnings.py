"""What the API server accepts in an object, but warns of: kubectl prints it as ``Warning: …``.

Sources: ``WarningsOnCreate`` and ``WarningsOnUpdate`` of the strategies in ``kubernetes/pkg/registry``.
"""

from __future__ import annotations

import base64
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from orrery.machinery.objects import Document, annotations_of, dig, meta
from orrery.machinery.validation import addresses, names, pod_warnings
from orrery.machinery.validation.pod_warnings import DEPRECATED_LABELS
from orrery.machinery.validation.services import TOPOLOGY_HINTS, TOPOLOGY_MODE
from orrery.machinery.workloads import pod_specs

_BETA_CLASS = "volume.beta.kubernetes.io/storage-class"
_TLS = "kubernetes.io/tls"
_MOUNTABLE = "kubernetes.io/enforce-mountable-secrets"
_MANY_COMPLETIONS, _MANY_PODS = 100_000, 10_000
_FORMATS = (
    "bsonobjectid", "uri", "email", "hostname", "ipv4", "ipv6", "cidr", "mac", "uuid", "uuid3", "uuid4", "uuid5",
    "isbn", "isbn10", "isbn13", "creditcard", "ssn", "hexcolor", "rgbcolor", "byte", "password", "date",
    "duration", "datetime", "date-time", "k8s-short-name", "k8s-long-name", "int32", "int64", "float", "double",
)
_NO_SCHEMAS = ("additionalPrinterColumns", "default", "enum", "example")
_INGRESS_CLASS = "kubernetes.io/ingress.class"
_BALANCER = {"status.loadBalancer.ingress": ""}
_STATUS_ADDRESSES = {  # lists of addresses, and what follows the index in warnings
    "Pod": {"status.podIPs": ".ip", "status.hostIPs": ".ip"}, "Service": _BALANCER, "Ingress": _BALANCER,
}
_SILENT_IN_VOLUMES = ("flocker", "quobyte")  # deprecated, but only Pods get a warning


def of(obj: Document, old: Document | None = None) -> list[str]:
    """The warnings for a new object, or for a new version of an old one."""
    check = _CHECKS.get(obj.get("kind", ""))
    return [] if check is None else list(check(obj, old))


def of_status(obj: Document) -> list[str]:
    """The warnings for a new status: addresses in an unusual form."""
    lists = _STATUS_ADDRESSES.get(obj.get("kind", ""), {})
    return [
        text for path, end in lists.items() for index, one in enumerate(dig(obj, *path.split("."), default=()))
        for text in addresses.address_warnings(f"{path}[{index}]{end}", one.get("ip") or "")
    ]


def _name(obj: Document, used_in: str) -> Iterator[str]:
    problems = names.label(meta(obj).get("name", ""))
    if problems:
        yield (
            f"metadata.name: this is used in {used_in}, which can result in surprising behavior; a DNS label is "
            f"recommended: [{' '.join(problems)}]"
        )


def _pod(obj: Document, old: Document | None) -> Iterator[str]:
    if old is None:
        yield from _name(obj, "the Pod's hostname")
        yield from pod_warnings.of_template("", obj) if annotations_of(obj) else _of_spec(obj.get("spec") or {})


@pod_specs.once
def _of_spec(spec: Document) -> Sequence[str]:
    """The warnings about a Pod without annotations."""
    return tuple(pod_warnings.of_template("", {"metadata": {}, "spec": spec}))


def _workload(*path: str) -> Callable[[Document, Document | None], Iterator[str]]:
    """For kinds with a Pod template at that path, which is looked at when the specification changes."""

    def check(obj: Document, old: Document | None) -> Iterator[str]:
        if old is None and obj["kind"] != "DaemonSet":
            yield from _name(obj, "Pod names and hostnames")
        if old is None or old.get("spec") != obj.get("spec"):
            yield from _many_indexes(".".join(path[:-1]), dig(obj, *path[:-1], default={}))
            yield from pod_warnings.of_template(".".join(path), dig(obj, *path, default={}))
            for index, claim in enumerate(obj["spec"].get("volumeClaimTemplates") or ()):
                yield from pod_warnings.of_claim(f"spec.volumeClaimTemplates[{index}]", claim.get("spec") or {})
            if obj["kind"] == "StatefulSet" and (obj["spec"].get("revisionHistoryLimit") or 0) < 0:
                why = "a negative value retains all historical revisions; a value >= 0 is recommended"
                yield f"spec.revisionHistoryLimit: {why}"

    return check


def _pod_template(obj: Document, old: Document | None) -> Iterator[str]:
    if old is None or old.get("template") != obj.get("template"):
        yield from pod_warnings.of_template("template", obj.get("template") or {})


def _secret(obj: Document, old: Document | None) -> Iterator[str]:
    """A TLS Secret without a certificate or key in it. Whether they belong together is not checked."""
    for key, what in (("tls.crt", "certificate"), ("tls.key", "key")) if obj.get("type") == _TLS else ():
        if b"-----BEGIN " not in base64.b64decode(dig(obj, "data", key, default="")):
            yield f"tls: failed to find any PEM data in {what} input"
            return


def _many_indexes(path: str, spec: Document) -> Iterator[str]:
    """An indexed Job whose status could become too large."""
    many = (spec.get("completions") or 0) > _MANY_COMPLETIONS and (spec.get("parallelism") or 0) > _MANY_PODS
    if spec.get("completionMode") == "Indexed" and many:
        yield (
            f"{path}: In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than "
            "10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail"
        )


def _service(obj: Document, old: Document | None) -> Iterator[str]:
    if TOPOLOGY_HINTS in annotations_of(obj):
        yield f"annotation {TOPOLOGY_HINTS} is deprecated, please use {TOPOLOGY_MODE} instead"
    spec = obj["spec"]
    kind, external, headless = spec.get("type"), spec.get("externalIPs") or (), spec.get("clusterIP") == "None"
    for index, address in enumerate(() if headless else spec.get("clusterIPs") or ()):
        yield from addresses.address_warnings(f"spec.clusterIPs[{index}]", address)
    if kind == "ClusterIP" and headless:
        for field in ("loadBalancerIP", "externalIPs"):
            if spec.get(field):
                yield f"spec.{field} is ignored for headless services"
        if spec.get("sessionAffinity") not in (None, "", "None"):
            yield "spec.SessionAffinity is ignored for headless services"
    for index, address in enumerate(external):
        yield from addresses.address_warnings(f"spec.externalIPs[{index}]", address)
    if external and kind != "ExternalName" and not headless:
        yield "spec.externalIPs is deprecated and may no longer be implemented in some clusters"
    yield from addresses.address_warnings("spec.loadBalancerIP", spec.get("loadBalancerIP") or "")
    for index, cidr in enumerate(spec.get("loadBalancerSourceRanges") or ()):
        yield from addresses.network_warnings(f"spec.loadBalancerSourceRanges[{index}]", cidr)
    if kind == "ExternalName" and external:
        yield 'spec.externalIPs is ignored when spec.type is "ExternalName"'
    if kind != "ExternalName" and spec.get("externalName"):
        yield 'spec.externalName is ignored when spec.type is not "ExternalName"'
    if spec.get("trafficDistribution") == "PreferClose":
        yield 'spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"'


def _account(obj: Document, old: Document | None) -> Iterator[str]:
    if _MOUNTABLE in annotations_of(obj) and _MOUNTABLE not in annotations_of(old or {}):
        why = "deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets"
        yield f"metadata.annotations[{_MOUNTABLE}]: {why}"


def _node(obj: Document, old: Document | None) -> Iterator[str]:
    spec = obj.get("spec") or {}
    if spec.get("configSource") is not None:
        yield "spec.configSource: the feature is no longer supported"
    if spec.get("externalID"):
        yield "spec.externalID: this field is deprecated, and is unused by Kubernetes"
    for index, cidr in enumerate(spec.get("podCIDRs") or ()):
        yield from addresses.network_warnings(f"spec.podCIDRs[{index}]", cidr)


def _endpoints(obj: Document, old: Document | None) -> Iterator[str]:
    for at, subset in enumerate(obj.get("subsets") or ()):
        for group in ("addresses", "notReadyAddresses"):
            for index, one in enumerate(subset.get(group) or ()):
                yield from addresses.address_warnings(f"subsets[{at}].{group}[{index}].ip", one.get("ip") or "")


def _slice(obj: Document, old: Document | None) -> Iterator[str]:
    if obj.get("addressType") == "FQDN":
        yield "addressType: FQDN endpoints are deprecated"
    for at, endpoint in enumerate(obj.get("endpoints") or () if obj.get("addressType") != "FQDN" else ()):
        for index, address in enumerate(endpoint.get("addresses") or ()):
            yield from addresses.address_warnings(f"endpoints[{at}].addresses[{index}]", address)


def _policy(obj: Document, old: Document | None) -> Iterator[str]:
    """Networks in the rules of a NetworkPolicy."""
    for direction, side in (("ingress", "from"), ("egress", "to")):
        for at, rule in enumerate(obj["spec"].get(direction) or ()):
            for index, peer in enumerate(rule.get(side) or ()):
                path, block = f"spec.{direction}[{at}].{side}[{index}].ipBlock", peer.get("ipBlock") or {}
                yield from addresses.network_warnings(f"{path}.cidr", block.get("cidr") or "")
                for number, part in enumerate(block.get("except") or ()):
                    yield from addresses.network_warnings(f"{path}.except[{number}]", part)


def _volume(obj: Document, old: Document | None) -> Iterator[str]:
    yield from _storage_class(obj)
    if obj["spec"].get("persistentVolumeReclaimPolicy") == "Recycle":
        yield (
            "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended "
            "approach is to use dynamic provisioning."
        )
    terms = dig(obj, "spec", "nodeAffinity", "required", "nodeSelectorTerms", default=())
    yield from pod_warnings.deprecated_expressions("spec.nodeAffinity.required.nodeSelectorTerms", terms)
    sources = {kind: source for kind, source in obj["spec"].items() if kind not in _SILENT_IN_VOLUMES}
    yield from pod_warnings.deprecated_volumes("spec", sources)


def _claim(obj: Document, old: Document | None) -> Iterator[str]:
    yield from _storage_class(obj)
    yield from pod_warnings.of_claim("spec", obj["spec"])


def _storage_class(obj: Document) -> Iterator[str]:
    if _BETA_CLASS in annotations_of(obj):
        why = 'deprecated since v1.8; use "storageClassName" attribute instead'
        yield f"metadata.annotations[{_BETA_CLASS}]: {why}"


def _ingress(obj: Document, old: Document | None) -> Iterator[str]:
    if old is None and _INGRESS_CLASS in annotations_of(obj) and not obj["spec"].get("ingressClassName"):
        yield f"annotation \"{_INGRESS_CLASS}\" is deprecated, please use 'spec.ingressClassName' instead"


def _class(obj: Document, old: Document | None) -> Iterator[str]:
    topologies: Any = obj.get("allowedTopologies") or ()
    for at, topology in enumerate(topologies):
        for index, expression in enumerate(topology.get("matchLabelExpressions") or ()):
            if expression.get("key") in DEPRECATED_LABELS:
                path = f"allowedTopologies[{at}].matchLabelExpressions[{index}].key"
                yield f"{path}: {DEPRECATED_LABELS[expression['key']]}"


def _runtime_class(obj: Document, old: Document | None) -> Iterator[str]:
    for key in dig(obj, "scheduling", "nodeSelector", default=()):
        if key in DEPRECATED_LABELS:
            yield f"scheduling.nodeSelector: {DEPRECATED_LABELS[key]}"


def _capacity(obj: Document, old: Document | None) -> Iterator[str]:
    yield from pod_warnings.deprecated_keys("nodeTopology", obj.get("nodeTopology") or {})
    for key in dig(obj, "nodeTopology", "matchLabels", default=()):
        if key in DEPRECATED_LABELS:
            yield f"nodeTopology.matchLabels.{key}: {DEPRECATED_LABELS[key]}"


def _csi_driver(obj: Document, old: Document | None) -> Iterator[str]:
    tokens, before = (dig(one or {}, "spec", "tokenRequests") for one in (obj, old))
    if tokens and tokens != before and "serviceAccountTokenInSecrets" not in obj["spec"]:
        yield (
            "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent "
            "possible logging of tokens in volume attributes"
        )


def _devices(obj: Document, old: Document | None) -> Iterator[str]:
    driver = obj["spec"]["driver"]
    if driver != driver.lower():
        yield f'spec.driver: driver names should be lowercase; "{driver}" contains uppercase characters'


def _definition(obj: Document, old: Document | None) -> Iterator[str]:
    """Formats in the schemas of custom resources that nothing checks."""
    if old is None or old.get("spec") != obj.get("spec"):
        for name in sorted(_formats(dig(obj, "spec", "versions", default=()))):
            if name not in _FORMATS:
                yield f'unrecognized format "{name}"'


def _formats(part: Any) -> set[str]:
    """The formats anywhere in a schema."""
    if isinstance(part, Mapping):
        own = part.get("format")
        found = {own} if isinstance(own, str) and own and "type" in part else set()
        return found.union(*(_formats(value) for key, value in part.items() if key not in _NO_SCHEMAS))
    return set().union(*map(_formats, part)) if isinstance(part, Sequence) and not isinstance(part, str) else set()


_TEMPLATE = _workload("spec", "template")
_CHECKS: dict[str, Callable[[Document, Document | None], Iterator[str]]] = {
    "Pod": _pod, "Deployment": _TEMPLATE, "ReplicaSet": _TEMPLATE, "StatefulSet": _TEMPLATE, "DaemonSet": _TEMPLATE,
    "ReplicationController": _TEMPLATE, "Job": _TEMPLATE,
    "CronJob": _workload("spec", "jobTemplate", "spec", "template"),
    "Service": _service, "PersistentVolume": _volume, "PersistentVolumeClaim": _claim, "Ingress": _ingress,
    "StorageClass": _class, "ServiceAccount": _account, "Node": _node, "EndpointSlice": _slice,
    "NetworkPolicy": _policy, "CustomResourceDefinition": _definition, "ResourceSlice": _devices,
    "PodTemplate": _pod_template, "Secret": _secret, "Endpoints": _endpoints,
    "RuntimeClass": _runtime_class, "CSIStorageCapacity": _capacity, "CSIDriver": _csi_driver,
}
