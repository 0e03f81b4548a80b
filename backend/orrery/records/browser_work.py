"""In a class, a student's clusters can run in their browser. What the page carries between that and the server.

A `holder` names one browser. The page passes the other texts on without reading them.
"""

from pydantic import Field

from orrery.records.base import Model


class BrowserTaskRequest(Model):
    """POST /api/browser/task, which changes nothing and answers with a `BrowserTask`."""
    exercise: str = Field(max_length=100)
    holder: str = Field(min_length=1, max_length=100)


class BrowserTask(Model):
    """An exercise without its solutions. `attempt` and `progress`: "" if the student has not begun it. `is_held`: the
    attempt is that of the browser which asks, so that this may know more of it."""
    exercise: str
    attempt: str
    progress: str
    is_held: bool


class AttemptReport(Model):
    """The inputs of an attempt in a browser, and how far it has come. The same of an earlier attempt in this browser,
    if that was better."""
    attempt: str
    progress: str
    best_attempt: str = ""
    best_progress: str = ""


class AttemptReportRequest(Model):
    """POST /api/browser/report. `takes`: from now on the attempt is this browser's. Otherwise the answer is 409 if it
    continues elsewhere."""
    holder: str = Field(min_length=1, max_length=100)
    takes: bool
    report: AttemptReport


class BrowserBranch(Model):
    """POST /api/browser/branch?branch=, with a `JoinRequest`: the run up to that instant, as the text of a file. It is
    "" if only a server can play it."""
    text: str


class ShowStudentRequest(Model):
    """POST /api/roster/show: replays an attempt from a browser for the projector. Answers with an `ExerciseReply`."""
    exercise: str = Field(max_length=100)
    student: int
