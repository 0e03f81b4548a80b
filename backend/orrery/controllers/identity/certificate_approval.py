"""Approves requests of kubelets for certificates, if their users may have them, and deletes old requests."""

from __future__ import annotations

from typing import Any

from orrery.controllers.common import reports
from orrery.controllers.controller import cached
from orrery.controllers.identity.certificates import RequestController, problem
from orrery.kernel import HOUR, SECOND, localized
from orrery.machinery.kinds.certificatesigningrequests import (
    APPROVED,
    DENIED,
    FAILED,
    KUBELET_CLIENT,
    condition_text,
    has_condition,
    request_of,
)
from orrery.machinery.objects import Document, conditions_of, dig, meta, put
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS, SUBJECTACCESSREVIEWS
from orrery.machinery.time import parse_time

# (the permission, the message); the first is for a kubelet that renews its own certificate
_KINDS = (
    ("selfnodeclient", "Auto approving self kubelet client certificate after SubjectAccessReview."),
    ("nodeclient", "Auto approving kubelet client certificate after SubjectAccessReview."),
)


class CertificateApprover(RequestController):
    name = "certificatesigningrequest-approving"
    compares = localized("a kubelet's certificate request vs. that kubelet's permissions")

    async def sync(self, key: str) -> None:
        found = cached(self._requests.cache, key)
        if found is None or has_condition(found, APPROVED) or has_condition(found, DENIED):
            return
        spec = found["spec"]
        subject = request_of(found).subject
        if spec["signerName"] != KUBELET_CLIENT or problem(KUBELET_CLIENT, subject, list(spec["usages"])):
            return
        for subresource, message in _KINDS:
            is_own = subject.common_name == spec.get("username")
            if (subresource == "nodeclient" or is_own) and await self._may(spec, subresource):
                await self._approve(key, found, message)
                return

    async def _may(self, spec: Document, subresource: str) -> bool:
        target = {
            "group": CERTIFICATESIGNINGREQUESTS.group, "resource": CERTIFICATESIGNINGREQUESTS.plural, "verb": "create",
            "subresource": subresource,
        }
        user: dict[str, Any] = {"user": spec.get("username"), "groups": spec.get("groups"), "uid": spec.get("uid", "")}
        review = {
            "apiVersion": SUBJECTACCESSREVIEWS.api_version, "kind": SUBJECTACCESSREVIEWS.kind,
            "spec": {**user, "resourceAttributes": target},
        }
        answer = await self.api.create(SUBJECTACCESSREVIEWS, review, "")
        return bool(dig(answer, "status", "allowed"))

    async def _approve(self, key: str, found: Document, message: str) -> None:
        condition = {"type": APPROVED, "status": "True", "reason": "AutoApproved", "message": message}
        changed = put(found, "status", "conditions", value=[*conditions_of(found), condition])
        await self.api.update(CERTIFICATESIGNINGREQUESTS, changed, "approval")
        self.acted(
            key,
            observed=localized("a kubelet is requesting a certificate"),
            difference=localized("the kubelet is allowed to request this certificate"),
            actions=[localized("approved the request")],
        )


class CertificateCleaner(RequestController):
    """Deletes requests that have been answered for an hour, or pending for a day."""

    name = "certificatesigningrequest-cleaner"
    compares = localized("the age of certificate requests vs. their retention period")

    async def sync(self, key: str) -> None:
        found = cached(self._requests.cache, key)
        if found is None:
            return
        answers = (one for one in conditions_of(found) if one["type"] in (APPROVED, DENIED, FAILED))
        decided = [one.get("lastUpdateTime") for one in answers]
        is_open = condition_text(found) in ("Pending", "Approved")
        since = parse_time((decided[0] if decided else None) or meta(found)["creationTimestamp"])
        left_ns = since + (24 if is_open else 1) * HOUR - self.process.wall_ns()
        if left_ns > 0:
            self.queue.add_after(key, left_ns + SECOND)
            return
        observed = (
            localized("the request has been pending for a day")
            if is_open else localized("the request was processed an hour ago")
        )
        self.acted(key, observed=observed, difference=reports.MUST_BE_DELETED, actions=[reports.DELETED_IT])
        await self.api.delete(CERTIFICATESIGNINGREQUESTS, key)
