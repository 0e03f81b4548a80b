"""Runs that an earlier release has kept in its data folder can be shown and continued.

`data-1` is the folder of a server that was killed. A Pod had been created, and then its node had crashed.
"""

import asyncio
import json
import shutil
from pathlib import Path

from orrery.runner.storage.recording_files import last_state
from orrery.server.branches.feed import RecordedFeed
from orrery.server.branches.run_store import RunStore


def test_a_killed_server_of_an_earlier_release_is_continued(tmp_path: Path) -> None:
    shutil.copytree(Path(__file__).with_name("data-1"), tmp_path / "data")
    store = RunStore(tmp_path / "data")
    (view,) = store.list({}).runs
    assert (view.name, view.named, view.cluster, view.seed, view.actions) == ("Monday", True, "classroom", 5, 2)
    assert "may behave differently" in str(view.message)
    folder = store.take(view.id)
    document = folder.document()
    assert [item.kind for item in document.inputs] == ["apply", "fault"] and document.until_ns == view.now_ns
    left = store.left_by_crash(5, document.cluster(), "")
    assert left is not None and left.branches[0].run == view.id

    state = last_state(folder.recording)
    assert state is not None
    snapshot = json.loads(asyncio.run(RecordedFeed(state, "main").snapshot()).text)
    records = {record["id"]: record for record in snapshot["records"]}
    assert snapshot["pace"]["paused"] and records["host/worker-1"]["up"] is False
    assert any(record["type"] == "pod" and record["name"] == "a" for record in records.values())
