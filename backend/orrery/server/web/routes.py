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


class Scope(Enum):
    """What a request is about. The page chooses by it who answers: a server, its worker, or a recording."""

    FIXED = "the same for everybody; a static site has it as a file"
    CLASS = "people, lessons and exercises; in a class its server answers, whatever is on the screen"
    SERVER = "the server that has the branch on the screen, but not that branch's run"
    READ = "it reads a run"
    CLOCK = "it controls a run or tries something, and changes nothing in the cluster"
    CHANGE = "it changes a run's cluster"


class Route(NamedTuple):
    """`most_bytes`: of the request's body. `has_whole_run`: its answer has an exercise's problem and all hints."""

    need: Need
    scope: Scope
    most_bytes: int = MIB
    is_logged: bool = True
    has_whole_run: bool = False


def _all(need: Need, scope: Scope, method: str, paths: str) -> dict[str, Route]:
    return {f"{method} {path}": Route(need, scope) for path in paths.split()}


ROUTES: Mapping[str, Route] = {
    # The page
    **_all(Need.LOOK, Scope.SERVER, "GET", "/ /explain /healthz /static/{path}"),
    "WEBSOCKET /ws": Route(Need.LOOK, Scope.READ),
    "WEBSOCKET /ws/terminal": Route(Need.ACT, Scope.CHANGE),
    # People
    **_all(Need.LOOK, Scope.CLASS, "GET", "/api/access /api/access/code.svg"),
    **_all(Need.LOOK, Scope.CLASS, "POST", "/api/access/presenter /api/access/code /api/access/leave"),
    "POST /api/access/branch": Route(Need.LOOK, Scope.CLASS, 4 * MIB),
    "POST /api/access/view": Route(Need.PRESENT, Scope.CLASS),
    # The class list and exams
    **_all(Need.PRESENT, Scope.CLASS, "GET", "/api/class /api/class/codes.csv /api/class/points.csv"),
    **_all(Need.PRESENT, Scope.CLASS, "POST", "/api/class/list /api/class/list/remove /api/class/code /api/class/exam"),
    # Branches
    "GET /api/branches": Route(Need.LOOK, Scope.SERVER),
    "POST /api/fork": Route(Need.MAKE_BRANCH, Scope.SERVER, 4 * MIB),
    "POST /api/open": Route(Need.MAKE_BRANCH, Scope.SERVER, 32 * MIB),
    "POST /api/branch": Route(Need.ACT, Scope.SERVER),
    "POST /api/run": Route(Need.PRESENT, Scope.SERVER, has_whole_run=True),
    "GET /api/runs": Route(Need.PRESENT, Scope.CLASS),
    "POST /api/runs": Route(Need.PRESENT, Scope.CLASS),
    "GET /api/kubeconfig": Route(Need.ACT, Scope.READ),
    # The class's lesson; votes are anonymous
    **_all(Need.LOOK, Scope.CLASS, "GET", "/api/lesson /api/lesson/vote"),
    "POST /api/lesson": Route(Need.PRESENT, Scope.CLASS),
    "POST /api/lesson/vote": Route(Need.LOOK, Scope.CLASS, is_logged=False),
    "GET /api/lesson/votes.csv": Route(Need.PRESENT, Scope.CLASS),
    # Lessons and their prepared steps; these routes withhold what the class has not reached
    **_all(Need.LOOK, Scope.CLASS, "GET", "/api/lessons /api/lesson/script /api/prepared/{key}/{name}"),
    "POST /api/lessons": Route(Need.PRESENT, Scope.CLASS, 4 * MIB),
    "POST /api/lesson/prepare": Route(Need.PRESENT, Scope.CLASS, is_logged=False),
    "POST /api/lesson/copy": Route(Need.PRESENT, Scope.CLASS, 4 * MIB, is_logged=False),
    **_all(Need.PRESENT, Scope.CLASS, "POST", "/api/lesson/boot /api/lesson/rehearsal /api/lesson/rehearsal/end"),
    "POST /api/scene/rehearse": Route(Need.PRESENT, Scope.CLOCK),
    "POST /api/record": Route(Need.ACT, Scope.CLOCK),
    # Exercises: they concern only the attempts of the person who asks
    "GET /api/exercises": Route(Need.LOOK, Scope.CLASS),
    "POST /api/exercise": Route(Need.LOOK, Scope.SERVER),
    "POST /api/exercise/help": Route(Need.ACT, Scope.SERVER),
    "POST /api/exercises/hand-in": Route(Need.LOOK, Scope.CLASS),
    "POST /api/exercises/resume": Route(Need.LOOK, Scope.CLASS, 32 * MIB),
    "GET /api/roster": Route(Need.PRESENT, Scope.CLASS),
    # Clusters in students' browsers; reports come all the time
    **_all(Need.LOOK, Scope.CLASS, "POST", "/api/browser/task /api/browser/branch"),
    "POST /api/browser/report": Route(Need.LOOK, Scope.CLASS, 2 * MIB, is_logged=False),
    "POST /api/roster/show": Route(Need.PRESENT, Scope.CLASS),
    # What does not depend on a run
    **_all(Need.LOOK, Scope.FIXED, "GET", "/api/keywords /api/atlas /api/faults /api/scenes"),
    **_all(Need.LOOK, Scope.SERVER, "GET", "/api/schema /api/raft/losses"),
    "POST /api/explain": Route(Need.LOOK, Scope.SERVER, 8 * MIB),
    # A run's past and present
    **_all(Need.LOOK, Scope.READ, "GET", """
        /metrics /api/recording /api/recording/{number} /api/info /api/marks /api/metrics /api/etcd/{host}/metrics
        /api/components /api/components/metrics /api/components/{host}/{name}/metrics /api/prometheus /api/pictures
        /api/picture /api/objects /api/object /api/object/history /api/event/{number} /api/flow/{number}
        /api/story/flow/{number} /api/story/why /api/story/messages /api/sequence/{flow} /api/events /api/manifest
        /api/logs /api/rights /api/rights/subjects /api/rights/question /api/rights/body
    """),
    **_all(Need.LOOK, Scope.READ, "POST", "/api/answers /api/details"),
    "GET /api/run": Route(Need.LOOK, Scope.READ, has_whole_run=True),
    "GET /api/run/file": Route(Need.LOOK, Scope.READ, has_whole_run=True),
    # Actions in a run
    **_all(Need.ACT, Scope.CLOCK, "POST", "/api/control /api/try /api/scene/next /api/scene/hurry /api/scene/stop"),
    **_all(Need.ACT, Scope.CHANGE, "POST", """
        /api/fault /api/chaos /api/apply /api/request /api/scale /api/delete /api/etcd/join /api/raft/timing
    """),
    "POST /api/scene": Route(Need.ACT, Scope.SERVER),
    # Ports of their own
    "GATEWAY kubernetes": Route(Need.TOKEN, Scope.CHANGE),
    "GATEWAY etcd": Route(Need.LOCAL, Scope.CHANGE),
}

# Only the server in a student's browser has these.
IN_A_BROWSER = {
    "POST /api/own/{action}": Route(Need.LOOK, Scope.SERVER), "GET /api/own/{subject}": Route(Need.LOOK, Scope.SERVER),
}
UNKNOWN = Route(Need.PRESENT, Scope.CHANGE)

_PATTERNS = [
    (re.compile(re.sub(r"\{path\}", ".+", re.sub(r"\{(?!path)\w+\}", "[^/]+", key))), route)
    for key, route in {**ROUTES, **IN_A_BROWSER}.items()
]


def route_of(method: str, path: str) -> Route:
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
