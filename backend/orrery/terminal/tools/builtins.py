"""The shell's own commands: help, echo, history, clear, exit, export, sleep, true, false."""

from __future__ import annotations

from orrery.kernel import SECOND, localized, sleep
from orrery.terminal import expand
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.userland.options import UsageError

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


async def echo(shell: ShellState, invocation: Invocation) -> int:
    words = list(invocation.arguments)
    end = "\n"
    while words and words[0] in ("-n", "-e", "-ne", "-en"):
        flag = words.pop(0)
        end = "" if "n" in flag else end
        if "e" in flag:
            words = [word.replace("\\n", "\n").replace("\\t", "\t") for word in words]
    invocation.stdout(" ".join(words) + end)
    return 0


async def history(shell: ShellState, invocation: Invocation) -> int:
    for number, line in enumerate(shell.history, 1):
        invocation.stdout(f"{number:5}  {line}\n")
    return 0


async def clear(shell: ShellState, invocation: Invocation) -> int:
    shell.clear()
    return 0


async def exit_(shell: ShellState, invocation: Invocation) -> int:
    """Returns to the client."""
    client = shell.services.config.client.name
    if shell.host.name == client:
        invocation.stdout(
            shell.translated(
                localized(
                    "you are already on the client. To go to another host: ssh cp-1",
                    "이미 클라이언트에 있습니다. 다른 호스트로 가려면: ssh cp-1",
                )
            )
            + "\n"
        )
    else:
        invocation.stdout(f"logout\nConnection to {shell.host.name} closed.\n")
        shell.next_host = client
    return 0


async def export(shell: ShellState, invocation: Invocation) -> int:
    for word in invocation.arguments:
        assigned = expand.assignment(word)
        if assigned is not None:
            shell.remember(shell.variables, *assigned)
    if not invocation.arguments:
        await env(shell, invocation)
    return 0


async def alias(shell: ShellState, invocation: Invocation) -> int:
    """``alias k=kubectl``. Without arguments: prints them."""
    for word in invocation.arguments:
        name, _, text = word.partition("=")
        shell.remember(shell.aliases, name, text)
    if not invocation.arguments:
        invocation.stdout("".join(f"alias {name}='{text}'\n" for name, text in shell.aliases.items()))
    return 0


async def env(shell: ShellState, invocation: Invocation) -> int:
    for name, value in shell.variables.items():
        if name.isidentifier():
            invocation.stdout(f"{name}={value}\n")
    return 0


async def sleep_(shell: ShellState, invocation: Invocation) -> int:
    text = invocation.arguments[0] if invocation.arguments else ""
    units = {"s": 1, "m": 60, "h": 3600}
    number = text.rstrip("smh")
    try:
        span_s = float(number) * units.get(text[len(number) :] or "s", 1)
    except ValueError:
        raise UsageError(f"invalid time interval ‘{text}’") from None
    await sleep(round(min(span_s, 86400 * 365) * SECOND))
    return 0


async def true(shell: ShellState, invocation: Invocation) -> int:
    return 0


async def false(shell: ShellState, invocation: Invocation) -> int:
    return 1
