"""Records a section of a lesson once, as fast as it can; the recording plays at the normal pace.

No wall clock is read, so the same code, seed and section give the same recording on every machine. The details of a
step are collected while the run stands at its end, so they tell nothing of later steps.
"""

import gzip
import re
from collections import Counter
from collections.abc import Iterator
from itertools import dropwhile
from typing import Any, NamedTuple

import orjson

from orrery.cluster import BootFailure, ClusterConfig
from orrery.kernel import DEFAULT_EPOCH_S, localized
from orrery.kernel.localized import error_message
from orrery.records.base import Model, Words
from orrery.records.saved import DetailKind
from orrery.records.scenes import SceneFocus
from orrery.records.texts import words
from orrery.run.documents import RunDocument, document_of
from orrery.run.frames import to_json
from orrery.runner.api.details import DetailCollector, Json
from orrery.runner.lessons.step_times import StepTimes
from orrery.runner.lessons.still_figures import shortened
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.run_clock import RunClock
from orrery.teaching.lessons.outline import Section
from orrery.teaching.lessons.playing import scene_of
from orrery.teaching.scenes import ScenePlayer

FRAME_S = 0.05
MOST_BYTES = 200 << 20  # of the batches of one section, before compression
DETAIL_BYTES: dict[DetailKind, int] = {
    "stories": 500_000, "flows": 400_000, "objects": 600_000, "lists": 200_000, "messages": 400_000, "events": 50_000,
}  # of one step, before compression
SUMMARY = "summary"
TOO_LARGE = localized(
    "its recording is larger than {size} MB: shorten its waits, or begin a new cluster with 'start'",
    size=MOST_BYTES >> 20,
)


class StepSummary(Model):
    """What the server knows of a step. `run`: the section's run up to the step's end."""

    duration_ms: int
    results: dict[str, tuple[bool, ...]]
    lasted_s: dict[str, int]
    run: RunDocument


class SectionSummary(Model):
    """What the server knows of a section. `problem`: why it ends before its last step."""

    steps: tuple[StepSummary, ...] = ()
    problem: Words | None = None


class SectionFile(NamedTuple):
    """A file. Its `name` is a step's number, that with "-details", or SUMMARY, which comes again after each step."""

    name: str
    data: bytes


def boot_to_record(seed: int, config: ClusterConfig) -> LiveRun:
    """A cluster whose clock is held. Raises BootFailure."""
    run = LiveRun(seed, config, epoch_s=DEFAULT_EPOCH_S, clock=RunClock(held=True))
    run.id = ""
    return run


def record_section(section: Section, seed: int, booted: LiveRun | None = None) -> Iterator[SectionFile | None]:
    """The files of a section as they are made; None in between, so that the caller can do other work. `booted`: the
    section's cluster with this seed, if the caller has it already."""
    try:
        recorder = _SectionRecorder(section, booted or boot_to_record(seed, section.config()))
    except BootFailure as error:
        yield SectionFile(SUMMARY, SectionSummary(problem=words(error_message(error))).model_dump_json().encode())
    else:
        yield from recorder.files()


