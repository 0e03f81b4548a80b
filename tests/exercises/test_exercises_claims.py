"""The server checks what browsers report: in fair turns, and within a budget for each student."""

import asyncio
import json
from types import SimpleNamespace

import pytest
from class_lab import a_class, played
from other_release import without_references
from waiting import skip_time, until_async

from orrery.server.classroom.students.claims import BUDGET_EVERY_S, BUDGET_S, SHORT_S
from orrery.teaching.exercises.hand_in import LONGEST_NS


def replay_with(room, found):
    """Replaces the replays by `found(seed)`. Returns the seeds, in the order in which their replays begin."""
    seeds = []

    async def prepare(exercise, seed, *_, **__):
        seeds.append(seed)
        return SimpleNamespace(close=lambda: None, progress=await found(seed))

    room.exercises.prepared._prepare = prepare
    return seeds


async def claim(room, student, seed):
    handed, progress = played()[2]
    await room.report(handed.model_copy(update={"seed": seed}), progress, student)


async def solved(seed):
    return played()[2][1]


@pytest.mark.integration
def test_a_claimed_goal_is_met_only_when_the_replay_meets_it(tmp_path):
    async def work():
        _, half, whole = played()
        async with a_class(tmp_path) as room:
            await room.report(*half)
            row = room.row()
            assert (row.met, row.check) == ((), "waiting") and row.claimed == ("one",)
            row = await room.checked()
            assert (row.met, row.claimed, row.check) == (("one",), (), "")
            await room.report(half[0].model_copy(update={"until_ns": half[0].until_ns + 1}), half[1])
            assert room.row() == row
            await room.report(half[0].model_copy(update={"until_ns": half[0].until_ns + 2}), whole[1])
            assert (room.row().met, room.row().claimed, room.row().is_passed) == (("one",), ("two",), False)
            row = await room.checked()
            assert (row.met, row.claimed, row.check, room.card()) == (("one",), (), "differs", ("working", 1))

    asyncio.run(work())


@pytest.mark.integration
def test_a_report_of_24_hours_holds_up_nobody(tmp_path):
    async def work():
        begun, _, whole = played()
        async with a_class(tmp_path) as room, room.checking():
            await room.report(begun[0].model_copy(update={"until_ns": LONGEST_NS}), whole[1], "bob")
            await room.report(*whole)
            await until_async(lambda: room.row().check == "")
            assert room.row().is_passed and (room.row("bob").check, room.row("bob").met) == ("waiting", ())

    asyncio.run(work())


def test_students_take_turns(tmp_path):
    async def unsolved(seed):
        return played()[0][1]

    async def work():
        async with a_class(tmp_path) as room:
            seeds = replay_with(room, unsolved)
            for student, seed in (("bob", 1), ("bob", 2), ("bob", 3), ("ann", 10), ("cat", 20)):
                await claim(room, student, seed)
            async with room.checking():
                await until_async(lambda: len(seeds) == 5)
            assert seeds[1:3] == [10, 20]

    asyncio.run(work())


@pytest.mark.integration
def test_a_slow_replay_gives_way_and_ends_as_not_checked_at_the_budget(tmp_path):
    spent_s = iter((SHORT_S, BUDGET_S))

    async def endless_for_bob(seed):
        if seed == 10:
            return await solved(seed)
        await skip_time(next(spent_s))
        return await asyncio.Future()

    async def work():
        async with a_class(tmp_path) as room:
            seeds = replay_with(room, endless_for_bob)
            await claim(room, "bob", 1)
            await claim(room, "ann", 10)
            row = await room.checked("bob")
            assert (row.check, row.met, row.claimed) == ("unchecked", (), ("one", "two")) and room.row().is_passed
            await claim(room, "bob", 2)
            assert (await room.checked("bob")).check == "unchecked" and sorted(seeds) == [1, 1, 10]

            replay_with(room, solved)
            async with room.checking():
                await skip_time(BUDGET_EVERY_S)
                await until_async(lambda: room.row("bob").is_passed)

    asyncio.run(work())


@pytest.mark.parametrize(("failures", "check"), [(1, ""), (2, "unchecked")])
def test_a_replay_that_fails_is_repeated_and_never_counts_as_not_solved(tmp_path, failures, check):
    left = [KeyError("planted")] * failures

    async def fails_at_first(seed):
        if left:
            raise left.pop()
        return await solved(seed)

    async def work():
        async with a_class(tmp_path) as today:
            replay_with(today, fails_at_first)
            await claim(today, "ann", 1)
            assert (await today.checked()).check == check and today.card() == ("passed", 3)
        async with a_class(tmp_path) as later:
            replay_with(later, solved)
            async with later.checking():
                await until_async(lambda: later.row().is_passed)

    asyncio.run(work())


def test_a_goal_that_the_replay_could_not_try_is_not_checked(tmp_path):
    async def without_the_second(seed):
        return played()[1][1].model_copy(update={"unchecked": ("two",)})

    async def work():
        async with a_class(tmp_path) as room:
            replay_with(room, without_the_second)
            await claim(room, "ann", 1)
            row = await room.checked()
            assert (row.check, row.met, row.claimed) == ("unchecked", ("one",), ("two",))

    asyncio.run(work())


@pytest.mark.parametrize(("replicas", "check", "now"), [
    (2, "", ""), (2, "waiting", "waiting"), (1, "", "waiting"), (0, "differs", "waiting"),
])
def test_what_an_earlier_release_has_not_confirmed_is_checked(tmp_path, replicas, check, now):
    async def work():
        handed, progress = played()[replicas]
        async with a_class(tmp_path) as today:
            await today.report(handed, progress)
        path = next(tmp_path.rglob("progress.json"))
        known = json.loads(path.read_text())
        path.write_text(json.dumps({"progress": known["progress"], "opened_s": known["opened_s"], "check": check}))
        async with a_class(tmp_path) as later:
            assert (later.row().check, later.row().is_passed) == (now, not now)

    asyncio.run(work())


@pytest.mark.integration
def test_a_name_from_another_release_that_the_replay_cannot_follow_refutes_nothing(tmp_path):
    async def work():
        handed, progress = played()[1]
        opened, line, *_ = without_references(handed).inputs
        named = line.model_copy(update={"payload": line.payload | {"text": "kubectl delete pod old-7d9f8b6c5d-4ctwx"}})
        async with a_class(tmp_path) as room:
            await room.report(handed.model_copy(update={"inputs": (opened, named)}), progress)
            assert (await room.checked()).check == "unchecked"

    asyncio.run(work())
