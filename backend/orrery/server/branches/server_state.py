"""What a server writes down about its branches, so that they are there again after a crash."""

import re
from typing import Annotated, Literal

from pydantic import AfterValidator

from orrery.records.base import Model
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.branch import Branch, BranchOrigin

# Earlier releases have called the first branch in a student's browser b1000001 instead of own-1.
BranchId = Annotated[str, AfterValidator(lambda stored: re.sub(r"^b(?=1\d{6}$)10*\B", "own-", stored))]


class BranchState(Model):
    id: BranchId
    run: str
    name: str
    parent: BranchId | None = None
    forked_ns: int | None = None
    has_own_cluster: bool = False
    scene: str = ""
    scene_name: str = ""
    owner: str = ""


class ServerState(Model):
    """server.json. `seed` and `address` are those of the command line; `clients`: the branch that real clients use."""

    orrery: Literal["data/1"] = "data/1"
    seed: int
    address: str
    clients: BranchId
    branches: tuple[BranchState, ...]  # the first is the main one


def state_of(branch: Branch) -> BranchState:
    origin = branch.origin._asdict()
    return BranchState(id=branch.id, run=branch.folder.id, name=branch.name, owner=branch.owner, **origin)


def restored(known: BranchState, folder: RunFolder) -> Branch:
    """A branch from before a crash. Its process starts when somebody opens it."""
    origin = BranchOrigin(**known.model_dump(include=set(BranchOrigin._fields)))
    branch = Branch(known.id, known.name, folder, folder.header().run.seed, origin)
    branch.usage.give_to(known.owner)
    if known.owner:  # who may have acted in it
        branch.usage.note_use()
    branch.rest()
    return branch
