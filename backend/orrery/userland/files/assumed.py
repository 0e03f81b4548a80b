"""Files that an image of unknown contents is assumed to have. Each appears when a command first asks for it."""

from __future__ import annotations

import re
from collections.abc import Callable

from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import normal

PLACEHOLDER = "# The contents of this file of an unknown image are not simulated.\n"

_WRITTEN_LATER = re.compile(r"/(tmp|run|var/tmp|var/run|proc|sys|dev|mnt)(/|$)")
_OF_PROGRAMS = re.compile(r"/(opt|usr|bin|sbin|lib|app|srv|scripts)(/|$)|.*\.sh$")
_CREATES = re.compile(r"""(?:touch|mkdir|tee|>|-[oO]|\b(?:cp|mv|ln) +(?:-\S+ +)*\S+) *(?:-\w+ +)*["']?(/[\w./-]+)""")
_TAKES, _ASKS = ("cp", ".", "source"), ("ls", "cat", "cd", "chmod", "test", "[", "[[")


def assume_files(files: ContainerFiles, directory: str, words: list[str], script: str, say: Callable[[str], object],
                 *, is_probe: bool) -> list[str]:
    """Creates what a command expects in the image, and returns its words. What it copies or includes may be anywhere
    but in temporary folders. What it only asks for must be where programs are: elsewhere, as with ``ls /var/ready``,
    "no" is an answer that people want. So it is for what the container's ``script`` creates, and for a test of
    anything but a program, unless a probe asks."""
    name, result = words[0].rpartition("/")[2], [*words]
    operands = [at for at, word in enumerate(words) if at and word and not word.startswith("-")]
    if name in ("test", "[", "[["):
        operands = [at for at in operands if words[at - 1] in ("-e", "-f", "-d", "-r", "-x", "-s")
                    and (is_probe or words[at - 1] == "-x" or re.search(r"/s?bin/[^/]+$|\.sh$", words[at]))]
    elif name in _TAKES:
        operands = operands[:1] if name != "cp" else operands[1:] if "-t" in words else operands[:-1]
    elif name not in _ASKS:
        return words
    is_deep = name == "cp" and any(re.fullmatch(r"-[a-zA-Z]*[rRa].*|--recursive|--archive", word) for word in words)
    for at in operands:
        word = words[at].replace("*", "unknown")  # a pattern that has matched nothing
        path = normal(word if word.startswith("/") else f"{directory}/{word}")
        is_expected = name in _TAKES or (_OF_PROGRAMS.match(path) and path not in _CREATES.findall(script))
        if _WRITTEN_LATER.match(path) or not is_expected:
            continue
        looks_like_file = "." in path.rpartition("/")[2][1:] or "bin/" in path
        is_folder = word.endswith(("/", "/.")) or words[at - 1] in ("-d", "cd") or (
            (is_deep or name == "ls") and not looks_like_file
        )
        if files.assume(path, None if is_folder else PLACEHOLDER):
            result[at] = word
            say(f"[orrery] {path} is assumed to exist in the image; its contents are not simulated\n")
    return result
