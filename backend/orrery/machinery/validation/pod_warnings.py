"""What the API server accepts in Pods and their templates, but warns of.

Source: ``kubernetes/pkg/api/pod/warnings.go``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Object
from orrery.machinery.validation import addresses, names, overlapping_files
from orrery.machinery.validation.pod_annotations import APPARMOR, SECCOMP, SECCOMP_OF, apparmor_profile, each_container

CURRENT_LABELS = {
    "beta.kubernetes.io/arch": "kubernetes.io/arch",
    "beta.kubernetes.io/os": "kubernetes.io/os",
    "failure-domain.beta.kubernetes.io/region": "topology.kubernetes.io/region",
    "failure-domain.beta.kubernetes.io/zone": "topology.kubernetes.io/zone",
    "beta.kubernetes.io/instance-type": "node.kubernetes.io/instance-type",
}
DEPRECATED_LABELS = {
    "beta.kubernetes.io/arch": 'deprecated since v1.14; use "kubernetes.io/arch" instead',
    "beta.kubernetes.io/os": 'deprecated since v1.14; use "kubernetes.io/os" instead',
    "failure-domain.beta.kubernetes.io/region": 'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
    "failure-domain.beta.kubernetes.io/zone": 'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
    "beta.kubernetes.io/instance-type": 'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
    "app.kubernetes.io/created-by": "deprecated since v1.9",
    "scheduler.alpha.kubernetes.io/preferAvoidPods": "deprecated since v1.22; use Taints and Tolerations instead",
    "node-role.kubernetes.io/master": 'use "node-role.kubernetes.io/control-plane" instead',
}
_DEPRECATED_ANNOTATIONS = {
    "scheduler.alpha.kubernetes.io/critical-pod": (
        'non-functional in v1.16+; use the "priorityClassName" field instead'
    ),
    "security.alpha.kubernetes.io/sysctls": 'non-functional in v1.11+; use the "sysctls" field instead',
    "security.alpha.kubernetes.io/unsafe-sysctls": 'non-functional in v1.11+; use the "sysctls" field instead',
}
_DEPRECATED_VOLUMES = {
    "photonPersistentDisk": "deprecated in v1.11, non-functional in v1.16+",
    "gitRepo": "deprecated in v1.11, and disabled by default in v1.33+",
    "scaleIO": "deprecated in v1.16, non-functional in v1.22+",
    "flocker": "deprecated in v1.22, non-functional in v1.25+",
    "storageos": "deprecated in v1.22, non-functional in v1.25+",
    "quobyte": "deprecated in v1.22, non-functional in v1.25+",
    "glusterfs": "deprecated in v1.25, non-functional in v1.26+",
    "cephfs": "deprecated in v1.28, non-functional in v1.31+",
    "rbd": "deprecated in v1.28, non-functional in v1.31+",
}
_OLD_SECCOMP = 'non-functional in v1.27+; use the "seccompProfile" field instead'
_OLD_APPARMOR = 'deprecated since v1.30; use the "appArmorProfile" field instead'
_REQUIRED, _PREFERRED = (f"{word}DuringSchedulingIgnoredDuringExecution" for word in ("required", "preferred"))
_NO_SELECTOR = "a null labelSelector results in matching no pod"
_BYTES = ("memory", "ephemeral-storage")


def of_template(path: str, template: Object) -> Iterator[str]:
    """The warnings for a Pod (``path`` is empty) or for the Pod template at a path."""
    start = f"{path}." if path else ""
    pod, at = template.get("spec") or {}, f"{start}spec"
    annotations = (template.get("metadata") or {}).get("annotations") or {}
    yield from _placement(at, pod)
    for key, why in _DEPRECATED_ANNOTATIONS.items():
        if key in annotations:
            yield f"{start}metadata.annotations[{key}]: {why}"
    for index, volume in enumerate(pod.get("volumes") or ()):
        yield from _volume(f"{at}.volumes[{index}]", volume)
    yield from overlapping_files.warnings(pod.get("volumes") or ())
    yield from _repeated(f"{at}.hostAliases", pod.get("hostAliases") or (), "ip")
    yield from _repeated(f"{at}.imagePullSecrets", pod.get("imagePullSecrets") or (), "name")
    for index, secret in enumerate(pod.get("imagePullSecrets") or ()):
        if not secret.get("name"):
            yield f'{at}.imagePullSecrets[{index}].name: invalid empty name ""'
    yield from fractions(f"{at}.overhead", pod.get("overhead"), _BYTES)
    if SECCOMP in annotations and (pod.get("securityContext") or {}).get("seccompProfile") is None:
        yield f"{start}metadata.annotations[{SECCOMP}]: {_OLD_SECCOMP}"
    containers = list(each_container(pod, at))
    for where, container in containers:
        yield from _old_profiles(f"{start}metadata.annotations", annotations, container, of_template=bool(path))
        for name in _BYTES:
            for group in ("limits", "requests"):
                amounts = (container.get("resources") or {}).get(group)
                yield from fractions(f"{where}.resources.{group}", amounts, (name,))
        yield from _variables(f"{where}.env", container.get("env") or ())
    yield from _ports([
        (f"{where}.ports[{index}]", port)
        for where, container in containers for index, port in enumerate(container.get("ports") or ())
    ])
    if (pod.get("terminationGracePeriodSeconds") or 0) < 0:
        yield (
            f"{at}.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1"
        )
    yield from _pod_affinity(f"{at}.affinity", pod.get("affinity") or {})
    for index, server in enumerate((pod.get("dnsConfig") or {}).get("nameservers") or ()):
        yield from addresses.address_warnings(f"{at}.dnsConfig.nameservers[{index}]", server)
    for index, alias in enumerate(pod.get("hostAliases") or ()):
        yield from addresses.address_warnings(f"{at}.hostAliases[{index}].ip", alias.get("ip") or "")


def _old_profiles(path: str, annotations: Object, container: Object, *, of_template: bool) -> Iterator[str]:
    """Annotations in place of a container's security profiles. A Pod gets the AppArmor field from its annotation."""
    context, name = container.get("securityContext") or {}, container.get("name")
    if f"{SECCOMP_OF}{name}" in annotations and context.get("seccompProfile") is None:
        yield f"{path}[{SECCOMP_OF}{name}]: {_OLD_SECCOMP}"
    if of_template and f"{APPARMOR}{name}" in annotations and context.get("appArmorProfile") is None:
        yield f"{path}[{APPARMOR}{name}]: {_OLD_APPARMOR}"


