"""A stored run puts its Pods on the same nodes in a release that would choose others."""

import json
import tarfile
from contextlib import closing
from pathlib import Path

import pytest
from live_server import LiveServer
from other_release import add_a_random_draw, shift_the_timing
from terminal_client import TerminalClient
from waiting import until

from orrery.cluster import parse
from orrery.kernel import SECOND
from orrery.kernel.choices import Choice
from orrery.machinery.resources import PODS
from orrery.run.documents import ReplayResult, difference, document_of, read_run, to_text
from orrery.run.placements import RunPlacements
from orrery.run.simulation import Simulation
from orrery.runner.process.live_run import boot
from orrery.runner.storage.run_folder import RunFolder
from orrery.scheduler import engine_choice
from orrery.scheduler.restoring import family_of

pytestmark = pytest.mark.integration

HERE = Path(__file__).parent
CLUSTER = parse("{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 5}")
EARLIER = "0.9.0+000000000000"


def nodes(run):
    """Returns each Pod's family and node."""
    pods = run.projections.objects.all_of(PODS)
    return sorted((family_of(each.namespace, each.name), each.document["spec"].get("nodeName")) for each in pods)


def decisions(run):
    run.store.drain()
    return [each for each in run.store.records.values() if each.type == "decision"]


def replayed(document):
    run = boot(document)
    for _ in run.replay(document.taken(), document.until_ns, document.until_steps or None, sending=False):
        pass
    return run


def saved_by(run, **changes):
    return read_run(to_text(document_of(run.kernel, run.config))).model_copy(update=changes)


@pytest.fixture(scope="module")
def first():
    run = Simulation(7, CLUSTER)
    terminal = TerminalClient(run)
    terminal.run("kubectl run hello --image=nginx; kubectl create deploy web --image=nginx:1.27 --replicas=2")
    terminal.run("kubectl rollout status deploy web; kubectl set image deploy web nginx=nginx:1.28")
    terminal.run("kubectl rollout status deploy web; kubectl delete pod hello; kubectl run hello --image=nginx")
    terminal.wait(2)
    return run


@pytest.fixture
def stored(first, monkeypatch):
    """The run's file, in a later release."""
    add_a_random_draw(monkeypatch)
    shift_the_timing(monkeypatch)
    return saved_by(first, version=EARLIER)


def test_a_file_without_placements_gets_other_nodes_and_says_so(first, stored):
    run = replayed(stored.model_copy(update={"placements": RunPlacements()}))
    assert nodes(run) != nodes(first)
    assert "does not record where its Pods were placed" in difference(stored, ReplayResult.of(run.kernel))


@pytest.mark.parametrize("least_nodes_for_columns", [engine_choice.MIN_NODES, 1])
def test_another_release_restores_the_placements_and_marks_them(first, stored, least_nodes_for_columns, monkeypatch):
    monkeypatch.setattr("orrery.scheduler.component.MIN_NODES", least_nodes_for_columns)
    run = replayed(stored)
    assert nodes(run) == nodes(first)
    restored = [each for each in decisions(run) if each.recorded]
    assert restored and all(each.recorded == each.selected and not each.tied for each in restored)
    assert any(mark.args.get("restored") for mark in run.store.marks)
    assert "All its recorded Pod placements were restored" in difference(stored, ReplayResult.of(run.kernel))


def test_a_restored_run_replays_exactly_and_passes_its_placements_on(first, stored):
    run = replayed(stored)
    TerminalClient(run).run("kubectl scale deploy web --replicas=4; kubectl rollout status deploy web")
    assert replayed(saved_by(run)).kernel.trace.digest() == run.kernel.trace.digest()
    assert len(saved_by(run).placements.made) == len(stored.placements.made) + 2


def test_a_release_that_decides_the_same_keeps_the_digest(first):
    assert replayed(saved_by(first, version=EARLIER)).kernel.trace.digest() == first.kernel.trace.digest()


