"""How a component checks its own clients: it asks the API server who sent a token, and what that user may do."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.client.api import ApiClient
from orrery.machinery.objects import dig
from orrery.machinery.resources import SUBJECTACCESSREVIEWS, TOKENREVIEWS
from orrery.machinery.wire import ApiRequest

UserInfo = Mapping[str, Any]
VERBS = {"GET": "get", "HEAD": "get", "POST": "create", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}


def bearer_token(request: ApiRequest) -> str:
    """The token in a request's headers; "" without one."""
    kind, _, token = request.headers.get("authorization", "").partition(" ")
    return token.strip() if kind.lower() == "bearer" else ""


def user_of_certificate(request: ApiRequest) -> UserInfo | None:
    """Whom the client's certificate names; None if it has none."""
    groups = [*dict.fromkeys((*request.groups, "system:authenticated"))]
    return {"username": request.user, "groups": groups} if request.user else None


async def user_of_token(api: ApiClient, token: str) -> UserInfo | None:
    """The user; None if the token is not valid. Raises StatusError and RpcError."""
    review = await api.create(TOKENREVIEWS, {
        "apiVersion": TOKENREVIEWS.api_version, "kind": TOKENREVIEWS.kind, "spec": {"token": token},
    })  # fmt: skip
    user: UserInfo = dig(review, "status", "user", default={})
    return user if dig(review, "status", "authenticated", default=False) else None


async def is_allowed(api: ApiClient, user: UserInfo, **attributes: Mapping[str, str]) -> bool:
    """``attributes``: ``resourceAttributes`` or ``nonResourceAttributes``. Raises StatusError and RpcError."""
    review = await api.create(SUBJECTACCESSREVIEWS, {
        "apiVersion": SUBJECTACCESSREVIEWS.api_version, "kind": SUBJECTACCESSREVIEWS.kind,
        "spec": {
            "user": user.get("username"), "groups": user.get("groups") or [], "uid": user.get("uid", ""),
            "extra": user.get("extra") or {}, **attributes,
        },
    })  # fmt: skip
    return bool(dig(review, "status", "allowed", default=False))
