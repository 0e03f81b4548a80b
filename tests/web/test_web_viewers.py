"""Which pages count as viewers of a run, and which commands of a terminal may be slow."""

import asyncio
from types import SimpleNamespace
from typing import Any

import pytest
from waiting import skip_time

from orrery.run.pace.patience import Patience
from orrery.runner.clients.terminals import READS_S, TerminalClient
from orrery.runner.process.promises import WallTimers
from orrery.runner.process.protocol import Kind, pack
from orrery.server.branches.connection import RunConnection
from orrery.server.branches.feed import Feed
from orrery.server.web.viewers import HIDDEN_S, Viewer


def _feed(counts: list[tuple[int, int]]) -> Feed:
    def call(name: str, arguments: dict[str, int]) -> None:
        counts.append((arguments["all"], arguments["hidden"]))

    connection: Any = SimpleNamespace(is_lost=False, call=call)
    return Feed(connection, "a")


def test_a_page_in_the_background_stops_counting_after_a_while_until_it_is_visible_again() -> None:
    async def look() -> None:
        first: list[tuple[int, int]] = []
        second: list[tuple[int, int]] = []
        viewer = Viewer()
        viewer.follow(_feed(first))
        viewer.set_visible(False)
        assert first == [(1, 0)], "a short look at another window does not speed up the clock"
        await skip_time(HIDDEN_S)
        assert first[1:] == [(1, 1)]
        viewer.follow(_feed(second))
        assert first[2:] == [(0, 0)] and second == [(1, 1)]
        viewer.set_visible(True)
        assert second[1:] == [(1, 0)]
        viewer.set_visible(False)
        viewer.set_visible(True)
        await skip_time(HIDDEN_S)
        assert len(second) == 2
        viewer.follow(None)
        assert second[2:] == [(0, 0)]

    asyncio.run(look())


def test_a_reconnecting_viewer_gets_the_missed_batches_or_a_snapshot() -> None:
    feed = _feed([])
    for seq in range(1, 6):
        feed.take(seq, b"{}")
    missed = feed.since("a", 3)
    assert missed is not None and [batch.seq for batch in missed] == [4, 5]
    assert feed.since("another run", 3) is None and feed.since("a", None) is None and feed.since("a", 99) is None


def test_old_batches_are_dropped_also_if_they_are_in_korean(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("orrery.server.branches.feed.MAX_KEPT", 100)
    feed = _feed([])
    for seq in range(1, 200):
        feed.take(seq, ("가" * 10).encode())
    assert [batch.seq for batch in feed.since("a", 196) or ()] == [197, 198, 199] and feed.since("a", 190) is None


def test_an_error_in_the_news_of_a_run_does_not_close_its_connection(caplog: pytest.LogCaptureFixture) -> None:
    connection = RunConnection(lambda data: None, lambda name, data: data["missing"])
    connection.receive(pack(Kind.NEWS, 0, "state", {}))
    assert not connection.is_lost and "could not be handled" in caplog.text


def test_read_only_terminal_commands_are_not_slowed_down_by_the_page() -> None:
    now_s = 0.0
    pace: Any = SimpleNamespace(focus=7, patience=Patience(lambda: now_s))
    run: Any = SimpleNamespace(pace=pace, timers=WallTimers(lambda: now_s))
    client = TerminalClient()
    client.expect_output(run, "kubectl get nodes")
    client.on_prompt("busy", "")
    now_s += READS_S
    run.timers.run_due()
    assert pace.patience.left_s() is not None
    client.on_output("NAME   STATUS\n")
    assert pace.patience.left_s() is None
    client.expect_output(run, "kubectl delete node worker-1")
    pace.focus = 8  # this command writes, so the page now shows its flow
    now_s += READS_S
    run.timers.run_due()
    assert pace.patience.left_s() is None
    client.expect_output(run, "kubectl exec -n kube-system etcd-master1 -- etcdctl endpoint health")
    client.on_output("-- this cluster calls master1 cp-1 --\n")
    assert pace.patience.left_s() is not None, "the answer has not arrived yet"
    client.on_prompt("ready", "")
    assert pace.patience.left_s() is None
