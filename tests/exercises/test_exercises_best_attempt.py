"""The best attempt counts, whatever replaces it."""

import asyncio

import pytest
from class_lab import a_class, anywhere, played

from orrery.runner.refusals import Refusal
from orrery.server.classroom.students import hand_ins
from orrery.server.classroom.students.kept import AttemptKey
from orrery.teaching.exercises.hand_in import HandIn

pytestmark = pytest.mark.integration

KEY = AttemptKey("ann", "scale")


def actions(hand_in):
    return [sum(one.kind in ("scale", "terminal-line") for one in each.inputs) for each in hand_in.attempts]


def hand_in_of(*replicas):
    return HandIn(orrery="hand-in/1", name="ann", attempts=tuple(played()[each][0] for each in replicas))


def test_restart_keeps_a_solved_exercise_also_for_the_next_server(tmp_path):
    async def work():
        async with a_class(tmp_path) as today:
            await today.scale(KEY, 2)
            for _ in range(2):
                await today.exercises.restart(KEY, anywhere)
            await today.scale(KEY, 1)
            assert today.card() == ("passed", 3) and today.row().is_passed
        async with a_class(tmp_path) as later:
            assert later.card() == ("passed", 3) and later.row().met == ("one", "two")
            handed = await hand_ins.make(later.exercises, "ann", "ann", "")
            assert [each.inputs[0].payload["replicas"] for each in handed.attempts] == [2, 1]

    asyncio.run(work())


def test_closing_an_exam_stops_its_clusters_taking_actions_and_keeps_the_points(tmp_path):
    async def work():
        async with a_class(tmp_path) as room:
            key = KEY._replace(exam=room.exam)
            await room.exams.begin("ann", room.exam)
            await room.scale(key, 1)
            await room.exams.close(room.exam, ["ann"])
            body = b'{"namespace": "default", "name": "web", "replicas": 2}'
            refused = await room.exercises.attempts.get(key).branch.connection.request("POST", "/scale", body=body)
            assert refused.status == 403 and room.card(in_exam=True) == ("working", 1)
            assert actions(await hand_ins.make(room.exercises, "ann", "ann", room.exam)) == [1, 1], "as it is; run on"

    asyncio.run(work())


def test_undo_keeps_the_points_of_an_exam_until_they_are_outdone(tmp_path):
    async def work():
        async with a_class(tmp_path) as room:
            key = KEY._replace(exam=room.exam)
            await room.exams.begin("ann", room.exam)
            await room.scale(key, 1)
            await room.exercises.undo(key, 0, anywhere)
            assert room.exercises.attempts.get(key).progress.points == 0
            assert (room.card(in_exam=True), room.card(), room.row().met) == (("working", 1), ("new", 0), ("one",))
            assert [len(each.met) for each in room.exercises.attempts.get(key).to_hand_in(runs_on=True)] == [1, 0]
            await room.scale(key, 2)
            assert room.card(in_exam=True) == ("passed", 3)
            await room.exams.end("ann", room.exam)
            assert actions(await hand_ins.make(room.exercises, "ann", "ann", room.exam)) == [1]

    asyncio.run(work())


def test_a_hand_in_brings_its_best_attempt_and_leaves_the_roster_as_it_is(tmp_path):
    async def work():
        async with a_class(tmp_path) as room:
            await room.scale(KEY, 1)
            await hand_ins.resume(room.exercises, "ann", hand_in_of(2, 0))
            assert room.card() == ("passed", 3) and room.row().met == ("one",)
            assert actions(await hand_ins.make(room.exercises, "ann", "ann", "")) == [2, 0]
            await room.exercises.restart(KEY, anywhere)
            assert room.card() == ("passed", 3) and room.row().met == ("one",)

    asyncio.run(work())


def test_a_browser_that_takes_over_keeps_what_the_server_has_seen(tmp_path):
    async def work():
        async with a_class(tmp_path) as room:
            await room.scale(KEY, 2)
            await room.report(*played()[0], takes=True)
            assert room.card() == ("passed", 3) and (room.row().is_passed, room.row().check) == (True, "")

    asyncio.run(work())


