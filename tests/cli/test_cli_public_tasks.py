"""A lecturer whose exam uses built-in tasks is told that their solutions are public."""

import pytest

from orrery.cli.application import run as orrery
from orrery.cli.start_message import tell_addresses
from orrery.server.web.server import ServerOptions
from orrery.teaching.lessons.reading import read

LESSON = "format: lesson/1\ntitle: Midterm\nparts: [{title: Tasks, minutes: 30, steps: [{exercise: blocked-drain}]}]\n"
WARNING = "solutions are public in every copy of Orrery: blocked-drain."


@pytest.mark.integration
@pytest.mark.parametrize("is_exam", [True, False])
def test_the_check_and_the_server_name_the_built_in_tasks_of_an_exam(tmp_path, capsys, is_exam):
    (file := tmp_path / "midterm.yaml").write_text(LESSON + "exam: true\n" * is_exam)
    assert orrery(["lesson", "check", str(file), "--seeds", "0"]) == 0
    assert (WARNING in capsys.readouterr().out) == is_exam
    tell_addresses(ServerOptions("127.0.0.1", 8000, 6443, (), lessons=(read(file.read_text()).lesson,)), 0)
    assert (WARNING in capsys.readouterr().err) == is_exam
