"""Points that a class has stored survive a release that rewords the exercise and forbids the solution."""

import asyncio

import pytest
from class_lab import TEXT, a_class, anywhere, played

from orrery.server.classroom.students.kept import AttemptKey
from orrery.teaching.lessons.reading import read

pytestmark = pytest.mark.integration

KEY = AttemptKey("ann", "scale")
RULE = """never: [{text: No replicas, check: "objects['deployments/web'].spec.replicas > 0"}]"""
STRICTER = read(TEXT.replace("Scale web.", "Leave web alone.") + RULE).lesson


@pytest.mark.parametrize("replicas", [1, 2])
@pytest.mark.parametrize("way", ["server to server", "server to browser", "browser to server", "browser to browser"])
def test_points_stay_after_a_restart_and_after_the_attempt_is_resumed(tmp_path, monkeypatch, way, replicas):
    handed, progress = played()[replicas]

    def has_points(room):
        return (room.card()[1], room.row().met) == (progress.points, progress.met)

    async def work():
        async with a_class(tmp_path) as room:
            if way.startswith("server"):
                await room.scale(KEY, replicas)
            else:
                await room.report(handed, progress)
                await room.checked()
        monkeypatch.setattr("orrery.server.classroom.students.kept.release", lambda: "9.0")
        async with a_class(tmp_path, STRICTER) as room:
            assert has_points(room)
            if way.endswith("server"):
                await room.exercises.open(KEY, anywhere)
            else:
                lost = progress.model_copy(update={"points": 0, "passed_at": None, "has_broken_rule": True})
                await room.report(handed, lost, takes=True)
            assert has_points(room)
        async with a_class(tmp_path, STRICTER) as room:
            assert has_points(room)

    asyncio.run(work())
