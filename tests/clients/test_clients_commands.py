"""A sample of the commands that `make clients` plays with real kubectl and helm."""

import pytest
from commands import FILES, PACKAGES, play, read
from live_server import LiveServer

pytestmark = [pytest.mark.integration, pytest.mark.clients]
SAMPLE = [("1.32", "6-nodes"), ("1.37", "5-access"), ("1.37", "8-helm")]


@pytest.mark.parametrize(("version", "name"), SAMPLE)
def test_the_commands_of_a_file_give_the_right_result(server: LiveServer, version: str, name: str) -> None:
    server.real_time(5)
    (file,) = (file for file in FILES if file.stem == name)
    count, problems = play(server, version, file)
    assert count > 10 and problems == []


def test_there_are_enough_commands_for_each_version() -> None:
    assert sum(1 for file in FILES for _ in read(file)) >= 250 and set(PACKAGES) == {"1.32", "1.37"}
