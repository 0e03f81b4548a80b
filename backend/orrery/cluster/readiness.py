"""Detects from the trace when a cluster has booted, without affecting it."""

from __future__ import annotations

from collections.abc import Callable, Mapping

import orjson

from orrery.apiserver.storage.encryption import encrypted_with
from orrery.client.events import LeadershipChanged
from orrery.cluster.config import ClusterConfig
from orrery.cluster.events import BackendChanged
from orrery.cluster.static_pods import static_pods
from orrery.cluster.stored_values import plain_value
from orrery.etcd.events import EtcdApplied
from orrery.kernel import Kernel, TraceEvent
from orrery.machinery.objects import condition_is_true
from orrery.machinery.resources import NODES, PODS
from orrery.scheduler.config import SchedulerConfig
from orrery.scheduler.configuration import parse_configuration
from orrery.scheduler.custom.loading import plugins_of

_NODES = NODES.key_prefix()
_PODS = PODS.key_prefix("kube-system")


class Readiness:
    """Watches a cluster boot; ``missing`` says what is not ready yet."""

    def __init__(self, kernel: Kernel, config: ClusterConfig, parts: Mapping[str, object]) -> None:
        self._parts = parts
        self._backends = dict.fromkeys((f"{host.name}/kube-apiserver" for host in config.control_planes), False)
        self._nodes = dict.fromkeys(config.node_names, False)
        self._pods = dict.fromkeys(
            (f"{pod.component}-{host.name}" for host in config.control_planes for pod in static_pods(config, host)),
            not config.control_plane_nodes,
        )
        self._leaders = dict.fromkeys((*_scheduler_lease(config), "kube-controller-manager"), "")
        self._stop: Callable[[], None] | None = kernel.trace.subscribe(self._on_event)

    def close(self) -> None:
        if self._stop is not None:
            self._stop()
            self._stop = None

    def missing(self) -> list[str]:
        """What is not ready yet, in a few words each; empty once the cluster has booted."""
        result = [f"{name} has not passed the load balancer's check" for name, up in self._backends.items() if not up]
        result += [f"{lease} has no leader" for lease, holder in self._leaders.items() if not holder]
        result += [f"node {name} is not Ready" for name, ready in self._nodes.items() if not ready]
        result += [f"static Pod {name} is not Ready" for name, ready in self._pods.items() if not ready]
        return result

    def _on_event(self, event: TraceEvent) -> None:
        if isinstance(event, EtcdApplied):
            for put in event.puts:
                for prefix, wanted in ((_NODES, self._nodes), (_PODS, self._pods)):
                    name = put[0].removeprefix(prefix)
                    if name in wanted and name != put[0]:
                        value = plain_value(self._parts, put[0], event.revision) if encrypted_with(put[1]) else put[1]
                        wanted[name] = condition_is_true(orjson.loads(value), "Ready")
        elif isinstance(event, BackendChanged):
            self._backends[event.backend] = event.up
        elif isinstance(event, LeadershipChanged):
            name = event.lease.rpartition("/")[2]
            if name in self._leaders:
                self._leaders[name] = event.holder


def _scheduler_lease(config: ClusterConfig) -> tuple[str, ...]:
    """The lease for the schedulers' leader election, if they use one."""
    if config.scheduler is None:
        return (SchedulerConfig().lease_name,)
    scheduler = parse_configuration(config.scheduler, plugins=plugins_of(config.scheduler_plugins))
    return (scheduler.lease_name,) if scheduler.leader_elect else ()
