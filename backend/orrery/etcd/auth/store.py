"""Users, roles and permissions (server/auth/store.go).

Authentication can only be enabled once a user "root" with the role "root" exists; that role may do everything. Every
change except enabling makes a new auth revision. A member records the auth revision at which it identified a user, and
refuses the request if users have changed since: the user may have lost the permission.

Pure: it changes only through entries of the log, so all members hold the same. `access.py` says which permissions
a request needs. Passwords arrive hashed (`passwords.py`).
"""

from __future__ import annotations

from bisect import bisect_left, insort
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from orrery.etcd.auth import errors
from orrery.etcd.auth.passwords import matches
from orrery.etcd.auth.tokens import Tokens
from orrery.etcd.requests.auth import (
    AnyAuthResponse,
    AuthCommand,
    AuthDisable,
    AuthEnable,
    Authenticate,
    AuthenticateResponse,
    AuthNamesResponse,
    AuthResponse,
    AuthRoleAdd,
    AuthRoleDelete,
    AuthRoleGet,
    AuthRoleGetResponse,
    AuthRoleGrantPermission,
    AuthRoleList,
    AuthRoleRevokePermission,
    AuthStatus,
    AuthStatusResponse,
    AuthUserAdd,
    AuthUserChangePassword,
    AuthUserDelete,
    AuthUserGet,
    AuthUserGrantRole,
    AuthUserList,
    AuthUserRevokeRole,
    Permission,
)
from orrery.etcd.requests.header import Secret
from orrery.etcd.requests.kv import FROM_KEY

ROOT = "root"
READ, WRITE, READWRITE = "READ", "WRITE", "READWRITE"


class AuthInfo(NamedTuple):
    """The user of a request, as found by token or certificate, and the auth revision at that time (auth.AuthInfo)."""

    user: str = ""
    auth_revision: int = 0


NOBODY = AuthInfo()


@dataclass(frozen=True, slots=True)
class EtcdUser:
    """`password` is a hash; `roles` are sorted."""

    name: str
    password: str = ""
    roles: tuple[str, ...] = ()
    no_password: bool = False


@dataclass(frozen=True, slots=True)
class Role:
    name: str
    permissions: tuple[Permission, ...] = ()


