"""Compares the Korean catalogue with the sentences in the code, and updates it.

    translations.py check              lists missing, unused and mismatched entries; only missing ones are tolerated
    translations.py check --complete   tolerates none
    translations.py update             adds an empty entry for each new sentence, and removes the unused ones

The sentences are read from syntax trees, because Babel's own extractor loses calls inside the arguments of other calls.
"""

import ast
import string
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import click
from babel.messages import Catalog, Message
from babel.messages.pofile import PoFileError, read_po, write_po

PACKAGE = Path(__file__).resolve().parents[2] / "backend" / "orrery"
CATALOGUE = PACKAGE / "translations" / "ko.po"
MARKERS = {"localized": 1, "localized_as": 2, "say": 1}  # how many of the first arguments identify the sentence
MODULE_OF_SAY = "scene"  # other things are called `say` too


class Problem(NamedTuple):
    kind: str
    message: Message

    def __str__(self) -> str:
        place = self.message.locations[0][0] if self.message.locations else CATALOGUE.name
        return f"{self.kind}: {place}: {self.message.id!r}"


def extract(package: Path = PACKAGE) -> Catalog:
    """Return a catalogue of all sentences in the code, without translations."""
    template = Catalog()
    for path in sorted(package.rglob("*.py"), key=lambda each: each.parts):
        place = path.relative_to(package).as_posix()
        for *context, form in _sentences_in(path.read_text("utf-8"), place):
            template.add(form, locations=[(place, None)], context=next(iter(context), None))
    return template


def _sentences_in(source: str, place: str) -> Iterator[list[str]]:
    if not any(name in source for name in MARKERS):
        return
    tree = ast.parse(source)
    users = [node for node in tree.body if not (isinstance(node, ast.FunctionDef) and node.name in MARKERS)]
    calls = [node for user in users for node in ast.walk(user) if isinstance(node, ast.Call)]
    imported = _imported_markers(tree)
    for call in sorted(calls, key=lambda each: (each.lineno, each.col_offset)):
        if marker := _marker_called(call.func, imported):
            count = MARKERS[marker]
            texts = [each.value for each in call.args[:count] if isinstance(each, ast.Constant) and each.value]
            if len(texts) != count:
                raise click.ClickException(f"{place}:{call.lineno}: give {marker}() its text as a string literal.")
            yield texts


def _imported_markers(tree: ast.Module) -> dict[str, str]:
    """Return the markers that a module imports, by the names that they have there."""
    return {
        alias.asname or alias.name: alias.name
        for node in ast.walk(tree)
        if isinstance(node, ast.ImportFrom)
        for alias in node.names
        if _is_marker(alias.name, node.module or "")
    }


def _marker_called(function: ast.expr, imported: dict[str, str]) -> str | None:
    if isinstance(function, ast.Attribute):
        is_marker = function.attr in MARKERS and _is_marker(function.attr, ast.unparse(function.value))
        return function.attr if is_marker else None
    return imported.get(function.id) if isinstance(function, ast.Name) else None


def _is_marker(name: str, module: str) -> bool:
    return name in MARKERS and (name != "say" or module.rpartition(".")[2] == MODULE_OF_SAY)


def read(path: Path = CATALOGUE) -> Catalog:
    try:
        with path.open("rb") as file:
            return read_po(file, abort_invalid=True)
    except PoFileError as error:
        raise click.ClickException(f"{path.name}: {error}; correct that line.") from None


def translated(catalogue: Catalog) -> list[Message]:
    """Return the entries that users see. A fuzzy entry is only a draft."""
    return [each for each in catalogue if each.id and each.string and not each.fuzzy]


def problems(template: Catalog, catalogue: Catalog) -> list[Problem]:
    done = {(each.context, each.id) for each in translated(catalogue)}
    return [
        *(Problem("missing", each) for each in template if each.id and (each.context, each.id) not in done),
        *(Problem("unused", each) for each in catalogue if each.id and not template.get(each.id, each.context)),
        *(Problem("mismatched", each) for each in translated(catalogue) if not _has_same_placeholders(each)),
    ]


def _has_same_placeholders(message: Message) -> bool:
    return _placeholders(message.string) == _placeholders(message.id)


def _placeholders(form: str) -> set[tuple[str | None, ...]] | None:
    """Return each name in braces with its format and conversion, or None if the braces do not match."""
    try:
        return {(name, *how) for _, name, *how in string.Formatter().parse(form) if name is not None}
    except ValueError:
        return None


def update(template: Catalog, path: Path = CATALOGUE) -> None:
    """Rewrite the catalogue in the order of the code. A reworded sentence keeps its old Korean as a fuzzy entry."""
    catalogue = read(path)
    in_use = {each.string for each in translated(catalogue) if template.get(each.id, each.context)}
    catalogue.update(template, update_creation_date=False)
    for message in catalogue:
        if message.previous_id and message.fuzzy and message.string in in_use:  # a new sentence that only looks similar
            message.string, message.flags = "", set()
        message.flags &= {"fuzzy"}  # Babel takes "50 % of" for a placeholder
    with path.open("wb") as file:
        write_po(file, catalogue, width=0, ignore_obsolete=True, include_lineno=False)


@click.group()
def command() -> None:
    """Maintain the Korean catalogue."""


@command.command("update")
def update_command() -> None:
    update(extract())
    _report(problems(extract(), read()))


@command.command("check")
@click.option("--complete", is_flag=True, help="Fail on a missing translation too.")
def check_command(complete: bool) -> None:
    found = problems(extract(), read())
    _report(found)
    sys.exit(any(complete or each.kind != "missing" for each in found))


def _report(found: list[Problem]) -> None:
    remedies = {
        "missing": "Missing entries are shown in English. Run `make translations`, and translate them if you can.",
        "unused": "Run `make translations` to remove the unused entries.",
        "mismatched": "Give each mismatched translation the placeholders of its English sentence.",
    }
    for line in (*found, *dict.fromkeys(remedies[each.kind] for each in found)):
        print(line)
    print(f"{CATALOGUE.relative_to(PACKAGE.parents[1])}: {len(found) or 'no'} entries need attention.")


if __name__ == "__main__":
    command()
