"""How many branches a person may have, and to whom a new branch belongs."""

import time
from collections import Counter

from orrery.kernel import localized
from orrery.records.time import BranchView
from orrery.runner.refusals import Refusal
from orrery.server.branches.branch import Branch
from orrery.server.branches.run_manager import RunManager
from orrery.server.web.access.people import MAX_BRANCHES, ClassRole, Person
from orrery.teaching.exercises.hand_in import RUNS_ON_S

FOR_PRESENTER = 8  # branches
MOST_STORED, MOST_STORED_BYTES = 500, 256 << 20  # of the runs that one participant leaves, and of their inputs


def owner_for(person: Person) -> str:
    """The owner of a branch that this person makes: what the presenter makes is everybody's."""
    return "" if person.role is ClassRole.PRESENTER else person.id


async def hand_over(manager: RunManager, made: Branch, person: Person) -> BranchView:
    """Gives a new branch to the person who has asked for it; returns when both are on the disk."""
    made.usage.give_to(owner_for(person), person.address)
    manager.announce()
    await made.written()
    return made.view(clients=False)


def close_branches_of(manager: RunManager, person: Person) -> None:
    """Nobody could act in the branches of somebody who has left."""
    for branch in [branch for branch in manager.branches.values() if branch.owner == person.id]:
        manager.remove(branch.id)


def check_branch_limit(manager: RunManager, person: Person) -> None:
    """Raises Refusal if somebody may not have another branch now: everybody can have one before others have several,
    and some places are left for the presenter."""
    if person.role is ClassRole.PRESENTER:
        return
    own = [each for each in manager.branches.values() if each.owner == person.id and not each.exercise.is_attempt]
    if len(own) >= MAX_BRANCHES:
        raise Refusal(
            422,
            localized("you have reached your branch limit ({count}): close a branch first", count=len(own)),
        )
    if any(branch.state != "failed" for branch in own) and _open_now(manager) >= manager.most // 2:
        raise Refusal(422, localized("many people have branches open: close yours before creating another"))
    stored = manager.store.links.input_sizes(person.id)
    if len(stored) >= MOST_STORED or sum(stored) >= MOST_STORED_BYTES:
        raise Refusal(422, localized(
            "your earlier branches use all of your space: ask the presenter to delete some under 'Earlier runs'",
        ))
    check_place(manager, person)


def check_place(manager: RunManager, person: Person, *, for_exam: bool = False) -> None:
    """Raises Refusal if only the places for the presenter are left."""
    is_full = _open_now(manager) >= manager.most - FOR_PRESENTER
    if is_full and person.role is not ClassRole.PRESENTER and not _free_a_place(manager, person, for_exam):
        raise Refusal(422, localized("there is no room for another branch: ask the presenter to close some"))


def _open_now(manager: RunManager) -> int:
    return sum(branch.state != "stored" for branch in manager.branches.values())


def _free_a_place(manager: RunManager, person: Person, for_exam: bool) -> bool:
    """Closes a participant's branch, because one browser can join again and again as a new person: one of the address
    that has the most, and only if nobody works with it or that address has more than its share. The task of an exam
    takes the place of any branch that is not part of an exam. False if there is none."""
    owned = [branch for branch in manager.branches.values() if branch.owner and branch.state != "stored"]
    count = Counter(branch.usage.address for branch in owned)

    def is_abandoned(branch: Branch) -> bool:
        return not branch.usage.is_used

    def has_too_many(branch: Branch) -> bool:
        return count[branch.usage.address] > count[person.address] + MAX_BRANCHES

    idle = [branch for branch in owned if not (branch.is_in_use or branch.usage.has_recent_client)]
    found = [branch for branch in idle if is_abandoned(branch) or (branch.usage.address and has_too_many(branch))]
    if for_exam and not found:
        others = [branch for branch in owned if branch.exercise.ends_s <= time.time() - RUNS_ON_S]
        found = [branch for branch in others if branch in idle] or others
    if found:
        manager.remove(max(found, key=lambda branch: (count[branch.usage.address], is_abandoned(branch))).id)
    return bool(found)
