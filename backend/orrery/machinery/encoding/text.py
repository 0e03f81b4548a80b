"""Turns files into text: those that people give to Orrery, and those that programs in the simulation read."""

from __future__ import annotations

import errno
import json
import math
import os
import re
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from charset_normalizer import CharsetMatch

MAX_BYTES = 64 << 20

# Of readings that are equally plausible, the first is taken. EUC-KR is the part of CP949 with the common syllables.
ENCODINGS = ["utf_8", "utf_16", "utf_32", "euc_kr", "cp1252", "cp949", "utf_16_le", "utf_16_be"]
MOST_CHAOS = 0.5  # the library's measure of garbled text; at its default of 0.2, it refuses some Korean lessons
SAMPLE_BYTES = 8192  # five samples of this size are judged
HANGUL = re.compile(r"[\uac00-\ud7a3](?![A-Za-z])")  # but not in the middle of a Western word


class NotText(ValueError):
    """A file is not text, or is too large; the message says which."""


def unicode_text(data: bytes) -> str:
    """Decodes a file strictly, as Kubernetes' programs do. Raises NotText, with the line and what to do."""
    encoding = json.detect_encoding(data)
    try:
        return data.decode(encoding)
    except UnicodeDecodeError as error:
        if encoding != "utf-8":
            raise NotText(
                f"it is marked as {encoding.upper()} but is not valid in that encoding; save it as UTF-8"
            ) from None
        line = data.count(b"\n", 0, error.start) + 1
        raise NotText(f"line {line} is not UTF-8; the file may be in a Windows code page: save it as UTF-8") from None


def decoded(data: bytes) -> str:
    """Decodes a file that a person gives to Orrery. Raises NotText, with what to do."""
    from charset_normalizer import from_bytes  # a static site starts without it

    # The library's own choice goes by language, and the English keys of a manifest would outvote its Korean values.
    readings = from_bytes(
        data, cp_isolation=ENCODINGS, chunk_size=SAMPLE_BYTES, threshold=math.inf, language_threshold=1,
        preemptive_behaviour=False,
    )
    best = min(readings, key=_rank, default=None)
    if best is None or _rank(best)[0] > MOST_CHAOS or "\0" in str(best):
        raise NotText("it is not a text file, or its encoding is unknown; save it as text in UTF-8")
    return str(best)


def _rank(reading: CharsetMatch) -> tuple[float, int]:
    """Orders the readings of a file. A byte-order mark, valid UTF-8 and common Hangul rarely arise by accident, so
    they are trusted, however odd the text looks: the library takes a Korean particle on an English word for chaos."""
    encodings = reading.could_be_from_charset
    is_unlikely_by_accident = "utf_8" in encodings or ("euc_kr" in encodings and HANGUL.search(str(reading)))
    is_trusted = reading.bom or (is_unlikely_by_accident and b"\0" not in reading.raw)
    return 0 if is_trusted else reading.chaos, min(map(ENCODINGS.index, encodings))


def mentioned_path(folder: Path, name: str) -> Path:
    """Returns the path that a file in `folder` means by a name. A backslash separates folders on every system."""
    return folder / name if os.path.exists(folder / name) else folder / name.replace("\\", "/")


def read_text(path: Path, max_bytes: int = MAX_BYTES) -> str:
    """The text of a file. Raises OSError and NotText."""
    if os.path.isdir(path):  # Windows would say "Permission denied"
        raise IsADirectoryError(errno.EISDIR, os.strerror(errno.EISDIR), str(path))
    with path.open("rb") as file:
        size = os.fstat(file.fileno()).st_size  # 0 for pipes and devices
        data = file.read(max_bytes + 1) if size <= max_bytes else b""
    if max(size, len(data)) > max_bytes:
        raise NotText(f"it is larger than {max_bytes >> 20} MiB")
    return decoded(data)
