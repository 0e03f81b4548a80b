"""Branches, tested over HTTP: recordings, forks, and runs as links and files."""

import asyncio
import base64
import json
import ssl
import urllib.error
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.request import Request

import pytest
import websockets
import yaml
from live_server import LiveServer
from waiting import HANG_S, until

pytestmark = pytest.mark.integration

SECOND = 1_000_000_000


def _snapshot(server: LiveServer, branch: str) -> dict[str, Any]:
    async def look() -> Any:
        async with websockets.connect(f"ws://127.0.0.1:{server.port}/ws", max_size=None) as socket:
            await socket.send(json.dumps({"type": "hello", "run": None, "seq": None, "branch": branch}))
            return json.loads(await socket.recv())

    snapshot: dict[str, Any] = asyncio.run(look())
    return snapshot


def _made(server: LiveServer, branch: dict[str, Any]) -> dict[str, Any]:
    def is_made(view: dict[str, Any]) -> bool:
        return view["id"] == branch["id"] and view["state"] != "making"

    return until(lambda: next(filter(is_made, server.get("/api/branches")[1]), None), f"{branch} is created")


def _names(snapshot: dict[str, Any], kind: str) -> set[str]:
    return {record["name"] for record in snapshot["records"] if record["type"] == kind}


def test_an_action_in_the_past_creates_a_branch_and_clients_stay_on_theirs(server: LiveServer) -> None:
    server.real_time(20)
    before = _snapshot(server, "main")
    text = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "later", "namespace": "default"}})
    assert server.post("/api/apply", {"text": text})[0] == 200
    status, branch = server.post("/api/fork?branch=main", {"t_ns": before["now_ns"], "name": "what if"})
    assert status == 200 and branch["parent"] == "main"
    view = _made(server, branch)
    assert view["state"] == "ready" and view["name"] == "what if" and view["clients"] is False
    fork = _snapshot(server, branch["id"])
    assert fork["run"]["branch"] == branch["id"] and fork["now_ns"] == before["now_ns"] and fork["pace"]["paused"]
    assert fork["run"]["horizon_ns"] == before["run"]["horizon_ns"]
    assert "later" not in _names(fork, "object") and "later" in _names(_snapshot(server, "main"), "object")

    assert server.post(f"/api/fault?branch={branch['id']}", {"fault": "crash-host", "host": "worker-1"})[0] == 200
    states = {
        name: {r["name"]: r["up"] for r in _snapshot(server, name)["records"] if r["type"] == "host"}
        for name in ("main", branch["id"])
    }
    assert states["main"]["worker-1"] is True and states[branch["id"]]["worker-1"] is False

    assert server.post("/api/branch", {"id": branch["id"], "action": "close"})[0] == 200
    assert server.post(f"/api/control?branch={branch['id']}", {"action": "pause"})[0] == 404


def test_the_recording_can_be_read_chapter_by_chapter(server: LiveServer) -> None:
    _, index = server.get("/api/recording")
    assert index["chapters"][0]["from_ns"] <= index["now_ns"]
    _, chapter = server.get(f"/api/recording/{index['chapters'][0]['number']}")
    assert chapter["snapshot"]["type"] == "snapshot" and all(b["type"] == "batch" for b in chapter["batches"])
    assert server.get("/api/recording/999")[0] == 404


def test_a_run_opened_from_its_link_or_file_has_the_same_digest(server: LiveServer, tmp_path: Path) -> None:
    server.post("/api/fault", {"fault": "heal-all"})
    server.post("/api/control", {"action": "pause"})
    _, link = server.get("/api/run")
    assert link["code"] and link["inputs"] > 0
    status, branch = server.post("/api/open", {"text": link["code"]})
    assert status == 200 and branch["parent"] is None
    view = _made(server, branch)
    assert (view["state"], view["same"]) == ("ready", True)
    assert view["now_ns"] == link["now_ns"] and link["digest"].startswith(view["digest"])

    _, document = server.get("/api/run/file")
    file = tmp_path / "run.json"
    file.write_text(json.dumps(document))
    done = server.cli("replay", str(file))
    assert done.returncode == 0, done.stderr
    told = json.loads(done.stdout.splitlines()[-1])
    assert told["same"] is True and told["sha256"] == link["digest"]
    file.write_text(json.dumps({**document, "digest": "0" * 64}))
    assert server.cli("replay", str(file)).returncode == 1
    server.post("/api/control", {"action": "play"})


