"""vi, nano and kubectl edit as the page uses them, and the home folder that lasts."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.run.simulation import Simulation
from orrery.teaching.exercises.student_actions import StudentActions
from orrery.userland.shell.editing import MAX_EDITED, EditorMessage

pytestmark = pytest.mark.integration

NO_PAGE = "the editor opens only when you type its command"


@pytest.fixture(scope="module")
def run() -> Simulation:
    made = Simulation(7, default_config())
    TerminalClient(made).run("kubectl run box --image=busybox -- sleep 1d; kubectl wait --for=condition=Ready pod/box")
    return made


@pytest.fixture
def page(run: Simulation) -> Iterator[TerminalClient]:
    client = TerminalClient(run, page=True)
    yield client
    run.terminal.close(client.session)


def opened(page: TerminalClient, line: str) -> EditorMessage:
    page.printed = ""
    page.type(line)
    page.wait(0.5)
    assert page.editor and page.editor[-1]["type"] == "editor", page.printed
    return page.editor[-1]


def save(page: TerminalClient, name: str, text: str) -> str:
    page.simulation.terminal.save(page.session, name, text)
    page.wait(0.1)
    return str(page.editor[-1]["problem"])


def leave(page: TerminalClient) -> str:
    page.simulation.terminal.quit_editor(page.session)
    page.wait(0.5)
    return page.printed


def change(page: TerminalClient, old: str, new: str) -> str:
    file = page.editor[-1]
    assert old in file["text"] and save(page, file["name"], file["text"].replace(old, new, 1)) == ""
    return leave(page)


def test_only_a_save_that_succeeds_is_an_action(page: TerminalClient) -> None:
    actions = StudentActions(page.simulation)
    page.run("ssh worker-1")
    assert opened(page, "sudo vi /etc/hosts")["place"] == "worker-1:/etc/hosts"
    assert save(page, "/proc/uptime", "") and "Read-only file system" in save(page, "/proc/uptime", "")
    leave(page)
    assert opened(page, "nano /opt/note")["is_new"] and actions.count == 0
    saved_ns = page.simulation.kernel.now_ns
    assert save(page, "/opt/note", "한글\n") == "" and "at most" in save(page, "/opt/note", "한" * (MAX_EDITED // 2))
    leave(page)
    assert page.run("cat /opt/note") == "한글\n"
    assert [(each.text, each.t_ns) for each in actions.kept] == [("nano /opt/note", saved_ns)]


def test_a_file_that_another_has_changed_is_overwritten_only_by_the_second_save(page: TerminalClient) -> None:
    opened(page, "vi /tmp/both")
    TerminalClient(page.simulation).run("echo other > /tmp/both")
    assert "has been changed" in save(page, "/tmp/both", "mine\n") and save(page, "/tmp/both", "mine\n") == ""


def test_the_editor_needs_a_person_and_a_text(page: TerminalClient) -> None:
    for line in ("echo | vi a", "vi a | cat", "echo vi a > /tmp/s; bash /tmp/s", "kubectl exec box -- vi a"):
        assert NO_PAGE in page.run(line), line
    assert NO_PAGE in TerminalClient(page.simulation).run("kubectl edit pod box")
    assert "Is a directory" in page.run("vi /etc")
    assert "binary" in page.run("printf 'a\\0' > /tmp/b; vi /tmp/b")
    assert "at most 256 KiB" in page.run("fallocate -l 1M /tmp/big; vi /tmp/big")
    assert page.editor == []


def test_vi_edits_in_a_container(page: TerminalClient) -> None:
    assert opened(page, "kubectl exec -it box -- vi /tmp/a")["place"] == "box:/tmp/a"
    assert save(page, "/tmp/a", "one\n") == "" and leave(page) == "" and page.kind == "ready"
    page.run("kubectl exec -it box -- sh")
    opened(page, "vi /tmp/a")
    change(page, "one", "two")
    assert page.run("cat /tmp/a").startswith("two\n")


def test_kubectl_edit_sends_only_the_difference(page: TerminalClient) -> None:
    page.run("k create configmap c --from-literal=a=one")
    assert opened(page, "k edit cm c")["text"].startswith("# Please edit the object below.")
    assert leave(page) == "Edit cancelled, no changes made.\n"
    actions = StudentActions(page.simulation)
    assert opened(page, "KUBE_EDITOR=nano kubectl edit cm c")["keys"] == "nano"
    change(page, "a: one", "a: [")
    assert "# The edited file had a syntax error" in page.editor[-1]["text"] and actions.count == 0
    assert change(page, "a: [", "a: two") == "configmap/c edited\n"
    assert [each.text for each in actions.kept] == ["kubectl edit configmap/c"]
    opened(page, "k edit cm c")
    TerminalClient(page.simulation).run("kubectl label cm c by=other")
    change(page, "a: two", "b: two")
    assert page.run("k get cm c -o jsonpath='{.data}{.metadata.labels}'") == '{"b":"two"}{"by":"other"}'
    assert "kubectl-edit" not in page.run("ls /tmp")
    opened(page, "k edit cm c")
    assert "the object has been modified" in change(page, 'resourceVersion: "', 'resourceVersion: "1')
    assert "name was changed" in page.run("EDITOR='sed -i s/name:.c/name:\\ d/' k edit cm c")


def test_kubectl_edit_keeps_a_copy_of_an_invalid_change(page: TerminalClient) -> None:
    opened(page, "k edit pod box")
    assert change(page, "- 1d", "- 2d") == 'error: pods "box" is invalid\n'
    assert '# pods "box" was not valid:\n# * spec: Forbidden' in page.editor[-1]["text"]
    printed = leave(page)
    assert printed.endswith("error: Edit cancelled, no valid changes were saved.\n")
    assert "- 2d" in page.run("cat " + re.findall(r"/tmp/kubectl-edit-\d+\.yaml", printed)[0])


def test_the_home_folder_outlasts_a_session_that_is_closed_while_editing(page: TerminalClient) -> None:
    opened(page, "vi .bashrc")
    save(page, ".bashrc", "alias say=echo\nexport do=it\n")
    page.simulation.terminal.close(page.session)
    assert TerminalClient(page.simulation, page=True).run("say $do; rm .bashrc") == "it\n"


def test_a_replay_repeats_the_edits(page: TerminalClient) -> None:
    opened(page, "vi again")
    save(page, "again", "kept\n")
    kernel, copy = page.simulation.kernel, Simulation(7, default_config())
    copy.kernel.inbox.replay(list(kernel.inbox.inputs), until_ns=kernel.now_ns)
    assert copy.kernel.trace.digest() == kernel.trace.digest()
    assert TerminalClient(copy, page=True).run("cat again") == "kept\n"
