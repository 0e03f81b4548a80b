"""Sums up some downtimes in a sentence."""

from collections import Counter
from collections.abc import Collection, Sequence
from typing import Literal, NamedTuple

from orrery.kernel import localized
from orrery.run.diagnosis.causes.cause import FAULTS, FIELDS, OutageCause, distinct
from orrery.run.diagnosis.causes.sentences import MOST_NAMES, listed, span_text, with_causes
from orrery.run.diagnosis.services.downtime import BRIEF_NS, Downtime, unbroken_periods

LEAST_ERRORS = 3  # failed requests without a known cause that are worth a sentence
# By whether it still lasts, and whether its subject is plural.
_OUTAGE = {
    (True, False): localized("{subject} is down"),
    (True, True): localized("{subject} are down"),
    (False, False): localized("{subject} was down for {time}"),
    (False, True): localized("{subject} were down for {time}"),
}
_FAILED = (
    localized("{count} request to {name} has failed"),
    localized("{count} requests to {name} have failed"),
)
_ASSUMED = localized("This assumes that a Pod depends on every Service it refers to.")
_UNKNOWN = localized("Orrery does not know why.")


class Harm(NamedTuple):
    """`title`: what has happened, without a full stop. `texts`: the same with its causes. `downtimes`: those of its
    time, the one of the Service that is at fault first. `span_ns`: None while it lasts."""

    title: str
    texts: tuple[str, ...]
    tone: Literal["ok", "wait", "bad"]
    downtimes: tuple[Downtime, ...]
    causes: tuple[OutageCause, ...]
    span_ns: int | None
    subject: str = ""  # of the title of an outage

    @property
    def is_outage(self) -> bool:
        return self.downtimes[0].state != "partly"


def matters(downtime: Downtime, now_ns: int) -> bool:
    """False for the moment that the nodes need to follow a change, and for a stray failed request."""
    if downtime.is_erring:
        return downtime.failed >= LEAST_ERRORS
    causes = downtime.all_causes
    if any(each.kind in FAULTS + FIELDS for each in causes) or (
        downtime.state != "partly" and (downtime.had_no_pod or downtime.failed)
    ):
        return True
    return (now_ns if downtime.until_ns is None else downtime.until_ns) - downtime.from_ns >= BRIEF_NS


def harm_of(downtimes: Sequence[Downtime], services: Collection[str]) -> Harm | None:
    """It tells of the outage that still lasts, or else of the longest; without one, of failed requests.
    `services`: all that are judged."""
    outages = [each for each in downtimes if each.state != "partly"]
    if not outages:
        return _partial(downtimes, services) if downtimes else None
    worst = _worst(outages)
    told, span_ns = worst.told, worst.span_ns
    hit, namespace = dict.fromkeys(each.service for each in told), told[0].service.partition("/")[0]
    neighbours = {key for key in services if key.startswith(f"{namespace}/")}
    is_whole = len(hit) > 1 and namespace != "default" and hit.keys() == neighbours
    whole = localized("The {name} application", name=namespace)
    subject = whole if is_whole else _names(worst.named, services)
    form = _OUTAGE[span_ns is None, len(worst.named) > 1 and not is_whole]
    harm = _harm(form.filled({"subject": subject, "time": span_text(span_ns or 0)}), told, span_ns)
    if span_ns is not None and (left := [each for each in downtimes if each.until_ns is None]):
        still = localized("Some requests to {names} may still fail", names=_roots(left, services))
        harm = harm._replace(texts=(*harm.texts, with_causes(still, ())))
    return harm._replace(tone="bad" if span_ns is None else "wait", downtimes=(*worst.period,), subject=subject)


def _partial(downtimes: Sequence[Downtime], services: Collection[str]) -> Harm:
    period, told, _, span_ns = _worst(downtimes)
    if span_ns is None:
        title = localized("Some requests to {names} may fail", names=_roots(told, services))
    else:
        title = localized(
            "Some requests to {names} may have failed over a period of {time}",
            time=span_text(span_ns), names=_roots(told, services),
        )
    is_erring, failed = all(each.is_erring for each in told), Counter[str]()
    for each in period:
        failed[each.service] += each.failed
    ((name, count),) = failed.most_common(1)
    observed = _FAILED[count != 1].filled({"count": count, "name": _names([name], services)})
    harm = _harm(observed if is_erring else title, told, span_ns)
    has_count = count > 0 and span_ns is not None and not is_erring
    return harm._replace(texts=(*harm.texts, with_causes(observed, ()))) if has_count else harm


def _harm(title: str, told: list[Downtime], span_ns: int | None) -> Harm:
    causes = distinct(cause for each in told for cause in (each.causes if span_ns is None else each.all_causes))
    notes = [_ASSUMED] if any(each.is_unconfirmed for each in told) else [] if causes else [_UNKNOWN]
    text = with_causes(title, causes, is_over=span_ns is not None)
    return Harm(title, (text, *notes), "wait" if span_ns is None else "ok", tuple(told), causes, span_ns)


class _Worst(NamedTuple):
    """`period`: the downtimes of one time without a break. `told`: those of the `named` Services, which were in trouble
    for `span_ns`, and of the Services that are to blame for that."""

    period: list[Downtime]
    told: list[Downtime]
    named: list[str]
    span_ns: int | None


def _worst(downtimes: Sequence[Downtime]) -> _Worst:
    """The trouble that lasts; or else the longest that one Service has had without a break."""
    if lasting := _ordered([each for each in downtimes if each.until_ns is None]):
        return _Worst(lasting, lasting, [each.service for each in lasting], None)
    by_service: dict[str, list[Downtime]] = {}
    for each in downtimes:
        by_service.setdefault(each.service, []).append(each)
    periods = [one for own in by_service.values() for one in unbroken_periods(own)]
    from_ns, until_ns, _ = max(periods, key=lambda each: each.until_ns - each.from_ns)
    alike = (each for each in periods if abs(each.from_ns - from_ns) + abs(each.until_ns - until_ns) <= BRIEF_NS)
    longest = _ordered([one for each in alike for one in each.downtimes])
    period = next(each.downtimes for each in unbroken_periods(downtimes) if each.until_ns >= until_ns)
    named = dict.fromkeys(each.service for each in longest)
    blamed = {each.because for each in longest} - named.keys()
    roots = (each for each in period if each.service in blamed and each.from_ns < until_ns)
    return _Worst(_ordered(period), _ordered([*longest, *roots]), [*named], until_ns - from_ns)


def _ordered(downtimes: list[Downtime]) -> list[Downtime]:
    """The Service that is at fault comes first. A downtime without a known cause is not told beside others, whose
    causes would seem to be its own."""
    told = [each for each in downtimes if each.all_causes] or downtimes
    blamed = Counter(each.because for each in told)
    return sorted(told, key=lambda each: (bool(each.because), -blamed[each.service]))


def _roots(downtimes: Sequence[Downtime], services: Collection[str]) -> str:
    """The Services whose own trouble it is; if that is DNS, all of them."""
    own = [each.service for each in downtimes if not each.because]
    return _names([*dict.fromkeys(own or (each.service for each in downtimes))], services)


def _names(keys: Sequence[str], services: Collection[str]) -> str:
    """With their namespaces, if these differ or another namespace has a Service of the same name."""
    names = [key.partition("/")[2] for key in keys]
    if len({key.partition("/")[0] for key in services if key.partition("/")[2] in names}) > 1:
        names = [*keys]
    if len(names) > MOST_NAMES:
        return localized("{name} and {count} more Services", name=names[0], count=len(names) - 1)
    return listed(names)