class AuthStore:
    def __init__(self) -> None:
        self.enabled = False
        self.revision = 1
        self.users: dict[str, EtcdUser] = {}
        self.roles: dict[str, Role] = {}
        self.tokens = Tokens()

    # -------------------------------------------------------------------------------------------- who asks, who may

    def asker(self, token: str, common_name: str, now_ns: int) -> AuthInfo:
        """The user of a token or, without one, of a certificate's common name. A token is checked even while
        authentication is disabled. Raises EtcdError."""
        if token:
            user = self.tokens.user(token, now_ns)
            if user is None:
                raise errors.invalid_auth_token()
            return AuthInfo(user, self.revision)
        return AuthInfo(common_name, self.revision) if common_name else NOBODY

    def check(self, asker: AuthInfo, key: bytes, range_end: bytes | None, need: str) -> None:
        """Raises EtcdError unless the user may read or write the whole range."""
        if not self.enabled:
            return
        if asker.auth_revision == 0:
            raise errors.user_empty()
        if asker.auth_revision < self.revision:
            raise errors.auth_revision_old()
        user = self.users.get(asker.user)
        if user is None:
            raise errors.permission_denied()
        if ROOT not in user.roles and not _covers(self._permissions(user, need), key, range_end):
            raise errors.permission_denied()

    def check_admin(self, asker: AuthInfo) -> None:
        """Raises EtcdError unless the user has the role "root"."""
        if not self.enabled:
            return
        if not asker.user:
            raise errors.user_empty()
        user = self.users.get(asker.user)
        if user is None:
            raise errors.user_not_found()
        if ROOT not in user.roles:
            raise errors.permission_denied()

    def _permissions(self, user: EtcdUser, need: str) -> list[Permission]:
        roles = [self.roles[name] for name in user.roles if name in self.roles]
        return [granted for role in roles for granted in role.permissions if granted.type in (need, READWRITE)]

    def check_password(self, name: str, password: str) -> int:
        """Check a user's password; returns the auth revision at that time. Raises EtcdError."""
        if not self.enabled:
            raise errors.auth_not_enabled()
        user = self.users.get(name)
        if user is None:
            raise errors.auth_failed()
        if user.no_password:
            raise errors.no_password_user()
        if not matches(password, user.password):
            raise errors.auth_failed()
        return self.revision

    # -------------------------------------------------------------------------------------------- entries

    def carry_out(
        self, command: AuthCommand, asker: AuthInfo, revision: int, index: int, now_ns: int
    ) -> AnyAuthResponse:
        """Carry out one entry of the log, at `index`; `revision` is the store's. If it raises EtcdError, nothing was
        changed."""
        self._admit(command, asker)
        match command:
            case AuthStatus():
                return AuthStatusResponse(self.enabled, self.revision, revision)
            case Authenticate(name, _, simple_token):
                return AuthenticateResponse(self._authenticate(name, simple_token, index, now_ns), revision)
            case AuthUserGet(name):
                return AuthNamesResponse(self._user(name).roles, revision)
            case AuthUserList():
                return AuthNamesResponse(tuple(sorted(self.users)), revision)
            case AuthRoleList():
                return AuthNamesResponse(tuple(sorted(self.roles)), revision)
            case AuthRoleGet(name):
                return AuthRoleGetResponse(self._role(name).permissions, revision)
            case AuthEnable():
                self._enable()
            case AuthDisable():
                self._disable()
            case AuthUserAdd() | AuthUserDelete() | AuthUserChangePassword():
                self._change_user(command)
            case AuthUserGrantRole(user, role_name):
                self._grant_role(user, role_name)
            case AuthUserRevokeRole(user, role_name):
                self._revoke_role(user, role_name)
            case _:
                self._change_role(command)
        return AuthResponse(revision)

    def _admit(self, command: AuthCommand, asker: AuthInfo) -> None:
        """Only an administrator may look at or change anything except their own user and roles."""
        match command:
            case Authenticate():
                return
            case AuthUserGet(name) if name == asker.user:
                return
            case AuthRoleGet(role) if asker.user in self.users and role in self.users[asker.user].roles:
                return
        self.check_admin(asker)

    def _authenticate(self, name: str, simple_token: str, index: int, now_ns: int) -> Secret:
        if not self.enabled:
            raise errors.auth_not_enabled()
        user = self.users.get(name)
        if user is None or user.no_password:
            raise errors.auth_failed()
        token = Secret(f"{simple_token}.{index}")
        self.tokens.assign(token, name, now_ns)
        return token

    def _enable(self) -> None:
        if self.enabled:
            return
        if ROOT not in self.users:
            raise errors.root_user_not_exist()
        if ROOT not in self.users[ROOT].roles:
            raise errors.root_role_not_exist()
        self.enabled = True

    def _disable(self) -> None:
        if self.enabled:
            self.enabled = False
            self.revision += 1
            self.tokens.clear()

    def _user(self, name: str) -> EtcdUser:
        user = self.users.get(name)
        if user is None:
            raise errors.user_not_found()
        return user

    def _role(self, name: str) -> Role:
        role = self.roles.get(name)
        if role is None:
            raise errors.role_not_found()
        return role

    def _change_user(self, command: AuthUserAdd | AuthUserDelete | AuthUserChangePassword) -> None:
        name = command.name
        match command:
            case AuthUserAdd():
                if not name:
                    raise errors.user_empty()
                if name in self.users:
                    raise errors.user_exists()
                password = "" if command.no_password else str(command.hashed_password)
                self.users[name] = EtcdUser(name, password, (), command.no_password)
            case AuthUserDelete():
                if self.enabled and name == ROOT:
                    raise errors.invalid_auth_management()
                self._user(name)
                del self.users[name]
                self.tokens.forget(name)
            case AuthUserChangePassword():
                user = self._user(name)
                password = "" if user.no_password else str(command.hashed_password)
                self.users[name] = replace(user, password=password)
                self.tokens.forget(name)
        self.revision += 1

    def _grant_role(self, name: str, role: str) -> None:
        user = self._user(name)
        if role != ROOT:
            self._role(role)
        if role in user.roles:
            return
        roles = list(user.roles)
        insort(roles, role)
        self.users[name] = replace(user, roles=tuple(roles))
        self.revision += 1

    def _revoke_role(self, name: str, role: str) -> None:
        if self.enabled and name == ROOT and role == ROOT:
            raise errors.invalid_auth_management()
        user = self._user(name)
        if role not in user.roles:
            raise errors.role_not_granted()
        self.users[name] = replace(user, roles=tuple(kept for kept in user.roles if kept != role))
        self.revision += 1

    def _change_role(self, command: AuthCommand) -> None:
        match command:
            case AuthRoleAdd(name):
                if not name:
                    raise errors.role_empty()
                if name in self.roles:
                    raise errors.role_exists()
                self.roles[name] = Role(name)
            case AuthRoleDelete(name):
                if self.enabled and name == ROOT:
                    raise errors.invalid_auth_management()
                self._role(name)
                del self.roles[name]
                for user in list(self.users.values()):
                    if name in user.roles:
                        self.users[user.name] = replace(user, roles=tuple(role for role in user.roles if role != name))
            case AuthRoleGrantPermission(name, permission):
                if permission.type not in (READ, WRITE, READWRITE):
                    raise errors.invalid_auth_management()
                self.roles[name] = Role(name, _granted(self._role(name).permissions, permission))
            case AuthRoleRevokePermission(name, key, range_end):
                permissions = self._role(name).permissions
                kept = tuple(one for one in permissions if (one.key, one.range_end) != (key, range_end))
                if len(kept) == len(permissions):
                    raise errors.permission_not_granted()
                self.roles[name] = Role(name, kept)
        self.revision += 1

    # -------------------------------------------------------------------------------------------- dump and load

    def dump(self) -> list[Any]:
        """Users, roles, and whether authentication is enabled. Tokens are not included: each member has its own."""
        users = [self.users[name] for name in sorted(self.users)]
        roles = [self.roles[name] for name in sorted(self.roles)]
        return [
            self.enabled,
            self.revision,
            [[user.name, user.password, list(user.roles), user.no_password] for user in users],
            [[role.name, [list(one) for one in role.permissions]] for role in roles],
        ]

    @classmethod
    def load(cls, dumped: list[Any]) -> AuthStore:
        store = cls()
        store.enabled, store.revision, users, roles = dumped
        for name, password, granted, no_password in users:
            store.users[name] = EtcdUser(name, password, tuple(granted), no_password)
        for name, permissions in roles:
            store.roles[name] = Role(name, tuple(Permission(*one) for one in permissions))
        return store


