"""The shell parses words, quotes, pipes, lists, redirections and here-documents, and refuses unsupported syntax."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st
from terminal_client import fresh

from orrery.terminal import grammar
from orrery.terminal.grammar import NeedsScript, Refused, Unfinished, parse, split_words, substitute
from orrery.userland.options import UsageError, read
from orrery.userland.tools.text.patterns import compile_pattern


def words(text: str) -> list[list[str]]:
    """The words of each command in the only pipeline, without their quotes."""
    (pipeline,) = parse(text)
    return [["".join(piece.text for piece in word) for word in command.words] for command in pipeline.commands]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("kubectl get nodes -o wide", [["kubectl", "get", "nodes", "-o", "wide"]]),
        ("kubectl get --raw='/healthz'", [["kubectl", "get", "--raw=/healthz"]]),
        ('tail -f /var/log/audit.log | grep "Pod"', [["tail", "-f", "/var/log/audit.log"], ["grep", "Pod"]]),
        ("echo a\\ b 'c d'e", [["echo", "a b", "c de"]]),
        ("echo 'it''s' \"a\\\"b\"", [["echo", "its", 'a"b']]),
        ("a|b|c", [["a"], ["b"], ["c"]]),
        ("echo x # the rest is a comment", [["echo", "x"]]),
        ("etcdctl \\\n --cacert=x \\\n endpoint health", [["etcdctl", "--cacert=x", "endpoint", "health"]]),
        ("echo a#b", [["echo", "a#b"]]),
    ],
)
def test_a_pipeline_is_split_into_commands_and_words(text: str, expected: list[list[str]]) -> None:
    assert words(text) == expected


def test_lists_are_pipelines_with_their_operators() -> None:
    assert [(p.joint, len(p.commands)) for p in parse("a && b | c || d; e")] == [
        (";", 1), ("&&", 2), ("||", 1), (";", 1)
    ]


def test_redirections_belong_to_their_command() -> None:
    (pipeline,) = parse("sort < in.txt 2>&1 >> out.txt | wc 2> /dev/null")
    first, second = pipeline.commands
    assert [(r.operator, "".join(p.text for p in r.target)) for r in first.redirections] == [
        ("<", "in.txt"), ("2>&1", ""), (">>", "out.txt")
    ]
    assert [r.operator for r in second.redirections] == ["2>"]


def test_a_here_document_ends_at_its_delimiter() -> None:
    with pytest.raises(Unfinished):
        parse("cat > web.yaml <<EOF\nkind: Pod\n")
    first, second = parse("cat > web.yaml <<EOF\nkind: Pod\n  a: $X\nEOF\necho done")
    here = first.commands[0].redirections[1]
    assert (here.text, here.expand) == ("kind: Pod\n  a: $X\n", True)
    assert len(second.commands) == 1
    assert not parse("cat <<'EOF'\n$X\nEOF")[0].commands[0].redirections[0].expand


@pytest.mark.parametrize("text", ["echo 'a", 'echo "a', "a |", "a &&", "a \\"])
def test_an_incomplete_line_continues(text: str) -> None:
    with pytest.raises(Unfinished):
        parse(text)


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("a | | b", "unexpected token `|'"),
        ("| a", "unexpected token `|'"),
        ("a &", "no background jobs"),
        ("a > ", "unexpected token"),
    ],
)
def test_wrong_syntax_is_refused_by_name(text: str, sentence: str) -> None:
    with pytest.raises(Refused, match=sentence.replace("(", r"\(").replace("|", r"\|")):
        parse(text)


@pytest.mark.parametrize(
    "text",
    [
        "for x in 1 2; do echo; done", "echo $(date)", 'echo "$(date)"', "echo a`date`", "(a)", "a {1..3}", "! a",
        "echo ${X:-y}", "cat <<EOF\n$(date)\nEOF", "f() { a; }", "a <<< b", "[[ a == b ]]",
    ],
)
def test_more_than_pipelines_needs_a_script(text: str) -> None:
    with pytest.raises(NeedsScript):
        parse(text)


@pytest.mark.parametrize(
    "text", ["echo '$(date) ${X:-y} `x`'", 'echo "\\$(date) \\`x\\`"', "cat <<'EOF'\n$(x)\nEOF", "a ${X}"]
)
def test_quoted_text_needs_no_script(text: str) -> None:
    assert len(parse(text)) == 1


@given(st.text(max_size=60))
def test_any_input_is_parsed_or_refused(text: str) -> None:
    split_words(text)
    try:
        parse(text)
    except (NeedsScript, Refused, Unfinished):
        pass


def test_variables_are_expanded_unless_escaped() -> None:
    assert substitute("$A-${B}-$C-\0A", {"A": "1", "B": "2"}) == "1-2--$A"


def test_completion_finds_the_word_that_is_being_typed() -> None:
    assert split_words("kubectl get po") == (["kubectl", "get"], "po", "")
    assert split_words("ls | grep -v ") == (["grep", "-v"], "", "")
    assert split_words('echo "a b') == (["echo"], "a b", '"')


def test_flags_are_parsed_as_by_the_real_tools() -> None:
    flags, short = {"lines": True, "follow": False, "unit": True}, {"n": "lines", "f": "follow", "u": "unit"}
    options = read(["-u", "kubelet", "-fn5", "--lines=7", "x", "--", "-y"], flags, short)
    assert options.all("lines") == ["5", "7"] and options.last("unit") == "kubelet" and "follow" in options
    assert options.rest == ["x", "-y"]
    with pytest.raises(UsageError, match="unknown flag: --no"):
        read(["--no"], flags, short)
    with pytest.raises(UsageError, match="flag needs an argument: -n"):
        read(["-n"], flags, short)


@pytest.mark.parametrize("pattern", ["(a+)+$", "(a|a)*b", ".*.*.*.*.*x", "((a|aa))+$", "a?" * 40 + "a" * 40 + "b"])
def test_patterns_do_not_backtrack_forever(pattern: str) -> None:
    made = compile_pattern(pattern, extended=True, fixed=False, ignore_case=False, whole_word=False)
    assert made.search("a" * 4000 + "!") is None


def test_a_pattern_that_refers_to_itself_is_refused() -> None:
    with pytest.raises(ValueError, match="no references"):
        compile_pattern("(.*)\\1", extended=True, fixed=False, ignore_case=False, whole_word=False)


def test_basic_and_extended_patterns_differ_as_in_grep() -> None:
    def finds(pattern: str, text: str, *, extended: bool) -> bool:
        made = compile_pattern(pattern, extended=extended, fixed=False, ignore_case=False, whole_word=False)
        return made.search(text) is not None

    assert finds("a\\|b", "b", extended=False) and not finds("a|b", "b", extended=False)
    assert finds("a|b", "b", extended=True) and finds("^[[:digit:]]*x", "12x", extended=False)
    assert grammar.parse("grep 'a\\|b'")


def test_a_backslash_joins_two_lines_except_in_single_quotes_and_quoted_documents() -> None:
    terminal = fresh()
    printed = {
        "echo a \\\n  b": "a b\n", "echo a\\\nb": "ab\n", 'echo "a\\\nb"': "ab\n", "echo 'a\\\nb'": "a\\\nb\n",
        "cat <<'END'\na\\\n  b\nEND": "a\\\n  b\n", "cat <<END\na\\\n  b\nEND": "a  b\n",
        "echo a |\\\n cat": "a\n",
    }
    for line, expected in printed.items():
        assert terminal.run(line) == expected, line
        assert terminal.run(f"x=$(true); {line}") == expected, line  # the interpreter of scripts reads this one
