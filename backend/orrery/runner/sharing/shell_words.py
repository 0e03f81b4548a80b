"""Reads the words of typed commands without running them: their quotes, substitutions and pipelines."""

import re
import shlex
from collections.abc import Callable, Iterator
from typing import NamedTuple

_SUBSTITUTION = r"""\$\((?:'[^'\n]*'|[^()]|\([^()]*\)){0,2000}+\)|`[^`\n]*`"""
WORD = rf"""(?:'[^']*'|"(?:\\.|{_SUBSTITUTION}|[^"\\])*+"|\\.|{_SUBSTITUTION}|[^\s'"\\;|&<>])++"""
_SUBSTITUTIONS = re.compile(_SUBSTITUTION)
_TOKEN = re.compile(rf"<<<|[<>]+&?\s*{WORD}|[;|&\n]|{WORD}")
_PIPELINE = re.compile(rf"(?:{WORD}|[<>]&?|(?<!\|)\|(?!\|)\s*|[ \t]|\\\n)++")
_HERE_DOCUMENT = re.compile(r"""(?<!<)<<-?\s*["'\\]?(\w+)""")
_OUTPUT = re.compile(rf"(?:>|\btee(?: -a)? )\s*({WORD})")
_FORMAT = re.compile(r"(?:%\w|\\n|\W)*")
_MARK = "\0"
# Their arguments say what to read or how to change it, and a run needs them.
_READERS = frozenset((
    "awk", "base64", "cat", "cut", "date", "grep", "head", "jq", "k", "kubeadm", "kubectl", "sed", "seq", "tail", "tr",
))


class TypedPipeline(NamedTuple):
    """`document` is the text of its here-document, and `files` are the names of those that it writes."""

    text: str
    document: str
    files: frozenset[str]


def unquoted(word: str) -> str:
    """Returns a word without its quotes. Its command substitutions stay as they are."""
    kept = iter(_SUBSTITUTIONS.findall(word))
    try:
        plain = "".join(shlex.split(_SUBSTITUTIONS.sub(_MARK, word)))
    except ValueError:
        return word
    return re.sub(_MARK, lambda found: next(kept, _MARK), plain)


def substituted_arguments(text: str) -> Iterator[str]:
    """Yields the words that a text's command substitutions compute their output from."""
    for found in _SUBSTITUTIONS.findall(text):
        yield from _source_words(found[1:-1].removeprefix("("), lambda program: program not in _READERS)


def printed_words(commands: str) -> Iterator[str]:
    """Yields the words that some commands print, or take as their input, just as they are written."""
    return _source_words(commands, ("echo", "printf").__contains__)


def _source_words(commands: str, uses_arguments: Callable[[str], bool]) -> Iterator[str]:
    program, previous, words = "", "", list[str]()
    for token in (*_TOKEN.findall(commands), ";"):
        if token in ";|&\n":
            yield from words
            yield from [" ".join(words)] * (program == "echo" and len(words) > 1)
            program, words = "", []
        elif not program:
            program = token
        elif token[0] not in "-<>" and (previous == "<<<" or uses_arguments(program)):
            word = unquoted(token).removesuffix("\\n")
            words += [word] * (program != "printf" or not _FORMAT.fullmatch(word))
        previous = token


def pipelines_in(text: str) -> Iterator[TypedPipeline]:
    """Yields the pipelines of a text that begins with a command."""
    at = 0
    while found := _PIPELINE.search(text, at):
        at, document = found.end(), ""
        if (mark := _HERE_DOCUMENT.search(found[0])) and (begin := text.find("\n", at)) >= 0:
            end = re.compile(rf"(?m)^\t*{mark[1]}$|\Z").search(text, begin)
            assert end is not None
            at, document = end.end(), text[begin + 1 : end.start()]
        written = (unquoted(each).rpartition("/")[2] for each in _OUTPUT.findall(found[0]))
        yield TypedPipeline(found[0], document, frozenset(written))
