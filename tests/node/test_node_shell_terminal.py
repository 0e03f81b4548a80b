"""Shells that read commands from a client, the terminal in front of them, and tar."""

import io
import tarfile
from collections.abc import Callable

from shell_lab import ShellLab

from orrery.kernel import SECOND
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.userland.shell.context import Io
from orrery.userland.shell.inputs import LineInput, LiveInput
from orrery.userland.shell.terminal import ContainerTerminal


class Person:
    """Somebody at `kubectl exec -it web -- sh`. `types` gives what the screen shows next."""

    def __init__(self, lab: ShellLab, *command: str) -> None:
        self._lab = lab
        self._screen: list[str] = []
        self.stdin = LiveInput(lab.kernel)
        terminal = ContainerTerminal(self.stdin, self._screen.append)
        self.type: Callable[[str], None] = terminal.type
        console = Io(terminal.write, terminal.write, self.stdin)
        self.task = lab.kernel.spawn(lab.shell().execute([*command], console), name="exec")
        self.prompt = self.types("")

    def types(self, keys: str) -> str:
        self._screen.clear()
        self.type(keys)
        self._lab.kernel.run_for(2 * SECOND)
        return "".join(self._screen)


def test_a_terminal_echoes_keys_and_runs_each_line() -> None:
    person = Person(ShellLab(), "sh")
    assert person.prompt == "/ # "
    assert person.types("cd /tmp\r") == "cd /tmp\r\n/tmp # "
    assert person.types("ecx\x7fho hi\r") == "ecx\b \bho hi\r\nhi\r\n/tmp # "
    assert person.types("\x1b[A\r").endswith("echo hi\r\nhi\r\n/tmp # ")
    assert person.types("if true; then\r") == "if true; then\r\n> "
    assert person.types("echo yes; fi\r") == "echo yes; fi\r\nyes\r\n/tmp # "
    assert person.types("fi\r").endswith('syntax error: unexpected "fi"\r\n/tmp # ')
    assert person.types("exit 3\r") == "exit 3\r\n" and person.task.result == 3


def test_ctrl_c_ends_the_command_but_not_the_shell_and_ctrl_d_ends_the_input() -> None:
    person = Person(ShellLab(), "sh")
    assert person.types("sleep 1000\r") == "sleep 1000\r\n"
    assert person.types("\x03") == "^C\r\n/ # "
    assert person.types("echo $?\r") == "echo $?\r\n130\r\n/ # "
    assert person.types("cat\r") + person.types("a\r") + person.types("\x04") == "cat\r\na\r\na\r\n/ # "
    person.types("\x04")
    assert person.task.done


def test_a_script_sent_to_sh_runs_line_by_line_and_its_commands_read_what_follows() -> None:
    lab, written = ShellLab(), list[str]()
    stdin = LiveInput(lab.kernel)
    running = lab.kernel.spawn(lab.shell().execute(["sh"], Io(written.append, written.append, stdin)), name="exec")
    stdin.feed("read name\nweb\necho $name\ncat <<E\nin")
    lab.kernel.run_for(SECOND)
    assert "".join(written) == "web\n"
    stdin.feed(" text\nE\nexit 4\n")
    lab.kernel.run_for(SECOND)
    assert ("".join(written), running.result) == ("web\nin text\n", 4)


def test_tar_copies_binary_files_in_both_directions() -> None:
    lab, written, packed = ShellLab(), list[str](), io.BytesIO()
    data = bytes(range(256))
    with tarfile.open(fileobj=packed, mode="w") as archive:
        member = tarfile.TarInfo("folder/file")
        member.size = len(data)
        archive.addfile(member, io.BytesIO(data))

    def run(*words: str, given: str = "") -> int:
        return lab.kernel.run(
            lab.shell().execute([*words], Io(written.append, lambda text: None, LineInput(given))), limit_ns=SECOND
        )

    assert run("tar", "-xmf", "-", "-C", "/srv", given=text_of(packed.getvalue())) == 0
    assert bytes_of(lab.files.read("/srv/folder/file") or "") == data
    assert run("tar", "cf", "-", "/srv/folder") == 0
    with tarfile.open(fileobj=io.BytesIO(bytes_of("".join(written)))) as archive:
        assert archive.getnames() == ["srv/folder", "srv/folder/file"]
        content = archive.extractfile("srv/folder/file")
        assert content is not None and content.read() == data
    assert run("tar", "cf", "-", "/missing") == 1


def test_a_file_above_the_limit_does_not_fit() -> None:
    assert ShellLab().files.write("/tmp/large", "x" * (1 << 20) + "x") == "No space left on device"
