"""What the class is told about the presenter's screen. A presenter can try a private task without showing it."""

from urllib.parse import unquote, urlsplit

from orrery.records.access import PresenterView
from orrery.server.branches.branch import MAIN
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.students.exercise_service import ExerciseService

LIST_OF_EXERCISES = PresenterView(branch=MAIN, route="/exercises", t_ns=None)


async def view_for_class(view: PresenterView, manager: RunManager, service: ExerciseService) -> PresenterView:
    """Replaces a view of a private task by the list of exercises."""
    catalogue = await service.catalogue()
    attempt = service.branches.attempt_in(manager.branches.get(view.branch), or_copy=True)
    if attempt is not None and catalogue.is_private(attempt.key.exercise, attempt.key.exam):
        return LIST_OF_EXERCISES
    # The address changes before the branch does.
    page, _, named = unquote(urlsplit(view.route).path).removeprefix("/").partition("/")
    if page != "exercise" or (attempt is not None and attempt.key.exercise == named):
        return view
    is_public = named in catalogue.exercises and not catalogue.is_private(named)
    return view if is_public else LIST_OF_EXERCISES
