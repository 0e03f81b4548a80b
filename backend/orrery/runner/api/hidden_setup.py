"""Keeps answers from reaching back into an exercise's setup while *Why?* is locked."""

from orrery.kernel import localized
from orrery.records.locks import WHY
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import Refusal

_PREPARATION = localized("this is part of the exercise's setup: to see it, unlock the “Why?” aid or solve the exercise")


def shown_from_ns(live_run: LiveRun) -> int:
    """What has happened earlier would tell the cause, as Why? does."""
    attempt = live_run.exercise.attempt
    return attempt.begun_ns + 1 if attempt is not None and WHY in live_run.exercise.closed else 0


def need_shown(live_run: LiveRun, t_ns: int) -> None:
    """Raises Refusal."""
    if t_ns < shown_from_ns(live_run):
        raise Refusal(403, _PREPARATION, "aid")


def need_shown_flow(live_run: LiveRun, flow: int) -> None:
    """Raises Refusal."""
    for first in live_run.history.flow_events(flow)[:1] if shown_from_ns(live_run) else ():
        need_shown(live_run, first.time_ns)


def shown_instant(live_run: LiveRun, at_ns: int | None) -> int:
    """None: now."""
    return live_run.kernel.now_ns if at_ns is None else max(at_ns, shown_from_ns(live_run) - 1)
