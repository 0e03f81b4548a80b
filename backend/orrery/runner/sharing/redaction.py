"""Makes the document of a run that is shared: each value that a person gave to a Secret becomes a numbered placeholder.

A value counts as a person's if an input or the configuration had it before the cluster first saw it in a Secret. So
what the cluster has generated stays, even if somebody typed it later, and the commands that use it still work.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from itertools import count
from typing import Any, NamedTuple

import orjson

from orrery.machinery.encoding.byte_text import text_of
from orrery.run.documents import InputDocument, RunDocument
from orrery.run.facts.objects.secret_values import SecretEntry, decoded, entries_of, is_secrets_path, requested
from orrery.run.simulation import Simulation
from orrery.runner.sharing.payloads import binary_of, rewritten, typed_texts
from orrery.runner.sharing.public import PLACEHOLDER, PLACEHOLDER_NUMBER, is_public, names_in
from orrery.runner.sharing.spellings import SEAM, Replacement, Replacer, encoded, is_common, is_password, text_in_base64
from orrery.runner.sharing.written import assignments_in, saved_for_secrets, settings_in, written_in
from orrery.teaching.exercises.exercise_run import BEGIN

_REGISTRY_KEYS = (".dockerconfigjson", ".dockercfg")
_CREDENTIAL = re.compile(r"(?i)secret|token|key$")
_URL_PASSWORD = re.compile(r"://[^\s/:@]*:([^\s/]+)@")


class SharedRun(NamedTuple):
    """`values`: how many were left out. `first_ns`: when the first of them was supplied."""

    document: RunDocument
    values: int = 0
    first_ns: int = 0


def without_secrets(run: Simulation, document: RunDocument) -> SharedRun:
    """Returns the document of a run without the values that people gave to Secrets; unchanged if there are none."""
    inputs = document.inputs
    first = next((at + 1 for at, each in enumerate(inputs) if each.kind == BEGIN), 0)  # after an exercise's own inputs
    objects, texts = [*(document.config or {}).get("objects", ())], list[str]()
    written = dict.fromkeys(_spelled_out(inputs[first:], objects, texts), len(inputs))
    entries = written | run.projections.secrets.seen
    seen = {entry: at for entry, at in entries.items() if (at > first or entry in written) and not is_public(entry)}
    if not seen:
        return SharedRun(document)
    stored = (each.document for each in run.projections.objects.by_key.values())
    names = "\n".join((names_in((*stored, *objects), texts), *(entry.key for entry in seen)))
    used = {int(each) for text in texts for each in PLACEHOLDER_NUMBER.findall(text)}
    used |= {int(each) for entry in entries for each in PLACEHOLDER_NUMBER.findall(entry.value)}

    @cache
    def replace(wanted: tuple[SecretEntry, ...]) -> tuple[RunDocument, dict[str, int]]:
        replacer = Replacer(_numbered(wanted, used), names)
        result = rewritten(document, replacer, first)
        return result, {value.strip(): place for value, place in replacer.found.items()}

    found = replace(tuple(seen))[1]
    assigned = [value for text in texts for _, value in assignments_in(text) if not is_common(value, names)]
    for entry, place in [*seen.items()]:
        is_found = found.get(entry.value.strip(), place) < place
        for part in _parts(entry, assigned, names, is_found=is_found):
            if not is_public(part):
                seen.setdefault(part, len(inputs) if is_found else place)  # a supplied value's parts are supplied too
    found, earliest = replace(tuple(seen))[1], dict[str, int]()
    for entry, place in seen.items():
        earliest[entry.value.strip()] = min(place, earliest.get(entry.value.strip(), place))
    supplied = {value for value, place in found.items() if place < earliest[value]}
    if not supplied:
        return SharedRun(document)
    result, found = replace(tuple(entry for entry in seen if entry.value.strip() in supplied))
    begin = min(found.values())
    result = result.model_copy(update={"digest": "", "until_steps": 0})  # its trace is another one
    return SharedRun(result, len(found), inputs[begin].time_ns if begin >= 0 else 0)


def _spelled_out(inputs: tuple[InputDocument, ...], objects: list[Any], texts: list[str]) -> Iterator[SecretEntry]:
    """Yields the entries that the inputs and `objects` spell out. Adds the inputs' objects and texts to the lists."""
    texts += (text.replace(SEAM, "") for _, text in typed_texts(inputs))
    for item in inputs:
        body = binary_of(item)
        if item.kind == "request" and body and is_secrets_path(str(item.payload.get("path"))):
            document = requested(item.payload.get("headers") or {}, body)
            yield from entries_of(document)
            texts += [text_of(body)] * (document is None)
        elif body and item.kind != "request":
            texts.append(text_of(body))
        elif not body and item.kind != "terminal-line":
            _collect(item.payload, objects, texts)
    for each in objects:
        if isinstance(each, Mapping) and (str(each.get("kind")).lower() == "secret" or "stringData" in each):
            yield from entries_of(each)
    for text in texts:
        yield from written_in(text)
    saves = (each.payload for each in inputs if each.kind == "terminal-save")
    yield from saved_for_secrets(((each["name"], each["text"]) for each in saves), texts)