@pytest.mark.parametrize("way", ["reported", "restarted first", "refused"])
def test_an_attempt_that_a_browser_has_solved_is_checked_after_it_was_replaced(tmp_path, way):
    async def work():
        (begun, _, (handed, progress)) = played()
        async with a_class(tmp_path) as today:
            if way == "reported":
                await today.report(handed, progress)
                await today.report(*begun)
            elif way == "restarted first":
                best = {"best_attempt": handed.model_dump_json(), "best_progress": progress.model_dump_json()}
                await today.report(*begun, **best)
            else:
                await today.report(*begun, holder="phone")
                with pytest.raises(Refusal, match="another browser"):
                    await today.report(handed, progress)
            await today.report(*begun, holder="tablet", takes=True)
        async with a_class(tmp_path) as later:
            assert actions(await hand_ins.make(later.exercises, "ann", "ann", "")) == [2, 0]
            assert later.card() == ("passed", 3) and not later.row().is_passed
            assert (await later.checked()).is_passed

    asyncio.run(work())


def test_false_claims_neither_replace_a_checked_result_nor_fill_the_disk(tmp_path):
    async def work():
        begun, half, solved = played()
        async with a_class(tmp_path) as room:
            await room.report(*half)
            assert (await room.checked()).met == ("one",)
            for seed in range(10, 20):
                await room.report(begun[0].model_copy(update={"seed": seed}), solved[1])
            assert room.row().met == ("one",)
            assert sorted(actions(await hand_ins.make(room.exercises, "ann", "ann", ""))) == [0, 0, 0, 0, 1]
            assert len(list(tmp_path.rglob("earlier-*.json"))) == 4

    asyncio.run(work())


def test_a_damaged_file_of_the_best_attempt_is_read_from_its_copy_or_named(tmp_path, caplog):
    async def work():
        async with a_class(tmp_path) as room:
            await room.report(*played()[2])
            await room.report(*played()[0])
            path = next(tmp_path.rglob("earlier-*.json"))
            path.write_text("{")
            assert actions(await hand_ins.make(room.exercises, "ann", "ann", "")) == [2, 0]
            path.with_suffix(".json.copy").unlink()
            assert actions(await hand_ins.make(room.exercises, "ann", "ann", "")) == [0]
            assert path.name in caplog.text and room.card() == ("working", 0)

    asyncio.run(work())


def test_reading_the_attempts_again_keeps_them_on_the_disk(tmp_path):
    async def work():
        async with a_class(tmp_path) as today:
            await today.report(*played()[2])
            today.exercises.attempts.load()
        async with a_class(tmp_path) as later:
            assert later.card() == ("passed", 3)

    asyncio.run(work())


def test_a_hand_in_that_takes_too_long_is_refused_with_a_remedy(tmp_path, monkeypatch):
    async def work():
        async with a_class(tmp_path) as room:
            with pytest.raises(ValueError, match=r"200 of the attempts in this hand-in.*your own copy of Orrery"):
                await hand_ins.resume(room.exercises, "ann", hand_in_of(*[2] * 200))

    monkeypatch.setattr("orrery.server.classroom.students.hand_ins.RESUME_S", -1.0)
    asyncio.run(work())


def test_a_hand_in_without_room_for_all_attempts_has_the_best(tmp_path, monkeypatch):
    async def work():
        async with a_class(tmp_path) as room:
            await room.report(*played()[2])
            await room.report(*played()[0])
            assert actions(await hand_ins.make(room.exercises, "ann", "ann", "")) == [2]

    monkeypatch.setattr("orrery.server.classroom.students.kept.MOST_OF_ONE", 1)
    asyncio.run(work())


def test_a_release_that_replays_an_attempt_differently_keeps_its_points(tmp_path, monkeypatch):
    async def work():
        async with a_class(tmp_path) as today:
            await today.scale(KEY, 2)
        monkeypatch.setattr("orrery.server.classroom.students.kept.release", lambda: "9.0")
        async with a_class(tmp_path) as later:
            branch = await later.exercises.open(KEY, anywhere)
            branch.exercise.note(played()[0][1])
            assert later.card() == ("passed", 3)
            assert (await hand_ins.make(later.exercises, "ann", "ann", "")).attempts[0].met == ("one", "two")

    asyncio.run(work())
