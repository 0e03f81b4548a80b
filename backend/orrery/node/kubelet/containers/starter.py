"""Starting one container: back-off, image, create, start; with the events that ``kubectl describe`` shows."""

from __future__ import annotations

import json
from collections.abc import Awaitable, Callable, Mapping
from typing import Any, NamedTuple

from orrery.client.reasons import ObjectRef, Reason, brief
from orrery.client.reporter import Reporter
from orrery.kernel import SECOND, Process, RpcError, RpcFailure
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import controller_of, dig, name_of, namespace_of, uid_of
from orrery.machinery.resources import PODS
from orrery.machinery.storage.volumes import used_volumes
from orrery.machinery.time import go_duration
from orrery.machinery.workloads.resource_claims import ClaimProblem
from orrery.node.cri import EXITED, ContainerStatus, SandboxStatus
from orrery.node.kubelet import reasons
from orrery.node.kubelet.backoff import MAX_NS, Backoff
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.containers.credentials import PullSecrets
from orrery.node.kubelet.containers.dns import domain_name, hostname
from orrery.node.kubelet.containers.environment import Environments, NoEnvironment, expanded
from orrery.node.kubelet.containers.hooks import HookFailed, Hooks
from orrery.node.kubelet.containers.probes import PROBES
from orrery.node.kubelet.containers.security import security_of
from orrery.node.kubelet.containers.stopper import Stopper
from orrery.node.kubelet.pods.actions import ContainerKill
from orrery.node.kubelet.resources.devices import DeviceManager, NoDevices
from orrery.node.kubelet.resources.limits import limits_of
from orrery.node.kubelet.resources.managers.cpusets import CpuSets
from orrery.node.kubelet.resources.oom_score import oom_score
from orrery.node.kubelet.resources.resource_claims import RETRY_NS, ResourceClaims
from orrery.node.kubelet.runtime import Runtime, described
from orrery.node.kubelet.view import Container, Pod, container_status, init_containers, is_sidecar
from orrery.node.kubelet.volumes.folders import folders, locked, propagation, volume_groups
from orrery.node.kubelet.volumes.manager import VolumeManager
from orrery.node.kubelet.volumes.mounts import Mounts, NotMounted, file_volumes, rights, version_of
from orrery.userland.files.folders import posix_path
from orrery.userland.image import parse_reference

# pod, container or None, type, reason, message
Recorder = Callable[[Pod, Container | None, str, str, str], object]


class NotStarted(Exception):
    """A container could not be started: the reason and message of its waiting state, and when to try again.
    ``why`` is the reason to report, and is given only if the waiting state leaves out a detail."""

    def __init__(self, reason: str, message: str, retry_ns: int | None = None, why: Reason | None = None) -> None:
        super().__init__(message)
        self.reason = reason
        self.message = message
        self.retry_ns = retry_ns
        self.why = why or reasons.StartFailed(reason, brief(message))

    @classmethod
    def creating(cls, problem: str, retry_ns: int | None = None) -> NotStarted:
        """Returns a failure before any container exists, of which the status says only ContainerCreating."""
        why = reasons.StartFailed("ContainerCreating", brief(problem)) if problem else reasons.VolumesAwaited()
        return cls("ContainerCreating", "", retry_ns, why)


class _Pulled(NamedTuple):
    took_ns: int
    waited_ns: int
    size_bytes: int


