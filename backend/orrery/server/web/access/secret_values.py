"""Only the person whose branch it is may share a run with the values of its Secrets."""

from starlette.requests import Request

from orrery.kernel import localized
from orrery.runner.refusals import Refusal
from orrery.server.branches.branch import Branch
from orrery.server.web.access.branch_limits import owner_for
from orrery.server.web.access.people import person_of


def check_secret_values(request: Request, branch: Branch) -> None:
    """Raises Refusal if a request asks for the values in somebody else's branch."""
    if "include" in request.query_params.getlist("secrets") and branch.owner != owner_for(person_of(request)):
        raise Refusal(403, localized(
            "only the person who supplied the values of these Secrets can include them: share the run without them",
        ), "secrets")
