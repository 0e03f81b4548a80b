"""Impersonation: a user acts as another one, with the headers ``Impersonate-*``, if they have the verb ``impersonate``
for that user and for each group, uid and extra value (``endpoints/filters/impersonation.go``).

Constrained impersonation comes first. It needs two permissions of one mode: ``impersonate:user-info`` for the user, and
``impersonate-on:user-info:list`` for the request. The other modes are for ServiceAccounts and Nodes.
The mode that last worked for a user is tried before all others. If no mode allows it, the answer is the refusal of
the first.

Several values of one header are separated by line feeds.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from orrery.apiserver.authentication.accounts import EXTRA
from orrery.apiserver.authorization.authorizer import Authorizer
from orrery.apiserver.authorization.decision import Attributes, refusal
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.identity import (
    ACCOUNT_PREFIX,
    ANONYMOUS,
    AUTHENTICATED,
    MASTERS,
    NODE_PREFIX,
    NODES_GROUP,
    UNAUTHENTICATED,
    User,
    account_groups,
)
from orrery.apiserver.requests import RequestInfo, extra_of, header
from orrery.machinery.encoding.go_json import compact_json
from orrery.machinery.resource import Resource
from orrery.machinery.wire import StatusError

PREFIX = "impersonate-"
_EXTRA = f"{PREFIX}extra-"
_GROUP = "authentication.k8s.io"
_MAX_USERS = 10_000
_OF_NODES = ("associated-node", "arbitrary-node")


def _kind(plural: str, group: str) -> Resource:
    """These exist only in rules."""
    return Resource(group, "v1", plural, plural, plural, namespaced=False, verbs=("impersonate",))


class Impersonation:
    """Checks the headers for one API server."""

    def __init__(self, authorizer: Authorizer) -> None:
        self._authorizer = authorizer
        self._modes: dict[str, str] = {}  # the one that last worked, by user

    async def user_of(self, exchange: Exchange, user: User) -> User:
        """The user as whom a request is handled. Raises StatusError 400, 403."""
        headers = exchange.request.headers
        for key, value in headers.items():
            if key[:1] in "iI" and value and key.lower().startswith(PREFIX):
                break
        else:
            return user
        wanted = _wanted(exchange)
        exchange.sender = user
        errors: list[StatusError] = []
        last = self._modes
        for mode in sorted((*_modes(user, wanted), ""), key=lambda mode: mode != last.get(user.name)):
            action = [exchange.info._replace(verb=f"impersonate-on:{mode}:{exchange.info.verb}")] if mode else []
            error = await self._refusal(user, (*action, *_needed(wanted, mode)))
            if error is None:
                if len(last) >= _MAX_USERS:
                    last.clear()
                last[user.name] = mode
                exchange.constraint = f"impersonate:{mode}" if mode else ""
                return _completed(wanted._replace(groups=(NODES_GROUP,)) if mode in _OF_NODES else wanted)
            errors.append(error)
        raise errors[0]

    async def _refusal(self, user: User, needed: Iterable[RequestInfo]) -> StatusError | None:
        """The first of these permissions that the user lacks."""
        for info in needed:
            attributes = Attributes(user, info)
            decision = await self._authorizer.decide(attributes)
            if not decision.allowed:
                return StatusError.forbidden(info.resource, info.name, refusal(attributes, decision.reason))
        return None


def _modes(user: User, wanted: User) -> tuple[str, ...]:
    """The modes of constrained impersonation in which one user could act as the other."""
    if not wanted.name.startswith((NODE_PREFIX, ACCOUNT_PREFIX)):
        return () if MASTERS in wanted.groups else ("user-info",)
    if wanted != User(wanted.name):
        return ()
    if wanted.name.startswith(ACCOUNT_PREFIX):
        return ("serviceaccount",)
    runs_there = (f"{EXTRA}/node-name", (wanted.name.removeprefix(NODE_PREFIX),)) in user.extra
    return _OF_NODES if runs_there and user.name.startswith(ACCOUNT_PREFIX) else _OF_NODES[1:]


def _wanted(exchange: Exchange) -> User:
    request = exchange.request
    name = header(request, f"{PREFIX}user")
    groups = tuple(group for group in header(request, f"{PREFIX}group").split("\n") if group)
    extra = extra_of(request, _EXTRA)
    uid = header(request, f"{PREFIX}uid")
    if not name:
        values = ", ".join(f"{compact_json(key)}:{_go_strings(listed)}" for key, listed in extra)
        shown = f'Name:"", UID:{compact_json(uid)}, Groups:{_go_strings(groups)}, Extra:map[string][]string'
        shown += f"{{{values}}}" if values else "(nil)"
        raise StatusError.bad_request(f"requested &user.DefaultInfo{{{shown}}} without impersonating a user name")
    return User(name, groups, uid, extra)


def _go_strings(values: tuple[str, ...]) -> str:
    return f"[]string{{{', '.join(map(compact_json, values))}}}" if values else "[]string(nil)"


def _needed(wanted: User, mode: str) -> Iterator[RequestInfo]:
    """What the real user must be allowed to impersonate, in a constrained mode or (``""``) without limits."""
    verb, of_users = (f"impersonate:{mode}", _GROUP) if mode else ("impersonate", "")
    namespace, colon, account = wanted.name.removeprefix(ACCOUNT_PREFIX).partition(":")
    if mode in _OF_NODES:
        node = "*" if mode == _OF_NODES[0] else wanted.name.removeprefix(NODE_PREFIX)
        yield RequestInfo(verb, "", _kind("nodes", of_users), name=node)
    elif wanted.name.startswith(ACCOUNT_PREFIX) and colon:
        yield RequestInfo(verb, "", _kind("serviceaccounts", of_users), "", namespace, account)
    else:
        yield RequestInfo(verb, "", _kind("users", of_users), name=wanted.name)
    if wanted.uid:
        yield RequestInfo(verb, "", _kind("uids", _GROUP), name=wanted.uid)
    for group in wanted.groups:
        yield RequestInfo(verb, "", _kind("groups", of_users), name=group)
    for key, values in wanted.extra:
        for value in values:
            yield RequestInfo(verb, "", _kind("userextras", _GROUP), subresource=key, name=value)


def _completed(wanted: User) -> User:
    """The user with the groups that authentication would add."""
    groups = wanted.groups
    if not groups and wanted.name.startswith(ACCOUNT_PREFIX):
        groups = account_groups(wanted.name.removeprefix(ACCOUNT_PREFIX).partition(":")[0])
    own = UNAUTHENTICATED if wanted.name == ANONYMOUS or UNAUTHENTICATED in groups else AUTHENTICATED
    return wanted._replace(groups=groups if own in groups else (*groups, own))
