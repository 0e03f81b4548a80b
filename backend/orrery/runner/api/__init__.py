"""The part of the page's HTTP API that a run answers itself, one file an area.

Requests that change something are POSTs. To add an area, write a file with `routes` and one entry in AREAS, or in
GENERAL if it needs no run.
"""

from orrery.runner.api import (
    actions,
    answers,
    clock,
    components,
    etcd,
    event_details,
    events,
    explain,
    logs,
    losses,
    manifest,
    metrics,
    objects,
    offers,
    pictures,
    rights,
    run_file,
    scenes,
    sequence,
    stories,
    timing,
)
from orrery.runner.api.routes import Routes

AREAS = (
    actions, answers, clock, components, etcd, event_details, events, logs, manifest, metrics, objects, pictures,
    offers, rights, run_file, scenes, sequence, stories, timing,
)

GENERAL = (explain, losses)

ROUTES = Routes(*(area.routes for area in AREAS))
GENERAL_ROUTES = Routes(*(area.routes for area in GENERAL))
