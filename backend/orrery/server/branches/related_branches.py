"""Writes down which branch was made from which, and connects the branches of related runs that are opened again."""

from collections.abc import Callable, Mapping
from contextlib import suppress

from orrery.server.branches.branch import Branch
from orrery.server.branches.run_links import BranchLink, RunLinks


class RelatedBranches:
    """`branches` returns those of the server, by id."""

    def __init__(self, links: RunLinks, branches: Callable[[], Mapping[str, Branch]]) -> None:
        self._links, self._branches = links, branches
        self._written: dict[str, BranchLink] = {}  # by the id of an open run

    def save(self) -> None:
        """Writes the links that have changed. What a full disk refuses is written by a later call."""
        for branch in self._branches().values():
            self._write(branch, is_closed=False)

    def note_closed(self, branch: Branch) -> None:
        self._write(branch, is_closed=True)
        self._written.pop(branch.folder.id, None)

    def connect(self) -> None:
        """Gives each branch whose stored parent is open that parent."""
        ids = {branch.folder.id: branch.id for branch in self._branches().values()}
        for branch in self._branches().values():
            link = self._links.of(branch.folder.id)
            if link is not None and link.parent in ids:
                branch.change_origin(parent=ids[link.parent], forked_ns=link.forked_ns)

    def _write(self, branch: Branch, *, is_closed: bool) -> None:
        """A branch from an exercise gets no parent, because that must not open for everybody."""
        run, origin, exercise = branch.folder.id, branch.origin, branch.exercise
        if exercise.is_attempt or (origin.forked_ns is None and not branch.owner):
            return
        known = self._written.get(run) or self._links.of(run) or BranchLink()
        parent = None if exercise.is_private else self._branches().get(origin.parent or "")
        link = BranchLink(
            parent=known.parent or (parent.folder.id if parent is not None else ""), owner=known.owner or branch.owner,
            forked_ns=origin.forked_ns or known.forked_ns, is_closed=is_closed,
        )
        if link == known:
            self._written[run] = link
        elif (branch.folder.path / "run.json").exists():
            with suppress(OSError):
                self._links.write(run, link)
                self._written[run] = link
