"""Reads the words of typed commands without running them: their quotes, variables and command substitutions."""

import re
import shlex
from collections.abc import Iterator

_SUBSTITUTION = r"""\$\((?:'[^'\n]*'|[^()]|\([^()]*\)){0,2000}+\)|`[^`\n]*`"""
WORD = rf"""(?:'[^']*'|"(?:\\.|{_SUBSTITUTION}|[^"\\])*+"|\\.|{_SUBSTITUTION}|[^\s'"\\;|&<>])++"""
_SUBSTITUTIONS = re.compile(_SUBSTITUTION)
_TOKEN = re.compile(rf"<<<|[<>]+&?\s*{WORD}|[;|&\n]|{WORD}")
_FORMAT = re.compile(r"(?:%\w|\\n|\W)*")
_MARK = "\0"
# Their arguments say what to read or how to change it, and a run needs them.
_READERS = frozenset((
    "awk", "base64", "cat", "cut", "date", "grep", "head", "jq", "k", "kubeadm", "kubectl", "sed", "seq", "tail", "tr",
))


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
        program, previous, words = "", "", list[str]()
        for token in (*_TOKEN.findall(found[1:-1].removeprefix("(")), ";"):
            if token in ";|&\n":
                yield from words
                yield from [" ".join(words)] * (program == "echo" and len(words) > 1)
                program, words = "", []
            elif not program:
                program = token
            elif token[0] not in "-<>" and (previous == "<<<" or program not in _READERS):
                word = unquoted(token).removesuffix("\\n")
                words += [word] * (program != "printf" or not _FORMAT.fullmatch(word))
            previous = token
