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
    "vertical bars": "학번|이름\n0071|김하나\n0072|Bo O'Neil\n",
    "bars inside cells": "0071,김하나,1|2|3|4\n0072,Bo O'Neil,1|2|3|4\n",
    "tabs after commas": "학번,\t이름\n0071,\t김하나\n0072,\tBo O'Neil\n",
    "named separator": "sep=|\nid|name\n0071|김하나\n0072|Bo O'Neil\n",
    "quoted": '"id","name","note"\n"0071","김하나","a, ""b"";\nc"\n" 0072 ", "Bo  O\'Neil",""\n',
    "protected ids": "id,name\n'0071,김하나\n\"=\"\"0072\"\"\",Bo O'Neil\n",
    "title": "명단,,,\n,,,\n번호,학과,학 번,이름\n1,전산,0071,김하나\n,,,\n2,전산,0072,Bo O'Neil\n\n",
    "row numbers": "1,0071,김하나,2\n2,0072,Bo O'Neil,3\n",
    "unknown header": "Matrikel;Teilnehmer\n0071;김하나\n0072;Bo O'Neil\n",
    "two names": "First name,Last name,ID number,Email\n김하나,,0071,a@example.org\nBo,O'Neil,0072,b@example.org\n",
    "empty column": "Student,ID,SIS User ID\n김하나,0071,\nBo O'Neil,0072,\n",
    "side by side": "학번,이름,학번,이름\n0071,김하나,0072,Bo O'Neil\n",
    "side by side, names first": "Name 1,ID 1,,Name 2,ID 2\n김하나,0071,,Bo O'Neil,0072\n",
    "an empty block": "번호,학번,이름,번호,학번,성명\n1,0071,김하나,3,,\n2,0072,Bo O'Neil,4,,\n",
    "repeated header": "명단\n학번,이름\n0071,김하나\n명단\n학번,이름\n0072,Bo O'Neil\n",
    "second header in another order": "id,name\n0071,김하나\nName,Student ID\nBo O'Neil,0072\n",
    "title with a heading": "담당교수,성명,홍길동\n2026학년도 1학기\n학번,이름\n0071,김하나\n0072,Bo O'Neil\n",
    "total in another column": "번호,학번,이름\n1,0071,김하나\n2,0072,Bo O'Neil\n3,,\n합계,,2\n",
    "total under the names": "name,id\n김하나,0071\nBo O'Neil,0072\nTotal,2\n",
    "total without a header": "0071,김하나\n0072,Bo O'Neil\n합계,2명\n",
    "full and first name": "id,name,first name\n0071,김하나,하나\n0072,Bo O'Neil,Bo\n",
    "sex": "학번,이름,성\n0071,김하나,여\n0072,Bo O'Neil,남\n",
    "two spellings": "학번,이름(한글),이름(영문)\n0071,김하나,Hana Kim\n0072,Bo O'Neil,Bo O'Neil\n",
    "Canvas": (
        "Student,ID,SIS User ID,SIS Login ID,Section,Quiz 1 (881)\n,,,,,Manual Posting\n    Points Possible,,,,,10.00\n"
        "김하나,5501,0071,hana,A,9\nBo O'Neil,5502,0072,bo,A,7\n\"Student, Test\",5503,,8f2c,A,\n"
    ),
    "Moodle": (
        "First name,Last name,ID number,Institution,Department,Email address,Course total (Real)\n"
        "김하나,,0071,,CS,a@example.org,-\nBo,O'Neil,0072,,CS,b@example.org,7.00\nOverall average,,,,,,7.00\n"
    ),
}


def test_one_damaged_name_does_not_refuse_the_list():
    assert len(read_class_list("id,name\n1,M\ufffdller\n2,Bo\n".encode())) == 2


def test_a_list_of_a_western_excel_is_read():
    for name in ("José Müller", "Ana Conceição", "Sean O’Neil"):
        listed = read_class_list(f"id;name\n1001;{name}\n1002;Tom Smith\n".encode("cp1252"))
        assert listed == [("1001", name), ("1002", "Tom Smith")]


@pytest.mark.parametrize("total", [
    "합계,2명", "총 2명,", "계,2", ",총원: 2명", "Total:,2 students", "Grand Total,2", "Count,2", "평균,", "이하 여백,",
])
def test_a_total_is_not_a_student(total):
    assert read_class_list(f"{TABLES['header']}{total}\n".encode("cp949")) == STUDENTS


