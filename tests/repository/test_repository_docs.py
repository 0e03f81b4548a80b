"""Links and file names in the manual exist, and every key of a configuration file is documented."""

import ast
import json
import re
from pathlib import Path

import pytest
from manual import BLOCK, PAGES, ROOT

BACKEND = ROOT / "backend" / "orrery"
SUFFIXES = (".py", ".ts", ".svelte", ".md", ".txt")


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_links_and_files_exist(page: Path) -> None:
    text = page.read_text()
    links = [link.partition("#")[0] for link in re.findall(r"\]\(([^)]+)\)", text) if "://" not in link]
    assert [link for link in links if link and not (page.parent / link).exists()] == []
    files = [name for name in re.findall(r"`([\w/.]+)`", text) if "/" in name[:-1] and name.endswith((*SUFFIXES, "/"))]
    folders = (ROOT, BACKEND, page.parent, page.parent / "src")
    assert [name for name in files if not any((folder / name).exists() for folder in folders)] == []


def test_the_commands_for_the_page_exist() -> None:
    """`test_clients_docs` runs those of the other pages."""
    scripts = json.loads((ROOT / "frontend" / "package.json").read_text())["scripts"]
    ((language, text),) = BLOCK.findall((ROOT / "frontend" / "README.md").read_text())
    named = [re.fullmatch(r"npm (?:run )?(\w+)", line) for line in text.splitlines()]
    assert language == "sh" and named and all(each and each[1] in scripts for each in named)


def test_every_configuration_key_is_documented() -> None:
    described = (ROOT / "docs" / "configuration.md").read_text()
    keys = set()
    for node in ast.walk(ast.parse((BACKEND / "cluster" / "load.py").read_text())):
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr in ("get", "need"):
            keys |= {each.value for each in node.args[:1] if isinstance(each, ast.Constant)}
    assert len(keys) > 20
    assert sorted(key for key in keys if not re.search(rf"\b{key}\b", described)) == []


def docstrings_of_packages() -> list[tuple[Path, str]]:
    files = sorted(BACKEND.rglob("__init__.py"))
    return [(file.parent, ast.get_docstring(ast.parse(file.read_text())) or "") for file in files]


def listed(docstring: str) -> list[str]:
    """The modules and folders at the start of the rows of a table."""
    rows = re.findall(r"(?m)^ {0,8}((?:`*[a-z]\w*(?:\.py|/)?`*(?:, )?)+) {2,}\S", docstring)
    return re.findall(r"\w+", " ".join(rows).replace(".py", ""))


def test_the_modules_in_a_packages_docstring_exist() -> None:
    missing = [
        f"{package.relative_to(BACKEND)}: {name}"
        for package, docstring in docstrings_of_packages() for name in listed(docstring)
        if not (package / name).exists() and not (package / f"{name}.py").exists()
    ]
    assert not missing, ", ".join(missing)


def test_a_docstring_that_lists_folders_lists_all_of_them() -> None:
    """A folder is listed at the start of a row, or anywhere as `name/`."""
    forgotten = []
    for package, docstring in docstrings_of_packages():
        folders = {file.parent.name for file in package.glob("*/__init__.py")}
        named = {*listed(docstring), *re.findall(r"(?<![\w/])(\w+)/(?!\w)", docstring)}
        if folders & named:
            forgotten += [f"{package.relative_to(BACKEND)}: {name}" for name in sorted(folders - named)]
    assert not forgotten, ", ".join(forgotten)
