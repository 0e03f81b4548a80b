"""kindnetd, the process of kind's network plugin on each node: it knows the NetworkPolicies, and decides about the
first packet of each connection of its node's Pods.

It follows Pods and namespaces only from the first policy on. While it does not run, or has not read everything yet, the
kernel lets all connections through ("fail open"); while it hangs, their packets wait in the kernel's queue.
"""

from __future__ import annotations

from typing import Any

from orrery.client import ApiClient, Informer
from orrery.kernel import Process
from orrery.machinery.ip_families import pod_ips
from orrery.machinery.objects import Object, dig, key_of, labels_of, namespace_of, pod_is_terminal
from orrery.machinery.policies.rbac import GROUP
from orrery.machinery.resources import NAMESPACES, NETWORKPOLICIES, PODS
from orrery.node.policies.rules import (
    Direction,
    IsolationPolicy,
    NewConnection,
    PolicyDecision,
    PolicyPeer,
    decide,
    isolates,
    parse_policy,
)

ACCOUNT = "kindnet"

KINDNET_POLICY: tuple[dict[str, Any], ...] = (
    {
        "apiVersion": f"{GROUP}/v1", "kind": "ClusterRole", "metadata": {"name": ACCOUNT},
        "rules": [
            {"apiGroups": [""], "resources": ["nodes", "pods", "namespaces"], "verbs": ["list", "watch"]},
            {"apiGroups": ["networking.k8s.io"], "resources": ["networkpolicies"], "verbs": ["list", "watch"]},
        ],
    },
    {
        "apiVersion": f"{GROUP}/v1", "kind": "ClusterRoleBinding", "metadata": {"name": ACCOUNT},
        "roleRef": {"apiGroup": GROUP, "kind": "ClusterRole", "name": ACCOUNT},
        "subjects": [{"kind": "ServiceAccount", "name": ACCOUNT, "namespace": "kube-system"}],
    },
)
"""What the plugin's ServiceAccount may do."""


class Kindnetd:
    """One node's kindnetd; ``run`` is the main coroutine of its process."""

    def __init__(self, process: Process, api: ApiClient) -> None:
        self.process = process
        self._policies: dict[str, IsolationPolicy] = {}
        self._first = process.event()
        self._informer = Informer(api, NETWORKPOLICIES)
        self._pods = Informer(api, PODS, indexes={"ip": _ip}, quiet=True)
        self._namespaces = Informer(api, NAMESPACES, quiet=True)

    @property
    def policies(self) -> int:
        """How many policies it knows."""
        return len(self._policies)

    @property
    def decides(self) -> bool:
        """Whether the kernel asks it: there are policies, and it has read what they refer to."""
        return bool(self._policies) and self._pods.has_synced and self._namespaces.has_synced and self.process.alive

    async def run(self) -> None:
        await self.process.kernel.parking.until_traffic()
        self._informer.add_handlers(self._changed, lambda _, new: self._changed(new), self._deleted)
        self._informer.start()
        await self._first.wait()
        self._pods.start()
        self._namespaces.start()
        await self.process.event().wait()

    def isolates(self, direction: Direction, ip: str) -> bool:
        return isolates(self._policies.values(), direction, self._peer(ip))

    def decide(self, direction: Direction, flow: NewConnection) -> PolicyDecision | None:
        """None: no policy isolates the Pod."""
        if not any(direction in each.rules for each in self._policies.values()):
            return None
        return decide(self._policies.values(), direction, flow, self._peer(flow.source), self._peer(flow.target))

    def _changed(self, obj: Object) -> None:
        self._policies[key_of(obj)] = parse_policy(obj)
        self._first.set()

    def _deleted(self, obj: Object) -> None:
        self._policies.pop(key_of(obj), None)

    def _peer(self, ip: str) -> PolicyPeer:
        pods = self._pods.cache.by_index("ip", ip)
        if not pods:
            return PolicyPeer(ip)
        namespace = self._namespaces.cache.get("", namespace_of(pods[-1]))
        return PolicyPeer(ip, pods[-1], labels_of(namespace or {}))


def _ip(pod: Object) -> list[str]:
    """The addresses of a Pod that has its own."""
    return [] if dig(pod, "spec", "hostNetwork") or pod_is_terminal(pod) else pod_ips(pod)
