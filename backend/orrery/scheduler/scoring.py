"""Scores the feasible nodes: raw scores of every plugin, normalized to 0..100, times their weights.

Source: kube-scheduler ``framework/runtime/framework.go``, RunPreScorePlugins and RunScorePlugins, with their error
texts.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from orrery.scheduler.framework import FAULTS, MAX_NODE_SCORE, Code, Framework, Scorer, Status, raised
from orrery.scheduler.node_verdict import PluginScore
from orrery.scheduler.plugin_timer import PluginTimer
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot


class CycleError(Exception):
    """A plugin returned an error, which ends the cycle."""


@dataclass(frozen=True, slots=True)
class Scored:
    """The scores of each node by name, in the order of the plugins; and the plugins that skipped."""

    rows: Mapping[str, tuple[PluginScore, ...]] = field(default_factory=dict)
    skipped: tuple[tuple[str, str], ...] = ()


def score(
    pod: PodInfo,
    snapshot: Snapshot,
    framework: Framework,
    feasible: Sequence[NodeInfo],
    meter: PluginTimer | None = None,
) -> Scored:
    """The scores of every plugin for every feasible node. A plugin that skips gives none, as in Kubernetes."""
    rows: list[list[PluginScore]] = [[] for _ in feasible]
    skipped: list[tuple[str, str]] = []
    for plugin in framework.scores:
        try:
            prepare = plugin.pre_score if meter is None else meter.wrapped("PreScore", plugin.name, plugin.pre_score)
            scorer = prepare(pod, snapshot, feasible)
        except FAULTS as error:
            raise CycleError(f'running PreScore plugin "{plugin.name}": {raised(error)}') from error
        if isinstance(scorer, Status):
            if scorer.code is not Code.SKIP:
                raise CycleError(f'running PreScore plugin "{plugin.name}": {scorer.message}')
            skipped.append(("Score", plugin.name))
            continue
        weight = framework.weights[plugin.name]
        raw = _raw(plugin.name, scorer, feasible, meter)
        for row, before, after in zip(rows, raw, _normalized(plugin.name, scorer, raw, meter), strict=True):
            row.append(PluginScore(plugin.name, before, after, weight, after * weight))
    return Scored({node.name: tuple(row) for node, row in zip(feasible, rows, strict=True)}, tuple(skipped))


def _raw(plugin: str, scorer: Scorer, nodes: Sequence[NodeInfo], meter: PluginTimer | None) -> list[int]:
    raw: list[int] = []
    score = scorer.score if meter is None else meter.wrapped("Score", plugin, scorer.score)
    try:
        for found in map(score, nodes):
            if isinstance(found, Status):
                raise CycleError(f'running Score plugins: plugin "{plugin}" failed with: {found.message}')
            raw.append(found)
    except CycleError:
        raise
    except FAULTS as error:
        raise CycleError(f'running Score plugins: plugin "{plugin}" failed with: {raised(error)}') from error
    return raw


def _normalized(plugin: str, scorer: Scorer, raw: list[int], meter: PluginTimer | None) -> list[int]:
    where = "running Normalize on Score plugins"
    try:
        found = scorer.normalize(raw) if meter is None else meter.run("NormalizeScore", plugin, scorer.normalize, raw)
        if isinstance(found, Status):
            problem = f"failed with: {found.message}"
        elif len(found) != len(raw):
            problem = f"failed with: {len(found)} scores for {len(raw)} nodes"
        elif (wrong := next((each for each in found if not 0 <= each <= MAX_NODE_SCORE), None)) is None:
            return found
        else:
            where = "applying score defaultWeights on Score plugins"
            allowed = f"it should in the range of [0, {MAX_NODE_SCORE}] after normalizing"
            problem = f"returns an invalid score {wrong}, {allowed}"
    except FAULTS as error:
        problem = f"failed with: {raised(error)}"
    raise CycleError(f'{where}: plugin "{plugin}" {problem}')
