"""Damaged files: the original is kept in the folder `damaged` beside it, and people are told what is missing."""

import os
from collections.abc import Callable
from contextlib import suppress
from functools import reduce
from itertools import count
from pathlib import Path

from orrery.kernel import localized
from orrery.kernel.units import MILLISECOND
from orrery.runner.storage.checksums import checked, with_checksum
from orrery.runner.storage.private_files import make_folder, replace_file
from orrery.system.files import remove_file

DAMAGED = "damaged"


def keep_original(path: Path, target: Path | None = None) -> None:
    """Keeps a file that is about to be replaced or removed, also beside an earlier one of that name. Raises OSError."""
    target = target or path.parent / DAMAGED / path.name
    if not path.exists():
        return
    make_folder(target.parent)
    names = (target.with_name(f"{target.name}.{number}") if number else target for number in count())
    data = path.read_bytes()
    kept = next(name for name in names if not name.exists() or name.read_bytes() == data)
    if not kept.exists():
        try:
            os.link(path, kept)  # needs no space
        except (OSError, AttributeError):  # Python in a browser has no hard links
            replace_file(kept, data)


def copy_of(path: Path) -> Path:
    return path.with_name(f"{path.name}.copy")


def write_twice(path: Path, text: bytes) -> None:
    """Writes JSON that cannot be derived from other files, with a checksum and a second copy. Raises OSError."""
    data = with_checksum(text)
    replace_file(path, data)
    try:
        replace_file(copy_of(path), data, is_synced=False)
    except OSError:
        remove_file(copy_of(path))  # it would be out of date


def read_intact[T](path: Path, parse: Callable[[bytes], T]) -> T | None:
    """None if the file is damaged. Raises OSError."""
    try:
        return parse(checked(path.read_bytes().rstrip()))
    except ValueError:
        return None


def read_copy[T](path: Path, parse: Callable[[bytes], T]) -> T | None:
    """None if there is no intact copy."""
    with suppress(OSError):
        return read_intact(copy_of(path), parse)
    return None


def restored_from_copy(name: str) -> str:
    return localized(
        "the run's {name} file was damaged and has been restored from its copy: nothing is missing", name=name,
    )


def clock_text(time_ns: int) -> str:
    """An instant as the page's clock shows it: 00:10:57.200."""
    seconds, milliseconds = divmod(time_ns // MILLISECOND, 1000)
    return f"{seconds // 3600:02}:{seconds // 60 % 60:02}:{seconds % 60:02}.{milliseconds:03}"


def joined(*sentences: str) -> str:
    """Several sentences as one text in both languages, without empty ones and repetitions."""
    found = [*dict.fromkeys(filter(None, sentences))] or [""]
    return reduce(lambda first, second: localized("{first}; {second}", first=first, second=second),
                  found)
