"""What a student has done that has changed the cluster or a machine."""

import re
from collections import deque
from collections.abc import Mapping
from typing import Any

from orrery.apiserver.events import RequestAudited
from orrery.kernel import InputTaken, TraceEvent
from orrery.records.exercises import StudentAction
from orrery.run.actions.user_actions import WRITES
from orrery.run.simulation import Simulation

KEPT = 200
LONGEST = 200  # characters of an action's text
_VERBS = ("create", "update", "patch", "delete", "deletecollection")
_NOT_STORED = ("exec", "attach", "portforward", "proxy", "token")
_DIRECT = ("fault", "chaos", "etcd-join", "raft-timing")
# What kubectl changes shows in the API server. Any command that is not listed may change a machine.
_READS = re.compile(
    r"(ssh +\S+)?|(ssh +\S+ +)?['\"]?(sudo +)?(\w+=\S+ +)*"
    r"(vim?|nano|k|kubectl|cat|cd|clear|curl|date|df|diff|dig|dropped|echo|exit|export|find"
    r"|free|grep|head|help|history|hostname|jq|journalctl|less|ls|netstat|nslookup|ping|ps|pwd|sleep|sort|ss|tail"
    r"|awk|base64|column|cut|dmesg|du|env|id|lsof|nc|printenv|seq|stat|tr|tree|true|uname|whoami|sed(?!.* -+\w*i)"
    r"|uniq|watch|wc|wget|which|crictl +(ps|pods|logs|inspect\w*|images)|systemctl +(status|cat|is-\w+|list-\S+)"
    r"|kubeadm +(version|upgrade +plan|certs +check-expiration|token +list|config +images +list)|openssl +x509"
    r"|apt-cache|apt +(list|policy|show)|apt-mark +showhold|dpkg +-l"
    r"|etcdctl .*\b(status|health|list|get))(\s.*|['\"]?)", re.DOTALL,
)
_QUOTED = re.compile(r"'[^']*'|\"[^\"$`]*\"")
_WRITES_A_SYSTEM_FILE = re.compile(r">\s*/(etc|var|usr|lib)/")


class StudentActions:
    """The student's latest actions. `count` also includes older ones."""

    def __init__(self, run: Simulation) -> None:
        self._run = run
        self.kept: deque[StudentAction] = deque(maxlen=KEPT)
        self.count = 0
        self._latest: StudentAction | None = None  # it becomes an action when it writes to the API
        self._save_ns = 0  # when an editor last asked to save
        run.kernel.trace.subscribe(self._on_event)
        run.terminal.on_saved.append(self._on_saved)

    @property
    def last(self) -> StudentAction | None:
        return self.kept[-1] if self.kept else None

    def _on_event(self, event: TraceEvent) -> None:
        if type(event) is InputTaken and isinstance(event.payload, Mapping):
            self._on_input(event.kind, event.payload, event.time_ns)
        elif type(event) is RequestAudited and self._latest is not None and _is_change(event):
            name = "/".join(filter(None, (event.resource, event.name, event.subresource)))
            if self._latest.text:
                self._add(self._latest)
            else:
                self._latest = self._add(StudentAction(t_ns=self._latest.t_ns, text=f"{event.verb} {name}"[:LONGEST]))

    def _on_input(self, kind: str, payload: Mapping[str, Any], t_ns: int) -> None:
        if kind == "terminal-line" and self._run.terminal.begins_command(payload["session"]):
            line = str(payload["text"]).strip()
            self._latest = StudentAction(t_ns=t_ns, text=line[:LONGEST]) if line else self._latest
            if self._latest is not None and not only_reads(line):
                self._add(self._latest)
        elif kind == "terminal-save":
            self._save_ns = t_ns
        elif kind in ("apply", "scale", "delete") or (kind == "request" and payload["method"] in WRITES):
            self._latest = StudentAction(t_ns=t_ns, text="")
        elif kind in _DIRECT:
            words = (payload.get("name", kind), *payload.get("arguments", {}).values())
            self._add(StudentAction(t_ns=t_ns, text=" ".join(map(str, words))[:LONGEST]))

    def _on_saved(self, command: str, is_temporary: bool) -> None:
        """Notes a saved file. That of `kubectl edit` changes nothing until it is sent."""
        self._latest = StudentAction(t_ns=self._save_ns, text=command[:LONGEST])
        if not is_temporary:
            self._add(self._latest)

    def _add(self, action: StudentAction) -> StudentAction:
        self.count += 1
        if action is not self.last:
            self.kept.append(action)
        return action


def _is_change(event: RequestAudited) -> bool:
    is_stored = event.subresource not in _NOT_STORED and not event.resource.endswith("reviews")
    return event.verb in _VERBS and event.code < 300 and is_stored and not event.user.startswith("system:")


def only_reads(line: str) -> bool:
    plain = line if "ssh" in line else _QUOTED.sub("''", line)  # ssh runs what is quoted
    commands = re.split(r"&&|\|\||[;|\n]", plain.rstrip("; "))
    return not _WRITES_A_SYSTEM_FILE.search(line) and all(_READS.fullmatch(each.strip()) for each in commands)
