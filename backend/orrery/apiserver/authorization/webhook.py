"""Webhook: another server decides, by answering a SubjectAccessReview. Its answers are kept for a while."""

from __future__ import annotations

import orjson

from orrery.apiserver.access_config import WebhookService
from orrery.apiserver.authorization.decision import Attributes, AuthorizationDecision
from orrery.apiserver.extensions.remote import CallFailed, RemoteCaller, document_in
from orrery.kernel import MINUTE, SECOND, Process
from orrery.machinery.objects import Document
from orrery.machinery.resources import SUBJECTACCESSREVIEWS

ALLOWED_NS, REFUSED_NS = 5 * MINUTE, 30 * SECOND  # --authorization-webhook-cache-(un)authorized-ttl
MAX_KEPT = 1024
_CONTRADICTION = "webhook subject access review returned both allowed and denied response"


class WebhookAuthorizer:
    """Sends one API server's SubjectAccessReviews to the webhook, and caches the answers."""

    def __init__(self, process: Process, caller: RemoteCaller, service: WebhookService) -> None:
        self._process = process
        self._caller = caller
        self._service = service
        self._kept: dict[Attributes, tuple[int, AuthorizationDecision]] = {}

    async def decide(self, attributes: Attributes) -> AuthorizationDecision:
        """What the other server says; no opinion, and an error, if it does not answer."""
        now_ns = self._process.now_ns
        until_ns, decision = self._kept.get(attributes, (0, None))
        if decision is not None and now_ns < until_ns:
            return decision
        try:
            decision = await self._ask(attributes)
        except CallFailed as error:
            self._process.log(f"Failed to make webhook authorizer request: {error}", "error")
            return AuthorizationDecision(None, error=str(error))
        if len(self._kept) >= MAX_KEPT:
            self._kept.clear()
        self._kept[attributes] = now_ns + (ALLOWED_NS if decision.allowed else REFUSED_NS), decision
        return decision

    async def _ask(self, attributes: Attributes) -> AuthorizationDecision:
        review = {
            "kind": SUBJECTACCESSREVIEWS.kind, "apiVersion": SUBJECTACCESSREVIEWS.api_version, "metadata": {},
            "spec": _spec(attributes),
        }
        answer = await self._caller.call_service(
            self._service.reference, "POST", self._service.path, review, direct=True
        )
        try:
            found = document_in(answer)
            status = found["status"]
            allowed, denied, reason = status.get("allowed"), status.get("denied"), str(status.get("reason") or "")
        except (orjson.JSONDecodeError, KeyError, TypeError, AttributeError):
            raise CallFailed(f"the response is not a SubjectAccessReview (status {answer.code})") from None
        if allowed and denied:
            return AuthorizationDecision(False, reason, error=_CONTRADICTION)
        return AuthorizationDecision(True if allowed else False if denied else None, reason)


def _spec(attributes: Attributes) -> Document:
    user, info = attributes.user.document(), attributes.info
    spec = {"user": user["username"], **{key: value for key, value in user.items() if key != "username"}}
    if not info.plural:
        return {**spec, "nonResourceAttributes": {"path": info.path, "verb": info.verb}}
    target = {
        "namespace": info.namespace, "verb": info.verb, "group": info.group, "version": info.version,
        "resource": info.plural, "subresource": info.subresource, "name": info.name,
    }
    selectors = attributes.selectors.document()
    return {**spec, "resourceAttributes": {key: value for key, value in target.items() if value} | selectors}
