"""Tests wait for conditions, with the shared helpers, and never for an amount of real time."""

import ast
import re
from pathlib import Path

import pytest

pytestmark = pytest.mark.integration

TESTS = Path(__file__).resolve().parents[1]
READERS = {
    "all_inner_texts", "get_attribute", "inner_text", "input_value", "is_checked", "is_disabled", "is_enabled",
    "is_hidden", "is_visible", "narration", "shown", "text", "text_content",
}
REAL_TIME = re.compile(
    r"time\.(sleep|monotonic|perf_counter)\(|wait_for_timeout\(|asyncio\.sleep\((?!0\))|\"--timeout=\d+s\""
)
MAY_USE_REAL_TIME = (
    "support/waiting.py", "browser/page_time.py",
    # They run a simulation in real time, for real programs.
    "apiserver/apiserver_bridge.py", "support/etcd_pair.py", "support/etcd_sides.py", "support/side_by_side.py",
    # It makes pictures, and tests nothing.
    "browser/manual_pictures.py",
    # `make fuzz` runs for a number of seconds; the tests give it a number of inputs instead.
    "parsers/parser_harness.py",
    # They measure for `make bench-release`, and test nothing.
    "compat/measured_server.py", "compat/server_cost.py",
)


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


def test_only_the_helpers_sleep_or_read_the_machines_clock() -> None:
    files = {str(path.relative_to(TESTS)): path for path in TESTS.rglob("*.py")}
    assert {name for name, path in files.items() if REAL_TIME.search(path.read_text())} == {*MAY_USE_REAL_TIME}
