"""bash's `!!`, `!$`, `!3`, `!-2` and `!kub`. A line is expanded before it becomes an input of the run."""

import re
from collections.abc import Sequence

_QUOTED = r"""\\.|'[^']*'?|"(?:\\.|[^"\\])*"?"""
_EVENT = re.compile(rf"{_QUOTED}|\$!|\$\{{!|\[!|(?<!\S)#.*|!(!|\$|-?[0-9]{{1,6}})|^\s*!([a-zA-Z][\w.-]*)", re.DOTALL)
_WORD = re.compile(rf"(?:{_QUOTED}|[^\s|&;<>()])+", re.DOTALL)


def expanded(line: str, history: Sequence[str]) -> str:
    """Quoted text stays as it is. Raises ValueError for a line that the history does not have."""
    def replace(found: re.Match[str]) -> str:
        event = found[1] or found[2]
        if event is None:
            return found[0]
        earlier = _line_of(event, history)
        if earlier is None:
            raise ValueError(f"-bash: !{event}: event not found")
        return "".join(_WORD.findall(earlier)[-1:]) if event == "$" else earlier

    return _EVENT.sub(replace, line)


def _line_of(event: str, history: Sequence[str]) -> str | None:
    if event[0].isalpha():
        return next((line for line in reversed(history) if line.startswith(event)), None)
    number = -1 if event in ("!", "$") else int(event)
    return history[number - (number > 0)] if 0 < abs(number) <= len(history) else None
