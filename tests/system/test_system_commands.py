"""Commands cope with Windows' code pages, shells and names, and say what needs WSL."""

import asyncio
import json
import os
import subprocess
import sys
from subprocess import PIPE

import httpx
import pytest
from fastapi import APIRouter, FastAPI
from waiting import HANG_S

from orrery.cli.application import run as orrery
from orrery.cli.headless import PipeReader, started
from orrery.cli.options import read_config
from orrery.machinery.encoding.text import read_text
from orrery.machinery.portable import utc_time
from orrery.run.script import read_script
from orrery.server.web import kubernetes_port, pki
from orrery.server.web.handlers import checks
from orrery.server.web.page_files import PageFiles
from orrery.system import browsers, console, features
from orrery.teaching.lessons.reading import LessonError, read

ECHOING_BROWSER = """
import os, sys
ends = 3, 4
for argument in sys.argv:
    if argument.startswith("--remote-debugging-io-pipes="):
        import msvcrt
        ends = [msvcrt.open_osfhandle(int(each), 0) for each in argument.partition("=")[2].split(",")]
os.write(ends[1], os.read(ends[0], 100))
"""
TALKATIVE_SERVER = """
import asyncio, logging, os, click
from orrery.cli.server_process import _until_ended
from orrery.server.web.access.log import note

async def serve():
    for number in range(0, 3000, 3):
        note("student", "POST", number, "x" * 200)
        click.echo(f"{number + 1} echoed", err=True)
        logging.getLogger("library").warning("%s logged", number + 2)
    os.write(1, b"still serving")

asyncio.run(_until_ended(serve(), logs_actions=True))
"""
CONFIG_MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: found}}"
LESSON = "{format: lesson/1, title: A, parts: [{title: A, minutes: 1, steps: [{say: A, do: [apply: '%s']}]}]}"


def ask(app, method, path):
    return asyncio.run(httpx.AsyncClient(transport=httpx.ASGITransport(app)).request(method, f"http://test{path}"))


@pytest.mark.parametrize("line", [
    "check .", "site public", "chaos", "bench", "lesson export lecture a.mp4", "serve --class --in-browser",
    "grade a.json --ray 127.0.0.1:1",
])
def test_what_windows_lacks_is_refused_in_one_sentence(line, monkeypatch, capsys):
    monkeypatch.setattr(features, "IS_UNIX", False)
    assert orrery(line.split()) == 2
    (sentence,) = capsys.readouterr().err.splitlines()
    assert "run Orrery in WSL" in sentence


def test_the_check_on_the_page_names_wsl_in_both_languages(monkeypatch):
    monkeypatch.setattr(features, "IS_UNIX", False)
    app, api = FastAPI(), APIRouter()
    checks.add(api, 0)
    app.include_router(api)
    news = ask(app, "POST", "/check").json()
    assert news["type"] == "error" and "WSL" in news["text"]["en"] and "WSL" in news["text"]["ko"]


@pytest.mark.integration
@pytest.mark.parametrize(("code_page", "shown"), [("cp949", "강의.yaml"), ("cp1252", r"\uac15\uc758.yaml")])
def test_redirected_output_survives_the_code_page(code_page, shown, tmp_path):
    def output(*arguments):
        command = [sys.executable, "-m", "orrery", "lesson", *arguments]
        return subprocess.check_output(command, cwd=tmp_path, env=os.environ | {"PYTHONIOENCODING": code_page})

    assert shown in output("new", "강의.yaml").decode(code_page)
    assert json.loads(output("schema")) == json.loads((tmp_path / "lesson.schema.json").read_bytes())


