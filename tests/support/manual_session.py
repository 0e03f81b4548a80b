"""Types an example of the manual into the terminal of a new cluster."""

from manual import PRINTS
from terminal_client import fresh

ENDLESS = ("journalctl -u kubelet -f", "tcpdump ", "etcd-backup run")


def type_example(text: str) -> None:
    """A line must print what its comment says, or else succeed. One that never ends is interrupted."""
    terminal = fresh()
    for line in text.splitlines():
        if line.startswith(ENDLESS):
            terminal.stream(line, 5)
            printed = terminal.interrupt()
            assert terminal.kind == "ready" and "Error" not in printed, printed
            terminal.run("true")  # or `exit` would pass on the status of the interruption
            continue
        printed = terminal.run(line, limit_s=180)
        if promised := PRINTS.match(line):
            assert promised[2] in printed, f"{line}\n{printed}"
        elif terminal.kind == "ready":
            assert terminal.run("echo $?") == "0\n", f"{line}\n{printed}"
    assert terminal.kind == "ready"
