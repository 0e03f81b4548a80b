"""Programs in the images of static Pods, for `kubectl exec`: the etcd image has etcdctl and etcdutl."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from orrery.cluster import ClusterConfig, pki_files
from orrery.etcd.version import VERSION
from orrery.kernel import Kernel, Process
from orrery.terminal.command import Invocation


def install(kernel: Kernel, config: ClusterConfig) -> None:
    """Installs them on every etcd host and control plane."""
    for host in config.control_planes:
        for name in ("kube-apiserver", "kube-controller-manager", "kube-scheduler"):
            kernel.hosts[host.name].programs[name] = partial(_component, name)
    for host in config.etcd_hosts:
        kernel.hosts[host.name].programs["etcdctl"] = partial(_etcdctl, config)
        kernel.hosts[host.name].programs["etcdutl"] = _etcdutl
        kernel.hosts[host.name].programs["etcd"] = partial(_component, "etcd")


async def _component(
    name: str, process: Process, arguments: list[str], stdout: Callable[[str], object], stderr: Callable[[str], object]
) -> int:
    if name == "etcd" and arguments == ["--version"]:
        stdout(f"etcd Version: {VERSION}\nGo OS/Arch: linux/amd64\n")
        return 0
    stderr(f"{name}: running it by hand is not simulated; its flags are in /etc/kubernetes/manifests/{name}.yaml\n")
    return 1


async def _etcdctl(
    config: ClusterConfig, process: Process, arguments: list[str], stdout: Callable[[str], object],
    stderr: Callable[[str], object],
) -> int:
    from orrery.terminal.etcdctl import etcdctl

    read_pem = partial(pki_files.certificate_or_key, config, process.host)
    return await etcdctl(Invocation(tuple(arguments), process, stdout, stderr), read_pem)


async def _etcdutl(
    process: Process, arguments: list[str], stdout: Callable[[str], object], stderr: Callable[[str], object]
) -> int:
    from orrery.terminal.etcdctl import HostFiles, etcdutl

    return await etcdutl(Invocation(tuple(arguments), process, stdout, stderr), HostFiles(process.host))

