"""The members of a cluster, and how etcd derives their ids."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from types import MappingProxyType
from typing import Any

from orrery.etcd import errors
from orrery.etcd.requests.cluster import Member, MemberAttributes, MemberChange
from orrery.kernel import Address, Host, Unreachable
from orrery.machinery.digits import is_decimal
from orrery.machinery.etcd_ports import CLIENT_PORT, PEER_PORT
from orrery.raft.membership import ChangeKind, ConfChange, ConfChangeSingle

LOOPBACK = ("localhost", "127.0.0.1", "::1")
MAX_LEARNERS = 1  # --max-learners
CLUSTER_TOKEN = "etcd-cluster"  # --initial-cluster-token


def peer_url(address: str) -> str:
    return f"https://{address}:{PEER_PORT}"


def client_url(address: str) -> str:
    return f"https://{address}:{CLIENT_PORT}"


def address_of(url: str) -> Address:
    """Where a URL such as "https://10.0.0.11:2380" leads. Its host may also be a name."""
    host, _, port = url.partition("://")[2].rpartition(":")
    return Address(host, int(port))


def raft_name(url: str, here: Host) -> str:
    """The name in Raft of the member with this peer URL: its host and "etcd", such as "cp-1/etcd". The member at
    localhost is the one `here`."""
    host, port = address_of(url)
    try:
        host = here.name if host in LOOPBACK and port == PEER_PORT else here.kernel.network.resolve(host).name
    except Unreachable:
        pass  # the host does not exist yet
    return f"{host}/etcd"


def member_id(peer_urls: Sequence[str], token: str, *, added_s: int | None = None) -> int:
    """The first eight bytes of a SHA-1 over the peer URLs and the token, and for a member added to a running cluster
    the time in seconds (server/etcdserver/api/membership/member.go)."""
    text = "".join(sorted(peer_urls)) + token
    if added_s is not None:
        text += str(added_s)
    return int.from_bytes(hashlib.sha1(text.encode()).digest()[:8], "big")


def cluster_id(members: Iterable[int]) -> int:
    """The cluster's id, from the ids of its first members."""
    ids = b"".join(id.to_bytes(8, "big") for id in sorted(members))
    return int.from_bytes(hashlib.sha1(ids).digest()[:8], "big")


def initial_member(name: str, ip: str) -> Member:
    """A member as kubeadm starts it: it has the name of its host, and advertises the host's address."""
    urls = (peer_url(ip),)
    return Member(member_id(urls, CLUSTER_TOKEN), name, urls, (client_url(ip),))


def peer_urls_of(urls: Sequence[str]) -> tuple[str, ...]:
    """Peer URLs, sorted. Raises EtcdError for an invalid one (types.NewURLs)."""
    for url in urls:
        scheme, _, rest = url.partition("://")
        host, _, port = rest.rpartition(":")
        if scheme not in ("http", "https", "unix", "unixs") or not host or not is_decimal(port):
            raise errors.bad_urls()
    if not urls:
        raise errors.bad_urls()
    return tuple(sorted(urls))


def founding_change(member: Member) -> MemberChange:
    """The first entries of a new cluster's log: one for each member."""
    return MemberChange("", "add", replace(member, client_urls=()), f"{member.name}/etcd")


def conf_change(change: MemberChange) -> ConfChange:
    """The change as Raft's configuration change."""
    kinds: dict[str, ChangeKind] = {"remove": "remove", "update": "update", "promote": "add-voter"}
    learner = change.kind == "add" and change.member.is_learner
    kind: ChangeKind = "add-learner" if learner else kinds.get(change.kind, "add-voter")
    return ConfChange((ConfChangeSingle(kind, change.name),), context=change)


