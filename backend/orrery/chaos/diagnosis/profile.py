"""One seed: the run, its replay without the inputs that are blamed for its longest outage, and "Try again"."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from orrery.chaos.diagnosis.applications import NAMESPACE
from orrery.chaos.diagnosis.checks import ALLOWED_NS, broken_in
from orrery.chaos.diagnosis.world import AFTER_S, WitnessedRun
from orrery.chaos.outcome import BrokenInvariant, MinimalFailure, SeedOutcome, minimal_failure
from orrery.chaos.script import ScriptedFault
from orrery.kernel import SECOND
from orrery.machinery.objects import dig
from orrery.machinery.resources import DEPLOYMENTS
from orrery.records.availability import ConsequenceRecord, Improvement
from orrery.run.diagnosis.causes.cause import is_known
from orrery.run.diagnosis.services.downtime import NO_BREAK_NS, Downtime

ROLLS_OUT_S = 60
OUTAGES, UNKNOWN, OFFERS, IN_VAIN = "outages", "outages of unknown cause", "offers to try again", "offers in vain"
SHORT, ENDINGS, JUDGED = "looks at short workloads", "endings of stories", "endings with a checked claim"
MOST_PERCENT = 5  # of outages whose cause is unknown, and of offers in vain
LEAST_JUDGED = 20  # of fewer, a share says nothing


def run(seed: int, members: int = 3, script: Sequence[ScriptedFault] | None = None) -> SeedOutcome:
    """One seed, with its own random mishaps, or with those of `script`. `members`: control planes."""
    world = WitnessedRun(seed, members)
    script = world.random_script() if script is None else script
    world.plan(script)
    world.play_until(world.begun_ns + max((each.at_ns for each in script), default=0) + AFTER_S * SECOND)
    end_ns = world.run.kernel.now_ns

    def length_ns(downtime: Downtime) -> int:
        return (downtime.until_ns or end_ns) - downtime.from_ns

    outages = [
        each for each in world.run.projections.availability.downtimes.values()
        if each.state != "partly" and not each.is_starting and each.service.startswith(NAMESPACE)
        and length_ns(each) > ALLOWED_NS
    ]
    known = [each for each in outages if is_known(each.all_causes)]
    broken = broken_in(world)
    if known and not broken:
        broken += _without_blamed(world, members, script, max(known, key=length_ns))
    facts = {"requests": len(world.witness.requests) if world.witness else 0, OUTAGES: len(outages)}
    facts |= {SHORT: world.reasons.short, ENDINGS: world.endings.endings, JUDGED: world.endings.judged}
    facts[UNKNOWN] = len(outages) - len(known)
    if (offer := _last_offer(world)) is not None and not broken:
        facts |= {OFFERS: 1, IN_VAIN: int(not _helps(world, members, script, offer))}
    injected = {each.kind: sum(other.kind == each.kind for other in script) for each in script}
    return SeedOutcome(seed, tuple(broken), injected, facts)


def _without_blamed(
    world: WitnessedRun, members: int, script: Sequence[ScriptedFault], outage: Downtime
) -> Iterator[BrokenInvariant]:
    """Like the closing line, it takes outages that follow each other without a break for one."""
    for each in reversed(world.run.projections.availability.downtimes.values()):
        leads_to_it = each.until_ns is not None and 0 <= outage.from_ns - each.until_ns < NO_BREAK_NS
        if leads_to_it and each.service == outage.service and each.state != "partly":
            outage = replace(outage, from_ns=each.from_ns, all_causes=(*each.all_causes, *outage.all_causes))
    blamed = [world.flows[flow] for cause in outage.all_causes for flow in cause.inputs if flow in world.flows]
    service, until_ns = outage.service.partition("/")[2], outage.until_ns or world.run.kernel.now_ns
    if rest := [each for each in script if each not in blamed and world.has_taken_effect(each)]:
        again = WitnessedRun(world.run.seed, members)
        again.plan(rest)
        again.play_until(until_ns)
        earlier_ns = [each.down_ns(service, world.begun_ns, outage.from_ns) for each in (world, again)]
        if earlier_ns[1] > earlier_ns[0] + ALLOWED_NS:
            return  # the blamed inputs had kept another one from taking effect
        if again.down_ns(service, outage.from_ns, until_ns) >= until_ns - outage.from_ns - SECOND // 2:
            named = ", ".join(f"{each.kind} {each.subject}".strip() for each in outage.all_causes)
            yield BrokenInvariant("CausesMatter", f"{service} is down just as long without the inputs behind: {named}")


def _last_offer(world: WitnessedRun) -> Improvement | None:
    lines = (second.records.get("consequence") for second in reversed(world.seconds))
    return next((each.improvement for each in lines if isinstance(each, ConsequenceRecord) and each.improvement), None)


def _helps(world: WitnessedRun, members: int, script: Sequence[ScriptedFault], offer: Improvement) -> bool:
    """Does what the button does, and compares for how long the Services are down."""
    again = WitnessedRun(world.run.seed, members)
    again.plan(script)
    again.play_until(offer.from_ns)
    again.cancel_plan()
    simulation, kernel = again.run, again.run.kernel
    named = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"namespace": NAMESPACE, "name": offer.name}}
    simulation.actions.apply([{**named, "spec": offer.spec}], named)
    for _ in range(ROLLS_OUT_S):
        again.play_until(kernel.now_ns + SECOND)
        stored = simulation.projections.objects.get(DEPLOYMENTS, NAMESPACE, offer.name)
        counts = [
            dig(stored and stored.document, "status", name) for name in ("replicas", "updatedReplicas", "readyReplicas")
        ]
        if counts == [dig(stored and stored.document, "spec", "replicas")] * 3:
            break
    shown_ns = max(
        each.time_ns for each in world.seconds if getattr(each.records.get("consequence"), "improvement", None)
    )
    from_ns, span_ns = kernel.now_ns, shown_ns - offer.from_ns
    simulation.trials.repeat(offer.steps)
    again.play_until(from_ns + span_ns)
    services = world.application.services
    before_ns = sum(world.down_ns(each, offer.from_ns, shown_ns) for each in services)
    return sum(again.down_ns(each, from_ns, from_ns + span_ns) for each in services) < before_ns


def missed_shares(facts: Mapping[str, int]) -> list[str]:
    """The claims about many seeds together that do not hold."""
    return [
        f"too many {part}: {facts[part]} of {facts[whole]}, but at most {MOST_PERCENT} % are allowed"
        for part, whole in ((UNKNOWN, OUTAGES), (IN_VAIN, OFFERS))
        if facts.get(whole, 0) >= LEAST_JUDGED and 100 * facts.get(part, 0) > MOST_PERCENT * facts[whole]
    ]


def shorten(outcome: SeedOutcome, members: int = 3) -> MinimalFailure:
    """The fewest mishaps that still break the same claim."""
    whole = WitnessedRun(outcome.seed, members, has_witness=False).random_script()
    return minimal_failure(outcome, whole, lambda script: run(outcome.seed, members, script).broken, most_trials=6)
