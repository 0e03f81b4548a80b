"""Every key of a ``Cluster`` document, with its meaning and its default.

The reader refuses a key that is not here, and `make docs` writes docs/reference/configuration.md from this table. A key
without keys below it, such as ``kubeadm``, is checked only by its own reader.
"""

from __future__ import annotations

from orrery.cluster import config, resource_managers
from orrery.cluster.document import Field
from orrery.machinery.quantity import format_bytes
from orrery.machinery.time import go_duration

_USUAL = config.default_config()
_WORKER, _PLANE, _LATENCY, _IMAGES = _USUAL.workers[0], _USUAL.control_planes[0], _USUAL.latency, _USUAL.images

# By path: the meaning, in Markdown, and the default; None if there is none.
CLUSTER_KEYS: dict[str, tuple[str, object]] = {
    "metadata.name": ("the cluster's name", _USUAL.name),
    "kubernetesVersion": (
        "the version that the cluster reports until it is [upgraded](nodes.md#upgrades) (`v1.36` means `v1.36.0`). "
        "[Two scheduler formulas](../decisions/0005-formulas-by-version.md) and "
        "kube-proxy's `userspace` mode depend on it", _USUAL.kubernetes_version),
    "controlPlanes": (f"a count (1 to {config.MAX_CONTROL_PLANES}) or a list of machines", len(_USUAL.control_planes)),
    "controlPlanes[].name": ("the host's name; the defaults count up", _PLANE.name),
    "controlPlanes[].ip": ("its address; the defaults count up", _PLANE.ip),
    "controlPlaneNodes": ("`false`: control-plane machines are not Nodes", _USUAL.control_plane_nodes),
    "workers": (f"a count (1 to {config.MAX_WORKERS}) or a list of machines", len(_USUAL.workers)),
    "workers[].name": ("the host's name; the defaults count up", _WORKER.name),
    "workers[].ip": ("its address; the defaults count up", _WORKER.ip),
    "workers[].cpu": ("its CPUs", _WORKER.cpu),
    "workers[].memory": ("its memory", _WORKER.memory),
    "workers[].storage": ("its disk", _WORKER.storage),
    "workers[].zone": ("its zone. If `workers` is a number, the first half is in zone-a and the rest in zone-b", None),
    "workers[].labels": ("further labels of its Node: `{disk: ssd}`", None),
    "workers[].taints": ("a list of `{key, value, effect}`", None),
    "workers[].os": ("`linux`, or [`windows`](containers.md#windows)", _WORKER.os),
    "workers[].runtime": ("`containerd`, `cri-o` or `docker`: [differences](containers.md#runtimes)", _WORKER.runtime),
    "workers[].kubelet": ("[settings](kubelet.md) that differ from those of the other nodes", None),
    "workers[].numaNodes": (
        f"1 to {resource_managers.MAX_NUMA_NODES} sockets, each a [NUMA node](resources.md) with an equal part of the "
        "CPUs and memory", _WORKER.numa_nodes),
    "workers[].threadsPerCore": ("1 or 2 CPUs on each core", _WORKER.threads),
    "workers[].hugePages": ("how many of each size: `{2Mi: 512, 1Gi: 2}`", None),
    "etcd.external": (
        f"how many members run on machines of their own (1 to {config.MAX_ETCD}), instead of the control planes", None),
    "etcd.reads": (
        "`quorum` asks a majority before each read; `lease` trusts the leader's lease",
        "lease" if _USUAL.etcd_flags.lease_reads else "quorum"),
    "standbyEtcd": (
        f"members of a second, independent etcd (0 to {config.MAX_STANDBY}), for "
        "[mirrors](../guides/backup.md#a-mirror)", len(_USUAL.standby)),
    "network.latency": ("one way, between machines; with the jitter below 100ms", go_duration(_LATENCY.lan_ns)),
    "network.jitter": ("the most that is added to it at random", go_duration(_LATENCY.lan_jitter_ns)),
    "network.registryLatency": ("one way, to the image registry", go_duration(_LATENCY.outside_ns)),
    "network.registryJitter": ("the most that is added to it at random", go_duration(_LATENCY.outside_jitter_ns)),
    "network.plugin": ("`kindnet` or `flannel`: [differences](network.md#network-plugins)", _USUAL.network_plugin),
    "network.podSubnet": ("an IPv4 subnet, or two subnets for [dual-stack](network.md#dual-stack)", _USUAL.pod_subnet),
    "network.serviceSubnet": ("the same for Services", _USUAL.service_subnet),
    "budget.pods": (
        f"the run's [budget](limits.md#objects) of Pods: at least {config.MIN_PODS}. The default grows with the "
        "workers", _USUAL.pod_budget),
    "budget.objects": (f"the same for all other objects: at least {config.MIN_OBJECTS:,}", _USUAL.object_budget),
    "cloud": ("with `{}`, the machines belong to a simulated [cloud](network.md#load-balancers)", _USUAL.cloud),
    "cloud.region": ("its region", config.CloudConfig().region),
    "images.unknown": (
        "`refuse`: only [well-known images](images.md) and those of the catalogue exist",
        "pull" if _IMAGES.unknown else "refuse"),
    "images.bandwidth": ("bytes per second that one node pulls", format_bytes(_IMAGES.client_bytes_per_s)),
    "images.registryBandwidth": ("bytes per second that the registry sends", format_bytes(_IMAGES.line_bytes_per_s)),
    "images.logins": ("further private registries, each with its `user:password`", dict(_IMAGES.logins)),
    "images.catalogue": (
        "[your images](../guides/define-an-image.md): `name`, `tags` and [these keys](#an-image)", None),
    "scheduler": (
        "a [`KubeSchedulerConfiguration`](scheduler.md#configuration), the name of a file with one, or "
        "`{configuration: FILE, plugins: [{file: my_plugin.py}]}`", _USUAL.scheduler),
    "encryptionConfiguration": (
        "Kubernetes' `EncryptionConfiguration`: `aesgcm`, `aescbc`, `secretbox`, `identity`", None),
    "kubeadm": ("a [`ClusterConfiguration`](kubeadm.md)", None),
}


def check_keys(field: Field, prefix: str = "") -> None:
    """Raises the ConfigError of the first key that the table lacks. ``prefix``: the field's path, with its dot."""
    below = [path.removeprefix(prefix) for path in CLUSTER_KEYS if path.startswith(prefix)]
    if isinstance(field.value, list):
        for item in field.list():
            check_keys(item, prefix.removesuffix(".") + "[].")
    elif isinstance(field.value, dict) and below:
        unread = Field(field.value, field.line, field.path)  # the reader still reports keys that it does not read
        unread.ignore(*(path.partition(".")[0].removesuffix("[]") for path in below))
        unread.ignore(*(() if prefix else ("apiVersion", "kind")))
        unread.done()
        for name, item in field.items():
            check_keys(item, f"{prefix}{name}.")
