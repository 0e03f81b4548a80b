"""Nodes with the same scores share them in a decision, and their text in the trace."""

import pytest
from equivalence import Chance
from scheduler_objects import a_node, a_pod, taint

from orrery.kernel import TraceEvent
from orrery.kernel.trace import WithoutSentences
from orrery.scheduler import events
from orrery.scheduler.columns.engine import Engine
from orrery.scheduler.plugins import default_framework
from orrery.scheduler.reporting.trace_events import scheduling_decision
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import PodInfo


def test_equal_scores_are_made_and_encoded_once(monkeypatch: pytest.MonkeyPatch) -> None:
    cache, pod = Cache(), PodInfo(a_pod("web", "1"))
    for number in range(20):
        cache.set_node(a_node(f"n{number}", cpu="8" if number % 2 else "2"))
    cache.set_node(a_node("tainted", taints=[taint("x")]))
    decision = Engine(least_nodes=0).decide(pod, cache.snapshot(), default_framework(), Chance(1)).decision
    event, encoded, encode = scheduling_decision(pod, decision), [], events.json_of
    assert event.line(WithoutSentences()) == TraceEvent.line(event, WithoutSentences())
    monkeypatch.setattr(events, "json_of", lambda part, plain: encoded.append(part) or encode(part, plain))
    assert event.line() == TraceEvent.line(event)
    assert len(encoded) == 5  # filters: passed, refused; scores: two sizes, none
