"""Plain HTTP requests to the client ports of etcd members."""

from __future__ import annotations

import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor

from etcd_pair import Pair
from etcd_sides import Side
from waiting import HANG_S

Said = tuple[int, str, str]
"""Status, content type and body."""


def asked(pair: Pair, path: str, method: str = "GET") -> tuple[Said, Said]:
    """The answers of the simulated M1 and of the real one."""

    def ask(side: Side) -> Said:
        request = urllib.request.Request(f"http://{pair.endpoints(side, '1')}{path}", method=method)
        try:
            answer = urllib.request.urlopen(request, timeout=HANG_S)
        except urllib.error.HTTPError as error:
            answer = error
        with answer:
            return answer.status, answer.headers["Content-Type"], answer.read().decode()

    with ThreadPoolExecutor(2) as both:
        ours, real = both.map(ask, pair.sides)
    return ours, real