def apparmor_annotations(pod: Object) -> Iterator[str]:
    """Annotations of a new Pod that say more about AppArmor than its fields do."""
    annotations, spec = (pod.get("metadata") or {}).get("annotations"), pod.get("spec") or {}
    if not annotations or (spec.get("os") or {}).get("name") == "windows":
        return
    of_whole = (spec.get("securityContext") or {}).get("appArmorProfile")
    for _, container in each_container(spec, "spec"):
        key, own = f"{APPARMOR}{container.get('name')}", container.get("securityContext") or {}
        is_only_hint = key in annotations and own.get("appArmorProfile") is None
        if is_only_hint and (of_whole is None or apparmor_profile(annotations[key]) != of_whole):
            yield f"metadata.annotations[{key}]: {_OLD_APPARMOR}"


def fractions(path: str, amounts: Object | None, resources: Sequence[str]) -> Iterator[str]:
    """Amounts of bytes that are no whole numbers: ``memory: 100m``."""
    for name in resources:
        value = (amounts or {}).get(name)
        if value is not None and quantity.milli(value) % 1000:
            shown = quantity.canonical(value)
            yield f'{path}[{name}]: fractional byte value "{shown}" is invalid, must be an integer'


def deprecated_volumes(path: str, volume: Object) -> Iterator[str]:
    """Types of volumes that no longer work."""
    for source, why in _DEPRECATED_VOLUMES.items():
        if volume.get(source) is not None:
            yield f"{path}.{'storageOS' if source == 'storageos' else source}: {why}"


def deprecated_expressions(path: str, terms: Sequence[Object]) -> Iterator[str]:
    """Node selector terms with deprecated labels."""
    for index, term in enumerate(terms):
        yield from deprecated_keys(f"{path}[{index}]", term)


def deprecated_keys(path: str, term: Object) -> Iterator[str]:
    """The expressions of one term or selector that name deprecated labels."""
    for index, expression in enumerate(term.get("matchExpressions") or ()):
        key = expression.get("key", "")
        if key in DEPRECATED_LABELS:
            yield f"{path}.matchExpressions[{index}].key: {key} is {DEPRECATED_LABELS[key]}"


