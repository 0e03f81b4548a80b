"""`orrery check` as people and CI systems call it."""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from xml.etree import ElementTree

import command_lines
import pytest
from forked_orrery import AS_USERS_DO, run_orrery
from live_server import LiveServer
from manual import ROOT, blocks_of
from own_applications import budget, service, sound, spread, text_of, workload
from programs import lacks

from orrery.cli.application import run
from orrery.cli.own_files import read_application

CART = text_of(workload("cart"), service("cart"))
REPLICAS_LINE = CART.splitlines().index("  replicas: 1") + 1


def orrery_check(*arguments, text="", folder=ROOT):
    return run_orrery("check", *arguments, text=text, cwd=folder)


def check_in_new_python(*arguments, text, hash_seed):
    return subprocess.run(
        [sys.executable, *AS_USERS_DO, "check", *arguments], input=text, capture_output=True, text=True, check=False,
        env=os.environ | {"PYTHONHASHSEED": hash_seed},
    )


@pytest.mark.integration
def test_the_guide_shows_real_output():
    guide = ROOT / "docs/workloads/check.md"
    (shown,), command = blocks_of(guide, "output"), blocks_of(guide, "sh")[0]
    printed = iter(orrery_check(*shlex.split(command)[2:]).stdout.splitlines())
    assert [line for line in shown.splitlines() if line not in ("", "...") and line not in printed] == []


@pytest.mark.integration
def test_the_same_input_gives_the_same_report_and_exit_code_1():
    one, other = (check_in_new_python("-", "--quick", "-o", "json", "--jobs", n, text=CART, hash_seed=n) for n in "12")
    assert one.stdout == other.stdout and one.returncode == 1
    (finding,) = json.loads(one.stdout)["findings"]
    assert (finding["cause"], finding["file"], finding["line"]) == ("one-replica", "stdin", REPLICAS_LINE)


@pytest.mark.integration
def test_a_warning_counts_only_if_it_is_chosen():
    text = text_of(
        workload("web", 2, container={"lifecycle": None}, pod=spread("web")), service("web"),
        budget("web", maxUnavailable=1),
    )
    usual = orrery_check("-", "--quick", text=text)
    assert usual.returncode == 0 and "1 warning" in usual.stdout
    strict = orrery_check("-", "--quick", "--fail-on", "warning", "-o", "junit", text=text)
    cases = [*ElementTree.fromstring(strict.stdout).iter("testcase")]
    assert strict.returncode == 1 and sum(each.find("failure") is not None for each in cases) == 1
    assert len({(each.get("classname"), each.get("name")) for each in cases}) == len(cases)


@pytest.mark.integration
def test_the_default_gate_fails_on_skipped_input_and_both_ways_to_pass_work(tmp_path):
    (tmp_path / "template.yaml").write_text("apiVersion: v1\nkind: Service\nmetadata:\n  name: {{ name }}\n")
    (tmp_path / "web.yaml").write_text(text_of(*sound("web")))

    def check(*arguments):
        return orrery_check(".", "--quick", "--jobs", "1", *arguments, folder=tmp_path)

    assert (check().returncode, check("--fail-on", "error").returncode) == (1, 0)
    risky = workload("cart", container={"imag": "x"})
    (tmp_path / "cart.yaml").write_text(text_of(risky, service("cart", sessionAffinity="ClientIP")))
    *lines, summary, last = check().stdout.splitlines()
    assert last.startswith("The check failed: 1 error, 1 unread input, 2 fields to review. To accept")
    (tmp_path / "baseline.json").touch()  # as the shell does, here even inside the input
    saved = orrery_check(*shlex.split(re.search(r'"orrery check (.*) > baseline.json"', last)[1]), folder=tmp_path)
    (tmp_path / "baseline.json").write_text(saved.stdout)
    assert (saved.returncode, check("--baseline", "baseline.json").returncode) == (0, 0)
    (tmp_path / "check.yaml").write_text("\n".join(lines[lines.index("  apiVersion: orrery.dev/v1") :]))
    accepted = check()
    assert (accepted.returncode, accepted.stdout.splitlines()[-1]) == (0, "The check passed.")


def test_an_empty_input_beside_a_sound_one_fails_the_check(tmp_path):
    (tmp_path / "web.yaml").write_text(text_of(*sound("web")))
    (tmp_path / "rendered.yaml").write_text("\n")
    done = orrery_check("web.yaml", "rendered.yaml", "--quick", "--jobs", "1", folder=tmp_path)
    assert done.returncode == 1 and "1 unread input" in done.stdout and "it is empty" in done.stdout


def test_each_result_of_sarif_has_a_relative_file_and_a_line(tmp_path):
    (tmp_path / "deploy").mkdir()
    (tmp_path / "deploy" / "cart.yaml").write_text(CART)
    sarif = json.loads(orrery_check(str(tmp_path / "deploy"), "--quick", "-o", "sarif", folder=tmp_path).stdout)
    places = [each["locations"][0]["physicalLocation"] for each in sarif["runs"][0]["results"]]
    assert sarif["version"] == "2.1.0"
    assert [(each["artifactLocation"]["uri"], each["region"]["startLine"]) for each in places] == [
        ("deploy/cart.yaml", REPLICAS_LINE)
    ]


