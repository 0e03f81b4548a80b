"""What a process writes on another machine is the same on the server's disk."""

from __future__ import annotations

from pathlib import Path

import pytest

from orrery.cluster import default_config
from orrery.kernel import Input
from orrery.run.documents import new_run
from orrery.runner.storage import recording_files
from orrery.runner.storage.journal import Journal
from orrery.runner.storage.recording_files import Recorder, chapters_in
from orrery.runner.storage.run_folder import Position, RunFolder
from orrery.server.remote.run_files import Written, pack, unpack, write

pytestmark = pytest.mark.integration


def contents(folder: RunFolder) -> dict[str, bytes]:
    """Without the copy of the header, which only the server keeps."""
    files = (path for path in folder.path.rglob("*") if path.is_file() and path.suffix != ".copy")
    return {str(path.relative_to(folder.path)): path.read_bytes() for path in files}


def batch(number: int) -> bytes:
    return b'{"stretch":{"to_ns":%d},"text":"%b"}' % (number, b"x" * 400)


class Process:
    """Writes a run's files in a folder of its own, as on another machine."""

    def __init__(self, server: RunFolder, parent: Path) -> None:
        self._server = server
        packed = pack(server)
        self.folder = RunFolder(unpack(packed, parent))
        self.written = Written(self.folder.path, packed)
        position = self.folder.position()
        self.now_ns = position.now_ns if position else 0
        self.folder.has_recording()
        self.recorder = Recorder(self.folder.recording, until_ns=self.now_ns)
        self.journal = Journal(self.folder)
        self.folder.end_first_recording()

    def play(self, steps: int) -> None:
        for _ in range(steps):
            self.now_ns += 1
            if self.recorder.is_due:
                self.recorder.begin(self.now_ns, b'{"now_ns":%d}' % self.now_ns)
            self.recorder.add(self.now_ns, batch(self.now_ns))
            self.journal.add(Input(0, self.now_ns, self.now_ns, "apply", {}))
            self.journal.flush()
            self.journal.reach(Position(self.now_ns, self.now_ns))
            if self.now_ns % 3 == 0:
                self.send()

    def send(self) -> None:
        for change in self.written.changes():
            write(self._server.path, change)


def test_the_servers_files_follow_those_of_the_process(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(recording_files, "CHAPTER_BYTES", 4_000)
    server = RunFolder(tmp_path / "server" / "run")
    server.create(new_run(7, default_config(), 1_700_000_000))
    first = Process(server, tmp_path / "first")
    first.play(100)
    first.send()
    assert contents(server) == contents(first.folder)
    assert len(chapters_in(server.recording)) > 5

    before = contents(server)
    second = Process(server, tmp_path / "second")  # the first one's machine is lost
    second.send()
    assert contents(server).items() >= {name: data for name, data in before.items() if name.endswith(".gz")}.items()
    second.play(50)
    second.send()
    assert [item.time_ns for item in server.inputs()] == list(range(1, 151))
    recorded = [document for chapter in chapters_in(server.recording) if (document := chapter.document())]
    assert [batch["stretch"]["to_ns"] for each in recorded for batch in each["batches"]] == list(range(1, 151))

    last = max(server.recording.iterdir())
    last.write_bytes(b"damaged, as by a full disk")
    second.written.forget()
    second.send()
    assert last.read_bytes() == (second.folder.recording / last.name).read_bytes()
