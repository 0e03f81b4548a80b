"""Checks each request before it is answered: the Host header, the page that it comes from, its size, how many requests
the person sends, and whether they may do this (`orrery.server.web.routes`).
"""

import re
from collections.abc import Awaitable, Callable
from contextlib import suppress

from pydantic_core import from_json
from starlette.requests import ClientDisconnect, HTTPConnection, Request
from starlette.responses import Response
from starlette.websockets import WebSocket

from orrery.kernel import localized
from orrery.machinery.yaml import parse_json
from orrery.records.locks import OPEN
from orrery.runner.refusals import PAUSED_FOR_VOTE, Refusal, refuse
from orrery.server.web.access.hosts import HostNames, host_in
from orrery.server.web.access.locks import Locks
from orrery.server.web.access.log import is_logged, note, outline_of_body
from orrery.server.web.access.people import MAX_SOCKETS, ClassRole, People, Person
from orrery.server.web.access.public_url import is_https, proxy_of, public_url_of
from orrery.server.web.errors import response_of
from orrery.server.web.routes import Need, RouteRule, route_of

SAFE_METHODS = ("GET", "HEAD", "OPTIONS")
COOKIE = "orrery-person"
COOKIE_S = 400 * 24 * 3600  # the longest that browsers allow; a student without a code has no other way to their work

REFUSALS = {
    ClassRole.PRESENTER: "",
    ClassRole.PARTICIPANT: localized(
        "you can only do this in your own branch; select your branch at the top of the page",
    ),
    ClassRole.VIEWER: localized("you are watching; to try this yourself, choose 'Make my own branch' at the top"),
}  # for actions in a branch of others


class Guard:
    """`owner_of` gives the owner of a branch, by its id: "" for everybody's, None if there is no such branch."""

    def __init__(self, hosts: HostNames, people: People, owner_of: Callable[[str], str | None]) -> None:
        self.hosts = hosts
        self.people = people
        self.waits_for_vote: Callable[[str], bool] = lambda branch_id: False
        self.locks = Locks(lambda branch_id: None, lambda student: False, lambda: False, is_class=people.is_class)
        self._owner_of = owner_of
        self._tells_apart = hosts.is_shared or people.is_class  # people have limits and cookies

    async def serve(self, request: Request, answer: Callable[[Request], Awaitable[Response]]) -> Response:
        """Answers a request, or refuses it, and logs what it does."""
        sent = ""
        is_noted = request.method not in SAFE_METHODS and route_of(request.method, request.url.path).is_logged
        try:
            await self.check(request)
            if is_logged() and is_noted:
                sent = outline_of_body(await request.body())
            response = await answer(request)
        except Refusal as error:
            response = response_of(refuse(error.code, error.message, error.field))
        except ClientDisconnect:
            return Response(status_code=400)  # nobody gets it
        if is_noted:
            path = request.url.path + (f"?{request.url.query}" if request.url.query else "")
            note(self.person(request), f"{request.method} {path}", response.status_code, sent)
        return response

    async def check(self, request: Request) -> None:
        """Raises Refusal if the request is not answered."""
        self._check_host(request)
        if request.method not in SAFE_METHODS:
            _check_origin(request, needs_cookies=self.people.is_class)
            _check_size(request)
        person = request.state.person = self.person(request)
        is_static = request.url.path.startswith("/static/")
        if self._tells_apart and not is_static and self.people.has_many_requests(person):
            raise Refusal(
                429, localized("too many requests; wait a moment")
            )
        branch, route = request.query_params.get("branch", ""), await _rule_of(request)
        if self.people.is_class:
            need = route.need
            if request.url.path == "/api/branch":
                branch, need = await _named_branch(request, need)
            self._check_role(person, need, branch)
            is_of_student = need in (Need.ACT, Need.MAKE_BRANCH) and person.role is not ClassRole.PRESENTER
            if is_of_student and self.waits_for_vote(branch):
                raise Refusal(403, PAUSED_FOR_VOTE, "role")
        if request.url.path != "/":  # that route redirects to the main branch instead
            self.locks.check(person, branch, route)
        request.state.closed = self.locks.closed(person, branch)

    def check_socket(self, socket: WebSocket) -> Person:
        """The person who opens a websocket. Raises Refusal."""
        self._check_host(socket)
        _check_origin(socket)
        if self.people.is_class and not any(map(self.people.knows, cookies_of_all_ports(socket, COOKIE))):
            # A restart forgets viewers, and their pages reconnect without loading again. Work that they then start
            # must belong to their cookie, not to their address.
            self.people.readmit(token_of(socket), address_of(socket))
        person = self.person(socket)
        if self.people.is_class:
            need = route_of("WEBSOCKET", socket.url.path).need
            self._check_role(person, need, socket.query_params.get("branch", ""))
        if self._tells_apart and person.sockets >= MAX_SOCKETS:
            raise Refusal(
                429,
                localized("you have too many pages open: close one"),
            )
        return person

    def check_branch(self, person: Person, branch: str) -> None:
        """Raises Refusal if somebody may not use a terminal in a branch (any more)."""
        route = route_of("WEBSOCKET", "/ws/terminal")
        if self.people.is_class:
            self._check_role(person, route.need, branch)
        self.locks.check(person, branch, route)

    def person(self, connection: HTTPConnection) -> Person:
        """The person who sent the request."""
        return self.people.find(token_of(connection), address_of(connection))

    def give_token(self, request: Request, response: Response) -> None:
        """Gives a page that is new here a token of its own, so that people behind one address are told apart.
        One that this class has given on another port stays valid."""
        if self._tells_apart and not self.people.knows(token_of(request)):
            known = filter(self.people.knows, cookies_of_all_ports(request, COOKIE))
            give_token(request, response, next(known, "") or self.people.admit(address_of(request)))

    def _check_host(self, connection: HTTPConnection) -> None:
        name = host_in(connection.headers.get("host", ""))
        server: tuple[str, int | None] | None = connection.scope.get("server")
        if not self.hosts.accepts(name, server[0] if server is not None else ""):
            raise Refusal(
                421,
                localized(
                    "this server does not recognize the host name '{name}': start it with '--allow-host {name}' to "
                    "use that name",
                    name=name[:100],
                ),
                "Host",
            )

    def _check_role(self, person: Person, need: Need, branch: str) -> None:
        if need is Need.LOOK or person.role is ClassRole.PRESENTER:
            return
        if need is Need.PRESENT:
            raise Refusal(403, localized("only the presenter can do this"), "role")
        may_make = need is Need.MAKE_BRANCH and person.role is ClassRole.PARTICIPANT
        if not may_make and (person.role is ClassRole.VIEWER or self._owner_of(branch) not in (person.id, None)):
            raise Refusal(403, REFUSALS[person.role], "role")


