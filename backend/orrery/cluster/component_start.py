"""How a component of a control plane starts: with the command, the image and the mounts of its static Pod."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping

import orjson

from orrery.cluster.cluster import Cluster, Component
from orrery.cluster.document import ConfigError, Field
from orrery.cluster.mounted_files import FilesOfHost, MountedFiles
from orrery.cluster.program_flags import ETCD, FILE, StartFailure, kind_of, read_command
from orrery.kernel import SECOND, Process, sleep
from orrery.machinery.time import format_micro_time
from orrery.machinery.workloads.image_references import parse_reference
from orrery.node.containerd.component_pods import ComponentPod, Spec, command_of
from orrery.node.ignored import report_ignored
from orrery.node.kubelet.manifests.static_pods import StaticPod

_RETRY_PAUSES_S = (1, 2, 3, 5, 9)  # kube-apiserver waits 20 s for etcd


class GivenFlags(Mapping[str, Field]):
    """Flags that remember which of them were looked up."""

    def __init__(self, values: Mapping[str, str]) -> None:
        self.texts = values
        self.read: dict[str, None] = {}

    def __getitem__(self, flag: str) -> Field:
        self.read[flag] = None
        return Field(self.texts[flag], 0, f"--{flag}")

    def __iter__(self) -> Iterator[str]:
        return iter(self.texts)

    def __len__(self) -> int:
        return len(self.texts)


class ComponentStart:
    """All that one start of a component depends on. ``usual``: its Pod as kubeadm wrote it; without a ``component``,
    the host is no Node, and the program has these flags and all files of the host. Raises StartFailure."""

    def __init__(self, cluster: Cluster, process: Process, usual: StaticPod, component: ComponentPod | None) -> None:
        node = cluster.pods.nodes.get(process.host.name)
        container: Spec = component.container if component else {"command": usual.command, "image": usual.image}
        self.process = process
        self.is_static = component is not None
        self._ignored: list[str] = []
        self.files = MountedFiles(FilesOfHost(cluster.config, process.host, node.machine if node else None), component)
        self.words = tuple(command_of(container)[1:])
        self.environment = {each["name"]: each.get("value", "") for each in container.get("env") or ()}
        image = str(container["image"])
        self.has_usual_image = image == usual.image
        self.tag = usual.image.rpartition(":")[2] if self.has_usual_image else parse_reference(image).tag
        self._usual = read_command(process.name, usual.command[1:], usual.command)
        self._configured = cluster.config.extra_args.get(process.name, {})
        given = read_command(process.name, self.words, usual.command)
        self.flags = GivenFlags({flag: value for flag, value in given.items() if self._has_file(flag, value)})

    def _has_file(self, flag: str, path: str) -> bool:
        """A configuration from a real cluster comes without the files that it names, and must still start."""
        if kind_of(self.process.name, flag) != FILE or self.files.exists(path):
            return True
        if self._configured.get(flag) != path or self.files.host_path(path) is not None:
            raise StartFailure(self.files.why_not(path, "stat" if flag.endswith("kubeconfig") else "open"))
        self.ignore(f"--{flag}", f"--{flag} has no effect: the cluster's configuration does not include {path}")
        return False

    def value(self, flag: str, default: str = "") -> str:
        found = self.flags.get(flag)
        return default if found is None else found.text()

    def is_usual(self, flag: str) -> bool:
        """Whether it is as kubeadm wrote it."""
        return self.flags.texts.get(flag) == self._usual.get(flag)

    def ignore(self, setting: str, log_line: str = "") -> None:
        """Notes a setting that has no effect."""
        self._ignored.append(setting)
        self.process.log(log_line or f"{setting} is accepted, but its effect is not simulated", "warning")

    def report_unused(self) -> None:
        """Names what has no effect, except for kubeadm's own flags."""
        given = self.flags.texts
        for flag in {**self._usual, **given}:
            if flag in self.flags.read or (self.is_usual(flag) and flag not in self._configured):
                continue
            if flag in given:
                self.ignore(f"--{flag}={given[flag][:200]}")
            elif flag not in self._configured:
                self.ignore(f"(no --{flag})", f"--{flag} is missing, but the effect of that is not simulated")
        report_ignored(self.process, self._ignored)


def add_component(
    cluster: Cluster, host: str, usual: StaticPod, make: Callable[[Process, ComponentStart], Component]
) -> Process:
    """Adds the process of a component. ``make`` runs at each start, and may raise StartFailure or ConfigError."""

    async def main(process: Process) -> None:
        node = cluster.pods.nodes.get(host)
        component = node.machine.components[process.name] if node else None
        if component is not None:
            await component.begin()
        try:
            start = ComponentStart(cluster, process, usual, component)
            part = cluster.parts[process.id] = make(process, start)
        except (StartFailure, ConfigError) as error:
            failure = error if isinstance(error, StartFailure) else StartFailure(str(error).removeprefix("line 0, "))
        else:
            start.report_unused()
            await part.run()
            return
        if component is None:
            raise failure
        for pause_s in _RETRY_PAUSES_S if failure.retries else ():
            process.log(failure.retries, "warning")
            await sleep(pause_s * SECOND)
        process.log(failure.line or _last_line(process, str(failure)), "fatal")
        await component.fail(str(failure), failure.code)

    return cluster.kernel.hosts[host].add_process(usual.component, main)


def _last_line(process: Process, problem: str) -> str:
    if process.name != ETCD:
        return f'"command failed" err={orjson.dumps(problem).decode()}'
    entry = {"level": "fatal", "ts": format_micro_time(process.wall_ns()), "msg": "discovery failed", "error": problem}
    return orjson.dumps(entry).decode()