def _granted(permissions: tuple[Permission, ...], granted: Permission) -> tuple[Permission, ...]:
    """A role's permissions after granting one, sorted by key. If the key has several, only the first is changed, as in
    etcd."""
    keys = [one.key for one in permissions]
    place = bisect_left(keys, granted.key)
    if place < len(keys) and permissions[place][1:] == granted[1:]:
        return (*permissions[:place], granted, *permissions[place + 1 :])
    return tuple(sorted((*permissions, granted), key=lambda one: one.key))


def _covers(permissions: list[Permission], key: bytes, range_end: bytes | None) -> bool:
    """Whether the permissions together cover a whole range. For a range that ends before it begins, etcd's answer
    depends on the shape of its interval tree; here the beginning decides."""
    if not range_end:
        return any(_begins(one, key) for one in permissions)
    reached = key
    while True:  # the furthest end of the permissions that cover `place`
        ends = [_end(one) for one in permissions if _begins(one, reached)]
        if not ends:
            return False
        if None in ends:
            return True
        reached = max(end for end in ends if end is not None)
        if range_end != FROM_KEY and reached >= range_end:
            return True


def _begins(permission: Permission, key: bytes) -> bool:
    end = _end(permission)
    return permission.key <= key and (end is None or key < end)


def _end(permission: Permission) -> bytes | None:
    """The end of a permission (None: no end)."""
    if not permission.range_end:
        return permission.key + b"\0"
    return None if permission.range_end == FROM_KEY else permission.range_end
