"""What a student has done. An *action* may change something, so goals are tried again after it. A *change* is an action
that has been seen to change an object, a file or a machine: only these can be undone."""

import re
from collections import deque
from collections.abc import Callable, Mapping
from typing import Any

from orrery.apiserver.events import RequestAudited
from orrery.etcd.events import EtcdApplied
from orrery.kernel import InputTaken, TraceEvent
from orrery.kernel.bounded import BoundedDict
from orrery.records.exercises import StudentAction
from orrery.run.actions.user_actions import WRITES
from orrery.run.facts.objects.stored import Stored
from orrery.run.simulation import Simulation
from orrery.teaching.exercises.command_kinds import has_acted, only_looks, only_reads
from orrery.teaching.exercises.shortcuts import SIMULATOR_INPUTS
from orrery.terminal.typed_command import TypedCommand

KEPT = 200
LONGEST = 200  # characters of an action's text
_VERBS = ("create", "update", "patch", "delete", "deletecollection")
_NOT_STORED = ("exec", "attach", "portforward", "proxy", "token")
_STARTS_A_JOB = re.compile(r"(?<![&>|])&(?![&>])")
_DIRECT = ("fault", *SIMULATOR_INPUTS)


class StudentActions:
    """`kept`: the latest changes. `count` and `acted_ns` are about all actions. While `is_muted`, inputs are those of
    a chapter, and not the student's. `written`: the latest objects that the student has written or deleted."""

    def __init__(self, run: Simulation) -> None:
        self._run = run
        self.kept: deque[StudentAction] = deque(maxlen=KEPT)
        self.count = 0
        self.acted_ns: int | None = None
        self.is_muted = False
        self.written: deque[tuple[str, ...]] = deque(maxlen=KEPT)
        self.deleted_ns = 0
        self.on_action: list[Callable[[StudentAction], object]] = []  # called for each effect of an action
        self._latest: StudentAction | None = None  # it becomes an action when it writes to the API
        self._requested: StudentAction | None = None  # the last write that was not typed
        self._in_background: StudentAction | None = None  # the last line that has started a job
        self._typed: deque[tuple[int, StudentAction]] = deque(maxlen=KEPT)  # with the session, until the command begins
        self._running: dict[int, tuple[TypedCommand, StudentAction]] = {}  # by session, the latest last
        # by resource, namespace and name; also by the first two
        self._written_ns = BoundedDict[tuple[str, ...], int](KEPT)
        self._save = (0, 0)  # the session whose editor last asked to save, and when
        run.kernel.trace.subscribe(self._on_event)
        run.projections.objects.watch(self._on_object)
        run.terminal.on_saved.append(self._on_saved)
        run.terminal.on_command.append(self._on_command)

    @property
    def last(self) -> StudentAction | None:
        return self.kept[-1] if self.kept else None

    def _on_event(self, event: TraceEvent) -> None:
        if type(event) is InputTaken and self.is_muted:
            self._latest = self._in_background = None
        elif type(event) is InputTaken and isinstance(event.payload, Mapping):
            self._on_input(event.kind, event.payload, event.time_ns)
        elif type(event) is RequestAudited and self._latest is not None and _is_write(event):
            self._on_write(event, self._latest)

    def _on_input(self, kind: str, payload: Mapping[str, Any], t_ns: int) -> None:
        if kind == "terminal-line" and self._run.terminal.begins_command(payload["session"]):
            if line := str(payload["text"]).strip():
                self._latest = StudentAction(t_ns=t_ns, text=line[:LONGEST])
                self._typed.append((payload["session"], self._latest))
                if not only_reads(line):
                    self._count(self._latest)
        elif kind == "terminal-save":
            self._save = (payload["session"], t_ns)
        elif kind in ("apply", "scale", "delete") or (kind == "request" and payload["method"] in WRITES):
            self._latest = StudentAction(t_ns=t_ns, text="")
        elif kind in _DIRECT:
            words = (payload.get("name", kind), *payload.get("arguments", {}).values())
            self._keep(self._count(StudentAction(t_ns=t_ns, text=" ".join(map(_plain, words))[:LONGEST])))

    def _on_object(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        if (stored := after or before) is not None:
            place = (stored.resource.plural, stored.namespace)
            for key in (place, (*place, stored.name)):
                self._written_ns.renew(key, event.time_ns)

    def _on_write(self, event: RequestAudited, latest: StudentAction) -> None:
        """A dry run, and a patch that leaves its object as it is, are answered like a change, but store nothing."""
        if not latest.text:
            name = "/".join(filter(None, (event.resource, event.name, event.subresource)))
            text = f"{event.verb} {name}"[:LONGEST]
            latest = self._latest = self._requested = StudentAction(t_ns=latest.t_ns, text=text)
        self._count(latest)
        namespace = "" if event.resource == "namespaces" else event.namespace
        key = (event.resource, namespace, event.name) if event.name else (event.resource, namespace)
        sent_ns = event.time_ns - event.latency_ns
        if self._written_ns.get(key, -1) < sent_ns:
            return
        self.written += (each for each, t_ns in self._written_ns.items() if each[: len(key)] == key and t_ns >= sent_ns)
        self.deleted_ns = event.time_ns if event.verb.startswith("delete") else self.deleted_ns
        running = [action for command, action in self._running.values() if not only_looks(command.line)]
        writer = latest if latest is self._requested else next(reversed(running), self._in_background)
        if writer is not None:
            self._keep(writer)

    def _on_command(self, command: TypedCommand) -> None:
        begun = command.line.strip()
        own = next((one for one in self._typed if one[0] == command.session and begun.startswith(one[1].text)), None)
        if own is not None:
            self._typed = deque((each for each in self._typed if each[0] != own[0] or each[1].t_ns > own[1].t_ns), KEPT)
            self._running[command.session] = (command, own[1])
            self._in_background = own[1] if _STARTS_A_JOB.search(begun) else self._in_background
            command.on_change.append(lambda: self._on_progress(command))

    def _on_progress(self, command: TypedCommand) -> None:
        _, action = self._running[command.session]
        if has_acted(command.succeeded) or (command.status is not None and command.has_changed_files):
            self._keep(action)
        if command.status is not None:
            del self._running[command.session]

    def _on_saved(self, command: str, is_temporary: bool) -> None:
        """Notes a saved file. That of `kubectl edit` changes nothing until it is sent."""
        session, t_ns = self._save
        self._latest = StudentAction(t_ns=t_ns, text=command[:LONGEST])
        if session in self._running:
            self._running[session] = (self._running[session][0], self._latest)
        if not is_temporary:
            self._keep(self._count(self._latest))

    def _count(self, action: StudentAction) -> StudentAction:
        self.count, self.acted_ns = self.count + 1, action.t_ns
        self._tell(action)
        return action

    def _tell(self, action: StudentAction) -> None:
        for listener in self.on_action:
            listener(action)

    def _keep(self, action: StudentAction) -> None:
        if not any(action is each for each in self.kept):
            self.kept = deque(sorted((*self.kept, action), key=lambda each: each.t_ns), KEPT)
        for command, own in self._running.values():
            command.is_change |= own is action
        self._tell(action)


def _plain(value: object) -> str:
    """Writes a list as a,b and a list of lists as a,b | c."""
    if not isinstance(value, list | tuple):
        return str(value)
    return (" | " if any(isinstance(each, list | tuple) for each in value) else ",").join(map(_plain, value))


def _is_write(event: RequestAudited) -> bool:
    is_stored = event.subresource not in _NOT_STORED and not event.resource.endswith("reviews")
    return event.verb in _VERBS and event.code < 300 and is_stored and not event.user.startswith("system:")