def test_blocks_side_by_side_are_read_one_after_the_other():
    text = "학번,이름,학번,이름,학번,이름\n01,가,03,다,05,마\n02,나,04,라,,\n합계,5명,,,,\n"
    assert read_class_list(text.encode()) == [("01", "가"), ("02", "나"), ("03", "다"), ("04", "라"), ("05", "마")]


@pytest.mark.parametrize(("text", "names"), [
    ("ID,Name,First name\n1001,Smith,Anna\n1002,Smith,Tom\n", ["Anna Smith", "Tom Smith"]),
    ("ID,Surname,Name\n1001,Smith,Anna\n", ["Anna Smith"]),
    ("ID,Last name,First name,Middle name\n1001,Smith,Anna,May\n1002,Smith,Tom,\n", ["Anna May Smith", "Tom Smith"]),
    ("Matrikelnummer;Name;Vorname\n1001;Weiß;Eva\n", ["Eva Weiß"]),
    ("이름,성,ID 번호,이메일 주소\n하나,김,0071,a@example.org\n", ["김 하나"]),
    ("id,name\n1001,Sum\nsum2,Sum Lee\n", ["Sum", "Sum Lee"]),
    ("jdoe,John Doe\nasmith2,Ann Smith\nbo3,Bo Lee\n", ["John Doe", "Ann Smith", "Bo Lee"]),
])
def test_no_name_and_no_part_of_a_name_is_dropped(text, names):
    assert [each.name for each in read_class_list(text.encode())] == names


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp949", "utf-16"])
def test_a_list_is_read_however_it_was_saved(encoding):
    assert {name: read_class_list(text.encode(encoding)) for name, text in TABLES.items()} == dict.fromkeys(
        TABLES, STUDENTS
    )


@pytest.mark.parametrize(("text", "students"), [
    ("0071\n0072\n", [("0071", ""), ("0072", "")]),
    ("id,name,department\n0071,,Physics\n", [("0071", "")]),
    ("학번\n0071\n", [("0071", "")]),
    ("CS101 | Fall\n학번\n0071\n", [("0071", "")]),
    ("name\nHana\nBo\n", [("Hana", "Hana"), ("Bo", "Bo")]),
    ('0071;"Kim, Hana"\n0072;O\'Neil, Bo\n', [("0071", "Kim, Hana"), ("0072", "O'Neil, Bo")]),
    ("01;Kim, Hana\n02;Lee, Jun;late\n03;Park, Min\n", [("01", "Kim, Hana"), ("02", "Lee, Jun"), ("03", "Park, Min")]),
])
def test_a_list_may_have_one_column_or_commas_in_names(text, students):
    assert read_class_list(text.encode()) == students


