"""The status of an object: what its spec asks for, what its status reports, and what its controllers last did.

The rows of each kind are defined in its module in ``terminal.kinds``.
"""

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import is_deleting, key_of, meta
from orrery.machinery.resources import Resource
from orrery.records.objects import ObservationView, StatusRow
from orrery.records.texts import localize
from orrery.run.dashboard.inventory import Inventory
from orrery.run.facts.objects.observations import Observations
from orrery.terminal.kinds import DISPLAYS

GARBAGE_COLLECTOR = "garbage-collector"  # acts on every kind


def status_rows(resource: Resource, document: Mapping[str, Any], inventory: Inventory, time_ns: int) -> list[StatusRow]:
    """Row by row; empty for a kind that only holds data."""
    display = DISPLAYS.get(resource.group_resource)
    make = display.status_rows if display is not None else None
    rows = list(make(document, inventory, time_ns)) if make is not None else []
    if is_deleting(document):
        finalizers = ", ".join(meta(document).get("finalizers") or ())
        rows.insert(0, StatusRow(
            key="deletion", wanted="", actual=finalizers, state="moving", why=str(meta(document)["deletionTimestamp"]),
        ))
    return rows


def observed(
    resource: Resource, document: Mapping[str, Any], observations: Observations, time_ns: int
) -> list[ObservationView]:
    """What each controller of the object last saw and did, up to an instant."""
    found = []
    key = key_of(document)
    display = DISPLAYS.get(resource.group_resource)
    for by in (*(display.controllers if display is not None else ()), GARBAGE_COLLECTOR):
        acted, looked = observations.acted(by, key, time_ns), observations.looked(by, key, time_ns)
        either = acted or looked
        if either is None:
            continue
        found.append(ObservationView(
            by=by, source=either.source, t_ns=acted.time_ns if acted else None, event=either.event,
            saw=localize(acted.saw) if acted else "", difference=localize(acted.difference) if acted else "",
            actions=tuple(map(localize, acted.actions)) if acted else (), looked_ns=looked.time_ns if looked else None,
        ))
    return found
