"""The actions of the page's menus: which ones a subject offers, their command lines, and running them."""

from typing import Annotated

from pydantic import Field

from orrery.kernel import localized
from orrery.records.offers import ActionProgress, ActionRequest, OfferGroup
from orrery.run.menus.catalogue import find_action, offers_for
from orrery.run.menus.catalogue.subject import ClusterView
from orrery.run.menus.clicks import Click
from orrery.runner.api.aids import shown_instant
from orrery.runner.api.objects import Instant, inventory_of
from orrery.runner.live_run import LiveRun
from orrery.runner.refusals import Refusal
from orrery.runner.routes import Routes

MOST_SUBJECTS = 40
FINISHED_KEPT = 32

routes = Routes()


def _view(live_run: LiveRun, at_ns: int | None = None) -> ClusterView:
    attempt = live_run.exercise.attempt
    from_ns = attempt.begun_ns if attempt else 0  # its preparation would give the answer away
    return ClusterView(live_run, inventory_of(live_run), shown_instant(live_run, at_ns), from_ns)


@routes.get("/actions")
def actions(
    live_run: LiveRun, of: Annotated[list[str], Field(max_length=MOST_SUBJECTS)], at_ns: Instant = None
) -> list[OfferGroup]:
    return [*offers_for(_view(live_run, at_ns), of)]


@routes.post("/action/line")
def line(request: ActionRequest, live_run: LiveRun, at_ns: Instant = None) -> str:
    """The line that the action would run with these values."""
    action, subject = find_action(_view(live_run, at_ns), request.action, request.of)
    return action.line(subject, action.read(subject, request.values))


@routes.post("/action")
def act(request: ActionRequest, live_run: LiveRun) -> ActionProgress:
    """Starts an action, and answers without waiting for its end."""
    click = Click(_view(live_run), request)
    if click.action.effect == "report":  # the person waits for its output, so the pace must not dwell on it
        waiting = live_run.pace.patience.wait()
        click.command.on_change.append(waiting.end)
    kept = live_run.clicks
    for earlier in filter(click.undoes, kept.values()):
        earlier.stop()  # a drain that still waits would go on evicting after an uncordon
    for number in [number for number, each in kept.items() if each.command.status is not None][:-FINISHED_KEPT]:
        del kept[number]
    kept[click.command.session] = click
    live_run.poke()
    return click.progress()


@routes.get("/action/{number}")
def progress(live_run: LiveRun, number: int) -> ActionProgress:
    found, attempt = _find(live_run, number).progress(), live_run.exercise.attempt
    return found if attempt is None or "pictures" in attempt.allowed else found.model_copy(update={"path": ()})


@routes.post("/action/{number}/stop")
def stop(live_run: LiveRun, number: int) -> None:
    """Interrupts the command, as Ctrl-C would."""
    _find(live_run, number).stop()
    live_run.poke()


def _find(live_run: LiveRun, number: int) -> Click:
    if number not in live_run.clicks:
        raise Refusal(404, localized(
            "this command's output is no longer available: open Objects to see whether the command took effect",
            "이 명령의 출력이 더 이상 남아 있지 않습니다. 반영되었는지 오브젝트에서 확인하세요.",
        ), "number")
    return live_run.clicks[number]
