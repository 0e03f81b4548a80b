"""All handlers of the server's routes are in one folder."""

import re
from pathlib import Path

SERVER = Path(__file__).resolve().parents[2] / "backend" / "orrery" / "server"
HANDLER = re.compile(r"@\w+\.(get|post|websocket|api_route)\(")


def test_no_handler_is_outside_their_folder():
    folders = {path.parent for path in SERVER.rglob("*.py") if HANDLER.search(path.read_text("utf-8"))}
    assert folders == {SERVER / "web" / "handlers"}
