"""The actions of the page's menus: which ones a subject offers, their command lines, and running them."""

from typing import Annotated

from pydantic import Field

from orrery.kernel import localized
from orrery.records.offers import ActionPreview, ActionProgress, ActionRequest, OfferGroup
from orrery.records.texts import words
from orrery.run.menus.catalogue import find_action, offers_for
from orrery.run.menus.catalogue.subject import ClusterView
from orrery.run.menus.clicks import MenuCommand
from orrery.runner.api.hidden_setup import shown_instant
from orrery.runner.api.objects import Instant
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import Refusal

MOST_SUBJECTS = 40

routes = Routes()


def _view(live_run: LiveRun, at_ns: int | None = None) -> ClusterView:
    attempt = live_run.exercise.attempt
    from_ns = attempt.begun_ns if attempt else 0  # its preparation would give the answer away
    return ClusterView(live_run, live_run.inventory, shown_instant(live_run, at_ns), from_ns)


@routes.get("/actions")
def actions(
    live_run: LiveRun, of: Annotated[list[str], Field(max_length=MOST_SUBJECTS)], at_ns: Instant = None
) -> list[OfferGroup]:
    """Lists the actions that the menus offer, with their forms, and the actions that are running now.

    `of`: A subject, such as "cluster", "host/worker-1", "zone/zone-a" or "object/pods/shop/cart-1".
    """
    groups = offers_for(_view(live_run, at_ns), of)
    if at_ns is not None:
        return [*groups]
    return [each.model_copy(update={"running": live_run.clicks.running_on(each.of)}) for each in groups]


@routes.post("/action/preview")
def preview(request: ActionRequest, live_run: LiveRun, at_ns: Instant = None) -> ActionPreview:
    """Returns the command line that an action would run, with remarks about values that are easily misread."""
    action, subject = find_action(_view(live_run, at_ns), request.action, request.of)
    remarks = tuple(map(words, action.remarks(subject, request.values)))
    return ActionPreview(line=action.line(subject, action.read(subject, request.values)), remarks=remarks)


@routes.post("/action")
def act(request: ActionRequest, live_run: LiveRun) -> ActionProgress:
    """Starts an action from GET /api/actions, and does not wait for it to end."""
    click = live_run.clicks.start(_view(live_run), request)
    if click.action.effect == "report":  # the person waits for its output, so the pace must not dwell on it
        waiting = live_run.pace.patience.wait()
        click.command.on_change.append(waiting.end)
    live_run.poke()
    return click.progress()


@routes.get("/action/{number}")
def progress(live_run: LiveRun, number: int) -> ActionProgress:
    """Returns an action's output so far, and its exit code once it has ended.

    `number`: The number that POST /api/action returned.
    404: The action is unknown, or finished too long ago.
    """
    return _find(live_run, number).progress()


@routes.post("/action/{number}/stop")
def stop(live_run: LiveRun, number: int) -> None:
    """Interrupts an action, as Ctrl-C would.

    `number`: The number that POST /api/action returned.
    404: The action is unknown, or finished too long ago.
    """
    _find(live_run, number).stop()
    live_run.poke()


def _find(live_run: LiveRun, number: int) -> MenuCommand:
    if number not in live_run.clicks.by_session:
        raise Refusal(404, localized(
            "this command's output is no longer available: open Objects to see whether the command took effect",
        ), "number")
    return live_run.clicks.by_session[number]