class Starter:
    """Starts containers for all Pods of a node; images are pulled one at a time unless told otherwise."""

    def __init__(
        self, process: Process, runtime: Runtime, mounts: Mounts, volumes: VolumeManager, environments: Environments,
        hooks: Hooks, record: Recorder, config: KubeletConfig, devices: DeviceManager,
        claims: ResourceClaims, stopper: Stopper, cpusets: CpuSets, reporter: Reporter,
    ) -> None:
        self._reporter = reporter
        self._cpusets = cpusets
        self._devices = devices
        self._claims = claims
        self._stopper = stopper
        self._process = process
        self._environments = environments
        self._secrets = PullSecrets(environments.api, self._no_secrets)
        self._hooks = hooks
        self._volumes = volumes
        self._mounts = mounts
        self._runtime = runtime
        self._record = record
        self._crashes = Backoff(most_ns=config.restart_most_ns, reset_ns=2 * MAX_NS)
        self._pulls = Backoff()
        self._config = config
        self._pulls_most = 1 if config.serialize_image_pulls else config.pulls_most
        self._memory_bytes = config.hardware.memory_bytes
        self._pulling = 0
        self._pull_ended = process.event()
        self._logins: dict[str, list[str]] = {}  # by image: those that it was pulled with; "": none was needed
        self._failures: dict[str, tuple[int, str]] = {}  # when a pull failed, and the message

    def forget(self, pod: Pod) -> None:
        self._crashes.forget(f"{uid_of(pod)}/")
        self._pulls.forget(f"{uid_of(pod)}/")
        self._mounts.forget(pod)
        for key in [key for key in self._failures if key.startswith(f"{uid_of(pod)}/")]:
            del self._failures[key]

    async def start(self, pod: Pod, container: Container, sandbox: SandboxStatus) -> None:
        """Starts one container. Raises NotStarted."""
        self._check_back_off(pod, container, sandbox)
        await self._ensure_image(pod, container)
        container_id = await self._create(pod, container, sandbox)
        try:
            await self._runtime.call("StartContainer", container_id=container_id)
        except RpcError as error:
            self._record(pod, container, "Warning", "Failed", f"Error: {_error_text(error)}")
            raise NotStarted("RunContainerError", _error_text(error)) from None
        self._record(pod, container, "Normal", "Started", "Container started")
        await self._post_start(pod, container, container_id)

    async def _post_start(self, pod: Pod, container: Container, container_id: str) -> None:
        """Runs the postStart hook; the container then counts as started, or is stopped if the hook fails."""
        hook = (container.get("lifecycle") or {}).get("postStart")
        status = next((c for c in self._runtime.pod(uid_of(pod)).containers if c.id == container_id), None)
        if not hook or status is None:
            return
        self._reporter.report(ObjectRef.of(PODS, pod), reasons.HookAwaited(str(container["name"])))
        try:
            await self._hooks.run(pod, container, status, hook)
        except HookFailed as error:
            name = str(container["name"])
            self._process.log(f'"Failed to execute PostStartHook" containerName="{name}" err="{error}"', level="error")
            self._record(pod, container, "Warning", "FailedPostStartHook", "PostStartHook failed")
            await self._stopper.stop(pod, [ContainerKill(status, "FailedPostStartHook")])
            raise NotStarted("PostStartHookError", str(error)) from None

    async def prepare(self, pod: Pod) -> None:
        """Sets up the Pod's volumes, before its sandbox is created. Raises NotStarted."""
        await self._mounted(pod, self._volumes.set_up(pod))
        for volume in used_volumes(pod):
            if (source := volume.get("image")) is not None:
                image = {"image": source.get("reference"), "imagePullPolicy": source.get("pullPolicy")}
                await self._ensure_image(pod, {"name": volume["name"], **image})
        await self._mounted(pod, self._mounts.set_up(pod))
        try:
            await self._claims.prepare(pod)
        except ClaimProblem as problem:
            text = f"Failed to prepare dynamic resources: prepare dynamic resources: {problem}"
            self._record(pod, None, "Warning", "FailedPrepareDynamicResources", text)
            raise NotStarted.creating(text, self._process.now_ns + RETRY_NS) from None

    async def _mounted(self, pod: Pod, mounting: Awaitable[None]) -> None:
        try:
            await mounting
        except NotMounted as error:
            if str(error):
                self._record(pod, None, "Warning", "FailedMount", str(error))
            raise NotStarted.creating(str(error), self._process.now_ns + error.retry_ns) from None

    def _check_back_off(self, pod: Pod, container: Container, sandbox: SandboxStatus) -> None:
        """Raises NotStarted while the back-off of an ended container lasts (``doBackOff``).

        With another image or other resources it starts at once, and so does an init container in a new sandbox.
        """
        name = str(container["name"])
        last = self._runtime.pod(uid_of(pod)).latest(name)
        if last is None or last.state != EXITED:
            return
        if last.sandbox_id != sandbox.id and container in init_containers(pod):
            return
        resources = json.dumps(container.get("resources") or {}, sort_keys=True)
        key, now_ns = f"{uid_of(pod)}/{name}/{container.get('image')}/{resources}", self._process.wall_ns()
        until_ns = self._crashes.waits_until_ns(key, last.finished_ns, now_ns)
        if until_ns is None:
            self._crashes.increase(key, last.finished_ns, now_ns)
            return
        title = _title(pod)
        self._record(
            pod, container, "Warning", "BackOff", f"Back-off restarting failed container {name} in pod {title}"
        )
        span_ns, due_ns = self._crashes.current_ns(key), self._process.now_ns + until_ns - now_ns
        raise NotStarted(
            "CrashLoopBackOff", f"back-off {go_duration(span_ns)} restarting failed container={name} pod={title}",
            due_ns,
            reasons.RestartBackOff(name, last.exit_code, last.reason, span_ns / SECOND, due_ns - span_ns, due_ns),
        )

    # -- image

    async def _ensure_image(self, pod: Pod, container: Container) -> None:
        image, policy = str(container.get("image", "")), str(container.get("imagePullPolicy") or "IfNotPresent")
        try:
            parse_reference(image)
        except ValueError as error:
            message = f'Failed to apply default image tag "{image}": couldn\'t parse image name "{image}": {error}'
            self._record(pod, container, "Warning", "InspectFailed", message)
            self._record(pod, container, "Warning", "Failed", "Error: InvalidImageName")
            raise NotStarted("InvalidImageName", message) from None
        present = await self._is_present(pod, container, image) and await self._may_use(pod, image)
        if present and policy != "Always":
            message = f'Container image "{image}" already present on machine and can be accessed by the pod'
            self._record(pod, container, "Normal", "Pulled", message)
            return
        if policy == "Never":
            message = f'Container image "{image}" is not present with pull policy of Never'
            self._record(pod, container, "Warning", "ErrImageNeverPull", message)
            self._record(pod, container, "Warning", "Failed", "Error: ErrImageNeverPull")
            raise NotStarted("ErrImageNeverPull", message)
        await self._pull(pod, container, image)

    async def _is_present(self, pod: Pod, container: Container, image: str) -> bool:
        try:
            return await self._runtime.call("ImageStatus", image=image) is not None
        except RpcError as error:
            message = f'Failed to inspect image "{image}": {described(error)}'
            self._record(pod, container, "Warning", "InspectFailed", message)
            self._record(pod, container, "Warning", "Failed", "Error: ImageInspectError")
            raise NotStarted("ImageInspectError", message) from None

    async def _may_use(self, pod: Pod, image: str) -> bool:
        """Whether the Pod may use an image on the node without showing the registry that it could pull it."""
        reference = parse_reference(image)
        logins = self._logins.get(str(reference), [""])
        return "" in logins or not self._config.verifies_pulls or await self._secrets.login(pod, reference) in logins

    async def _pull(self, pod: Pod, container: Container, image: str) -> None:
        key, now_ns = f"{uid_of(pod)}/{image}", self._process.now_ns
        since_ns, last_error = self._failures.get(key, (0, ""))
        until_ns = self._pulls.waits_until_ns(key, since_ns, now_ns)
        if until_ns is not None:
            self._record(pod, container, "Normal", "BackOff", f'Back-off pulling image "{image}"')
            self._record(pod, container, "Warning", "Failed", "Error: ImagePullBackOff")
            message = f'Back-off pulling image "{image}": ErrImagePull: {last_error}'
            raise NotStarted("ImagePullBackOff", message, until_ns)
        self._record(pod, container, "Normal", "Pulling", f'Pulling image "{image}"')
        is_queued = 0 < self._pulls_most <= self._pulling
        self._reporter.report(ObjectRef.of(PODS, pod), reasons.ImagePulling(image, is_queued))
        try:
            pulled = await self._pull_in_turn(image, await self._secrets.login(pod, parse_reference(image)))
        except RpcError as error:
            text = described(error)
            self._record(pod, container, "Warning", "Failed", f'Failed to pull image "{image}": {text}')
            self._record(pod, container, "Warning", "Failed", "Error: ErrImagePull")
            at_ns = self._process.now_ns
            self._failures[key] = (at_ns, text)
            self._pulls.increase(key, at_ns, at_ns)
            raise NotStarted("ErrImagePull", text, at_ns) from None
        self._failures.pop(key, None)
        took, waited = go_duration(_rounded(pulled.took_ns)), go_duration(_rounded(pulled.waited_ns))
        self._record(
            pod, container, "Normal", "Pulled",
            f'Successfully pulled image "{image}" in {took} ({waited} including waiting). '
            f"Image size: {pulled.size_bytes} bytes.",
        )

    def _no_secrets(self, pod: Pod, names: str) -> None:
        message = (
            f"Unable to retrieve some image pull secrets ({names}); attempting to pull the image may not succeed."
        )
        self._record(pod, None, "Warning", "FailedToRetrieveImagePullSecret", message)

    async def _pull_in_turn(self, image: str, login: str) -> _Pulled:
        asked_ns = self._process.now_ns
        cause = self._process.kernel.cause
        while 0 < self._pulls_most <= self._pulling:
            await self._pull_ended.wait()
        self._process.kernel.cause = cause
        self._pulling += 1
        begin_ns = self._process.now_ns
        try:
            reply: dict[str, Any] = await self._runtime.call("PullImage", timeout_ns=None, image=image, login=login)
        finally:
            self._pulling -= 1
            ended, self._pull_ended = self._pull_ended, self._process.event()
            ended.set()
        logins = self._logins.setdefault(str(parse_reference(image)), [])
        if login not in logins:
            logins.append(login)
        now_ns = self._process.now_ns
        return _Pulled(now_ns - begin_ns, now_ns - asked_ns, int(reply["size_bytes"]))

    # -- container

    async def _create(self, pod: Pod, container: Container, sandbox: SandboxStatus) -> str:
        name, spec = str(container["name"]), pod.get("spec") or {}
        last = self._runtime.pod(uid_of(pod)).latest(name)
        try:
            variables = await self._environments.of(pod, container, sandbox.ips)
            variables |= await self._devices.allocate(pod, container)
            await self._check_user(pod, container)
            if problem := self._mounts.sub_path_problem(pod, container, variables):
                raise NoEnvironment(problem)
        except (NoEnvironment, NoDevices) as error:
            self._record(pod, container, "Warning", "Failed", f"Error: {error}")
            raise NotStarted("CreateContainerConfigError", str(error)) from None
        container = _with_posix_paths(container) if self._config.os == "windows" else container
        files, claims = self._mounts.files(pod, container, variables), self._volumes.data
        domain = self._config.dns.domain
        limits = limits_of(pod, container, cpu_quota=self._config.cpu_quota) | self._cpusets.of(pod, container)
        signal: dict[str, Any] = {"stop_signal": dig(container, "lifecycle", "stopSignal") or "SIGTERM"}
        try:
            reply: dict[str, str] = await self._runtime.call(
                "CreateContainer", sandbox_id=sandbox.id, name=name,
                attempt=_attempt(pod, name, last), image=str(container.get("image", "")),
                command=tuple(expanded(str(word), variables) for word in container.get("command") or ()),
                args=tuple(expanded(str(word), variables) for word in container.get("args") or ()),
                ports=tuple(int(port["containerPort"]) for port in container.get("ports") or ()),
                ends=_ends(pod, container), env=tuple(variables.items()), **_probed(container),
                files=files, mounts=folders(pod, container, variables, claims),
                propagation=propagation(container), locked=locked(pod, container, claims),
                volumes=file_volumes(pod, container), version=version_of(self._process),
                rights=rights(pod, container, [path for path, _ in files]),
                security=security_of(
                    pod, container, seccomp_default=self._config.seccomp_default, of_volumes=volume_groups(pod, claims)
                ),
                pids_most=self._config.pids_most, directory=str(container.get("workingDir") or ""),
                hosts=_aliases(spec), domain_name=domain_name(pod, domain),
                account=str(spec.get("serviceAccountName") or "default"), hostname=hostname(pod, domain),
                oom_score=oom_score(pod, container, self._memory_bytes), **limits,
                message_path=str(container.get("terminationMessagePath") or ""),
                message_from_log=container.get("terminationMessagePolicy") == "FallbackToLogsOnError",
                stdin=bool(container.get("stdin")), stdin_once=bool(container.get("stdinOnce")),
                tty=bool(container.get("tty")), target=str(container.get("targetContainerName") or ""),
                log_limits=(self._config.log_bytes, self._config.log_files, self._config.log_check_ns),
                cdi_devices=self._claims.devices_of(pod, container), **(signal if self._config.stop_signals else {}),
            )
        except RpcError as error:
            self._record(pod, container, "Warning", "Failed", f"Error: {_error_text(error)}")
            raise NotStarted("CreateContainerError", _error_text(error)) from None
        self._cpusets.created(reply["container_id"], limits)
        self._record(pod, container, "Normal", "Created", "Container created")
        return reply["container_id"]

    async def _check_user(self, pod: Pod, container: Container) -> None:
        """``runAsNonRoot``: without a user in the Pod, the image's user counts. Raises NoEnvironment."""
        context = {**((pod.get("spec") or {}).get("securityContext") or {}), **(container.get("securityContext") or {})}
        if not context.get("runAsNonRoot") or context.get("runAsUser"):
            return
        which = f'(pod: "{_title(pod)}", container: {container["name"]})'
        if context.get("runAsUser") == 0:
            raise NoEnvironment(f"container's runAsUser breaks non-root policy {which}")
        image = await self._runtime.call("ImageStatus", image=str(container.get("image", "")))
        if image is not None and image.user in ("", "0"):
            raise NoEnvironment(f"container has runAsNonRoot and image will run as root {which}")
        if image is not None and not is_decimal(image.user):
            raise NoEnvironment(
                f"container has runAsNonRoot and image has non-numeric user ({image.user}), cannot verify user is "
                f"non-root {which}"
            )