def test_the_release_that_saved_a_run_ignores_edited_placements(first):
    edited = RunPlacements(made=tuple(each._replace(value="worker-5") for each in first.kernel.choices.made))
    assert replayed(saved_by(first, placements=edited)).kernel.trace.digest() == first.kernel.trace.digest()


@pytest.mark.parametrize("node", ["cp-1", "worker-9"])
def test_a_node_that_the_filters_refuse_is_not_restored_and_is_named(stored, node):
    made = stored.placements.made
    made = tuple(each._replace(value=node) if each.family == "default/hello" else each for each in made)
    run = replayed(stored.model_copy(update={"placements": RunPlacements(made=made)}))
    hello = [each for each in decisions(run) if each.pod == "default/hello"][-1]
    assert hello.recorded == node and hello.selected.startswith("worker-") and hello.selected != node
    sentence = difference(stored, ReplayResult.of(run.kernel))
    assert "2 of its placements could not be restored" in sentence
    assert f"the Pod default/hello, which went to {node}" in sentence


@pytest.mark.parametrize("is_fork", [False, True])
def test_the_scheduler_decides_freely_after_the_recorded_end_or_a_fork(stored, is_fork):
    late = Choice("default/late", "cp-1", stored.until_ns // SECOND)
    stored = stored.model_copy(update={"placements": RunPlacements(made=(*stored.placements.made, late))})
    if is_fork:
        stored = saved_by(replayed(stored)).until(stored.until_ns - 2 * SECOND)
    run = replayed(stored)
    terminal = TerminalClient(run)
    terminal.run("kubectl run late --image=nginx")
    terminal.wait(0.5)
    assert [each.recorded for each in decisions(run) if each.pod == "default/late"] == [""]


@pytest.mark.parametrize("release", ["68e007bd", "30ceabfc", "a8eaa7a9"])
def test_older_data_folders_have_their_placements_in_the_recording(release, tmp_path):
    with tarfile.open(HERE / release / "data.tar.gz") as archive:
        archive.extractall(tmp_path)
    for path in sorted(tmp_path.glob("data/runs/*")):
        document = RunFolder(path).document()
        assert any(each.family == "kube-system/coredns-*" for each in document.placements.made)
        assert replayed(document).kernel.choices.not_restored() == []


def test_a_resumed_folder_keeps_its_placements_through_a_branch_and_another_restart(tmp_path):
    def opened(server, branch):
        until(lambda: server.get(f"/api/objects?branch={branch}")[0] == 200)
        pod = server.get(f"/api/object?branch={branch}&resource=pods&namespace=default&name=hello")[1]["object"]
        view = next(each for each in server.get("/api/branches")[1] if each["id"] == branch)
        return pod["spec"]["nodeName"], view

    with tarfile.open(HERE / "a8eaa7a9" / "data.tar.gz") as archive:
        archive.extractall(tmp_path)
    (folder,) = map(RunFolder, tmp_path.glob("data/runs/*"))
    (recorded,) = (each.value for each in folder.placements().made if each.family == "default/hello")
    assert recorded != "worker-2"
    arguments = ("--demo", f"--data={tmp_path / 'data'}")
    with closing(LiveServer(tmp_path, *arguments)) as server:
        node, view = opened(server, "main")
        assert node == recorded and "placements were restored" in json.dumps(view["message"])
        branch = server.post("/api/fork?branch=main", {"t_ns": 13 * SECOND})[1]["id"]
        assert opened(server, branch)[0] == recorded
        server.move_clock("main", virtual_s=1)
        until(lambda: folder.position().now_ns > 16.5 * SECOND)
        server.process.kill()
    with closing(LiveServer(tmp_path, *arguments, earlier=server)) as server:
        node, view = opened(server, "main")
        assert node == recorded and view["same"] is True
        assert opened(server, branch)[0] == recorded
