"""Every route, websocket and gateway of the server: who may use it, what it is about, and what locks it.

Only this table decides. What is missing here is refused, and a test fails. `make types` writes the page's side of it
with `python -m orrery.server.web.routes`.
"""

import re
import sys
from collections.abc import Mapping
from enum import Enum
from typing import NamedTuple

from orrery.records.locks import EXAM, OPEN, PICTURES, REVIEW, UNDECLARED, WHOLE_RUN, WHY, Lock

MIB = 1 << 20


class Need(Enum):
    """What a person must be allowed to do."""

    LOOK = "everybody"
    ACT = "the presenter, and a participant in a branch of their own"
    MAKE_BRANCH = "the presenter and participants"
    PRESENT = "the presenter"
    TOKEN = "clients with the token of a kubeconfig"
    LOCAL = "clients on this machine, unless --etcd-host opens the ports"


class RouteScope(Enum):
    """What a request is about. The page chooses by it who answers: a server, its worker, or a recording."""

    FIXED = "Lists that are the same for everybody. A static site has them as files."
    CLASS = "People, lessons and exercises. In a class, the class's server always answers these."
    SERVER = "The server and its branches."
    READ = "Routes that read a run."
    CLOCK = "Routes that control a run or try something, without changing its cluster."
    CHANGE = "Routes that change a run's cluster."


FIXED, CLASS, SERVER, READ, CLOCK, CHANGE = RouteScope


class RouteRule(NamedTuple):
    """`lock`: only an OPEN route is allowed in an exam; if it is about a run, then only in the exam's own tasks.
    `most_bytes`: of the request's body. `serves_exams`: it is OPEN for a request whose body names an `exam`."""

    need: Need
    scope: RouteScope
    lock: Lock
    most_bytes: int = MIB
    is_logged: bool = True
    serves_exams: bool = False


def _all(need: Need, scope: RouteScope, lock: Lock, method: str, paths: str) -> dict[str, RouteRule]:
    return {f"{method} {path}": RouteRule(need, scope, lock) for path in paths.split()}


