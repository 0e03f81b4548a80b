"""The stage draws only what happened: after a Deployment has grown and shrunk, the run is replayed without a browser,
and every drawn message is compared with the trace."""

import json
from typing import Any

import pytest
from browser_stage import Stage, frame_in
from page_time import TICK_MS

from orrery.bench.browser_speed import deployment
from orrery.kernel import SECOND
from orrery.run.documents import read_run
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

WITNESS = """
window.seen = [];
window.orreryObserver = (what, message, ns) => window.seen.push({...message, what, ns});
"""
FACTOR = 6
LATE_NS = round(2 * TICK_MS / 1000 * FACTOR * SECOND)  # how far the page may lag behind the server


def trace_of(stage: Stage) -> dict[str, dict[int, dict[str, Any]]]:
    """Replays the run on the stage from its seed and inputs; returns the trace events of messages by type and message
    id."""
    code, document = stage.server.get("/api/run/file")
    assert code == 200
    run = read_run(json.dumps(document))
    lines: list[bytes] = []
    again = Simulation(run.seed, run.cluster(), epoch_s=run.epoch_s, on_line=lines.append)
    for item in run.taken():
        again.kernel.run_until(item.time_ns, max_steps=item.steps)
        again.kernel.inbox.retake(item)
    again.kernel.run_until(run.until_ns, max_steps=run.until_steps)
    assert again.kernel.trace.digest() == run.digest, "the replay has the same digest"
    found: dict[str, dict[int, dict[str, Any]]] = {"MessageSent": {}, "MessageReceived": {}, "MessageDropped": {}}
    for line in b"".join(lines).splitlines():
        event = json.loads(line)
        if event["type"] in found:
            found[event["type"]][event["message"]] = event
    return found


class ServerFrames:
    """What the server sent to the page: the flow in focus, and since when."""

    def __init__(self) -> None:
        self.focus: list[tuple[int, int]] = []

    def take(self, payload: str | bytes) -> None:
        frame = frame_in(payload)
        focus = (frame.get("pace") or {}).get("focus")
        if focus and frame["type"] == "batch" and (not self.focus or self.focus[-1][1] != focus):
            self.focus.append((frame["stretch"]["to_ns"], focus))

    def in_focus(self, flow: int, t_ns: int) -> bool:
        """Whether the flow was in focus when the page showed this time, allowing for the page's lag."""
        for (since_ns, focus), following in zip(self.focus, [*self.focus[1:], None], strict=True):
            if focus == flow and since_ns <= t_ns and (following is None or t_ns < following[0] - LATE_NS):
                return True
        return False


def test_drawn_messages_are_in_the_trace_and_the_focused_flow_is_drawn_completely(stage: Stage) -> None:
    told = ServerFrames()
    stage.page.on("websocket", lambda socket: socket.on("framereceived", told.take))
    stage.page.add_init_script(WITNESS)
    stage.open(held=True)
    stage.control(action="mode", mode="real-time")
    stage.control(action="factor", factor=FACTOR)
    for replicas in (3, 1):
        stage.apply(deployment("web", replicas))
        stage.wait(f"{replicas} Pods are running", lambda replicas=replicas: stage.run_all("web-", replicas))
    stage.pause()
    seen: list[dict[str, Any]] = stage.page.evaluate("() => window.seen")
    trace = trace_of(stage)
    for entry in seen:
        check(entry, trace)
    drawn = {entry["id"] for entry in seen if entry["what"] == "drawn"}
    focused = [e for e in trace["MessageSent"].values() if not e["quiet"] and told.in_focus(e["flow"], e["time_ns"])]
    assert len(focused) > 100
    assert [e for e in focused if e["message"] not in drawn] == []
    for lie in ({"target": "worker-1/kubelet"}, {"id": 10**9}, {"sent_ns": seen[0]["sent_ns"] + 1}, {"what": "lost"}):
        with pytest.raises(AssertionError):
            check({**seen[0], **lie}, trace)


def check(entry: dict[str, Any], trace: dict[str, dict[int, dict[str, Any]]]) -> None:
    """A drawn message matches the one that was sent, and is not shown as arrived too early."""
    sent = trace["MessageSent"].get(entry["id"])
    assert sent is not None, f"drawn, but never sent: {entry}"
    for field, traced in (("event", "id"), ("flow", "flow"), ("source", "source"), ("target", "target"),
                          ("protocol", "protocol"), ("kind", "kind"), ("sent_ns", "time_ns"),
                          ("arrives_ns", "arrives_ns")):
        assert entry[field] == sent[traced], (field, entry, sent)
    assert entry["ns"] >= sent["time_ns"], "drawn before it was sent"
    if entry["what"] == "arrived":
        assert entry["id"] in trace["MessageReceived"], f"it never arrived: {entry}"
        assert entry["ns"] >= trace["MessageReceived"][entry["id"]]["time_ns"] - 1, entry
    elif entry["what"] == "lost":
        assert entry["id"] in trace["MessageDropped"], f"it was not lost: {entry}"

