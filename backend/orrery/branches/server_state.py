"""What a server writes down about its branches, so that they are there again after a crash."""

from typing import Literal

from orrery.branches.branch import Branch
from orrery.host.run_folder import RunFolder
from orrery.records.base import Model


class BranchState(Model):
    """A branch, apart from its run."""

    id: str
    run: str
    name: str
    parent: str | None = None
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
    clients: str
    branches: tuple[BranchState, ...]  # the first is the main one


def state_of(branch: Branch) -> BranchState:
    return BranchState(
        id=branch.id, run=branch.folder.id, name=branch.name, parent=branch.parent, forked_ns=branch.forked_ns,
        has_own_cluster=branch.has_own_cluster, scene=branch.scene, scene_name=branch.scene_name, owner=branch.owner,
    )


def restored(known: BranchState, folder: RunFolder) -> Branch:
    """A branch from before a crash. Its process starts when somebody opens it."""
    branch = Branch(known.id, known.name, folder, folder.header().run.seed, parent=known.parent)
    branch.forked_ns, branch.has_own_cluster = known.forked_ns, known.has_own_cluster
    branch.scene, branch.scene_name = known.scene, known.scene_name
    branch.owner, branch.is_used = known.owner, bool(known.owner)  # its owner may have acted in it
    branch.state = "stored"
    return branch
