"""The lines that the menus show have the same effects in bash with a real kubectl."""

import os
import re
import subprocess

import pytest
from action_cases import STORIES
from live_server import LiveServer
from waiting import HANG_S, until

from orrery.images.addons.manifests import FOLDER, METRICS_SERVER_URL

pytestmark = [pytest.mark.integration, pytest.mark.clients, pytest.mark.needs("kubectl")]


@pytest.mark.parametrize("story", STORIES)
def test_the_lines_of_a_story_work(server: LiveServer, story: str) -> None:
    def bash(line):
        offline = line.replace(METRICS_SERVER_URL, str(FOLDER / "metrics-server.yaml"))
        return subprocess.run(
            ["bash", "-c", offline], env={**os.environ, "KUBECONFIG": str(server.kubeconfig)}, timeout=HANG_S,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False,
        )

    server.begin_again()
    server.real_time(5)
    assert server.post("/api/shop", {})[0] == 200
    assert bash(f"kubectl -n shop wait deploy --all --for=condition=Available --timeout={HANG_S}s").returncode == 0
    for case in STORIES[story]:
        of = case.of
        if of.startswith("pod:"):
            of = bash(f"kubectl -n shop get pods -l app={of[4:]} -o name").stdout.split()[0]
            of = of.replace("pod/", "object/pods/shop/")
        status, preview = server.post("/api/action/preview", {"action": case.action, "of": of, "values": case.values})
        assert status == 200, preview
        line = preview["line"]
        done = bash(line)
        assert done.returncode == 0, (line, done.stdout)
        if case.look:
            until(
                lambda case=case: re.search(case.expected, bash(f"kubectl {case.look}").stdout), line,
                lambda: server.advance(2),
            )
        elif case.action != "request":  # if curl ends while kubectl attaches, only its exit code is certain
            assert re.search(case.expected, done.stdout), (line, done.stdout)