def _collect(value: Any, objects: list[Any], texts: list[str]) -> None:
    if isinstance(value, str):
        texts.append(value)
    elif isinstance(value, Mapping | list | tuple):
        if isinstance(value, Mapping) and "kind" in value:
            objects.append(value)
        for each in value.values() if isinstance(value, Mapping) else value:
            _collect(each, objects, texts)


def _parts(entry: SecretEntry, assigned: Iterable[str], names: str, *, is_found: bool) -> Iterator[SecretEntry]:
    """Yields what a person may also have typed on its own: the credentials in a value, the text that it is the base64
    of, and the shell variables or lines that it was put together from."""
    key, value = entry
    if inside := text_in_base64(value):
        yield SecretEntry(key, inside)
        yield from _parts(SecretEntry(key, inside), assigned, names, is_found=is_found)
    for login in _logins(entry).values():
        yield from (SecretEntry(name, each) for name, each in login.items())
    yield from (SecretEntry("password", each) for each in _URL_PASSWORD.findall(value))
    for pair in settings_in(value):
        if is_password(pair.key) or (_CREDENTIAL.search(pair.key) and not is_common(pair.value, names)):
            yield pair
    if not is_found and not _logins(entry):
        yield from (SecretEntry(key, each) for each in assigned if each in value)
        for line in value.splitlines():
            if not line.startswith("-----") and not all(is_common(word, names) for word in re.findall(r"\w+", line)):
                yield SecretEntry(key, line.strip())


def _logins(entry: SecretEntry) -> dict[str, dict[str, str]]:
    """The fields of each registry's login, if the entry is a Docker configuration."""
    try:
        content = orjson.loads(entry.value if entry.key in _REGISTRY_KEYS else "{}")
        logins = {}
        for registry, login in content.get("auths", content).items():
            user, _, password = decoded(login.get("auth", "")).partition(":")
            fields = {"username": user, "password": password} | login
            logins[registry] = {name: each for name, each in fields.items() if name != "auth" and each.strip()}
    except (orjson.JSONDecodeError, AttributeError):
        return {}
    return logins


def _numbered(entries: Iterable[SecretEntry], used: set[int]) -> list[Replacement]:
    """Equal values get the same placeholder. A Docker configuration must stay valid, so it keeps its form."""
    numbers = (number for number in count(1) if number not in used)
    placeholders: dict[str, str] = {}
    keys: dict[str, set[str]] = {}

    def placeholder(value: str) -> str:
        if value.strip() not in placeholders:
            placeholders[value.strip()] = PLACEHOLDER.format(number=next(numbers))
        return placeholders[value.strip()]

    for entry in entries:
        keys.setdefault(entry.value, set()).add(entry.key)
        if logins := _logins(entry):
            auths = {at: {name: placeholder(each) for name, each in login.items()} for at, login in logins.items()}
            for login in auths.values():
                login["auth"] = encoded(f"{login.get('username', '')}:{login.get('password', '')}")
            content = {"auths": auths} if entry.key == _REGISTRY_KEYS[0] else auths
            placeholders[entry.value.strip()] = orjson.dumps(content).decode()
    return [Replacement(value, placeholder(value), frozenset(its_keys)) for value, its_keys in keys.items()]
