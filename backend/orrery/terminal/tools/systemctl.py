"""systemctl and service: a host's services. ``reboot``, ``poweroff`` and ``shutdown`` too."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial

from orrery.kernel import MILLISECOND, SECOND, Process, localized
from orrery.machinery.portable import utc_time
from orrery.machinery.workloads.runtimes import process_of, unit_of
from orrery.node.containerd.host_root import OWN_UNITS, PACKAGE_UNITS
from orrery.node.system.systemd import KUBELET, UNIT, Systemd
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.journal import DESCRIPTIONS, failure_of
from orrery.terminal.tools.logs import BOLD_RED, PLAIN, line_of
from orrery.terminal.tools.old_units import is_old_unit, note_old_units, why_not_startable
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError

SYSTEMCTL = OptionSyntax(
    "-t|--type= -n|--lines= --now -q|--quiet -p|--property= --value --state= --failed",
    harmless="--no-pager -l|--full -a|--all",
)
_LISTS = ("list-units", "list-unit-files")
_POWER = ("poweroff", "halt", "reboot")
_RELOADS = ("daemon-reload", "daemon-reexec")
_STALE = (
    f"Warning: The unit file, source configuration file or drop-ins of {UNIT} changed on disk. "
    "Run 'systemctl daemon-reload' to reload units.\n"
)
_OF_THE_SYSTEM = (
    "apparmor", "chrony", "chronyd", "cron", "dbus", "firewalld", "networking", "rsyslog", "ssh", "sshd", "ufw",
)
_SHUTDOWN_AFTER_NS = 50 * MILLISECOND  # the command ends first
_GREEN = "\x1b[0;1;32m"


def systemd_of(shell: ShellState) -> Systemd | None:
    """None unless the host is a Linux node."""
    node = shell.services.pods.nodes.get(shell.host.name)
    return node.machine.parts[Systemd] if node is not None and node.machine.system == "linux" else None


def stop_unit(shell: ShellState, process: Process) -> None:
    if process.alive or process.will_restart:
        process.is_stopped_on_purpose = True
        if (systemd := systemd_of(shell)) is not None:
            systemd.stopped[process.name] = None
    with shell.services.journal.stopping(process):
        shell.services.kernel.faults.apply("crash-process", component=process.id)


def restart_unit(shell: ShellState, process: Process) -> None:
    if (systemd := systemd_of(shell)) is not None:
        systemd.stopped.pop(process.name, None)
    with shell.services.journal.stopping(process):
        shell.services.kernel.faults.apply("restart-process", component=process.id)


@dataclass(frozen=True, slots=True)
class _Service:
    """One service, and what can be done with it; each verb returns its exit code. ``systemd``: None if the service has
    no unit file."""

    shell: ShellState
    invocation: Invocation
    options: ParsedOptions
    process: Process
    systemd: Systemd | None

    @property
    def unit(self) -> str:
        return f"{unit_of(self.process.name)}.service"

    @property
    def failure(self) -> tuple[str, str] | None:
        """The result and the cause of its last end, unless it runs or was stopped."""
        return None if self.process.alive else failure_of(self.shell.services.journal.last_end(self.process))

    @property
    def state(self) -> tuple[str, str]:
        if self.process.alive:
            return "active", "running"
        if self.process.will_restart:
            return "activating", "auto-restart"
        return ("failed", "failed") if self.failure else ("inactive", "dead")

    @property
    def file_state(self) -> str:
        name, systemd = self.process.name, self.systemd
        if systemd is not None and systemd.is_masked(name):
            return "masked"
        return "enabled" if systemd is None or systemd.is_enabled(name) else "disabled"

    @property
    def kubelet(self) -> Systemd | None:
        return self.systemd if self.process.name == KUBELET else None

    @property
    def paths(self) -> list[str]:
        """The unit's file, and its drop-ins."""
        loaded = self.kubelet.loaded if self.kubelet else ()
        return [path for path, _ in loaded] or [f"{PACKAGE_UNITS}/{self.unit}"]

    @property
    def load_state(self) -> str:
        if self.file_state == "masked":
            return "masked"
        if self.kubelet and self.kubelet.refusal(KUBELET):
            return "bad-setting" if self.kubelet.loaded else "not-found"
        return "loaded"

    def _with_file(self) -> Systemd:
        if self.systemd is None:
            raise UsageError(f"the unit file of {self.unit} is not simulated")
        return self.systemd

    def _warn(self) -> None:
        if self.kubelet and self.kubelet.needs_reload:
            self.invocation.stderr(_STALE)

    def _say(self, text: str, *, as_error: bool = False) -> None:
        if "quiet" not in self.options:
            (self.invocation.stderr if as_error else self.invocation.stdout)(f"{text}\n")

    def start(self) -> int:
        if self.process.alive:
            self._warn()
            return 0
        return self.restart("start")

    def restart(self, verb: str = "restart") -> int:
        if self.kubelet and not self.kubelet.loaded:  # systemd looks for a unit that it does not have
            self.kubelet.reload()
        self._warn()
        name = self.process.name
        if refusal := self.systemd.refusal(name) if self.systemd else why_not_startable(self.shell, name):
            self.invocation.stderr(f"Failed to {verb} {self.unit}: {refusal}\n")
            return 1
        restart_unit(self.shell, self.process)
        return 0

    def stop(self) -> int:
        self._warn()
        stop_unit(self.shell, self.process)
        return 0

    def is_active(self) -> int:
        self._say(self.state[0])
        return 0 if self.process.alive else 3

    def is_failed(self) -> int:
        self._say(self.state[0])
        return int(self.state[0] != "failed")

    def is_enabled(self) -> int:
        self._say(self.file_state)
        return int(self.file_state != "enabled")

    def enable(self) -> int:
        systemd, name = self._with_file(), self.process.name
        if self.file_state == "masked":
            self.invocation.stderr(f"Failed to enable unit: Unit {systemd.mask_of(name)} is masked\n")
            return 1
        systemd.reload()
        if not systemd.is_enabled(name):
            systemd.enable(name)
            self._say(f"Created symlink '{systemd.link_of(name)}' → '{systemd.file_of(name)}'.", as_error=True)
        return self.start() if "now" in self.options else 0

    def disable(self) -> int:
        systemd, name = self._with_file(), self.process.name
        systemd.reload()
        if systemd.is_enabled(name):
            systemd.disable(name)
            self._say(f"Removed '{systemd.link_of(name)}'.", as_error=True)
        return self.stop() if "now" in self.options else 0

    def mask(self) -> int:
        path = self._with_file().mask_of(self.process.name)
        if self.file_state != "masked":
            if problem := self.shell.files.system.link(path, "/dev/null"):
                self.invocation.stderr(f"Failed to mask unit: {path}: {problem}\n")
                return 1
            self._say(f"Created symlink '{path}' → '/dev/null'.", as_error=True)
        return self.stop() if "now" in self.options else 0

    def unmask(self) -> int:
        systemd = self._with_file()
        if self.file_state == "masked":
            self.shell.files.system.remove(path := systemd.mask_of(self.process.name))
            self._say(f"Removed '{path}'.", as_error=True)
        systemd.reload()
        return 0

    def cat(self) -> int:
        self._with_file()
        self._warn()
        texts = {path: self.shell.files.text(path) for path in self.paths}
        self.invocation.stdout("\n".join(f"# {path}\n{text}" for path, text in texts.items() if text is not None))
        for path in [path for path, text in texts.items() if text is None]:
            self.invocation.stderr(f"Failed to cat {path}: No such file or directory\n")
        return int(None in texts.values())

    def show(self) -> int:
        process, journal = self.process, self.shell.services.journal
        values: dict[str, object] = {
            "Id": self.unit, "Description": DESCRIPTIONS[process.name], "LoadState": self.load_state,
            "ActiveState": self.state[0], "SubState": self.state[1], "UnitFileState": self.file_state,
            "FragmentPath": self.paths[0], "DropInPaths": " ".join(self.paths[1:]),
            "MainPID": journal.pid(process.host.name, process.name) if process.alive else 0,
            "Result": self.failure[0] if self.failure else "success", "NRestarts": journal.retries(process),
        }
        if self.kubelet:
            unit = self.kubelet.unit
            values |= {
                "NeedDaemonReload": "yes" if self.kubelet.needs_reload else "no",
                "Restart": "always" if unit.restarts else "no",
                "ExecStart": " ".join(f"{{ path={each[0]} ; argv[]={' '.join(each)} }}" for each in unit.commands),
                "Environment": " ".join(f'"{name}={value}"' for name, value in unit.environment.items()),
                "EnvironmentFiles": " ".join(path.removeprefix("-") for path in unit.environment_files),
            }
        wanted = [name for names in self.options.all("property") for name in names.split(",")]
        if unknown := [name for name in wanted if name not in values]:
            raise UsageError(f"property {unknown[0]} is unknown or not simulated; supported: {', '.join(values)}")
        for name in wanted or values:
            self.invocation.stdout(f"{name}=" * ("value" not in self.options) + f"{values[name]}\n")
        return 0

    def status(self) -> int:
        self._warn()
        process, journal, out = self.process, self.shell.services.journal, self.invocation.stdout
        host, name, (active, sub) = process.host, process.name, self.state
        hue = {"active": _GREEN, "failed": BOLD_RED}.get(active, "") if self.invocation.is_terminal else ""
        mark = (lambda text: f"{hue}{text}{PLAIN}") if hue else str
        out(f"{mark({'inactive': '○', 'failed': '×'}.get(active, '●'))} {self.unit} - {DESCRIPTIONS[name]}\n")
        if self.load_state == "loaded" or self.systemd is None:
            out(f"     Loaded: loaded ({self.paths[0]}; {self.file_state}; preset: enabled)\n")
        else:
            out(f"     Loaded: {self.load_state} (Reason: {self.systemd.refusal(name)})\n")
        for at, folder in enumerate(dict.fromkeys(path.rpartition("/")[0] for path in self.paths[1:])):
            names = ", ".join(path.rpartition("/")[2] for path in self.paths[1:] if path.startswith(f"{folder}/"))
            out(f"    {'        ' if at else 'Drop-In:'} {folder}\n             └─{names}\n")
        started = utc_time((host.wall_ns() - host.kernel.now_ns + process.started_ns) // SECOND)
        result = f" (Result: {self.failure[0]})" if self.failure else ""
        since = f" since {started:%a %Y-%m-%d %H:%M:%S} UTC" if active != "inactive" else ""
        out(f"     Active: {mark(active if active == sub else f'{active} ({sub})')}{result}{since}\n")
        pid = journal.pid(host.name, name)
        if self.failure and self.kubelet and self.kubelet.unit.commands:
            out(f"    Process: {pid} ExecStart={' '.join(self.kubelet.unit.commands[0])} ({self.failure[1]})\n")
        if process.alive or self.failure:
            out(f"   Main PID: {pid} ({self.failure[1] if self.failure else name})\n")
        if process.alive and self.kubelet:
            out(f"     CGroup: /system.slice/{self.unit}\n             └─{pid} {' '.join(self.kubelet.command)}\n")
        out("\n")
        found = [entry for entry in journal.entries([host.name]) if entry.unit == name]
        for entry in found[len(found) - min(self.options.number("lines", 10), len(found)):]:
            out(line_of(entry, coloured=self.invocation.is_terminal) + "\n")
        return 0 if process.alive else 3


_ON_UNITS: dict[str, Callable[[_Service], int]] = {
    "status": _Service.status, "start": _Service.start, "restart": _Service.restart, "stop": _Service.stop,
    "enable": _Service.enable, "disable": _Service.disable, "mask": _Service.mask, "unmask": _Service.unmask,
    "is-active": _Service.is_active, "is-enabled": _Service.is_enabled, "is-failed": _Service.is_failed,
    "cat": _Service.cat, "show": _Service.show,
}
VERBS = (*_ON_UNITS, *_LISTS, *_RELOADS, *_POWER)
_ONLY_FOR = {
    "now": ("enable", "disable", "mask"), "property": ("show",), "value": ("show",), "state": _LISTS,
    "failed": _LISTS[:1],
}


async def systemctl(shell: ShellState, invocation: Invocation) -> int:
    options = SYSTEMCTL.read(["systemctl", *invocation.arguments])
    verb, names = (*options.rest, "list-units")[0], [process_of(name) for name in options.rest[1:]]
    if verb not in VERBS:
        raise UsageError(f"verb '{verb}' is unknown or not simulated; supported: {', '.join(VERBS)}")
    if options.last("type", "service") != "service":
        raise UsageError("units other than services are not simulated")
    if wrong := [name for name in options.values if verb not in _ONLY_FOR.get(name, (verb,))]:
        raise UsageError(f"{verb} with --{wrong[0]} is not simulated")
    if verb in _ON_UNITS and not names:
        raise UsageError(f"{verb} without a unit name is not simulated")
    options.at_most(len(options.rest) if verb in _ON_UNITS else 1)
    systemd = systemd_of(shell)
    services = {
        name: _Service(shell, invocation, options, process, systemd if systemd and systemd.manages(name) else None)
        for name, process in shell.host.processes.items() if name in DESCRIPTIONS
    }
    if verb in _LISTS:
        units = [service for name, service in services.items() if not is_old_unit(shell, name)]
        return _list(invocation, options, units, files=verb == "list-unit-files")
    if verb in _POWER:
        return _power_off(shell, invocation, reboot=verb == "reboot")
    if verb in _RELOADS:
        return _reload(invocation, systemd)
    note_old_units(shell, invocation, names)
    code = 0
    for name in names:
        code = max(code, _ON_UNITS[verb](services[name]) if name in services else _absent(shell, invocation, name))
    return code


def _absent(shell: ShellState, invocation: Invocation, name: str) -> int:
    unit = unit_of(name) if "." in name else f"{unit_of(name)}.service"
    is_real = "." in name or name in _OF_THE_SYSTEM or name.startswith("systemd-")
    if is_real or shell.files.text(f"{OWN_UNITS}/{unit}") is not None:
        raise UsageError(f"the unit {unit} is not simulated")
    invocation.stderr(f"Unit {unit} could not be found.\n")
    return 4


def _reload(invocation: Invocation, systemd: Systemd | None) -> int:
    """The real one writes its complaints to the journal only."""
    if systemd is not None:
        systemd.reload()
        problems = [f"{UNIT}: {systemd.unit.problem}"] if systemd.loaded and systemd.unit.problem else []
        invocation.stderr("".join(f"{line}\n" for line in (*systemd.unit.ignored[:20], *problems)))
    return 0


def _list(invocation: Invocation, options: ParsedOptions, services: list[_Service], *, files: bool) -> int:
    wanted = {*",".join(options.all("state")).split(","), "failed" * ("failed" in options)} - {""}
    out = invocation.stdout
    out(f"{'UNIT FILE':<34} {'STATE':<8} PRESET\n" if files else
        f"  {'UNIT':<34} {'LOAD':<6} {'ACTIVE':<10} {'SUB':<12} DESCRIPTION\n")
    for each in services:
        active, sub = each.state
        if not wanted or wanted & ({each.file_state} if files else {each.load_state, active, sub}):
            out(f"{each.unit:<34} {each.file_state:<8} enabled\n" if files else
                f"  {each.unit:<34} {each.load_state} {active:<10} {sub:<12} {DESCRIPTIONS[each.process.name]}\n")
    return 0


def _power_off(shell: ShellState, invocation: Invocation, *, reboot: bool) -> int:
    node = shell.services.pods.nodes.get(shell.host.name)
    if node is None:
        only = localized("only Nodes can be shut down here; to stop any other host, inject a fault")
        invocation.stderr(f"systemctl: {shell.translated(only)}\n")
        return 1
    kernel = shell.services.kernel
    kernel.call_at(kernel.now_ns + _SHUTDOWN_AFTER_NS, partial(node.machine.power_off, reboot=reboot))
    return 0


async def service(shell: ShellState, invocation: Invocation) -> int:
    if len(invocation.arguments) != 2 or invocation.arguments[1] not in ("status", "start", "stop", "restart"):
        raise UsageError("only this form is simulated: service NAME status|start|stop|restart")
    return await systemctl(shell, replace(invocation, arguments=invocation.arguments[::-1]))


async def reboot(shell: ShellState, invocation: Invocation) -> int:
    if invocation.arguments not in ((), ("now",)):
        raise UsageError("options are not simulated")
    return _power_off(shell, invocation, reboot=True)


async def poweroff(shell: ShellState, invocation: Invocation) -> int:
    OptionSyntax().read(["poweroff", *invocation.arguments]).at_most(0)
    return _power_off(shell, invocation, reboot=False)


async def shutdown(shell: ShellState, invocation: Invocation) -> int:
    options = OptionSyntax("-r|--reboot", harmless="-h -P|--poweroff").read(["shutdown", *invocation.arguments])
    if options.rest not in (["now"], ["+0"], ["0"]):
        raise UsageError("a scheduled shutdown is not simulated; use shutdown now, or shutdown -r now")
    return _power_off(shell, invocation, reboot="reboot" in options)
