"""The class's state is written by one thread at a time, and the newest one stays."""

import asyncio
import threading

from waiting import HANG_S, let_pass

from orrery.server.classroom import teaching
from orrery.server.classroom.teaching import ClassroomFile


def test_a_cancelled_save_neither_meets_nor_undoes_the_next_one(tmp_path, monkeypatch):
    has_begun, write = threading.Event(), teaching.replace_file

    def write_slowly_at_first(path, data):
        if not has_begun.is_set():
            has_begun.set()
            let_pass(0.2)
        write(path, data)

    async def save_twice():
        file = ClassroomFile(tmp_path / "class.json")
        first = asyncio.ensure_future(file.save())
        await asyncio.to_thread(has_begun.wait, HANG_S)
        first.cancel()
        file.state.set_open("final", True)
        await file.save()

    monkeypatch.setattr(teaching, "replace_file", write_slowly_at_first)
    asyncio.run(save_twice())  # it waits for all threads
    assert ClassroomFile(tmp_path / "class.json").state.open_exams == {"final": True}
