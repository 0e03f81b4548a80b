"""The files in `68e007bd` open whole: everything that their README states is there.

Digests are not compared, because a later release may simulate something differently.
"""

import json
import tarfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from live_server import LiveServer
from waiting import until

from orrery.cluster import default_config
from orrery.run.documents import RunDocument, read_run
from orrery.runner.api import ROUTES
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import HttpReply
from orrery.runner.storage.recording_files import chapters_in, last_state
from orrery.server.branches.run_store import RunStore

pytestmark = pytest.mark.integration

SAMPLES = Path(__file__).with_name("68e007bd")
THIRD = "Monday's lecture 월요일"

Get = Callable[[str], Any]  # a path below /api, with its query


def names(get: Get, resource: str, namespace: str = "default") -> set[str]:
    return {row["name"] for row in get(f"/objects?resource={resource}&namespace={namespace}")["rows"]}


def stored(get: Get, resource: str, name: str, namespace: str = "default") -> Any:
    return get(f"/object?resource={resource}&namespace={namespace}&name={name}")["object"]


def check_lecture(get: Get) -> None:
    versions = get("/object/history?resource=deployments&namespace=default&name=web")["versions"]
    first = stored(get, "deployments", f"web&revision={versions[-1]['revision']}")
    assert (first["spec"]["replicas"], stored(get, "deployments", "web")["spec"]["replicas"]) == (3, 5)
    assert len(names(get, "pods")) == 5
    assert stored(get, "configmaps", "monday")["data"] == {"a": "월요일"}
    assert any(mark["kind"] == "fault" and "worker-4" in json.dumps(mark) for mark in get("/marks"))


def check_own_cluster(get: Get) -> None:
    assert names(get, "nodes", "") == {"cp-1", "worker-1", "worker-2"}
    node = stored(get, "nodes", "worker-1", "")["spec"]
    assert node["providerID"] and len(node["podCIDRs"]) == 2
    assert stored(get, "deployments", "shop")["status"]["replicas"] == 2 == len(names(get, "pods"))
    service = stored(get, "services", "shop")
    assert service["spec"]["type"] == "LoadBalancer" and service["status"]["loadBalancer"]["ingress"]
    widget = stored(get, "widgets.example.com", "one")
    assert widget.get("spec", widget)["size"] == 3
    assert "composed" in names(get, "configmaps")


def check_main(get: Get) -> None:
    assert stored(get, "deployments", "api")["spec"]["replicas"] == 2 == len(names(get, "pods"))
    assert names(get, "configmaps") - {"kube-root-ca.crt"} == {"shared", "only-main"}


def check_what_if(get: Get) -> None:
    assert names(get, "configmaps") - {"kube-root-ca.crt"} == {"shared", "only-branch"}


def replayed(document: RunDocument) -> Get:
    run = LiveRun(document.seed, document.cluster(), epoch_s=document.epoch_s)
    for _ in run.replay(document.taken(), document.until_ns, document.until_steps, sending=False):
        pass
    assert (document.seed, run.kernel.now_ns) == (7, document.until_ns)

    def get(address: str) -> Any:
        path, _, query = address.partition("?")
        replies: list[HttpReply] = []
        ROUTES.answer(run, "GET", path, query, b"", replies.append)
        assert replies[0].status == 200, replies[0].body
        return json.loads(replies[0].body)

    return get


def sample(name: str) -> RunDocument:
    return read_run((SAMPLES / name).read_text(encoding="utf-8"))


@pytest.fixture
def data(tmp_path: Path) -> Path:
    with tarfile.open(SAMPLES / "data.tar.gz") as archive:
        for member in archive:
            content = archive.extractfile(member)
            if content is not None:
                (tmp_path / member.name).parent.mkdir(parents=True, exist_ok=True)
                (tmp_path / member.name).write_bytes(content.read())
    return tmp_path / "data"


def test_the_lecture_as_a_file_and_as_a_link() -> None:
    document = sample("lecture.json")
    assert sample("lecture.link") == document.model_copy(update={"name": ""}) and document.config is None
    check_lecture(replayed(document))


def test_a_run_with_its_own_cluster() -> None:
    document = sample("own-cluster.json")
    assert (document.cluster().network_plugin, document.cluster().proxy.mode) == ("flannel", "ipvs")
    check_own_cluster(replayed(document))


def test_the_data_folder_of_a_crashed_server(data: Path) -> None:
    store = RunStore(data)
    left = store.left_by_crash(7, default_config(), "127.0.0.1:8000")
    assert left is not None and [branch.name for branch in left.branches] == ["main", "what if"]
    (named,) = (run for run in store.list({}).runs if run.named)
    main, what_if, third = (store.take(run) for run in (*(branch.run for branch in left.branches), named.id))
    document = third.document()  # its placements come from its recording
    assert document == sample("lecture.json").model_copy(update={"name": THIRD, "placements": document.placements})
    for folder in (main, what_if, third):
        position, state = folder.position(), last_state(folder.recording)
        assert folder.damage == "" and position is not None and position.paused
        assert state is not None and state["now_ns"] == position.now_ns
        assert all(json.loads(chapter.text())["batches"] for chapter in chapters_in(folder.recording))
    check_main(replayed(main.document()))
    check_what_if(replayed(what_if.document()))


def opened(server: LiveServer, branch: str) -> Get:
    """Waits for a branch, and reads its whole recording."""

    def get(address: str) -> Any:
        status, answer = server.get(f"/api{address}{'&' if '?' in address else '?'}branch={branch}")
        assert status == 200, answer
        return answer

    until(lambda: server.get(f"/api/info?branch={branch}")[0] == 200)
    chapters = get("/recording")["chapters"]
    assert len(chapters) > 1 and all(get(f"/recording/{each['number']}")["snapshot"]["records"] for each in chapters)
    return get


def test_a_server_continues_the_data_folder_and_opens_the_files(data: Path, tmp_path: Path) -> None:
    server = LiveServer(tmp_path, "--data", str(data))
    try:
        check_main(opened(server, "main"))
        assert server.post("/api/control", {"action": "focus"})[1]["paused"]
        (what_if,) = (view for view in server.get("/api/branches")[1] if view["name"] == "what if")
        check_what_if(opened(server, what_if["id"]))
        (third,) = (run for run in server.get("/api/runs")[1]["runs"] if run["name"] == THIRD)
        runs = server.post("/api/runs", {"action": "open", "id": third["id"]})[1]["runs"]
        assert not any(run["damaged"] for run in runs)
        check_lecture(opened(server, next(run["branch"] for run in runs if run["name"] == THIRD)))
        for name, check in (("lecture.link", check_lecture), ("own-cluster.json", check_own_cluster)):
            check(opened(server, server.post("/api/open", {"text": (SAMPLES / name).read_text()})[1]["id"]))
    finally:
        server.close()
