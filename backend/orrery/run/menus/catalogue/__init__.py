"""The actions of the page's menus, other than faults. Each is defined once, in the file of its subject."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from orrery.kernel import localized
from orrery.records.offers import OfferGroup
from orrery.run.menus.catalogue import (
    access,
    cluster,
    fields,
    nodes,
    objects,
    placement,
    rollouts,
    samples,
    services,
    settings,
    usage,
    workloads,
)
from orrery.run.menus.catalogue.definition import MenuAction
from orrery.run.menus.catalogue.subject import ClusterView, MenuSubject

# In the order of the menus. Long lists show these headings.
_SECTIONS = (
    (localized("Workloads"), (cluster, samples)),
    (localized("Machine"), (nodes,)),
    (localized("Rollout"), (rollouts,)),
    (localized("Size and availability"), (workloads,)),
    (localized("Configuration"), (settings,)),
    (localized("Placement"), (placement,)),
    (localized("Traffic"), (services,)),
    ("", (usage, access, fields, objects)),
)
ACTIONS: dict[str, MenuAction] = {
    action.id: replace(action, section=heading)
    for heading, modules in _SECTIONS for module in modules for action in module.ACTIONS
}


def offers_for(view: ClusterView, addresses: Iterable[str]) -> Iterator[OfferGroup]:
    """The actions of each subject that exists, followed by those of its workload."""
    found = filter(None, map(view.subject, addresses))
    subjects = {each.address: each for subject in found for each in (subject, subject.workload) if each is not None}
    for subject in subjects.values():
        offers = tuple(action.offer(subject) for action in ACTIONS.values() if action.applies_to(subject))
        yield OfferGroup(
            of=subject.address, kind=subject.kind, name=subject.name, offers=offers, has_gpu=nodes.has_gpu(subject)
        )


def find_action(view: ClusterView, name: str, address: str) -> tuple[MenuAction, MenuSubject]:
    """Raises ValueError if either is missing, or if the action does not apply."""
    action, subject = ACTIONS.get(name), view.subject(address)
    if subject is None or not subject.types:
        raise ValueError(localized("{name} no longer exists: choose another object", name=address.rpartition("/")[2]))
    if action is None or not action.applies_to(subject):
        raise ValueError(localized(
            "the action {action} is not available for {name} right now: open its menu again",
            name=subject.name or subject.address, action=name,
        ))
    return action, subject
