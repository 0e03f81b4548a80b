"""Decides which values of an input are read, and replaces the others."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from orrery.check.fields.network_rules import RESOLVES_ONCE
from orrery.check.input.pod_specs import spec_path
from orrery.check.input.redaction.free_text import TextRole, with_visited_values
from orrery.check.input.redaction.passwords import (
    command_without_passwords,
    holds_a_password,
    may_hold_a_password,
    without_passwords,
)
from orrery.check.input.redaction.read_words import TextReader, searched_words
from orrery.check.input.redaction.words import WORD, WordFilter, is_base64, known_words
from orrery.check.input.routes import mappings_at, values_at
from orrery.check.input.secrets import secret_data, values_of
from orrery.images.catalogue import BUILT_IN
from orrery.machinery.kinds.configmaps import LIMIT_BYTES
from orrery.machinery.objects import Document, Object, dig
from orrery.machinery.validation.metadata import ANNOTATIONS_LIMIT_BYTES
from orrery.machinery.workloads.image_references import split_tag
from orrery.node.kubelet.containers.environment import referenced
from orrery.run.facts.traffic.named_services import MOST_TEXT, SETTING, expanded_settings, variable_texts

MOST_SEARCHED = 2_000  # values of Secrets that are searched for elsewhere
_SIMULATED_IMAGES = frozenset(each.short_name for each in BUILT_IN)
_COMMANDS = (
    "command", "args", *(f"{kind}Probe.exec.command" for kind in ("startup", "readiness", "liveness")),
    *(f"lifecycle.{hook}.exec.command" for hook in ("postStart", "preStop")),
)
_RUNS_A_SCRIPT = re.compile(r"(?<![^\s/.])(?:b?a|da)?sh(?!\S)")
_PROGRAM = re.compile(r"[-\w./]{1,200}")
_PLAIN_SEGMENT = re.compile(r"(?<=/)(?:[-a-z_.]{1,16}|v\d)(?=/|$)")
_VARIABLE = re.compile(r"\$[({]?(\w+)")
_ONLY_VARIABLES = re.compile(r"(?:\$\([-\w.]+\))+")
_NAMES_AN_ADDRESS = re.compile(rf"(?:{SETTING}|PORT)$")


class Redactor:
    """Learns from all objects of an input what is read. Their fields may still have the wrong types.
    `definitions` are the texts of the user's image definitions, whose paths a probe must still find."""

    def __init__(self, objects: Sequence[Object], definitions: Iterable[str] = ()) -> None:
        self._words = WordFilter()
        self._words.add_names(definitions)
        self._values: dict[TextRole, dict[tuple[str, str], None]] = {}
        self._read: set[str] = set()  # the values of settings that are read as a whole
        self._cleaned: dict[str, str] = {}
        for obj in objects:
            with_visited_values(obj, self._note)
        self._names = {value for _, value in self._values.get("name", ())}
        settings, commands = self._values.get("setting", {}), [line for _, line in self._values.get("command", ())]
        self._variables = {name for name, _ in settings}
        self._words.add_names((*(self._name(*each) for each in self._values.get("name", ())), *self._variables))
        self._words.add_names(key for obj in objects if obj["kind"] == "Secret" for key, _ in values_of(obj))
        self._words.add_names(
            each for _, path in self._values.get("path", ()) for each in _PLAIN_SEGMENT.findall(path.partition("?")[0])
        )
        self._searched = self._search_pattern(objects)
        texts = (*commands, *(value[:MOST_TEXT] for _, value in settings))
        self._reader = TextReader(
            {str(dig(obj, "metadata", "name")) for obj in objects} | _named(self._values, "serviceName"),
            {str(dig(obj, "metadata", "name")) for obj in objects if obj["kind"] == "Service"},
            _named(self._values, "port", "targetPort") | {value for name, value in settings if name.endswith("PORT")},
            texts,
        )
        self._referenced = {name for text in texts for name in _VARIABLE.findall(text)}
        self._read_containers(objects)

    def redacted(self, obj: Object) -> Document:
        """Returns a copy of an object with placeholders for whatever is not read."""
        clean = with_visited_values(obj, self._redacted)
        if obj["kind"] == "Secret":
            clean["data"] = secret_data({key: self._words.placeholder(value) for key, value in values_of(obj)})
        elif obj["kind"] == "ConfigMap" and isinstance(data := clean.get("data") or {}, dict):
            binary = clean.pop("binaryData", None)
            clean["data"] = (binary if isinstance(binary, dict) else {}) | data
            _keep_too_large(obj.get("data"), clean["data"], LIMIT_BYTES)
        written, kept = (dig(each, "metadata", "annotations") for each in (obj, clean))
        _keep_too_large(written, kept, ANNOTATIONS_LIMIT_BYTES)
        return clean

    def _note(self, role: TextRole, name: str, value: Any) -> None:
        """Collects a value by its role."""
        text = " ".join(value) if role == "command" else str(value)
        self._values.setdefault(role, {})[name, text] = None
        if role == "command" and name == "command" and value and _PROGRAM.fullmatch(value[0]):
            self._words.add_names(value[:1])

    def _search_pattern(self, objects: Sequence[Object]) -> re.Pattern[str] | None:
        """Returns a pattern for the Secrets' values, so that a copy with punctuation gets the same placeholder."""
        values = (value.strip() for obj in objects if obj["kind"] == "Secret" for _, value in values_of(obj))
        searched = [
            value for value in dict.fromkeys(values) if 6 <= len(value) <= 500 and "://" not in value
            and not all(map(self._words.may_stay, words := WORD.findall(value))) and words[0] not in self._words.names
        ]
        choices = "|".join(map(re.escape, sorted(searched, key=len, reverse=True)[:MOST_SEARCHED]))
        return re.compile(rf"(?<![A-Za-z0-9])(?:{choices})(?![A-Za-z0-9])") if choices else None

    def _read_containers(self, objects: Sequence[Object]) -> None:
        """Finds the words and settings that are read in each container, and in the files of its Pod."""
        maps: dict[str, list[Mapping[str, str]]] = {}  # by name only, since the namespaces are not known yet
        for obj in (each for each in objects if each["kind"] == "ConfigMap"):
            maps.setdefault(str(dig(obj, "metadata", "name")), []).append(_texts_in(obj.get("data")))
        seen: set[str] = set()
        for spec in (spec for obj in objects for spec, _ in mappings_at(obj, spec_path(obj))):
            containers = [each for path in ("initContainers.*", "containers.*") for each, _ in mappings_at(spec, path)]
            for container in (each for each in containers if str(each) not in seen):
                seen.add(str(container))
                self._read_container(container, maps)
            if any(map(_runs_programs, containers)):
                paths = ("volumes.*.configMap.name", "volumes.*.projected.sources.*.configMap.name")
                names = (str(name) for path in paths for name, _ in values_at(spec, path))
                mounted = (data for name in names for data in maps.get(name, ()))
                self._read.update(text for data in mounted for text in data.values() if len(text) <= MOST_TEXT)
        for name, value in self._values.get("setting", ()):
            if value in self._read:
                self._words.read.update(self._reader.in_program(self._clean_setting(name, value)))

    def _read_container(self, container: Object, maps: Mapping[str, list[Mapping[str, str]]]) -> None:
        """Finds the words and variables that are read in one container."""
        written, is_run = dict(_variables_of(container, maps)), _runs_programs(container)
        variables = {name: self._clean_setting(name, value) for name, value in written.items()}
        own = [{"name": name, "value": value} for name, value in variables.items()]
        commands = {path: [each for each, _ in values_at(container, f"{path}.*")] for path in _COMMANDS}
        commands["command"] += commands.pop("args")
        for words in filter(None, commands.values()):
            words = self._clean_command([*map(str, words)])
            self._words.searched.update(searched_words(" ".join(words)))
            line, _ = expanded_settings({"command": words, "env": own}, "", variables)
            self._words.read.update(self._reader.in_program(" ".join(words)), self._reader.in_program(line))
        texts = variable_texts(expanded_settings({"env": own}, "", variables)[1])
        for (name, value), text in zip(written.items(), texts, strict=True):
            found = [*self._reader.in_variable(name, text[len(name) + 1 :])]
            self._words.read.update(found)
            is_known = is_run and known_words().issuperset(name.lower().split("_"))
            uses_others = not self._variables.isdisjoint(referenced(value[:MOST_TEXT]))
            if found or uses_others or ((is_known or name in self._referenced) and not _is_doubtful(name, value)):
                self._read.add(value)

    def _redacted(self, role: TextRole, name: str, value: Any) -> Any:
        """Returns what replaces one value."""
        if role == "command":
            return [*map(self._words.filtered, self._clean_command(value))]
        if role == "name":
            return self._name(name, value) if isinstance(value, str) else value
        if type(value) is int:
            return int(self._words.number(str(abs(value)))) * (-1 if value < 0 else 1)
        if not isinstance(value, str) or not value:
            return value
        if role == "setting":
            return self._setting(name, value)
        is_read = role in ("text", "path") or (role == "reference" and value in self._names)
        if not is_read or holds_a_password(name, value):
            return self._words.placeholder(value)
        return self._words.filtered(self._clean(value))

    def _name(self, field: str, value: str) -> str:
        """Returns a name as it is. A setting may have been put there by mistake, and the API server would quote it."""
        if field == "name" and "=" in value:
            name, _, rest = value.partition("=")
            return f"{name}={self._words.placeholder(rest)}"
        is_misplaced = ("=" in value or "://" in value) and " " not in value
        return without_passwords(value, self._words.placeholder) if is_misplaced else value

    def _setting(self, name: str, value: str) -> str:
        """Returns what replaces a variable or a file. Of a file that only the rules read, their lines stay."""
        if value in self._read and not (is_base64(value) and value.endswith("=")):
            return self._words.filtered(self._clean_setting(name, value))
        lines, kept = f"{name}={self._clean_setting(name, value[:MOST_TEXT])}".split("\n"), []
        for number, line in enumerate(lines):
            if found := [*self._reader.in_file(line)]:
                self._words.read.update(found)
                kept.append(self._words.filtered(line if number else line[len(name) + 1 :]))
        if len(kept) < len(lines):
            kept.append(self._words.placeholder(value))
        return "\n".join(kept)

    def _clean_setting(self, name: str, value: str) -> str:
        """Removes the passwords from a setting, which may be one as a whole."""
        is_made_of_others = _ONLY_VARIABLES.fullmatch(value) and self._variables.issuperset(referenced(value))
        if not is_made_of_others and (holds_a_password(name, value) or (
            _is_doubtful(name, value) and not self._reader.cluster_addresses(f"{name}={value}")
        )):
            return self._words.placeholder(value)
        return self._clean(value)

    def _clean(self, text: str) -> str:
        """Removes the passwords and the Secrets' values from a text."""
        if text not in self._cleaned:
            self._cleaned[text] = without_passwords(self._without_copies(text), self._words.placeholder)
        return self._cleaned[text]

    def _clean_command(self, words: list[str]) -> list[str]:
        """Removes the passwords and the Secrets' values from a command line."""
        return command_without_passwords([*map(self._without_copies, words)], self._words.placeholder)

    def _without_copies(self, text: str) -> str:
        return self._searched.sub(lambda found: self._words.placeholder(found[0]), text) if self._searched else text


