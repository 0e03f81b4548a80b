"""Tells the runs about all branches, for their pages.

With a branch for each student, telling every run about every change takes more time than the simulations. So only the
runs whose pages may wait for a change are told at once; the others hear of several changes together, a moment later.
"""

import asyncio
from collections.abc import Callable, Mapping, Sequence

from orrery.records.time import BranchView
from orrery.runner.process.protocol import RunSettings
from orrery.server.branches.branch import MAIN, Branch
from orrery.server.branches.feed import RecordedFeed

FEW = 8  # branches: up to this number, all are told at once
LATER_S = 2.0


class Announcer:
    """Sends runs the present `views` of all `branches`, and each its own `settings`."""

    def __init__(
        self, branches: Callable[[], Mapping[str, Branch]], views: Callable[[], Sequence[BranchView]],
        settings: Callable[[Branch], RunSettings],
    ) -> None:
        self._branches = branches
        self._views = views
        self._settings = settings
        self._known: Mapping[str, tuple[object, ...]] = {}  # what each branch was like at the last announcement
        self._later: asyncio.TimerHandle | None = None

    def announce(self) -> None:
        branches = self._branches()
        views = self._views()
        known = {view.id: (view.state, view.name, view.clients, view.progress) for view in views}
        changed = [branches[key] for key, now in known.items() if now != self._known.get(key)]
        self._known = known
        urgent = {MAIN, *(branch.id for branch in changed), *(branch.origin.parent for branch in changed)}
        told = [branch for branch in branches.values() if len(branches) <= FEW or branch.id in urgent]
        self._tell(told, views)
        if len(told) < len(branches) and self._later is None:
            self._later = asyncio.get_running_loop().call_later(LATER_S, self.tell_all)

    def tell_all(self) -> None:
        if self._later is not None:
            self._later.cancel()
        self._later = None
        self._tell(list(self._branches().values()), self._views())

    def _tell(self, branches: Sequence[Branch], views: Sequence[BranchView]) -> None:
        texts = [view.model_dump_json() for view in views]
        for branch in branches:
            if isinstance(branch.feed, RecordedFeed):
                branch.feed.announce(views)
            if branch.state == "ready" and branch.process is not None and not branch.connection.is_lost:
                branch.connection.call("branches", {"branches": texts, "settings": self._settings(branch)})
