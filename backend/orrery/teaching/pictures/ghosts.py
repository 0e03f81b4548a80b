"""Keeps what a step has removed in its place, as a crossed-out outline.

A box can also leave a figure because it is no longer the subject, so the run is asked whether its thing is gone.
"""

from collections.abc import Iterator, Sequence

from orrery.machinery.objects import uid_of
from orrery.machinery.resources import PODS
from orrery.records.figures import Border, Box, Figure, Graph, Panel
from orrery.records.texts import localize
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Picture, PictureRun

MOST_GHOSTS = 6
DELETED, REMOVED = localize(shared_words.DELETED), localize(shared_words.REMOVED)

Things = tuple[Box | Border, ...]


def with_ghosts(run: PictureRun, picture: Picture, before: Figure, now: Figure, *, is_same_step: bool) -> Figure:
    """`now`, with the boxes of `before` whose things are gone. Those of an earlier step are not kept."""
    panels = list(now.panels)
    for at, (earlier, panel) in enumerate(zip(before.panels, now.panels, strict=False)):
        if isinstance(earlier.body, Graph) and isinstance(panel.body, Graph):
            ghosts = _Ghosts(run, picture, earlier.body, panel.body, is_same_step)
            panels[at] = Panel(body=ghosts.graph(), title=panel.title)
    return now.model_copy(update={"panels": tuple(panels)})


def _all_in(things: Sequence[Box | Border]) -> Iterator[Box | Border]:
    for each in things:
        yield each
        if isinstance(each, Border):
            yield from _all_in(each.items)


class _Ghosts:
    def __init__(self, run: PictureRun, picture: Picture, before: Graph, now: Graph, is_same_step: bool) -> None:
        self._run, self._picture, self._before, self._now, self._is_same_step = run, picture, before, now, is_same_step
        self._earlier = {each.id: each for column in before.columns for each in _all_in(column)}
        self._drawn = {each.id for column in now.columns for each in _all_in(column)}
        self._crossed_out = [
            each.title for column in now.columns for each in _all_in(column) if isinstance(each, Box) and each.removed
        ]  # by the picture itself, perhaps with another id
        self._room = MOST_GHOSTS

    def graph(self) -> Graph:
        """If the number of columns has changed, only borders tell where a box was."""
        before, now = self._before.columns, self._now.columns
        pairs = zip(before if len(before) == len(now) else [()] * len(now), now, strict=True)
        return self._now.model_copy(update={"columns": tuple(self._merged(*pair) for pair in pairs)})

    def _merged(self, before: Things, now: Things) -> Things:
        things, at = [self._kept(each) for each in now], 0
        for each in before:
            if each.id in self._drawn:
                at = next((place + 1 for place, other in enumerate(things) if other.id == each.id), at)
            elif isinstance(each, Box) and self._room and (ghost := self._ghost_of(each)):
                things.insert(at, ghost)
                at, self._room = at + 1, self._room - 1
        return tuple(things)

    def _kept(self, thing: Box | Border) -> Box | Border:
        earlier = self._earlier.get(thing.id)
        if isinstance(thing, Border):
            items = self._merged(earlier.items if isinstance(earlier, Border) else (), thing.items)
            return thing.model_copy(update={"items": items})
        if thing.missing and isinstance(earlier, Box) and earlier.title == thing.title:
            return thing.model_copy(update={"removed": thing.removed or earlier.removed or self._is_deleted(earlier)})
        return thing

    def _ghost_of(self, box: Box) -> Box | None:
        if box.title in self._crossed_out:
            return None
        if box.missing:
            return box if self._is_same_step and box.state in (DELETED, REMOVED) else None
        is_deleted = self._is_deleted(box)
        if not is_deleted and not self._picture.is_removed(self._run, box.id):
            return None
        return Box(
            id=box.id, title=box.title, kind=box.kind, symbol=box.symbol, round=box.round, tone="bad", missing=True,
            removed=True, state=DELETED if is_deleted else REMOVED,
        )

    def _is_deleted(self, box: Box) -> bool:
        kind, _, name = box.address.partition(":")
        objects = self._run.projections.objects
        if kind == "pod":
            return all(uid_of(each.document) != name for each in objects.all_of(PODS))
        return kind == "object" and all(each.id != name for each in objects.by_key.values())
