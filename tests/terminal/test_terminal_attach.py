"""The terminal talks with programs in containers: ``exec -it``, ``attach`` and ``run -i``."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration


@lru_cache(maxsize=1)
def cluster() -> Simulation:
    client = TerminalClient(Simulation(7, default_config()))
    client.run("kubectl run web --image=nginx:1.27; kubectl wait --for=condition=Ready pod/web")
    return client.simulation


@pytest.fixture
def user() -> Iterator[TerminalClient]:
    client = TerminalClient(cluster())
    yield client
    client.simulation.terminal.close(client.session)


def test_a_shell_in_a_container_has_its_own_prompt_and_state(user: TerminalClient) -> None:
    user.run("kubectl exec -it $(kubectl get pod web -o name) -- bash")
    assert (user.kind, user.prompt) == ("reading", "root@web:/# ")
    assert user.run("cd /etc; A=7") == user.prompt == "root@web:/etc# "
    assert user.run("echo $A") == "7\nroot@web:/etc# "
    assert user.run("exit 3") == "command terminated with exit code 3\n"
    assert user.run("echo $? $A; hostname") == "3\ncp-1\n"


def test_ctrl_c_ends_the_command_in_the_container_and_ctrl_d_its_shell(user: TerminalClient) -> None:
    user.run("kubectl exec -it web -- sh")
    for _ in range(2):
        assert user.run("sleep 1000") == user.prompt == ""
        user.interrupt()
        user.wait(1)
        assert (user.kind, user.prompt) == ("reading", "# ")
    user.simulation.terminal.end_of_input(user.session)
    user.wait(1)
    assert user.kind == "ready"


def test_a_second_ctrl_c_leaves_a_program_that_does_not_react(user: TerminalClient) -> None:
    user.run("kubectl run deaf --image=busybox -it -- sleep 1000")
    user.interrupt()
    assert user.kind == "reading"
    user.interrupt()
    assert user.kind == "ready"


def test_input_comes_from_a_pipe_only_with_the_flag(user: TerminalClient) -> None:
    assert user.run("seq 3 | kubectl exec -i web -- wc -l") == "3\n"
    assert user.run("seq 3 | kubectl exec web -- wc -l") == "0\n"
    assert user.run("echo a | kubectl exec -it web -- cat").endswith("the right kind of file\na\n")
    assert user.run("kubectl exec -it web -- hostname") == "web\n" and user.kind == "ready"


def test_run_prints_the_output_returns_the_exit_code_and_deletes_the_pod(user: TerminalClient) -> None:
    printed = user.run("kubectl run once --rm -it --restart=Never --image=busybox -- sh -c 'echo hello; exit 4'")
    assert printed.count("hello\n") == 1
    assert printed.endswith('pod "once" deleted from default namespace\npod default/once terminated (Error)\n')
    assert user.run("echo $?") == "4\n" and "NotFound" in user.run("kubectl get pod once")
    assert "--rm should only be used for attached" in user.run("kubectl run once --rm --image=busybox")


def test_run_exposes_its_pod_with_a_service(user: TerminalClient) -> None:
    assert "--port must be set" in user.run("kubectl run shop --image=nginx --expose")
    assert user.run("kubectl run shop --image=nginx --expose --port=80") == "pod/shop created\nservice/shop created\n"
    assert user.run("kubectl run b --image=nginx --expose --port=80 --dry-run=client -o yaml").count("\n---\n") == 1
    user.wait(10)
    assert "Welcome to nginx" in user.run("kubectl exec web -- curl -s shop")


def test_run_and_attach_reach_the_main_shell_of_a_pod(user: TerminalClient) -> None:
    assert "try pressing enter" in user.run("kubectl run shell -it --image=busybox")
    assert user.run("hostname").endswith("shell\n/ # ")
    user.run("A=kept")
    other = TerminalClient(user.simulation)
    other.run("kubectl attach shell -it")
    assert other.run("echo $A") == "kept\n/ # "
    other.run("exit")
    user.wait(1)
    assert user.kind == other.kind == "ready"
