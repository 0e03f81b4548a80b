"""Lessons: the list, where the class is, questions with their votes, and tables."""

from typing import Literal

from pydantic import Field

from orrery.records.base import Model, Words

QuestionPhase = Literal["voting", "closed", "playing", "answered"]


class PartView(Model):
    title: Words
    minutes: float
    first: int                  # the number of its first caption in the lesson
    has_opening: bool = False   # that caption is the part's title
    summary: tuple[Words, ...] = ()     # what its last caption shows


class LessonView(Model):
    """GET /api/lessons"""
    id: str
    title: Words
    text: Words
    parts: tuple[PartView, ...]
    steps: int                  # the number of captions
    questions: int
    scene: str = ""             # its id, if the lesson is one scene
    exercise: str = ""          # its id, if the lesson is one exercise
    course: bool = False
    exam: bool = False
    warning: Words | None = None    # for the lecturer who has added it


class LessonList(Model):
    lessons: tuple[LessonView, ...]
    has_votes: bool             # GET /api/lesson/votes.csv has rows
    releases: dict[str, bool] = {}  # for the presenter of a class: which of their own lessons students may study


class OptionView(Model):
    text: Words
    votes: tuple[int, ...] = () # for each round; empty while the class may not see them
    right: bool | None = None   # None until the run has answered
    why: Words | None = None
    has_branch: bool = False    # in which it would have been right


class QuestionView(Model):
    id: str
    ask: Words
    phase: QuestionPhase
    round: int                  # from 1
    options: tuple[OptionView, ...]
    count: int = 0              # votes in this round; only the presenter gets it


class TableRowView(Model):
    title: Words
    guesses: tuple[bool | None, ...]
    results: tuple[bool, ...] = ()  # empty until it was tried
    lasted_s: tuple[int, ...] = ()  # by column: for about how long it held at first; 0: it never did, or never stopped
    is_tried_now: bool = False
    reasons: tuple[Words, ...] = ()  # by column; a class gets them with the results


class TableView(Model):
    title: Words
    columns: tuple[Words, ...]
    rows: tuple[TableRowView, ...]


class DetourView(Model):
    scene: str                  # "": steps of the lesson
    title: Words
    section: int | None = None  # of those steps, in the lesson's script


class PresenterDesk(Model):
    """What only the presenter gets."""
    notes: Words
    explanation: Words | None = None  # for a student who is alone
    next: Words | None          # the next caption; None at the end
    used_s: float | None        # of the timetable, when this was sent; None: the clock has not started
    detours: tuple[DetourView, ...]
    split: tuple[tuple[int, ...], ...]  # the votes of each round, by option
    pages: int                  # that the class has open; the presenter's do not count


class StepAddress(Model):
    """`key`: of its section."""
    key: str
    step: int


class ShownStep(Model):
    """The prepared step that pages play, and from where."""
    key: str
    step: int
    move: int                   # changes whenever pages must go to `from_ms`
    from_ms: int | None         # None: its end
    plays: bool
    ahead: tuple[StepAddress, ...]  # to fetch meanwhile


class PlayingLesson(Model):
    lesson: LessonView
    branch: str                 # a live copy of the step; "": it is not ready yet
    part: int
    step: int                   # from 0
    caption: Words
    waits: bool                 # the caption is reached
    alone: bool                 # one student, who answers on the page and reads the explanations
    is_preparing: bool          # the step, or the live cluster, is not ready yet
    is_over: bool               # the next Page Down ends the lesson
    away: Words | None          # the title of a detour, or of the live cluster
    result: bool | None         # in the branch of a table's row: that of the column on the screen
    problem: Words | None
    question: QuestionView | None
    table: TableView | None
    shown: ShownStep
    is_live: bool               # pages show `branch` instead of the recording
    desk: PresenterDesk | None = None
    exercise: str = ""          # the id of this step's exercise, which every student can open now


class LessonState(Model):
    """GET /api/lesson. Pages get it over the websocket when it changes, and when they connect during a lesson."""
    type: Literal["lesson"] = "lesson"
    playing: PlayingLesson | None


class LessonRequest(Model):
    """POST /api/lesson. `number` is a part (start, part), an option (branch), a row (try, look, guess), or one of the
    part's detours (detour without `id`). release and withdraw decide whether students may study the lesson `id`."""
    action: Literal[
        "start", "end", "next", "previous", "restart", "part", "leave", "return", "detour", "boot", "again", "reset",
        "hands", "branch", "try", "look", "guess", "seek", "release", "withdraw",
    ]
    id: str = Field(default="", max_length=100)         # of a lesson, or of a detour's scene
    number: int = Field(default=0, ge=0, le=100)
    step: int | None = Field(default=None, ge=0, le=10_000)     # start: as in links, but from 0; None: the part's start
    column: int = Field(default=0, ge=0, le=100)
    alone: bool = False
    text: str = Field(default="", max_length=100_000)   # a cluster's file to boot
    hands: tuple[int, ...] = Field(default=(), max_length=4)
    ms: int | None = Field(default=None, ge=0, le=10**9)    # seek: from the step's beginning; None: its end
    plays: bool = False                                 # seek: it plays on from there
    t_ns: int | None = Field(default=None, ge=0)        # leave: an instant before the step's end


class LessonFileRequest(Model):
    """POST /api/lessons: adds a lesson to the list."""
    text: str


class BallotRequest(Model):
    """POST /api/lesson/vote"""
    question: str = Field(max_length=100)
    round: int
    option: int = Field(ge=0)


class OwnVotes(Model):
    """GET /api/lesson/vote: this device's option in each round of the current question."""
    question: str
    options: tuple[int | None, ...]


class RecordedStep(Model):
    say: str = Field(min_length=1, max_length=500)
    t_ns: int = Field(ge=0)
    view: str = Field(max_length=100)
    subject: str = Field(max_length=400)    # the selection, such as "pod:UID"; "": none


class RecordRequest(Model):
    """POST /api/record: what was done in a run, as the text of a lesson."""
    title: str = Field(min_length=1, max_length=200)
    from_ns: int = Field(ge=0)
    steps: tuple[RecordedStep, ...] = Field(min_length=1, max_length=100)


class RecordedLesson(Model):
    text: str


class KeywordView(Model):
    """GET /api/keywords: a keyword of the lecture, and the ids of its concepts."""
    id: str
    group: Words
    title: Words
    concepts: tuple[str, ...]
