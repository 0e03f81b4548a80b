"""`orrery chaos --ray` prints the same as without Ray, and names in one sentence what is wrong."""

from __future__ import annotations

import socket
import subprocess
import sys

import pytest
from waiting import HANG_S

from orrery.cli.application import run

pytestmark = pytest.mark.integration


def chaos(*arguments: str) -> list[str]:
    command = [sys.executable, "-m", "orrery.cli", "chaos", "--seeds", "4", "--first", "10", *arguments]
    done = subprocess.run(command, capture_output=True, text=True, timeout=HANG_S)
    assert done.returncode == 0, done.stderr
    return done.stdout.splitlines()


def test_seeds_run_on_the_cluster_with_the_same_result(cluster: str, monkeypatch: pytest.MonkeyPatch) -> None:
    assert chaos("--ray", cluster)[1:] == chaos("--jobs", "1")[1:]

    monkeypatch.setenv("RAY_AUTH_TOKEN", "ab" * 32)  # of another cluster
    command = [sys.executable, "-m", "orrery.cli", "chaos", "--ray", cluster]
    refused = subprocess.run(command, capture_output=True, text=True, timeout=HANG_S)
    assert refused.returncode == 2
    assert refused.stderr.splitlines()[-1] == (  # after a line of Ray itself
        f"orrery: the Ray cluster at {cluster} rejected this user: copy ~/.ray/auth_token from its first machine."
    )


def test_a_wrong_address_is_named(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    assert run(["chaos", "--ray", "http://127.0.0.1:1"]) == 2
    assert "is not the address of a Ray cluster: write HOST:PORT" in capsys.readouterr().err
    with socket.socket() as silent:  # a port at which nobody listens
        silent.bind(("127.0.0.1", 0))
        assert run(["chaos", "--ray", f"127.0.0.1:{silent.getsockname()[1]}"]) == 2
    assert "no Ray cluster can be reached at 127.0.0.1:" in capsys.readouterr().err
    with socket.create_server(("127.0.0.1", 0)) as other:  # it never answers
        monkeypatch.setattr("orrery.server.remote.cluster.REACHED_WITHIN_S", 0.2)
        assert run(["chaos", "--ray", f"127.0.0.1:{other.getsockname()[1]}"]) == 2
    assert "is not a Ray cluster" in capsys.readouterr().err
    monkeypatch.setattr("ray.__version__", "2.60.1")
    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        assert run(["chaos", "--ray", f"127.0.0.1:{silent.getsockname()[1]}"]) == 2
    assert "Ray 2.60.1 is too old" in capsys.readouterr().err
    monkeypatch.setitem(sys.modules, "ray", None)
    assert run(["chaos", "--ray", "127.0.0.1:1"]) == 2
    assert "run \"pip install '.[ray]'\" in Orrery's checkout" in capsys.readouterr().err
    assert run(["chaos", "--ray", "127.0.0.1:1", "--jobs", "2"]) == 2
    assert "--ray cannot be used together with --jobs" in capsys.readouterr().err
