"""The event history of a run: bounded ring buffers, messages explained by layer, pages of filtered events."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from run_viewer import POD, RunViewer

from orrery.kernel import Cause, Kernel, LogLine, MessageReceived, MessageSent, ProcessExited, TraceEvent, packed_list
from orrery.kernel.packed_list import CHUNK
from orrery.records.events import EventPage
from orrery.run.events.history import EventHistory, is_quiet
from orrery.run.events.pages import EventFilter, page
from orrery.run.events.ring import Arrivals, EventRing
from orrery.run.facts.messages import watch_requests
from orrery.run.facts.messages.flows import flow_from_events


@pytest.fixture(scope="module")
def driver() -> RunViewer:
    """A live run in which a Pod was created."""
    driver = RunViewer()
    driver.control(action="mode", mode="fastest")
    driver.live_run.actions.apply([POD])
    driver.play_until(lambda: "default/solo" in driver.marks("pod-running"))
    return driver


def test_a_ring_drops_the_oldest_events_and_knows_since_when_it_is_complete() -> None:
    shelf = EventRing(100)
    for number in range(1, 1_001):
        old = shelf.add(TraceEvent(id=number * 2, time_ns=number * 10, parent=number, flow=number % 7))
        assert old == max(0, number - 100) * 2
    assert len(shelf) == 100 and shelf.whole_from_ns == 9_000
    assert shelf.get(1_800) is None and shelf.get(1_802) is not None and shelf.get(1_803) is None
    assert [event.id for event in shelf.forwards(1_995)] == [1_996, 1_998, 2_000]
    assert [event.id for event in shelf.backwards(1_806)] == [1_804, 1_802]
    assert list(shelf.caused_by(950)) == [1_900]
    assert [event.id for event in shelf.of_flow(3, 1_960)] == [1_966, 1_980, 1_994]
    assert shelf.number_at(9_990, 0) == 2_000 and shelf.number_at(10_000, 7) == 7


def test_a_ring_compresses_only_events_that_it_keeps(monkeypatch: pytest.MonkeyPatch) -> None:
    packed: list[object] = []
    monkeypatch.setattr(packed_list, "pack", lambda items: packed.append(items) or items)
    for most, unpacked, chunks in ((1_000, None, 0), (20 * CHUNK, 4 * CHUNK, 16)):
        ring = EventRing(most, unpacked)
        for number in range(1, 20 * CHUNK + 1):
            ring.add(TraceEvent(id=number))
        assert len(packed) == chunks


def test_the_requests_of_old_watches_are_compressed_and_the_oldest_dropped(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(watch_requests, "KEPT", 2 * watch_requests.UNPACKED)
    opened = watch_requests.WatchRequests()
    sent = {
        call: tuple(
            MessageSent(message=2 * call + hop, target="cp-1/kube-apiserver", protocol="api", kind="GET", part="stream",
                        call=call, quiet=False, body=None, arrives_ns=0) for hop in (0, 1)
        ) for call in range(1, 3 * watch_requests.UNPACKED)
    }
    for hops in sent.values():
        for hop in hops:
            opened.handlers()[MessageSent](hop)
    kept = [call for call, hops in sent.items() if opened.opened(call) == hops]
    assert kept == [*sent][-watch_requests.KEPT :] and opened.opened(1) == ()


def test_arrivals_map_sent_events_to_received_ones_and_back() -> None:
    arrivals = Arrivals(10)
    for number in range(1, 40):
        arrivals.add(MessageReceived(id=number * 3, time_ns=number, parent=number * 3 - 1, flow=7, message=number))
    assert arrivals.sent_of(99) == (98, 33) and arrivals.of(98) == (99, 33)
    assert arrivals.sent_of(3) is None and 10 <= len(arrivals) <= 12


def test_an_arrival_is_kept_as_long_as_its_message(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("orrery.run.events.history.BACKGROUND_KEPT", 50)
    kernel = Kernel(1)
    history = EventHistory(kernel)

    def exchange(*, quiet: bool) -> tuple[int, int]:
        kernel.cause = Cause(0, 0)
        sent = kernel.trace.emit(MessageSent(
            message=1, target="b", protocol="api", kind="GET", part="request", call=0, quiet=quiet, body=None,
            arrives_ns=0,
        ))
        kernel.cause = Cause(0, sent)
        return sent, kernel.trace.emit(MessageReceived(source="b", message=1))

    (sent, arrived), *beats = [exchange(quiet=number > 0) for number in range(200)]
    assert history.arrival(sent) == (arrived, 0) and history.event(arrived).parent == sent
    assert [history.arrival(beat) for beat, _ in beats[-50:]] == [(arrived, 0) for _, arrived in beats[-50:]]
    assert history.arrival(beats[0][0]) is None


def test_events_of_every_type_are_found_by_id(driver: RunViewer) -> None:
    kept = [event for event in driver.events if event.flow]
    for event in kept[:: max(1, len(kept) // 400)]:
        assert driver.live_run.history.event(event.id) == event
    flow = next(event.flow for event in driver.events if type(event).__name__ == "FlowStarted")
    assert driver.live_run.history.all_of_flow(flow) == [event for event in driver.events if event.flow == flow]


def test_an_event_is_explained_with_its_causes_and_direct_effects(driver: RunViewer) -> None:
    history = driver.live_run.history
    binding = next(
        e for e in driver.events
        if isinstance(e, MessageSent) and e.part == "request" and "binding" in e.kind and "scheduler" in e.source
    )
    view = history.explain(binding.id)
    assert view is not None and view.causes[0].type == "SchedulingDecision" and view.answer is not None
    assert any(effect.type == "RequestAuthorized" for effect in view.effects)
    assert all(effect.type != "MessageReceived" for effect in view.effects)


def test_an_older_flow_is_rebuilt_from_its_events(driver: RunViewer) -> None:
    flows = driver.live_run.projections.flows.by_number
    driver.play_until(lambda: any(flow.steps and not flow.moving for flow in flows.values()))
    latest = next(flow for flow in flows.values() if flow.steps and not flow.moving)
    events = driver.live_run.history.flow_events(latest.number)
    known, again = driver.live_run.projections.flows.record(latest.number), flow_from_events(events)
    assert known is not None and again is not None
    assert (again.title, again.what, again.arguments, again.steps) == (
        known.title, known.what, known.arguments, known.steps,
    )
    assert flow_from_events(events[1:]) is None and flow_from_events([]) is None


def test_a_message_is_explained_layer_by_layer(driver: RunViewer) -> None:
    request = next(
        e for e in driver.events if isinstance(e, MessageSent) and e.protocol == "api" and e.part == "request"
        and e.kind.startswith("POST") and "kubectl" in e.source
    )
    view = driver.live_run.history.explain(request.id)
    assert view is not None and [layer.name for layer in view.layers] == ["link", "connection", "call", "content"]
    facts = {(layer.name, fact.key): fact for layer in view.layers for fact in layer.facts}
    assert facts["link", "from"].text.startswith("client (") and facts["link", "latency"].ns
    arrived = next(e for e in driver.events if isinstance(e, MessageReceived) and e.message == request.message)
    assert facts["link", "arrived"].ns == arrived.time_ns
    assert facts["connection", "user"].text == "kubernetes-admin"
    assert (facts["call", "method"].text, facts["content", "object"].text) == ("POST", "Pod solo")


def _all(driver: RunViewer, wanted: EventFilter, limit: int = 40) -> Iterator[EventPage]:
    before: int | None = None
    for _ in range(10_000):
        got = page(driver.live_run.history, wanted, before=before, limit=limit)
        yield got
        if got.older is None:
            return
        before = got.older
    raise AssertionError("it has no end")


@pytest.mark.parametrize("quiet", [False, True])
def test_paging_backwards_or_forwards_returns_every_event_once(driver: RunViewer, quiet: bool) -> None:
    wanted = EventFilter(quiet=quiet)
    backwards = [row.event for got in reversed([*_all(driver, wanted, 500)]) for row in got.rows]
    first = driver.events[0].id
    assert backwards == sorted(set(backwards))
    expected = [
        e.id for e in driver.events
        if not isinstance(e, MessageReceived)
        and (quiet or not is_quiet(e))
    ]
    assert [number for number in backwards if number >= first] == expected
    forwards, after = [], first - 1
    while True:
        got = page(driver.live_run.history, wanted, after=after, limit=300)
        forwards += [row.event for row in got.rows]
        if not got.rows:
            break
        after = got.newer
    assert forwards == expected


def test_filters_are_applied_on_the_server(driver: RunViewer) -> None:
    def rows(**wanted: object) -> list[str]:
        found = [row for got in _all(driver, EventFilter(**wanted), 500) for row in got.rows]  # type: ignore[arg-type]
        assert found, wanted
        for row in found:
            if wanted.get("protocols"):
                assert row.protocol in wanted["protocols"]  # type: ignore[operator]
            if wanted.get("component"):
                part = str(wanted["component"])
                assert any(end == part or end.startswith(f"{part}/") for end in (row.source, row.target))
            if wanted.get("flow"):
                assert row.flow == wanted["flow"]
        return [f"{row.type} {row.title}" for row in found]

    rows(protocols=("etcd", "raft"))
    rows(component="cp-1")
    rows(component="cp-1/etcd", quiet=True)
    flow = next(event.flow for event in driver.events if type(event).__name__ == "FlowStarted")
    rows(flow=flow, protocols=("cri",))
    assert all("solo" in title for title in rows(types=("SchedulingDecision", "ContainerChanged"), name="solo"))
    assert any("solo" in title for title in rows(text="SOLO"))
    assert not page(driver.live_run.history, EventFilter(name="sol")).rows, "a name filter matches whole words only"


def test_events_are_found_by_time_range_and_by_time(driver: RunViewer) -> None:
    events = [e for e in driver.events if e.flow]
    early, late = events[len(events) // 4].time_ns, events[len(events) // 2].time_ns
    spans = [row.t_ns for got in _all(driver, EventFilter(from_ns=early, to_ns=late)) for row in got.rows]
    assert spans and min(spans) >= early and max(spans) <= late
    at = page(driver.live_run.history, EventFilter(), at_ns=late, limit=5)
    assert at.rows[-1].t_ns <= late
    after = page(driver.live_run.history, EventFilter(), after=at.newer, limit=5)
    assert after.rows[0].t_ns > late


def test_a_filter_without_matches_searches_in_bounded_steps(driver: RunViewer, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("orrery.run.events.pages.MAX_EFFORT", 500)
    pages = [*_all(driver, EventFilter(text="no such words anywhere"))]
    assert len(pages) > 3 and not any(got.rows for got in pages)


def test_a_journal_holds_log_lines_since_boot_and_state_changes(driver: RunViewer) -> None:
    journal = driver.live_run.projections.logs
    lines = [event for event in journal.forwards(0, "cp-1/kube-apiserver") if isinstance(event, LogLine)]
    assert any("Serving securely" in line.text for line in lines)
    assert any(event.TYPE == "RaftStateChanged" for event in journal.backwards(10**9, "cp-1/etcd"))
    assert journal.lines["cp-1/kube-apiserver"] == len(lines)


def test_a_symptom_leads_to_its_fault_after_the_events_between_are_dropped(monkeypatch: pytest.MonkeyPatch) -> None:
    for module, bound, most in (
        ("history", "FLOW_EVENTS_KEPT", 50), ("history", "BACKGROUND_KEPT", 50),
        ("fault_origins", "NUMBERS_KEPT", 200),
    ):
        monkeypatch.setattr(f"orrery.run.events.{module}.{bound}", most)
    kernel = Kernel(1)
    history = EventHistory(kernel)
    kernel.inbox.handle("fault", lambda _: kernel.trace.start_flow(
        kind="fault", title="crash cp-1/etcd", subject="cp-1/etcd", source="outside"))
    fault = kernel.inbox.take("fault", {})
    exited = kernel.trace.emit(ProcessExited(source="cp-1/etcd", reason="killed", crashed=True, restart_ns=0))
    for number in range(2_000):
        kernel.run_for(1_000)
        kernel.cause = Cause(0, exited if number % 300 == 0 else kernel.trace.count if number % 2 else 0)
        kernel.trace.emit(LogLine(source="cp-2/kube-apiserver", level="error", text="connection refused"))
    kernel.cause = Cause(0, exited)
    symptom = history.event(kernel.trace.emit(LogLine(source="cp-2/kube-apiserver", level="error", text="EOF")))
    assert symptom is not None and history.event(exited) is None
    assert [cause.id for cause in history.causes(symptom)] == [fault]
    assert history.explain(fault) is not None, "the fault itself can still be explained"


def _event_types(base: type[TraceEvent] = TraceEvent) -> set[str]:
    ours = [kind for kind in base.__subclasses__() if kind.__module__.startswith("orrery.")]
    return {kind.TYPE for kind in ours if "TYPE" in vars(kind)}.union(*map(_event_types, ours))


def test_the_page_has_a_name_for_each_type_of_event() -> None:
    names = (Path(__file__).parents[2] / "frontend/src/text/en/events.ts").read_text()
    assert [kind for kind in sorted(_event_types()) if f"'event.type.{kind}'" not in names] == []