ROUTES: Mapping[str, RouteRule] = {
    # The page
    **_all(Need.LOOK, SERVER, OPEN, "GET", "/ /explain /healthz /openapi.json /static/{path} /manual /manual/{path}"),
    "WEBSOCKET /ws": RouteRule(Need.LOOK, READ, OPEN),  # its frames, records and branches are checked one by one
    "WEBSOCKET /ws/terminal": RouteRule(Need.ACT, CHANGE, OPEN),
    # People
    **_all(Need.LOOK, CLASS, OPEN, "GET", "/api/access /api/access/code.svg"),
    **_all(Need.LOOK, CLASS, OPEN, "POST", "/api/access/presenter /api/access/code /api/access/leave"),
    "POST /api/access/branch": RouteRule(Need.LOOK, CLASS, REVIEW, 4 * MIB),
    "POST /api/access/view": RouteRule(Need.PRESENT, CLASS, EXAM),
    # The class list and exams
    **_all(Need.PRESENT, CLASS, EXAM, "GET", "/api/class /api/class/codes.csv /api/class/points.csv"),
    **_all(Need.PRESENT, CLASS, EXAM, "POST", "/api/class/list /api/class/list/remove /api/class/code /api/class/exam"),
    # Branches
    "GET /api/branches": RouteRule(Need.LOOK, SERVER, EXAM),
    "POST /api/fork": RouteRule(Need.MAKE_BRANCH, SERVER, REVIEW, 4 * MIB),
    "POST /api/open": RouteRule(Need.MAKE_BRANCH, SERVER, EXAM, 32 * MIB),
    "POST /api/branch": RouteRule(Need.ACT, SERVER, EXAM),
    "POST /api/run": RouteRule(Need.PRESENT, SERVER, EXAM),
    "GET /api/runs": RouteRule(Need.PRESENT, CLASS, EXAM),
    "POST /api/runs": RouteRule(Need.PRESENT, CLASS, EXAM),
    "GET /api/kubeconfig": RouteRule(Need.ACT, SERVER, OPEN),  # the gateway checks where it leads
    # The class's lesson; votes are anonymous
    **_all(Need.LOOK, CLASS, EXAM, "GET", "/api/lesson /api/lesson/vote"),
    "POST /api/lesson": RouteRule(Need.PRESENT, CLASS, EXAM),
    "POST /api/lesson/vote": RouteRule(Need.LOOK, CLASS, EXAM, is_logged=False),
    "GET /api/lesson/votes.csv": RouteRule(Need.PRESENT, CLASS, EXAM),
    # Lessons and their prepared steps; these routes withhold what the class has not reached
    **_all(Need.LOOK, CLASS, EXAM, "GET", "/api/lessons /api/lesson/script /api/prepared/{key}/{name}"),
    "POST /api/lessons": RouteRule(Need.PRESENT, CLASS, EXAM, 4 * MIB),
    "POST /api/lesson/prepare": RouteRule(Need.PRESENT, CLASS, EXAM, is_logged=False),
    "POST /api/lesson/copy": RouteRule(Need.PRESENT, CLASS, EXAM, 4 * MIB, is_logged=False),
    "POST /api/lesson/boot": RouteRule(Need.PRESENT, CLASS, EXAM),
    "POST /api/record": RouteRule(Need.ACT, CLOCK, WHY),  # the lesson begins with an exercise's setup
    # Exercises: they concern only the attempts of the person who asks
    "GET /api/exercises": RouteRule(Need.LOOK, CLASS, OPEN),
    "POST /api/exercise": RouteRule(Need.LOOK, SERVER, EXAM, serves_exams=True),
    "GET /api/courses": RouteRule(Need.LOOK, CLASS, EXAM),
    **_all(Need.ACT, SERVER, REVIEW, "POST", "/api/exercise/help /api/exercise/step"),
    "POST /api/exercises/hand-in": RouteRule(Need.LOOK, CLASS, EXAM, serves_exams=True),
    "POST /api/exercises/resume": RouteRule(Need.LOOK, CLASS, EXAM, 32 * MIB),
    "GET /api/roster": RouteRule(Need.PRESENT, CLASS, EXAM),
    # Clusters in students' browsers; reports come all the time, and save work that was done before an exam
    **_all(Need.LOOK, CLASS, EXAM, "POST", "/api/browser/task /api/browser/branch"),
    "POST /api/browser/report": RouteRule(Need.LOOK, CLASS, OPEN, 2 * MIB, is_logged=False),
    "POST /api/roster/show": RouteRule(Need.PRESENT, CLASS, EXAM),
    # What does not depend on a run
    **_all(Need.LOOK, FIXED, EXAM, "GET", "/api/keywords /api/atlas /api/scenes"),
    "GET /api/faults": RouteRule(Need.LOOK, FIXED, OPEN),
    "GET /api/schema": RouteRule(Need.LOOK, SERVER, OPEN),
    "GET /api/raft/losses": RouteRule(Need.LOOK, SERVER, EXAM),
    "POST /api/explain": RouteRule(Need.LOOK, SERVER, WHY, 8 * MIB),
    "POST /api/text": RouteRule(Need.LOOK, SERVER, OPEN, 64 * MIB, is_logged=False),  # a file may have secrets
    "POST /api/check": RouteRule(Need.PRESENT, CLASS, WHY, 64 * MIB, is_logged=False),  # its files may have secrets
    # A run's past and present
    "GET /api/info": RouteRule(Need.LOOK, READ, OPEN),
    **_all(Need.LOOK, READ, PICTURES, "GET", """
        /metrics /api/recording /api/recording/{number} /api/marks /api/metrics /api/etcd/{host}/metrics
        /api/components /api/components/metrics /api/components/{host}/{name}/metrics /api/prometheus /api/pictures
        /api/picture /api/objects /api/object /api/object/history /api/event/{number} /api/flow/{number}
        /api/sequence/{flow} /api/events /api/logs /api/object/logs /api/rights /api/rights/subjects /api/rights/body
        /api/actions
    """),
    **_all(Need.LOOK, READ, WHY, "GET", """
        /api/story/flow/{number} /api/story/why /api/story/messages /api/manifest /api/rights/question
    """),
    "POST /api/answers": RouteRule(Need.LOOK, READ, PICTURES | WHY, is_logged=False),  # they answer for other routes
    "POST /api/details": RouteRule(Need.LOOK, READ, PICTURES | WHY, is_logged=False),
    "GET /api/action/{number}": RouteRule(Need.ACT, READ, PICTURES, is_logged=False),
    "POST /api/action/preview": RouteRule(Need.LOOK, READ, PICTURES, is_logged=False),
    **_all(Need.LOOK, READ, WHOLE_RUN, "GET", "/api/run /api/run/file /api/run/outcome"),
    # Actions in a run; an exercise also refuses the shortcuts that it does not allow
    "POST /api/control": RouteRule(Need.ACT, CLOCK, OPEN),
    "POST /api/try": RouteRule(Need.ACT, CLOCK, PICTURES),
    **_all(Need.ACT, CLOCK, EXAM, "POST", "/api/scene/next /api/scene/hurry /api/scene/stop"),
    "POST /api/clock": RouteRule(Need.PRESENT, CLOCK, OPEN, is_logged=False),  # for tests
    **_all(Need.ACT, CHANGE, OPEN, "POST", "/api/apply /api/scale /api/delete"),
    **_all(Need.ACT, CHANGE, PICTURES, "POST", "/api/action /api/action/{number}/stop"),
    "POST /api/request": RouteRule(Need.ACT, CHANGE, WHY),
    **_all(Need.ACT, CHANGE, EXAM, "POST", """
        /api/fault /api/chaos /api/etcd/join /api/raft/timing /api/shop /api/repeat
    """),
    "POST /api/scene": RouteRule(Need.ACT, SERVER, EXAM),
    # Ports of their own
    "GATEWAY kubernetes": RouteRule(Need.TOKEN, CHANGE, OPEN),
    "GATEWAY etcd": RouteRule(Need.LOCAL, CHANGE, OPEN),
}

