"""The shell parses words, quotes, pipes, lists, redirections and here-documents, and refuses unsupported syntax."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st
from terminal_client import fresh

from orrery.terminal.completion import split_words
from orrery.userland.regular import compile_pattern
from orrery.userland.shell.conversation import is_complete, is_valid


@pytest.mark.parametrize("text", ["echo 'a", 'echo "a', "a |", "a &&", "a \\", "cat <<EOF\nkind: Pod", "echo $(a"])
def test_an_incomplete_line_continues(text: str) -> None:
    assert not is_complete(f"{text}\n")


@pytest.mark.parametrize("text", ["a | | b", "| a", "a > ", "fi"])
def test_wrong_syntax_is_refused_at_once(text: str) -> None:
    assert is_complete(f"{text}\n") and not is_valid(f"{text}\n")


@given(st.text("ab1 \n'\"\\$(){}[]<>|&;=#!:-`", max_size=30) | st.text(max_size=60))
def test_any_input_is_parsed_or_refused(text: str) -> None:
    split_words(text)
    assert is_complete(text) or not is_valid(text) or "<<" in text or "\\\n" in text


def test_completion_finds_the_word_that_is_being_typed() -> None:
    assert split_words("kubectl get po") == (["kubectl", "get"], "po", "")
    assert split_words("ls | grep -v ") == (["grep", "-v"], "", "")
    assert split_words('echo "a b') == (["echo"], "a b", '"')


@pytest.mark.parametrize("pattern", ["(a+)+$", "(a|a)*b", ".*.*.*.*.*x", "((a|aa))+$", "a?" * 40 + "a" * 40 + "b"])
def test_patterns_do_not_backtrack_forever(pattern: str) -> None:
    made = compile_pattern(pattern, extended=True, fixed=False, ignore_case=False, whole_word=False)
    assert made.search("a" * 4000 + "!") is None


def test_a_pattern_that_refers_to_itself_is_refused() -> None:
    with pytest.raises(ValueError, match="not simulated"):
        compile_pattern("(.*)\\1", extended=True, fixed=False, ignore_case=False, whole_word=False)


def test_basic_and_extended_patterns_differ_as_in_grep() -> None:
    def finds(pattern: str, text: str, *, extended: bool) -> bool:
        made = compile_pattern(pattern, extended=extended, fixed=False, ignore_case=False, whole_word=False)
        return made.search(text) is not None

    assert finds("a\\|b", "b", extended=False) and not finds("a|b", "b", extended=False)
    assert finds("a|b", "b", extended=True) and finds("^[[:digit:]]*x", "12x", extended=False)


def test_a_backslash_joins_two_lines_except_in_single_quotes_and_quoted_documents() -> None:
    terminal = fresh()
    printed = {
        "echo a \\\n  b": "a b\n", "echo a\\\nb": "ab\n", 'echo "a\\\nb"': "ab\n", "echo 'a\\\nb'": "a\\\nb\n",
        "cat <<'END'\na\\\n  b\nEND": "a\\\n  b\n", "cat <<END\na\\\n  b\nEND": "a  b\n",
        "echo a |\\\n cat": "a\n",
    }
    for line, expected in printed.items():
        assert terminal.run(line) == expected, line
