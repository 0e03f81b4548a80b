"""Boxes and words for certificates and their authorities, so that they look the same in all pictures."""

from collections.abc import Sequence

from orrery.cluster.pki import ETCD_CA, FRONT_PROXY_CA, KUBERNETES_CA
from orrery.kernel import SECOND, localized
from orrery.records.figures import Box, Line, Tone
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.things import shortened

_TONES: dict[str, Tone] = {KUBERNETES_CA: "blue", ETCD_CA: "teal", FRONT_PROXY_CA: "violet"}


def authority_tone(name: str) -> Tone:
    return _TONES.get(name, "orange")


def authority_box(name: str) -> Box:
    return Box(
        id=f"authority:{name}", kind=localized("Authority"), title=shortened(name, 28), symbol="shield",
        tone=authority_tone(name),
    )


def subject_lines(name: str, groups: Sequence[str]) -> tuple[Line, ...]:
    """The names in a certificate."""
    texts = [*([f"CN={name}"] if name else []), *(f"O={group}" for group in groups[:2])]
    return tuple(Line(text=shortened(text, 25), mono=True) for text in texts)


def duration(time_ns: int) -> str:
    """Rounded, in one unit."""
    seconds = round(time_ns / SECOND)
    if seconds < 100:
        return shared_words.SECONDS.filled({"count": seconds})
    if seconds < 100 * 60:
        return shared_words.MINUTES.filled({"count": round(seconds / 60)})
    if seconds < 48 * 3600:
        return localized("{count} h", count=round(seconds / 3600))
    return localized("{count} days", count=round(seconds / 86_400))


def time_left(run_ns: int, end_ns: int) -> Line:
    """How long a certificate is still valid."""
    if end_ns < run_ns:
        return Line(text=shared_words.EXPIRED, tone="bad")
    return Line(text=localized("{time} left", time=duration(end_ns - run_ns)), tone="ok")
