"""Runs saved by earlier releases can still be opened, and then behave like any other run.

`every_input.json` has an input of every kind and its own configuration; `real-clients.json` has requests of kubectl and
etcdctl.
"""

import json
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from orrery.cli.commands import replay
from orrery.cluster import default_config
from orrery.kernel import DEFAULT_EPOCH_S, Input, Kernel, Network
from orrery.run.documents import ReplayResult, RunDocument, difference, document_of, read_run, to_text
from orrery.runner.process.live_run import LiveRun, boot
from orrery.runner.storage.run_folder import RunFolder

pytestmark = pytest.mark.integration

HERE = Path(__file__).parent
SAMPLES = ("default.json", "default.link", "class.json", "real-clients.json", "every_input.json")


@pytest.fixture
def changed(monkeypatch: pytest.MonkeyPatch) -> None:
    """A simulation in which every message takes a little longer than in the release that saved the samples."""
    latency_ns = Network.latency_ns
    monkeypatch.setattr(Network, "latency_ns", lambda self, link: latency_ns(self, link) + 1_000)


def opened(document: RunDocument, folder: Path) -> LiveRun:
    """The run as the page opens it: from its files."""
    files = RunFolder(folder)
    files.create(document)
    kept = files.document()
    assert kept == document
    live_run = boot(kept)
    for _ in live_run.replay(kept.taken(), kept.until_ns, kept.until_steps, sending=False):
        pass
    return live_run


@pytest.mark.parametrize("name", SAMPLES)
def test_a_saved_run_opens_in_a_changed_simulation_and_can_be_shared_again(
    name: str, changed: None, tmp_path: Path
) -> None:
    document = read_run((HERE / name).read_text())
    live_run = opened(document, tmp_path / "first")
    assert live_run.kernel.now_ns == document.until_ns
    assert "another release" in difference(document, ReplayResult.of(live_run.kernel))
    live_run.actions.fault("crash-process", component="lb/load-balancer")
    shared = read_run(to_text(document_of(live_run.kernel, live_run.config)))
    assert [item.kind for item in shared.inputs][: len(document.inputs)] == [item.kind for item in document.inputs]
    again = opened(shared, tmp_path / "again")
    assert difference(shared, ReplayResult.of(again.kernel)) == ""


def test_the_command_warns_that_the_result_may_differ_and_succeeds(changed: None) -> None:
    done = CliRunner().invoke(replay.command, [str(HERE / "default.json")], standalone_mode=False)
    assert done.return_value == 0 and "another release of Orrery (0.1.0)" in done.stderr
    assert json.loads(done.stdout)["same"] is False


def test_inputs_that_are_no_longer_valid_are_skipped_and_the_others_keep_their_times() -> None:
    live_run = LiveRun(3, default_config(), epoch_s=DEFAULT_EPOCH_S)
    begun_ns = live_run.kernel.now_ns
    payloads: list[tuple[str, Any]] = [
        ("fault", {"name": "crash-host", "arguments": {"host": "worker-99"}}),
        ("fault", {"name": "no-such-fault", "arguments": {}}),
        ("fault", {}),
        ("no-such-kind", {}),
        ("terminal-line", {"session": 5, "text": "ls", "columns": 80, "language": "en"}),
        ("fault", {"name": "crash-host", "arguments": {"host": "worker-1"}}),
    ]
    inputs = [Input(n, n, n * 1_000_000, kind, payload) for n, (kind, payload) in enumerate(payloads)]  # in the boot
    inputs.append(Input(9, 1 << 40, begun_ns + 5_000_000_000, "fault", {"name": "heal-all", "arguments": {}}))
    for _ in live_run.replay(inputs, begun_ns + 9_000_000_000, 77):
        pass
    assert live_run.kernel.now_ns == begun_ns + 9_000_000_000 and not live_run.kernel.inbox.exact
    assert [item.time_ns for item in live_run.kernel.inbox.inputs] == [begun_ns] * 5 + [begun_ns + 5_000_000_000]
    assert live_run.kernel.hosts["worker-1"].boots == 2


def test_twenty_thousand_inputs_are_replayed_in_order_at_their_times() -> None:
    kernel = Kernel(1)
    taken: list[int] = []
    kernel.inbox.handle("count", taken.append)
    for number in range(1_000):
        kernel.call_at(number * 1_000_000_000, int)
    kernel.inbox.replay((Input(n, 0, n * 10_000_000, "count", n) for n in range(20_000)), until_ns=1 << 40)
    assert taken == list(range(20_000)) and kernel.steps == 1_000


def test_a_stored_catalogue_keeps_the_users_images_and_hides_no_built_in_one() -> None:
    stored = json.loads((HERE / "68e007bd" / "own-cluster.json").read_text())
    catalogue = stored["config"]["images"]["catalogue"]
    own = {**catalogue[-1], "name": "example.com/job", "entrypoint": [], "cmd": ["work"], "error_percent": 5}
    catalogue.insert(0, own)
    (image,) = read_run(json.dumps(stored)).cluster().images.catalogue
    assert (image.name, image.command, image.ends, image.error_percent) == ("example.com/job", ("work",), True, 5)
    assert {"size", "startup", "shutdown"} <= {*image.keys}
