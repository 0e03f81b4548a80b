"""``>``, ``>>``, ``<``, ``2>&1``, ``<<<`` and here-documents."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable

from orrery.machinery.digits import is_decimal
from orrery.userland.shell.expansion import Expansion
from orrery.userland.shell.grammar import Redirect
from orrery.userland.shell.inputs import Io, LineInput, Write
from orrery.userland.shell.tokens import Word
from orrery.userland.system.memory import MAX_WRITES, TOO_MANY_WRITES, OutOfMemory

_MAX_CHANNELS = 16
_STANDARD = {"/dev/stdin": "0", "/dev/stdout": "1", "/dev/stderr": "2"}


def _drop(text: str) -> None:
    """Discards output, like /dev/null."""


class Redirections:
    """The channels of one command. ``has_failed``: a write to a file did."""

    def __init__(self, expansion: Expansion, now_ns: Callable[[], int]) -> None:
        self._expansion, self._scope, self._now_ns = expansion, expansion.scope, now_ns
        self._channels = {0: expansion.io.stdin, 1: expansion.io.out, 2: expansion.io.err, **self._scope.channels}
        self.has_failed = False

    @property
    def io(self) -> Io:
        stdin, out, err = (self._channels.get(number) for number in range(3))
        return Io(
            out if callable(out) else _drop, err if callable(err) else _drop,
            stdin if isinstance(stdin, LineInput) else LineInput(),
        )

    async def open(self, redirects: Iterable[Redirect]) -> bool:
        """Gives the shell the channels above 2; False after an error, which it reports."""
        for redirect in redirects:
            try:
                await self._open(*redirect)
                if len(self._channels) > _MAX_CHANNELS:
                    raise OSError(f"Too many open files: a simulated shell may have at most {_MAX_CHANNELS}")
            except OSError as error:
                self.io.err(f"{self._scope.name}: {error}\n")
                return False
        self._scope.channels = {number: each for number, each in self._channels.items() if number > 2}
        return True

    async def _open(self, channel: int, mode: str, word: Word) -> None:
        scope, channels = self._scope, self._channels
        if mode == "<" and word[0].kind == "process":
            channels[channel] = LineInput(await scope.output_of(word[0].text, self.io))
            return
        is_pattern = any(part.kind == "text" and not part.quoted and re.search(r"[*?\[]", part.text) for part in word)
        if is_pattern and scope.dialect == "bash" and mode not in ("<<", "<<<"):
            if len(names := await self._expansion.fields([word])) != 1:
                raise OSError(f"{''.join(part.text for part in word)}: ambiguous redirect")
            target = names[0]
        else:
            target = await self._expansion.text(word)
        path = scope.path(target)
        number = target if "&" in mode else _STANDARD.get(path) or re.sub(r"^/(dev|proc/self)/fd/", "", path)
        if mode in ("<<", "<<<"):
            channels[channel] = LineInput(target + "\n" * (mode == "<<<"))
        elif number == "-":
            channels.pop(channel, None)
        elif re.fullmatch(r"\d{1,3}", number) and ("&" in mode or int(number) in channels):
            if int(number) not in channels:
                raise OSError(f"{target}: Bad file descriptor")
            channels[channel] = channels[int(number)]
        elif (device := LineInput() if path == "/dev/null" else await self._device(path)) is not None:
            channels[channel] = device if callable(device) or mode[0] == "<" else _drop
        elif mode[0] == "<":
            if (text := scope.files.read(path)) is None:
                raise self._problem("open", target, scope.files.why_not(path))
            channels[channel] = LineInput(text)
        else:
            is_kept = mode == ">" and "noclobber" in scope.options and scope.files.exists(path)
            if problem := "File exists" if is_kept else scope.files.write(path, "", append=mode == ">>"):
                raise self._problem("create", target, problem)
            channels[channel] = self._writer(path)
        if mode == ">&" and not is_decimal(target) and target != "-":
            channels[2] = channels[channel]

    async def _device(self, path: str) -> LineInput | Write | None:
        try:
            return await self._scope.device(path)
        except OSError as error:
            raise self._problem("open", path, str(error)) from None

    def _problem(self, verb: str, target: str, problem: str) -> OSError:
        return OSError(f"{target}: {problem}" if self._scope.dialect == "bash" else f"can't {verb} {target}: {problem}")

    def _writer(self, path: str) -> Write:
        at_ns, writes, files = -1, 0, self._scope.files

        def write(text: str) -> None:
            nonlocal at_ns, writes
            at_ns, writes = self._now_ns(), writes + 1 if self._now_ns() == at_ns else 1
            if writes > MAX_WRITES:
                raise OutOfMemory(TOO_MANY_WRITES)
            if (problem := files.write(path, text, append=True)) and not self.has_failed:
                self.has_failed = True
                self._expansion.io.err(f"{self._scope.name}: write error: {problem}\n")

        return write
