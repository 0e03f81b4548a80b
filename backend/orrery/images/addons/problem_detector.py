"""node-problem-detector, as a program in a container: reports problems in the kernel's messages as events and
conditions of its Node.

Its configuration has the conditions, and rules with patterns. The messages are the kernel's about out-of-memory kills,
and new lines of the file ``logPath``. Source: kubernetes/node-problem-detector, pkg/systemlogmonitor.
"""

from __future__ import annotations

from typing import Any, NamedTuple

import orjson

from orrery.client import ApiClient
from orrery.client.recorder import EventRecorder
from orrery.images.building import program_image
from orrery.kernel import SECOND, Fatal, Process, Queue, RpcError, TimeoutExpired, sleep
from orrery.machinery.expressions.automaton import Pattern
from orrery.machinery.resources import NODES
from orrery.machinery.wire import StatusError
from orrery.node.containerd.machine import Machine
from orrery.userland.container_image import Executable
from orrery.userland.program import Launch
from orrery.userland.regular import MAX_LINE, compile_pattern

NAME = "node-problem-detector"
_CONFIGURATION = "/config/kernel-monitor.json"
_READ_NS, _RETRY_NS, _HEARTBEAT_NS = 2 * SECOND, 10 * SECOND, 300 * SECOND


class ProblemRule(NamedTuple):
    """``condition``: the one that a match makes true for good; "" if it is only an event."""

    pattern: Pattern
    reason: str
    condition: str


class MonitorConfig(NamedTuple):
    """``conditions``: by type, the reason and message while there is no problem."""

    source: str
    log_path: str
    conditions: dict[str, tuple[str, str]]
    rules: list[ProblemRule]


async def problem_detector(process: Process, launch: Launch) -> int:
    machine = launch.parts[Machine]
    config = monitor_config(launch)
    monitor = _KernelMonitor(process, launch.client(process, NAME), config)
    messages: Queue[str] = machine.memory.follow(process)
    process.spawn(_follow(launch, config.log_path, messages), name="log")
    process.spawn(monitor.report(), name="conditions")
    process.log("Problem detector started")
    while True:
        monitor.look_at(await messages.get())


def monitor_config(launch: Launch) -> MonitorConfig:
    """Reads the configuration file. Raises Fatal."""
    path = (launch.flag("config.system-log-monitor") or launch.flag("kernel-monitor") or _CONFIGURATION).split(",")[0]
    text = launch.read(path)
    if text is None:
        raise Fatal(f'Failed to read configuration file "{path}": open {path}: no such file or directory')
    try:
        found = orjson.loads(text)
        conditions = {str(each["type"]): _words(each) for each in found.get("conditions") or ()}
        rules = [_rule(each) for each in found.get("rules") or ()]
    except ValueError as error:
        raise Fatal(f'Failed to validate configuration file "{path}": {error}') from None
    except (TypeError, KeyError, AttributeError):
        raise Fatal(f'Failed to unmarshal configuration file "{path}"') from None
    return MonitorConfig(str(found.get("source", "")), str(found.get("logPath", "")), conditions, rules)


def _words(condition: dict[str, Any]) -> tuple[str, str]:
    return str(condition.get("reason", "")), str(condition.get("message", ""))


def _rule(rule: dict[str, Any]) -> ProblemRule:
    text = f"(?:{rule['pattern']})$"
    pattern = compile_pattern(text, dialect="perl")
    condition = str(rule["condition"]) if rule.get("type") == "permanent" else ""
    return ProblemRule(pattern, str(rule["reason"]), condition)


async def _follow(launch: Launch, path: str, messages: Queue[str]) -> None:
    """Passes on the lines that are added to a file."""
    known = launch.read(path) or ""
    while True:
        await sleep(_READ_NS)
        text = launch.read(path) or ""
        for line in text.removeprefix(known).splitlines():
            messages.put(line[:MAX_LINE])
        known = text


class _KernelMonitor:
    def __init__(self, process: Process, api: ApiClient, config: MonitorConfig) -> None:
        self._process, self._api, self._rules = process, api, config.rules
        self._node = process.host.name
        self._recorder = EventRecorder(api, component=config.source, host=self._node)
        self._changed = process.event()
        self._conditions: dict[str, dict[str, str]] = {}
        for kind, (reason, message) in config.conditions.items():
            self._set(kind, "False", reason, message)

    def look_at(self, message: str) -> None:
        """Applies the rules to a message of the kernel. A pattern must reach its end."""
        for rule in self._rules:
            try:
                if not rule.pattern.matches(message):
                    continue
            except ValueError as error:
                self._process.log(f'"Rule skipped" reason="{rule.reason}" err="{error}"')
                continue
            known = self._conditions.get(rule.condition)
            if rule.condition and (known is None or (known["status"], known["reason"]) == ("True", rule.reason)):
                continue
            self._process.log(f'"New status generated" reason="{rule.reason}" message="{message}"')
            text = message
            if rule.condition:
                self._set(rule.condition, "True", rule.reason, message)
                text = f'Node condition {rule.condition} is now: True, reason: {rule.reason}, message: "{message}"'
            self._recorder.event({"kind": "Node", "name": self._node, "uid": self._node}, "Warning", rule.reason, text)

    def _set(self, kind: str, status: str, reason: str, message: str) -> None:
        self._conditions[kind] = {
            "type": kind, "status": status, "lastTransitionTime": self._process.timestamp(), "reason": reason,
            "message": message,
        }
        self._changed.set()

    async def report(self) -> None:
        """Writes the conditions to the Node when they change, and now and then."""
        while self._conditions:
            self._changed.clear()
            now = self._process.timestamp()
            status = {"conditions": [{**each, "lastHeartbeatTime": now} for each in self._conditions.values()]}
            wait_ns = _HEARTBEAT_NS
            try:
                await self._api.patch(NODES, self._node, {"status": status}, type="strategic", subresource="status")
            except (StatusError, RpcError) as error:
                self._process.log(f"failed to update node conditions: {error}")
                wait_ns = _RETRY_NS
            try:
                with self._process.timeout(wait_ns):
                    await self._changed.wait()
            except TimeoutExpired:
                pass


_KERNEL_MONITOR = r"""{
  "source": "kernel-monitor",
  "logPath": "/log/kern.log",
  "conditions": [
    {"type": "KernelDeadlock", "reason": "KernelHasNoDeadlock", "message": "kernel has no deadlock"},
    {"type": "ReadonlyFilesystem", "reason": "FilesystemIsNotReadOnly", "message": "Filesystem is not read-only"}
  ],
  "rules": [
    {"type": "temporary", "reason": "OOMKilling", "pattern": "Killed process \\d+ .*"},
    {"type": "temporary", "reason": "TaskHung", "pattern": "task .+ blocked for more than \\d+ seconds\\."},
    {"type": "temporary", "reason": "KernelOops", "pattern": "BUG: unable to handle kernel .*"},
    {"type": "permanent", "condition": "KernelDeadlock", "reason": "DockerHung", "pattern": "task docker:.+ blocked.*"},
    {"type": "permanent", "condition": "ReadonlyFilesystem", "reason": "FilesystemIsReadOnly",
     "pattern": "Remounting filesystem read-only"}
  ]
}
"""

_PROGRAM = Executable(NAME, problem_detector, (20256,), flags="config.system-log-monitor kernel-monitor logtostderr")
IMAGES = (
    program_image(
        f"registry.k8s.io/{NAME}/{NAME}", 58, _PROGRAM, base="debian",
        own_files={"/config/kernel-monitor.json": _KERNEL_MONITOR},
    ),
)
