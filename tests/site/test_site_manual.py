"""An update of a site replaces its manual, but never a folder of the same name that the user has made."""

from orrery.site.build.building import _write_manual


def test_an_update_removes_the_pages_that_no_longer_exist(tmp_path):
    folder = tmp_path / "manual"
    written = _write_manual(folder, print)
    (folder / "old.html").write_text("old")
    assert _write_manual(folder, print) == written
    assert {path.relative_to(folder).as_posix() for path in folder.rglob("*") if path.is_file()} == {*written}


def test_the_users_own_folder_is_kept(tmp_path):
    (tmp_path / "index.html").write_text("mine")
    said = []
    assert _write_manual(tmp_path, said.append) == {}
    assert (tmp_path / "index.html").read_text() == "mine" and "rename it" in said[0]
