"""How much CPU time and memory the cluster's own processes use: their usual load, because nothing is computed here."""

from __future__ import annotations

from orrery.kernel import Host

# thousandths of a core, MiB
PROCESSES = {
    "kube-apiserver": (55, 290), "etcd": (25, 70), "kube-controller-manager": (18, 60), "kube-scheduler": (4, 28),
    "kubelet": (20, 55), "containerd": (12, 60), "kube-proxy": (1, 22), "coredns": (2, 18), "metrics-server": (4, 22),
}


def process_memory_bytes(name: str) -> int:
    """The memory of a running process of a machine."""
    return PROCESSES.get(name, (0, 0))[1] << 20


def process_cpu_ns(host: Host, name: str) -> int:
    """The CPU time of a process of the machine since its start."""
    process = host.processes.get(name)
    running_ns = host.kernel.now_ns - process.started_ns if process is not None and process.alive else 0
    return running_ns * PROCESSES.get(name, (0, 0))[0] // 1000
