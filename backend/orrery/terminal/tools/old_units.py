"""The unit names of etcd, the API server, the scheduler and the controller manager. On a control plane that is a Node
they are static Pods, but systemctl and journalctl still take their names."""

from __future__ import annotations

from collections.abc import Iterable

from orrery.kernel import localized
from orrery.node.containerd.component_pods import ComponentPod
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState


def components_on(shell: ShellState) -> dict[str, ComponentPod]:
    node = shell.services.pods.nodes.get(shell.host.name)
    return {} if node is None else node.machine.components


def note_old_units(shell: ShellState, invocation: Invocation, names: Iterable[str]) -> None:
    if old := [name for name in dict.fromkeys(names) if name in components_on(shell)]:
        invocation.stderr(shell.translated(localized(
            "-- A real node has no such unit: {names}. The kubelet runs static Pods instead: crictl ps -a --",
            "-- 실제 노드에는 없는 유닛입니다: {names}. 대신 kubelet이 스태틱 Pod로 실행합니다: crictl ps -a --",
            names=", ".join(old),
        )) + "\n")


def why_not_startable(shell: ShellState, name: str) -> str:
    """"" unless it is a static Pod without a container that could start."""
    component = components_on(shell).get(name)
    if component is None or (component.pod is not None and component.obstacle is None):
        return ""
    if component.pod is None:
        return "it has no manifest that the kubelet can read; see journalctl -u kubelet"
    return "the kubelet has not created its container; see journalctl -u kubelet"
