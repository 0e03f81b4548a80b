"""Who may do what: every route, websocket and gateway of the server, and what it needs.

Only this table decides. What is missing here is refused, and a test fails.
"""

import re
from collections.abc import Mapping
from enum import Enum


class Need(Enum):
    """What a person must be allowed to do."""

    LOOK = "everybody"
    ACT = "the presenter, and a participant in a branch of their own"
    MAKE_BRANCH = "the presenter and participants"
    PRESENT = "the presenter"
    TOKEN = "clients with the token of a kubeconfig"
    LOCAL = "clients on this machine, unless --etcd-host opens the ports"


ROUTES: Mapping[str, Need] = {
    # The page
    "GET /": Need.LOOK,
    "GET /explain": Need.LOOK,
    "GET /healthz": Need.LOOK,
    "GET /metrics": Need.LOOK,
    "GET /static/{path}": Need.LOOK,
    "WEBSOCKET /ws": Need.LOOK,
    "WEBSOCKET /ws/terminal": Need.ACT,
    # People
    "GET /api/access": Need.LOOK,
    "GET /api/access/code.svg": Need.LOOK,
    "POST /api/access/presenter": Need.LOOK,
    "POST /api/access/code": Need.LOOK,
    "POST /api/access/branch": Need.LOOK,
    "POST /api/access/leave": Need.LOOK,
    "POST /api/access/view": Need.PRESENT,
    # The class list and exams
    "GET /api/class": Need.PRESENT,
    "GET /api/class/codes.csv": Need.PRESENT,
    "GET /api/class/points.csv": Need.PRESENT,
    "POST /api/class/list": Need.PRESENT,
    "POST /api/class/list/remove": Need.PRESENT,
    "POST /api/class/code": Need.PRESENT,
    "POST /api/class/exam": Need.PRESENT,
    # Branches
    "GET /api/branches": Need.LOOK,
    "POST /api/fork": Need.MAKE_BRANCH,
    "POST /api/open": Need.MAKE_BRANCH,
    "POST /api/branch": Need.ACT,
    "POST /api/run": Need.PRESENT,
    "GET /api/runs": Need.PRESENT,
    "POST /api/runs": Need.PRESENT,
    "GET /api/kubeconfig": Need.ACT,
    # Lessons
    "GET /api/lessons": Need.LOOK,
    "POST /api/lessons": Need.PRESENT,
    "GET /api/lesson": Need.LOOK,
    "POST /api/lesson": Need.PRESENT,
    "GET /api/lesson/vote": Need.LOOK,
    "POST /api/lesson/vote": Need.LOOK,
    "GET /api/lesson/votes.csv": Need.PRESENT,
    "GET /api/lesson/script": Need.PRESENT,
    "POST /api/lesson/rehearsal": Need.PRESENT,
    "POST /api/lesson/rehearsal/end": Need.PRESENT,
    "POST /api/scene/rehearse": Need.PRESENT,
    "POST /api/record": Need.ACT,
    # Exercises: they concern only the attempts of the person who asks
    "GET /api/exercises": Need.LOOK,
    "POST /api/exercise": Need.LOOK,
    "POST /api/exercise/help": Need.ACT,
    "POST /api/exercises/hand-in": Need.LOOK,
    "POST /api/exercises/resume": Need.LOOK,
    "GET /api/roster": Need.PRESENT,
    # Clusters in students' browsers
    "POST /api/browser/task": Need.LOOK,
    "POST /api/browser/report": Need.LOOK,
    "POST /api/browser/branch": Need.LOOK,
    "POST /api/roster/show": Need.PRESENT,
    # What does not depend on a run
    "GET /api/keywords": Need.LOOK,
    "GET /api/atlas": Need.LOOK,
    "GET /api/faults": Need.LOOK,
    "GET /api/schema": Need.LOOK,
    "POST /api/explain": Need.LOOK,
    "GET /api/raft/losses": Need.LOOK,
    # A run's past and present
    "GET /api/recording": Need.LOOK,
    "GET /api/recording/{number}": Need.LOOK,
    "GET /api/info": Need.LOOK,
    "GET /api/marks": Need.LOOK,
    "GET /api/run": Need.LOOK,
    "GET /api/run/file": Need.LOOK,
    "GET /api/metrics": Need.LOOK,
    "GET /api/etcd/{host}/metrics": Need.LOOK,
    "GET /api/components": Need.LOOK,
    "GET /api/components/metrics": Need.LOOK,
    "GET /api/components/{host}/{name}/metrics": Need.LOOK,
    "GET /api/prometheus": Need.LOOK,
    "GET /api/pictures": Need.LOOK,
    "GET /api/picture": Need.LOOK,
    "GET /api/objects": Need.LOOK,
    "GET /api/object": Need.LOOK,
    "GET /api/object/history": Need.LOOK,
    "GET /api/event/{number}": Need.LOOK,
    "GET /api/flow/{number}": Need.LOOK,
    "GET /api/story/flow/{number}": Need.LOOK,
    "GET /api/story/why": Need.LOOK,
    "GET /api/story/messages": Need.LOOK,
    "GET /api/sequence/{flow}": Need.LOOK,
    "GET /api/events": Need.LOOK,
    "POST /api/answers": Need.LOOK,
    "GET /api/manifest": Need.LOOK,
    "GET /api/logs": Need.LOOK,
    "GET /api/scenes": Need.LOOK,
    "GET /api/rights": Need.LOOK,
    "GET /api/rights/subjects": Need.LOOK,
    "GET /api/rights/question": Need.LOOK,
    "GET /api/rights/body": Need.LOOK,
    # Actions in a run
    "POST /api/control": Need.ACT,
    "POST /api/fault": Need.ACT,
    "POST /api/chaos": Need.ACT,
    "POST /api/apply": Need.ACT,
    "POST /api/request": Need.ACT,
    "POST /api/try": Need.ACT,
    "POST /api/scale": Need.ACT,
    "POST /api/delete": Need.ACT,
    "POST /api/etcd/join": Need.ACT,
    "POST /api/raft/timing": Need.ACT,
    "POST /api/scene": Need.ACT,
    "POST /api/scene/next": Need.ACT,
    "POST /api/scene/hurry": Need.ACT,
    "POST /api/scene/stop": Need.ACT,
    # Ports of their own
    "GATEWAY kubernetes": Need.TOKEN,
    "GATEWAY etcd": Need.LOCAL,
}

# Only the server in a student's browser has these.
IN_A_BROWSER = {"POST /api/own/{action}": Need.LOOK, "GET /api/own/{subject}": Need.LOOK}

_PATTERNS = [
    (method, re.compile(re.sub(r"\{path\}", ".+", re.sub(r"\{(?!path)\w+\}", "[^/]+", path))), need)
    for (method, path), need in ((key.split(), need) for key, need in {**ROUTES, **IN_A_BROWSER}.items())
]


def need_of(method: str, path: str) -> Need:
    """What a request needs; for one that is not in the table, the most."""
    method = "GET" if method in ("HEAD", "OPTIONS") else method
    return next((need for known, pattern, need in _PATTERNS if known == method and pattern.fullmatch(path)),
                Need.PRESENT)
