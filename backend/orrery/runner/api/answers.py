"""Many answers at once, for a page that saves the run as one file."""

from collections.abc import Iterable, Iterator
from time import monotonic
from typing import Any, NamedTuple
from weakref import WeakKeyDictionary

import orjson

from orrery.kernel import localized
from orrery.kernel.bounded import BoundedDict
from orrery.records.saved import AnswersRequest, DetailsReply, DetailsRequest
from orrery.runner.api.details import Detail, DetailCollector, answer_at
from orrery.runner.api.routes import Routes
from orrery.runner.contents import returns
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import HttpReply
from orrery.runner.storage.recording_files import RecordedChapter, chapters_in

ALONE_S = 0.25  # computing time for one request
WATCHED_S = 0.03  # and while others watch the run; the same time then passes before the next one gets any
MOST_COLLECTING = 8  # pages that save the same run; the oldest one makes room
MOST_BYTES = 400_000  # of one reply, so that the page can stop close to its limit

routes = Routes()

_busy_until_s: WeakKeyDictionary[LiveRun, float] = WeakKeyDictionary()
_collecting: WeakKeyDictionary[LiveRun, BoundedDict[str, tuple[DetailCollector, Iterator[Detail | None]]]]
_collecting = WeakKeyDictionary()


class StatusAndBody(NamedTuple):
    status: int
    body: Any


@routes.post("/answers")
@returns(list[StatusAndBody])
def answers(live_run: LiveRun, asked: AnswersRequest) -> HttpReply:
    """Answers many GET requests about events, flows, stories, objects, logs, charts and pictures at once.

    Leave `/api` out of the paths. The response has a status and a body for as many of them as the run had time for,
    which may be none. Ask again for the rest.
    """
    replies = _for_a_while(live_run, (answer_at(live_run, address) for address in asked.paths))
    return HttpReply(b"[%b]" % b",".join(b"[%d,%b]" % (reply.status, reply.body) for reply in replies))


@routes.post("/details")
@returns(DetailsReply | None)
def details(live_run: LiveRun, asked: DetailsRequest) -> HttpReply:
    """Collects, part by part, the answers that the page needs to show a recording without its run.

    The response is null after a cancellation.
    """
    known = _collecting.setdefault(live_run, BoundedDict(MOST_COLLECTING))
    if asked.action == "begin":
        collector = DetailCollector(live_run, asked.from_ns, asked.to_ns, is_thorough=True)
        known[asked.holder] = collector, _collect(live_run, collector, asked)
    if asked.action == "cancel":
        known.pop(asked.holder, None)
        return HttpReply(b"null")
    if asked.holder not in known:
        raise ValueError(localized("the run was interrupted: try again"))
    collector, work = known[asked.holder]
    collector.full.update(asked.full)
    found, size, last, missing = [], 0, None, 0
    for last in filter(None, _for_a_while(live_run, work)):
        if last.body is not None:
            found.append(last.entry)
            size += len(last.body)
        missing += last.body is None and last.path != ""
        if size >= MOST_BYTES or last.path == "":
            break
    if is_over := last is not None and last.share == 1.0:
        del known[asked.holder]
    head = {"kind": collector.kind, "share": last.share if last else 0.0, "missing": missing, "is_over": is_over}
    return HttpReply(b'%b,"answers":[%b]}' % (orjson.dumps(head)[:-1], b",".join(found)))


def _collect(run: LiveRun, collector: DetailCollector, asked: DetailsRequest) -> Iterator[Detail | None]:
    number = -1
    while chapter := _next_chapter(run, number, asked):
        number = chapter.number
        collector.add(**orjson.loads(chapter.text()))
        yield None
    yield from collector.collect()


def _next_chapter(run: LiveRun, after: int, asked: DetailsRequest) -> RecordedChapter | None:
    """Looks at the folder each time, because a run that plays on packs its growing chapter into another file."""
    chapters = chapters_in(run.batches.recorder.folder) if run.batches.recorder is not None else ()
    wanted = (each for each in chapters if asked.from_ns <= each.from_ns <= asked.to_ns)
    return next((each for each in wanted if each.number > after), None)


def _for_a_while[Item](run: LiveRun, items: Iterable[Item]) -> Iterator[Item]:
    """As many of the first ones as the run has time for, perhaps none."""
    began_s, is_watched = monotonic(), run.audience.viewers > 1
    if is_watched and began_s < _busy_until_s.get(run, 0.0):
        return
    for item in items:
        _busy_until_s[run] = 2 * monotonic() - began_s
        yield item
        if monotonic() - began_s >= (WATCHED_S if is_watched else ALONE_S):
            return
