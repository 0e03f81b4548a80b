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
    "controlPlanes[].name": ("the host name, numbered consecutively by default", _PLANE.name),
    "controlPlanes[].ip": ("the IP address, assigned consecutively by default", _PLANE.ip),
    "controlPlaneNodes": ("if `false`, control-plane machines are not Nodes", _USUAL.control_plane_nodes),
    "workers": (f"a count (1 to {config.MAX_WORKERS}) or a list of machines", len(_USUAL.workers)),
    "workers[].name": ("the host name, numbered consecutively by default", _WORKER.name),
    "workers[].ip": ("the IP address, assigned consecutively by default", _WORKER.ip),
    "workers[].cpu": ("the number of CPUs", _WORKER.cpu),
    "workers[].memory": ("the amount of memory", _WORKER.memory),
    "workers[].storage": ("the disk size", _WORKER.storage),
    "workers[].zone": ("the zone. If `workers` is a count, the first half are in zone-a and the rest in zone-b", None),
    "workers[].labels": ("additional Node labels, such as `{disk: ssd}`", None),
    "workers[].taints": ("a list of `{key, value, effect}`", None),
    "workers[].os": ("`linux` or [`windows`](containers.md#windows)", _WORKER.os),
    "workers[].runtime": ("`containerd`, `cri-o` or `docker` ([comparison](containers.md#runtimes))", _WORKER.runtime),
    "workers[].kubelet": ("[kubelet settings](kubelet.md) to override on this worker", None),
    "workers[].numaNodes": (
        f"1 to {resource_managers.MAX_NUMA_NODES} sockets, each a [NUMA node](containers.md#cpu-memory-and-disk) with "
        "an equal share of the CPUs and memory", _WORKER.numa_nodes),
    "workers[].threadsPerCore": ("the number of logical CPUs per core (1 or 2)", _WORKER.threads),
    "workers[].hugePages": ("the number of huge pages of each size, such as `{2Mi: 512, 1Gi: 2}`", None),
    "etcd.external": (
        f"runs this many members (1 to {config.MAX_ETCD}) on dedicated machines instead of the control plane", None),
    "etcd.reads": (
        "`quorum` confirms each read with a majority; `lease` trusts the leader's lease",
        "lease" if _USUAL.etcd_flags.lease_reads else "quorum"),
    "standbyEtcd": (
        f"the number of members in a second, independent etcd cluster (0 to {config.MAX_STANDBY}), for "
        "[mirrors](../learning/backup.md#mirroring)", len(_USUAL.standby)),
    "network.latency": (
        "the one-way latency between machines. Latency plus jitter must be below 100ms", go_duration(_LATENCY.lan_ns)),
    "network.jitter": ("the maximum random delay added to that latency", go_duration(_LATENCY.lan_jitter_ns)),
    "network.registryLatency": ("the one-way latency to the image registry", go_duration(_LATENCY.outside_ns)),
    "network.registryJitter": ("the maximum jitter for the image registry", go_duration(_LATENCY.outside_jitter_ns)),
    "network.plugin": ("`kindnet` or `flannel` ([comparison](network.md#network-plugins))", _USUAL.network_plugin),
    "network.podSubnet": ("an IPv4 subnet, or two subnets for [dual-stack](network.md#dual-stack)", _USUAL.pod_subnet),
    "network.serviceSubnet": ("the subnet or subnets for Services", _USUAL.service_subnet),
    "budget.pods": (
        f"the run's [Pod budget](limits.md#objects) (at least {config.MIN_PODS}). The default grows with the "
        "number of workers", _USUAL.pod_budget),
    "budget.objects": (f"the budget for all other objects (at least {config.MIN_OBJECTS:,})", _USUAL.object_budget),
    "cloud": ("set to `{}` to run the machines in a simulated [cloud](network.md#load-balancers)", _USUAL.cloud),
    "cloud.region": ("the cloud's region", config.CloudConfig().region),
    "images.unknown": (
        "set to `refuse` to allow only [well-known images](images.md) and images in the catalogue",
        "pull" if _IMAGES.unknown else "refuse"),
    "images.bandwidth": ("each node's pull speed, in bytes per second", format_bytes(_IMAGES.client_bytes_per_s)),
    "images.registryBandwidth": (
        "the registry's total bandwidth, in bytes per second", format_bytes(_IMAGES.line_bytes_per_s)),
    "images.logins": ("additional private registries, each with its `user:password`", dict(_IMAGES.logins)),
    "images.catalogue": (
        "[your images](../workloads/define-an-image.md), each with a `name`, `tags` and [these keys](#an-image)", None),
    "scheduler": (
        "a [`KubeSchedulerConfiguration`](scheduler.md#configuration), the name of a file containing one, or "
        "`{configuration: FILE, plugins: [{file: my_plugin.py}]}`", _USUAL.scheduler),
    "encryptionConfiguration": (
        "a Kubernetes `EncryptionConfiguration` using `aesgcm`, `aescbc`, `secretbox` or `identity`. The page "
        "decrypts what it shows, except for Secrets and ConfigMaps", None),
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