def test_patterns_are_expanded_for_windows_shells(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for name in ("[1] b.json", "[1] a.json", "1 c.json"):
        (tmp_path / name).touch()
    monkeypatch.setattr(sys, "platform", "win32")
    unchanged = ["*.csv", "http://a/?b#c", "[1] c.json"]
    assert console.expanded(["[1]*.json", *unchanged]) == ["[1] a.json", "[1] b.json", *unchanged]


def test_files_name_other_files_with_backslashes_on_every_system(tmp_path):
    (tmp_path / "앱").mkdir()
    for name, text in {
        "앱/설정 1.yaml": CONFIG_MAP, "script.yaml": r"[{at: 1s, apply: 앱\설정 1.yaml}]",
        "앱/a.yaml": "{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, parallelism: 3}",
        "cluster.yaml": r"{apiVersion: orrery.dev/v1, kind: Cluster, scheduler: .\앱\a.yaml}",
    }.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    assert "found" in str(read_script(tmp_path / "script.yaml"))
    assert read_config(tmp_path / "cluster.yaml").scheduler["parallelism"] == 3
    assert "found" in read(LESSON % r"앱\설정 1.yaml", tmp_path).lesson.model_dump_json()
    with pytest.raises(LessonError, match="no such file in the lesson's folder"):
        read(LESSON % r"..\script.yaml", tmp_path / "앱")


def test_a_folder_is_not_reported_as_a_lack_of_permission(tmp_path):
    with pytest.raises(IsADirectoryError):
        read_text(tmp_path)


@pytest.mark.parametrize(("name", "shown"), [
    ("강의.yaml", "강의.yaml"), ("Tom's 수업.yaml", '"Tom\'s 수업.yaml"'), ("$HOME.yaml", "'$HOME.yaml'"),
])
def test_a_suggested_command_quotes_its_file_name(name, shown, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    assert orrery(["lesson", "new", name]) == 0
    assert f"orrery lesson check {shown}\n" in capsys.readouterr().out


def test_a_paused_console_neither_stops_the_server_nor_loses_lines():
    with subprocess.Popen([sys.executable, "-c", TALKATIVE_SERVER], stdout=PIPE, stderr=PIPE) as process:
        assert PipeReader(os.dup(process.stdout.fileno())).read(HANG_S) == b"still serving"
        assert [int(line.split()[-2]) for line in process.stderr] == list(range(3000))


def test_a_computer_may_have_a_korean_name(tmp_path, monkeypatch):
    monkeypatch.setattr("socket.gethostname", lambda: "강의실-PC")
    assert pki.credentials(tmp_path, kubernetes_port.certificate_names("127.0.0.1", ())).certificate_file.exists()


def test_scripts_keep_their_media_type_whatever_the_registry_says(tmp_path, monkeypatch):
    monkeypatch.setattr("starlette.responses.guess_type", lambda path: ("text/plain", None))
    (tmp_path / "main.js").touch()
    assert "javascript" in ask(PageFiles(directory=tmp_path), "GET", "/main.js").headers["content-type"]


def test_dates_have_the_same_range_everywhere():
    assert [utc_time(each).year for each in (-10**9, 200 * 10**9)] == [1938, 8307]


def test_a_browser_gets_its_devtools_pipes():
    (its_input, our_output), (our_input, its_output) = os.pipe(), os.pipe()
    browser = [sys._base_executable, "-c", ECHOING_BROWSER]
    command, options = browsers.with_devtools_pipes(browser, its_input, its_output)
    with started(command, **options):
        os.write(our_output, b"{}\0")
        for descriptor in (its_input, its_output, our_output):
            os.close(descriptor)
        reader = PipeReader(our_input)
        assert [reader.read(HANG_S), reader.read(HANG_S)] == [b"{}\0", b""]


@pytest.mark.skipif(sys.platform != "linux", reason="WSL is Linux")
def test_under_wsl_the_windows_browser_opens(tmp_path, monkeypatch):
    powershell = tmp_path / "powershell.exe"
    powershell.write_text('#!/bin/sh\necho "$4 $WSLENV $ORRERY_PAGE" > "$0.log"\n')
    powershell.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.delenv("BROWSER", raising=False)
    monkeypatch.setattr("platform.release", lambda: "6.6.87.2-microsoft-standard-WSL2")
    address = "http://127.0.0.1:8000/a'b;$c#present=d"
    browsers.open_in_browser(address)
    assert (tmp_path / "powershell.exe.log").read_text() == f"Start-Process $env:ORRERY_PAGE ORRERY_PAGE {address}\n"
