"""Servers that fail or wait on request, as httpbin and podinfo do: /status/503, /status/200:9,500:1 and /delay/0.5."""

from __future__ import annotations

import re
from dataclasses import replace
from http import HTTPStatus
from zlib import crc32

from orrery.images.building import anywhere
from orrery.kernel import SECOND
from orrery.machinery.portable import float_sum
from orrery.userland.container_image import Imitation, ServerContainer, names_its_pod
from orrery.userland.http import HttpPage, Request

_LONGEST_S = 10
_NUMBER = r"\d{1,6}(?:\.\d{1,9})?"
_DELAY = re.compile(rf"/delay/({_NUMBER})", re.ASCII)
_CHOICE = re.compile(rf"([2-5]\d\d)(?::({_NUMBER}))?", re.ASCII)
_CODES = frozenset(each.value for each in HTTPStatus)


def delay_ns(path: str) -> int:
    """How long the server waits before it answers."""
    found = _DELAY.fullmatch(path.partition("?")[0])
    return round(min(float(found[1]), _LONGEST_S) * SECOND) if found else 0


def status(path: str, chance: str) -> int:
    """The code that the path asks for. Of several, ``chance`` picks one by their weights."""
    folder, _, wanted = path.partition("?")[0].rpartition("/")
    if folder != "/status":
        return HTTPStatus.OK.value
    found = [_CHOICE.fullmatch(each) for each in wanted.split(",")]
    choices = [(int(each[1]), float(each[2] or 1)) for each in found if each and int(each[1]) in _CODES]
    if len(choices) < len(found):
        return HTTPStatus.BAD_REQUEST.value
    left = crc32(chance.encode()) / 2**32 * float_sum(weight for _, weight in choices)
    for code, weight in choices:
        left -= weight
        if left < 0:
            return code
    return choices[-1][0]


def _page(container: ServerContainer, port: int, request: Request) -> HttpPage:
    code = status(request.path, f"{container.host.kernel.now_ns} {request.source}")
    return replace(names_its_pod(container, port, request), code=code, delay_ns=delay_ns(request.path))


IMAGES = tuple(anywhere(name, imitation=Imitation(answer=_page)) for name in ("httpbin", "go-httpbin", "podinfo"))
