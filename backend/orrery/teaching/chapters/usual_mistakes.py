"""What a failed command has done, in a beginner's words. A step's own `mistakes` come first."""

import re

from orrery.kernel import localized
from orrery.records.base import Words
from orrery.records.texts import words
from orrery.teaching.chapters import placeholders

INTERRUPTED = 130
_NO_DASHES = localized("kubectl needs `--` between the Pod's name and the command that should run in the container.")
_OF_EXEC = {
    r"kubectl: (?:command )?not found": localized(
        "There is no kubectl inside the container. Run kubectl commands at the terminal's own prompt.",
    ),
    r"([^\s']+)'?: No such file": localized("The container has no file `{word}`.", word="{word}"),
}
_OF_LINE = {
    r"^(docker|podman)\b": localized(
        "This course does not use `{word}`. In Kubernetes you start containers with kubectl.", word="{word}",
    ),
    r"\bcreate +(?:po|pods?)\b": localized(
        "`kubectl create` cannot create a Pod from options, so nothing happened. Use `kubectl run` instead.",
    ),
    r"^(?:(?! -- ).)* -([a-z][a-z-]{3,})=": localized(
        "The command failed because long options start with two dashes. Write `--{word}`.", word="{word}",
    ),
}
_ANSWERS = {
    r"error: stat \S+: no such file": localized(
        "kubectl cannot find its configuration. If you changed `KUBECONFIG`, run `unset KUBECONFIG`.",
    ),
    r"lowercase RFC 1123|DNS-1035 label": localized(
        "Nothing was created: a name can contain only lowercase letters, digits and dashes.",
    ),
    r"(\S+): (?:command )?not found": localized(
        "The shell has no program called `{word}`. Check the spelling.", word="{word}",
    ),
    r'unknown command "([^"]+)"': localized(
        "kubectl has no `{word}` command, so nothing changed. The verb comes first, as in `kubectl get pods`.",
        word="{word}",
    ),
    r"unknown (?:shorthand )?flag: (?:'.' in )?(\S+)": localized(
        "This command has no option `{word}`, so it did not run. Check the spelling.", word="{word}",
    ),
    r'resource type ""': localized(
        "kubectl found an empty entry in the list of kinds. Remove the space after the comma.",
    ),
    r"no need to specify a resource type": localized(
        "kubectl mistook an argument for a second object, so nothing changed. Write an image as `CONTAINER=IMAGE`, "
        "and an object either as `pod shop` or as `pod/shop`.",
    ),
    r"already set in map": localized(
        "A key appears twice at the same level, so nothing was sent. The lines you added may need more indentation.",
    ),
    r"doesn't have a resource type \"([^\"]+)\"": localized(
        "kubectl read `{word}` as a kind of object, but there is no such kind. Write the kind first and then the "
        "name, as in `pod shop`.",
        word="{word}",
    ),
    r"is waiting to start": localized(
        "The container had not started yet. Try again in a moment; `kubectl get pods` shows why it is waiting.",
    ),
    r"container not found|does not have a host assigned": localized(
        "The container was not running at that moment. Check its status with `kubectl get pods` and try again.",
    ),
    r'\(NotFound\): \S+ "([^"]+)" not found': localized(
        "kubectl could not find `{word}`. Check the full name by listing the objects, as in `kubectl get pods`.",
        word="{word}",
    ),
    r'"([^"]+)" already exists': localized(
        "`{word}` already exists and was left unchanged. Change it, or delete it and create it again.", word="{word}",
    ),
    r'the path "([^"]+)" does not exist|(\S+): No such file': localized(
        "There is no file `{word}` here. `ls` lists the files, and `cd` takes you back to your home directory.",
        word="{word}",
    ),
    r"must specify one of -f|Unexpected args": localized(
        "kubectl was not given a file, so nothing changed. Put `-f` before the file name.",
    ),
    r"error (?:parsing|converting YAML)": localized(
        "The file is not valid YAML, so nothing was sent. Check the line given in the error. Indent with spaces, "
        "and put a space after each colon.",
    ),
    r'unknown field "([^"]+)"': localized(
        "The cluster rejected the change because `{word}` is not a known field. Check the spelling and indentation.",
        word="{word}",
    ),
    r"no name was spec|name may not be empty|NAME is req|expected '(?:logs|exec)|must be spec|needs an arg": localized(
        "Part of this command is missing, so it did not run. Add the name or value and try again.",
    ),
    r'required flag\(s\) "([^"]+)"': localized(
        "This command did not run because it requires the `--{word}` option.", word="{word}",
    ),
}


def answer_to(line: str, status: int | None, output: str, *, is_change: bool = False) -> Words | None:
    """None if the command has not failed, or in a way that is not known here."""
    if not status or status == INTERRUPTED:
        return None
    if left := placeholders.left_in_line(line, placeholders.WORDS.split("|"), is_change):
        return left
    for pattern, answer in _OF_LINE.items():
        if found := re.search(pattern, line.strip()[:2000]):
            return _with_word(answer, next(iter(found.groups()), ""))
    is_exec = "exec" in line.split()
    if is_exec and "--" not in line.split():
        return words(_NO_DASHES)
    for pattern, answer in (_OF_EXEC | _ANSWERS if is_exec else _ANSWERS).items():
        if found := re.search(pattern, output[-2000:]):
            return _with_word(answer, next(filter(None, found.groups()), ""))
    return None


def _with_word(answer: str, word: str) -> Words:
    both, word = words(answer), word.replace("`", "'")[:80]
    return Words(en=both.en.replace("{word}", word), ko=both.ko.replace("{word}", word))