def address_of(connection: HTTPConnection) -> str:
    return connection.client.host if connection.client is not None else "unknown"


def token_of(connection: HTTPConnection) -> str:
    return cookie_of(connection, COOKIE)


def give_token(request: Request, response: Response, token: str) -> None:
    set_cookie(request, response, COOKIE, token)


def cookie_of(connection: HTTPConnection, name: str) -> str:
    """ "" if there is none."""
    cookies, name = connection.cookies, name + _port_in_name(connection)
    return cookies.get(_secure_in_name(connection) + name) or cookies.get(name, "")


def cookies_of_all_ports(connection: HTTPConnection, name: str) -> list[str]:
    """That of this port first."""
    others = (value for key, value in connection.cookies.items() if re.fullmatch(rf"(__\w+-)?{name}(-\d+)?", key))
    return [cookie_of(connection, name), *others]


def set_cookie(request: Request, response: Response, name: str, value: str) -> None:
    """An empty value deletes it."""
    is_secure, public = is_https(request), public_url_of(request)
    response.set_cookie(
        _secure_in_name(request) * is_secure + name + _port_in_name(request), value, max_age=COOKIE_S if value else 0,
        path=f"{public.prefix if public else ''}/", httponly=True, secure=is_secure, samesite="lax",
    )


def _secure_in_name(connection: HTTPConnection) -> str:
    """How a cookie's name begins over https. Browsers accept the stricter `__Host-` only for the path /."""
    public = public_url_of(connection)
    return "__Secure-" if public and public.prefix else "__Host-"


def _port_in_name(connection: HTTPConnection) -> str:
    """Browsers keep cookies by host, not by port: a second server on this machine would replace those of the first."""
    public = public_url_of(connection)
    port = (public.netloc if public else connection.headers.get("host", "")).rpartition(":")[2]
    return f"-{port}" if port.isascii() and port.isdecimal() else ""


def _check_origin(connection: HTTPConnection, *, needs_cookies: bool = False) -> None:
    """Refuses what comes from a page of another server. Without an Origin it does not come from a browser. Cookies are
    made for the public address, if there is one, so a page that needs them must be there."""
    origin, public = connection.headers.get("origin"), public_url_of(connection)
    if origin is None or (public is not None and origin.lower() == public.origin):
        return
    is_own = origin.partition("://")[2].lower() == connection.headers.get("host", "").lower()
    if is_own and (public is None or not needs_cookies or proxy_of(connection)):  # some proxies rewrite both headers
        return
    if public is not None:
        raise Refusal(403, localized(
            "this request did not come from the page at {url}: open that address", url=str(public),
        ), "Origin")
    raise Refusal(403, localized(
        "this request did not come from a page on this server; if you use a proxy, start the server with --public-url",
    ), "Origin")


def _check_size(request: Request) -> None:
    if not request.headers.get("content-length", "").isdecimal():
        raise Refusal(411, "the request does not specify its length", "Content-Length")
    most = route_of(request.method, request.url.path).most_bytes
    if int(request.headers["content-length"]) > most:
        raise Refusal(
            413,
            localized("the request is larger than {most} bytes", most=most),
            "body",
        )


async def _rule_of(request: Request) -> RouteRule:
    route = route_of(request.method, request.url.path)
    with suppress(ValueError, KeyError, TypeError):
        if route.serves_exams and from_json(await request.body())["exam"]:  # the parser of the route's handler
            return route._replace(lock=OPEN)
    return route


async def _named_branch(request: Request, need: Need) -> tuple[str, Need]:
    """The branch that a request to change a branch names. Only the presenter moves real clients."""
    try:
        asked = parse_json(await request.body())
        return str(asked["id"]), Need.PRESENT if asked["action"] == "attach" else need
    except (ValueError, KeyError, TypeError):
        return "", need
