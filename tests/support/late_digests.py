"""Puts off a trace's encoding until a test asks for the digest. Most never do, and it takes a fifth of a run's time.

The digest is the same as in Orrery. The first events of each kind are still encoded at once, as a sample. A test of
a rare value in an event must ask for the digest.
"""

from collections import Counter

import pytest

from orrery.kernel.trace import _BATCH, Trace

MOST_PUT_OFF = 400_000  # events, of about 300 bytes each
ENCODED_AT_ONCE = 10  # events of each kind in a test

_fold, _digest = Trace._fold, Trace.digest
_encoded = Counter()


def _fold_later(trace):
    if trace._line_sinks or len(trace._pending) > MOST_PUT_OFF:
        return _fold(trace)
    for event in trace._pending[-_BATCH:]:
        kind = (type(event), getattr(event, "kind", ""))
        if _encoded[kind] < ENCODED_AT_ONCE:
            _encoded[kind] += 1
            event.line()


def _late_digest(trace):
    _fold(trace)
    return _digest(trace)


def pytest_configure(config):
    config.addinivalue_line("markers", "measures: it counts memory or calls, so the trace is encoded as in Orrery")
    Trace.digest = _late_digest


@pytest.hookimpl(tryfirst=True)  # before the fixtures
def pytest_runtest_setup(item):
    Trace._fold = _fold if item.get_closest_marker("measures") else _fold_later
    _encoded.clear()
