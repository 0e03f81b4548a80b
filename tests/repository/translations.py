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
MODULES_OF_MARKERS = ("orrery.kernel", "orrery.teaching.scenes.scene")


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
    imported = {
        alias.name
        for node in ast.walk(tree)
        if isinstance(node, ast.ImportFrom) and (node.module or "").startswith(MODULES_OF_MARKERS)
        for alias in node.names
        if alias.name in MARKERS
    }
    users = [node for node in tree.body if not (isinstance(node, ast.FunctionDef) and node.name in MARKERS)]
    calls = [
        node
        for user in users
        for node in ast.walk(user)
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id in imported
    ]
    for call in sorted(calls, key=lambda each: (each.lineno, each.col_offset)):
        count = MARKERS[call.func.id]
        texts = [each.value for each in call.args[:count] if isinstance(each, ast.Constant) and each.value]
        if len(texts) != count:
            raise click.ClickException(f"{place}:{call.lineno}: give {call.func.id}() its text as a string literal.")
        yield texts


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


def _placeholders(form: str) -> set[str] | None:
    """Return the names in braces, or None if the braces do not match."""
    try:
        return {name for _, name, _, _ in string.Formatter().parse(form) if name is not None}
    except ValueError:
        return None


def update(template: Catalog, path: Path = CATALOGUE) -> None:
    """Rewrite the catalogue in the order of the code. A reworded sentence keeps its old Korean as a fuzzy entry."""
    catalogue = read(path)
    catalogue.update(template, update_creation_date=False)
    for message in catalogue:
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