@pytest.mark.parametrize("saved", [
    CART.replace("\n", "\r\n").encode(), CART.encode("utf-8-sig"), CART.encode("utf-16"),
    f"---\n# Source: shop/templates/empty.yaml\n---\n{CART}...\n".encode(),
], ids=["CRLF", "BOM", "UTF-16", "helm"])
def test_a_file_is_read_as_people_save_it(saved, tmp_path):
    (tmp_path / "clean.yaml").write_text(CART)
    (tmp_path / "saved.yaml").write_bytes(saved)
    clean, other = (read_application([str(tmp_path / name)], None) for name in ("clean.yaml", "saved.yaml"))
    assert other.created == clean.created and len(clean.created) >= 2


@pytest.mark.parametrize(("text", "said"), [
    (None, "app.yaml cannot be read"),
    ("", "nothing to check"),
    (f"{CART}  type: [\n", "app.yaml: line"),
    ("replicaCount: 2\n", "app.yaml:1: this is not a Kubernetes object"),
    ("metadata:\n  {{- include \"labels\" . }}\n  name: {{ .Release.Name }}\n", "helm template"),
    (f"{CART}---\napiVersion: orrery.dev/v1\nkind: Check\nstartup: {{kart: 5s}}\n", "no workload or image named kart"),
    (f"{CART}---\napiVersion: orrery.dev/v1\nkind: Check\nacept: []\n", "accept"),
], ids=["missing", "empty", "syntax", "values", "template", "name", "key"])
def test_input_that_cannot_be_checked_gives_one_sentence_and_exit_code_2(text, said, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    if text is not None:
        (tmp_path / "app.yaml").write_text(text)
    assert run(["check", "app.yaml"]) == 2
    printed = capsys.readouterr()
    assert printed.out == "" and said in printed.err and printed.err.count("\n") == 1


@pytest.mark.parametrize(("content", "said"), [
    (None, "cannot be read"), (b"", "redirected to the same file"), (b"{\n<<<<<<< HEAD", "line 2 is not valid JSON"),
    (b'{"version": "2.1.0"}', "not a report"), (b"[]", "not a report"),
    (b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "not a text file"),
    (b'{"format": "check/1", "findings": [{}]}', "findings.0.cause"),
])
def test_an_unusable_baseline_is_refused_before_the_input_is_read(content, said, tmp_path, capsys):
    if content is not None:
        (tmp_path / "old.json").write_bytes(content)
    assert run(["check", "missing.yaml", "--baseline", str(tmp_path / "old.json")]) == 2
    printed = capsys.readouterr()
    assert printed.out == "" and said in printed.err and "old.json" in printed.err and printed.err.count("\n") == 1


@pytest.mark.integration
def test_a_released_report_in_utf_16_is_a_baseline(tmp_path):
    (tmp_path / "old.json").write_text((ROOT / "tests/check/report-30ceabfc.json").read_text(), "utf-16")
    done = orrery_check("-", "--quick", "--baseline", "old.json", text=f"\n\n{CART}", folder=tmp_path)
    assert done.returncode == 0 and "(1 known)" in done.stdout and "first finding" not in done.stderr


@pytest.mark.integration
def test_the_workflow_in_the_guide_passes_actionlint_and_has_valid_options():
    (workflow,) = blocks_of(ROOT / "docs/workloads/check-in-ci.md", "yaml")
    actionlint = shutil.which("actionlint") or lacks("actionlint", "install it from conda-forge, as .ci/run does")
    done = subprocess.run([actionlint, "-"], input=workflow, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    gate, sarif = re.findall(r"run: orrery ([^>\n]+)", workflow)
    for arguments in (gate, sarif):
        command_lines.check("orrery", shlex.split(arguments))


@pytest.mark.integration
def test_a_check_without_workloads_prints_its_report_and_the_pipeline(tmp_path):
    (tmp_path / "prod").mkdir()
    (tmp_path / "prod" / "cart.yaml").write_text(CART)
    (tmp_path / "prod" / "kustomization.yaml").write_text("resources: [cart.yaml]\nnamePrefix: prod-\n")
    done = orrery_check("prod", "--quick", "-o", "json", folder=tmp_path)
    assert done.returncode == 2 and json.loads(done.stdout)["coverage"]["files"]["not-checked"] == 2
    assert done.stderr.endswith("; run: kubectl kustomize prod | orrery check -\n")


@pytest.mark.integration
def test_a_server_opens_the_input_without_its_secrets(tmp_path):
    secret = {
        "apiVersion": "v1", "kind": "Secret", "metadata": {"name": "keys"}, "stringData": {"a": "plum-orchard-77"}
    }
    (tmp_path / "app.yaml").write_text(f"{CART}---\n{text_of(secret)}")
    (tmp_path / "server").mkdir()
    server = LiveServer(tmp_path / "server", "--from", str(tmp_path / "app.yaml"), "--failure", "upgrade")
    try:
        saved = json.dumps(server.get("/api/run/file")[1])
    finally:
        server.close()
    assert "example.com/cart" in saved and "plum-orchard" not in saved
    assert not any(b"plum-orchard" in file.read_bytes() for file in server.folder.rglob("*") if file.is_file())