class ClusterStore:
    """The current members and the ids of removed ones, which are never used again. `id` is the cluster's. `members`
    have their names in Raft, such as "cp-1/etcd"."""

    def __init__(self, id: int = 0, members: Mapping[str, Member] = MappingProxyType({}), version: str = "") -> None:
        self.id = id
        self.version = version
        self.removed: dict[int, bool] = {}
        self._members = {member.id: member for member in members.values()}
        self._names = {member.id: name for name, member in members.items()}
        self.removed_names: dict[str, bool] = {}  # as Raft knows them
        self._index()

    @property
    def members(self) -> tuple[Member, ...]:
        """The members, sorted by id."""
        return self._sorted

    @property
    def voters(self) -> tuple[Member, ...]:
        return tuple(member for member in self._sorted if not member.is_learner)

    def get(self, id: int) -> Member | None:
        return self._members.get(id)

    def id_of(self, name: str) -> int:
        """The id of a member by its name in Raft; 0 if there is none."""
        return self._by_name.get(name, 0)

    def name_of(self, id: int) -> str:
        """A member's name in Raft, such as "cp-1/etcd"; "" if there is none."""
        return self._names.get(id, "")

    def peer_address(self, name: str) -> Address:
        """Where peers reach a member, by its name in Raft. For an unknown one that is its host."""
        member = self._members.get(self.id_of(name))
        return address_of(member.peer_urls[0] if member is not None else peer_url(name.partition("/")[0]))

    def was_removed(self, name: str) -> bool:
        """Whether a member of this name was removed and not replaced."""
        return name in self.removed_names and name not in self._by_name

    # -- the strict reconfiguration check

    def may_add_voter(self) -> bool:
        """Whether enough members have started to form the larger quorum. A cluster of one may always grow."""
        voters = self.voters
        started = sum(1 for member in voters if member.name)
        count = len(voters) + 1
        return (started == 1 and count == 2) or started >= count // 2 + 1

    def may_promote(self) -> bool:
        voters = self.voters
        return 1 + sum(1 for member in voters if member.name) >= (len(voters) + 1) // 2 + 1

    def may_remove(self, id: int) -> bool:
        left = [member for member in self.voters if member.id != id]
        return bool(left) and sum(1 for member in left if member.name) >= len(left) // 2 + 1

    # -- changes

    def refusal(self, change: MemberChange) -> errors.EtcdError | None:
        """Why a change has no effect; every member comes to the same result."""
        id, kind = change.member.id, change.kind
        known = self._members.get(id)
        if id in self.removed:
            return errors.member_not_found()
        if kind == "add":
            if known is not None:
                return errors.member_exists()
            if self._has_urls(change.member):
                return errors.peer_url_exists()
            learners = sum(1 for member in self._sorted if member.is_learner)
            if change.member.is_learner and learners >= MAX_LEARNERS:
                return errors.too_many_learners()
            return errors.peer_url_exists() if change.name in self._by_name else None  # the same host by another name
        if known is None:
            return errors.member_not_found()
        if kind == "promote" and not known.is_learner:
            return errors.not_a_learner()
        if kind == "update" and self._has_urls(change.member):
            return errors.peer_url_exists()
        return None

    def _has_urls(self, member: Member) -> bool:
        others = [other for other in self._sorted if other.id != member.id]
        return any(url in other.peer_urls for url in member.peer_urls for other in others)

    def carry_out(self, change: MemberChange) -> None:
        id = change.member.id
        if change.kind == "remove":
            self.removed_names[self._names.pop(id, "")] = True
            del self._members[id]
            self.removed[id] = True
        elif change.kind == "add":
            self._members[id] = change.member
            self._names[id] = change.name
            self.removed_names.pop(change.name, None)
        elif change.kind == "promote":
            self._members[id] = replace(self._members[id], is_learner=False)
        else:
            self._members[id] = replace(self._members[id], peer_urls=change.member.peer_urls)
        self._index()

    def publish(self, attributes: MemberAttributes) -> None:
        member = self._members.get(attributes.id)
        if member is not None:
            self._members[member.id] = replace(member, name=attributes.name, client_urls=attributes.client_urls)
            self._index()

    def _index(self) -> None:
        self._sorted = tuple(self._members[id] for id in sorted(self._members))
        self._by_name = {self._names[member.id]: member.id for member in self._sorted}

    # -- dump and load

    def dump(self) -> list[Any]:
        members = [
            [member.id, member.name, member.peer_urls, member.client_urls, member.is_learner, self._names[member.id]]
            for member in self._sorted
        ]
        return [self.id, members, sorted(self.removed), sorted(self.removed_names), self.version]

    def load(self, dumped: list[Any]) -> None:
        self.id, members, removed, gone, self.version = dumped
        self._members = {
            id: Member(id, name, tuple(peer_urls), tuple(client_urls), is_learner)
            for id, name, peer_urls, client_urls, is_learner, _ in members
        }
        self._names = {member[0]: member[5] for member in members}
        self.removed, self.removed_names = dict.fromkeys(removed, True), dict.fromkeys(gone, True)
        self._index()
