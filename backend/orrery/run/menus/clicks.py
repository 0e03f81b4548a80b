"""Carries out an action of the catalogue. Its line runs in a terminal session of its own, so it is recorded, replayed
and judged like a typed command."""

from orrery.kernel import localized
from orrery.records.offers import ActionProgress, ActionRequest, RequestHop
from orrery.run.menus.catalogue import find_action, services
from orrery.run.menus.catalogue.subject import ClusterView
from orrery.run.menus.request_path import path_from
from orrery.terminal.typed_command import TypedCommand


class Click:
    """Starts at once; raises ValueError if it cannot."""

    def __init__(self, view: ClusterView, request: ActionRequest) -> None:
        action, subject = find_action(view, request.action, request.of)
        values = action.read(subject, request.values)
        self._run = view.run
        self._client = (subject.namespace, services.request_pod(subject)) if action.id == services.REQUEST else None
        self._path: tuple[RequestHop, ...] | None = None
        self._begun_ns = view.run.kernel.now_ns
        self.action, self._address = action, subject.address
        self.command = TypedCommand(0, action.line(subject, values), is_of_person=True)
        if action.change is not None:
            action.change(subject, values)
            self.command.end(0)
        elif action.effect in ("command", "report"):
            self.command = view.run.terminal.run_once(self.command.line, language=request.language)
        else:
            raise ValueError(localized(
                "this action is interactive: type {line} in a terminal",
                "대화형 작업입니다. 터미널에 다음을 입력하세요: {line}", line=self.command.line,
            ))

    def undoes(self, other: "Click") -> bool:
        return (other.action.undo, other._address) == (self.action.id, self._address)

    def stop(self) -> None:
        if self.command.status is None:
            self._run.terminal.interrupt(self.command.session)

    def progress(self) -> ActionProgress:
        command = self.command
        if self._client is not None and command.status is not None and self._path is None:
            self._path = path_from(self._run.projections, *self._client, self._begun_ns)
        return ActionProgress(
            number=command.session, line=command.line, output=command.output, status=command.status,
            path=self._path or (),
        )
