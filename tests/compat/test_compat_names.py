"""docs/compatibility.md lists the commands and routes that exist, and the Python names that the guides use."""

import ast
import re
from collections.abc import Iterator
from importlib import import_module
from inspect import signature
from pathlib import Path
from pkgutil import resolve_name

import click
import pytest

from orrery.cli.application import application
from orrery.server.web.routes import ROUTES

ROOT = Path(__file__).parents[2]
DOCS = (ROOT / "docs" / "compatibility.md").read_text()


def released(section: str) -> dict[str, list[str]]:
    """The names that a section of the manual lists, by what stands before their colon."""
    names: dict[str, list[str]] = {}
    head = ""
    for line in DOCS.partition(f"## {section}\n")[2].partition("```text\n")[2].partition("```")[0].splitlines():
        if not line.startswith(" "):
            head, _, line = line.partition(":")
            names[head] = []
        names[head] += line.split()
    assert names
    return names


def commands(command: click.Command, name: str) -> Iterator[tuple[str, list[str]]]:
    """Each command with its options and arguments. A group without any is left out."""
    words = [
        word for each in command.params
        for word in ((*each.opts, *each.secondary_opts) if isinstance(each, click.Option) else [str(each.name).upper()])
    ]
    if words or not isinstance(command, click.Group):
        yield name, sorted(words)
    if isinstance(command, click.Group):
        context = click.Context(command)
        for part in command.list_commands(context):
            yield from commands(command.get_command(context, part), f"{name} {part}")


def test_the_page_lists_exactly_the_commands_and_options_that_exist() -> None:
    listed = {command: sorted(words) for command, words in released("Commands").items()}
    assert listed == dict(commands(application, "orrery"))


def test_the_page_lists_exactly_the_routes_that_exist() -> None:
    listed = {f"{method} {path}" for method, paths in released("HTTP routes").items() for path in paths}
    not_promised = re.findall(r"not covered by this promise: `(.+?)`", DOCS)
    assert sorted([*listed, *not_promised]) == sorted(ROUTES)


@pytest.mark.parametrize(("module", "names"), released("Python").items())
def test_every_released_name_can_be_imported(module: str, names: list[str]) -> None:
    assert names
    found = import_module(module)
    assert [name for name in names if not hasattr(found, name)] == []


def test_new_arguments_come_after_the_released_ones() -> None:
    lines = Path(__file__).with_name("released_arguments.txt").read_text().splitlines()[1:]
    wanted = {name: arguments for name, *arguments in map(str.split, lines)}
    found = {name: list(signature(resolve_name(name)).parameters)[: len(wanted[name])] for name in wanted}
    assert found == wanted


def test_the_page_lists_every_name_that_a_guide_or_an_example_imports() -> None:
    guides = [path for path in (ROOT / "docs").rglob("*.md") if path.parent.name != "contributing"]
    programs = [code for path in guides for code in re.findall(r"```python\n(.*?)```", path.read_text(), re.DOTALL)]
    programs += [path.read_text() for path in (ROOT / "examples").rglob("*.py")]
    imports = [node for code in programs for node in ast.walk(ast.parse(code)) if isinstance(node, ast.ImportFrom)]
    used = {(node.module, each.name) for node in imports for each in node.names if node.module.startswith("orrery")}
    assert len(used) > 10
    assert used <= {(module, name) for module, names in released("Python").items() for name in names}
