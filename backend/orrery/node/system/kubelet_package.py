"""The files of the package ``kubelet``: the program, its unit, and kubeadm's drop-in."""

from __future__ import annotations

import re

from orrery.kernel import Host
from orrery.node.containerd.host_root import KUBELET_PROGRAM, PACKAGE_UNITS, PROGRAM_MARK

KUBECONFIG = "/etc/kubernetes/kubelet.conf"
SETTINGS = "/var/lib/kubelet/config.yaml"
KUBEADM_FLAGS = "/var/lib/kubelet/kubeadm-flags.env"

_FILES = {
    f"{PACKAGE_UNITS}/kubelet.service": f"""\
[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart={KUBELET_PROGRAM}
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
""",
    f"{PACKAGE_UNITS}/kubelet.service.d/10-kubeadm.conf": f"""\
[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \
--kubeconfig={KUBECONFIG}"
Environment="KUBELET_CONFIG_ARGS=--config={SETTINGS}"
# kubeadm writes KUBELET_KUBEADM_ARGS into this file.
EnvironmentFile=-{KUBEADM_FLAGS}
# Your own flags go into KUBELET_EXTRA_ARGS in this one.
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart={KUBELET_PROGRAM} $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
""",
    "/etc/default/kubelet": "KUBELET_EXTRA_ARGS=\n",
}


def install_package(host: Host, version: str) -> None:
    install_kubelet(host, version)
    for path, text in _FILES.items():
        host.disk.install(path, text.encode())


def install_kubelet(host: Host, version: str) -> None:
    """Replaces the program. A kubelet that runs keeps its version until it restarts."""
    host.disk.install(KUBELET_PROGRAM, f"{PROGRAM_MARK} kubelet {version}\n".encode())


def version_in(program: str) -> str:
    """The version of a kubelet by the content of its file; "" for any other file."""
    found = re.fullmatch(rf"{PROGRAM_MARK} kubelet (v[0-9]+\.[0-9]+\S{{0,60}})\n", program)
    return found[1] if found else ""


def installed_version(host: Host) -> str:
    """"" if the program is missing."""
    return version_in((host.disk.read(KUBELET_PROGRAM) or b"").decode(errors="replace"))
