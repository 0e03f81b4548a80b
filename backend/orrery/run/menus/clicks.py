"""Carries out an action of the catalogue. Its line runs in a terminal session of its own, so it is recorded, replayed
and judged like a typed command. The input that opens the session also says what was clicked, so a replay brings back
the actions that are still running."""

from collections.abc import Mapping

from orrery.kernel import localized
from orrery.records.offers import ActionProgress, ActionRequest, RequestHop, RunningAction
from orrery.records.texts import words
from orrery.run.menus.catalogue import ACTIONS, find_action, services
from orrery.run.menus.catalogue.subject import ClusterView
from orrery.run.menus.request_path import path_from
from orrery.run.simulation import Simulation
from orrery.terminal.typed_command import TypedCommand

FINISHED_KEPT = 32


class MenuCommand:
    """The command of an action. `origin` has the id of the `action`, the address `of` its subject and, for a request,
    the `namespace` and name of the `pod` that sends it. Earlier releases did not record it."""

    def __init__(self, run: Simulation, command: TypedCommand, origin: Mapping[str, str]) -> None:
        self._run, self.command, self.origin = run, command, origin
        self._path: tuple[RequestHop, ...] | None = None
        self._begun_ns = run.kernel.now_ns

    def undoes(self, other: MenuCommand) -> bool:
        action = ACTIONS.get(other.origin.get("action", ""))
        return action is not None and (action.undo, other.origin["of"]) == (self.origin["action"], self.origin["of"])

    def stop(self) -> None:
        if self.command.status is None:
            self._run.terminal.interrupt(self.command.session)

    def progress(self) -> ActionProgress:
        command, origin = self.command, self.origin
        if "pod" in origin and command.status is not None and self._path is None:
            self._path = path_from(self._run.projections, origin["namespace"], origin["pod"], self._begun_ns)
        return ActionProgress(
            number=command.session, line=command.line, output=command.output, status=command.status,
            path=self._path or (),
        )


class Click(MenuCommand):
    """Starts an action at once; raises ValueError if it cannot."""

    def __init__(self, view: ClusterView, request: ActionRequest) -> None:
        action, subject = find_action(view, request.action, request.of)
        values = action.read(subject, request.values)
        origin = {"action": action.id, "of": subject.address}
        if action.id == services.REQUEST:
            origin |= {"namespace": subject.namespace, "pod": services.request_pod(subject)}
        command = TypedCommand(0, action.line(subject, values), is_of_person=True)
        if action.change is not None:
            action.change(subject, values)
            command.end(0)
        elif action.effect in ("command", "report"):
            command = view.run.terminal.run_once(command.line, language=request.language, origin=origin)
        else:
            raise ValueError(localized("this action is interactive: type {line} in a terminal", line=command.line))
        super().__init__(view.run, command, origin)
        self.action = action


class Clicks:
    """A run's running actions and its latest finished ones, including those that a replay has started."""

    def __init__(self, run: Simulation) -> None:
        self.by_session: dict[int, MenuCommand] = {}
        run.terminal.on_run_once.append(lambda command, origin: self._keep(MenuCommand(run, command, origin)))

    def start(self, view: ClusterView, request: ActionRequest) -> Click:
        """Starts an action, and stops those that it undoes. Raises ValueError."""
        click = Click(view, request)
        for earlier in filter(click.undoes, self.by_session.values()):
            earlier.stop()  # a drain that still waits would go on evicting after an uncordon
        self._keep(click)
        return click

    def running_on(self, address: str) -> tuple[RunningAction, ...]:
        """Returns the actions that still run on a subject."""
        return tuple(
            RunningAction(number=number, label=words(ACTIONS[each.origin["action"]].label))
            for number, each in self.by_session.items()
            if each.command.status is None and each.origin.get("of") == address and each.origin["action"] in ACTIONS
        )

    def _keep(self, new: MenuCommand) -> None:
        finished = [number for number, each in self.by_session.items() if each.command.status is not None]
        for number in finished[:-FINISHED_KEPT]:
            del self.by_session[number]
        self.by_session[new.command.session] = new
