"""The key with which the class servers of a data folder sign exam hand-ins. Its file has 64 hexadecimal digits."""

import logging
import re
import secrets
from pathlib import Path

from orrery.runner.storage.damage import keep_original
from orrery.runner.storage.private_files import replace_file

KEY_FILE = "hand-in.key"
KEY_BYTES = 32

log = logging.getLogger("orrery.server.classroom")


def read_key(path: Path) -> bytes:
    """Reads a key's file. Raises OSError, and ValueError if it has no key."""
    with path.open("rb") as file:
        digits = file.read(4 * KEY_BYTES).strip()
    if not re.fullmatch(rb"[0-9a-f]{%d}" % (2 * KEY_BYTES), digits):
        raise ValueError("it is not a key for hand-ins, or it is damaged")
    return bytes.fromhex(digits.decode())


def own_key(data: Path) -> bytes:
    """Returns the key of a data folder, and creates it if there is none. Raises OSError."""
    path = data / KEY_FILE
    try:
        return read_key(path)
    except FileNotFoundError:
        pass
    except ValueError:
        keep_original(path)
        log.warning(
            "%s was damaged, so there is a new key. To verify earlier hand-ins, pass a backup of the old one to "
            "'orrery grade --key'.", path,
        )
    key = secrets.token_bytes(KEY_BYTES)
    replace_file(path, f"{key.hex()}\n".encode())
    return key