def test_an_invalid_fork_or_run_is_rejected_in_one_sentence(server: LiveServer) -> None:
    for path, body, word in (
        ("/api/fork", {"t_ns": 0}, "before its parent's run begins"),
        ("/api/fork", {"t_ns": 1 << 60}, "parent has not reached"),
        ("/api/open", {"text": "nonsense!"}, "valid run link"),
        ("/api/open", {"text": "{}"}, "seed"),
        ("/api/branch", {"id": "main", "action": "close"}, "main branch cannot be closed"),
    ):
        status, answer = server.post(path, body)
        assert status == 422 and word in answer["error"]["message"], (path, answer)
    assert server.post("/api/branch", {"id": "b99", "action": "rename", "name": "x"})[0] == 404
    assert server.post("/api/fork?branch=b99", {"t_ns": 1})[0] == 404


def _api(server: LiveServer, branch: str) -> Callable[[str, Any], tuple[int, Any]]:
    """The API server of a branch, as its kubeconfig describes it."""
    config = yaml.safe_load(server.cli("kubeconfig", "--port", str(server.port), "--branch", branch).stdout)
    context = ssl.create_default_context(cadata=base64.b64decode(
        config["clusters"][0]["cluster"]["certificate-authority-data"]
    ).decode())
    address, token = config["clusters"][0]["cluster"]["server"], config["users"][0]["user"]["token"]

    def ask(path: str, body: Any = None) -> tuple[int, Any]:
        headers = {"authorization": f"Bearer {token}", "content-type": "application/json"}
        data = None if body is None else json.dumps(body).encode()
        try:
            request = Request(address + path, data, headers)
            with urllib.request.urlopen(request, context=context, timeout=HANG_S) as answer:
                return answer.status, json.loads(answer.read())
        except urllib.error.HTTPError as error:
            return error.code, json.loads(error.read())

    ask.address, ask.token = address, token  # type: ignore[attr-defined]
    return ask


def test_real_clients_of_two_branches_do_not_meet(server: LiveServer) -> None:
    server.post("/api/control", {"action": "play"})
    _, branch = server.post("/api/fork", {"t_ns": _snapshot(server, "main")["now_ns"], "name": "mine"})
    assert _made(server, branch)["state"] == "ready"
    server.post(f"/api/control?branch={branch['id']}", {"action": "play"})
    main, mine = _api(server, ""), _api(server, branch["id"])
    maps = "/api/v1/namespaces/default/configmaps"
    made = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "only-mine"}}
    assert mine(maps, made)[0] == 201
    assert mine(f"{maps}/only-mine", None)[0] == 200 and main(f"{maps}/only-mine", None)[0] == 404
    request = Request(main.address + maps, headers={"authorization": f"Bearer {mine.token}"})  # type: ignore[attr-defined]
    with pytest.raises(urllib.error.HTTPError, match="401"):  # a branch's token is valid only there
        urllib.request.urlopen(request, context=ssl._create_unverified_context(), timeout=HANG_S)
    assert server.post("/api/branch", {"id": branch["id"], "action": "close"})[0] == 200
    assert mine(maps, None)[0] == 404


def test_a_scene_that_needs_another_cluster_opens_in_its_own_branch(server: LiveServer) -> None:
    for left in server.get("/api/branches")[1][1:]:
        server.post("/api/branch", {"id": left["id"], "action": "close"})
    before = _snapshot(server, "main")["run"]
    status, branch = server.post("/api/scene", {"id": "four-members", "name": "Why not four?"})
    assert status == 200 and (branch["name"], branch["state"]) == ("Why not four?", "ready") and branch["id"] != "main"
    assert {"etcd1", "etcd4"} <= _names(_snapshot(server, branch["id"]), "host")
    assert _snapshot(server, "main")["run"]["id"] == before["id"], "the main branch continues"
    _, again = server.post("/api/scene", {"id": "four-members", "name": "once more"})
    ids = [each["id"] for each in server.get("/api/branches")[1]]
    assert again["id"] in ids and branch["id"] not in ids, "it starts again and replaces the old branch"
    server.post("/api/apply", {"text": "{apiVersion: v1, kind: ConfigMap, metadata: {name: mine, namespace: default}}"})
    _, beside = server.post("/api/scene", {"id": "one-door", "presented": True})
    assert beside["name"] == "first-deployment", "the id of a merged scene keeps working"
    assert beside["id"] not in ("main", again["id"]), "scenes do not play in a branch that the user has changed"
    assert server.post(f"/api/scene/next?branch={beside['id']}", {})[0] == 200
    assert server.post(f"/api/scene/stop?branch={beside['id']}", {})[0] == 200
    _, next_one = server.post(f"/api/scene?branch={beside['id']}", {"id": "who-may", "name": "Who may do what"})
    assert next_one["id"] == beside["id"], "the next scene plays in the same branch"
    assert next_one["name"] == "Who may do what", "and the branch gets its name"
    for opened in (again, beside):
        assert server.post("/api/branch", {"id": opened["id"], "action": "close"})[0] == 200
