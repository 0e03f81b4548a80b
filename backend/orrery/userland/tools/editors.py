"""vi, vim and nano: they show a file in the page's editor, and write what is saved there."""

from __future__ import annotations

import re
from collections.abc import Mapping

from orrery.kernel import MILLISECOND
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.userland.files.folders import normal
from orrery.userland.files.identity import WRITE
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.editing import MAX_EDITED, OPENED, SAVED, EditorLink
from orrery.userland.shell.inputs import Io
from orrery.userland.shell.interpreter import Shell
from orrery.userland.shell.lookup import SHELLS
from orrery.userland.tools.tool import Tool, tool

_LOOK_NS, _LOOKS = 50 * MILLISECOND, 20  # a container's client says only after the start that it has an editor
_INSTEAD = "change files with sed -i or cat > FILE"
_NO_PAGE = "the editor opens only when you type its command in the page's terminal, not in a script or pipe"
_TOO_LARGE = f"the editor can open at most {MAX_EDITED >> 10} KiB"
_CHANGED = "the file has been changed since reading it; save again to overwrite it"


async def _edit(shell: Shell, given: ParsedOptions, io: Io) -> int:
    places = [word for word in given.rest if word.startswith("+")]
    given.rest = [word for word in given.rest if word not in places]
    given.at_most(1)
    if wrong := [place for place in places if not re.fullmatch(r"\+[0-9]{0,9}", place)]:
        raise UsageError(f"{wrong[0]} is not simulated; +NUMBER goes to a line")
    link, files, name = await _link(shell, io), shell.files, "".join(given.rest)
    path = normal(shell.path(name)) if name else ""
    text = _text(shell, name) if name and files.exists(path) else None
    link.show({
        "type": OPENED, "keys": "nano" if given.command == "nano" else "vi", "name": name, "text": text or "",
        "place": f"{shell.context.hostname}:{path}", "is_new": text is None, "most_bytes": MAX_EDITED,
        "read_only": "R" in given or "view" in given or (text is not None and not files.can(path, WRITE)),
        "line": int(places[-1][1:] or MAX_EDITED) if places else 1,
    })
    writer = _Writer(shell, path, text)
    try:
        while "text" in (request := await link.next_request()):
            target = normal(shell.path(request["name"]))
            problem = writer.save(target, request["text"])
            link.show({
                "type": SAVED, "name": request["name"], "problem": problem, "command": f"{given.command} {target}",
            })
        return int(request["code"])
    finally:
        link.close()


async def _link(shell: Shell, io: Io) -> EditorLink:
    """Raises UsageError unless a person sits at both the input and the output."""
    terminal = io.stdin.terminal
    is_shown = io.columns > 0 or (terminal is not None and io.out == terminal.write)
    is_script = shell.name.rpartition("/")[2] not in SHELLS and shell.files.exists(shell.path(shell.name))
    await shell.settle()
    for _ in range(_LOOKS if terminal is not None else 0):
        if io.stdin.editor is None:
            await shell.pause(_LOOK_NS)
    if io.stdin.editor is None or io.stdin.editor.is_open or not is_shown or is_script:
        raise UsageError(f"{_NO_PAGE}; {_INSTEAD}")
    return io.stdin.editor


def _text(shell: Shell, name: str) -> str:
    """Raises UsageError for a file that the editor cannot show."""
    files, path = shell.files, shell.path(name)
    if files.size(path) > MAX_EDITED:
        raise UsageError(f"{name}: {_TOO_LARGE}; {_INSTEAD}")
    if (text := files.read(path)) is None:
        raise UsageError(f"{name}: {files.why_not(path)}")
    if "\0" in text or bytes_of(text) != text.encode(errors="replace"):
        raise UsageError(f"{name}: editing a binary file is not simulated")
    return text


class _Writer:
    """Saves texts, and warns once before it overwrites what the person has not seen."""

    def __init__(self, shell: Shell, path: str, text: str | None) -> None:
        self._files, self._opened = shell.files, path
        self._known = {path: text}  # the file that was opened, and the last one that was written
        self._warned = ""

    def save(self, path: str, text: str) -> str:
        """Returns the error message, if there is one."""
        if len(bytes_of(text)) > MAX_EDITED:
            return _TOO_LARGE
        if self._warned != path and self._files.read(path) not in (None, self._known.get(path)):
            self._warned = path
            return _CHANGED if path in self._known else "the file exists; save again to overwrite it"
        if problem := self._files.write(path, text):
            return problem
        self._known, self._warned = {self._opened: self._known[self._opened], path: text}, ""
        return ""


EDITORS: Mapping[str, Tool] = {
    **dict.fromkeys(("vi", "vim"), tool("-R", harmless="-n")(_edit)),
    "nano": tool("-v|--view", harmless="-w|--nowrap -l|--linenumbers -E|--tabstospaces")(_edit),
}
