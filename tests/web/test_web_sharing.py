"""Links and run files leave out the values of Secrets, unless the person who supplied them includes them."""

import json
from pathlib import Path

import pytest
from live_server import SMALL_CLUSTER
from waiting import until

import classroom
from orrery.run.documents import inflated

SECRET = json.dumps({
    "apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "stringData": {"a": "swordfish"},
})


@pytest.mark.integration
def test_a_shared_run_has_its_secret_only_if_its_owner_includes_it(tmp_path: Path) -> None:
    server = classroom.start(tmp_path, SMALL_CLUSTER)
    try:
        presenter, viewer = classroom.Member(server, presents=True).http, classroom.Member(server).http
        assert presenter.get("/api/run/outcome").json() == {"outcome": "same"}
        presenter.post("/api/control", json={"action": "mode", "mode": "real-time"}).raise_for_status()
        presenter.post("/api/apply", json={"text": SECRET}).raise_for_status()
        presenter.post("/api/control", json={"action": "pause"}).raise_for_status()

        link, file = viewer.get("/api/run").json(), viewer.get("/api/run/file").text
        assert (link["secret_values"], link["digest"]) == (1, "")
        for text in (inflated(link["code"]).decode(), file):
            assert "swordfish" not in text and "redacted-1" in text
        assert viewer.get("/api/run/outcome").json() == {"outcome": "same"}

        for path in ("/api/run", "/api/run/file"):
            assert viewer.get(f"{path}?secrets=include").status_code == 403
        whole = presenter.get("/api/run?secrets=include").json()
        assert b"swordfish" in inflated(whole["code"]) and whole["digest"]
        assert "swordfish" in presenter.get("/api/run/file?secrets=include").text

        opened = presenter.post("/api/open", json={"text": link["code"]}).json()["id"]
        branch = until(lambda: [
            each for each in presenter.get("/api/branches").json() if each["id"] == opened and each["state"] != "making"
        ])[0]
        assert branch["state"] == "ready" and not branch["message"] and branch["same"] is not False
        shown = presenter.get(f"/api/object?branch={opened}&resource=secrets&namespace=default&name=db").text
        assert "redacted-1" in shown and presenter.get(f"/api/run?branch={opened}").json()["secret_values"] == 0
    finally:
        server.close()
