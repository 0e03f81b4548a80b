"""Terminal sessions: pipes, files, interrupts, here-documents and ssh; a run with a session can be replayed."""

from __future__ import annotations

import inspect
from collections.abc import Iterator

import pytest
from terminal_client import TerminalClient, fresh, shared

from orrery.cluster import default_config
from orrery.kernel import Task
from orrery.run.simulation import Simulation


@pytest.fixture
def terminal() -> Iterator[TerminalClient]:
    yield from shared()


def test_a_session_starts_on_the_first_control_plane(terminal: TerminalClient) -> None:
    assert terminal.prompt == "root@cp-1:~# "
    assert terminal.run("hostname") == "cp-1\n"


def test_a_run_that_ends_just_after_a_line_leaves_no_coroutine_behind() -> None:
    terminal = fresh()
    terminal.type("hostname")
    waiting = [due.coro for due, _ in terminal.simulation.kernel.ready if isinstance(due, Task)]
    assert waiting and not any(map(inspect.iscoroutine, waiting))
    terminal.wait(1)
    assert terminal.printed == "cp-1\n"


def test_help_lists_every_command_in_the_page_s_language(terminal: TerminalClient) -> None:
    english = terminal.run("help")
    terminal.language = "ko"
    korean = terminal.run("help")
    for command in ("etcdctl", "journalctl", "tcpdump", "tail", "grep", "cat", "ls", "help"):
        assert f"  {command} " in english and f"  {command} " in korean
    assert "이 목록" in korean and "this list" in english


def test_pipes_lists_and_exit_codes_work(terminal: TerminalClient) -> None:
    assert terminal.run("echo b; echo a | cat && echo c || echo d") == "b\na\nc\n"
    assert terminal.run("false || echo no; false && echo yes; echo $?") == "no\n1\n"
    assert terminal.run("cat web.yaml | grep -c name | wc -l") == "1\n"
    assert "command not found" in terminal.run("frobnicate --now")
    assert terminal.run("echo $?") == "127\n"


def test_files_can_be_written_read_and_listed(terminal: TerminalClient) -> None:
    assert terminal.run("echo one > a.txt; echo two >> a.txt; cat a.txt; rm a.txt; cat a.txt") == (
        "one\ntwo\ncat: a.txt: No such file or directory\n"
    )
    assert "Read-only file system" in terminal.run("echo x > /etc/containerd/config.toml")
    assert terminal.run("echo *.yaml") == "pod.yaml service.yaml too-big.yaml web.yaml\n"
    assert terminal.run("X='a  b'; echo $X; echo \"$X\" '$X'") == "a b\na  b $X\n"


def test_a_here_document_can_be_typed_line_by_line(terminal: TerminalClient) -> None:
    terminal.type("cat > own.yaml <<EOF")
    assert (terminal.kind, terminal.prompt) == ("more", "> ")
    terminal.type("kind: Pod")
    terminal.type("user: $USER")
    assert terminal.run("EOF") == ""
    assert terminal.run("cat own.yaml") == "kind: Pod\nuser: root\n"


def test_cat_reads_typed_lines_until_the_end_of_input(terminal: TerminalClient) -> None:
    terminal.type("cat > typed.txt")
    terminal.wait(0.01)
    assert terminal.kind == "reading"
    terminal.type("first")
    terminal.wait(0.01)
    terminal.simulation.terminal.end_of_input(terminal.session)
    terminal.wait(0.01)
    assert terminal.kind == "ready" and terminal.run("cat typed.txt") == "first\n"


def test_an_interrupt_ends_the_whole_line_with_exit_code_130(terminal: TerminalClient) -> None:
    terminal.stream("sleep 1000; echo never")
    terminal.interrupt()
    assert terminal.kind == "ready" and "never" not in terminal.printed
    assert terminal.run("echo $?") == "130\n"
    terminal.type("echo 'half")
    assert terminal.kind == "more"
    terminal.interrupt()
    assert terminal.kind == "ready"


def test_a_command_ends_when_its_output_pipe_is_closed(terminal: TerminalClient) -> None:
    assert terminal.run("tcpdump -i any | head -2", limit_s=60).count("IP ") == 2


def test_lines_typed_while_a_command_runs_are_executed_afterwards(terminal: TerminalClient) -> None:
    terminal.printed = ""
    terminal.type("sleep 1")
    terminal.type("echo later")
    terminal.wait(1.5)
    assert terminal.printed.endswith("echo later\nlater\n") and terminal.kind == "ready"