class _SectionRecorder:
    def __init__(self, section: Section, run: LiveRun) -> None:
        self._section, self._run = section, run
        self._player = run.player = ScenePlayer(
            scene_of(section), run, run.clock.now_s, presented=True, held_at=section.first
        )
        self._batches: list[Json] = []
        self._figures: list[tuple[int, SceneFocus]] = []  # with the number of batches before each
        self._bytes = 0
        self._times = StepTimes(is_animated=section.is_animated)
        self._steps: list[StepSummary] = []
        self._answers: dict[str, int] = {}  # a hash of the last answer to each question

    def files(self) -> Iterator[SectionFile | None]:
        run, player = self._run, self._player
        run.pace.play()
        while player.state == "playing" and not player.progress().is_held:
            self._play_frame()
            yield None
        run.batches.listeners.append(lambda batch: self._keep(batch.text))
        for number in range(player.scene.captions - self._section.first):
            start = orjson.loads(to_json(run.snapshot(), run.store.guard))
            self._batches, self._figures = [], []
            player.next()
            while player.state == "playing" and not player.progress().waits and self._bytes < MOST_BYTES:
                self._play_frame()
                yield None
            if not player.progress().waits:
                yield self._summary(player.progress().reason or words(TOO_LARGE))
                return
            yield SectionFile(str(number), _packed(orjson.dumps(self._step(start, is_first=number == 0))))
            yield self._summary()
            yield from self._details(start, f"{number}-details")

    def _play_frame(self) -> None:
        self._run.tick(FRAME_S)
        picture = self._player.picture
        if picture is not None and (not self._figures or self._figures[-1][1] != picture):
            self._figures.append((len(self._batches), picture))

    def _keep(self, text: bytes) -> None:
        self._bytes += len(text)
        self._batches.append(orjson.loads(text))

    def _summary(self, problem: Words | None = None) -> SectionFile:
        summary = SectionSummary(steps=tuple(self._steps), problem=problem)
        return SectionFile(SUMMARY, summary.model_dump_json().encode())

    def _step(self, start: Json, *, is_first: bool) -> dict[str, Any]:
        """A `PreparedStep`."""
        run, player = self._run, self._player
        last = player.picture or SceneFocus(view="overview", since_ns=start["now_ns"])
        self._figures = list(dropwhile(lambda each: _lacks_subject(each[1], last), self._figures))
        is_only_picture = last.view.startswith("pictures") and last.figure is not None
        batches = _for_the_page(self._batches, start, self._figures[0][0] if is_only_picture else 0)
        if is_only_picture:
            records = (*start["records"], *(change for batch in batches for change in batch["changes"]))
            has_countdown = any(each["id"].startswith("wait/") for each in records)
            batches = shortened(batches, self._figures, has_countdown=has_countdown)
        batches, ends_ms = self._times.of_step(batches, last, start["now_ns"], run.kernel.now_ns)
        gone = [
            mark for _, each in self._figures for mark in each.marks
            if mark.startswith("pod:") and mark.replace(":", "/") not in run.store.records
        ]  # they stay subjects as long as they exist
        title = self._section.title
        document = document_of(run.kernel, run.config, " / ".join(dict.fromkeys((title.ko, title.en)))[:80])
        found = player.progress()
        summary = StepSummary(
            duration_ms=round(ends_ms[-1]), results=found.results, lasted_s=found.lasted_s, run=document
        )
        self._steps.append(summary)
        assert player.caption is not None
        return {
            "snapshot": start | {"records": _without_scene(start["records"])} if is_first else None, "batches": batches,
            "from_ns": self._times.from_ns, "to_ns": self._times.to_ns, "duration_ms": summary.duration_ms,
            "say": words(player.caption.text).model_dump(), "results": summary.results, "lasted_s": summary.lasted_s,
            "run": document.model_dump_json(),
            "show": last.model_copy(update={"marks": tuple(dict.fromkeys((*last.marks, *gone)))}).model_dump(),
            "figures": [
                {"at_ms": round(ends_ms[at]), "figure": each.figure.model_dump()}
                for at, each in self._figures if each.figure is not None
            ],
        }

    def _details(self, start: Json, name: str) -> Iterator[SectionFile | None]:
        """Collects a step's details, without the answers that an earlier step has already."""
        collector = DetailCollector(
            self._run, start["now_ns"], self._run.kernel.now_ns, is_thorough=False, is_first=len(self._steps) == 1
        )
        collector.add(start, self._batches)
        entries, sizes = [], Counter[str]()
        for detail in collector.collect():
            question = re.sub(r"at_ns=\d+", "", detail.path)
            if detail.body is not None and self._answers.get(question) != hash(detail.body):
                self._answers[question] = hash(detail.body)
                entries.append(detail.entry)
                sizes[detail.kind] += len(detail.body)
                if sizes[detail.kind] >= DETAIL_BYTES[detail.kind]:
                    collector.full.add(detail.kind)
            yield None
        yield SectionFile(name, _packed(b"[%b]" % b",".join(entries)))


def _lacks_subject(early: SceneFocus, last: SceneFocus) -> bool:
    """Whether a picture is about something else, because the step's Pod or request does not exist yet."""
    def of(kind: str, focus: SceneFocus) -> set[str]:
        return {mark for mark in focus.marks if mark.startswith(kind)}

    def pods_in(focus: SceneFocus) -> set[str]:
        return set(re.findall(r'"(pod:[\w-]+)"', focus.figure.model_dump_json())) if focus.figure else set()

    def borders_in(focus: SceneFocus) -> set[str]:
        return set(re.findall(r'"border","id":"(.*?)"', focus.figure.model_dump_json())) if focus.figure else set()

    subjects, drawn = of("pod:", early) | of("pod:", last), pods_in(early)
    is_of_other_pods = bool(drawn and subjects & pods_in(last)) and not drawn & (subjects | pods_in(last))
    is_placeholder = bool(of("pod:", last)) and not of("pod:", early) and not borders_in(early) <= borders_in(last)
    return is_of_other_pods or is_placeholder or of("request:", last) != of("request:", early)


def _for_the_page(batches: list[Json], start: Json, unseen: int) -> list[Json]:
    """The batches without what only a live run needs. The first `unseen` take no time: there is no picture yet."""
    found, focus = [], start["pace"]["focus"]
    for at, batch in enumerate(batches):
        pace = batch["pace"] if batch["pace"] is not None and batch["pace"]["focus"] != focus else None
        focus = focus if pace is None else pace["focus"]
        stretch = batch["stretch"] | {"wall_ms": 0 if at < unseen else round(batch["stretch"]["wall_ms"], 1)}
        found.append(batch | {
            "seq": 0, "stretch": stretch, "pace": pace, "digest": None, "changes": _without_scene(batch["changes"]),
        })
    return found


def _without_scene(items: list[Json]) -> list[Json]:
    return [each for each in items if each["id"] != "scene"]


def _packed(data: bytes) -> bytes:
    return gzip.compress(data, 6, mtime=0)
