"""Webhook: another server says whose token it is, by answering a TokenReview. Its answers are kept for two minutes."""

from __future__ import annotations

import orjson

from orrery.apiserver.access_config import WebhookService
from orrery.apiserver.authentication.accounts import Invalid
from orrery.apiserver.extensions.remote import CallFailed, RemoteCaller, document_in
from orrery.apiserver.identity import AUTHENTICATED, User
from orrery.kernel import MINUTE, Process
from orrery.machinery.resources import TOKENREVIEWS

KEPT_NS = 2 * MINUTE
MAX_KEPT = 1024


class TokenWebhook:
    """Sends one API server's TokenReviews to the webhook, and caches the answers."""

    def __init__(self, process: Process, caller: RemoteCaller, service: WebhookService) -> None:
        self._process = process
        self._caller = caller
        self._service = service
        self._kept: dict[str, tuple[int, User | str]] = {}  # a user, or why there is none

    async def user_of(self, token: str) -> User:
        """The token's user, from the cache or the webhook. Raises Invalid."""
        now_ns = self._process.now_ns
        until_ns, answer = self._kept.get(token, (0, ""))
        if now_ns >= until_ns:
            answer = await self._ask(token)
            if len(self._kept) >= MAX_KEPT:
                self._kept.clear()
            self._kept[token] = now_ns + KEPT_NS, answer
        if isinstance(answer, str):
            raise Invalid(answer)
        return answer

    async def _ask(self, token: str) -> User | str:
        """The user, or why the webhook knows none. Raises Invalid if it fails."""
        review = {"kind": TOKENREVIEWS.kind, "apiVersion": TOKENREVIEWS.api_version, "spec": {"token": token}}
        try:
            answer = await self._caller.call_service(
                self._service.reference, "POST", self._service.path, review, direct=True
            )
            found = document_in(answer)
            status = found["status"]
            if not status.get("authenticated"):
                if status.get("error"):
                    raise Invalid(str(status["error"]))
                return "the webhook does not know the token"
            user = status["user"]
            groups = tuple(user.get("groups") or ())
            extra = tuple(sorted((key, tuple(map(str, values))) for key, values in (user.get("extra") or {}).items()))
            groups = groups if AUTHENTICATED in groups else (*groups, AUTHENTICATED)
            return User(str(user["username"]), groups, str(user.get("uid") or ""), extra)
        except CallFailed as error:
            raise Invalid(f"failed to make webhook authenticator request: {error}") from None
        except (orjson.JSONDecodeError, KeyError, TypeError, AttributeError):
            raise Invalid("the webhook's response is not a TokenReview") from None
