"""The links from a chapter's texts to the glossary: [[ID]], or [[ID|other words]]."""

import re
from collections.abc import Collection, Iterator

from orrery.teaching.lessons.format import Exercise
from orrery.teaching.lessons.suggestions import with_suggestion

TERM = re.compile(r"\[\[([a-z0-9-]+)(?:\|([^\[\]]+))?\]\]")


def unknown_terms(chapter: Exercise, known: Collection[str]) -> Iterator[tuple[str, str]]:
    """The mistakes, with their places."""
    for at, step in enumerate(chapter.steps):
        for name in dict.fromkeys(name for name, _ in TERM.findall(step.model_dump_json())):
            if name not in known:
                yield f"steps[{at}]", with_suggestion(f"the glossary has no term '{name}'", name, known)
