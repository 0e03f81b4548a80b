"""The digests of scenes and of exercises' solutions. It runs in CPython and in Pyodide."""

import json

from orrery.cluster import default_config
from orrery.run.simulation import Simulation
from orrery.runner.process.collector import ignore_ended_clusters
from orrery.teaching.exercises.checking import play, prepared
from orrery.teaching.exercises.library import built_in_exercise
from orrery.teaching.scenes import SCENES
from orrery.teaching.scenes.headless import run_headless


def digest_of(name: str) -> str:
    """`name`: "scene/ID" or "exercise/ID"."""
    kind, _, key = name.partition("/")
    if kind == "scene":
        scene = SCENES[key]
        run = Simulation(1, scene.config() if scene.config is not None else default_config())
        run_headless(scene, run)
    else:
        exercise = built_in_exercise(key)
        run = prepared(exercise, 1)
        play(run, exercise.solutions[0], "solutions[0]", exercise.within_ns)
        assert not run.begun_attempt().is_open, name
    return run.kernel.trace.digest()


def digests(names: str) -> str:
    ignore_ended_clusters()
    return json.dumps({name: digest_of(name) for name in names.split()})
