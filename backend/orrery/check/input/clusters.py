"""The choice of cluster for an application, and its size limits. The control plane is managed and never fails."""

from collections.abc import Sequence
from dataclasses import replace

from orrery.check.input import dump
from orrery.check.input.application import OwnApplication
from orrery.check.input.default_cluster import workers_for
from orrery.check.input.documents import UnusableInput
from orrery.check.input.pod_specs import pod_count, template_of
from orrery.cluster.config import MAX_WORKERS, BudgetConfig, HostConfig, control_plane_hosts
from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, name_of, uid_of

MOST_PODS = 10_000
_POD_SUBNET = "10.240.0.0/14"  # for the most nodes, and as many that replace them
_REGISTRY_BYTES_PER_S = 1 << 40


def check_size(objects: Sequence[Object]) -> None:
    """Raises UnusableInput if the input is too large. The objects have not been decoded yet."""
    _check_nodes(sum(obj["kind"] == "Node" for obj in objects))
    replicas = (dig(obj, "spec", "replicas") for obj in objects if obj["kind"] in ("Deployment", "StatefulSet"))
    least = (dig(obj, "spec", "minReplicas") for obj in objects)
    wanted = (sum(each for each in numbers if isinstance(each, int)) for numbers in (replicas, least))
    _check_pods(max(*wanted, sum(obj["kind"] == "Pod" for obj in objects)))


def _check_nodes(count: int) -> None:
    """Raises UnusableInput if the input needs too many nodes."""
    if count > MAX_WORKERS:
        raise UnusableInput(localized(
            "the input needs {count} nodes, but the limit is {most}; check one node pool at a time",
            count=count, most=MAX_WORKERS,
        ))


def _check_pods(count: int) -> None:
    """Raises UnusableInput if the input has too many Pods."""
    if count > MOST_PODS:
        raise UnusableInput(localized(
            "the input has {count} Pods, but the limit is {most}; check a few namespaces at a time",
            count=count, most=MOST_PODS,
        ))


def with_cluster(
    application: OwnApplication, nodes: Sequence[Object], objects: Sequence[Object], *, is_configured: bool
) -> OwnApplication:
    """Returns the application with its cluster: the input's nodes, or else those of `--config`, or else default ones.
    Raises UnusableInput."""
    config, given = application.config, {name_of(node): node for node in nodes}
    pods = sum(
        pod_count(obj) for obj in objects
        if template_of(obj) is not None and (obj["kind"] == "Pod" or not uid_of(obj))
    )
    _check_pods(pods)
    if nodes:
        config = config.replace(workers=tuple(dump.worker_of(node, n) for n, node in enumerate(nodes, start=1)))
    elif not is_configured:
        workers, extended = workers_for(objects)
        config = config.replace(workers=workers)
        given = {worker.name: {"status": {"allocatable": extended}} for worker in workers}
    _check_nodes(len(config.workers))
    if nodes or not is_configured:
        config = config.replace(pod_subnet=_POD_SUBNET)
    names = [worker.name for worker in config.workers]

    def apart(host: HostConfig) -> HostConfig:
        name = f"orrery-{host.name}" if host.name in names else host.name
        return replace(host, name=name, aliases=tuple(alias for alias in host.aliases if alias not in names))

    if config.client.name in names:
        raise UnusableInput(
            f"a node is named {config.client.name}, which clashes with one of Orrery's own machines; rename it in the "
            "input"
        )
    daemons = len(names) * sum(obj["kind"] == "DaemonSet" for obj in objects)
    _check_pods(pods if application.has_own_placement else pods + daemons)
    config = config.replace(
        control_planes=tuple(map(apart, control_plane_hosts(1))), etcd=(), standby=(), cloud=None,
        load_balancer=apart(config.load_balancer), registry=apart(config.registry), control_plane_nodes=False,
        is_managed=True, dns_installed=config.dns_installed and not application.has_own_placement,
        images=replace(config.images, line_bytes_per_s=_REGISTRY_BYTES_PER_S, logins=()),
        budget=BudgetConfig(4 * (pods + daemons) + 1_000, 4 * len(objects) + 20 * (pods + daemons) + 5_000),
    )
    return replace(application, config=config, has_own_nodes=bool(nodes) or is_configured, nodes=given)