def _placement(path: str, pod: Object) -> Iterator[str]:
    for key in pod.get("nodeSelector") or ():
        if key in DEPRECATED_LABELS:
            yield f"{path}.nodeSelector[{key}]: {DEPRECATED_LABELS[key]}"
    nodes = (pod.get("affinity") or {}).get("nodeAffinity") or {}
    where = f"{path}.affinity.nodeAffinity"
    terms = (nodes.get(_REQUIRED) or {}).get("nodeSelectorTerms") or ()
    yield from deprecated_expressions(f"{where}.{_REQUIRED}.nodeSelectorTerms", terms)
    for index, term in enumerate(nodes.get(_PREFERRED) or ()):
        at, preference = f"{where}.{_PREFERRED}[{index}].preference", term.get("preference") or {}
        yield from deprecated_keys(at, preference)
        for number, expression in enumerate(preference.get("matchExpressions") or ()):
            for place, value in enumerate(expression.get("values") or ()):
                for problem in names.label_value(value):
                    yield f"{at}.matchExpressions[{number}].values[{place}]: {value} is invalid, {problem}"
    for index, constraint in enumerate(pod.get("topologySpreadConstraints") or ()):
        at, key = f"{path}.topologySpreadConstraints[{index}]", constraint.get("topologyKey", "")
        if key in DEPRECATED_LABELS:
            yield f"{at}.topologyKey: {key} is {DEPRECATED_LABELS[key]}"
        if constraint.get("labelSelector") is None:
            yield f"{at}.labelSelector: {_NO_SELECTOR}"


def _pod_affinity(path: str, affinity: Object) -> Iterator[str]:
    for kind in ("podAffinity", "podAntiAffinity"):
        rules = affinity.get(kind) or {}
        for index, term in enumerate(rules.get(_REQUIRED) or ()):
            if term.get("labelSelector") is None:
                yield f"{path}.{kind}.{_REQUIRED}[{index}].labelSelector: {_NO_SELECTOR}"
        for index, term in enumerate(rules.get(_PREFERRED) or ()):
            if (term.get("podAffinityTerm") or {}).get("labelSelector") is None:
                yield f"{path}.{kind}.{_PREFERRED}[{index}].podAffinityTerm.labelSelector: {_NO_SELECTOR}"


def _volume(path: str, volume: Object) -> Iterator[str]:
    yield from deprecated_volumes(path, volume)
    claim = (volume.get("ephemeral") or {}).get("volumeClaimTemplate")
    if claim:
        yield from of_claim(f"{path}.ephemeral.volumeClaimTemplate.spec", claim.get("spec") or {})


def of_claim(path: str, spec: Object) -> Iterator[str]:
    """The warnings for the specification of a PersistentVolumeClaim."""
    for group in ("requests", "limits"):
        yield from fractions(f"{path}.resources.{group}", (spec.get("resources") or {}).get(group), ("storage",))


def _repeated(path: str, items: Sequence[Object], key: str) -> Iterator[str]:
    seen: dict[str, None] = {}
    for index, item in enumerate(items):
        value = item.get(key) or ""
        if value in seen:
            yield f'{path}[{index}].{key}: duplicate {key} "{value}"'
        seen[value] = None


def _variables(path: str, variables: Sequence[Object]) -> Iterator[str]:
    seen: dict[str, None] = {}
    for index, variable in enumerate(variables):
        name, value = variable.get("name", ""), variable.get("value") or ""
        reference = f"$({name})"
        extends = reference in value and value != reference and not variable.get("valueFrom")
        if name in seen and not extends:
            yield f'{path}[{index}]: hides previous definition of "{name}", which may be dropped when using apply'
        seen[name] = None


def _ports(ports: Sequence[tuple[str, Object]]) -> Iterator[str]:
    alike: dict[tuple[Any, Any], list[tuple[str, Object]]] = {}
    for path, port in ports:
        others = alike.setdefault((port.get("containerPort"), port.get("protocol")), [])
        host, address = port.get("hostPort") or 0, port.get("hostIP") or ""
        if address and not host:
            shown = f"HostPort:0 ContainerPort:{port.get('containerPort', 0)} Protocol:{port.get('protocol', '')}"
            yield f"{path}: hostIP set without hostPort: {{Name:{port.get('name', '')} {shown} HostIP:{address}}}"
        for other_path, other in others:
            other_host, other_address = other.get("hostPort") or 0, other.get("hostIP") or ""
            if (host, address) == (other_host, other_address):
                yield f"{path}: duplicate port definition with {other_path}"
            elif not host or not other_host:
                yield f"{path}: overlapping port definition with {other_path}"
            elif host == other_host and bool(address) != bool(other_address):
                yield f"{path}: dangerously ambiguous port definition with {other_path}"
        others.append((path, port))
    names: dict[str, str] = {}
    for path, port in ports:
        name = port.get("name")
        if name in names:
            first = names[name]
            yield (
                f'{path}: duplicate port name "{name}" with {first}, services and probes that select ports by name '
                f"will use {first}"
            )
        elif name:
            names[name] = path
