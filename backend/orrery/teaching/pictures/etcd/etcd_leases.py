"""Keys under etcd's leases against the clock: renewals, holders that stop, and expiry."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass

from orrery.etcd.mvcc.store import MvccStore
from orrery.etcd.requests.kv import Put
from orrery.kernel import SECOND, localized
from orrery.records.figures import Bar, Bars, Figure, Line, Pin, Stretch, Tone
from orrery.run.facts.etcd.activity import LeaseLife
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.etcd import etcd_state, etcd_words
from orrery.teaching.pictures.etcd.etcd_state import host_of, last_part
from orrery.teaching.pictures.etcd.etcd_values import value_lines
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure

MOST_ROWS, MOST_WRITES = 5, 4
USUAL_NS = 40 * SECOND
SHORTEST_NS = 4 * SECOND
Clock = Callable[[int], float]  # from an instant to seconds on the axis


@dataclass(frozen=True, slots=True)
class _Held:
    """A key under one lease."""

    key: str
    life: LeaseLife


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "key:KEY" for each row. A key without a lease shows who wrote it, and whether their lease had ended."""
    store, now_ns = etcd_state.newest_member(run).machine.store, run.kernel.now_ns
    start_ns = max(0, asked.since_ns or now_ns - USUAL_NS)
    held = [each for each in _held(run, store) if not 0 < each.life.ended_ns < start_ns]
    keys = (asked.all("key") or sorted(dict.fromkeys(each.key for each in held)))[:MOST_ROWS]
    held = [each for each in held if each.key in keys]
    if not held:
        raise NothingToDraw(localized("No matching lease is being renewed. Type etcdctl lock NAME."))

    def clock(time_ns: int) -> float:
        return max(0, time_ns - start_ns) / SECOND

    holders = list(dict.fromkeys(each.life.holder for each in held))
    tones = {holder: etcd_state.version_tone(number + 2) for number, holder in enumerate(holders)}
    rows = [
        _lease_row(key, own, tones, clock, now_ns) if (own := [each.life for each in held if each.key == key])
        else _written_row(run, key, held, tones, clock, start_ns)
        for key in keys
    ]
    stopped = [row for holder in holders if (row := _holder_row(run, holder, clock, start_ns)) is not None]
    high = max(clock(now_ns), SHORTEST_NS / SECOND)
    step = next((step for step in (1, 2, 5, 10, 30, 60) if high / step <= 5), int(high / 4))
    ticks = tuple(Pin(at=at, label=localized("{at} s", at=at)) for at in range(0, int(high) + 1, step))
    return figure(Bars(rows=(*rows, *stopped[:2]), high=high, ticks=ticks))


def _held(run: PictureRun, store: MvccStore) -> list[_Held]:
    """Only leases that a client keeps alive."""
    lives = run.projections.etcd_activity.leases
    pairs = dict.fromkeys((each.kv.key, each.kv.lease) for each in store.versions() if each.kv.lease in lives)
    return [_Held(etcd_state.text(key), lives[lease]) for key, lease in pairs if lives[lease].holder]


def _lease_row(key: str, lives: list[LeaseLife], tones: dict[str, Tone], clock: Clock, now_ns: int) -> Bar:
    stretches, pins = [], []
    for life in lives[-MOST_WRITES:]:
        renewed_ns = life.renewals_ns[-1] if life.renewals_ns else life.granted_ns
        has_expired = life.ended_ns - renewed_ns >= life.ttl_s * SECOND
        end_ns = renewed_ns if has_expired else life.ended_ns or now_ns
        stretches.append(Stretch(start=clock(life.granted_ns), end=clock(end_ns), tone=tones[life.holder]))
        renewals = [clock(time_ns) for time_ns in life.renewals_ns if clock(time_ns) > 0]
        pins += [Pin(at=at, tone="green") for at in renewals]
        if renewals and not (has_expired and len(lives) == 1):
            host = host_of(life.holder)
            label = localized("{host} renews", host=host) if len(lives) == 1 else host
            pins[-len(renewals)] = Pin(at=renewals[0], tone="green", label=label)
        if has_expired:
            label = localized("no renewal for {ttl} s", ttl=life.ttl_s) if life is lives[-1] else ""
            stretches.append(Stretch(
                start=clock(renewed_ns), end=clock(life.ended_ns), label=label, tone="wait", hollow=True))
            pins.append(Pin(at=clock(life.ended_ns), label=shared_words.EXPIRED, tone="bad"))
    last = lives[-1]
    result = Line(text=etcd_words.DELETED, tone="bad") if last.ended_ns else None
    return Bar(
        title=last_part(key), kind=etcd_words.lease(last.ttl_s),
        stretches=tuple(stretches), pins=tuple(pins), result=result,
    )


def _written_row(
    run: PictureRun, key: str, held: list[_Held], tones: dict[str, Tone], clock: Clock, start_ns: int,
) -> Bar:
    writes = [
        (call, write) for call in etcd_state.calls(run, start_ns) for write in etcd_state.writes_of(call.request)
        if isinstance(write, Put) and write.key == key.encode() and call.answer
        and getattr(call.answer, "succeeded", True)
    ][-MOST_WRITES:]
    ends = [*(call.time_ns for call, _ in writes[1:]), run.kernel.now_ns]
    stretches, pins = [], []
    for (call, write), end_ns in zip(writes, ends, strict=False):
        lives = [each.life for each in held if each.life.holder == call.client and each.life.granted_ns <= call.time_ns]
        is_late = bool(lives) and all(0 < life.ended_ns <= call.time_ns for life in lives)
        stretches.append(Stretch(
            start=clock(call.time_ns), end=clock(end_ns), label="".join(value_lines(write.value)[:1]),
            tone="bad" if is_late else tones.get(call.client, "plain"),
        ))
        if is_late:
            label = localized("without a lease")
            pins.append(Pin(at=clock(call.time_ns), label=label, tone="bad"))
    return Bar(title=last_part(key), kind=localized("value"), stretches=tuple(stretches), pins=tuple(pins))


def _holder_row(run: PictureRun, holder: str, clock: Clock, start_ns: int) -> Bar | None:
    """When a holder hung or was down; None if it ran all the time."""
    stretches = tuple(
        Stretch(start=clock(outage.start_ns), end=clock(outage.end_ns or run.kernel.now_ns), tone="bad",
                label=shared_words.HANGS if outage.hung else etcd_words.DOWN)
        for outage in run.projections.etcd_activity.outages
        if outage.client == holder and not 0 < outage.end_ns < start_ns
    )[-MOST_WRITES:]
    kind = etcd_state.client_box(holder).title if holder.endswith("/kube-apiserver") else ""
    return Bar(title=host_of(holder), kind=kind, stretches=stretches) if stretches else None


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    running = [member for member in etcd_state.members(run) if etcd_state.is_running(member)]
    held = _held(run, running[0].machine.store) if running else []
    for key in dict.fromkeys(each.key for each in held if not each.life.ended_ns):
        yield f"key:{key}", key


PICTURE = Picture(
    localized("etcd leases"),
    localized("This timeline shows the leases on keys and locks, including who renews them and when they expire."),
    _draw, _subjects,
)
