"""Browser tests wait for what they expect, and `make test` names those that it has to repeat."""

import ast
import runpy
from pathlib import Path

import pytest

TESTS = Path(__file__).resolve().parents[1]
READERS = {
    "all_inner_texts", "get_attribute", "inner_text", "input_value", "is_checked", "is_disabled", "is_enabled",
    "is_hidden", "is_visible", "narration", "shown", "text", "text_content",
}


def reads_the_page(node: ast.AST) -> bool:
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
        return node.func.attr in READERS or (node.func.attr == "count" and not node.args)
    return isinstance(node, ast.Attribute) and ast.unparse(node).endswith("page.url")


def impatient(tree: ast.AST) -> list[ast.Assert]:
    asserts = (node for node in ast.walk(tree) if isinstance(node, ast.Assert))
    return [node for node in asserts if any(map(reads_the_page, ast.walk(node.test)))]


def test_no_browser_test_asserts_a_count_or_text_without_waiting() -> None:
    files = sorted(TESTS.glob("browser/test_*.py"))
    found = [f"{path.name}:{node.lineno}" for path in files for node in impatient(ast.parse(path.read_text()))]
    assert files and found == [], "use Stage.expect or Stage.keeps instead of assert"


def test_every_repeated_test_is_named_with_its_second_result(
    tmp_path: Path, capfd: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    (tmp_path / "pytest.ini").touch()
    (tmp_path / "test_some.py").write_text(
        "import pathlib\n"
        "def test_good(): pass\n"
        "def test_bad(): assert False\n"
        "def test_unreliable():\n"
        "    mark = pathlib.Path(__file__).with_name('ran')\n"
        "    ran = mark.exists(); mark.touch(); assert ran\n"
    )
    runner = runpy.run_path(str(TESTS / "run.py"))
    group = runner["Group"](tmp_path / "cache", (str(tmp_path),))
    assert group.run() == 1
    status, lines = group.repeat()
    assert status == 1
    assert lines == ["failed twice: test_some.py::test_bad", "passed only when repeated: test_some.py::test_unreliable"]