def _probed(container: Container) -> dict[str, Any]:
    """The ports of its probes that it does not declare, for a stand-in."""
    declared = [port["containerPort"] for port in container.get("ports") or ()]
    sockets = (dig(container, f"{probe}Probe", kind) for probe in PROBES for kind in ("httpGet", "tcpSocket", "grpc"))
    asked = (socket.get("port") for socket in sockets if socket and not socket.get("host"))
    ports = tuple(dict.fromkeys(port for port in asked if isinstance(port, int) and port not in declared))
    return {"probed": ports} if ports else {}


def _ends(pod: Pod, container: Container) -> bool:
    """Whether somebody waits for the container's end."""
    in_job = (controller_of(pod) or {}).get("kind") == "Job"
    return not is_sidecar(container) if container in init_containers(pod) else in_job


def _attempt(pod: Pod, name: str, last: ContainerStatus | None) -> int:
    """How often a container was started before, even if somebody has removed the last one."""
    if last is not None:
        return last.attempt + 1
    reported = container_status(pod.get("status") or {}, name)
    return int(reported.get("restartCount") or 0) + bool(reported.get("containerID"))


def _title(pod: Pod) -> str:
    return f"{name_of(pod)}_{namespace_of(pod)}({uid_of(pod)})"


def _with_posix_paths(container: Container) -> Container:
    mounts = container.get("volumeMounts") or ()
    return {**container, "volumeMounts": [{**each, "mountPath": posix_path(each["mountPath"])} for each in mounts]}


def _aliases(spec: Mapping[str, Any]) -> tuple[tuple[str, ...], ...]:
    """The addresses with their names that the Pod adds to its hosts file."""
    return tuple((str(each["ip"]), *(each.get("hostnames") or ())) for each in spec.get("hostAliases") or ())


def _error_text(error: RpcError) -> str:
    return error.message if isinstance(error, RpcFailure) else described(error)


def _rounded(duration_ns: int) -> int:
    return duration_ns // 1_000_000 * 1_000_000
