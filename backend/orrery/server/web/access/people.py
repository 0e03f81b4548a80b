"""The people who use this server, and their roles in a class.

The page gets a random token in a cookie, which scripts in the page cannot read. Clients without a cookie, such as
shell scripts, are known by their address. Only hashes of the tokens are kept.

A class's presenters and participants are also kept in a file, so that they keep their roles when the server continues
after a crash. Students stay there when it stops, and whatever becomes of their tokens: those who have begun exercises,
and those of a class list, who get a token on each device by entering their code.
"""

import hashlib
import hmac
import secrets
import unicodedata
from collections import OrderedDict
from collections.abc import Callable, Sequence
from copy import copy
from pathlib import Path
from time import monotonic

from starlette.requests import HTTPConnection

from orrery.kernel import localized
from orrery.runner.refusals import Refusal
from orrery.server.classroom.students.class_list import ListedStudent
from orrery.server.web.access.people_file import ClassRole as ClassRole
from orrery.server.web.access.people_file import KnownPeople, KnownPerson, PeopleFile

MAX_PEOPLE = 2_000  # besides students and presenters; those who have been away the longest are forgotten
REQUESTS_S = 50.0  # a person may send that many requests a second for a long time
MAX_REQUESTS = 500  # and that many at once
MAX_SOCKETS = 20  # open websockets of a person
MAX_BRANCHES = 3  # branches of a participant
MAX_DEVICES = 10  # with one code; the one that has been away the longest is signed out
CODE_LETTERS, CODE_LENGTH = "BCDFGHJKLMNPQRSTVWXZ", 12  # 51 bits, no words, and nothing that looks like a digit


