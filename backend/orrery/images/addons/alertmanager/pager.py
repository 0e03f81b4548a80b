"""A receiver of notifications, for demonstrations: writes each to its log, and shows them at port 8080."""

from __future__ import annotations

from collections import deque
from typing import Any

import orjson

from orrery.images.addons import html
from orrery.kernel import Process
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Launch

PORT = 8080
MAX_SHOWN = 100


class Pager:
    """``run`` is the main coroutine of the program."""

    def __init__(self, process: Process, launch: Launch) -> None:
        self._process = process
        self._launch = launch
        self._shown: deque[tuple[str, str]] = deque(maxlen=MAX_SHOWN)

    async def run(self) -> None:
        self._launch.serve(PORT, self.answer)
        self._process.log(f"waiting for notifications on port {PORT}")
        await self._process.event().wait()

    async def answer(self, request: Request) -> HttpPage:
        if request.method != "POST":
            table = html.table(("Time", "Notification"), [*reversed(self._shown)])
            return HttpPage(code=200, text=html.document("Pager", (), "Notifications", table))
        try:
            lines = notification_lines(orjson.loads(request.body))
        except (AttributeError, KeyError, TypeError, ValueError):
            return HttpPage(code=400, text="expected a notification from Alertmanager\n")
        for line in lines:
            self._process.log(line)
        self._shown.append((self._process.timestamp(), "\n".join(lines)))
        return HttpPage(code=200, text="")


def notification_lines(document: dict[str, Any]) -> list[str]:
    """A title such as ``[FIRING:2] NodeDown``, and a line for each alert."""
    alerts, status = document["alerts"], str(document["status"]).upper()
    firing = sum(one["status"] == "firing" for one in alerts)
    names = ", ".join(sorted({str(one["labels"].get("alertname", "")) for one in alerts}))
    title = f"[{status}{f':{firing}' if firing else ''}] {names}"
    return [title, *(f"  {one['status']}: {one['annotations'].get('summary') or one['labels']}" for one in alerts)]
