"""Sentences that name causes."""

from collections.abc import Sequence

from orrery.kernel import SECOND, localized
from orrery.run.diagnosis.causes.cause import Effect, OutageCause
from orrery.run.diagnosis.causes.texts import EFFECTS, FACTS, OF_SEVERAL, ONLY_DELETED
from orrery.run.facts.reach.callers import DNS

MOST_NAMES = 3
MOST_CAUSES = 3
# Causes with these effects can share a clause, which then has the more general effect.
_GENERAL: dict[Effect, Effect] = {"pinned": "some", "only": "some", "all": "some", "named": "some", "old-pod": "stale"}


def span_text(span_ns: int) -> str:
    seconds = span_ns / SECOND
    if seconds >= 100:
        return localized("{count} minutes", count=round(seconds / 60))
    return localized("{count:g} s", count=int(seconds) if seconds >= 1 else max(0.01, round(seconds, 2)))


def listed(names: Sequence[str]) -> str:
    *first, last = names
    if len(names) > MOST_NAMES:
        return localized("{first} and {count} more", first=first[:2], count=len(names) - 2)
    return localized("{first} and {last}", first=first, last=last) if first else last


def clauses(causes: Sequence[OutageCause], *, is_over: bool = False) -> list[str]:
    """Causes that differ only in their subject share a clause."""
    groups: dict[tuple[object, ...], list[OutageCause]] = {}
    for each in causes:
        alike = (each.kind, each.detail, each.service, _GENERAL.get(each.effect, each.effect), each.is_past or is_over)
        groups.setdefault(alike if each.kind in OF_SEVERAL else (*alike, each.subject), []).append(each)
    is_mixed = len({each.service.partition("/")[0] for each in causes if each.service not in ("", DNS)}) > 1
    return [_clause(group, is_over or group[0].is_past, is_mixed) for group in groups.values()]


def joined(parts: Sequence[str]) -> str:
    return localized("{first}; {rest}", first=parts[0], rest=joined(parts[1:])) if parts[1:] else parts[0]


def with_causes(statement: str, causes: Sequence[OutageCause], *, is_over: bool = False) -> str:
    """A whole sentence. `statement`: what has happened, without a full stop."""
    found = clauses(causes, is_over=is_over)
    if not found:
        return localized("{statement}.", statement=statement)
    if len(found) == 1:
        return localized("{statement}: {cause}.", statement=statement, cause=found[0])
    return localized(
        "{statement}, for {count} reasons: {causes}{more}.",
        statement=statement,
        count=len(found),
        causes=joined(found[:MOST_CAUSES]),
        more="; …" * (len(found) > MOST_CAUSES),
    )


def _clause(group: list[OutageCause], is_over: bool, with_namespace: bool) -> str:
    cause, tense = group[0], -1 if is_over or group[0].kind == "host-removed" else 0
    name = cause.service if with_namespace else cause.service.partition("/")[2]
    name = "CoreDNS" if cause.service == DNS and cause.kind != "no-service" else name
    subjects = sorted(_subject(each, with_namespace) for each in group)
    parts = {"subject": listed(subjects), "detail": cause.detail, "name": name}
    if (cause.kind, cause.detail) == ("deleted", "only"):
        return ONLY_DELETED.filled(parts)
    fact = (OF_SEVERAL if len(group) > 1 else FACTS)[cause.kind][tense].filled(parts)
    is_general = len(group) > 1 and any(each.effect != "old-pod" for each in group)
    effect = _GENERAL.get(cause.effect, cause.effect) if is_general else cause.effect
    if not effect or cause.kind == "workers-off":
        return fact
    return EFFECTS[effect][tense].filled({"fact": fact, "name": name})


def _subject(cause: OutageCause, with_namespace: bool) -> str:
    if cause.kind in ("link-lossy", "link-slow"):
        return listed(cause.subject.split("|"))
    return (cause.subject if with_namespace else cause.subject.rpartition("/")[2]).replace("|", " – ")