class Person:
    """`sockets`: how many websockets are open. `student_id` and `code`: from a class list, now or earlier.
    `sign_outs`: how often a device of theirs was signed out."""

    def __init__(self, person_id: str, role: ClassRole, address: str, now_s: float) -> None:
        self.id = person_id
        self.role = role
        self.address = address
        self.name = self.student_id = self.code = ""
        self.is_student = False  # has begun an exercise
        self.has_listed_name = False
        self.sockets = self.sign_outs = 0
        self._requests = float(MAX_REQUESTS)
        self._asked_s = now_s

    def __str__(self) -> str:
        return " ".join(filter(None, (self.id, self.name, self.role, self.address)))

    @property
    def is_kept(self) -> bool:
        return self.is_student or bool(self.student_id)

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
    presenter; it can be used once, and then there is a new one. `file`: where roles are kept. `listed`: the
    class list, by the students' ids."""

    def __init__(
        self, *, is_class: bool = False, on_secret: Callable[[str], object] = lambda secret: None,
        clock: Callable[[], float] = monotonic, file: Path | None = None,
    ) -> None:
        self.is_class = is_class
        self._on_secret = on_secret
        self.on_signed_out: Callable[[], object] = lambda: None
        self._clock = clock
        self._file = PeopleFile(file if is_class else None)
        self._count = 0
        self._server = secrets.token_hex(4)  # in ids, so that nobody gets one that an earlier server has given
        self._people: OrderedDict[str, Person] = OrderedDict()  # by the hash of the token, or by address
        self._kept: dict[str, Person] = {}  # students, by their person's id
        self.listed: dict[str, Person] = {}
        self._secret = ""
        self._restore()

    @property
    def problem(self) -> str:
        """Why the last change is not on the disk; "" if it is."""
        return self._file.problem

    def save_again(self) -> None:
        if self.problem:
            self._keep()

    def close(self) -> None:
        """The server stops: the next class has other people, except for the students."""
        self._keep(only_students=True)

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
            self._add(key, self._new_person(address))
        self._people.move_to_end(key)
        return self._people[key]

    def shown(self, person_id: str) -> str:
        """A person for the log."""
        known = (*self._kept.values(), *self._people.values())
        return next((str(person) for person in known if person.id == person_id), person_id)

    def credential_name(self, person_id: str) -> str:
        """Returns the name for which a person's kubeconfigs are made. It changes whenever a device of theirs is signed
        out, because a kubeconfig may have stayed on that device."""
        person = self._kept.get(person_id)
        return f"{person_id}.{person.sign_outs}" if person is not None and person.sign_outs else person_id

    def shown_credential(self, name: str) -> str:
        """Returns the person with this `credential_name`, for the log."""
        return self.shown(name.partition(".")[0])

    def knows(self, token: str) -> bool:
        return _hash(token) in self._people

    def admit(self, address: str) -> str:
        """The token of a new person."""
        return self._new_token(self._new_person(address))

    def readmit(self, token: str, address: str) -> None:
        """Makes an unknown token that of a new person. Like a page load, this counts as a request of its address."""
        if token and not self.knows(token) and not self.has_many_requests(self.find("", address)):
            self._add(_hash(token), self._new_person(address))

    def present(self, person: Person, secret: str) -> str | None:
        """Makes somebody the presenter and returns their new token; None if the secret is wrong."""
        if not self._secret or not hmac.compare_digest(secret.encode(), self._secret.encode()):
            return None
        person_id = self._new_person(person.address).id if person.is_kept else person.id
        token = self._new_token(Person(person_id, ClassRole.PRESENTER, person.address, self._clock()))
        self._keep()
        self.begin()
        return token

    def join(self, person: Person, name: str) -> None:
        """A viewer becomes a participant. The name counts, unless it is "" or the class list has one."""
        if person.role is ClassRole.PRESENTER:
            return
        name = self.listed_name(person) or name or person.name
        if (person.role, person.name) != (ClassRole.PARTICIPANT, name):
            person.role, person.name = ClassRole.PARTICIPANT, name
            self._keep()

    def enrol(self, person: Person) -> None:
        """Somebody begins an exercise, and so becomes a participant."""
        if person.role is ClassRole.VIEWER or (person.role is ClassRole.PARTICIPANT and not person.is_student):
            person.role, person.is_student = ClassRole.PARTICIPANT, True
            self._kept.setdefault(person.id, person).is_student = True
            self._keep()

    def students(self) -> dict[str, ListedStudent]:
        """Those who have begun exercises, by their person's id."""
        return {each.id: ListedStudent(each.student_id, each.name) for each in self._kept.values() if each.is_student}

    def leave(self, token: str) -> Person | None:
        """The token is not valid any more. Returns its person, if that was their last device: they are a viewer now,
        so their open terminals are closed."""
        person = self._sign_out(token)
        if person is not None and person in self._people.values():
            person = None
        if person is not None and self.is_class:
            person.role = ClassRole.VIEWER
        self._keep()
        return person

    def admit_again(self, person: Person) -> str:
        """The next token of a device that has left. A student without a code stays who they are, because nothing else
        leads back to their work."""
        if not person.is_student or person.code:
            return self.admit(person.address)
        token = self._new_token(person)
        self._keep()
        return token

    def has_many_requests(self, person: Person) -> bool:
        """Counts a request of this person."""
        return not person.may_ask(self._clock())

    # -- the class list

    def set_list(self, students: Sequence[ListedStudent]) -> None:
        """Students keep their code and their work, also if a list in between has lacked them, or if a spreadsheet has
        removed the zeros before their id."""
        known = {each.student_id: each for each in self._kept.values() if each.student_id}
        ids = {student.id for student in students}
        others = {(key.lstrip("0"), each.name): each for key, each in known.items() if key not in ids}
        self.listed = {}
        for student in students:
            person = known.get(student.id) or others.pop((student.id.lstrip("0"), student.name), None)
            person = self.listed[student.id] = person or self._new_person("")
            person.student_id, person.code = student.id, person.code or _new_code()
            person.name, person.has_listed_name = student.name or person.name, bool(student.name)
            self._kept[person.id] = person
        self._keep()

    def is_listed(self, person: Person) -> bool:
        return self.listed.get(person.student_id) is person

    def listed_name(self, person: Person) -> str:
        """ "" unless the class list decides it."""
        return person.name if self.is_listed(person) and person.has_listed_name else ""

    def with_device(self) -> set[Person]:
        return set(self._people.values())

    def needs_code(self, person: Person) -> bool:
        return bool(self.listed) and person.role is not ClassRole.PRESENTER and not self.is_listed(person)

    def check_code(self, person: Person) -> None:
        """Raises Refusal for somebody who is not in the class list, if there is one."""
        if self.needs_code(person):
            raise Refusal(403, localized("enter your personal code first: you can get it from your lecturer"), "code")

    def sign_in(self, token: str, code: str, address: str) -> str | None:
        """The device's new token; None if the code is wrong. With a code that nobody has used, the student keeps what
        they have done on this device."""
        typed = _letters(code)
        found = (each for each in self.listed.values() if hmac.compare_digest(_letters(each.code), typed))
        if (student := next(found, None)) is None:
            return None
        person = self._sign_out(token)
        is_unused = not student.is_student and student not in self._people.values()
        if is_unused and person is not None and not person.code and person.role is not ClassRole.PRESENTER:
            self._forget(student)
            person.student_id, person.code, person.name = student.student_id, student.code, student.name or person.name
            person.has_listed_name = student.has_listed_name
            student = self.listed[person.student_id] = self._kept[person.id] = person
        student.address = address
        for key in self._keys_of(student)[: 1 - MAX_DEVICES]:
            del self._people[key]
        token = self._new_token(student)
        self._keep()
        return token

    def replace_code(self, student_id: str) -> None:
        """Signs out the student's devices, and closes their terminals. Raises ValueError."""
        if (old := self.listed.get(student_id)) is None:
            raise ValueError(localized("the class list has no student '{id}'", id=student_id))
        self._forget(old)
        new = self.listed[student_id] = self._kept[old.id] = copy(old)
        new.code, new.sockets, new.sign_outs = _new_code(), 0, old.sign_outs + 1
        old.id, old.role = self._new_person("").id, ClassRole.VIEWER  # open websockets still have this one
        self._keep()
        self.on_signed_out()

    # -- details

    def _sign_out(self, token: str) -> Person | None:
        """Forgets a device's token, and returns its person."""
        person = self._people.pop(_hash(token), None)
        if person is not None:
            person.sign_outs += 1
        return person

    def _new_person(self, address: str) -> Person:
        self._count += 1
        role = ClassRole.VIEWER if self.is_class else ClassRole.PRESENTER
        return Person(f"p{self._count}-{self._server}", role, address, self._clock())

    def _new_token(self, person: Person) -> str:
        token = secrets.token_urlsafe(32)
        self._add(_hash(token), person)
        return token

    def _add(self, key: str, person: Person) -> None:
        self._people[key] = person
        if len(self._people) > MAX_PEOPLE:
            guests = [
                at for at, each in self._people.items()
                if not each.is_kept and not (self.is_class and each.role is ClassRole.PRESENTER)
            ]
            if len(guests) > MAX_PEOPLE:
                viewers = (at for at in guests if at != key and self._people[at].role is ClassRole.VIEWER)
                del self._people[next(viewers, guests[0])]

    def _keys_of(self, person: Person) -> list[str]:
        return [key for key, each in self._people.items() if each is person]

    def _forget(self, person: Person) -> None:
        del self._kept[person.id]
        for key in self._keys_of(person):
            del self._people[key]

    def _keep(self, *, only_students: bool = False) -> None:
        entered = self.with_device()
        devices = [*(("", each) for each in self._kept.values() if each not in entered), *self._people.items()]
        self._file.write(KnownPeople(listed=tuple(self.listed), people=tuple(
            KnownPerson(
                key=key, id=person.id, role=person.role, name=person.name, address=person.address,
                is_student=person.is_student, student_id=person.student_id, code=person.code,
                has_listed_name=person.has_listed_name, sign_outs=person.sign_outs,
            )
            for key, person in devices if person.is_kept or (not only_students and person.role is not ClassRole.VIEWER)
        )))

    def _restore(self) -> None:
        known = self._file.read()
        for each in known.people:
            person = self._kept.get(each.id) or Person(each.id, each.role, each.address, self._clock())
            person.name, person.is_student, person.has_listed_name = each.name, each.is_student, each.has_listed_name
            person.student_id, person.code, person.sign_outs = each.student_id, each.code, each.sign_outs
            if person.is_kept:
                self._kept[person.id] = person
            if each.key:
                self._people[each.key] = person
        by_id = {each.student_id: each for each in self._kept.values()}
        self.listed = {student_id: by_id[student_id] for student_id in known.listed if student_id in by_id}


def person_of(connection: HTTPConnection) -> Person:
    """Who sends a request that the guard has let through."""
    person: Person = connection.state.person
    return person


def _new_code() -> str:
    return "-".join("".join(secrets.choice(CODE_LETTERS) for _ in range(4)) for _ in range(CODE_LENGTH // 4))


def _letters(code: str) -> bytes:
    """Of a code as somebody has typed it."""
    return "".join(filter(str.isalnum, unicodedata.normalize("NFKC", code))).upper().encode()


def _hash(token: str) -> str:
    return hashlib.sha256(token.encode()).hexdigest()
