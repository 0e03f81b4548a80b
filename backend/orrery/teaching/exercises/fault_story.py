"""The story of an exercise's problem, for the debrief: what was done to the cluster, and what followed."""

from dataclasses import replace
from itertools import takewhile

from orrery.kernel import localized
from orrery.records.stories import StoryLine
from orrery.run.facts.steps.actions import ran
from orrery.run.facts.steps.log import ORIGINS, StoryStep
from orrery.run.narration.stories.flow_story import group_of
from orrery.run.narration.stories.lines import joined, story_of
from orrery.run.simulation import Simulation
from orrery.run.words.names import YOU

SOMEBODY = localized("Somebody", "누군가")
LONGEST_COMMAND = 160
_PROBES = ("startup", "readiness")


def fault_story(run: Simulation, from_ns: int) -> tuple[StoryLine, ...]:
    """The story from an instant until now. Typed lines are told in full. Of what they are not known to have caused,
    such as the end of the boot, only troubles are told. A Pod that is still starting has no trouble."""
    inputs = run.kernel.inbox.inputs
    typed = [
        StoryStep(
            "action", "", SOMEBODY, ran(command, LONGEST_COMMAND), "violet", began_ns=item.time_ns, time_ns=item.time_ns
        )
        for item in takewhile(lambda item: item.time_ns >= from_ns, inputs.backwards(len(inputs)))
        if item.kind == "terminal-line" and (command := " ".join(item.payload["text"].split()))
    ]
    groups: dict[tuple[str, str], list[StoryStep]] = {}
    log = run.projections.steps.log
    steps = log.since(from_ns)
    own = {flow for step in steps if step.kind in ORIGINS for flow in step.flows}

    def is_told(step: StoryStep) -> bool:
        if step.kind in _PROBES:  # it counts if it ends a Pod's readiness, or keeps a Pod of the problem from it
            ready = log.last(step.subject, "ready")
            return ready.time_ns < step.time_ns if ready is not None else bool(own & {*step.flows})
        return step.tone in ("bad", "wait", "unknown") or bool(own & {*step.flows})

    for step in filter(is_told, steps):
        if step.actor != YOU:
            groups.setdefault(group_of(step), []).append(step)
        elif not step.text.startswith("ran "):
            typed.append(replace(step, actor=SOMEBODY))
    effects = (joined(group, kind) for (kind, _), group in groups.items())
    return story_of("", sorted((*typed, *effects), key=lambda step: step.time_ns)).lines
