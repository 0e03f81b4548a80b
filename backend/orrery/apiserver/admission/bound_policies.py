"""What the plugins for ValidatingAdmissionPolicies and MutatingAdmissionPolicies share: which policies are in force for
a write, and with which parameters.

Source: ``apiserver/pkg/admission/plugin/policy/generic``.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from orrery.apiserver.admission import conditions
from orrery.apiserver.admission.plugin import Write
from orrery.machinery import selectors
from orrery.machinery.cel import CelError, program
from orrery.machinery.objects import Document, Object, meta
from orrery.machinery.policies.admission_rules import GROUP, MatchedWrite, matched
from orrery.machinery.resource import Resource


def in_force(write: Write, policies: Resource, bindings: Resource) -> Iterator[tuple[Document, Document, Resource]]:
    """The policies for this write, each with a binding and the version of the kind that it wants."""
    target = conditions.target_of(write)
    for policy, binding in _bound(write, policies, bindings):
        target = target._replace(new=write.new)  # the policy before may have changed it
        version = matched(policy["spec"]["matchConstraints"], target, "resourceRules")
        if version is not None and _is_bound(binding, target):
            yield policy, binding, version


def _bound(write: Write, policies: Resource, bindings: Resource) -> Iterator[tuple[Document, Document]]:
    """First the policies from files. Only they see writes of policies and webhook configurations."""
    static = write.tools.static.objects
    for binding in static.get(bindings.plural, {}).values():
        yield static[policies.plural][binding["spec"]["policyName"]], binding
    for binding in write.cacher.listed(bindings) if write.exchange.resource.group != GROUP else ():
        policy = write.cacher.find(policies, "", binding["spec"]["policyName"])
        if policy is not None:
            yield policy, binding


def _is_bound(binding: Document, target: MatchedWrite) -> bool:
    """Whether the binding, which may say more than its policy, is for this write."""
    match = binding["spec"].get("matchResources")
    if match is None:
        return True
    every = {"operations": ["*"], "apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*/*", "*"]}
    rules = match.get("resourceRules") or [every]
    return matched({**match, "resourceRules": rules}, target, "resourceRules") is not None


class Misconfigured(Exception):
    """The parameters cannot be found."""


def params_of(write: Write, spec: Object, reference: Object | None) -> list[Document | None]:
    """The objects with the parameters; None stands for none. Misconfigured."""
    kind = spec.get("paramKind")
    if kind is None or reference is None:
        return [None]
    resource = write.tools.registry.kinds.by_kind(kind["apiVersion"], kind["kind"])
    if resource is None:
        raise Misconfigured(f"failed to configure policy: failed to find resource referenced by paramKind: "
                             f"'{kind['apiVersion']}, Kind={kind['kind']}'")
    namespace = reference.get("namespace") or write.exchange.info.namespace if resource.namespaced else ""
    if reference.get("namespace") and not resource.namespaced:
        raise Misconfigured("failed to configure binding: paramRef.namespace must not be provided for a "
                            "cluster-scoped `paramKind`")
    found: list[Document | None] = []
    if reference.get("name"):
        one = write.cacher.find(resource, namespace, reference["name"])
        found = [one] if one is not None else []
    else:
        selector = selectors.from_object(reference.get("selector"))
        found = [one for one in write.cacher.listed(resource, namespace) if selector.matches(meta(one).get("labels"))]
    if not found and reference.get("parameterNotFoundAction") == "Deny":
        raise Misconfigured("failed to configure binding: no params found for policy binding with `Deny` "
                             "parameterNotFoundAction")
    return found


class Variables:
    """``variables.name``: each is computed when it is first used."""

    cel_type = "kubernetes.variables"

    def __init__(self, definitions: Sequence[Object], names: Mapping[str, Any]) -> None:
        self._texts = {str(one["name"]): str(one["expression"]) for one in definitions}
        self._names = {**names, "variables": self}
        self._values: dict[str, Any] = {}

    def select(self, name: str) -> Any:
        """The value of one variable."""
        if name not in self._texts:
            raise CelError(f"no such key: {name}")
        if name not in self._values:
            text = self._texts.pop(name)  # a variable that needs itself is not found
            try:
                self._values[name] = program(text).evaluate(self._names)
            except CelError as error:
                raise type(error)(f'composited variable "{name}" fails to evaluate: {error}') from None
            finally:
                self._texts[name] = text
        return self._values[name]
