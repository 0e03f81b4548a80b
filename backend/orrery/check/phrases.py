"""Short phrases that many sentences of a report share."""

from collections.abc import Sequence

from orrery.kernel import MINUTE, SECOND, localized
from orrery.run.trials.failures import FailureKind, TrialFailure
from orrery.run.words.durations import MINUTES, SECONDS

NAMED = 5  # of a long list
KIND_TITLES: dict[FailureKind, str] = {
    "lose-node": localized("lose a node"), "lose-zone": localized("lose a zone"),
    "drain": localized("drain a node"), "upgrade": localized("upgrade"),
    "rollout": localized("rollout"),
}


def few(names: Sequence[str], most: int = NAMED) -> str:
    """Joins the first few names and counts the rest."""
    if len(names) <= most + 1:
        return ", ".join(names)
    return localized("{names} and {more} more", names=names[:most], more=len(names) - most)


def kind_and_name(key: str) -> str:
    """Turns "shop/Ingress/web" into "Ingress web"."""
    return key.partition("/")[2].replace("/", " ", 1)


def short_name(key: str) -> str:
    """Returns an object's name without its namespace and kind."""
    return key.rpartition("/")[2]


def duration_text(span_ns: int) -> str:
    """Rounds a duration to seconds or minutes."""
    if span_ns >= 100 * SECOND:
        return MINUTES.filled({"count": round(span_ns / MINUTE)})
    return SECONDS.filled({"count": max(1, round(span_ns / SECOND))})


def failure_text(failure: TrialFailure) -> str:
    """Describes a failure in a clause that can follow "when"."""
    if failure.kind == "lose-node":
        return localized("node {name} is lost", name=failure.name)
    if failure.kind == "lose-zone":
        return localized("zone {name} is lost", name=failure.name)
    if failure.kind == "drain":
        return localized("node {name} is drained", name=failure.name)
    if failure.kind == "rollout":
        return localized("{name} is rolled out", name=short_name(failure.name))
    if failure.is_beginning:
        return localized("an upgrade drains the nodes {names} one after another", names=few(failure.targets))
    if failure.is_in_place:
        return localized("the nodes are upgraded in place")
    return localized("the nodes are replaced in turn")
