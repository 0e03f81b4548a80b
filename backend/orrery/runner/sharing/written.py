"""Finds the values of Secrets that a text spells out, in a manifest or in kubectl's options.

The cluster may never have got them: the clock is paused, the command has a typo, or a file was saved but not applied.
So nothing here expects valid YAML or a valid command.
"""

import re
import shlex
from collections.abc import Iterator
from contextlib import suppress
from textwrap import dedent

from orrery.machinery.yaml import ParseError, parse_yaml
from orrery.run.facts.objects.secret_values import SecretEntry, entries_of

_WORD = r"""(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\;|&<>])+"""
_ASSIGNMENT = re.compile(rf"(?<![^\s;&(])([A-Za-z_]\w*)=({_WORD})")
_OPTION = re.compile(
    rf"""(?P<other>\bcreate\s+(?:configmap|cm)\b)|\bkubectl\b|\bcreate\b|"""
    rf"""--from-literal[= ]\s*(?P<pair>{_WORD})|--docker-(?P<key>password)[= ]\s*(?P<value>{_WORD})"""
)
_EXPANSION = re.compile(r"\$\(|`|\$\{?([A-Za-z_]\w*)")
_NEXT_DOCUMENT = re.compile(r"(?m)^(?=---|[ \t]*- apiVersion:|(?:kubectl|k|cat) )")
_ABOUT_A_SECRET = re.compile(r"""\bkind\W{1,5}[Ss]ecret\b|\bpatch\s+secrets?\b|\bstringData\b""")
_DATA = re.compile(
    r"""(?m)^(?P<indent>[ \t]*)(?P<field>data|stringData):\s*?\n(?P<block>(?:(?P=indent)[ \t].*\n?|[ \t]*\n)+)|"""
    r"""\b(?P<inline>data|stringData)["']?:\s*(?P<flow>\{(?:"(?:\\.|[^"\\])*"|[^{}"])*\})"""
)
_PAIR = re.compile(r"""(?m)^[ \t]*(?:export +)?["']?([-\w.]+)["']?[ \t]*[:=][ \t]*["']?(\S.*?)["',;]*[ \t\r]*$""")


def written_in(text: str) -> Iterator[SecretEntry]:
    """Yields the entries that a text gives to Secrets. For a shell variable, these are the values assigned to it."""
    if "--from-literal" not in text and "--docker-" not in text and not _ABOUT_A_SECRET.search(text):
        return
    assigned = [*assignments_in(text)]
    for key, value in (*_in_options(text), *_in_manifests(text)):
        expansion = _EXPANSION.match(value)
        meant = [each for each in assigned if expansion and each.key == expansion[1]]
        if not expansion or not (meant or expansion[1] is None or expansion[1].isupper()):
            yield SecretEntry(key, value)
        yield from (each for each in meant if not _EXPANSION.match(each.value))


def assignments_in(text: str) -> Iterator[SecretEntry]:
    """Yields the name and the value of each shell variable that is set."""
    return (SecretEntry(name, _unquoted(word)) for name, word in _ASSIGNMENT.findall(text))


def pairs_in(text: str) -> list[SecretEntry]:
    """Returns the lines of the form `KEY=VALUE` or `KEY: VALUE`."""
    return [SecretEntry(*each) for each in _PAIR.findall(text)]


def _in_options(text: str) -> Iterator[SecretEntry]:
    is_other_kind = False
    for found in _OPTION.finditer(text):
        if found["key"]:
            yield SecretEntry(found["key"], _unquoted(found["value"]))
        elif not found["pair"]:
            is_other_kind = bool(found["other"])
        elif not is_other_kind:
            key, has_key, value = _unquoted(found["pair"]).partition("=")
            if has_key:
                yield SecretEntry(key, value)


def _in_manifests(text: str) -> Iterator[SecretEntry]:
    for document in filter(_ABOUT_A_SECRET.search, _NEXT_DOCUMENT.split(text)):
        for found in _DATA.finditer(document):
            written = dedent(found["block"] or found["flow"])
            data: object = None
            with suppress(ParseError):
                data = next(iter(parse_yaml(written)), None)
            field = found["field"] or found["inline"]
            yield from entries_of({field: data if isinstance(data, dict) else dict(pairs_in(written))})


def _unquoted(word: str) -> str:
    try:
        return "".join(shlex.split(word))
    except ValueError:
        return word
