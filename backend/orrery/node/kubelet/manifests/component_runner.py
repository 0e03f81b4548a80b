"""Runs the components of a control plane as their manifests say. It needs no API server."""

from __future__ import annotations

import re
from collections.abc import Mapping

from orrery.kernel import SECOND, localized
from orrery.machinery.objects import dig, key_of, name_of, namespace_of, uid_of
from orrery.machinery.workloads.image_references import Reference, parse_reference
from orrery.machinery.workloads.runtimes import runtime_of
from orrery.node.containerd.component_pods import CREATING, ComponentPod, runs_program
from orrery.node.containerd.machine import Machine
from orrery.node.kubelet.backoff import FIRST_NS, Backoff
from orrery.node.kubelet.basics import KubeletBasics
from orrery.node.kubelet.manifests.component_probes import ComponentProbes
from orrery.node.kubelet.manifests.component_status import back_off_message
from orrery.node.kubelet.manifests.static_pods import failed_starts
from orrery.node.kubelet.pods.admission import demand_of, shortages
from orrery.node.kubelet.pods.preemption import no_room
from orrery.node.kubelet.view import Pod, containers, init_containers

# The tags that the registry has, up to the release after the simulated one.
_KUBERNETES_TAG = re.compile(r"v1\.([12]?\d|3[0-8])\.[12]?\d")
_ETCD_TAG = re.compile(r"3\.[0-7]\.[1-3]?\d-\d")
_PULL_FAILED, _PULL_WAITS, _NOT_SIMULATED = "ErrImagePull", "ImagePullBackOff", "CreateContainerConfigError"
_UNHEALTHY = localized("its probe failed")


def component_pods(pods: Mapping[str, Pod], machine: Machine) -> dict[str, Pod]:
    """Those of the static Pods that are components: by their name, or else by their program."""
    found = {}
    for name in machine.components:
        named = [pod for pod in pods.values() if name_of(pod) == f"{name}-{machine.host.name}"]
        others = (pod for pod in pods.values() if any(runs_program(each, name) for each in containers(pod)))
        if pod := next(iter(named), None) or next((each for each in others if each["spec"].get("hostNetwork")), None):
            found[name] = pod
    return {name: pod for name, pod in found.items() if next(n for n in found if found[n] is pod) == name}