@pytest.mark.parametrize(("data", "said"), [
    (b"", "needs 1 to 2000"),
    (b"id,name\n", "needs 1 to 2000"),
    (b"id,name\n" + b"".join(b"%d,a\n" % (1000 + at) for at in range(MOST_LISTED + 1)), "needs 1 to 2000"),
    (b"PK\3\4abc", "CSV UTF-8"),
    (bytes(range(256)), "CSV UTF-8"),
    (b"id,name\n1,a\n\n1,b\n", "lines 2 and 4 have the same id 1"),
    (b"id,name\n1,a\n,b\n", "line 3 is missing"),
    (b"id,name\n2.02601E+11,a\n", "line 2: Excel has rounded"),
    (b"id,name\n1," + b"a" * 101, "line 2 has an id or name longer than"),
    (b'id,name\n1,"a\n2,b\n', "line 2 has an unclosed quotation mark"),
    (b"0071,Hana,5550101\n0072,Bo,5550102\n", "which column contains the ids"),
    (b"0071,Hana,0073,Al\n0072,Bo,0074,Cy\n", "which column contains the ids"),
    ("20240101,컴퓨터공학과,김민준\n20240102,컴퓨터공학과,이서연\n".encode(), "contains the names: use a header row"),
    (b"0071,Physics\n0072,Physics\n", "which column contains the names"),
    (b"0071,Hana,Student\n0072,Bo,Student\n", "which column contains the names"),
    (b"id,participant\n0071,Hana\n", "which column contains the names"),
    (b"id,name,name\n0071,Kim,Hana\n", "which column contains the names"),
    (b"id,name\n0071,Kim, Hana\n0072,Bo\n", "line 2 has 'Hana' in a column without a heading"),
    (b"id,name,\n0071,Kim,Hana\n", "line 2 has 'Hana' in a column without a heading"),
    (b"id,name,,\n0071,Hana,0073,Al\n0072,Bo,,\n", "line 2 has '0073' in a column without a heading"),
    (b"0071,Hana\nid,name\n0072,Bo\n", "line 1 looks like a student, but is above the header"),
    (b"id;name\n0071;Hana\n0072;Bo\nGesamt;2\n", "line 4 does not look like a student"),
    ("학번,이름\n0071,김하나\n담당교수,홍길동\n".encode(), "line 3 does not look like a student"),
    (b"id,name,note\n0071,Hana,\n,,Bo\n", "line 3 is missing"),
    (b"id,name\n0071,Hana\n0072,???\n", "line 3: the name .* looks garbled"),
    (b"id,name\n0071,#N/A\n0072,Bo\n", "line 2: the name .* looks garbled"),
    ("id;name\n1001;Eva Größ\n1002;Tom Smith\n".encode("cp1252"), "line 2: the name .* looks garbled"),
], ids=lambda value: value if isinstance(value, str) else "")
def test_a_list_that_is_not_clear_is_refused_with_the_place(data, said):
    with pytest.raises(ValueError, match=said):
        read_class_list(data)


@pytest.mark.parametrize(("name", "encoding"), [
    ("Łukasz Wałęsa", "cp1250"), ("Ayşe Yılmaz", "cp1254"), ("Иван Петров", "cp1251"), ("山田太郎", "cp932"),
    ("张伟", "gbk"), ("José García", "mac_roman"),
])
def test_a_name_in_another_code_page_is_refused_but_read_in_unicode(name, encoding):
    text = f"id,name\n1001,{name}\n"
    with pytest.raises(ValueError, match="CSV UTF-8"):
        read_class_list(text.encode(encoding))
    assert read_class_list(text.encode())[0].name == name


def test_a_dated_signature_is_not_a_student():
    with pytest.raises(ValueError, match="line 4 does not look like a student"):
        read_class_list("id,name\n1001,Ann Lee\n1002,Mª José\n2027-01-08,Registrar\n".encode("cp1252"))


def test_a_list_in_two_encodings_is_refused():
    with pytest.raises(ValueError, match="CSV UTF-8"):
        read_class_list("id,name\n1001,José García\n".encode() + "1002,Zoë Müller\n".encode("cp1252"))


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


@pytest.mark.parametrize(("encoding", "names"), [
    ("cp1250", "Jan Dvořák, Eva Němcová, Ivo Kovač, Ana Jovanović, Jan Kamiński, Ion Dănilă, Pál Erdős, Ewa Zięba"),
    ("cp1254", "Ayşe Yılmaz, Ali Doğan"), ("gbk", "李娜, 王芳, 张伟"), ("big5", "陳美玲"), ("cp932", "山田太郎"),
])
def test_a_single_name_in_a_third_code_page_is_refused(encoding, names):
    for name in names.split(", "):
        with pytest.raises(ValueError, match="UTF-8"):
            read_class_list(f"id,name\n1001,{name}\n1002,Tom Smith\n".encode(encoding))


@pytest.mark.parametrize(("encoding", "names"), [
    ("cp1252", "Hélène Lefèvre, João Simões, Inês Corrêa, Iñigo Muñoz, Søren Kjær, Øystein Bjørn, Niccolò Cantù, "
     "Benoît Lemaître, Geneviève Molière, Jürgen Müller, Åsa Lindström, Zoë O'Brien"),
    ("cp949", "김하나, 남궁민, 응우옌 반, 이서연"),
])
def test_western_and_korean_names_are_read_in_their_code_pages(encoding, names):
    rows = [f"{1000 + number},{name}" for number, name in enumerate(names.split(", "))]
    assert [each.name for each in read_class_list("\n".join(["id,name", *rows]).encode(encoding))] == names.split(", ")
