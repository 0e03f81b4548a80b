"""Small random clusters with storage: plugins and checker agree on every node and on each claim's volume."""

from __future__ import annotations

import pytest

from orrery.chaos.volumes.fitting import gets, obstacles
from orrery.chaos.volumes.profile import run
from orrery.chaos.volumes.worlds import drawn

pytestmark = pytest.mark.integration


def test_three_hundred_clusters_break_no_invariant() -> None:
    outcomes = [run(seed) for seed in range(300)]
    assert [outcome for outcome in outcomes if outcome.broken] == []
    assert sum(outcome.facts["bindings"] for outcome in outcomes) > 300


def test_the_same_seed_gives_the_same_cluster() -> None:
    assert drawn(5) == drawn(5) != drawn(6)
    assert run(5) == run(5)


def test_the_random_clusters_cover_every_refusal_and_every_way_to_get_a_volume() -> None:
    met: dict[str, int] = {}
    for seed in range(60):
        world = drawn(seed)
        for pod in world.wanting:
            for node in world.nodes:
                for plugin in obstacles(pod, node, world, {}) or ["none"]:
                    met[plugin] = met.get(plugin, 0) + 1
                for volume in (gets(pod, node, world, {}) or {}).values():
                    met["bound" if volume else "made"] = met.get("bound" if volume else "made", 0) + 1
    assert set(met) == {
        "VolumeRestrictions", "NodeVolumeLimits", "VolumeBinding", "VolumeZone", "none", "bound", "made",
    }
    assert min(met.values()) > 10, met
