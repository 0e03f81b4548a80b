"""A story as bars: who did what, and where the time went."""

from collections.abc import Iterator

from orrery.kernel import MILLISECOND, MINUTE, SECOND, localized
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import uid_of
from orrery.machinery.resources import NODES, PODS, SERVICES
from orrery.records.base import DisplayText, Words
from orrery.records.figures import Bar, Bars, Figure, Panel, Stretch
from orrery.records.stories import Story, StoryLine
from orrery.records.texts import words
from orrery.run.narration.flows.flow_story import flow_story
from orrery.run.words.names import pod_name
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure

MOST_FLOWS = 8
LONG_STORY = 7
FEWEST_LINES = 3
LONG_SHARE = 0.04  # a line that takes less of the story has no label, unless a setting determined it


def draw(run: PictureRun, asked: Asked) -> Figure:
    """Lines that ended before `since_ns` are faint. A long story leaves them out, if enough lines remain."""
    subject = next(iter(asked.subjects), "") or next((subject for subject, _ in subjects(run)), "")
    story = _story(run, subject)
    if story is None or not story.lines:
        raise NothingToDraw(localized(
            "There is nothing to explain yet. Run a Deployment or break something, then choose a Pod or a node.",
        ))
    recent = tuple(line for line in story.lines if line.end_ns >= asked.since_ns)
    lines = recent if len(story.lines) > LONG_STORY and len(recent) >= FEWEST_LINES else story.lines
    spans = _spans(lines)
    high = max(end for _, end in spans) or 1.0
    rows = tuple(
        Bar(
            kind=line.actor, title=line.text, faint=line.end_ns < asked.since_ns, address=line.address,
            stretches=(Stretch(
                start=start, end=end, tone=line.tone, hollow=line.running,
                label=_label(line) if line.setting or end - start > high * LONG_SHARE else "",
            ),),
        )
        for line, (start, end) in zip(lines, spans, strict=True)
    )
    return figure(Panel(title=story.title, body=Bars(rows=rows, high=high)))


def subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    """The newest Pods first, then flows, Services and nodes."""
    objects = run.projections.objects
    pods = sorted(objects.all_of(PODS), key=lambda pod: (pod.namespace == "kube-system", -pod.created_ns))
    yield from ((f"pod:{uid_of(pod.document)}", pod_name(pod.name)) for pod in pods[:20])
    flows = [flow for flow in run.projections.flows.by_number.values() if flow.kind in ("request", "fault")]
    yield from ((f"flow:{flow.number}", flow.title) for flow in reversed(flows[-MOST_FLOWS:]))
    yield from ((f"object:{each.id}", f"Service {each.name}") for each in objects.all_of(SERVICES)[:10])
    yield from ((f"host:{node.name}", node.name) for node in objects.all_of(NODES))


def _story(run: PictureRun, subject: str) -> Story | None:
    kind, _, number = subject.partition(":")
    if kind != "flow":
        return run.projections.why_at(run.kernel.now_ns).about(subject)
    if not (is_decimal(number) and len(number) < 18):
        return None
    return flow_story(run.projections.causal.log, run.history, int(number), run.kernel.now_ns)


def _spans(lines: tuple[StoryLine, ...]) -> list[tuple[float, float]]:
    """Where the lines are on the axis, in seconds. The time in which no line goes on is left out."""
    spans: dict[int, tuple[float, float]] = {}
    skipped_ns = reached_ns = min(line.start_ns for line in lines)
    for at, line in sorted(enumerate(lines), key=lambda each: each[1].start_ns):
        skipped_ns += max(0, line.start_ns - reached_ns)
        reached_ns = max(reached_ns, line.end_ns)
        spans[at] = ((line.start_ns - skipped_ns) / SECOND, (line.end_ns - skipped_ns) / SECOND)
    return [spans[at] for at in range(len(lines))]


def _label(line: StoryLine) -> DisplayText:
    took = words(_duration(line.end_ns - line.start_ns))
    if not line.setting:
        return took
    setting = line.setting if isinstance(line.setting, Words) else words(line.setting)
    return Words(en=f"{took.en} · {setting.en}", ko=f"{took.ko} · {setting.ko}")


def _duration(span_ns: int) -> str:
    if span_ns >= 10 * MINUTE:
        return shared_words.MINUTES.filled({"count": round(span_ns / MINUTE)})
    if span_ns >= SECOND:
        return shared_words.SECONDS.filled({"count": round(span_ns / SECOND)})
    return f"{round(span_ns / MILLISECOND)} ms"


PICTURE = Picture(
    title=localized("Why?"),
    text=localized(
        "See what happened to a Pod, node or Service, or what an action caused. The story shows who did what and how "
        "long it took.",
    ),
    draw=draw,
    subjects=subjects,
)
