"""The people who use this server, and their roles in a class.

The page gets a random token in a cookie, which scripts in the page cannot read. Clients without a cookie, such as
shell scripts, are known by their address. Only hashes of the tokens are kept.

A class's presenters and participants are also kept in a file, so that they keep their roles when the server continues
after a crash. Students who have begun exercises stay there when it stops, because their attempts do.
"""

import hashlib
import hmac
import logging
import secrets
from collections import OrderedDict
from collections.abc import Callable
from enum import StrEnum
from pathlib import Path
from time import monotonic, time

from pydantic import ValidationError
from starlette.requests import HTTPConnection

from orrery.host.private_files import replace_file
from orrery.records.base import Model

log = logging.getLogger("orrery.access")

MAX_PEOPLE = 2_000  # after that, viewers who have been away the longest are forgotten
REQUESTS_S = 50.0  # a person may send that many requests a second for a long time
MAX_REQUESTS = 500  # and that many at once
MAX_SOCKETS = 20  # open websockets of a person
MAX_BRANCHES = 3  # branches of a participant
KEPT_S = 24 * 3600.0  # a crash that is longer ago belongs to another class


class ClassRole(StrEnum):
    PRESENTER = "presenter"
    PARTICIPANT = "participant"
    VIEWER = "viewer"


class KnownPerson(Model):
    """Somebody with a role, in the file. `key`: the hash of the token."""

    key: str
    id: str
    role: ClassRole
    name: str
    address: str
    is_student: bool = False


class KnownPeople(Model):
    people: tuple[KnownPerson, ...]


class Person:
    """`sockets`: how many websockets are open."""

    def __init__(self, person_id: str, role: ClassRole, address: str, now_s: float) -> None:
        self.id = person_id
        self.role = role
        self.address = address
        self.name = ""
        self.is_student = False  # has begun an exercise
        self.sockets = 0
        self._requests = float(MAX_REQUESTS)
        self._asked_s = now_s

    def __str__(self) -> str:
        return " ".join(filter(None, (self.id, self.name, self.role, self.address)))

    def may_ask(self, now_s: float) -> bool:
        """Counts a request; False if there were too many."""
        self._requests = min(float(MAX_REQUESTS), self._requests + (now_s - self._asked_s) * REQUESTS_S)
        self._asked_s = now_s
        if self._requests < 1:
            return False
        self._requests -= 1
        return True


class People:
    """`is_class`: people have roles; otherwise everybody may do everything. `on_secret` gets the secret that makes a
    presenter; it can be used once, and then there is a new one. `file`: where roles are kept."""

    def __init__(
        self, *, is_class: bool = False, on_secret: Callable[[str], object] = lambda secret: None,
        clock: Callable[[], float] = monotonic, file: Path | None = None,
    ) -> None:
        self.is_class = is_class
        self._on_secret = on_secret
        self._clock = clock
        self._file = file if is_class else None
        self._count = 0
        self._server = secrets.token_hex(2)  # in ids, so that nobody gets one of before a crash
        self._people: OrderedDict[str, Person] = OrderedDict()  # by the hash of the token, or by address
        self._secret = ""
        self._restore()

    def close(self) -> None:
        """The server stops: the next class has other people, except for those with attempts."""
        if self.students():
            self._keep(only_students=True)
        elif self._file is not None:
            self._file.unlink(missing_ok=True)

    def begin(self) -> None:
        """The server is ready: makes the first secret."""
        if self.is_class:
            self._secret = secrets.token_urlsafe(24)
            self._on_secret(self._secret)

    def find(self, token: str, address: str) -> Person:
        """The person who sends this token, or comes from this address."""
        key = _hash(token)
        if not token or key not in self._people:
            key = address
        if key not in self._people:
            self._add(key, address)
        self._people.move_to_end(key)
        return self._people[key]

    def shown(self, person_id: str) -> str:
        """A person for the log."""
        return next((str(person) for person in self._people.values() if person.id == person_id), person_id)

    def knows(self, token: str) -> bool:
        return _hash(token) in self._people

    def admit(self, address: str) -> str:
        """The token of a new person."""
        token = secrets.token_urlsafe(32)
        self._add(_hash(token), address)
        return token

    def present(self, person: Person, secret: str) -> str | None:
        """Makes somebody the presenter and returns their new token; None if the secret is wrong."""
        if not self._secret or not hmac.compare_digest(secret.encode(), self._secret.encode()):
            return None
        person = Person(person.id, ClassRole.PRESENTER, person.address, self._clock())
        token = secrets.token_urlsafe(32)
        self._people[_hash(token)] = person
        self._keep()
        self.begin()
        return token

    def join(self, person: Person, name: str) -> None:
        """A viewer becomes a participant. The first name that one gives stays."""
        if person.role is ClassRole.VIEWER or (person.role is ClassRole.PARTICIPANT and not person.name):
            person.role, person.name = ClassRole.PARTICIPANT, name
            self._keep()

    def enrol(self, person: Person) -> None:
        """Somebody begins an exercise, and so becomes a participant."""
        if person.role is not ClassRole.PRESENTER and not person.is_student:
            person.role, person.is_student = ClassRole.PARTICIPANT, True
            self._keep()

    def students(self) -> dict[str, str]:
        """The names of those who have begun exercises, by their ids."""
        return {person.id: person.name for person in self._people.values() if person.is_student}

    def leave(self, token: str) -> None:
        """The token is not valid any more, and open terminals of this person are closed."""
        person = self._people.pop(_hash(token), None)
        if person is not None and self.is_class:
            person.role = ClassRole.VIEWER
        self._keep()

    def has_many_requests(self, person: Person) -> bool:
        """Counts a request of this person."""
        return not person.may_ask(self._clock())

    def _add(self, key: str, address: str) -> None:
        self._count += 1
        role = ClassRole.VIEWER if self.is_class else ClassRole.PRESENTER
        self._people[key] = Person(f"p{self._count}-{self._server}", role, address, self._clock())
        if len(self._people) > MAX_PEOPLE:
            idle = (at for at, person in self._people.items() if person.role is ClassRole.VIEWER or not self.is_class)
            self._people.pop(next((each for each in idle if each != key), next(iter(self._people))))

    def _keep(self, *, only_students: bool = False) -> None:
        if self._file is None:
            return
        known = KnownPeople(people=tuple(
            KnownPerson(
                key=key, id=person.id, role=person.role, name=person.name, address=person.address,
                is_student=person.is_student,
            )
            for key, person in self._people.items()
            if (person.is_student if only_students else person.role is not ClassRole.VIEWER)
        ))
        try:
            replace_file(self._file, known.model_dump_json().encode())
        except OSError as error:
            log.warning("The roles of the class cannot be stored: %s.", error.strerror)

    def _restore(self) -> None:
        if self._file is None:
            return
        try:
            is_old = time() - self._file.stat().st_mtime > KEPT_S
            known = KnownPeople.model_validate_json(self._file.read_bytes())
        except FileNotFoundError:
            return
        except (OSError, ValidationError):
            log.warning("The roles of the last class cannot be read from %s: people must join again.", self._file)
            return
        for each in known.people:
            if each.is_student or not is_old:
                person = self._people[each.key] = Person(each.id, each.role, each.address, self._clock())
                person.name, person.is_student = each.name, each.is_student


def person_of(connection: HTTPConnection) -> Person:
    """Who sends a request that the guard has let through."""
    person: Person = connection.state.person
    return person


def _hash(token: str) -> str:
    return hashlib.sha256(token.encode()).hexdigest()
