"""The parser that all tools read their options with."""

import pytest

from orrery.userland.options import OptionSyntax, UsageError

GREP = OptionSyntax("-i|--ignore-case -A|--after-context= -e= -qps= --color[=]", harmless="-a", number="after-context")


@pytest.mark.parametrize(("line", "order", "rest"), [
    ("-iA1 x", [("ignore-case", ""), ("after-context", "1")], ["x"]),
    ("x -A 2 -", [("after-context", "2")], ["x", "-"]),
    ("--after-context=3 --color x", [("after-context", "3"), ("color", "")], ["x"]),
    ("-e -i -ea=b -- -A", [("e", "-i"), ("e", "a=b")], ["-A"]),
    ("-5 -qps 7 -a", [("after-context", "5"), ("qps", "7"), ("a", "")], []),
])
def test_options_are_read_in_all_their_forms(line: str, order: list[tuple[str, str]], rest: list[str]) -> None:
    given = GREP.read(["/bin/grep", *line.split()])
    assert (given.command, given.order, given.rest) == ("grep", order, rest)


@pytest.mark.parametrize(("line", "said"), [
    ("-iP x", "option -P is unknown or not simulated; supported: -i -A -e -qps --color"),
    ("--perl-regexp", "option --perl-regexp is unknown"),
    ("x -A", "option -A requires an argument"),
])
def test_other_options_are_refused(line: str, said: str) -> None:
    with pytest.raises(UsageError, match=said):
        GREP.read(["grep", *line.split()])


def test_the_options_of_a_command_that_is_run_are_left_to_it() -> None:
    assert OptionSyntax("-s=", mixed=False).read(["timeout", "-s", "9", "5", "ls", "-l"]).rest == ["5", "ls", "-l"]
