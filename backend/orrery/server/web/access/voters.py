"""Whose vote a request is. The key of a vote is a hash that says nothing about the person.

With a class list each student has one vote. Otherwise each device has, by a cookie of its own that the server signs.
"""

import hashlib
import hmac
import secrets

from starlette.requests import Request
from starlette.responses import Response

from orrery.kernel import localized
from orrery.runner.refusals import Refusal
from orrery.server.classroom.teaching import ClassroomState
from orrery.server.web.access.guard import cookie_of, cookies_of_all_ports, set_cookie
from orrery.server.web.access.people import People, person_of

COOKIE = "orrery-voter"
DIGITS = 24  # of a hash


class Voters:
    def __init__(self, state: ClassroomState, people: People) -> None:
        self._state, self._people = state, people

    def give_cookie(self, request: Request, response: Response) -> None:
        """Unless the device has a signed one."""
        if self._people.is_class:
            known = filter(None, map(self._token_in, cookies_of_all_ports(request, COOKIE)))
            cookie = self._signed(next(known, "") or secrets.token_urlsafe(16))
            if cookie != cookie_of(request, COOKIE):
                set_cookie(request, response, COOKIE, cookie)

    def device(self, request: Request) -> str:
        """ "" without a valid cookie. Without a class, only a student who is alone votes."""
        if not self._people.is_class:
            return _hash("alone")
        token = self._token_in(cookie_of(request, COOKIE))
        return token and _hash(token)

    def find(self, request: Request) -> str:
        """ "" if it cannot vote."""
        person = person_of(request)
        if self._people.is_listed(person):
            return self._signature(f"student {person.student_id}")
        return self.device(request)

    def check(self, request: Request) -> str:
        """Raises Refusal if it cannot vote."""
        self._people.check_code(person_of(request))
        if voter := self.find(request):
            return voter
        raise Refusal(403, localized("voting requires a cookie: allow cookies for this page and reload it"))

    def _token_in(self, cookie: str) -> str:
        """A cookie without a signature is valid if it has a vote in the lesson, as those of earlier releases do."""
        token, teaching = cookie.partition(".")[0], self._state.teaching
        if hmac.compare_digest(cookie.encode(errors="replace"), self._signed(token).encode(errors="replace")):
            return token
        return token if cookie == token and teaching is not None and teaching.has_vote_of(_hash(token)) else ""

    def _signed(self, token: str) -> str:
        return f"{token}.{self._signature(f'cookie {token}')}"

    def _signature(self, text: str) -> str:
        return hmac.new(self._state.voter_key.encode(), text.encode(errors="replace"), "sha256").hexdigest()[:DIGITS]


def _hash(token: str) -> str:
    return hashlib.sha256(token.encode(errors="replace")).hexdigest()[:DIGITS]