def test_ssh_opens_another_host_and_exit_returns_to_where_it_was_typed(terminal: TerminalClient) -> None:
    terminal.run("ssh worker-1")
    assert terminal.prompt == "root@worker-1:~# "
    assert terminal.run("ssh cp-2 hostname; hostname") == "cp-2\nworker-1\n"
    assert terminal.run("ssh cp-2\nsudo -i\nexit\nhostname\nexit") == "exit\ncp-2\nlogout\nConnection to cp-2 closed.\n"
    assert terminal.prompt == "root@worker-1:~# "
    terminal.run("exit")
    assert terminal.prompt == "root@cp-1:~# "
    terminal.run("exit")
    assert terminal.prompt == "root@client:~# "
    assert "Could not resolve hostname moon" in terminal.run("ssh moon")


def test_tab_completes_commands_files_hosts_units_and_subcommands(terminal: TerminalClient) -> None:
    assert terminal.complete("jour") == ["journalctl"]
    assert terminal.complete("ssh work") == [f"worker-{n}" for n in (1, 2, 3, 4)]
    assert "kubelet" in terminal.complete("journalctl -u ku")
    assert terminal.complete("etcdctl endpoint ") == ["health", "status", "hashkv"]
    assert terminal.complete("cat w") == ["web.yaml"]
    assert terminal.complete("ls /var/lib/e") == ["/var/lib/etcd/"]
    assert terminal.complete("echo x | gre") == ["grep"]
    assert terminal.complete("kubectl get nodes worker-") == [f"worker-{n}" for n in (1, 2, 3, 4)]
    assert terminal.complete("kubectl descr") == ["describe"]


def test_a_crashed_host_closes_its_shells_with_a_message() -> None:
    terminal = fresh()
    terminal.stream("sleep 1000")
    terminal.simulation.actions.fault("crash-host", host="cp-1")
    terminal.wait(0.01)
    assert terminal.kind == "ready" and "Connection to cp-1 closed by remote host." in terminal.printed
    assert "No route to host\n-- this terminal is logged in to" in terminal.run("hostname")


def test_a_new_terminal_opens_on_a_host_that_is_up() -> None:
    simulation = fresh().simulation
    for plane in ("cp-1", "cp-2", "cp-3"):
        assert TerminalClient(simulation).run("hostname") == f"{plane}\n"
        simulation.actions.fault("crash-host", host=plane)
    assert TerminalClient(simulation).run("hostname") == "client\n"


def test_a_command_whose_process_is_killed_ends_with_a_message() -> None:
    terminal = fresh()
    terminal.stream("kubectl get pods -w")
    terminal.simulation.actions.fault("crash-process", component="client/kubectl")
    terminal.wait(0.01)
    assert terminal.kind == "ready" and terminal.printed.endswith("Killed\n")
    assert "client/kubectl is crashed" in terminal.run("kubectl get pods")


@pytest.mark.integration
def test_abandoned_sessions_are_closed() -> None:
    terminal = fresh()
    terminal.stream("sleep 100000")
    again = Simulation(7, default_config())
    again.kernel.inbox.replay(terminal.simulation.kernel.inbox.inputs, until_ns=terminal.simulation.kernel.now_ns)
    newcomer = TerminalClient(again)
    assert newcomer.session == terminal.session + 1 and newcomer.run("hostname") == "cp-1\n"
    kinds = [item.kind for item in again.kernel.inbox.inputs]
    assert kinds[-3:] == ["terminal-close", "terminal-open", "terminal-line"]


def test_the_number_of_sessions_and_the_size_of_lines_and_files_are_limited() -> None:
    terminal = fresh()
    for _ in range(31):
        TerminalClient(terminal.simulation)
    with pytest.raises(ValueError, match="too many terminals"):
        TerminalClient(terminal.simulation)
    with pytest.raises(ValueError, match="too long"):
        terminal.type("x" * 20_000)
    assert "No space left" in terminal.run("a=$(seq 9999); for n in $(seq 50); do echo \"$a\" > f$n; done")


def test_a_shell_is_not_shown_as_a_component_on_the_stage() -> None:
    terminal = fresh()
    terminal.run("hostname")
    store = terminal.simulation.store
    store.drain()
    assert "cp-1/shell" not in store.records and "cp-1/etcd" in store.records


@pytest.mark.integration
def test_a_run_with_a_terminal_session_replays_with_the_same_digest() -> None:
    terminal = fresh()
    for line in ("etcdctl put /a b && etcdctl get / --prefix --keys-only > keys.txt; wc -l keys.txt", "ping -c 2 cp-2"):
        terminal.run(line)
    terminal.stream("tail -f /var/log/audit.log | grep Pod")
    terminal.simulation.actions.apply([{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}])
    terminal.wait(2)
    terminal.interrupt()
    terminal.stream("tcpdump -i any port 2379 -n | head -50 | sort")
    terminal.simulation.terminal.close(terminal.session)
    terminal.wait(1)
    kernel = terminal.simulation.kernel
    again = Simulation(7, default_config())
    again.kernel.inbox.replay(kernel.inbox.inputs, until_ns=kernel.now_ns)
    assert again.kernel.trace.digest() == kernel.trace.digest()
    assert kernel.faults.bugs == []
