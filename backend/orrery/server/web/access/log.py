"""The log of who did what: one line for each action, with the person and the result.

What people write may contain secrets: passwords in a Secret, or in a command. Only its outline is logged.
"""

import json
import logging
import re

from orrery.machinery.yaml import parse_json

MAX_TEXT = 300  # characters of an outline
MAX_READ = 32 << 10  # characters of a body that are looked at
MAX_WORD = 60  # a longer value is a text
TEXTS = ("text", "secret", "token", "password", "code", "values")  # fields whose values are not logged

_FIELD = re.compile(r"\b(metadata)\b|\b(kind|name)\b\W{1,20}([\w.-]{1,60})")
_WITH_SUBCOMMAND = ("etcdctl", "etcdutl", "crictl", "docker", "helm")  # of kubectl, all words before the first option

log = logging.getLogger("orrery.access")


def is_logged() -> bool:
    """Whether anybody reads the log: `orrery serve` writes it if other machines can connect."""
    return log.isEnabledFor(logging.INFO)


def note(person: object, action: str, result: object = "", sent: str = "") -> None:
    """Logs an action. Line breaks and other control characters are replaced, so that nobody can write a line."""
    if is_logged():
        text = " ".join(filter(None, (f"[{person}]", action, str(result), sent[:MAX_TEXT])))
        log.info("%s", "".join(sign if sign.isprintable() else " " for sign in text))


def outline_of_body(body: bytes) -> str:
    """The short values of a JSON body, and kind and name of the objects in its text."""
    try:
        fields = parse_json(body[:MAX_READ])
    except ValueError:  # not JSON, or cut off
        return _objects_in(body[:MAX_READ].decode(errors="replace"))
    if not isinstance(fields, dict):
        return ""
    shown = {key: value for key, value in fields.items() if key not in TEXTS and len(str(value)) <= MAX_WORD}
    objects = _objects_in(str(fields.get("text", "")))
    return " ".join(filter(None, (json.dumps(shown, ensure_ascii=False) if shown else "", objects)))


def outline_of_command(line: str) -> str:
    """The program and what it is asked to do, without options and values."""
    words = line.split()
    if not words or "=" in words[0]:
        return ""
    if words[0] == "kubectl":
        options = (number for number, word in enumerate(words) if word.startswith("-") or "=" in word)
        return " ".join(words[: next(options, len(words))])
    return " ".join(words[: 2 if words[0] in _WITH_SUBCOMMAND else 1])


def _objects_in(text: str) -> str:
    """Kind and name of each object: the first name after `metadata`, because others may be values."""
    found, kind, is_metadata = [], "", False
    for metadata, field, value in _FIELD.findall(text[:MAX_READ]):
        if metadata:
            is_metadata = True
        elif field == "kind":
            kind, is_metadata = value, False
        elif kind and is_metadata:
            found.append(f"{kind}/{value}")
            kind = ""
    return ", ".join(found)
