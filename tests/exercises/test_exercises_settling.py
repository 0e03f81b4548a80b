"""A right answer earns its points also if the cluster is stopped before the goals are met."""

import asyncio
import json
import time

import pytest
from class_lab import a_class, anywhere, running
from waiting import until_async

from orrery.kernel import SECOND
from orrery.server.classroom.students import hand_ins
from orrery.server.classroom.students.class_list import ListedStudent
from orrery.server.classroom.students.kept import AttemptKey
from orrery.server.classroom.students.overview import exam_rosters
from orrery.server.classroom.students.settling import AttemptSettler
from orrery.teaching.exercises.attempt import settling_ns
from orrery.teaching.exercises.grading import grade
from orrery.teaching.lessons.reading import read

pytestmark = pytest.mark.integration

TEXT = """
format: exercise/1
id: scale
title: One replica
task: Scale web.
start: {cluster: small, do: [{run: kubectl create deployment web --image=nginx:1.27 --replicas=0}]}
goals:
- {id: stays, text: It stays, check: "apps.web.ready == 1", holds: 150s}
- id: returns
  text: It returns
  needs: [stays]
  after: [{run: kubectl delete pods --all}, {wait: 20s}]
  check: "apps.web.ready == 1"
  points: 2
"""
SLOW = read(TEXT).lesson


async def answer(room, replicas=1, *, in_exam=True):
    key = AttemptKey("ann", "scale", room.exam * in_exam)
    if in_exam:
        await room.exams.begin("ann", room.exam)
    branch = await room.exercises.open(key, anywhere)
    body = json.dumps({"namespace": "default", "name": "web", "replicas": replicas}).encode()
    assert (await branch.connection.request("POST", "/scale", body=body)).status == 200
    answered_ns = branch.now_ns
    await until_async(lambda: branch.now_ns > answered_ns + 5e8)
    return branch


async def graded(room, exam):
    (exercise,), file = SLOW.exercises.values(), await hand_ins.make(room.exercises, "ann", "ann", exam)
    return max(sum(grade(exercise, each, time.process_time, file.runs_on_s).goals) for each in file.attempts)


def sitting(room):
    (row,) = exam_rosters(room.exercises, room.catalogue, {"ann": ListedStudent("", "ann")})[0].rows
    return row.earned, row.check


async def settle(room):
    async with running(AttemptSettler(room.manager, room.exercises).run()):
        await until_async(lambda: not any(each.progress.settles_ns for each in room.exercises.attempts))


@pytest.mark.parametrize("in_exam", [True, False])
def test_a_task_that_makes_room_for_the_next_one_gets_its_points(tmp_path, monkeypatch, in_exam):
    async def work():
        async with a_class(tmp_path, SLOW) as room:
            await answer(room, in_exam=in_exam)
            monkeypatch.setattr("orrery.server.classroom.students.attempt_branches.MOST_PLAYING", 0)
            room.exercises.branches.make_room("ann")
            assert not room.exercises.branches.playing("ann") and room.card(in_exam=in_exam) == ("working", 0)
            await room.exams.close(room.exam, ["ann"])
            assert await graded(room, room.exam * in_exam) == 3
            await settle(room)
            assert room.card(in_exam=in_exam) == ("passed", 3) and room.row().is_passed
            assert await graded(room, room.exam * in_exam) == 3

    asyncio.run(work())


@pytest.mark.parametrize(("replicas", "points"), [(1, 3), (2, 0)])
def test_the_next_server_finishes_an_exams_last_answer(tmp_path, replicas, points):
    async def work():
        async with a_class(tmp_path, SLOW) as room:
            await answer(room, replicas)
            await room.exams.close(room.exam, ["ann"])
        async with a_class(tmp_path, SLOW) as later:
            assert sitting(later) == (0, "waiting")
            await settle(later)
        async with a_class(tmp_path, SLOW) as last:
            assert sitting(last) == (points, "")

    asyncio.run(work())


def test_hand_in_and_roster_agree_on_an_answer_in_the_last_second(tmp_path, monkeypatch):
    async def work():
        async with a_class(tmp_path, SLOW) as room:
            await answer(room)
            await room.exams.close(room.exam, ["ann"])
            assert await graded(room, room.exam) == 3
            now = time.time
            monkeypatch.setattr(time, "time", lambda: now() + 61)
            await settle(room)
            assert sitting(room) == (3, "")

    asyncio.run(work())


@pytest.mark.parametrize(("text", "seconds"), [
    (TEXT.replace("150s", "10s"), 120), (TEXT.replace("150s", "3m"), 240), (f"{TEXT}within: 5m", 300),
], ids=["usual", "holds", "within"])
def test_a_slow_exercise_gives_its_last_change_more_time(text, seconds):
    (exercise,) = read(text).lesson.exercises.values()
    assert settling_ns(exercise) == seconds * SECOND


def test_a_replay_that_fails_is_no_silent_zero(tmp_path, monkeypatch, caplog):
    async def fail(*_, **__):
        raise ValueError("its process has ended")

    async def work():
        async with a_class(tmp_path, SLOW) as room:
            (await answer(room)).rest()
            await room.exams.close(room.exam, ["ann"])
            monkeypatch.setattr(room.exercises.prepared, "replayed_progress", fail)
            async with running(AttemptSettler(room.manager, room.exercises).run()):
                await until_async(lambda: sitting(room) == (0, "unchecked"))
            assert caplog.text.count("its process has ended") == 1
        async with a_class(tmp_path, SLOW) as later:
            await settle(later)
            assert sitting(later) == (3, "")

    asyncio.run(work())
