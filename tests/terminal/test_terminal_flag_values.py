"""kubectl reads lists and numbers in flags as the real one does."""

import json
import subprocess
from pathlib import Path

import pytest
from real_tools import USUAL_VERSION, tools
from terminal_client import fresh
from waiting import HANG_S

from orrery.terminal.kubectl.flags import GLOBAL, Flag, Flags
from orrery.terminal.kubectl.registry import VERBS
from orrery.terminal.kubectl.verb import Verb
from orrery.userland.options import UsageError


def value(flag: Flag, text: str) -> object:
    flags = Flags([flag])
    flags.parse([f"--{flag.name}={text}"])
    return flags[flag.name]


@pytest.mark.parametrize(("kind", "text", "expected"), [
    ("array", 'k="q",b', ['k="q",b']), ("strings", '"a,""b""",,c', ['a,"b"', "", "c"]), ("strings", "a\nb", ["a"]),
    ("strings", "", []), ("pairs", "a=b,c", ["a=b,c"]), ("pairs", '"a=b,c",d=e', ["a=b,c", "d=e"]),
    ("int", "-007", -7),
])
def test_each_kind_of_flag_reads_its_value(kind: str, text: str, expected: object) -> None:
    assert value(Flag("x", (), "", kind), text) == expected


@pytest.mark.parametrize(("kind", "text", "problem"), [
    ("strings", '한"b', 'parse error on line 1, column 4: bare " in non-quoted-field'),
    ("strings", '"a"b', 'parse error on line 1, column 3: extraneous or missing " in quoted-field'),
    ("strings", '"a', 'parse error on line 1, column 3: extraneous or missing " in quoted-field'),
    ("strings", 'x,"a\nb"c', "record on line 1; parse error on line 2, column 2: extraneous"), ("strings", "\n", "EOF"),
    ("int", "9" * 5000, "value out of range"), ("int", str(2**63), "value out of range"),
    ("int", "٣", "invalid syntax"),
], ids=lambda text: text[:20])
def test_a_wrong_value_gets_the_real_message(kind: str, text: str, problem: str) -> None:
    with pytest.raises(UsageError, match=problem):
        value(Flag("x", (), "", kind), text)


@pytest.mark.integration
def test_a_literal_keeps_its_quotes_and_a_wrong_path_is_an_error() -> None:
    client = fresh()
    printed = client.run("""kubectl create configmap a --from-literal='k="q"' -o json""")
    assert json.loads(printed)["data"] == {"k": '"q"'}
    assert client.run("kubectl get cm --sort-by='.metadata.managedFields[9]'").startswith("error: ")


def lists_of(verbs: tuple[Verb, ...]) -> list[tuple[str, Flag]]:
    own = [(verb.name, flag) for verb in verbs for flag in verb.flags if flag.kind in ("strings", "array", "pairs")]
    return own + [each for verb in verbs for each in lists_of(verb.verbs)]


@pytest.mark.integration
def test_every_list_flag_refuses_the_quotes_that_the_real_one_refuses(tmp_path: Path) -> None:
    """With --help, kubectl reads its flags and contacts no server."""
    for command, flag in [*lists_of(VERBS), *(("get", flag) for flag in GLOBAL if flag.kind == "array")]:
        for text in ('k="q"', 'k="q",a=b'):
            words = [tools(USUAL_VERSION) / "kubectl", *command.split(), f"--{flag.name}={text}", "--help"]
            real = subprocess.run(words, env={"HOME": str(tmp_path)}, capture_output=True, text=True, timeout=HANG_S)
            try:
                value(flag, text)
                ours = ""
            except UsageError as error:
                ours = f"error: {error}"
            assert ours == real.stderr.partition("\n")[0], f"{command} --{flag.name}"
