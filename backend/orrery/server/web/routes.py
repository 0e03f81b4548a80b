"""Every route, websocket and gateway of the server: who may use it, and what it is about.

Only this table decides. What is missing here is refused, and a test fails. `make types` writes the page's side of it
with `python -m orrery.server.web.routes`.
"""

import re
import sys
from collections.abc import Mapping
from enum import Enum
from typing import NamedTuple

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
    """`most_bytes`: of the request's body. `has_whole_run`: its answer has an exercise's problem and all hints."""

    need: Need
    scope: RouteScope
    most_bytes: int = MIB
    is_logged: bool = True
    has_whole_run: bool = False


def _all(need: Need, scope: RouteScope, method: str, paths: str) -> dict[str, RouteRule]:
    return {f"{method} {path}": RouteRule(need, scope) for path in paths.split()}


ROUTES: Mapping[str, RouteRule] = {
    # The page
    **_all(Need.LOOK, SERVER, "GET", "/ /explain /healthz /openapi.json /static/{path} /manual /manual/{path}"),
    "WEBSOCKET /ws": RouteRule(Need.LOOK, READ),
    "WEBSOCKET /ws/terminal": RouteRule(Need.ACT, CHANGE),
    # People
    **_all(Need.LOOK, CLASS, "GET", "/api/access /api/access/code.svg"),
    **_all(Need.LOOK, CLASS, "POST", "/api/access/presenter /api/access/code /api/access/leave"),
    "POST /api/access/branch": RouteRule(Need.LOOK, CLASS, 4 * MIB),
    "POST /api/access/view": RouteRule(Need.PRESENT, CLASS),
    # The class list and exams
    **_all(Need.PRESENT, CLASS, "GET", "/api/class /api/class/codes.csv /api/class/points.csv"),
    **_all(Need.PRESENT, CLASS, "POST", "/api/class/list /api/class/list/remove /api/class/code /api/class/exam"),
    # Branches
    "GET /api/branches": RouteRule(Need.LOOK, SERVER),
    "POST /api/fork": RouteRule(Need.MAKE_BRANCH, SERVER, 4 * MIB),
    "POST /api/open": RouteRule(Need.MAKE_BRANCH, SERVER, 32 * MIB),
    "POST /api/branch": RouteRule(Need.ACT, SERVER),
    "POST /api/run": RouteRule(Need.PRESENT, SERVER, has_whole_run=True),
    "GET /api/runs": RouteRule(Need.PRESENT, CLASS),
    "POST /api/runs": RouteRule(Need.PRESENT, CLASS),
    "GET /api/kubeconfig": RouteRule(Need.ACT, READ),
    # The class's lesson; votes are anonymous
    **_all(Need.LOOK, CLASS, "GET", "/api/lesson /api/lesson/vote"),
    "POST /api/lesson": RouteRule(Need.PRESENT, CLASS),
    "POST /api/lesson/vote": RouteRule(Need.LOOK, CLASS, is_logged=False),
    "GET /api/lesson/votes.csv": RouteRule(Need.PRESENT, CLASS),
    # Lessons and their prepared steps; these routes withhold what the class has not reached
    **_all(Need.LOOK, CLASS, "GET", "/api/lessons /api/lesson/script /api/prepared/{key}/{name}"),
    "POST /api/lessons": RouteRule(Need.PRESENT, CLASS, 4 * MIB),
    "POST /api/lesson/prepare": RouteRule(Need.PRESENT, CLASS, is_logged=False),
    "POST /api/lesson/copy": RouteRule(Need.PRESENT, CLASS, 4 * MIB, is_logged=False),
    **_all(Need.PRESENT, CLASS, "POST", "/api/lesson/boot /api/lesson/rehearsal /api/lesson/rehearsal/end"),
    "POST /api/scene/rehearse": RouteRule(Need.PRESENT, CLOCK),
    "POST /api/record": RouteRule(Need.ACT, CLOCK),
    # Exercises: they concern only the attempts of the person who asks
    "GET /api/exercises": RouteRule(Need.LOOK, CLASS),
    "POST /api/exercise": RouteRule(Need.LOOK, SERVER),
    "GET /api/courses": RouteRule(Need.LOOK, CLASS),
    **_all(Need.ACT, SERVER, "POST", "/api/exercise/help /api/exercise/step"),
    "POST /api/exercises/hand-in": RouteRule(Need.LOOK, CLASS),
    "POST /api/exercises/resume": RouteRule(Need.LOOK, CLASS, 32 * MIB),
    "GET /api/roster": RouteRule(Need.PRESENT, CLASS),
    # Clusters in students' browsers; reports come all the time
    **_all(Need.LOOK, CLASS, "POST", "/api/browser/task /api/browser/branch"),
    "POST /api/browser/report": RouteRule(Need.LOOK, CLASS, 2 * MIB, is_logged=False),
    "POST /api/roster/show": RouteRule(Need.PRESENT, CLASS),
    # What does not depend on a run
    **_all(Need.LOOK, FIXED, "GET", "/api/keywords /api/atlas /api/faults /api/scenes"),
    **_all(Need.LOOK, SERVER, "GET", "/api/schema /api/raft/losses"),
    "POST /api/explain": RouteRule(Need.LOOK, SERVER, 8 * MIB),
    "POST /api/check": RouteRule(Need.PRESENT, CLASS, 64 * MIB, is_logged=False),  # its files may have secrets
    # A run's past and present
    **_all(Need.LOOK, READ, "GET", """
        /metrics /api/recording /api/recording/{number} /api/info /api/marks /api/metrics /api/etcd/{host}/metrics
        /api/components /api/components/metrics /api/components/{host}/{name}/metrics /api/prometheus /api/pictures
        /api/picture /api/objects /api/object /api/object/history /api/event/{number} /api/flow/{number}
        /api/story/flow/{number} /api/story/why /api/story/messages /api/sequence/{flow} /api/events /api/manifest
        /api/logs /api/object/logs /api/rights /api/rights/subjects /api/rights/question /api/rights/body
    """),
    "POST /api/answers": RouteRule(Need.LOOK, READ, is_logged=False),
    "POST /api/details": RouteRule(Need.LOOK, READ, is_logged=False),
    "GET /api/actions": RouteRule(Need.LOOK, READ),
    "GET /api/action/{number}": RouteRule(Need.ACT, READ, is_logged=False),
    "POST /api/action/line": RouteRule(Need.LOOK, READ, is_logged=False),
    "POST /api/action/preview": RouteRule(Need.LOOK, READ, is_logged=False),
    "GET /api/run": RouteRule(Need.LOOK, READ, has_whole_run=True),
    "GET /api/run/file": RouteRule(Need.LOOK, READ, has_whole_run=True),
    # Actions in a run
    **_all(Need.ACT, CLOCK, "POST", "/api/control /api/try /api/scene/next /api/scene/hurry /api/scene/stop"),
    "POST /api/clock": RouteRule(Need.PRESENT, CLOCK, is_logged=False),  # for tests
    **_all(Need.ACT, CHANGE, "POST", """
        /api/fault /api/chaos /api/apply /api/request /api/scale /api/delete /api/etcd/join /api/raft/timing
        /api/shop /api/repeat /api/action /api/action/{number}/stop
    """),
    "POST /api/scene": RouteRule(Need.ACT, SERVER),
    # Ports of their own
    "GATEWAY kubernetes": RouteRule(Need.TOKEN, CHANGE),
    "GATEWAY etcd": RouteRule(Need.LOCAL, CHANGE),
}

# Only the server in a student's browser has these.
IN_A_BROWSER = {
    "POST /api/own/{action}": RouteRule(Need.LOOK, SERVER), "GET /api/own/{subject}": RouteRule(Need.LOOK, SERVER),
}
UNKNOWN = RouteRule(Need.PRESENT, CHANGE)

_PATTERNS = [
    (re.compile(re.sub(r"\{path\}", ".*", re.sub(r"\{(?!path)\w+\}", "[^/]+", key))), route)
    for key, route in {**ROUTES, **IN_A_BROWSER}.items()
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
