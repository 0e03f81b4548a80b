"""The story of an exercise's problem, for the debrief: what was done to the cluster, and what followed."""

from dataclasses import replace
from itertools import takewhile

from orrery.kernel import localized
from orrery.records.stories import StoryLine
from orrery.run.facts.causal.actions import ran
from orrery.run.facts.causal.log import ORIGINS, CausalFact
from orrery.run.narration.flows.flow_story import group_of
from orrery.run.narration.flows.lines import joined, story_of
from orrery.run.simulation import Simulation
from orrery.run.words.names import YOU

SOMEBODY = localized("Somebody")
LONGEST_COMMAND = 160
_PROBES = ("startup", "readiness")


def fault_story(run: Simulation, from_ns: int) -> tuple[StoryLine, ...]:
    """The story from an instant until now. Typed lines are told in full. Of what they are not known to have caused,
    such as the end of the boot, only troubles are told. A Pod that is still starting has no trouble."""
    inputs = run.kernel.inbox.inputs
    typed = [
        CausalFact(
            "action", "", SOMEBODY, ran(command, LONGEST_COMMAND), "violet", began_ns=item.time_ns, time_ns=item.time_ns
        )
        for item in takewhile(lambda item: item.time_ns >= from_ns, inputs.backwards(len(inputs)))
        if item.kind == "terminal-line" and (command := " ".join(item.payload["text"].split()))
    ]
    groups: dict[tuple[str, str], list[CausalFact]] = {}
    log = run.projections.causal.log
    facts = log.since(from_ns)
    own = {flow for fact in facts if fact.kind in ORIGINS for flow in fact.flows}

    def is_told(fact: CausalFact) -> bool:
        if fact.kind in _PROBES:  # it counts if it ends a Pod's readiness, or keeps a Pod of the problem from it
            ready = log.last(fact.subject, "ready")
            return ready.time_ns < fact.time_ns if ready is not None else bool(own & {*fact.flows})
        return fact.tone in ("bad", "wait", "unknown") or bool(own & {*fact.flows})

    for fact in filter(is_told, facts):
        if fact.actor != YOU:
            groups.setdefault(group_of(fact), []).append(fact)
        elif not fact.text.startswith("ran "):
            typed.append(replace(fact, actor=SOMEBODY))
    effects = (joined(group, kind) for (kind, _), group in groups.items())
    return story_of("", sorted((*typed, *effects), key=lambda fact: fact.time_ns)).lines
