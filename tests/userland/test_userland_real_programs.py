"""Everyday lines give the same output and exit code in the simulation as with the real programs.

`lines/*.sh` have one case a line. Each runs in a fresh copy of `samples/`: as image debian against bash with the
machine's tools, and as image busybox against `busybox sh` with its applets. A line that begins with `bash: ` or
`busybox: ` runs only there. Error messages may differ, but both sides have one, or neither.

The lines really run on this machine: they must stay inside their folder, use no network, and end at once.
"""

import os
import signal
import subprocess
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

import pytest
from programs import program
from shell_lab import ShellLab
from waiting import HANG_S

from orrery.kernel import SECOND
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.userland.shell.context import Io
from orrery.userland.shell.inputs import LineInput

pytestmark = pytest.mark.integration

HERE = Path(__file__).parent
SAMPLES = {
    path.relative_to(HERE / "samples").as_posix(): path.read_text() if path.is_file() else None
    for path in sorted((HERE / "samples").rglob("*"))
}
FOLDER = "/tmp/work"  # in the simulation; the name of the real one is replaced with it
INSTALLED = ("jq", "envsubst", "column", "rev", "xxd", "hexdump")  # in addition to what the image debian has


class Outcome(NamedTuple):
    out: bytes
    code: int
    complains: bool


def cases() -> list[object]:
    found: list[object] = []
    for path in sorted((HERE / "lines").glob("*.sh")):
        for number, line in enumerate(path.read_text().splitlines(), 1):
            only, _, rest = line.partition(": ")
            shells, line = ([only], rest) if only in ("bash", "busybox") else (["bash", "busybox"], line)
            if line and not line.startswith("#"):
                found += [pytest.param(shell, line, id=f"{path.stem}-{number}-{shell}") for shell in shells]
    return found


@pytest.fixture(scope="session")
def applets(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with busybox under each of its names."""
    busybox, folder = program("busybox"), tmp_path_factory.mktemp("applets")
    for name in subprocess.run([busybox, "--list"], capture_output=True, text=True, check=True).stdout.split():
        (folder / name).symlink_to(busybox)
    return folder


def really(command: list[str], folder: Path, search: str) -> tuple[Outcome, str]:
    for name, text in SAMPLES.items():
        (folder / name).mkdir() if text is None else (folder / name).write_text(text)
    environment = {"PATH": search, "LC_ALL": "C", "TZ": "UTC", "HOME": str(folder), "TMPDIR": str(folder)}
    with subprocess.Popen(
        command, cwd=folder, env=environment, umask=0o022, start_new_session=True,
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
    ) as process:
        try:
            out, err = process.communicate(timeout=HANG_S)
        except subprocess.TimeoutExpired:
            os.killpg(process.pid, signal.SIGKILL)
            raise
    outcome = Outcome(out.replace(bytes(folder), FOLDER.encode()), process.returncode, bool(err))
    return outcome, err.decode(errors="replace")


def simulated(command: list[str]) -> tuple[Outcome, str]:
    lab = ShellLab("debian" if command[0] == "bash" else "busybox", directory=FOLDER)
    if command[0] == "bash":
        lab.context.image = replace(lab.context.image, tools=(*lab.context.image.tools, *INSTALLED))
    lab.files.make_folder(FOLDER)
    for name, text in SAMPLES.items():
        path = f"{FOLDER}/{name}"
        assert not (lab.files.make_folder(path) if text is None else lab.files.write(path, text))
    out, err = list[str](), list[str]()
    shell = lab.shell(LC_ALL="C", TZ="UTC", HOME=FOLDER, TMPDIR=FOLDER)
    code = lab.kernel.run(shell.execute(command, Io(out.append, err.append, LineInput())), limit_ns=3600 * SECOND)
    return Outcome(bytes_of("".join(out)), code, any(err)), "".join(err)


@pytest.mark.parametrize(("shell", "line"), cases())
def test_a_line_gives_what_the_real_programs_give(
    shell: str, line: str, tmp_path_factory: pytest.TempPathFactory, request: pytest.FixtureRequest
) -> None:
    if shell == "bash":
        name, search = "bash", os.defpath
        for needed in (name, *(each for each in INSTALLED if each in line)):
            program(needed)
    else:
        name, search = "sh", str(request.getfixturevalue("applets"))
    folder = tmp_path_factory.mktemp(request.node.callspec.id, numbered=False).resolve()
    real, real_errors = really([name, "-c", line], folder, search)
    ours, our_errors = simulated([name, "-c", line])
    assert ours == real, f"{line}\n real: {real} {real_errors!r}\n ours: {ours} {our_errors!r}"
