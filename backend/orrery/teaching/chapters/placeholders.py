"""The capital words that a student must replace in a command or a listing. The page marks the same words."""

import re
from collections.abc import Collection, Mapping

from orrery.kernel import localized
from orrery.records.base import Words
from orrery.records.texts import words
from orrery.teaching.lessons.format import ChapterStep, in_both

WORDS = "NAME|NODE|NUMBER|ADDRESS|IMAGE|FILE|KEY|VALUE|KIND|NAMESPACE|POD|CONTAINER|PORT|COMMAND"
# It does not match a variable (PORT=80, $PORT), a custom column (NAME:.metadata.name) or the heading of a table.
PLACEHOLDER = re.compile(rf"(?<![\w$-])(?<!\$\{{)({WORDS})(?![\w-]|:\.|  |=(?!{WORDS}))")
_SEARCHES = re.compile(r"\b(sed|grep|awk) ")
_CODE = re.compile(r"```(.*?)```|`([^`]*)`", re.DOTALL)


def shown_in(step: ChapterStep) -> frozenset[str]:
    """Returns the placeholders of a step. A word that its solution contains is meant literally."""
    texts = [each for text in (step.say, step.task, *step.hints) for each in (in_both(text).en, in_both(text).ko)]
    code = [listing or inline for text in texts for listing, inline in _CODE.findall(text) if not inline.isalpha()]
    shown, literal = (frozenset(PLACEHOLDER.findall("\n".join(each))) for each in ((*code, *step.type), step.commands))
    return shown - literal


def left_in_line(line: str, among: Collection[str], is_change: bool) -> Words | None:
    """Suggests Undo only if the line has changed something, because Undo would otherwise revert an earlier command."""
    if _SEARCHES.search(line) or not (word := _first(line, among)):
        return None
    return words(localized(
        "`{word}` is a placeholder. Press **Undo**, and then run the command again with the real value.", word=word,
    ) if is_change else localized("`{word}` is a placeholder. Run the command again with the real value.", word=word))


def left_in_files(files: Mapping[str, str], among: Collection[str]) -> Words | None:
    for name, text in files.items() if among else ():
        if word := _first(text, among):
            return words(localized(
                "`{file}` still contains the placeholder `{word}`. Replace it with the real value.",
                file=name.replace("`", "'")[:80], word=word,
            ))
    return None


def _first(text: str, among: Collection[str]) -> str:
    return next((found[1] for found in PLACEHOLDER.finditer(text) if found[1] in among), "")
