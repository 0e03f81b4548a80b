"""Python in a browser has no `os.link`."""

from orrery.runner.storage.damage import keep_original
from orrery.runner.storage.recording_files import Recorder, chapters_in, copy_until


def test_a_branch_gets_whole_chapters_without_hard_links(tmp_path, monkeypatch):
    monkeypatch.delattr("os.link")
    (tmp_path / "run").mkdir()
    recorder = Recorder(tmp_path / "run")
    for now_ns in (5, 9, 12):
        recorder.begin(now_ns, b'{"now_ns":%d}' % now_ns)
    recorder.close()
    copy_until(tmp_path / "run", 12, tmp_path / "branch")
    assert chapters_in(tmp_path / "branch")[0].text() == chapters_in(tmp_path / "run")[0].text()


def test_a_damaged_file_is_kept_without_hard_links(tmp_path, monkeypatch):
    monkeypatch.delattr("os.link")
    (tmp_path / "file").write_bytes(b"damaged")
    keep_original(tmp_path / "file", tmp_path / "kept")
    assert (tmp_path / "kept").read_bytes() == b"damaged"
