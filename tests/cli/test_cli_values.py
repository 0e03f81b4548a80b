"""Values typed on the command line: durations, seeds, ports."""

import pytest

from orrery.cli.application import COMMANDS, run
from orrery.cli.values import EtcdPorts


@pytest.mark.parametrize("text", ["", "60", "0s", "-1s", "1d"])
def test_an_invalid_duration_is_named_in_one_sentence(text: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["run", f"--for={text}"]) == 2
    assert f"'{text}' is not a duration: write it as 60s, 5m or 1h30m." in capsys.readouterr().err


@pytest.mark.parametrize("seed", ["abc", "-1", "1.5", "", "9007199254740992", "0x10"])
@pytest.mark.parametrize("command", ["run", "serve"])
def test_an_invalid_seed_is_named_in_one_sentence_with_exit_code_2(
    command: str, seed: str, capsys: pytest.CaptureFixture[str]
) -> None:
    span = ["--for", "1s"] if command == "run" else []
    assert run([command, *span, f"--seed={seed}"]) == 2
    message = capsys.readouterr().err
    assert message.count("\n") == 1
    assert "--seed" in message and seed in message and ("integer" in message or "range" in message)


@pytest.mark.parametrize("ports", ["x", "0", "65536", "", "2379,2379", "1,2,3,4,5,6,7,8", "8000,2379"])
def test_invalid_etcd_ports_give_one_sentence_and_exit_code_2(
    ports: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["serve", f"--etcd-ports={ports}"]) == 2
    message = capsys.readouterr().err
    assert message.count("\n") == 1 and "--etcd-ports" in message


@pytest.mark.parametrize(
    ("text", "ports"),
    [("off", ()), ("2379", tuple(range(2379, 2386))), ("2379, 12379", (2379, 12379)), ("65534", (65534, 65535))],
)
def test_etcd_ports_are_a_list_or_a_first_port_or_off(text: str, ports: tuple[int, ...]) -> None:
    assert EtcdPorts().convert(text, None, None) == ports


def test_an_unknown_command_gives_one_sentence_that_mentions_help(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["fly"]) == 2
    message = capsys.readouterr().err
    assert message.count("\n") == 1
    assert "fly" in message and "orrery --help" in message


@pytest.mark.parametrize("command", list(COMMANDS))
def test_every_command_has_useful_help(command: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run([command, "--help"]) == 0
    text = capsys.readouterr().out
    assert f"orrery {command}" in text
    assert len(text.splitlines()) > 8


def test_help_lists_every_command(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["--help"]) == 0
    text = capsys.readouterr().out
    assert all(command in text for command in COMMANDS)
