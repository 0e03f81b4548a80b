"""Real kubectl and helm against a running server: `python tests/clients/commands.py` plays every file in `commands/`.

A file is a list of shell commands with what their output must contain, one piece a line:

    $ kubectl get pods          must succeed
      Running
    ! kubectl get nothing       must fail
      doesn't have a resource type
    @ kubectl get pods          is repeated until it succeeds with this output; `@!` until it fails
      2/2

Spaces count as one. Each file runs in a folder of its own, and leaves nothing in the cluster that the next one needs.
"""

import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

sys.path[:0] = [str(Path(__file__).parents[1] / "support"), str(Path(__file__).parent)]

from live_server import LiveServer  # noqa: E402
from real_tools import PACKAGES, tools  # noqa: E402
from waiting import HANG_S, let_pass, until  # noqa: E402

FILES = sorted((Path(__file__).parent / "commands").glob("*.txt"))
PACE = 5.0  # virtual seconds a second


class Command(NamedTuple):
    text: str
    fails: bool
    repeats: bool
    expected: tuple[str, ...]


def read(file: Path) -> Iterator[Command]:
    for block in re.split(r"\n(?=[$!@])", file.read_text()):
        head, *expected = block.strip("\n").split("\n")
        mark, _, text = head.partition(" ")
        if mark != "#":
            yield Command(text, "!" in mark, "@" in mark, tuple(line.strip() for line in expected))


class Shell:
    """Runs commands with one version's programs, in a folder with a kubeconfig of its own."""

    def __init__(self, server: LiveServer, version: str, folder: Path) -> None:
        self._folder = folder
        config = folder / "kubeconfig"
        shutil.copy(server.kubeconfig, config)
        self._environment = {
            **os.environ, "PATH": f"{tools(version)}{os.pathsep}{os.environ['PATH']}", "KUBECONFIG": str(config),
            "HOME": str(folder), "CHART": str(Path(__file__).parent / "chart"),
        }

    def problem(self, command: Command) -> str:
        """What is wrong with the result of a command; "" if it is as expected."""
        if not command.repeats:
            return self._try(command)
        try:
            until(lambda: not self._try(command), lambda: self._try(command), lambda: let_pass(0.5))
        except AssertionError as error:
            return str(error)
        return ""

    def _try(self, command: Command) -> str:
        try:
            done = subprocess.run(
                ["bash", "-o", "pipefail", "-c", command.text], cwd=self._folder, env=self._environment, text=True,
                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=HANG_S,
                check=False,
            )
        except subprocess.TimeoutExpired:
            return f"no end within {HANG_S} s"
        output = " ".join(done.stdout.split())
        if (done.returncode != 0) != command.fails:
            return f"exit code {done.returncode}: {output[:500]}"
        missing = [piece for piece in command.expected if " ".join(piece.split()) not in output]
        return f"{missing} not in: {output[:500]}" if missing else ""


def play(server: LiveServer, version: str, file: Path) -> tuple[int, list[str]]:
    """How many commands a file has, and what is wrong."""
    with tempfile.TemporaryDirectory() as folder:
        shell = Shell(server, version, Path(folder))
        commands = list(read(file))
        found = {each: shell.problem(each) for each in commands}
    return len(commands), [f"{file.stem}: {each.text[:150]}\n    {what}" for each, what in found.items() if what]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("files", nargs="*", help="the beginnings of file names; all without any")
    parser.add_argument("--kubectl", choices=PACKAGES, action="append", help="only this version")
    asked = parser.parse_args()
    chosen = [file for file in FILES if not asked.files or file.stem.startswith(tuple(asked.files))]
    failed = False
    for version in asked.kubectl or PACKAGES:
        with tempfile.TemporaryDirectory() as folder:
            server = LiveServer(Path(folder))
            server.real_time(PACE)
            total, problems = 0, []
            for file in chosen:
                count, found = play(server, version, file)
                total += count
                problems += found
                print(f"  kubectl {version}, {file.stem}: {count - len(found)}/{count}", flush=True)
            server.close()
        print("\n".join(problems))
        print(f"kubectl {version}: {total - len(problems)}/{total}", flush=True)
        failed = failed or bool(problems)
    sys.exit(failed)


if __name__ == "__main__":
    main()
