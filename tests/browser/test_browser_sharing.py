"""The Share dialog and the HTML file of a run that has a person's Secret."""

import base64
import json
import re
import zlib
from pathlib import Path

import pytest
from browser_stage import Stage

from orrery.run.documents import inflated

pytestmark = pytest.mark.integration

SECRET = json.dumps({
    "apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "stringData": {"a": "swordfish"},
})


def saved_data(stage: Stage, folder: Path) -> str:
    """Saves the HTML file, and returns its unpacked data."""
    with stage.page.expect_download() as saved:
        stage.part("share-page").click()
    saved.value.save_as(folder / "saved.html")
    stage.part("saving-close").click()
    lines = re.findall(r'id="data">([^<]*)', (folder / "saved.html").read_text(encoding="utf-8"))[-1].split()
    return "".join(zlib.decompress(base64.b64decode(line)).decode() for line in lines)


def link_of(stage: Stage) -> bytes:
    code = stage.part("share-link").input_value().partition("run=")[2]
    return inflated(code) if code else b""


def test_the_link_and_the_html_file_have_a_secret_only_if_it_is_included(stage: Stage, tmp_path: Path) -> None:
    stage.server.real_time()
    assert stage.server.post("/api/apply", {"text": SECRET})[0] == 200
    stage.control(action="pause")  # each second of the run makes its file take longer to save
    stage.page.goto(f"{stage.server.address}/?lang=en#/stage")
    stage.show_pause()
    stage.part("share").click()
    stage.expect(lambda: re.match("1 Secret value is left out.*same outcome", stage.text("share-secrets").strip()))
    assert b"redacted-1" in link_of(stage) and b"swordfish" not in link_of(stage)
    data = saved_data(stage, tmp_path)
    assert base64.b64encode(b"redacted-1").decode() in data
    assert "swordfish" not in data and base64.b64encode(b"swordfish").decode() not in data
    assert [each["id"] for each in stage.server.get("/api/branches")[1]] == ["main"]

    stage.part("share").click()
    stage.part("share-include").check()
    stage.expect(lambda: b"swordfish" in link_of(stage))
    assert base64.b64encode(b"swordfish").decode() in saved_data(stage, tmp_path)
