"""Reviews: questions about permissions and tokens. They are answered, not stored."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any

from orrery.apiserver.authentication.accounts import Invalid
from orrery.apiserver.authentication.authenticator import Authenticator
from orrery.apiserver.authorization.authorizer import Authorizer
from orrery.apiserver.authorization.decision import Attributes
from orrery.apiserver.authorization.selectors import of_review, review_causes
from orrery.apiserver.exchange import Exchange, Handler
from orrery.apiserver.identity import User
from orrery.apiserver.requests import RequestInfo, header
from orrery.apiserver.verbs import documents
from orrery.machinery.objects import Document, meta
from orrery.machinery.resources import (
    LOCALSUBJECTACCESSREVIEWS,
    SELFSUBJECTACCESSREVIEWS,
    SELFSUBJECTREVIEWS,
    SELFSUBJECTRULESREVIEWS,
    SUBJECTACCESSREVIEWS,
    TOKENREVIEWS,
    Resource,
    lookup,
)
from orrery.machinery.validation.causes import invalid
from orrery.machinery.wire import ApiResponse, StatusCause, StatusError

OWN_TOKEN = "orrery-own-token"
"""A header of a TokenReview: the token is the sender's own, which the gateway has checked and kept out of the run."""



def _review(exchange: Exchange) -> Document:
    resource = exchange.resource
    return documents.decode(exchange, documents.content(exchange), resource.api_version, resource.kind)


def _spec_of(exchange: Exchange) -> Document:
    return _review(exchange).get("spec") or {}


def _answer(exchange: Exchange, spec: Document, status: Document, **metadata: str) -> ApiResponse:
    resource = exchange.resource
    return ApiResponse(201, {
        "kind": resource.kind, "apiVersion": resource.api_version, "metadata": metadata, "spec": spec, "status": status,
    })


# -- permissions


async def review_own_access(authorizer: Authorizer, exchange: Exchange) -> ApiResponse:
    """SelfSubjectAccessReview: may I?"""
    review = _review(exchange)
    spec = review.get("spec") or {}
    causes = _target_causes(spec) + _metadata_causes(exchange, review)
    return await _decide(authorizer, exchange, spec, exchange.identity, causes)


async def review_access(authorizer: Authorizer, exchange: Exchange) -> ApiResponse:
    """SubjectAccessReview, and LocalSubjectAccessReview for one namespace: may somebody?"""
    review = _review(exchange)
    spec = review.get("spec") or {}
    extra = tuple(sorted((key, tuple(values)) for key, values in (spec.get("extra") or {}).items()))
    user = User(str(spec.get("user") or ""), tuple(spec.get("groups") or ()), str(spec.get("uid") or ""), extra)
    causes = _target_causes(spec)
    if not user.name and not user.groups:
        causes.append(invalid("spec.user", "", "at least one of user or group must be specified"))
    causes += _metadata_causes(exchange, review)
    if exchange.resource is LOCALSUBJECTACCESSREVIEWS:
        namespace = (spec.get("resourceAttributes") or {}).get("namespace", "")
        if "resourceAttributes" in spec and namespace != exchange.info.namespace:
            causes.append(invalid("spec.resourceAttributes.namespace", namespace, "must match metadata.namespace"))
        if "nonResourceAttributes" in spec:
            path = spec["nonResourceAttributes"]
            causes.append(invalid("spec.nonResourceAttributes", path, "disallowed on this kind of request"))
    return await _decide(authorizer, exchange, spec, user, causes)


def _target_causes(spec: Mapping[str, Any]) -> list[StatusCause]:
    target, path = spec.get("resourceAttributes"), spec.get("nonResourceAttributes")
    why = "exactly one of nonResourceAttributes or resourceAttributes must be specified"
    causes = [invalid("spec", path, why)] if (target is None) == (path is None) else []
    return causes + review_causes(target or {})


def _metadata_causes(exchange: Exchange, review: Document) -> list[StatusCause]:
    """Nothing is stored, so an access review has no name, labels or the like."""
    given = meta(review)
    if not any(value for field, value in given.items() if field not in ("namespace", "managedFields")):
        return []
    local = exchange.resource is LOCALSUBJECTACCESSREVIEWS
    return [invalid("metadata", given, "must be empty except for namespace" if local else "must be empty")]


