"""The answers that the page gets."""

import json
import subprocess
import sys

import pytest
from manual import ROOT, blocks_of
from own_applications import text_of

from orrery.bench.check_inputs import large_dump
from orrery.check.copiers import LocalCopier
from orrery.check.input.files import cluster_dumps, file_types
from orrery.check.page_requests import answer_check


def answer(**request):
    lines = []
    answer_check(json.dumps({"name": "app", "files": [], **request}), LocalCopier(2), 0, lines.append)
    return json.loads(lines[-1])


@pytest.mark.integration
def test_a_fix_changes_the_running_pods_of_a_dump():
    files = [{"name": "dump.yaml", "text": text_of(*large_dump(3, 1)), "is_found": False}]
    first = answer(files=files)["findings"][0]
    after = answer(files=files, applied=[first["fix"]["apply"]])
    assert first["cause"] == "one-replica" and "one-replica" not in [each["cause"] for each in after["findings"]]
    assert after["rows"][0]["cells"][0]["effect"]["state"] == "partly"


@pytest.mark.integration
def test_the_demo_shop_is_the_example_and_its_sentences_have_both_languages():
    report = answer(is_example=True)
    first = report["findings"][0]
    assert (first["cause"], first["subject"]) == ("one-replica", "shop/Deployment/cart")
    texts = [first["sentence"], *(step["text"] for step in first["story"]), *report["assumptions"]]
    assert all(text["en"] != text["ko"] for text in texts)


@pytest.mark.parametrize(("asked", "said"), [
    ({}, "nothing to check"), ({"files": "none"}, "not a valid check request"),
    ({"applied": [{"patches": [{"kind": 1}], "running": [], "nodes_like": []}]}, "a fix needs apiVersion"),
])
def test_a_wrong_request_gets_one_sentence(asked, said):
    last = answer(**asked)
    assert last["type"] == "error" and said in json.dumps(last["text"])


def test_an_error_of_our_own_is_one_sentence(monkeypatch):
    monkeypatch.setattr("orrery.check.page_requests.prepare", lambda *_, **__: {}["a bug"])
    last = answer()
    assert last["type"] == "error" and "KeyError('a bug')" in last["text"]["en"]


@pytest.mark.integration
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux keeps this limit")
def test_a_check_of_a_server_has_a_limit_of_memory():
    file = {"name": "a.json", "text": f"[{'[],' * 4_000_000}[]]", "is_found": False}
    request = json.dumps({"name": "app", "files": [file]})
    command = [sys.executable, "-m", "orrery.runner.process.check_process", str(200 << 20)]
    done = subprocess.run(command, input=request, capture_output=True, text=True, check=False)
    assert "needs more memory" in done.stdout and done.stderr == ""


def test_the_page_and_the_command_leave_out_the_same_files():
    page = (ROOT / "frontend/src/views/check/files.ts").read_text()
    shared = vars(file_types) | vars(cluster_dumps)
    for name in ("TOOL_FOLDER", "ALWAYS_READ", "MAYBE_READ", "KUBERNETES_HINT", "DUMP_EVENTS", "BUNDLE_HISTORY"):
        assert f"{name} = /{shared[name].pattern}/" in page
    for name in ("MOST_FILES", "MOST_PATHS", "HEAD_BYTES"):
        assert f"{name} = {shared[name]:_};" in page


def test_the_page_and_the_guide_export_the_same_kinds():
    (line,) = (each for each in blocks_of(ROOT / "docs/workloads/check.md", "sh") if each.startswith("kubectl get"))
    assert f"'{line.strip()}'" in (ROOT / "frontend/src/views/check/DropZone.svelte").read_text()
