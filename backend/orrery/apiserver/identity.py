"""Who sends a request: name, groups, and what else authentication found out."""

from __future__ import annotations

from functools import lru_cache
from typing import NamedTuple

ANONYMOUS = "system:anonymous"
AUTHENTICATED = "system:authenticated"
UNAUTHENTICATED = "system:unauthenticated"
MASTERS = "system:masters"
NODES_GROUP = "system:nodes"
NODE_PREFIX = "system:node:"
ACCOUNT_PREFIX = "system:serviceaccount:"
ACCOUNTS_GROUP = "system:serviceaccounts"
COMPONENT_PREFIXES = (NODE_PREFIX, f"{ACCOUNT_PREFIX}kube-system:", "system:kube-", "system:apiserver")


class User(NamedTuple):
    """One user, as ``UserInfo`` describes them."""

    name: str
    groups: tuple[str, ...] = ()
    uid: str = ""
    extra: tuple[tuple[str, tuple[str, ...]], ...] = ()

    @property
    def node(self) -> str:
        """The name of the Node whose kubelet this is; ``""`` for everybody else."""
        is_node = NODES_GROUP in self.groups and self.name.startswith(NODE_PREFIX)
        return self.name.removeprefix(NODE_PREFIX) if is_node else ""

    @property
    def is_component(self) -> bool:
        """Whether this is a part of the cluster itself: the control plane, a controller, a kubelet or an add-on."""
        return self.name.startswith(COMPONENT_PREFIXES)

    @lru_cache(maxsize=1_000)  # noqa: B019  (a tuple of texts, which holds nothing else)
    def document(self) -> dict[str, object]:
        """As ``UserInfo``, which nobody may change."""
        parts = {
            "username": self.name, "uid": self.uid, "groups": list(self.groups),
            "extra": {key: list(values) for key, values in self.extra},
        }
        return {key: value for key, value in parts.items() if value}


def names_certificate(user: str) -> bool:
    """Whether the user that a request names stands for a client certificate, not for a token or for nothing."""
    return bool(user) and user != ANONYMOUS and not user.startswith(ACCOUNT_PREFIX)


def account_groups(namespace: str) -> tuple[str, ...]:
    """The groups of all ServiceAccounts in a namespace."""
    return (ACCOUNTS_GROUP, f"{ACCOUNTS_GROUP}:{namespace}", AUTHENTICATED)
