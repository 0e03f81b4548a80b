"""Checks of a Pod's containers: regular ones, init containers, and those that ``kubectl debug`` adds."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.machinery.objects import Object
from orrery.machinery.validation import actions, amounts, container_fields, names, references, security
from orrery.machinery.validation.causes import (
    duplicate,
    forbidden,
    invalid,
    named,
    not_found,
    not_supported,
    one_of,
    required,
    too_many,
)
from orrery.machinery.validation.pod_fields import PULL_POLICIES, RESTART_POLICIES, choice
from orrery.machinery.wire import StatusCause

Items = Sequence[Object]
Volumes = container_fields.Volumes

MESSAGE_POLICIES = ("File", "FallbackToLogsOnError")
_RULE_ACTIONS = ("Restart", "RestartAllContainers")
_MAX_RULES, _MAX_CODES = 20, 255
_NOT_IN_INIT = ("lifecycle", *actions.PROBES)
_NOT_IN_EPHEMERAL = (
    "ports", "resources", "resizePolicy", "restartPolicy", "restartPolicyRules", *actions.PROBES, "lifecycle"
)


def containers(spec: Object, field: str, volumes: Volumes) -> list[StatusCause]:
    """All containers of a Pod's spec; ``volumes`` are those that they can mount."""
    regular, inits = spec.get("containers") or (), spec.get("initContainers") or ()
    causes = [] if regular else [required(f"{field}.containers")]
    taken: list[str] = []
    for index, container in enumerate(regular):
        path = f"{field}.containers[{index}]"
        causes += _common(container, path, spec, volumes) + _unique(container, path, taken)
        causes += actions.probes_and_hooks(container, path, spec) + _restarts(container, path)
    causes += container_fields.host_ports(regular, f"{field}.containers")
    for index, container in enumerate(inits):
        path, stays = f"{field}.initContainers[{index}]", container.get("restartPolicy") == "Always"
        causes += _common(container, path, spec, volumes) + _restarts(container, path, of_init=True)
        causes += _unique(container, path, taken)
        causes += container_fields.host_ports([container], f"{field}.initContainers")
        causes += actions.probes_and_hooks(container, path, spec) if stays else _of_plain_init(container, path)
    return causes + _ephemeral(spec, f"{field}.ephemeralContainers", taken, volumes)


def _of_plain_init(container: Object, path: str) -> list[StatusCause]:
    """An init container ends before the others start, so that nothing probes or resizes it."""
    detail = "may not be set for init containers without restartPolicy=Always"
    causes = [forbidden(f"{path}.{each}", detail) for each in _NOT_IN_INIT if container.get(each) is not None]
    detail = "must not be set to 'RestartContainer' for non-sidecar initContainers"
    return causes + [
        invalid(f"{path}.resizePolicy[{index}].restartPolicy", policy["restartPolicy"], detail)
        for index, policy in enumerate(container.get("resizePolicy") or ())
        if policy.get("restartPolicy") == "RestartContainer"
    ]


def _ephemeral(spec: Object, field: str, others: list[str], volumes: Volumes) -> list[StatusCause]:
    causes: list[StatusCause] = []
    taken = list(others)
    for index, container in enumerate(spec.get("ephemeralContainers") or ()):
        path, target = f"{field}[{index}]", container.get("targetContainerName")
        causes += _common(container, path, spec, volumes) + container_fields.image_padding(container, path)
        causes += _unique(container, path, taken)
        if target and target not in others:
            causes.append(not_found(f"{path}.targetContainerName", target))
        detail = "cannot be set for an Ephemeral Container"
        given = {**container, "resources": container.get("resources") or None}
        causes += [forbidden(f"{path}.{each}", detail) for each in _NOT_IN_EPHEMERAL if given.get(each) is not None]
        for at, mount in enumerate(container.get("volumeMounts") or ()):
            parts = [kind for kind in ("subPath", "subPathExpr") if mount.get(kind)]
            causes += [forbidden(f"{path}.volumeMounts[{at}].{kind}", detail) for kind in parts]
    return causes


def _unique(container: Object, path: str, taken: list[str]) -> list[StatusCause]:
    name = container.get("name") or ""
    causes = [duplicate(f"{path}.name", name)] if name and name in taken else []
    taken.append(name)
    return causes


def _restarts(container: Object, path: str, *, of_init: bool = False) -> list[StatusCause]:
    policy, rules = container.get("restartPolicy"), container.get("restartPolicyRules") or ()
    causes = one_of(f"{path}.restartPolicy", policy, sorted(RESTART_POLICIES))
    if rules and policy is None:
        causes.append(required(f"{path}.restartPolicy", "must specify restartPolicy when restart rules are used"))
        if of_init:
            return causes
    if len(rules) > _MAX_RULES:
        causes.append(too_many(f"{path}.restartPolicyRules", len(rules), _MAX_RULES))
    for index, rule in enumerate(rules):
        causes += _rule(rule, f"{path}.restartPolicyRules[{index}]")
    return causes


def _rule(rule: Object, path: str) -> list[StatusCause]:
    """When a container is restarted whatever its policy says."""
    action, codes = rule.get("action"), rule.get("exitCodes")
    causes = [] if action in _RULE_ACTIONS else [not_supported(f"{path}.action", action or "", _RULE_ACTIONS)]
    if codes is None:
        return [*causes, required(f"{path}.exitCodes", "must be specified")]
    if codes.get("operator") not in ("In", "NotIn"):
        causes.append(not_supported(f"{path}.exitCodes.operator", codes.get("operator") or "", ("In", "NotIn")))
    values = codes.get("values") or ()
    if len(values) > _MAX_CODES:
        causes.append(too_many(f"{path}.exitCodes.values", len(values), _MAX_CODES))
    return causes


def _common(container: Object, path: str, spec: Object, volumes: Volumes) -> list[StatusCause]:
    """What applies to every container."""
    causes = named(f"{path}.name", container.get("name") or "", names.label)
    if not container.get("image"):
        causes.append(required(f"{path}.image"))
    message_policy = container.get("terminationMessagePolicy")
    causes += choice(message_policy, MESSAGE_POLICIES, f"{path}.terminationMessagePolicy")
    causes += container_fields.ports(container.get("ports") or (), f"{path}.ports")
    causes += container_fields.variables(container.get("env") or (), f"{path}.env")
    causes += references.variable_sources(container.get("envFrom") or (), f"{path}.envFrom")
    causes += container_fields.mounts(container, f"{path}.volumeMounts", volumes)
    causes += container_fields.devices(container, f"{path}.volumeDevices", volumes)
    causes += choice(container.get("imagePullPolicy"), PULL_POLICIES, f"{path}.imagePullPolicy")
    claims = [str(claim.get("name")) for claim in spec.get("resourceClaims") or ()]
    causes += amounts.resources(container.get("resources") or {}, f"{path}.resources", claims)
    policies = container.get("resizePolicy") or ()
    causes += amounts.resize_policy(policies, spec.get("restartPolicy"), f"{path}.resizePolicy")
    return causes + security.container_context(
        container.get("securityContext") or {}, f"{path}.securityContext", host_users=spec.get("hostUsers") is not False
    )
