"""Connects the terminal to a program in a container, for ``exec``, ``attach``, ``run -i`` and ``debug -i``.

The terminal edits each line itself and sends it whole.
"""

from __future__ import annotations

from contextlib import suppress

from orrery.kernel import SECOND, RpcError, Stream, TimeoutExpired
from orrery.machinery.encoding.streams import CLOSE, EDITOR, RESIZE, STDERR, STDIN, STDOUT, exit_code
from orrery.machinery.objects import Document
from orrery.machinery.resources import PODS
from orrery.machinery.wire import StatusError
from orrery.terminal.command import InputStream, Keyboard
from orrery.terminal.kubectl.errors import Failure, error
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.verb import Kubectl
from orrery.userland.shell.editing import EditorLink

FLAGS = (
    Flag("stdin", False, "Pass stdin to the container.", "bool", "i"),
    Flag("tty", False, "Stdin is a TTY.", "bool", "t"),
    Flag("quiet", False, "Only print output from the remote session.", "bool", "q"),
)
PROMPT_NS = SECOND // 2  # how long the next typed line waits for the program's prompt
ROWS = 24
_CTRL_C, _CTRL_D = "\x03", "\x04"


async def converse(
    kubectl: Kubectl, pod: Document, container: str, *, tty: bool, command: list[str] | None = None
) -> int:
    """Runs a command in a container, or attaches to its main program; returns the exit code. Raises Failure,
    StatusError."""
    invocation, stdin = kubectl.invocation, bool(kubectl.flags["stdin"])
    if tty and stdin and invocation.stdin is not None and not kubectl.flags["quiet"]:
        kubectl.err("Unable to use a TTY - input is not a terminal or the right kind of file\n")
    tty = tty and stdin and invocation.stdin is None
    path = PODS.path(pod["metadata"]["namespace"], pod["metadata"]["name"], "exec" if command else "attach")
    wanted = {"stdin": stdin, "stdout": True, "stderr": not tty, "tty": tty}
    query = {"container": container} | {name: "true" for name, is_wanted in wanted.items() if is_wanted}
    try:
        async with kubectl.api.connect("POST", path, query, {"command": command} if command else None) as stream:
            status = await _Conversation(kubectl, stream, tty=tty).run(stdin=stdin)
    except StatusError as problem:
        if problem.reason != "InternalError":
            raise
        raise error(problem.message) from None
    code = exit_code(status)
    if code is None:
        raise Failure(f"error: {status.get('message', '')}")
    return code


class _Conversation:
    """Both directions of one stream."""

    def __init__(self, kubectl: Kubectl, stream: Stream, *, tty: bool) -> None:
        self._kubectl = kubectl
        self._stream = stream
        self._tty = tty
        self._prompted = kubectl.process.event()
        self._ignores_interrupt = False  # nothing was printed since the last Ctrl-C
        keyboard = kubectl.invocation.keyboard
        self._editor = keyboard.editor if keyboard is not None and tty and kubectl.invocation.is_terminal else None

    async def run(self, *, stdin: bool) -> Document:
        """Returns the Status with which the program ends."""
        sending = self._kubectl.process.spawn(self._send_input(), name="input for a container") if stdin else None
        editor = self._editor
        saving = self._kubectl.process.spawn(self._send_saved(editor), name="saves in a container") if editor else None
        try:
            return await self._print_output()
        except RpcError:
            raise error("Internal error occurred: the command's connection was lost") from None
        finally:
            if sending is not None:
                sending.kill()
            if saving is not None and editor is not None:
                saving.kill()
                editor.close()

    async def _print_output(self) -> Document:
        while (item := await self._stream.next())["channel"] in (STDOUT, STDERR, EDITOR):
            if item["channel"] == EDITOR:
                assert self._editor is not None
                self._editor.show(item["data"])
                continue
            text = item["data"].replace("\r\n", "\n") if self._tty else item["data"]
            (self._kubectl.out if item["channel"] == STDOUT else self._kubectl.err)(text)
            self._ignores_interrupt = False
            if not text.endswith("\n"):
                self._prompted.set()
        return dict(item["data"])

    async def _send_input(self) -> None:
        invocation = self._kubectl.invocation
        if invocation.stdin is not None:
            await self._send_piped(invocation.stdin)
        elif invocation.keyboard is not None:
            await self._send_typed(invocation.keyboard)
        self._send(CLOSE, "")

    async def _send_saved(self, editor: EditorLink) -> None:
        while True:
            self._send(EDITOR, dict(await editor.next_request()))

    async def _send_piped(self, stdin: InputStream) -> None:
        while (piece := await stdin.piece()) is not None:
            self._send(STDIN, piece)

    async def _send_typed(self, keyboard: Keyboard) -> None:
        if self._tty:
            size = {"Width": self._kubectl.invocation.columns, "Height": ROWS}
            self._send(RESIZE, size | ({"Editor": True} if self._editor else {}))
            keyboard.on_interrupt = self._interrupt
        try:
            while True:
                with suppress(TimeoutExpired), self._kubectl.process.timeout(PROMPT_NS):
                    await self._prompted.wait()
                line = await keyboard.next_typed()
                if line is None and not self._tty:
                    return
                self._prompted.clear()
                self._send(STDIN, _CTRL_D if line is None else f"{line}\n")
        finally:
            keyboard.on_interrupt = None

    def _interrupt(self) -> bool:
        """Ctrl-C goes to the program. If that shows no reaction, the next one ends kubectl."""
        if self._ignores_interrupt:
            return False
        self._ignores_interrupt = True
        self._send(STDIN, _CTRL_C)
        return True

    def _send(self, channel: int, data: object) -> None:
        self._stream.send("exec", {"channel": channel, "data": data, "shown": True}, quiet=channel != STDIN)
