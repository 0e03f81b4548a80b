"""The profile `content`: a seed selects a scene, a lesson's section, a chapter or an exercise, and plays it."""

from collections.abc import Callable
from functools import cache, partial

from orrery.chaos.outcome import BrokenInvariant, SeedOutcome
from orrery.chaos.profiles import case_for
from orrery.cluster import default_config
from orrery.run.simulation import Simulation
from orrery.teaching.chapters.library import built_in_chapters
from orrery.teaching.exercises.checking import play_ways
from orrery.teaching.exercises.library import built_in_exercises
from orrery.teaching.exercises.variants import seed_unlike
from orrery.teaching.lessons import checking
from orrery.teaching.lessons.format import Exercise
from orrery.teaching.lessons.library import BUILT_IN, built_in
from orrery.teaching.scenes import SCENES, Scene, SceneFailed, run_headless
from orrery.teaching.scenes.atlas import SEED


def run(seed: int, members: int = 0) -> SeedOutcome:
    """Run one seed. `members` has no meaning here."""
    kind, play = case_for(seed, _cases())
    return SeedOutcome(seed, tuple(BrokenInvariant("WorksWithAnySeed", each) for each in play(seed)), {}, {kind: 1})


@cache
def _cases() -> list[tuple[str, Callable[[int], list[str]]]]:
    trials = [(name, trial) for name in BUILT_IN for trial in checking.trials(built_in(name).lesson)]
    return [
        *(("scenes", partial(_play_scene, scene)) for scene in SCENES.values()),
        *(("sections of lessons", partial(_play_section, name, trial)) for name, trial in trials),
        *(("chapters", partial(_play_exercise, chapter)) for chapter in built_in_chapters()),
        *(("exercises", partial(_play_exercise, exercise)) for exercise in built_in_exercises()),
    ]


def _play_scene(scene: Scene, seed: int) -> list[str]:
    try:
        run_headless(scene, Simulation(seed, (scene.config or default_config)(), has_digest=False))
    except SceneFailed as error:
        return [f"the scene {scene.id}: {error}"]
    return []


def _play_section(lesson: str, trial: checking.LessonTrial, seed: int) -> list[str]:
    """Play a section twice, because its questions must have the same answers with every seed."""
    by_seed = {each: checking.play(trial, each).progress for each in dict.fromkeys((SEED, seed))}
    return [built_in(lesson).mistake(*each).sentence for each in checking.mistakes_of(trial, by_seed)]


def _play_exercise(exercise: Exercise, seed: int) -> list[str]:
    """Try the solutions, mistakes and cheats, with a seed that can select any variant."""
    played = play_ways(exercise, seed_unlike(exercise, (), salt=seed))
    return [f"{exercise.id}: {place}: {problem}" for place, problem in played.mistakes]