def _is_doubtful(name: str, value: str) -> bool:
    """Tells whether a setting may be a single password, rather than an address, a file or a list of options."""
    is_other = _NAMES_AN_ADDRESS.search(name) or "\n" in value.strip() or (" " in value and "." in name)
    return may_hold_a_password(name, value) and not is_other and not value.startswith(("-X", "-D", "--"))


def _named(values: Mapping[TextRole, Mapping[tuple[str, str], None]], *fields: str) -> set[str]:
    """Returns the values that some of Kubernetes' own fields have in the input."""
    return {value for field, value in values.get("name", ()) if field in fields}


def _texts_in(data: object) -> dict[str, str]:
    return {key: value for key, value in data.items() if isinstance(value, str)} if isinstance(data, dict) else {}


def _variables_of(container: Object, maps: Mapping[str, list[Mapping[str, str]]]) -> Iterator[tuple[str, str]]:
    """Yields the variables that a container gets from its own spec and from ConfigMaps."""
    for source, _ in mappings_at(container, "envFrom.*"):
        for data in maps.get(str(dig(source, "configMapRef", "name")), ()):
            yield from ((f"{source.get('prefix') or ''}{key}", value) for key, value in data.items())
    for variable, _ in mappings_at(container, "env.*"):
        name, key = (str(dig(variable, "valueFrom", "configMapKeyRef", field)) for field in ("name", "key"))
        for value in (variable.get("value"), *(data.get(key) for data in maps.get(name, ()))):
            if isinstance(value, str):
                yield str(variable.get("name")), value


def _runs_programs(container: Object) -> bool:
    """Tells whether a container runs a simulated program or script, rather than a stand-in that reads nothing."""
    image = split_tag(str(container.get("image")))[0].rpartition("/")[2]
    words = [str(each) for path in _COMMANDS for each, _ in values_at(container, f"{path}.*")]
    mounts = tuple(f"{str(each).rstrip('/')}/" for each, _ in values_at(container, "volumeMounts.*.mountPath"))
    is_script = _RUNS_A_SCRIPT.search(" ".join(words)) or (words and f"{words[0]}/".startswith(mounts))
    return bool(image in _SIMULATED_IMAGES or RESOLVES_ONCE.search(image) or is_script)


def _keep_too_large(written: object, clean: object, limit: int) -> None:
    """Pads the copy of a mapping that exceeds its size limit, so that the API server still rejects it."""
    if isinstance(clean, dict) and (keys := [*_texts_in(clean)]):
        texts = _texts_in(written)
        if sum(len(texts.get(key, "").encode(errors="replace")) for key in keys) > limit:
            clean[keys[0]] += " " * limit
