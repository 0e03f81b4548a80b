"""From facts to the lines of a story."""

from collections.abc import Sequence
from dataclasses import replace

from orrery.kernel import localized
from orrery.records.stories import Story, StoryLine
from orrery.records.texts import localize
from orrery.run.facts.causal.log import CausalFact
from orrery.run.words.names import CLUSTER

MOST_LINES = 10
RUNNING = "running"  # the kind of a fact that is not over
AFTERMATH = ("gone", "endpoints")

_SEVERAL = {
    "created": localized("created {count} Pods", count=0),
    "scheduled": localized("chose nodes for {count} Pods", count=0),
    "unschedulable": localized("found no node for {count} Pods", count=0),
    "started": localized("started {count} Pods", count=0),
    "ready": localized("reported {count} Pods Ready", count=0),
    "lost": localized("marked {count} Pods not ready", count=0),
    "evicted": localized("evicted {count} Pods", count=0),
    "deleted": localized("deleted {count} Pods", count=0),
    "gone": localized("removed {count} Pods", count=0),
    "stored": localized("stored {count} objects in etcd", count=0),
}


def line_of(fact: CausalFact) -> StoryLine:
    return StoryLine(
        actor=fact.actor,
        text=fact.text,
        tone=fact.tone,
        start_ns=fact.began_ns,
        end_ns=fact.time_ns,
        setting=fact.setting,
        detail=fact.detail,
        running=fact.kind == RUNNING,
        address=fact.subject,
        flow=fact.flows[-1] if fact.flows else 0,
        event=fact.event,
        after=fact.after,
    )


def joined(facts: Sequence[CausalFact], kind: str) -> CausalFact:
    """Several facts of one kind as one, from the beginning of the first to the last. Of one Pod, only the last."""
    first, last = facts[0], facts[-1]
    count = len(dict.fromkeys(fact.subject for fact in facts))
    if count == 1 and last.subject.startswith("pod:"):
        return last
    text = last.text
    if count > 1:
        text = (
            _SEVERAL[kind].filled({"count": count})
            if kind in _SEVERAL
            else localized("{text}, and {more} more like it", text=text, more=count - 1)
        )
    return replace(
        last,
        text=text,
        number=first.number,
        began_ns=min(fact.began_ns for fact in facts),
        event=first.event,
        after=first.after,
        subject=last.subject if count == 1 else "",
    )


def story_of(title: str, facts: Sequence[CausalFact]) -> Story:
    """Of too many facts the minor ones are left out, then the aftermath, then those in the middle."""
    told = list(facts)
    for fact in sorted(facts, key=lambda fact: (fact.minor, fact.number), reverse=True):
        if (fact.minor or fact.kind in AFTERMATH) and len(told) > MOST_LINES:
            told.remove(fact)
    if len(told) > MOST_LINES:
        head = MOST_LINES // 2 - 1
        middle = told[head : head + len(told) - MOST_LINES + 1]
        text = localized("took {count} further steps", count=len(middle))
        told[head : head + len(middle)] = [
            CausalFact("more", "", CLUSTER, text, "plain", began_ns=middle[0].began_ns, time_ns=middle[-1].time_ns)
        ]
    return Story(title=localize(title), lines=tuple(map(line_of, told)))
