"""History expansion, less and watch, and a session that continues in another run."""

import pytest
from terminal_client import TerminalClient

from orrery.run.simulation import Simulation
from orrery.teaching.lessons.clusters import cluster_of
from orrery.terminal.history_expansion import expanded

HISTORY = ["kubectl get pods", "ls -l '/a b' | cat /etc/hosts"]


@pytest.fixture(scope="module")
def simulation():
    return Simulation(1, cluster_of("small"))


@pytest.mark.parametrize(("line", "meant"), [
    ("sudo !!", f"sudo {HISTORY[1]}"), ("vi !$", "vi /etc/hosts"), ("!1 -A", "kubectl get pods -A"),
    ("!-2", HISTORY[0]), ("!kub -w", "kubectl get pods -w"),
    *((line, line) for line in ("echo '!!' \"hi!!\" \\!!", "! true", "[ a != b ]", "kill $!", "ls [!1]*", "a # no!!")),
])
def test_history_is_expanded_outside_quotes(line, meant):
    assert expanded(line, HISTORY) == meant


def test_the_run_records_the_expanded_line(simulation):
    terminal = TerminalClient(simulation)
    assert terminal.run("!!") == "-bash: !!: event not found\n"
    terminal.run("echo a b")
    assert terminal.run("echo !$") == "echo b\nb\n"
    inputs = simulation.kernel.inbox.inputs
    assert inputs[len(inputs) - 1].payload["text"] == "echo b"


def test_a_page_gets_the_text_of_less_and_each_whole_result_of_watch(simulation):
    terminal, screens = TerminalClient(simulation), []
    assert terminal.run("seq 2 | less") == "1\n2\n"
    terminal.session = simulation.terminal.open(terminal, on_screen=lambda *frame: screens.append(frame))
    assert terminal.run("seq 2 | less; seq 3 | less | cat") == "1\n2\n3\n" and screens == [("page", "1\n2\n")]
    terminal.type("watch -t -n 1 'echo a; ls /no'")
    terminal.wait(3)
    assert len(screens) > 2 and {(use, text[:6]) for use, text in screens[1:]} == {("redraw", "a\nls: ")}


def test_a_session_continues_as_another_unless_its_host_is_down(simulation):
    old, new, late = (TerminalClient(simulation, page=True) for _ in range(3))
    for line in ("A=1; export B=2; alias g='echo G'", "ssh worker-1", "cd /etc"):
        old.run(line)
    carried = simulation.terminal.carried(old.session)
    simulation.terminal.continue_as(new.session, carried)
    assert new.prompt == "root@worker-1:/etc# " and new.run("g $A; sh -c 'echo $A$B'") == "G 1\n2\n"
    assert "ssh worker-1" in new.run("history") and "closed" in new.run("exit") and new.prompt == "root@cp-1:~# "
    simulation.actions.fault("crash-host", host="worker-1")
    simulation.terminal.continue_as(late.session, carried)
    assert "worker-1 is not running" in late.printed and late.prompt == "root@cp-1:~# "
    with pytest.raises(ValueError, match="shells"):
        simulation.terminal.continue_as(late.session, '{"shells": [], "history": []}')
