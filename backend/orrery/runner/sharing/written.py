"""Finds the values of Secrets that a text spells out, in a manifest or in kubectl's options.

The cluster may never have got them: the clock is paused, the command has a typo, or a file was saved but not applied.
So nothing here expects valid YAML or a valid command.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from difflib import get_close_matches
from textwrap import dedent

from orrery.machinery.yaml import ParseError, parse_yaml
from orrery.run.facts.objects.secret_values import SecretEntry, entries_of
from orrery.runner.sharing.shell_words import (
    WORD,
    TypedPipeline,
    pipelines_in,
    printed_words,
    substituted_arguments,
    unquoted,
)
from orrery.runner.sharing.spellings import text_in_base64
from orrery.terminal.commands import COMMANDS
from orrery.terminal.kubectl.absent import flags_of
from orrery.terminal.kubectl.flags import GLOBAL
from orrery.terminal.kubectl.verbs.create_secret import VERB
from orrery.userland.shell.builtins import BUILTINS
from orrery.userland.tools.table import TOOLBOX

MOST_STEPS = 4  # through variables and command substitutions, from a Secret's value to its source
SIMILAR_NAME = 0.87  # so that prod.evn still names prod.env

_ASSIGNMENT = re.compile(rf"(?<![^\s;&(])([A-Za-z_]\w*)=({WORD})")
_OPTION = re.compile(
    rf"""(?P<other>\bcreate\s+(?:configmap|cm)\b)|\bkubectl\b|\bcreate\b|"""
    rf"""(?:--from-literal|--docker-(?P<key>password))[= ]\s*(?P<word>{WORD})(?P<tail>(?:[&;|<>]+{WORD})*)"""
)
_GAP = r"(?:[ \t]|\\\n)+"
_COMMAND = re.compile(
    rf"\b(?P<verb>create|patch){_GAP}(?:-{WORD}{_GAP}(?:{WORD}{_GAP})??){{0,4}}secrets?\b"
    rf"(?P<rest>(?:{_GAP}|{WORD})*+)"
)
_ANY_OPTION = re.compile(rf"(?<!\S)(?:--|[–—]|-(?=\w+-))([-\w]+)(?:=|{_GAP}(?!-))({WORD})")
_KNOWN_OPTIONS = frozenset((
    *(flag.name for verb in VERB.verbs for flag in (*GLOBAL, *verb.flags)),
    *(name for verb in VERB.verbs for name in re.findall(r"\w[-\w]*", flags_of(verb.name))),
))
_FILE_OPTION = re.compile(rf"(?<!\S)--(from-file|from-env-file|key)(?:=|{_GAP})({WORD})")
_INPUT = re.compile(r"(?:/dev/stdin|/fd/0|(?<![^=])-)\W?$")
_AFTER_LITERAL = re.compile(rf"(?<!\S)--(?:from-literal|docker-password)(?:=|{_GAP}){WORD}((?:{_GAP}(?!-){WORD})+)")
_NAMED = re.compile(rf"{_GAP}(?:generic|docker-registry){_GAP}(?!-)")
_PATCH = re.compile(rf"(?<!\S)(?:-p|--patch)(?:=|{_GAP})?({WORD})")
_QUOTED_PAIR = re.compile(r"""(?<![-\w.])([-\w.]++)"?\s*:\s*"((?:\\.|[^"\\])*)""")
_INLINE = re.compile(r"""(?<![-\w.])([-\w.]+)(?:=|: )["']?([^\s"',;&}]+)""")
_COMMENT = re.compile(r"(?<!\S)#(.*)")
_AFTER_A_PASSWORD = re.compile(r"""(?i)(?:pass\w{0,20}|pwd?|secret|token|key)["']?\s*[:=]\s*["']?([^\s"']+)""")
_LETTERS_AND_DIGITS = re.compile(r"""(?<![^\s"'=:(])(?=\w*\d)(?=\w*[A-Za-z])\w{6,}[^\s"'),]*""")
_PROGRAMS = frozenset((*COMMANDS, *BUILTINS, *TOOLBOX.table, "k", "do", "done", "then", "else", "fi", "esac", "}", ")"))
_EXPANSION = re.compile(r"\$\(|`|\$\{?([A-Za-z_]\w*)")
_NEXT_DOCUMENT = re.compile(r"(?m)^(?=---|[ \t]*- apiVersion:|(?:kubectl|k|cat) )")
_ABOUT_A_SECRET = re.compile(r"""\bkind\W{1,5}[Ss]ecret\b|\bpatch\s+secrets?\b|\bstringData\b""")
_KIND = re.compile(r"""([ \t]*(?:- )?)kind:\s*["']?[Ss]ecret\b""")
_FIELD = re.compile(r"(?m)^([-\w.]+):(.*(?:\n(?![-\w.]+:).*)*)")
_DATA = re.compile(
    r"""(?m)^(?P<indent>[ \t]*)(?P<field>data|stringData):\s*?\n(?P<block>(?:(?P=indent)[ \t].*\n?|[ \t]*\n)+)|"""
    r"""\b(?P<inline>data|stringData)["']?:\s*(?P<flow>\{(?:"(?:\\.|[^"\\])*"|[^{}"])*\})"""
)
_PAIR = re.compile(r"""(?m)^[ \t]*(?:export +)?["']?([-\w.]+)["']?[ \t]*[:=][ \t]*["']?(\S.*)""")


def written_in(text: str) -> Iterator[SecretEntry]:
    """Yields the entries that a text gives to Secrets. For a shell variable, these are the values assigned to it."""
    if not any(word in text for word in ("--from-literal", "--docker-", "secret", "Secret", "stringData")):
        return
    assigned = [*assignments_in(text)]
    printed = (each for pipeline in pipelines_in(text) if "\\n" in pipeline.text for each in _printed_by(pipeline))
    manifests = (entry for each in (text, *printed) for entry in _in_manifests(each))
    entries = dict.fromkeys((*_in_options(text), *_in_commands(text), *_in_sources(text), *manifests))
    for _ in range(MOST_STEPS):
        sources: list[SecretEntry] = []
        for key, value in entries:
            expansion = _EXPANSION.match(value)
            meant = [each for each in assigned if expansion and each.key == expansion[1]]
            if not expansion or not (meant or expansion[1] is None or expansion[1].isupper()):
                yield SecretEntry(key, value)
            sources += meant
            if "\n" not in value.strip():  # several lines are a script, which is replaced as a whole
                sources += (SecretEntry(key, each) for each in substituted_arguments(value))
        entries = dict.fromkeys(sources)


def saved_for_secrets(saves: Iterable[tuple[str, str]], texts: Iterable[str]) -> Iterator[SecretEntry]:
    """Yields the entries in every version of the files that `create secret` names. `saves` has paths and contents."""
    named = {name: option for text in texts for name, option in _files_named_in(text).items()}
    for path, content in saves:
        yield from _in_file(content, _options_for(path.rpartition("/")[2], named))


def assignments_in(text: str) -> Iterator[SecretEntry]:
    """Yields the name and the value of each shell variable that is set."""
    return (SecretEntry(name, unquoted(word)) for name, word in _ASSIGNMENT.findall(text))


def pairs_in(text: str) -> list[SecretEntry]:
    """Returns the lines of the form `KEY=VALUE` or `KEY: VALUE`."""
    return [SecretEntry(key, value[0] + value[1:].rstrip().rstrip("\"',;")) for key, value in _PAIR.findall(text)]


def settings_in(text: str) -> list[SecretEntry]:
    """Returns the settings in YAML, JSON, another file or a connection string."""
    inline = (SecretEntry(*each) for form in (_QUOTED_PAIR, _INLINE) for each in form.findall(text))
    document = _parsed(text)
    return [*pairs_in(text), *inline, *entries_of({"stringData": document if isinstance(document, Mapping) else None})]


def _in_options(text: str) -> Iterator[SecretEntry]:
    is_other_kind = False
    for found in _OPTION.finditer(text):
        if not found["word"]:
            is_other_kind = bool(found["other"])
        elif found["key"] or not is_other_kind:
            word = unquoted(found["word"])
            entry = SecretEntry(found["key"], word) if found["key"] else _literal(word)
            yield entry
            tail = found["tail"].lstrip("&;|<>")  # the shell ends an unquoted value here, but its author may not have
            if tail and re.split("[&;|<>]", tail)[0] not in _PROGRAMS:
                yield SecretEntry(entry.key, entry.value + unquoted(found["tail"]))


def _literal(word: str) -> SecretEntry:
    """Reads `KEY=VALUE`. Without a key, all of it is the value."""
    key, has_key, value = word.partition("=")
    if has_key and "$(" not in key and (value.strip("=") or not text_in_base64(word)):
        return SecretEntry(key, value)
    return SecretEntry("", word)


def _in_commands(text: str) -> Iterator[SecretEntry]:
    """Yields the stray words of `create secret` and those of its unknown options, and the values of `patch secret`."""
    for found in _COMMAND.finditer(text):
        if found["verb"] == "create":
            for name, word in _ANY_OPTION.findall(found["rest"]):
                if name not in _KNOWN_OPTIONS or f"--{name}" not in found["rest"]:
                    key, value = _literal(unquoted(word))
                    yield SecretEntry(key or name.removeprefix("docker-"), value)
            for stray in _AFTER_LITERAL.findall(found["rest"]) if _NAMED.match(found["rest"]) else ():
                yield from (_literal(unquoted(word)) for word in re.findall(WORD, stray) if not word.isdigit())
            continue
        for written in map(unquoted, _PATCH.findall(found[0])):
            if (patch := _parsed(written)) is None:
                pairs = _QUOTED_PAIR.findall(written)
                patch = {"data": [{key: each} for key, each in pairs if key not in ("op", "path")]}
            yield from entries_of(patch)


def _in_sources(text: str) -> Iterator[SecretEntry]:
    """Yields what was typed into the input of `create secret`, or into a file that it names."""
    named = _files_named_in(text)
    for pipeline in pipelines_in(text) if named else ():
        options = [option for name in pipeline.files for option in _options_for(name, named)]
        if command := _COMMAND.search(pipeline.text):
            options += (option for option, word in _FILE_OPTION.findall(command["rest"]) if _INPUT.search(word))
        for content in (*_printed_by(pipeline), pipeline.document):
            yield from _in_file(content, options)


def _printed_by(pipeline: TypedPipeline) -> list[str]:
    return [word.replace("\\n", "\n") for word in printed_words(pipeline.text)]


def _files_named_in(text: str) -> dict[str, str]:
    """Returns the names of the files that `create secret` was given, each with its option."""
    return {
        re.split("[=/]", path)[-1]: option for found in _COMMAND.finditer(text)
        for option, word in _FILE_OPTION.findall(found["rest"]) for path in unquoted(word).split(",")
    }


def _options_for(name: str, named: Mapping[str, str]) -> list[str]:
    """Returns the options that name a file, even with two letters swapped or one too many or too few."""
    return [named[each] for each in get_close_matches(name, named, cutoff=SIMILAR_NAME)]


def _in_file(content: str, options: Collection[str]) -> list[SecretEntry]:
    """Returns the entries that some options of `create secret` make of a file."""
    if "from-env-file" in options:
        return [*pairs_in(content), *_in_comments(content)]
    return [SecretEntry("", content)] if options else []


def _in_comments(text: str) -> Iterator[SecretEntry]:
    """Yields the words in comments that look like an earlier password."""
    for comment in _COMMENT.findall(text):
        for form in (_AFTER_A_PASSWORD, _LETTERS_AND_DIGITS):
            yield from (SecretEntry("", word) for word in form.findall(comment))


def _in_manifests(text: str) -> Iterator[SecretEntry]:
    for document in filter(_ABOUT_A_SECRET.search, _NEXT_DOCUMENT.split(text)):
        yield from _in_comments(document)
        for found in _DATA.finditer(document):
            yield from entries_of({found["field"] or found["inline"]: _content(found["block"] or found["flow"])})
        for secret in _secrets_in(document.splitlines()):
            yield from entries_of({field: _content(written) for field, written in _FIELD.findall(secret)})


def _secrets_in(lines: list[str]) -> Iterator[str]:
    """Yields the YAML mappings that have `kind: Secret`, without their indentation."""
    end = 0
    for at, line in enumerate(lines):
        if at >= end and (found := _KIND.match(line)):
            indent, first, start = len(found[1]), end, at
            inside = re.compile(rf"\s*(?:#|$)|[ \t]{{{indent}}}(?:\s|- |[-\w.]+:)").match
            while start > first and "-" not in found[1] and inside(lines[start - 1]):
                start -= 1
            end = next((each for each in range(at + 1, len(lines)) if not inside(lines[each])), len(lines))
            yield "\n".join(each[indent:] for each in lines[start:end] if not each.lstrip().startswith("#"))


def _content(written: str) -> object:
    """Reads what follows a field's name. If that is not valid YAML, it is read line by line."""
    written = dedent(written)
    content = _parsed(written)
    return (dict(pairs_in(written)) or written.splitlines()) if content is None else content


def _parsed(written: str) -> object:
    with suppress(ParseError):
        return next(iter(parse_yaml(written)), None)
    return None
