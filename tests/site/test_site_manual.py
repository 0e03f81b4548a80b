"""An update of a site replaces its manual, but never a file that the user has made."""

import shutil

import pytest

from orrery.site.build import building


@pytest.fixture
def write(tmp_path, monkeypatch):
    """Returns a function that writes a manual with the given pages into `tmp_path`, and returns what it said."""
    def write(*names, folder=tmp_path):
        monkeypatch.setattr(building, "manual_files", lambda: dict.fromkeys(names, b"ours"))
        said = []
        written = building._write_manual(folder, said.append)
        assert list(written) == ([] if said else list(names))
        return "".join(said)

    return write


def pages(folder):
    return {path.relative_to(folder).as_posix(): path.read_text() for path in folder.rglob("*.html")}


def test_an_update_removes_our_old_pages_and_keeps_the_users(write, tmp_path):
    write("index.html", "start/old.html")
    (tmp_path / "start/week-1.html").write_text("mine")
    assert write("index.html", "start/new.html") == ""
    assert pages(tmp_path) == {"index.html": "ours", "start/new.html": "ours", "start/week-1.html": "mine"}


def test_a_new_page_does_not_replace_one_that_the_user_has_added(write, tmp_path):
    write("index.html")
    (tmp_path / "notes.html").write_text("mine")
    assert f"{tmp_path / 'notes.html'}: move it" in write("index.html", "notes.html")
    assert pages(tmp_path) == {"index.html": "ours", "notes.html": "mine"}


def test_the_users_own_folder_is_kept(write, tmp_path):
    (tmp_path / "week-1.html").write_text("mine")
    assert "move it" in write("index.html")
    assert pages(tmp_path) == {"week-1.html": "mine"}


@pytest.mark.parametrize("is_update", [False, True])
def test_a_link_to_the_users_pages_is_not_written_through(write, tmp_path, is_update):
    for name in ("own", "manual"):
        (tmp_path / name).mkdir()
    if is_update:
        write("start/tour.html", folder=tmp_path / "manual")
        shutil.rmtree(tmp_path / "manual/start")
    (tmp_path / "own/tour.html").write_text("mine")
    (tmp_path / "manual/start").symlink_to(tmp_path / "own")
    assert "move it" in write("start/tour.html", folder=tmp_path / "manual")
    assert pages(tmp_path / "own") == {"tour.html": "mine"}


def test_a_hidden_file_is_not_in_the_way(write, tmp_path):
    (tmp_path / ".DS_Store").touch()
    assert write("index.html") == ""


def test_the_folder_may_be_a_link(write, tmp_path):
    (tmp_path / "elsewhere").mkdir()
    (tmp_path / "manual").symlink_to(tmp_path / "elsewhere")
    for name in ("old.html", "new.html"):
        write(name, folder=tmp_path / "manual")
    assert pages(tmp_path / "elsewhere") == {"new.html": "ours"}
