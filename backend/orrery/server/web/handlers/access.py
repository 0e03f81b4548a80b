"""What the page asks about people: their roles, a branch of one's own, the presenter's view, and the QR code."""

import io

from fastapi import APIRouter, Request, Response

from orrery.kernel import localized
from orrery.records.access import AccessView, CodeRequest, JoinAddress, JoinRequest, PresenterView, SecretRequest
from orrery.records.texts import localize
from orrery.records.time import BranchView
from orrery.runner.contents import returns
from orrery.runner.refusals import NO_CLASS, Refusal
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.students.presenting import view_for_class
from orrery.server.web.access.branch_limits import check_branch_limit, close_branches_of, hand_over
from orrery.server.web.access.guard import REFUSALS, Guard, address_of, give_token, token_of
from orrery.server.web.access.hosts import host_in
from orrery.server.web.access.invitation import invitation, is_for_others
from orrery.server.web.access.log import note
from orrery.server.web.access.people import ClassRole, Person, person_of
from orrery.server.web.handlers import checks
from orrery.server.web.handlers.forwarding import branch_of
from orrery.server.web.reading import read_step_run
from orrery.server.web.viewers import Viewers


def add(api: APIRouter, manager: RunManager, guard: Guard, viewers: Viewers) -> None:
    people = guard.people

    @api.get("/access")
    async def access(request: Request) -> AccessView:
        """Returns your role, and the addresses at which others can open the page."""
        return view(request, person_of(request))

    @api.get("/access/code.svg")
    @returns(media_type="image/svg+xml")
    async def code(request: Request, address: str = "") -> Response:
        """Returns a QR code for the page's address.

        `address`: One of the addresses in GET /api/access. The default is the first.
        404: Other machines cannot connect at that address.
        """
        offered, _ = addresses_for_others(request, person_of(request))
        chosen = next((each.url for each in offered if address in ("", each.url)), None)
        if chosen is None:
            raise Refusal(404, localized("other machines cannot connect"))
        return Response(qr_code(chosen), media_type="image/svg+xml; charset=utf-8")

    @api.post("/access/presenter")
    async def present(asked: SecretRequest, request: Request, response: Response) -> AccessView:
        """Makes you the presenter, and sets a new cookie.

        403: The secret is wrong, or has already been used.
        """
        person = person_of(request)
        token = people.present(person, asked.secret)
        if token is None:
            note(person, "the secret was wrong")
            raise Refusal(
                403,
                localized("this private address is no longer valid; the server's terminal shows the latest one"),
                "secret",
            )
        people.leave(token_of(request))
        give_token(request, response, token)
        return view(request, people.find(token, person.address))

    @api.post("/access/code")
    async def sign_in(asked: CodeRequest, request: Request, response: Response) -> AccessView:
        """Signs this device in with a student's personal code, and sets a new cookie.

        403: The code is not valid for this class.
        """
        token = people.sign_in(token_of(request), asked.code, address_of(request))
        if token is None:
            raise Refusal(403, localized(
                "this code is not valid for this class: check its 12 letters, or ask your lecturer",
            ), "code")
        give_token(request, response, token)
        return view(request, people.find(token, ""))

    @api.post("/access/leave")
    async def leave(request: Request, response: Response) -> AccessView:
        """Gives up your role, and replaces your cookie.

        Your branches are closed unless you are signed in on another device. A student's attempts and exams are kept.
        """
        person = person_of(request)
        if people.leave(token_of(request)) or not person.code:
            close_branches_of(manager, person)
        token = people.admit_again(person)
        give_token(request, response, token)
        response.headers["clear-site-data"] = '"cache"'  # what only the role could see
        return view(request, people.find(token, ""))

    @api.post("/access/branch")
    async def join(asked: JoinRequest, request: Request, branch: str = "") -> BranchView:
        """Creates a branch of your own, which turns a viewer into a participant."""
        person = person_of(request)
        run = await read_step_run(asked.run, asked.t_ns, asked.name)
        check_branch_limit(manager, person)
        if run:
            made = manager.open(run)
        else:
            here = branch_of(manager, branch)
            made = manager.fork(here.id, here.now_ns if asked.t_ns is None else asked.t_ns, asked.name)
        people.join(person, asked.name)
        return await hand_over(manager, made, person)

    @api.post("/access/view")
    async def show(asked: PresenterView, request: Request) -> None:
        """Tells all pages what the presenter is looking at, unless that is a private task.

        404: The server was not started with `--class`.
        """
        if not people.is_class:
            raise Refusal(404, NO_CLASS)
        viewers.present(await view_for_class(asked, manager, request.app.state.exercises))

    def view(request: Request, person: Person) -> AccessView:
        offered, advice = addresses_for_others(request, person)
        return AccessView(
            is_class=people.is_class, role=person.role.value, person=person.id, name=person.name,
            refusal=localize(REFUSALS[person.role]), address=offered[0].url if offered else "",
            is_shared=guard.hosts.is_shared or bool(offered), addresses=tuple(offered), address_advice=localize(advice),
            student_id=person.student_id, needs_code=people.needs_code(person),
            has_listed_name=bool(people.listed_name(person)), check_refusal=localize(checks.refusal()),
            is_in_exam=guard.locks.is_in_exam(person),
        )

    def addresses_for_others(request: Request, person: Person) -> tuple[list[JoinAddress], str]:
        """Returns where other devices can open the page, or else advice. A student learns of no other networks."""
        def url_of(name: str) -> str:
            port = request.url.port
            return f"{request.url.scheme}://{guard.hosts.for_clients(name)}{f':{port}' if port else ''}"

        if guard.hosts.public_url is not None:
            return [JoinAddress(url=str(guard.hosts.public_url), interface="")], ""
        used_name, is_presenter = host_in(request.headers.get("host", "")), person.role is ClassRole.PRESENTER
        if is_for_others(used_name) and not is_presenter:
            return [JoinAddress(url=url_of(used_name), interface="")], ""
        hosts, advice = invitation(guard.hosts, used_name)
        offered = [JoinAddress(url=url_of(each.address), interface=each.interface) for each in hosts]
        return offered if is_presenter else offered[:1], advice


def qr_code(text: str) -> bytes:
    """A QR code as SVG."""
    import segno

    picture = io.BytesIO()
    segno.make(text, error="m", micro=False).save(
        picture, kind="svg", border=2, light="white", omitsize=True, xmldecl=False
    )
    return picture.getvalue()
