"""curl and wget against one small site: simulated, and with the installed programs against a server on loopback."""

import os
import re
import subprocess
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import programs
import pytest
from network_lab import shell_with
from waiting import HANG_S

from orrery.kernel import SECOND, Kernel, Process
from orrery.userland.http_client import FORM, HttpAnswer, HttpTarget, NoReply
from orrery.userland.shell.context import Io
from orrery.userland.shell.inputs import LineInput

pytestmark = pytest.mark.integration

_PAGES = {"/404": (404, "no\n", ""), "/503": (503, "busy\n", ""), "/moved": (302, "moved\n", "/echo"),
          "/loop": (302, "", "/loop")}


def page(method: str, path: str, headers: Any, body: str) -> tuple[int, str, str]:
    """The status, the text and the location."""
    if path.startswith("/echo"):
        return 200, f"{method} {path} {headers.get('content-type')} {headers.get('authorization')} {body!r}\n", ""
    return _PAGES.get(path, (200, "hi\n", ""))


class _Site:
    """The network of a tool, with only this site in it."""

    def __init__(self, process: Process) -> None:
        self.process = process

    async def run(self, words: Any, err: Any, work: Any) -> int:
        return int(await work(self))

    async def fetch(self, wanted: HttpTarget, trying: Any, connected: Any) -> HttpAnswer:
        trying(wanted.host)
        connected(wanted.host)
        if wanted.path == "/close":
            raise NoReply(wanted.host)
        code, text, location = page(wanted.method, wanted.path_and_query, wanted.headers, wanted.body)
        return HttpAnswer(code, text, server="lab", location=location, headers={"connection": "close"})


def simulated(line: str, image: str = "python") -> tuple[int, str, str]:
    kernel, out, err = Kernel(1), list[str](), list[str]()
    host = kernel.add_host("worker-1", ip="10.0.0.21", role="worker")
    process = host.add_process("shell", lambda process: process.event().wait(), supervised=False)
    site: Any = _Site(process)
    running = shell_with(process, site, image).run(f"cd /tmp; {line}", Io(out.append, err.append, LineInput()))
    return kernel.run(running, limit_ns=600 * SECOND), "".join(out), "".join(err)


@pytest.mark.parametrize(("line", "code", "out", "err"), [
    ("printf 'a\\nb\\n' | curl -d @- -d c web/echo", 0, f"POST /echo {FORM} None 'ab&c'\n", ""),
    ("curl -sSf -o /dev/null -w '%{http_code}' web/404", 22, "404", "curl: (22) The requested URL returned error"),
    ("curl -L -d a web/moved", 0, "GET /echo None None ''\n", ""),
    ("curl --retry 1 web/503", 0, "busy\nbusy\n", "Warning: Problem : HTTP error. Will retry in 1 seconds. 1 retries"),
    ("curl -o a web -o b web/404; cat b a", 0, "no\nhi\n", ""),
    ("curl -o /no/a web", 23, "", "Warning: Failed to open the file /no/a"),
    ("curl 'web/[1-40][1-40]'", 2, "", "curl: the simulation accepts at most 1000 URLs"),
    ("curl -w '%{certs}' web", 2, "", "curl: %{certs} is unknown or not simulated"),
    ("curl '[fd00::1]'", 0, "hi\n", ""),
    ("curl -m nan web", 2, "", "curl: invalid number of seconds"),
    ("curl -T a web", 2, "", "curl: option -T is unknown or not simulated"),
    ("wget -qS -O- web", 0, "hi\n", "  HTTP/1.1 200 OK\n  Server: lab\n"),
    ("wget -q web web; cat index.html.1", 0, "hi\n", ""),
    ("wget -q --spider web/404", 8, "", ""),
    ("wget -r web", 1, "", "wget: option -r is unknown or not simulated"),
])
def test_an_option_works_or_is_refused(line: str, code: int, out: str, err: str) -> None:
    found = simulated(line)
    assert found[:2] == (code, out) and found[2].startswith(err) and bool(found[2]) == bool(err)


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def answer(self) -> None:
        self.close_connection = True
        if self.path == "/close":
            return
        body = self.rfile.read(int(self.headers.get("content-length", 0))).decode()
        code, text, location = page(self.command, self.path, self.headers, body)
        self.send_response_only(code)
        headers = {"Server": "lab", "Connection": "close", "Content-Length": str(len(text)), "Location": location}
        for name, value in headers.items():
            if value:
                self.send_header(name, value)
        self.end_headers()
        self.wfile.write(text.encode() * (self.command != "HEAD"))

    do_GET = do_HEAD = do_POST = do_PUT = answer


@pytest.fixture(scope="module")
def site() -> Iterator[str]:
    with HTTPServer(("127.0.0.1", 0), _Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


_CURL = (
    "@", "-i @/404", "-I @", "-f @/404", "-fi @/404", "-sf @/404", "--fail-with-body @/404", "-iL @/moved",
    "-L @/loop", "-L -d a @/moved", "-d a=1 -d b @/echo", "-X PUT --json {} @/echo", "-u ann:secret @/echo",
    "-G --data-urlencode 'q=a b' @/echo", "-o f @; cat f", "-io f @; cat f", "-O @/page; cat page",
    "-D - -o /dev/null @", "-o /no/f @", "@/close", "'@/echo[1-2]{a,b}'", "-g '@/echo[1-2]'",
    "--retry 1 @/503", "-f --retry 1 @/404",
    "-Lo /dev/null -w '%{http_code} %{num_redirects} %{size_download} %{url_effective}' @/moved",
    "-w '%{redirect_url} %{exitcode}' @/moved", "-f -w '%{http_code}' @/404", "--data-binary @- @/echo",
)
_WGET = (
    "-O- @", "-qO- @/moved", "-S -O f @/moved; cat f", "-qS -O- @", "@/404", "-q @/404", "-S @/404", "-nv -O- @",
    "-nv @/404", "--spider @/404", "-q --spider @", "-t 1 @/close", "-qO- --post-data a=1 @/echo", "@/page; cat page",
    "-qO f @ @/echo; cat f", "-q @; wget -q @; ls",
)
_LEFT_OUT = re.compile(r"\d{4}-\d\d-\d\d [\d:]{8}|\([\d.]+ .?B/s\) |^ +0K .*\n\n|^.* \|\**\|.*ETA\n", re.MULTILINE)


@pytest.mark.parametrize(("program", "arguments"), [
    *(("curl", each) for each in _CURL), *((program, each) for program in ("wget", "busybox") for each in _WGET),
])
def test_a_line_gives_what_the_real_program_does(site: str, tmp_path: Path, program: str, arguments: str) -> None:
    """But for times, speeds and progress bars."""
    programs.program(program)
    line = "echo a | curl -q --no-progress-meter " if program == "curl" else "wget "
    line += re.sub("@(?!-)", site, arguments)
    real = subprocess.run(
        ["bash", "-c", line.replace("wget", "busybox wget") if program == "busybox" else line], cwd=tmp_path,
        env={"PATH": os.environ["PATH"], "LC_ALL": "C"}, capture_output=True, check=False, timeout=HANG_S,
    )
    code, out, err = simulated(line, "busybox" if program == "busybox" else "python")
    assert (code, out) == (real.returncode, real.stdout.decode())
    assert _LEFT_OUT.sub("", err) == _LEFT_OUT.sub("", real.stderr.decode())
