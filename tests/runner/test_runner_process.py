"""A run's process writes each input to the disk before anything that follows from it leaves."""

import shutil
from itertools import takewhile
from pathlib import Path
from typing import Any

import pytest

from orrery.cluster import parse
from orrery.kernel import SECOND
from orrery.run.documents import new_run
from orrery.runner.main import RunProcess
from orrery.runner.process.protocol import Kind, Messages, RunSettings, pack
from orrery.runner.storage.run_folder import RunFolder

pytestmark = pytest.mark.integration

SMALL = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n"
FAULTS = 5


class SlowPipe:
    """A pipe whose other end takes data only now and then. `looks` gets each message when it leaves."""

    is_busy = False

    def __init__(self, folder: RunFolder) -> None:
        self._folder = folder
        self._waiting: list[bytes] = []
        self._calls: list[bytes] = []
        self._flushes = 0
        self.is_closed = False
        self.answered = 0
        self.call(1, "open", {
            "folder": str(folder.path), "pace": "real-time", "plugins": [],
            "settings": RunSettings(), "help": "",
        })

    def call(self, number: int, operation: str, arguments: dict[str, Any]) -> None:
        self._calls.append(pack(Kind.CALL, number, operation, arguments, ""))

    def receive(self, timeout_s: float) -> bytes:
        self._send()
        self.is_closed = not self._calls and self.answered == FAULTS
        return self._calls.pop(0) if self._calls else b""

    def send(self, data: bytes) -> None:
        self._waiting.append(data)

    def flush(self) -> None:
        self._flushes += 1
        if self._flushes % 3 == 0:
            self._send()

    def close(self) -> None: ...

    def _send(self) -> None:
        for kind, number, *_ in Messages().feed(b"".join(self._waiting)):
            if kind == Kind.END and number > 1:
                self.answered += 1
                assert len(list(self._folder.lines())) >= number - 1, "the input of this answer is on the disk"
        self._waiting.clear()


def test_no_answer_leaves_before_its_input_is_on_the_disk(tmp_path: Path) -> None:
    folder = RunFolder(tmp_path / "run")
    folder.create(new_run(7, parse(SMALL), 0))
    pipe: Any = SlowPipe(folder)
    for number in range(FAULTS):
        body = b'{"fault":"crash-process","component":"cp-1/kubelet"}'
        pipe.call(number + 2, "http", {"method": "POST", "path": "/fault", "query": "", "body": body})
    process = RunProcess(is_alone=False)
    process.connect(pipe)
    process.serve(pipe)
    assert pipe.answered == FAULTS and len(folder.document().inputs) == FAULTS


def test_a_run_names_its_etcd_members_before_it_says_that_it_is_open(tmp_path: Path) -> None:
    folder = RunFolder(tmp_path / "run")
    folder.create(new_run(7, parse(SMALL), 0))
    pipe: Any = SlowPipe(folder)
    sent = []
    pipe.send = sent.append
    process = RunProcess(is_alone=False)
    process.connect(pipe)
    process.take_turn(pipe.receive(0))
    process.end()
    before = takewhile(lambda message: message[0] != Kind.END, Messages().feed(b"".join(sent)))
    assert [message[-1][2] for message in before if "state" in message] == [[["cp-1", True]]]


def test_the_server_learns_of_an_instant_before_a_page_or_a_program_does(tmp_path: Path) -> None:
    folder = RunFolder(tmp_path / "run")
    folder.create(new_run(7, parse(SMALL), 0))
    pipe: Any = SlowPipe(folder)
    pipe.call(2, "http", {"method": "POST", "path": "/clock", "query": "", "body": b'{"virtual_s":1}'})
    sent = []
    pipe.send = sent.append
    process = RunProcess(is_alone=False)
    process.connect(pipe)
    process.take_turn(pipe.receive(0))
    process.take_turn(pipe.receive(0))
    process.end()
    messages = list(Messages().feed(b"".join(sent)))
    answer = next(at for at, (kind, number, *_) in enumerate(messages) if (kind, number) == (Kind.END, 2))
    told_ns = [message[-1][0] for message in messages[:answer] if "state" in message]
    assert told_ns[-1] >= told_ns[0] + SECOND


@pytest.mark.parametrize("step", ["inputs", "end_first_recording"])
def test_a_run_that_is_deleted_while_it_opens_ends_without_a_traceback_and_leaves_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture, step: str
) -> None:
    folder = RunFolder(tmp_path / "run")
    folder.create(new_run(7, parse(SMALL), 0).model_copy(update={"until_ns": 60 * SECOND}))
    original = getattr(RunFolder, step)

    def after_deletion(self: RunFolder, *arguments: Any) -> Any:
        shutil.rmtree(self.path)
        return original(self, *arguments)

    monkeypatch.setattr(RunFolder, step, after_deletion)
    pipe: Any = SlowPipe(folder)
    process = RunProcess(is_alone=False)
    process.connect(pipe)
    with pytest.raises(SystemExit):
        process.serve(pipe)
    assert caplog.text == "" and not folder.path.exists()


def test_a_run_that_is_stopped_before_its_first_frame_is_not_damaged(tmp_path: Path) -> None:
    folder = RunFolder(tmp_path / "run")
    folder.create(new_run(7, parse(SMALL), 0))
    arguments = {"folder": str(folder.path), "pace": "real-time", "plugins": [], "settings": RunSettings(), "help": ""}
    pipe: Any = SlowPipe(folder)
    pipe.send = lambda data: setattr(pipe, "is_closed", True)
    process = RunProcess(is_alone=False)
    process.connect(pipe)
    process.take_turn(pack(Kind.CALL, 1, "open", arguments | {"demo": True}, ""))
    process.end()
    assert folder.find_damage() == "" and folder.document().inputs
