"""A replay, which a restart and a branch both are, brings back the running actions of the menus."""

import json

import pytest
from own_applications import budget, workload

from orrery.cluster import parse
from orrery.kernel import DEFAULT_EPOCH_S, SECOND
from orrery.runner.api import ROUTES
from orrery.runner.process.live_run import LiveRun

pytestmark = pytest.mark.integration

SMALL = parse("apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n")
INTERRUPTED = 130


def ask(run, method, path, **body):
    replies = []
    ROUTES.answer(run, method, path, "", json.dumps(body).encode(), replies.append)
    assert replies[0].status < 300, replies[0].body
    return json.loads(replies[0].body or "null")


def test_replayed_actions_can_be_followed_stopped_and_undone():
    first, again = (LiveRun(1, SMALL, epoch_s=DEFAULT_EPOCH_S) for _ in range(2))
    first.pace.mode = again.pace.mode = "fastest"  # the cinematic pace would stop the kernel at each step
    first.actions.apply([workload("web"), budget("web", minAvailable=1)])
    first.kernel.run_for(10 * SECOND)
    stopped, undone = (ask(first, "POST", "/action", action="drain", of="host/worker-1")["number"] for _ in range(2))
    first.kernel.run_for(10 * SECOND)
    again.kernel.inbox.replay(first.kernel.inbox.inputs, until_ns=first.kernel.now_ns)

    def statuses():
        again.kernel.run_for(SECOND)
        return [ask(again, "GET", f"/action/{number}")["status"] for number in (stopped, undone)]

    progress = ask(again, "GET", f"/action/{stopped}")
    assert progress == ask(first, "GET", f"/action/{stopped}")
    assert "disruption budget" in progress["output"], progress
    ask(again, "POST", f"/action/{stopped}/stop")
    assert statuses() == [INTERRUPTED, None]
    ask(again, "POST", "/action", action="uncordon", of="host/worker-1")
    assert statuses() == [INTERRUPTED, INTERRUPTED]
