"""The unit names of etcd, the API server, the scheduler and the controller manager. On a control plane that is a Node
they are static Pods, and kube-proxy is a DaemonSet, but systemctl and journalctl still take their names."""

from __future__ import annotations

from collections.abc import Iterable

from orrery.images.addons import kube_proxy
from orrery.kernel import localized
from orrery.node.containerd.component_pods import ComponentPod
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState


def components_on(shell: ShellState) -> dict[str, ComponentPod]:
    node = shell.services.pods.nodes.get(shell.host.name)
    return {} if node is None else node.machine.components


def _proxy_on(shell: ShellState) -> kube_proxy.ProxyProcess | None:
    """None unless it belongs to the DaemonSet."""
    node = shell.services.pods.nodes.get(shell.host.name)
    if node is None or node.machine.system != "linux" or not shell.services.config.has_proxy_pods:
        return None
    return node.machine.parts[kube_proxy.ProxyProcess]


def is_old_unit(shell: ShellState, name: str) -> bool:
    return name in components_on(shell) or (name == kube_proxy.NAME and _proxy_on(shell) is not None)


def note_old_units(shell: ShellState, invocation: Invocation, names: Iterable[str]) -> None:
    asked = dict.fromkeys(names)
    if kube_proxy.NAME in asked and _proxy_on(shell) is not None:
        invocation.stderr(shell.translated(localized(
            "-- A real node has no systemd unit for kube-proxy. It runs as a DaemonSet in kube-system --",
        )) + "\n")
    if old := [name for name in asked if name in components_on(shell)]:
        invocation.stderr(shell.translated(localized(
            "-- A real node has no systemd unit for {names}. The kubelet runs static Pods instead; see crictl ps -a --",
            names=", ".join(old),
        )) + "\n")


def why_not_startable(shell: ShellState, name: str) -> str:
    """"" unless it belongs to a Pod, and has no container that could start."""
    if name == kube_proxy.NAME and (proxy := _proxy_on(shell)) is not None and not proxy.has_pod():
        return "it has no Pod on this node; see kubectl -n kube-system get daemonset kube-proxy"
    component = components_on(shell).get(name)
    if component is None or (component.pod is not None and component.obstacle is None):
        return ""
    if component.pod is None:
        return "it has no manifest that the kubelet can read; see journalctl -u kubelet"
    return "the kubelet has not created its container; see journalctl -u kubelet"