async def _decide(
    authorizer: Authorizer, exchange: Exchange, spec: Document, user: User, causes: list[StatusCause]
) -> ApiResponse:
    resource = exchange.resource
    if causes:
        raise StatusError.invalid_kind(resource.group, resource.kind, "", causes)
    wanted, path = spec.get("resourceAttributes"), spec.get("nonResourceAttributes") or {}
    info = _target(wanted) if wanted is not None else RequestInfo(str(path.get("verb", "")), str(path.get("path", "")))
    selectors, problems = of_review(wanted or {})
    decision = await authorizer.decide(Attributes(user, info, selectors))
    status: Document = {"allowed": bool(decision.allowed)}
    if decision.by and not decision.allowed:
        status["denied"] = True
    problems = [*problems, decision.error] if decision.error else problems
    if decision.reason:
        status["reason"] = decision.reason
    if problems:
        status["evaluationError"] = "; ".join(problems)
    return _answer(exchange, spec, status)


def _target(wanted: Mapping[str, Any]) -> RequestInfo:
    group, plural = str(wanted.get("group", "")), str(wanted.get("resource", ""))
    resource = lookup(group, wanted.get("version") or "v1", plural)
    if resource is None:
        resource = Resource(group, "v1", plural, plural, plural, True, plural)
    return RequestInfo(
        str(wanted.get("verb", "")), "", resource, str(wanted.get("subresource", "")),
        str(wanted.get("namespace", "")), str(wanted.get("name", "")),
    )


async def review_rules(authorizer: Authorizer, exchange: Exchange) -> ApiResponse:
    """SelfSubjectRulesReview: all rules that apply to the caller in a namespace."""
    spec = _spec_of(exchange)
    namespace = str(spec.get("namespace") or "")
    if not namespace:
        raise StatusError.bad_request("no namespace on request")
    rules, problems = authorizer.rules(exchange.identity, namespace)
    status: Document = {
        "resourceRules": [rule for rule in rules if rule.get("resources")],
        "nonResourceRules": [rule for rule in rules if rule.get("nonResourceURLs")],
        "incomplete": bool(problems),
    }
    if problems:
        status["evaluationError"] = problems[0] if len(problems) == 1 else f"[{', '.join(problems)}]"
    return _answer(exchange, {}, status)


# -- identities


async def review_identity(exchange: Exchange) -> ApiResponse:
    """SelfSubjectReview: who am I?"""
    _spec_of(exchange)
    resource = exchange.resource
    return ApiResponse(201, {
        "kind": resource.kind, "apiVersion": resource.api_version,
        "metadata": {"creationTimestamp": exchange.process.timestamp()},
        "status": {"userInfo": exchange.identity.document()},
    })


async def review_token(authenticator: Authenticator, exchange: Exchange) -> ApiResponse:
    """TokenReview: whose token is this, and is it valid?"""
    spec = _spec_of(exchange)
    token, audiences = str(spec.get("token") or ""), list(spec.get("audiences") or ())
    if not token:
        raise StatusError.bad_request("token is required for TokenReview in authentication")
    try:
        if header(exchange.request, OWN_TOKEN):
            user = exchange.identity
            valid = authenticator.accounts.matching_audiences((authenticator.accounts.issuer,), audiences)
        elif authenticator.accounts.is_own(token):
            user, valid = authenticator.accounts.user_of(token, audiences)
        else:
            user = await authenticator.user_of(token)
            valid = authenticator.accounts.matching_audiences((authenticator.accounts.issuer,), audiences)
    except Invalid as error:
        return _answer(exchange, spec, {"user": {}, "error": f"[invalid bearer token, {error}]"})
    return _answer(exchange, spec, {"authenticated": True, "user": user.document(), "audiences": valid})


def review_handlers(authenticator: Authenticator, authorizer: Authorizer) -> dict[str, Handler]:
    """The handlers of one server, by plural."""
    return {
        SELFSUBJECTACCESSREVIEWS.plural: partial(review_own_access, authorizer),
        SUBJECTACCESSREVIEWS.plural: partial(review_access, authorizer),
        LOCALSUBJECTACCESSREVIEWS.plural: partial(review_access, authorizer),
        SELFSUBJECTRULESREVIEWS.plural: partial(review_rules, authorizer),
        SELFSUBJECTREVIEWS.plural: review_identity,
        TOKENREVIEWS.plural: partial(review_token, authenticator),
    }
