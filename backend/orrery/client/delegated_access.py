"""How a component checks its own clients: it asks the API server who sent a token, and what that user may do."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from orrery.client.api import ApiClient
from orrery.kernel import SECOND
from orrery.machinery.resources import SUBJECTACCESSREVIEWS, TOKENREVIEWS, Resource
from orrery.machinery.wire import ApiRequest

UserInfo = Mapping[str, Any]
ANONYMOUS: UserInfo = {"username": "system:anonymous", "groups": ["system:unauthenticated"]}
VERBS = {"GET": "get", "HEAD": "get", "POST": "create", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}


def bearer_token(request: ApiRequest) -> str:
    """The token in a request's headers; "" without one."""
    kind, _, token = request.headers.get("authorization", "").partition(" ")
    return token.strip() if kind.lower() == "bearer" else ""


def user_of_certificate(request: ApiRequest) -> UserInfo | None:
    """Whom the client's certificate names; None if it has none."""
    groups = [*dict.fromkeys((*request.groups, "system:authenticated"))]
    return {"username": request.user, "groups": groups} if request.user else None


class CacheTimes(NamedTuple):
    """How long the API server's answers are reused; by default as in kube-scheduler and kube-controller-manager."""

    token_ns: int = 10 * SECOND
    allowed_ns: int = 10 * SECOND
    denied_ns: int = 10 * SECOND


class AccessReviews:
    """Asks the API server, unless it has answered the same question recently."""

    def __init__(self, api: ApiClient, times: CacheTimes) -> None:
        self._api = api
        self._times = times
        self._answers: dict[str, tuple[int, Mapping[str, Any]]] = {}  # by question: until when it is valid

    async def user_of_token(self, token: str) -> UserInfo | None:
        """The user; None if the token is not valid. Raises StatusError and RpcError."""
        status = await self._review(TOKENREVIEWS, {"token": token})
        return status.get("user") or {} if status.get("authenticated") else None

    async def is_allowed(self, user: UserInfo, **attributes: Mapping[str, str]) -> bool:
        """``attributes``: ``resourceAttributes`` or ``nonResourceAttributes``. Raises StatusError and RpcError."""
        status = await self._review(SUBJECTACCESSREVIEWS, {
            "user": user.get("username"), "groups": user.get("groups") or [], "uid": user.get("uid", ""),
            "extra": user.get("extra") or {}, **attributes,
        })
        return bool(status.get("allowed"))

    async def _review(self, resource: Resource, spec: Mapping[str, Any]) -> Mapping[str, Any]:
        question, process, times = repr(spec), self._api.process, self._times
        self._answers = {key: answer for key, answer in self._answers.items() if process.now_ns < answer[0]}
        if question in self._answers:
            return self._answers[question][1]
        review = {"apiVersion": resource.api_version, "kind": resource.kind, "spec": spec}
        status: Mapping[str, Any] = (await self._api.create(resource, review)).get("status") or {}
        decided_ns = times.allowed_ns if status.get("allowed") else times.denied_ns
        self._answers[question] = process.now_ns + (times.token_ns if resource is TOKENREVIEWS else decided_ns), status
        return status
