"""Lengths, names and durations in the sentences of stories."""

import re
from collections.abc import Iterable

from orrery.kernel import SECOND, LocalizedText, in_korean, localized
from orrery.machinery.objects import Object, name_of, uid_of
from orrery.run.diagnosis.causes.sentences import listed
from orrery.run.words.durations import MINUTES, SECONDS
from orrery.run.words.names import capitalized, cut, pod_name

# In characters. A sentence with short names has about 110.
LONGEST_SENTENCE, LONGEST_KOREAN, LONGEST_BACKGROUND = 140, 110, 260
LONGEST_NAME, LONGEST_TITLE = 24, 25
_PARTICLES = re.compile(r"\((\w+)/\w+\)")  # the page shows one of the two


def fits(text: str) -> bool:
    return len(text) <= LONGEST_SENTENCE and len(_PARTICLES.sub(r"\1", in_korean(text))) <= LONGEST_KOREAN


def fitting(*texts: str) -> str:
    """Returns the first text that is short enough for a step, or else the last."""
    return next((text for text in texts if text and fits(text)), texts[-1])


def joined(first: str, second: str) -> str:
    return localized("{first} {second}", first=first, second=second)


def both(first: str, second: str) -> str:
    """Joins two sentences, or leaves out the second if they are too long together. Either may be empty."""
    if not first or not second:
        return first or second
    return fitting(joined(first, second), first)


def as_sentence(clause: str) -> LocalizedText:
    """Returns a clause with a capital letter and a full stop."""
    english, korean = clause.removesuffix("."), in_korean(clause).removesuffix(".")
    return LocalizedText.of(f"{capitalized(english)}.", f"{korean}.")


def short(name: str) -> str:
    return cut(name, LONGEST_NAME)


def called(pod: Object) -> str:
    return short(pod_name(name_of(pod)))


def names(all_names: Iterable[str]) -> str:
    return listed([short(each) for each in dict.fromkeys(all_names)])


def image_name(image: str) -> str:
    return cut(image.rpartition("/")[2], 30)


def pod_addresses(pods: Iterable[Object]) -> list[str]:
    return [f"pod:{uid_of(pod)}" for pod in pods]


def duration(span_ns: int) -> str:
    minutes, seconds = divmod(max(1, span_ns // SECOND), 60)
    if not minutes:
        return SECONDS.filled({"count": seconds})
    if not seconds:
        return MINUTES.filled({"count": minutes})
    return localized("{minutes} min {seconds} s", minutes=minutes, seconds=seconds)
