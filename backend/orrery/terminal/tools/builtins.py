"""The terminal's own commands: help and history."""

from __future__ import annotations

from orrery.kernel import localized
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState

_TITLES = {
    "cluster": localized("Cluster", "클러스터"),
    "host": localized("This host", "호스트"),
    "files": localized("Files and text", "파일과 텍스트"),
    "shell": localized("Shell", "셸"),
}
_TRAILER = localized(
    "You can use |, &&, ||, ;, >, >>, <, <<EOF, $(…), for, while and if. Tab completes, Ctrl-C interrupts, Ctrl-R "
    "searches the history.\nCommands run on the cluster as it is now. While the clock is paused, they wait.",
    "|, &&, ||, ;, >, >>, <, <<EOF, $(…), for, while, if를 쓸 수 있습니다. Tab은 자동 완성, Ctrl-C는 중단, Ctrl-R은 "
    "기록 검색입니다.\n명령은 현재의 클러스터에서 실행됩니다. 시계가 멈춰 있으면 명령도 기다립니다.",
)


async def help_(shell: ShellState, invocation: Invocation) -> int:
    for group, title in _TITLES.items():
        name = shell.translated(title)
        invocation.stdout(f"\x1b[1m{name}\x1b[0m\n" if invocation.is_terminal else f"{name}\n")
        for name, tool in shell.commands.items():
            if tool.group == group:
                invocation.stdout(f"  {name:<11} {shell.translated(tool.summary)}\n")
    invocation.stdout(f"\n{shell.translated(_TRAILER)}\n")
    return 0


async def history(shell: ShellState, invocation: Invocation) -> int:
    for number, line in enumerate(shell.history, 1):
        invocation.stdout(f"{number:5}  {line}\n")
    return 0
