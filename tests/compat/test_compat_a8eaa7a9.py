"""The baseline, the run and the data folder in `a8eaa7a9` give what their README states."""

import json
import tarfile
from contextlib import closing
from pathlib import Path

import pytest
from live_server import LiveServer
from waiting import until

from orrery.cli.application import run as orrery
from orrery.kernel import SECOND

pytestmark = pytest.mark.integration

SAMPLES = Path(__file__).with_name("a8eaa7a9")


@pytest.mark.parametrize("has_new_workload", [False, True])
def test_the_baseline_knows_its_finding_in_a_moved_file_but_not_a_new_one(has_new_workload, tmp_path):
    known = (SAMPLES / "app.yaml").read_text(encoding="utf-8")
    new = known.replace("search", "other") if has_new_workload else "# The lines have moved."
    (tmp_path / "renamed.yaml").write_text(f"{new}\n---\n{known}")
    options = ["--quick", "--fixes", "0", "--fail-on", "one-replica", "--baseline", str(SAMPLES / "baseline.json")]
    assert orrery(["check", str(tmp_path / "renamed.yaml"), *options]) == int(has_new_workload)


def assert_clicks_took_effect(server, branch, *, has_placements):
    def found(resource, namespace, name, branch=branch):
        query = f"branch={branch}&resource={resource}&namespace={namespace}&name={name}"
        return server.get(f"/api/object?{query}")[1]["object"]

    def restarts_after(seconds, branch):
        for _ in range(seconds // 10):
            server.move_clock(branch, virtual_s=10)
        return found("pods", "default", "hello", branch)["status"]["containerStatuses"][0]["restartCount"]

    until(lambda: server.get(f"/api/objects?branch={branch}")[0] == 200)
    server.move_clock(branch, virtual_s=10)
    assert found("deployments", "shop", "cart")["spec"]["template"]["spec"]["containers"][0]["image"].endswith(":1.1")
    assert found("nodes", "", "worker-5")["metadata"]["labels"]["topology.kubernetes.io/zone"] == "zone-b"
    marks = server.get(f"/api/marks?branch={branch}")[1]
    assert any(mark["kind"] == "fault" and "worker-2" in json.dumps(mark) for mark in marks)

    if not has_placements:  # hello may be on worker-2, so its crash loop is watched in a branch from before that crash
        branch = server.post(f"/api/fork?branch={branch}", {"t_ns": 14 * SECOND})[1]["id"]
        until(lambda: server.get(f"/api/objects?branch={branch}")[0] == 200)
    assert restarts_after(10, branch) < restarts_after(60, branch)


def test_the_killed_run_continues_and_its_file_opens(tmp_path):
    assert orrery(["replay", str(SAMPLES / "clicks-run.json")]) == 0
    with tarfile.open(SAMPLES / "data.tar.gz") as archive:
        archive.extractall(tmp_path)
    with closing(LiveServer(tmp_path, "--demo", f"--data={tmp_path / 'data'}")) as server:
        assert_clicks_took_effect(server, "main", has_placements=True)
        _, opened = server.post("/api/open", {"text": (SAMPLES / "clicks-run.json").read_text(encoding="utf-8")})
        assert_clicks_took_effect(server, opened["id"], has_placements=False)
