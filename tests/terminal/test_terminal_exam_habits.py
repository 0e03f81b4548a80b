"""What solutions of exam tasks rely on: ssh across a reboot, the alias k, JSONPath without an end, and /run."""

from __future__ import annotations

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.cluster.config import control_plane_hosts, worker_hosts
from orrery.run.simulation import Simulation
from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import Folder

CLOSED = "Connection to worker-1 closed by remote host.\nConnection to worker-1 closed.\n"


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    config = default_config().replace(control_planes=control_plane_hosts(1), workers=worker_hosts(1))
    return TerminalClient(Simulation(7, config))


def test_a_range_without_an_end_reaches_to_the_end_of_the_template(terminal: TerminalClient) -> None:
    assert terminal.run("kubectl get no -o jsonpath='{range .items[*]}{.metadata.name},'") == "cp-1,worker-1,,"


def test_an_alias_works_in_a_substitution_among_its_own_arguments(terminal: TerminalClient) -> None:
    terminal.run("alias e=echo; alias uname='uname -n | cat'")
    assert terminal.run("e a $(e b $(uname))") == "a b cp-1\n"


@pytest.mark.parametrize("line", ["reboot", "reboot; (sleep 9); echo late", "reboot; read word; echo late"])
def test_a_reboot_ends_the_shells_on_the_node(terminal: TerminalClient, line: str) -> None:
    terminal.run("ssh worker-1")
    terminal.run("sudo -i")
    terminal.run(line)
    terminal.wait(16)
    assert (terminal.printed, terminal.kind, terminal.prompt) == (CLOSED, "ready", "root@cp-1:~# ")
    assert terminal.run("echo $?; hostname") == "255\ncp-1\n"


def test_the_reboot_of_a_node_that_was_left_ends_nothing(terminal: TerminalClient) -> None:
    terminal.run("ssh worker-1")
    terminal.run("exit")
    assert terminal.run("ssh worker-1 reboot; sleep 16; hostname") == "cp-1\n"


def test_volumes_are_both_in_run_and_in_var_run() -> None:
    files = ContainerFiles({"/var/run/secrets/token": "t"}, {"/run/app": Folder()})
    assert files.kept("/run/secrets/token") == "t" and files.entries("/run") == ["app", "secrets"]
    assert files.write("/var/run/app/pid", "1") == "" and files.kept("/run/app/pid") == "1"
    both = ContainerFiles(None, {"/run": Folder({"/a": "1"}), "/var/run": Folder({"/a": "2"})})
    assert (both.kept("/run/a"), both.kept("/var/run/a")) == ("1", "2")