# Only the server in a student's browser has these.
IN_A_BROWSER = {
    "POST /api/own/{action}": RouteRule(Need.LOOK, SERVER, EXAM),
    "GET /api/own/{subject}": RouteRule(Need.LOOK, SERVER, EXAM),
}
# Only a server with --in-browser has these files. They contain the built-in exercises with their solutions.
FOR_BROWSERS = {"GET /static/worker-{digest}/{path}": RouteRule(Need.LOOK, SERVER, EXAM)}
UNKNOWN = RouteRule(Need.PRESENT, CHANGE, UNDECLARED)

_PATTERNS = [
    (re.compile(re.sub(r"\{path\}", ".*", re.sub(r"\{(?!path)\w+\}", "[^/]+", key))), route)
    for key, route in {**FOR_BROWSERS, **ROUTES, **IN_A_BROWSER}.items()
]


def route_of(method: str, path: str) -> RouteRule:
    """For a request that is not in the table, one that needs the most."""
    asked = f"{'GET' if method in ('HEAD', 'OPTIONS') else method} {path}"
    return next((route for pattern, route in _PATTERNS if pattern.fullmatch(asked)), UNKNOWN)


def page_table() -> str:
    """frontend/src/generated/routes.ts"""
    scopes = {key: route.scope.name.lower() for key, route in ROUTES.items() if " /api/" in key}
    rows = "".join(f"  '{re.sub(r'[{][a-z]+[}]', '*', key)}': '{scope}',\n" for key, scope in scopes.items())
    return (
        "// Made by `make types` from the table in backend/orrery/server/web/routes.py: not to be edited.\n"
        f"export const SCOPES = {{\n{rows}}} as const;\n"
    )


if __name__ == "__main__":
    sys.stdout.write(page_table())
