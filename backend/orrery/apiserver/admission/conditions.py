"""What webhooks and admission policies see of a write: the AdmissionRequest, and the variables of CEL expressions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, ClassVar

from orrery.apiserver.admission.plugin import CREATE, DELETE, UPDATE, Write
from orrery.apiserver.authorization import Attributes
from orrery.apiserver.identity import MASTERS, User
from orrery.apiserver.requests import RequestInfo
from orrery.machinery.admission_rules import MatchedWrite
from orrery.machinery.cel import CelError, program
from orrery.machinery.objects import Document, meta, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.resources import NAMESPACES

_OPTIONS = {CREATE: "CreateOptions", UPDATE: "UpdateOptions", DELETE: "DeleteOptions"}


def target_of(write: Write) -> MatchedWrite:
    """The write as rules and selectors see it."""
    exchange = write.exchange
    info, resource = exchange.info, exchange.resource
    namespace = exchange.server.cacher.find(NAMESPACES, "", info.namespace) if resource.namespaced else None
    others = exchange.server.kinds.equivalents(resource)
    others = [each for each in others if not info.subresource or each.subresource(info.subresource) is not None]
    return MatchedWrite(write.operation, resource, info.subresource, write.new, write.old, namespace, others)


def _names(resource: Resource, subresource: str) -> tuple[Document, Document]:
    """The kind of a request's documents, and its resource."""
    kind = {"group": resource.group, "version": resource.version, "kind": resource.kind}
    part = resource.subresource(subresource)
    if part is not None:
        kind |= {"kind": part.kind} | ({"group": part.group, "version": part.version} if part.version else {})
    return kind, {"group": resource.group, "version": resource.version, "resource": resource.plural}


def request_of(write: Write, uid: str = "") -> Document:
    """The ``AdmissionRequest`` that describes this request."""
    exchange = write.exchange
    resource, info = exchange.resource, exchange.info
    kind, plural = _names(write.resource, info.subresource)
    asked_kind, asked_plural = _names(resource, info.subresource)
    named = name_of(write.new or write.old or {}) or info.name
    request = {
        "uid": uid, "kind": kind, "resource": plural, "requestKind": asked_kind, "requestResource": asked_plural,
        "name": named, "namespace": info.namespace if resource.namespaced else "", "operation": write.operation,
        "userInfo": exchange.identity.document(), "object": write.new, "oldObject": write.old,
        "dryRun": exchange.dry_run,
    }  # fmt: skip
    if write.operation in _OPTIONS:
        request["options"] = {"kind": _OPTIONS[write.operation], "apiVersion": "meta.k8s.io/v1"}
    if info.subresource:
        request["subResource"] = request["requestSubResource"] = info.subresource
    return {key: value for key, value in request.items() if value != ""}


def variables_of(write: Write) -> dict[str, Any]:
    """The variables of CEL expressions about a write."""
    request = {key: value for key, value in request_of(write).items() if key not in ("object", "oldObject")}
    return {
        "object": write.new, "oldObject": write.old, "request": request,
        "namespaceObject": target_of(write).namespace, "authorizer": CelAuthorizer(write),
    }  # fmt: skip


def all_hold(
    write: Write, conditions: Sequence[Mapping[str, Any]], *, ignored: bool, more: Mapping[str, Any] | None = None
) -> bool:
    """Whether all conditions hold. An error counts only if none is false: then it is raised (CelError), or, if errors
    are ignored, the conditions do not hold."""
    if not conditions:
        return True
    names, problem = {**variables_of(write), **(more or {})}, ""
    for condition in conditions:
        try:
            if program(str(condition["expression"])).evaluate(names) is not True:
                return False
        except CelError as error:
            problem = problem or f"expression '{condition['expression']}' resulted in error: {error}"
    if problem and not ignored:
        raise CelError(problem)
    return not problem


class CelAuthorizer:
    """CEL's variable ``authorizer``, as in ``authorizer.group('apps').resource('deployments').check('create')``."""

    cel_type = "kubernetes.authorization.Authorizer"

    def __init__(self, write: Write, user: User | None = None, **asked: str) -> None:
        self._write = write
        self._user = user or write.exchange.identity
        self._asked = asked

    def select(self, name: str) -> CelAuthorizer:
        """``authorizer.requestResource``."""
        if name != "requestResource":
            raise CelError(f"no such key: {name}")
        info, resource = self._write.exchange.info, self._write.exchange.resource
        return self.asking(group=resource.group, resource=resource.plural, subresource=info.subresource,
                           namespace=info.namespace, name=info.name)  # fmt: skip

    def asking(self, **more: str) -> CelAuthorizer:
        """The same question with more details."""
        return CelAuthorizer(self._write, self._user, **{**self._asked, **more})

    def check(self, verb: str) -> Check:
        """Asks the authorizer RBAC, for which selectors make no difference."""
        asked = self._asked
        if "path" in asked:
            info = RequestInfo(verb, asked["path"])
        else:
            plural = asked.get("resource", "")
            kind = Resource(asked.get("group", ""), "v1", plural, "", "", namespaced=bool(asked.get("namespace")))
            subresource, namespace, name = (asked.get(part, "") for part in ("subresource", "namespace", "name"))
            info = RequestInfo(verb, "", kind, subresource, namespace, name)
        if MASTERS in self._user.groups:
            return Check(True, "")
        decision = self._write.exchange.server.authorizer.rbac.decide(Attributes(self._user, info))
        return Check(decision.allowed is True, decision.reason)

    def account(self, namespace: str, name: str) -> CelAuthorizer:
        """The same questions about a ServiceAccount."""
        groups = ("system:serviceaccounts", f"system:serviceaccounts:{namespace}", "system:authenticated")
        return CelAuthorizer(self._write, User(f"system:serviceaccount:{namespace}:{name}", groups), **self._asked)

    cel_methods: ClassVar = {
        "group": lambda self, text: self.asking(group=text),
        "resource": lambda self, text: self.asking(resource=text),
        "subresource": lambda self, text: self.asking(subresource=text),
        "namespace": lambda self, text: self.asking(namespace=text),
        "name": lambda self, text: self.asking(name=text),
        "fieldSelector": lambda self, text: self.asking(fieldSelector=text),
        "labelSelector": lambda self, text: self.asking(labelSelector=text),
        "path": lambda self, text: self.asking(path=text),
        "serviceAccount": lambda self, namespace, name: self.account(namespace, name),
        "check": lambda self, verb: self.check(verb),
    }


class Check:
    """The authorizer's answer."""

    cel_type = "kubernetes.authorization.Decision"

    def __init__(self, allowed: bool, reason: str) -> None:
        self.allowed = allowed
        self.reason = reason

    cel_methods: ClassVar = {
        "allowed": lambda self: self.allowed,
        "reason": lambda self: self.reason,
        "errored": lambda self: False,
        "error": lambda self: "",
    }


__all__ = ["CelAuthorizer", "all_hold", "meta", "request_of", "target_of", "variables_of"]
