"""Links and file names in the manual exist, its pages are short and in the index, and generated ones are current."""

import ast
import json
import re
from pathlib import Path

import pytest
from generated_pages import GENERATED
from manual import BLOCK, DOCS, GUIDES, MANUAL, PAGES, ROOT, blocks_of, prose

from orrery import __version__
from orrery.cluster import ConfigError, kubelets, parse
from orrery.cluster.keys import CLUSTER_KEYS
from orrery.server.web.manual.sources import anchor_of

BACKEND = ROOT / "backend" / "orrery"
SUFFIXES = (".py", ".ts", ".svelte", ".md", ".txt", ".yaml")
LINK = re.compile(r"\[([^]]*)\]\(([^)]+)\)")
MAX_ROW, MAX_WORDS, MAX_WORDS_OF_A_GUIDE = 240, 1750, 750
MAX_WORDS_OF_THE_MANUAL = 50_000


def anchors(page: Path) -> set[str]:
    headings = re.findall(r"(?m)^#+ (.+)$", prose(page))
    return {anchor_of(heading) for heading in headings}


def targets(page: Path) -> list[tuple[Path, str]]:
    """The files that a page links to, each with its anchor."""
    links = [link.partition("#") for _, link in LINK.findall(prose(page)) if "://" not in link]
    return [((page.parent / file).resolve() if file else page, anchor) for file, _, anchor in links]


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_links_and_files_exist(page: Path) -> None:
    assert [file for file, _ in targets(page) if not file.exists()] == []
    assert [(file.name, anchor) for file, anchor in targets(page) if anchor and anchor not in anchors(file)] == []
    names = re.findall(r"`(\w[\w/.-]+)`", prose(page))
    files = [name for name in names if "/" in name[:-1] and name.endswith((*SUFFIXES, "/"))]
    folders = (ROOT, BACKEND, page.parent, page.parent / "src")
    assert [name for name in files if not any((folder / name).exists() for folder in folders)] == []


def test_the_architecture_names_every_package_and_only_existing_folders() -> None:
    rows = re.findall(r"(?m)^\| (`\w+`(?:, `\w+`)*) \| (.*) \|$", (ROOT / "ARCHITECTURE.md").read_text())
    folders = {tuple(re.findall(r"\w+", names)): re.findall(r"`(\w+)/`", text) for names, text in rows}
    assert {name for names in folders for name in names} == {file.parent.name for file in BACKEND.glob("*/__init__.py")}
    assert [one for names, some in folders.items() for one in some if not (BACKEND / names[0] / one).is_dir()] == []


def test_pages_that_the_code_names_exist() -> None:
    files = [*BACKEND.rglob("*.py"), *(ROOT / "tests").rglob("*.py"), *(ROOT / "examples").glob("*.yaml")]
    named = {name for file in files for name in re.findall(r"\bdocs/[\w/-]+\.md", file.read_text())}
    assert named and [name for name in sorted(named) if not (ROOT / name).exists()] == []


def test_the_index_leads_to_every_page() -> None:
    index = DOCS / "README.md"
    assert {*MANUAL} - {file for file, _ in targets(index)} == {index, ROOT / "README.md"}
    decisions = DOCS / "decisions" / "README.md"
    assert {*decisions.parent.iterdir()} - {file for file, _ in targets(decisions)} == {decisions}
    assert (index, "") in targets(ROOT / "README.md")


@pytest.mark.parametrize("page", [*MANUAL, ROOT / "ARCHITECTURE.md"], ids=lambda page: str(page.relative_to(ROOT)))
def test_pages_and_their_rows_are_short(page: Path) -> None:
    text = LINK.sub(r"\1", prose(page))
    assert [row for row in text.splitlines() if row.startswith("|") and len(row) > MAX_ROW] == []
    words = sum(word != "|" for word in text.split())
    assert page in GENERATED or words <= (MAX_WORDS_OF_A_GUIDE if page in GUIDES else MAX_WORDS)


def test_the_whole_manual_is_short() -> None:
    words = (word for page in DOCS.rglob("*.md") if page not in GENERATED for word in page.read_text().split())
    assert sum(word not in ("|", "---") for word in words) <= MAX_WORDS_OF_THE_MANUAL


def test_the_changelog_begins_with_this_version() -> None:
    assert re.findall(r"(?m)^## (.*)$", (ROOT / "CHANGELOG.md").read_text())[0] == __version__


@pytest.mark.parametrize("page", GENERATED, ids=lambda page: page.name)
def test_a_generated_page_is_current(page: Path) -> None:
    assert page.read_text() == GENERATED[page](), "run `make docs`"


def test_the_readme_says_at_once_how_to_run_and_test() -> None:
    first = "\n".join((ROOT / "README.md").read_text().splitlines()[:20])
    assert re.findall(r"(?m)^(make \w+) +#.* minute", first) == ["make run", "make test"]


def test_the_korean_readme_has_only_commands_and_figures_of_the_english_one() -> None:
    def commands(name: str) -> set[tuple[str, ...]]:
        lines = (line.partition("#") for text in blocks_of(ROOT / name, "sh") for line in text.splitlines())
        return {(command.strip(), *re.findall(r"\d+", comment)) for command, _, comment in lines}

    assert set() < commands("README.ko.md") <= commands("README.md")


def test_the_commands_for_the_page_exist() -> None:
    """`test_clients_docs` runs those of the other pages."""
    scripts = json.loads((ROOT / "frontend" / "package.json").read_text())["scripts"]
    ((language, text),) = BLOCK.findall((ROOT / "frontend" / "README.md").read_text())
    named = [re.fullmatch(r"npm (?:run )?(\w+)", line) for line in text.splitlines()]
    assert language == "sh" and named and all(each and each[1] in scripts for each in named)


@pytest.mark.parametrize(("key", "text"), [
    ("standbyEtcd", "standbyEtcd: 1"), ("network.jitter", "network: {jitter: 1ms}"),
    ("workers[].zone", "workers: [{zone: a}]"),
])
def test_a_key_works_only_with_its_description(key: str, text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    document = f"apiVersion: orrery.dev/v1\nkind: Cluster\n{text}"
    parse(document)
    monkeypatch.delitem(CLUSTER_KEYS, key)
    with pytest.raises(ConfigError, match="unknown field"):
        parse(document)


def test_every_setting_of_the_kubelet_is_documented() -> None:
    described = (DOCS / "reference" / "kubelet.md").read_text()
    names = {path.partition(".")[0] for path in kubelets._SIMPLE}
    assert sorted(name for name in names if not re.search(rf"\b{name}\b", described)) == []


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
