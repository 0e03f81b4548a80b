"""Users, roles and permissions compared with a real etcd: random changes by random users get the same answers."""

from __future__ import annotations

import random
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import pytest
from real_etcd import RealEtcd
from test_etcd_beside_real import ENDS, KEYS, outcome

from orrery.etcd.auth.passwords import hashed
from orrery.etcd.auth.store import NOBODY, AuthInfo
from orrery.etcd.errors import EtcdError
from orrery.etcd.mvcc.state_machine import StateMachine
from orrery.etcd.requests.auth import (
    AuthDisable,
    AuthEnable,
    Authenticate,
    AuthenticateResponse,
    AuthRoleAdd,
    AuthRoleDelete,
    AuthRoleGet,
    AuthRoleGrantPermission,
    AuthRoleList,
    AuthRoleRevokePermission,
    AuthStatus,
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
from orrery.etcd.requests.kv import FROM_KEY, DeleteRange, Put, Range, Txn
from orrery.etcd.requests.lease import LeaseGrant, LeaseRevoke
from orrery.etcd.server.request_validation import check

pytestmark = pytest.mark.integration

USERS = ["root", "ann", "bob"]
ROLES = ["root", "reader", "writer"]


class Driver:
    """Both sides, and the users that are logged in."""

    def __init__(self, seed: int, real: RealEtcd) -> None:
        self.random = random.Random(seed)
        self.machine = StateMachine()
        self.real = real
        self.tokens: dict[str, tuple[str, str]] = {}  # the simulated member's token and the real one's
        self.index = 0

    def ours(self, command: Any, user: str) -> Any:
        self.index += 1
        auth = self.machine.auth
        asker = auth.asker(self.tokens.get(user, ("", ""))[0], "", 0)
        if isinstance(command, Authenticate):
            auth.check_password(command.name, command.password)
            command, asker = Authenticate(command.name, simple_token=Secret("letters")), NOBODY
        if isinstance(command, AuthUserAdd | AuthUserChangePassword):
            command = replace(command, password=Secret(), hashed_password=Secret(hashed(command.password, b"salt")))
        check(command)
        applied = self.machine.apply(command, 0, asker=asker, index=self.index)
        if applied.error is not None:
            raise applied.error
        return applied.response

    def login(self, name: str) -> None:
        command = Authenticate(name, Secret(self.random.choice(["secret", "secret", "changed", "wrong"])))
        ours, real = (
            outcome(lambda command: self.ours(command, ""), command),
            outcome(lambda command: self.real.ask(command), command),
        )
        if isinstance(ours, AuthenticateResponse):
            assert isinstance(real, AuthenticateResponse), real
            self.tokens[name] = (ours.token, real.token)
        else:
            assert ours == real, command

    def command(self) -> Any:
        one = self.random
        user, role, key = one.choice(USERS), one.choice(ROLES), one.choice(KEYS)
        end = one.choice([end for end in ENDS if end is None or end == FROM_KEY or end > key])  # no empty ranges
        number = len(self.machine.auth.users) + len(self.machine.auth.roles)
        changes = [
            lambda: AuthUserAdd(user, Secret("secret"), one.random() < 0.1),
            lambda: AuthUserGrantRole(user, role),
            lambda: AuthRoleAdd(role),
            lambda: AuthRoleGrantPermission(role, Permission(one.choice(["READ", "WRITE", "READWRITE"]), key, end)),
            lambda: AuthEnable(),
        ]
        undoing = [
            lambda: AuthUserDelete(user),
            lambda: AuthUserChangePassword(user, Secret("changed")),
            lambda: AuthUserRevokeRole(user, role),
            lambda: AuthRoleDelete(role),
            lambda: AuthRoleRevokePermission(role, key, end),
            lambda: AuthDisable(),
        ]
        looks = [
            lambda: AuthUserGet(user),
            lambda: AuthUserList(),
            lambda: AuthRoleGet(role),
            lambda: AuthRoleList(),
            lambda: AuthStatus(),
        ]
        keys = [
            lambda: Range(key, end),
            lambda: Put(key, b"x", one.choice([0, 0, 7]), prev_kv=one.random() < 0.3),
            lambda: DeleteRange(key, end, one.random() < 0.3),
            lambda: Txn((), (Put(key, b""), Range(key, end)), (DeleteRange(key, end),)),
            lambda: Txn((), (Range(key, end),), ()),
            lambda: LeaseGrant(7, 1000),
            lambda: LeaseRevoke(7),
        ]
        kinds = [changes, keys, looks, undoing]
        return one.choice(one.choices(kinds, weights=[4, 8, 2, 1 if number > 4 else 0])[0])()


@pytest.fixture
def real() -> Iterator[RealEtcd]:
    etcd = RealEtcd()
    yield etcd
    etcd.close()


def test_both_sides_allow_and_deny_the_same_requests(real: RealEtcd) -> None:
    driver = Driver(3, real)
    refused = 0
    for number in range(3000):
        if driver.random.random() < 0.08:
            driver.login(driver.random.choice(USERS))
            continue
        user = driver.random.choice([*USERS, "root", ""])
        command = driver.command()
        token = driver.tokens.get(user, ("", ""))[1]

        def ours(command: Any, user: str = user) -> Any:
            return driver.ours(command, user)

        def theirs(command: Any, token: str = token) -> Any:
            return real.ask(command, token=token)

        mine, other = outcome(ours, command), outcome(theirs, command)
        assert mine == other, f"{number}: {user}: {command}"
        refused += mine == ("PermissionDenied", "etcdserver: permission denied")
    assert refused > 20
    assert driver.machine.auth.revision > 30


def test_users_and_roles_survive_a_snapshot_of_the_state_machine() -> None:
    machine, again = StateMachine(), StateMachine()
    for command in (
        AuthUserAdd("root", hashed_password=Secret("x")),
        AuthUserGrantRole("root", "root"),
        AuthRoleAdd("reader"),
        AuthRoleGrantPermission("reader", Permission("READ", b"a", b"b")),
        AuthEnable(),
    ):
        assert machine.apply(command, 0).error is None
    again.restore(machine.image())
    assert again.image().data == machine.image().data
    with pytest.raises(EtcdError, match="user name is empty"):
        again.auth.check(NOBODY, b"a", None, "READ")
    again.auth.check(AuthInfo("root", again.auth.revision), b"a", None, "WRITE")
    with pytest.raises(EtcdError, match="revision of auth store is old"):
        again.auth.check(AuthInfo("root", again.auth.revision - 1), b"a", None, "WRITE")
