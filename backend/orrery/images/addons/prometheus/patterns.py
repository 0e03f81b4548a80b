"""Regular expressions for labels. As in Prometheus, they have Go's syntax and must match the whole value."""

from __future__ import annotations

import re

from orrery.machinery.expressions.regex import InvalidPattern, compiled

MAX_LABEL = 64 << 10  # characters in a value that a query or a relabeling rule makes
MAX_GROUPS = 100  # the memory for a match grows with the square of their number
_GROUP = re.compile(r"\$\$|\$(\w+)|\$\{(\w+)\}")


class LabelTooLong(ValueError):
    def __init__(self) -> None:
        super().__init__(f"a label value of more than {MAX_LABEL} characters is not simulated")


class LabelPattern:
    """Creating one raises InvalidPattern; so may matching, in a browser."""

    def __init__(self, pattern: str) -> None:
        if compiled(pattern).groups > MAX_GROUPS:  # an error here quotes only what the user wrote
            raise InvalidPattern(f"a regular expression with more than {MAX_GROUPS} groups is not simulated")
        self._whole = compiled(f"^(?s:{pattern})$")

    def matches(self, value: str) -> bool:
        return self._whole.search(value) is not None

    def expanded(self, value: str, template: str) -> str | None:
        """Returns the template with `$1` and `$name` filled in; None if the value does not match. Raises
        LabelTooLong."""
        found = self._whole.search(value)
        if found is None:
            return None
        texts, size = [value, *(text or "" for text in found.groups())], len(template)
        groups = {str(number): text for number, text in enumerate(texts)}
        groups |= {name: texts[number] for name, number in self._whole.groupindex.items()}

        def filled(place: re.Match[str]) -> str:
            nonlocal size
            text = "$" if place[0] == "$$" else groups.get(place[1] or place[2], "")
            if (size := size + len(text)) > MAX_LABEL:
                raise LabelTooLong
            return text

        return _GROUP.sub(filled, template)


PATTERN_ERRORS = (InvalidPattern, LabelTooLong)
