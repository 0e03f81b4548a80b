"""Gives the moments of a recorded step their time, as the Overview does for a live run."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from orrery.kernel import SECOND
from orrery.records.scenes import SceneFocus
from orrery.run.facts.messages.hops import API, ETCD, SCHEDULER
from orrery.runner.api.details import Json

NEAR_NS = 2 * SECOND  # so near to a moment, the pace's own slow motion is left out
MOST_MOMENTS = 45


class StepTimes:
    """For the steps of one section, in order. `from_ns`, `to_ns`: what the latest one shows. It ends after its last
    moment, or within the one that a mark such as "until:fits" names; the next step then plays the others."""

    def __init__(self, *, is_animated: bool) -> None:
        self._is_animated = is_animated
        self._left: list[Json] = []
        self.from_ns = self.to_ns = 0

    def of_step(
        self, batches: Sequence[Json], focus: SceneFocus, from_ns: int, to_ns: int
    ) -> tuple[list[Json], list[float]]:
        """The batches with time for the moments, and the milliseconds before each given one and after the last."""
        records = (change["record"] for batch in batches for change in batch["changes"])
        moments = [*self._left, *(each for each in records if each and each["type"] == "moment")]
        shown = _shown_by(focus, moments) if self._is_animated else []
        last = next((each for each in reversed(shown) if f"until:{each['kind']}" in focus.marks), None)
        self.from_ns = self.to_ns if self._left else max(from_ns, self.to_ns)
        self.to_ns = last["to_ns"] - 1 if last else max(to_ns, self.from_ns, *(each["to_ns"] for each in moments))
        self._left = [each for each in moments if each["from_ns"] > self.to_ns]
        found: list[Json] = []
        ends_ms, begin_ns = [0.0], self.from_ns
        for batch in batches:
            end_ns = self.to_ns if batch is batches[-1] else min(max(batch["stretch"]["to_ns"], begin_ns), self.to_ns)
            pieces = list(_timed(batch, shown, begin_ns, end_ns))
            found += pieces
            ends_ms.append(ends_ms[-1] + sum(each["stretch"]["wall_ms"] for each in pieces))
            begin_ns = end_ns
        return found, ends_ms


def _shown_by(focus: SceneFocus, moments: Sequence[Json]) -> list[Json]:
    """The moments between the subjects of a step on the Overview."""
    def is_subject(role: str) -> bool:
        host = role.partition("/")[0]
        return not focus.marks or role == API or any(
            mark == f"host:{host}" or (mark.startswith("component:") and mark.endswith((f"/{role}", f":{role}")))
            for mark in focus.marks
        )

    def is_shown(moment: Json) -> bool:
        if moment["kind"] == "vote":
            return is_subject(ETCD)
        if moment["protocol"] == "cri" and moment["pod"]:
            return is_subject(moment["source"]) or f"pod:{moment['pod']}" in focus.marks
        return all(map(is_subject, (moment["source"], moment["target"]) if moment["source"] else (SCHEDULER,)))

    found = [each for each in moments if each["kind"] != "fault" and is_shown(each)]
    return found[:MOST_MOMENTS] if focus.view == "overview" else []


def _timed(batch: Json, moments: Sequence[Json], from_ns: int, to_ns: int) -> Iterator[Json]:
    """A batch that plays from one instant to another, in pieces that each have one pace. The first has its content."""
    stretch = batch["stretch"]
    near = (each for each in moments if each["from_ns"] - NEAR_NS < to_ns and from_ns < each["to_ns"] + NEAR_NS)
    is_near = any(each["kind"] != "vote" for each in near)  # the timers before a vote run out at the slow pace
    wall_ms = min(stretch["wall_ms"], (to_ns - from_ns) / 1e6) if is_near else stretch["wall_ms"]
    inner = {each[end] for each in moments for end in ("from_ns", "to_ns") if from_ns < each[end] < to_ns}
    for begin_ns, end_ns in pairwise((from_ns, *sorted(inner), to_ns)):
        moment = next((each for each in moments if each["from_ns"] <= begin_ns < each["to_ns"]), None)
        if moment is not None:
            ms = moment["ms"] * (end_ns - begin_ns) / (moment["to_ns"] - moment["from_ns"])
        else:
            ms = wall_ms * (end_ns - begin_ns) / (to_ns - from_ns) if inner else wall_ms
        yield batch | {"stretch": {"from_ns": begin_ns, "to_ns": end_ns, "wall_ms": round(ms, 1)}}
        batch = batch | {"changes": [], "messages": [], "outcomes": [], "marks": [], "pace": None}
