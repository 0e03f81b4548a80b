"""The atlas: the lecture's concepts, each with a text and a scene that shows it.

One file for each group of concepts, listed in GROUPS. An entry counts as covered if its scene passes; concepts that the
simulator does not have, have no entry. If the lecture uses an outdated name, the entry has both names. `keywords` is
the index.
"""

from collections.abc import Sequence

from orrery.cluster import default_config
from orrery.run.simulation import Simulation
from orrery.teaching.scenes import SCENES, PlayResult, Scene, SceneFailed, play_paced, run_headless
from orrery.teaching.scenes.atlas import (
    api,
    architecture,
    commands,
    config,
    controllers,
    data,
    etcd,
    flow,
    kubelet,
    proxy,
    raft,
    runtime,
    scheduler,
    security,
    state,
)
from orrery.teaching.scenes.atlas.entry import TOTAL, AtlasEntry

GROUPS: tuple[Sequence[AtlasEntry], ...] = (
    architecture.ENTRIES,
    api.ENTRIES,
    etcd.ENTRIES,
    scheduler.ENTRIES,
    controllers.ENTRIES,
    kubelet.ENTRIES,
    proxy.ENTRIES,
    runtime.ENTRIES,
    flow.ENTRIES,
    security.ENTRIES,
    raft.ENTRIES,
    data.ENTRIES,
    state.ENTRIES,
    config.ENTRIES,
    commands.ENTRIES,
)

ATLAS: dict[str, AtlasEntry] = {item.id: item for group in GROUPS for item in group}

SEED = 7
SHORTEST_S, LONGEST_S = 10, 100  # the allowed length of a scene at the page's pace


def by_scene(entries: Sequence[AtlasEntry]) -> dict[str, list[str]]:
    """The scenes of these entries, each with the ids of its entries."""
    result: dict[str, list[str]] = {}
    for item in entries:
        result.setdefault(item.scene, []).append(item.id)
    return result


def play(scene_id: str, seed: int = SEED) -> PlayResult:
    """Plays a scene as fast as possible, on a new cluster."""
    scene = SCENES[scene_id]
    try:
        run_headless(scene, _cluster_for(scene, seed))
    except SceneFailed as error:
        return PlayResult(failure=str(error))
    return PlayResult()


def play_at_pace(scene_id: str, seed: int = SEED) -> PlayResult:
    """Plays a scene at the page's pace, on a new cluster. It fails if it is too short or too long."""
    scene = SCENES[scene_id]
    performance = play_paced(scene, _cluster_for(scene, seed))
    if not performance.failure and not SHORTEST_S <= performance.seconds <= LONGEST_S:
        performance.failure = f"it takes {performance.seconds:.0f} s, not {SHORTEST_S} to {LONGEST_S}"
    return performance


def _cluster_for(scene: Scene, seed: int) -> Simulation:
    return Simulation(seed, (scene.config or default_config)())


__all__ = [
    "ATLAS", "GROUPS", "LONGEST_S", "SEED", "SHORTEST_S", "TOTAL", "AtlasEntry", "by_scene", "play", "play_at_pace",
]
