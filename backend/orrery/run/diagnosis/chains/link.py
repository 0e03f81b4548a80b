"""One step of a chain of reasons."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

from orrery.client.reasons import Outlook, Reason
from orrery.kernel import localized
from orrery.machinery.objects import Object, name_of
from orrery.run.diagnosis.blockages.blockage import Blockage
from orrery.run.diagnosis.causes.cause import OutageCause
from orrery.run.diagnosis.causes.sentences import MOST_CAUSES, clauses, joined
from orrery.run.facts.objects.reports import Report
from orrery.run.words.names import title_of
from orrery.run.words.reasons import clause


@dataclass(frozen=True, slots=True)
class ChainLink:
    """`text` is a clause. The chain goes on with the worst off of `leads_to`, unless all of them are settled.
    `is_implied`: the link says nothing new after an earlier one. `causes`: the faults that the text names, and
    `inputs` their flows. `about` is the object whose link it is, once it is part of a chain."""

    text: str
    outlook: Outlook | Literal["unknown"] = "waits"
    leads_to: Sequence[Object] = ()
    is_implied: bool = False
    reason: Reason | None = None
    causes: str = ""
    inputs: tuple[int, ...] = ()
    about: Object | None = None


def title(obj: Object) -> str:
    return title_of(obj["kind"], name_of(obj))


def reported(report: Report[Reason], leads_to: Sequence[Object] = (), *, is_implied: bool = False) -> ChainLink:
    """Returns a component's reason as a link."""
    text = clause(report.reason, title_of(report.about.kind, report.about.name))
    return ChainLink(text, report.reason.outlook, leads_to, is_implied, report.reason)


def diagnosed(found: Blockage | None) -> list[ChainLink]:
    """Returns the diagnosis of a manifest as a link, if there is one."""
    return [ChainLink(found.clause(), "blocked")] if found is not None and found.text else []


def caused(statement: str, causes: Sequence[OutageCause]) -> ChainLink:
    """Returns a statement with the faults behind it."""
    found = joined(clauses(causes)[:MOST_CAUSES])
    text = localized("{statement}, because {causes}", statement=statement, causes=found)
    return ChainLink(text, "blocked", causes=found, inputs=tuple(flow for each in causes for flow in each.inputs))


def unknown(obj: Object) -> ChainLink:
    text = localized(
        "Orrery does not know why {name} is in this state: no component has given a reason at this instant",
        name=title(obj),
    )
    return ChainLink(text, "unknown")
