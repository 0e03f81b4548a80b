"""Tokens of ServiceAccounts: signed with the cluster's key, valid for a time, and only while the objects exist to which
they are bound (``pkg/serviceaccount``)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from orrery.apiserver.identity import ACCOUNT_PREFIX, User, account_groups
from orrery.apiserver.storage.cacher import Cacher
from orrery.kernel import SECOND, Process
from orrery.machinery.objects import Document, is_deleting, meta, name_of, namespace_of, uid_of
from orrery.machinery.pki import p256, tokens
from orrery.machinery.policies import account_secrets
from orrery.machinery.policies.rbac import quoted
from orrery.machinery.resources import NODES, PODS, SECRETS, SERVICEACCOUNTS, Resource
from orrery.machinery.time import parse_time
from orrery.machinery.wire import StatusError

LEEWAY_S = 60  # after the expiry of a token, and after the deletion of its objects was due
# A kubelet asks for this odd time for Pods whose programs may not know that tokens expire: they get a year.
COMPATIBLE_S, EXTENDED_S = 3607, 365 * 24 * 3600
BOUND: dict[str, Resource] = {"pod": PODS, "secret": SECRETS, "node": NODES}
EXTRA = "authentication.kubernetes.io"
_INVALIDATED = "service account token has been invalidated"


class Invalid(Exception):
    """A token is not accepted; the text says why."""


class IssuedToken(NamedTuple):
    """A new token, and when it expires in unix seconds."""

    token: str
    expires_s: int


class AccountTokens:
    """Issues and checks the tokens of one cluster: all its API servers have the same key."""

    def __init__(self, process: Process, cacher: Cacher, issuer: str) -> None:
        self._process = process
        self._cacher = cacher
        self.issuer = issuer
        self._key = account_secrets.signing_key(process.kernel.seed)

    @property
    def public_key(self) -> p256.PublicKey:
        """The key with which others can check the tokens."""
        return self._key.public

    def issue(
        self, account: Document, audiences: Sequence[str], lifetime_s: int, bound: dict[str, Document]
    ) -> IssuedToken:
        """A token for an account. ``bound``: the objects that it needs, by the names in BOUND."""
        process = self._process
        now_s = process.wall_ns() // SECOND
        private: dict[str, Any] = {
            "namespace": namespace_of(account), "serviceaccount": {"name": name_of(account), "uid": uid_of(account)},
            **{kind: {"name": name_of(obj), "uid": uid_of(obj)} for kind, obj in bound.items()},
        }
        expires_s = now_s + lifetime_s
        if lifetime_s == COMPATIBLE_S and "pod" in bound and list(audiences) == [self.issuer]:
            private["warnafter"] = expires_s
            expires_s = now_s + EXTENDED_S
        claims = {
            "aud": list(audiences), "exp": expires_s, "iat": now_s, "iss": self.issuer, "jti": process.random.uuid(),
            "kubernetes.io": dict(sorted(private.items())), "nbf": now_s,
            "sub": f"{ACCOUNT_PREFIX}{namespace_of(account)}:{name_of(account)}",
        }
        return IssuedToken(tokens.signed(claims, self._key), now_s + lifetime_s)

    def is_own(self, token: str) -> bool:
        """Whether a token says that this cluster issued it."""
        try:
            return tokens.unverified_claims(token).get("iss") in (self.issuer, account_secrets.ISSUER)
        except tokens.InvalidToken:
            return False

    def user_of(self, token: str, audiences: Sequence[str] = ()) -> tuple[User, list[str]]:
        """The user of a token, and for which of the audiences it is valid (by default the API server). Raises
        Invalid."""
        try:
            claims = tokens.claims_of(token, self._key.public)
        except tokens.InvalidToken as error:
            raise Invalid(str(error)) from None
        if claims["iss"] == account_secrets.ISSUER:
            valid = self.matching_audiences((self.issuer,), audiences)
            return self._user_of_secret(claims), valid
        now_s = self._process.wall_ns() // SECOND
        if now_s > claims["exp"] + LEEWAY_S:
            raise Invalid("service account token has expired")
        if now_s < claims["nbf"] - LEEWAY_S:
            raise Invalid("service account token is not valid yet")
        valid = self.matching_audiences(claims["aud"], audiences)
        return self._user(claims), valid

    def matching_audiences(self, own: Sequence[str], audiences: Sequence[str]) -> list[str]:
        """Those of the audiences (by default the API server) that are a token's own. Raises Invalid if none is."""
        wanted = audiences or (self.issuer,)
        valid = [audience for audience in wanted if audience in own]
        if not valid:
            raise Invalid(f"token audiences {quoted(own)} is invalid for the target audiences {quoted(wanted)}")
        return valid

    def _user(self, claims: tokens.Claims) -> User:
        private = claims["kubernetes.io"]
        namespace, account = private["namespace"], private["serviceaccount"]
        self._check_account(namespace, account)
        extra = [(f"{EXTRA}/credential-id", (f"JTI={claims['jti']}",))]
        for kind, resource in BOUND.items():
            reference = private.get(kind)
            if reference is not None:
                if kind != "node" or "pod" not in private:  # the token of a Pod only mentions its Node
                    self._check_bound(resource, namespace if resource.namespaced else "", reference)
                if kind != "secret":
                    extra += [(f"{EXTRA}/{kind}-{part}", (str(reference[part]),)) for part in ("name", "uid")]
        name = f"{ACCOUNT_PREFIX}{namespace}:{account['name']}"
        return User(name, account_groups(namespace), account["uid"], tuple(sorted(extra)))

    def _user_of_secret(self, claims: tokens.Claims) -> User:
        """The user of a token that never expires, while its Secret exists."""
        namespace, account, secret = account_secrets.references(claims)
        found = self._cacher.find(SECRETS, namespace, secret)
        if found is None or is_deleting(found):
            raise Invalid("Token has been invalidated")
        self._check_account(namespace, account)
        return User(f"{ACCOUNT_PREFIX}{namespace}:{account['name']}", account_groups(namespace), account["uid"])

    def _check_account(self, namespace: str, reference: Document) -> None:
        """A token ends with its ServiceAccount. Raises Invalid."""
        name, uid = reference["name"], reference["uid"]
        found = self._cacher.find(SERVICEACCOUNTS, namespace, name)
        if found is None:
            raise Invalid(StatusError.not_found(SERVICEACCOUNTS, name).message)
        if uid_of(found) != uid:
            raise Invalid(f"service account UID ({uid_of(found)}) does not match claim ({uid})")
        if self._is_overdue(found):
            raise Invalid(f"service account {namespace}/{name} has been deleted")

    def _check_bound(self, resource: Resource, namespace: str, reference: Document) -> None:
        """A token ends with the object that it is bound to. Raises Invalid."""
        kind, uid = resource.singular, reference["uid"]
        found = self._cacher.find(resource, namespace, reference["name"])
        if found is not None and uid_of(found) != uid:
            raise Invalid(f"{kind} UID ({uid_of(found)}) does not match service account {kind} ref claim ({uid})")
        if found is None or self._is_overdue(found):
            raise Invalid(_INVALIDATED)

    def _is_overdue(self, obj: Document) -> bool:
        """Whether only a finalizer or a lost kubelet keeps a deleted object."""
        due = meta(obj).get("deletionTimestamp")
        return bool(due) and parse_time(due) + LEEWAY_S * SECOND < self._process.wall_ns()
