"""PodSecurity: Pods must satisfy the Pod Security Standard that the labels of their namespace ask for.

Only Pods are refused. For the templates of workloads there are warnings, so that their author sees why no Pods appear.
Source: ``k8s.io/pod-security-admission``.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.apiserver.admission_config import Settings
from orrery.machinery.objects import Document, dig, labels_of, name_of
from orrery.machinery.policies.pod_security import (
    LEVELS,
    PREFIX,
    PRIVILEGED,
    UNRESTRICTED,
    SecurityLevel,
    policies_of,
    violations,
)
from orrery.machinery.resources import NAMESPACES, PODS
from orrery.machinery.wire import StatusError

NAME = "PodSecurity"
_ENFORCED = f"{PREFIX}enforce-policy"
_TEMPLATE = ("spec", "template")
_TEMPLATES = {
    "replicationcontrollers": _TEMPLATE, "replicasets": _TEMPLATE, "deployments": _TEMPLATE, "statefulsets": _TEMPLATE,
    "daemonsets": _TEMPLATE, "jobs": _TEMPLATE, "cronjobs": ("spec", "jobTemplate", *_TEMPLATE),
}


async def _validate(write: Write) -> None:
    plural = write.exchange.info.plural
    if _settings(write) and plural != "namespaces" and (exempt := _exemption(write)):
        write.exchange.annotations[f"{PREFIX}exempt"] = exempt
        return
    if plural == "namespaces":
        _check_namespace(write)
    elif plural == "pods":
        old = write.old
        if old is None or (write.obj["spec"] is not old["spec"] and _images(write.obj) != _images(old)):
            _check_pod(write, write.obj, enforced=True)
    elif (template := dig(write.obj, *_TEMPLATES[plural])) is not None:
        _check_pod(write, template, enforced=False)


def _settings(write: Write) -> Settings:
    """The ``PodSecurityConfiguration``."""
    return write.tools.config.of(NAME)


def _defaults(write: Write) -> Settings:
    return _settings(write).get("defaults") or {}


def _exemption(write: Write) -> str:
    """Why a write is not checked, if it is not."""
    exempt = _settings(write).get("exemptions") or {}
    if not exempt:
        return ""
    template = _TEMPLATES.get(write.exchange.info.plural, ())
    runtime = dig(write.obj, *template, "spec", "runtimeClassName", default="")
    for field, kind, value in (
        ("namespaces", "namespace", write.exchange.info.namespace), ("usernames", "user", write.exchange.identity.name),
        ("runtimeClasses", "runtimeClass", runtime),
    ):
        if value in (exempt.get(field) or ()):
            return kind
    return ""


def _images(pod: Document) -> list[tuple[str, str]]:
    kinds = ("initContainers", "containers", "ephemeralContainers")
    return [(each["name"], each.get("image", "")) for kind in kinds for each in pod["spec"].get(kind) or ()]


def _check_pod(write: Write, pod: Mapping[str, Any], *, enforced: bool) -> None:
    exchange = write.exchange
    namespace = write.cacher.find(NAMESPACES, "", exchange.info.namespace)
    policies, _ = policies_of(labels_of(namespace or {}), _defaults(write))
    if enforced:
        exchange.annotations[_ENFORCED] = str(policies.enforce)
    if policies is UNRESTRICTED:
        return
    if audited := _listed(pod, policies.audit):
        exchange.annotations[f"{PREFIX}audit-violations"] = f"would violate PodSecurity {audited}"
    if enforced and (refused := _listed(pod, policies.enforce)):
        raise StatusError.forbidden(exchange.resource, name_of(pod), f"violates PodSecurity {refused}")
    if warned := _listed(pod, policies.warn):
        exchange.warnings.append(f"would violate PodSecurity {warned}")


def _listed(pod: Mapping[str, Any], policy: SecurityLevel) -> str:
    found = violations(pod, policy)
    return f'"{policy}": {", ".join(map(str, found))}' if found else ""


def _check_namespace(write: Write) -> None:
    """Its labels must be right if they are new; a stricter level warns about the Pods that violate it already."""
    defaults = _defaults(write)
    policies, causes = policies_of(labels_of(write.obj), defaults)
    before, wrong_before = policies_of(labels_of(write.old or {}), defaults)
    if causes and causes != wrong_before:
        raise StatusError.invalid(NAMESPACES, name_of(write.obj), causes)
    new, old = policies.enforce, before.enforce
    relaxed = new.minor == old.minor and LEVELS.index(new.level) <= LEVELS.index(old.level)
    if write.old is not None and new.level != PRIVILEGED and not relaxed:
        write.exchange.warnings.extend(_existing(write, new))


def _existing(write: Write, policy: SecurityLevel) -> list[str]:
    namespace = name_of(write.obj)
    pods: dict[str, list[str]] = {}
    for pod in write.cacher.listed(PODS, namespace):
        if reasons := ", ".join(each.reason for each in violations(pod, policy)):
            pods.setdefault(reasons, []).append(name_of(pod))
    if not pods:
        return []
    more = {1: "", 2: " (and 1 other pod)"}
    return [
        f'existing pods in namespace "{namespace}" violate the new PodSecurity enforce level "{policy}"',
        *sorted(f"{min(names)}{more.get(len(names), f' (and {len(names) - 1} other pods)')}: {reasons}"
                for reasons, names in pods.items()),
    ]


def _handles(operation: str, what: str) -> bool:
    return operation in (CREATE, UPDATE) and what in ("namespaces", "pods", "pods/ephemeralcontainers", *_TEMPLATES)


PLUGIN = AdmissionPlugin(NAME, _handles, validate=_validate)
