"""Profiles that restrict a container's programs. Those of AppArmor are loaded into a machine's kernel, those of seccomp
are files on it. Only their rules about files have an effect."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

import orjson

from orrery.userland.files.identity import EXECUTE, READ, WRITE

SECCOMP_FOLDER = "/var/lib/kubelet/seccomp"
MAX_PROFILES = 100
_PROFILE = re.compile(r"^\s*(?:profile\s+)?(\"[^\"]+\"|[^\s{#]+)\s*(?:flags\s*=\s*\(([^)]*)\))?\s*\{", re.MULTILINE)
_RULE = re.compile(r"^(?:audit\s+)?(deny\s+)?(?:owner\s+)?(?:file\s+)?(/\S*|\"/[^\"]*\")\s+([a-zA-Z]+)$")
_LETTERS = {"r": READ, "m": READ, "w": WRITE, "a": WRITE, "l": WRITE, "k": 0, "x": EXECUTE}
_GLOBS = {"**": ".*", "*": "[^/]*", "?": "[^/]", "{": "(?:", "}": ")", ",": "|"}

# What the tools do, by the system calls that can do it.
_CALLS = {
    "chmod": ("chmod", "fchmod", "fchmodat", "fchmodat2"), "chown": ("chown", "fchown", "fchownat", "lchown"),
    "mkdir": ("mkdir", "mkdirat"), "execve": ("execve", "execveat"),
}


class FileRule(NamedTuple):
    """Allows or denies to read, write or execute the files that match."""

    denies: bool
    path: re.Pattern[str]
    what: int


class Profile(NamedTuple):
    """``title`` as /proc/PID/attr/current shows it. Without ``enforces``, it only complains."""

    title: str
    rules: tuple[FileRule, ...] = ()
    enforces: bool = False

    def forbids(self, path: str, what: int) -> bool:
        """Whether a program may not do this with a file. What no rule allows is forbidden."""
        if not self.enforces:
            return False
        found = [rule.denies for rule in self.rules if rule.what & what and rule.path.fullmatch(path)]
        return not found or any(found)


UNCONFINED = Profile("unconfined")


def apparmor_profiles(text: str) -> dict[str, Profile]:
    """The profiles in a file of /etc/apparmor.d, by name. Raises ValueError."""
    begins = [*_PROFILE.finditer(text)]
    if not begins or text.count("{") != text.count("}"):
        raise ValueError("syntax error, unexpected end of file" if begins else "syntax error, expected a profile")
    ends = [*(each.start() for each in begins[1:]), len(text)]
    found = {}
    for begin, end in zip(begins, ends, strict=True):
        name, complains = begin[1].strip('"'), "complain" in (begin[2] or "")
        rules = tuple(_file_rules(text[begin.end():end].rpartition("}")[0]))
        found[name] = Profile(f"{name} ({'complain' if complains else 'enforce'})", rules, not complains)
    return found


def _file_rules(text: str) -> Iterator[FileRule]:
    body = re.sub(r"#(?!include).*", "", text)
    if re.search(r"#?include\s+<abstractions/base>", body):
        yield FileRule(False, re.compile(r"/(?:dev|proc|lib\w*|usr|etc)(?:/.*)?"), READ | EXECUTE)
    for part in re.split(r",(?![^{}]*\})", re.sub(r"#?include\s+\S+", "", body)):
        rule = " ".join(part.split())
        match = _RULE.match(rule)
        if rule == "file":
            yield FileRule(False, re.compile(".*", re.DOTALL), READ | WRITE | EXECUTE)
        elif match is not None:
            what = 0
            for letter in match[3]:
                what |= _LETTERS.get(letter, 0)
            yield FileRule(match[1] is not None, _pattern(match[2].strip('"')), what)


def _pattern(glob: str) -> re.Pattern[str]:
    parts = re.split(r"(\*\*|[*?{},])", glob)
    return re.compile("".join(_GLOBS.get(part, re.escape(part)) for part in parts))


def blocked_calls(text: str) -> frozenset[str]:
    """What a seccomp profile prevents: chmod, chown, mkdir, execve. Raises ValueError."""
    usual, named = _actions(text)
    allowed = {what: [_allows(named.get(call, usual)) for call in calls] for what, calls in _CALLS.items()}
    return frozenset(what for what, calls in allowed.items() if not (all(calls) if _allows(usual) else any(calls)))


def logged_calls(text: str, calls: Iterable[str]) -> frozenset[str]:
    """Those of the system calls that a seccomp profile logs. Raises ValueError."""
    usual, named = _actions(text)
    return frozenset(call for call in calls if named.get(call, usual) == "SCMP_ACT_LOG")


def _actions(text: str) -> tuple[str, dict[str, str]]:
    """A seccomp profile's default action, and the others by system call. Raises ValueError."""
    document: Any = orjson.loads(text)
    try:
        named = {name: str(each.get("action")) for each in document.get("syscalls") or ()
                 for name in each.get("names") or [each.get("name")]}
    except (AttributeError, TypeError):
        raise ValueError("invalid seccomp profile") from None
    if not isinstance(document.get("defaultAction"), str):
        raise ValueError("invalid seccomp profile")
    return document["defaultAction"], named


def _allows(action: str) -> bool:
    return action in ("SCMP_ACT_ALLOW", "SCMP_ACT_LOG")
