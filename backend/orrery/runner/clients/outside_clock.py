"""Tells a run the real time when a certificate comes in.

The dates in a certificate are signed, so they cannot be shifted like other times (see wall_time). The run checks a
certificate from outside by the outside clock instead. The difference between the clocks is an input, so a replay has
the same. A run that gets no certificate has no such input.
"""

import base64
import time
from collections.abc import Callable
from math import ceil

from orrery.kernel import SECOND
from orrery.machinery.pki.handshake import readable
from orrery.machinery.pki.x509 import is_from_outside
from orrery.run.simulation import Simulation
from orrery.runner.clients.wall_time import STALE_S

_BEGIN = b"-----BEGIN CERTIFICATE-----"
# As it is, and in base64 at each of the three places in a group of bytes.
_MARKS = (_BEGIN, *(base64.b64encode(_BEGIN[skipped : skipped + 24]) for skipped in range(3)))


def note_content(run: Simulation, content: bytes | str, wall: Callable[[], float] = time.time) -> None:
    """Call it before an input with this content. `wall` gives the real time in unix seconds."""
    data = content.encode(errors="replace") if isinstance(content, str) else content
    if any(mark in data for mark in _MARKS):
        _tell(run, wall())


def note_client_certificate(run: Simulation, certificate: str, wall: Callable[[], float] = time.time) -> None:
    """Call it before a request of a client that has shown this certificate (PEM), or "" for none."""
    shown = readable(certificate) if certificate else None
    if shown is not None and is_from_outside(shown):
        _tell(run, wall())


def _tell(run: Simulation, now_s: float) -> None:
    """The run's idea of the real time is never too early, so that a certificate that was just made is valid."""
    kernel = run.kernel
    ahead_s = now_s - kernel.epoch_s - kernel.now_ns / SECOND
    if not 0 <= kernel.outside_ahead_ns / SECOND - ahead_s < STALE_S:
        run.actions.tell_time(ceil(ahead_s))
