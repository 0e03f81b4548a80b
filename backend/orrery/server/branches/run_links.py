"""branch.json: whose a branch is, and the run that it was made from. With it, related runs reopen together."""

from collections import defaultdict
from contextlib import suppress
from pathlib import Path

from orrery.records.base import Model
from orrery.runner.storage.damage import read_copy, read_intact, write_twice

LINK = "branch.json"


class BranchLink(Model):
    """`parent` is a run's id, or "" if there is none. `owner` is the participant who made the branch."""

    parent: str = ""
    forked_ns: int = 0
    owner: str = ""
    is_closed: bool = False


class RunLinks:
    """The links of the runs in a folder."""

    def __init__(self, runs: Path) -> None:
        self._runs = runs
        self._owners: dict[str, str] | None = None  # by run; read when it is first needed

    def of(self, run: str) -> BranchLink | None:
        path = self._runs / run / LINK
        with suppress(OSError):
            return read_intact(path, BranchLink.model_validate_json) or read_copy(path, BranchLink.model_validate_json)
        return None

    def write(self, run: str, link: BranchLink) -> None:
        """Raises OSError."""
        write_twice(self._runs / run / LINK, link.model_dump_json().encode())
        if self._owners is not None:
            self._owners[run] = link.owner

    def input_sizes(self, owner: str) -> list[int]:
        """Returns the bytes of the inputs of each stored run that a participant has made."""
        if self._owners is None:
            self._owners = {run: link.owner for run, link in self._all().items()}
        sizes = []
        for run in (run for run, its_owner in self._owners.items() if its_owner == owner):
            with suppress(OSError):  # it was deleted
                sizes.append((self._runs / run / "inputs").stat().st_size)
        return sizes

    def family(self, run: str) -> list[str]:
        """Returns a run, its ancestors, and their branches that are neither closed nor a participant's."""
        links, found = self._all(), [run]
        while (link := links.get(found[0])) is not None and link.parent and link.parent not in found:
            found.insert(0, link.parent)
        children = defaultdict(list)
        for child, link in sorted(links.items(), key=lambda each: (each[1].forked_ns, each[0])):
            if not link.is_closed and not link.owner and child not in found:
                children[link.parent].append(child)
        for parent in found:  # which grows meanwhile
            found += children[parent]
        return found

    def _all(self) -> dict[str, BranchLink]:
        return {path.parent.name: link for path in self._runs.glob(f"*/{LINK}") if (link := self.of(path.parent.name))}