class ComponentRunner:
    """``wanted``: the Pod of each component that has a manifest."""

    def __init__(self, basics: KubeletBasics, machine: Machine) -> None:
        self.wanted: Mapping[str, Pod] = {}
        self._basics = basics
        self._process = basics.process
        self._machine = machine
        self._runtime = runtime_of(machine.host)
        self._restarts = Backoff(most_ns=basics.config.restart_most_ns)
        self._obstacles = Backoff()
        self._tried_ns: dict[str, int] = {}  # by component: when its container could last not be created
        self._probes: dict[str, tuple[int, ComponentProbes]] = {}  # likewise, with the incarnation of its process
        self._down: dict[str, tuple[int, int]] = {}  # likewise: the last start that was reported as failed

    def sync(self) -> None:
        """Nothing starts or ends while the runtime is down."""
        if self._runtime is None or self._runtime.state != "running":
            return
        components = self._machine.components.values()
        for component in components:
            if component.uid != uid_of(self.wanted.get(component.name, {})):
                self._replace(component, self.wanted.get(component.name))
        for component in components:
            if component.pod is None or component.is_rejected:
                continue
            if component.obstacle is not None:
                self._prepare(component, component.pod)
            elif component.process.alive:
                self._probe(component, component.pod)
            if component.obstacle is None and not component.process.alive:
                self._start(component, component.pod)

    def _replace(self, component: ComponentPod, pod: Pod | None) -> None:
        if component.pod is not None:
            self._process.log(f'"SyncLoop REMOVE" source="file" pods=["{key_of(component.pod)}"]')
            if component.process.alive:
                self._record(component, "Normal", "Killing", f"Stopping container {component.container['name']}")
        for backoff in (self._restarts, self._obstacles):
            backoff.forget(component.name)
        component.assign(pod)
        if pod is not None:
            self._process.log(f'"SyncLoop ADD" source="file" pods=["{key_of(pod)}"]')
            self._admit(component, pod)

    def _admit(self, component: ComponentPod, pod: Pod) -> None:
        config = self._basics.config
        whole = {"cpu": config.cpu, "memory": config.memory, "ephemeral-storage": config.storage}
        allocatable = dig(self._basics.agent.latest, "status", "allocatable") or whole
        others = [
            (each.pod, demand_of(each.pod)) for each in self._machine.components.values()
            if each is not component and each.pod is not None and not each.is_rejected
        ]
        if any(shortages(demand_of(pod), [demand for _, demand in others], allocatable)):
            refusal = no_room(pod, demand_of(pod), [*others], allocatable)
            component.obstacle, component.is_rejected = (refusal.reason, refusal.message), True
            self._process.log(f'Failed to admit pod "{key_of(pod)}": {refusal.message}', level="warning")
            why = refusal.message.removeprefix("Pod was rejected: ")
            self._basics.record(pod, None, "Warning", refusal.reason, why)

    # -- before the first container

    def _prepare(self, component: ComponentPod, pod: Pod) -> None:
        """Mounts the volumes and looks for the image; what has failed is tried again after a back-off."""
        name, now_ns = component.name, self._process.now_ns
        tried_ns = self._tried_ns.get(name, now_ns)
        if self._obstacles.waits_until_ns(name, tried_ns, now_ns) is not None:
            reason, why = component.obstacle or ("", "")
            if reason == _PULL_FAILED and now_ns - tried_ns >= FIRST_NS // 2:
                waits = f'Back-off pulling image "{component.image}"'
                self._record(component, "Normal", "BackOff", waits)
                component.obstacle = self._failed(component, _PULL_WAITS, f"{waits}: {reason}: {why}")
            return
        component.obstacle = self._mount(component, pod) or self._create(component, pod)
        if component.obstacle is not None:
            self._tried_ns[name] = now_ns
            self._obstacles.increase(name, now_ns, now_ns)

    def _mount(self, component: ComponentPod, pod: Pod) -> tuple[str, str] | None:
        used = [each["name"] for each in component.container.get("volumeMounts") or ()]
        for volume in pod["spec"].get("volumes") or ():
            source = volume.get("hostPath") if volume["name"] in used else None
            if source and (problem := component.mount_problem(source["path"], source.get("type") or "")):
                text = f'MountVolume.SetUp failed for volume "{volume["name"]}" : hostPath type check failed: {problem}'
                self._process.log(f'{text} pod="{key_of(pod)}"', level="error")
                self._basics.record(pod, None, "Warning", "FailedMount", text)
                return CREATING, ""
        component.create_sandbox()
        return None

    def _create(self, component: ComponentPod, pod: Pod) -> tuple[str, str] | None:
        image = component.image
        if len(containers(pod)) > 1 or init_containers(pod) or not pod["spec"].get("hostNetwork"):
            why = f"{component.name} alongside other containers, or without hostNetwork: true, is not simulated"
            return self._failed(component, _NOT_SIMULATED, why)
        try:
            reference = parse_reference(image)
        except ValueError as error:
            why = f'Failed to apply default image tag "{image}": couldn\'t parse image name "{image}": {error}'
            return self._failed(component, "InvalidImageName", why)
        if not (problem := self._why_missing(component, reference)):
            return None
        why = f'failed to pull and unpack image "{reference}": failed to resolve reference "{reference}": {problem}'
        self._record(component, "Normal", "Pulling", f'Pulling image "{image}"')
        self._record(component, "Warning", "Failed", f'Failed to pull image "{image}": {why}')
        return self._failed(component, _PULL_FAILED, why)

    def _why_missing(self, component: ComponentPod, reference: Reference) -> str:
        if str(reference) in component.images:
            return ""
        program = reference.repository.rpartition("/")[2]
        tags = _ETCD_TAG if program == "etcd" else _KUBERNETES_TAG
        is_wrong = not tags.fullmatch(reference.tag) if program in self._machine.components else (
            component.name in program  # a name with something added
        )
        return self._machine.images.why_missing(reference) or f"{reference}: not found" * is_wrong

    # -- containers

    def _start(self, component: ComponentPod, pod: Pod) -> None:
        process, now_ns, name = component.process, self._process.now_ns, component.name
        if process.kept_down:  # it ends again each time the kubelet starts it
            component.failed_starts, pause_s = failed_starts((now_ns - component.ended_ns) // SECOND)
            component.pause_ns = pause_s * SECOND
        waits = component.containers and self._restarts.waits_until_ns(name, component.ended_ns, now_ns) is not None
        if process.kept_down or process.will_restart or waits:
            if self._down.get(name) != (process.incarnation, component.failed_starts):
                self._down[name] = process.incarnation, component.failed_starts
                self._report_back_off(component, pod)
            return
        if component.containers:
            self._restarts.increase(name, component.ended_ns, now_ns)
        component.pause_ns = self._restarts.current_ns(name)
        self._record_start(component)
        self._probes[name] = process.incarnation + 1, ComponentProbes(component)
        cause = process.kernel.cause
        process.start()
        process.kernel.cause = cause

    def _record_start(self, component: ComponentPod) -> None:
        present = f'Container image "{component.image}" already present on machine and can be accessed by the pod'
        self._record(component, "Normal", "Pulled", present)
        self._record(component, "Normal", "Created", "Container created")
        self._record(component, "Normal", "Started", "Container started")

    def _report_back_off(self, component: ComponentPod, pod: Pod) -> None:
        if component.containers and (last := component.containers[-1]).message:
            self._record(component, "Warning", "Failed", f"Error: {last.message}")
            self._log_failure(component, "RunContainerError", last.message)
        title = f"{name_of(pod)}_{namespace_of(pod)}({component.uid})"
        text = f"Back-off restarting failed container {component.container['name']} in pod {title}"
        self._record(component, "Warning", "BackOff", text)
        self._log_failure(component, "CrashLoopBackOff", back_off_message(component))

    def _probe(self, component: ComponentPod, pod: Pod) -> None:
        process, known = component.process, self._probes.get(component.name)
        if known is None or known[0] != process.incarnation:
            if known is not None:
                self._record_start(component)
            known = self._probes[component.name] = process.incarnation, ComponentProbes(component)
        name = component.container["name"]
        for kind, output in known[1].check():
            where = f'pod="{key_of(pod)}" podUID="{component.uid}" containerName="{name}"'
            said = f'probeResult="failure" output="{_escaped(output)}"'
            self._process.log(f'"Probe failed" probeType="{kind}" {where} {said}')
            self._record(component, "Warning", "Unhealthy", f"{kind} probe failed: {output}")
        if kind := known[1].has_failed.lower():
            self._process.log(f'"Container failed {kind} probe, will be restarted" containerName="{name}"')
            self._record(component, "Normal", "Killing", f"Container {name} failed {kind} probe, will be restarted")
            component.stop(_UNHEALTHY)

    # -- reports

    def _failed(self, component: ComponentPod, reason: str, message: str) -> tuple[str, str]:
        self._record(component, "Warning", "Failed", f"Error: {message if reason == _NOT_SIMULATED else reason}")
        self._log_failure(component, reason, message)
        return reason, message

    def _log_failure(self, component: ComponentPod, reason: str, message: str) -> None:
        error = f'failed to "StartContainer" for "{component.container["name"]}" with {reason}: "{message}"'
        where = f'pod="{key_of(component.pod or {})}" podUID="{component.uid}"'
        self._process.log(f'"Error syncing pod, skipping" err="{_escaped(error)}" {where}', level="error")

    def _record(self, component: ComponentPod, kind: str, reason: str, message: str) -> None:
        self._basics.record(component.pod or {}, component.container, kind, reason, message)


def _escaped(text: str) -> str:
    return text.replace('"', '\\"')
