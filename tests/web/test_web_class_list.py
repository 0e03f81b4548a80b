"""Class lists as spreadsheets save them, and the folder that keeps a class."""

import os

import pytest

from orrery.server.classroom.class_folder import ClassFolder
from orrery.server.classroom.students.class_list import MOST_LISTED, read_class_list

STUDENTS = [("0071", "김하나"), ("0072", "Bo O'Neil")]
TABLES = {
    "header": "id,name\n0071,김하나\n0072,Bo O'Neil\n",
    "no header": "0071,김하나\r\n0072,Bo O'Neil",
    "name first": "김하나,0071\nBo O'Neil,0072\n",
    "semicolons": "Name;Student ID;Grade\n김하나;0071;1,5\nBo O'Neil;0072;2,0\n",
    "tabs": "학번\t성명\r0071\t김하나\r0072\tBo O'Neil\r",
    "named separator": "sep=|\nid|name\n0071|김하나\n0072|Bo O'Neil\n",
    "quoted": '"id","name","note"\n"0071","김하나","a, ""b"";\nc"\n" 0072 ", "Bo  O\'Neil",""\n',
    "protected ids": "id,name\n'0071,김하나\n\"=\"\"0072\"\"\",Bo O'Neil\n",
    "title": "명단,,,\n,,,\n번호,학과,학 번,이름\n1,전산,0071,김하나\n,,,\n2,전산,0072,Bo O'Neil\n\n",
    "row numbers": "1,전산,0071,김하나,2\n2,전산,0072,Bo O'Neil,3\n",
    "unknown header": "Matrikel;Nachname\n0071;김하나\n0072;Bo O'Neil\n",
    "two names": "First name,Last name,ID number,Email\n김하나,,0071,a@example.org\nBo,O'Neil,0072,b@example.org\n",
    "empty column": "Student,ID,SIS User ID\n김하나,0071,\nBo O'Neil,0072,\n",
}


def test_one_damaged_name_does_not_refuse_the_list():
    assert len(read_class_list("id,name\n1,M\ufffdller\n2,Bo\n".encode())) == 2


def test_a_list_of_a_western_excel_is_read():
    assert [each.name for each in read_class_list("id;name\n1;José Müller\n".encode("cp1252"))] == ["José Müller"]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp949", "utf-16"])
def test_a_list_is_read_however_it_was_saved(encoding):
    assert {name: read_class_list(text.encode(encoding)) for name, text in TABLES.items()} == dict.fromkeys(
        TABLES, STUDENTS
    )


@pytest.mark.parametrize(("text", "students"), [
    ("0071\n0072\n", [("0071", ""), ("0072", "")]),
    ("id,name,department\n0071,,Physics\n", [("0071", "")]),
    ("학번\n0071\n", [("0071", "")]),
    ("name\nHana\nBo\n", [("Hana", "Hana"), ("Bo", "Bo")]),
    ('0071;"Kim, Hana"\n0072;O\'Neil, Bo\n', [("0071", "Kim, Hana"), ("0072", "O'Neil, Bo")]),
])
def test_a_list_may_have_one_column_or_commas_in_names(text, students):
    assert read_class_list(text.encode()) == students


@pytest.mark.parametrize(("data", "said"), [
    (b"", "needs 1 to 2000"),
    (b"id,name\n", "needs 1 to 2000"),
    (b"".join(b"%d,a\n" % (1000 + at) for at in range(MOST_LISTED + 1)), "needs 1 to 2000"),
    (b"PK\3\4abc", "CSV UTF-8"),
    (b"1,\x81\x8d\n", "CSV UTF-8"),
    (b"id,name\n1,a\n\n1,b\n", "lines 2 and 4 have the same id 1"),
    (b"id,name\n1,a\n,b\n", "line 3 is missing"),
    (b"id,name\n2.02601E+11,a\n", "line 2: Excel has rounded"),
    (b"id,name\n1," + b"a" * 101, "line 2 has an id or name longer than"),
    (b'id,name\n1,"a\n2,b\n', "line 2 has an unclosed quotation mark"),
    (b"0071,Hana,5550101\n0072,Bo,5550102\n", "which column contains the ids"),
], ids=lambda value: value if isinstance(value, str) else "")
def test_a_list_that_is_not_clear_is_refused_with_the_place(data, said):
    with pytest.raises(ValueError, match=said):
        read_class_list(data)


def open_folder(data, port, *, is_class=True, state=None):
    return ClassFolder(data, port, is_class=is_class, state=state, say=lambda text: None)


def test_servers_that_run_together_keep_their_classes_apart(tmp_path):
    for _ in range(2):
        folders = [open_folder(tmp_path, port) for port in (8000, 8001, 8001)]
        for number, folder in enumerate(folders):
            assert not folder.people.exists() or folder.people.read_text() == str(number)
            folder.people.write_text(str(number))
        for folder in folders:
            folder.close()


def test_a_class_continues_on_another_port_but_not_in_a_server_without_a_class(tmp_path):
    first = open_folder(tmp_path, 8000)
    first.people.write_text("students")
    first.close()
    alone = open_folder(tmp_path, 8001, is_class=False)
    assert not alone.people.exists()
    alone.close()
    moved = open_folder(tmp_path, 8001)
    assert moved.people.read_text() == "students" and not open_folder(tmp_path, 8002).people.exists()


def test_files_of_the_state_folder_are_moved_once_and_replace_nothing(tmp_path):
    (tmp_path / "class-8000.json").write_text("old")
    os.utime(tmp_path / "class-8000.json", (5, 5))
    folder = open_folder(tmp_path / "data", 8000, state=tmp_path)
    assert (folder.people.read_text(), folder.people.stat().st_mtime) == ("old", 5)
    assert not open_folder(tmp_path / "other", 8000, state=tmp_path).people.exists()
    folder.close()
    (tmp_path / "class-8000.json").write_text("older release again")
    assert open_folder(tmp_path / "data", 8000, state=tmp_path).people.read_text() == "old"
