"""Priority and fairness: the seats and queues of an API server, and what became of the requests of users."""

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from orrery.apiserver.events import RequestAudited, RequestAuthorized, RequestQueued, Verdict
from orrery.apiserver.flow_control.level import PriorityLevel
from orrery.apiserver.identity import User
from orrery.apiserver.server import ApiServer
from orrery.kernel import localized
from orrery.records.figures import Arrow, Bar, Bars, Box, Figure, Graph, Line, Stretch, Tone
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.security.judged import user_box
from orrery.teaching.pictures.things import shortened

MOST_USERS = 3
MOST_LEVELS = 10
MOST_CHIPS = 30
_LEVEL = re.compile(r"priority level ([^\s,]+)")
_USER = re.compile(r'acts as "(.*)"$|: user "(.*?)", groups (?!.*acts as)')


@dataclass(slots=True)
class _Requests:
    """Those of one user."""

    level: str = ""
    answered: int = 0
    waiting: int = 0
    rejected: int = 0

    @property
    def count(self) -> int:
        return self.answered + self.waiting + self.rejected


def _servers(run: PictureRun) -> dict[str, ApiServer]:
    return {
        name: part for name, part in run.cluster.parts.items() if isinstance(part, ApiServer) and part.process.alive
    }


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "component:ID" of an API server, by default the one where most requests have waited; "user:NAME" for
    the requests of these users. Without users, all levels are drawn."""
    servers = _servers(run)
    if not servers:
        raise NothingToDraw(
            localized("No API server is running. Restart one.")
        )
    users, recent = asked.all("user")[:MOST_USERS], run.projections.recent
    busy = Counter(event.source for event in recent.of(RequestQueued, asked.since_ns))
    busy.update(event.source for event in recent.of(RequestAudited, asked.since_ns) if event.user in users)
    name = asked.one("component") if asked.one("component") in servers else max(servers, key=lambda each: busy[each])
    levels = servers[name].flow_control.levels
    requests = {user: found for user in users if (found := _requests(run, name, user, asked.since_ns)).level in levels}
    if not requests:
        return figure(_all_levels([level for level in levels.values() if not level.is_exempt][:MOST_LEVELS]))
    return figure(_ways(requests, levels), _outcomes(requests))


def _found(pattern: re.Pattern[str], stages: tuple[Verdict, ...]) -> str:
    return next(("".join(found.groups("")) for each in stages if (found := pattern.search(each.reason))), "")


def _requests(run: PictureRun, server: str, user: str, since_ns: int) -> _Requests:
    recent = run.projections.recent
    judged = [each for each in recent.of(RequestAuthorized, since_ns) if (each.source, each.user) == (server, user)]
    queued = [
        each
        for each in recent.of(RequestQueued, since_ns)
        if each.source == server and _found(_USER, each.stages) == user
    ]
    codes = [each.code for each in recent.of(RequestAudited, since_ns) if (each.source, each.user) == (server, user)]
    events: list[RequestQueued | RequestAuthorized] = sorted([*queued, *judged], key=lambda event: -event.id)
    begun = {each.call for each in judged}
    return _Requests(
        level=next(filter(None, (_found(_LEVEL, each.stages) for each in events)), ""),
        answered=len(codes) - codes.count(429), rejected=codes.count(429),
        waiting=sum(each.call not in begun for each in queued),
    )


def _chips(count: int, tone: Tone) -> tuple[Line, ...]:
    return (Line(text="", tone=tone),) * min(count, MOST_CHIPS)


def _ways(requests: dict[str, _Requests], levels: dict[str, PriorityLevel]) -> Graph:
    """From each user through their queues to the seats of their level."""
    users, queues, arrows = [], [], []
    seats: dict[str, Box] = {}
    for user, found in requests.items():
        level = levels[found.level]
        sender = user_box(user, kind="")
        queue = Box(
            id=f"queues {user}", title=localized("Its queues"), chips=_chips(found.waiting, "wait"),
            tone="wait" if found.waiting else "plain", state="" if found.waiting else shared_words.EMPTY,
        ) if level.queues else Box(
            id=f"queues {user}", title=localized("No queue"), missing=True,
            tone="bad" if found.rejected else "unknown", state=f"429 ×{found.rejected}" if found.rejected else "",
        )
        seats[level.name] = Box(
            id=f"level {level.name}",
            kind=localized("Priority level"),
            title=shortened(level.name, 24),
            state=localized("seats: {count}", count="∞" if level.is_exempt else level.limit),
            tone="blue",
            chips=(_chips(level.in_use, "orange") + _chips(level.limit - level.in_use, "plain"))[:MOST_CHIPS],
        )
        users.append(sender)
        queues.append(queue)
        arrows += [
            Arrow(source=sender.id, target=queue.id, tone="blue"),
            Arrow(source=queue.id, target=seats[level.name].id, tone="blue"),
        ]
    return Graph(columns=(tuple(users), tuple(queues), tuple(seats.values())), arrows=tuple(arrows))


def _stacked(*parts: tuple[int, str, Tone]) -> tuple[Stretch, ...]:
    stretches, start = [], 0
    for count, label, tone in parts:
        if count > 0:
            stretches.append(Stretch(start=start, end=start + count, label=label, tone=tone, hollow=tone == "plain"))
            start += count
    return tuple(stretches)


def _outcomes(requests: dict[str, _Requests]) -> Bars:
    rows = tuple(
        Bar(title=user_box(user).title, stretches=_stacked(
            (found.answered, localized("{count} served", count=found.answered), "ok"),
            (found.waiting, shared_words.WAITING.filled({"count": found.waiting}), "wait"),
            (found.rejected, localized("{count} rejected", count=found.rejected), "bad"),
        ))
        for user, found in requests.items()
    )
    return Bars(rows=rows, high=max(1, *(found.count for found in requests.values())))


def _all_levels(levels: list[PriorityLevel]) -> Bars:
    rows = tuple(
        Bar(
            title=shortened(level.name, 24),
            stretches=_stacked(
                (level.in_use, localized("{count} taken", count=level.in_use), "orange"),
                (
                    free := level.limit - level.in_use,
                    localized("{count} free seats", count=free),
                    "plain",
                ),
                (level.waiting, shared_words.WAITING.filled({"count": level.waiting}), "wait"),
            ),
            result=Line(text=f"429 ×{level.rejected}", tone="bad") if level.rejected else None,
        )
        for level in levels
    )
    return Bars(rows=rows, high=max([1, *(max(level.limit, level.in_use) + level.waiting for level in levels)]))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for name in _servers(run):
        yield f"component:{name}", name
    users = Counter(each.user for each in run.projections.recent.of(RequestAudited) if not User(each.user).is_component)
    for user, _ in users.most_common(MOST_LEVELS):
        yield f"user:{user}", shortened(user, 48) or "?"


PICTURE = Picture(
    localized("Priority levels"),
    localized("See how an API server uses seats and queues to share its capacity among clients."),
    _draw, _subjects,
)
