"""Planted bugs in the diagnosis."""

from typing import Any

from orrery.chaos.mutants.mutant import Mutant, Planted, swap
from orrery.client.reporter import Reporter
from orrery.controllers.controller import Controller
from orrery.node.traffic.forecast import Daemons
from orrery.run.diagnosis.faults.origins import Origins
from orrery.run.facts.reach.services import ServiceReach
from orrery.run.narration.stories.teller import Storyteller


def policies_are_not_foreseen() -> Planted:
    return swap(Daemons, decision=lambda self, host, direction, flow: None)


def calls_are_not_followed() -> Planted:
    return swap(ServiceReach, calls_of=lambda self, service, server, only: iter(()))


def the_first_fault_is_blamed() -> Planted:
    def first(self: Origins, *place: Any) -> tuple[int, ...]:
        return tuple(each.flow for each in self._kernel.faults.applied)[:1]

    return swap(Origins, of_fault=first, of_link=first, of_field=first)


def controllers_give_no_reasons() -> Planted:
    return swap(Controller, waits=lambda self, key, about, reason: None)


def reasons_are_never_withdrawn() -> Planted:
    report = Reporter.report
    return swap(Reporter, report=lambda self, about, reason: reason and report(self, about, reason))


def stories_end_too_soon() -> Planted:
    return swap(Storyteller, is_over=lambda self: True)


MUTANTS = (
    Mutant(policies_are_not_foreseen, "the forecast ignores NetworkPolicies", profile="diagnosis", first=6),
    Mutant(
        calls_are_not_followed,
        "a Service counts as up although one that it calls is down",
        profile="diagnosis",
        first=2,
    ),
    Mutant(
        the_first_fault_is_blamed, "every outage is blamed on the run's first fault", profile="diagnosis", first=6
    ),
    Mutant(controllers_give_no_reasons, "no controller says why it waits", profile="diagnosis", first=1),
    Mutant(reasons_are_never_withdrawn, "a reason outlasts its cause", profile="diagnosis", first=1),
    Mutant(stories_end_too_soon, "a story reports success without waiting for it", profile="diagnosis", first=1),
)
