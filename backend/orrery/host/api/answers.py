"""Many answers at once, for a page that saves the run as one file."""

from time import monotonic
from weakref import WeakKeyDictionary

from orrery.host.api import event_details, events, logs, metrics, objects, pictures, sequence, stories
from orrery.host.live_run import LiveRun
from orrery.host.refusals import HttpReply
from orrery.host.routes import Routes
from orrery.records.saved import AnswersRequest

ALONE_S = 0.25  # computing time for one request
WATCHED_S = 0.03  # and while others watch the run; the same time then passes before the next one gets any
SAVED = Routes(*(area.routes for area in (event_details, events, logs, metrics, objects, pictures, sequence, stories)))

routes = Routes()

_busy_until_s: WeakKeyDictionary[LiveRun, float] = WeakKeyDictionary()


@routes.post("/answers")
def answers(live_run: LiveRun, asked: AnswersRequest) -> HttpReply:
    """Each route checks by itself what an exercise allows."""
    began_s, is_watched = monotonic(), live_run.viewers > 1
    replies: list[HttpReply] = []
    if not is_watched or began_s >= _busy_until_s.get(live_run, 0.0):
        for address in asked.paths:
            path, _, query = address.partition("?")
            SAVED.answer(live_run, "GET", path, query, b"", replies.append)
            if monotonic() - began_s >= (WATCHED_S if is_watched else ALONE_S):
                break
        _busy_until_s[live_run] = 2 * monotonic() - began_s
    return HttpReply(b"[%b]" % b",".join(b"[%d,%b]" % (reply.status, reply.body) for reply in replies))
