"""The steps of a preemption. Any story can have them, because any new Pod may need room."""

from orrery.controllers.common.reports import has_pods
from orrery.kernel import localized
from orrery.run.narration.stories.story import BY_SCHEDULER, StepText
from orrery.run.narration.stories.wording import fitting, names, short
from orrery.run.words.names import pod_name
from orrery.scheduler.decision import Preemption
from orrery.scheduler.events import SchedulingDecision


def preempting(event: SchedulingDecision, preemption: Preemption) -> StepText:
    victims, pod, node = preemption.victims, short(pod_name(event.pod)), short(preemption.node)
    form = localized("{pod} has a higher priority, so the scheduler evicts {victims} from {node} to make room.")
    choices = (names(pod_name(each.pod) for each in victims), has_pods(len(victims)))
    background = localized(
        "Its priority is {own}, against at most {theirs}. It waits until the evicted Pods have shut down.",
        own=event.priority, theirs=max(each.priority for each in victims),
    )
    sentence = fitting(*(form.filled({"pod": pod, "victims": each, "node": node}) for each in choices))
    about = [f"pod:{event.uid}", f"host:{preemption.node}", *(f"pod:{each.uid}" for each in victims)]
    return StepText("preempt", localized("Preemption"), sentence, background, "wait", about)


def left_pending(count: int) -> str:
    return localized("The preemption leaves {pods} Pending.", pods=has_pods(count))


def room_made(event: SchedulingDecision) -> StepText:
    sentence = localized(
        "Now there is room, so the scheduler assigns {pod} to {node}.",
        pod=short(pod_name(event.pod)), node=short(event.selected or ""),
    )
    return StepText(
        "bind", localized("Room made"), sentence, about=[f"pod:{event.uid}", f"host:{event.selected}"],
        by=BY_SCHEDULER,
    )
