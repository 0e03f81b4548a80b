"""Sums up the downtimes of one crash or outage in a sentence."""

from collections.abc import Mapping, Sequence
from typing import Literal, NamedTuple

from orrery.kernel import localized
from orrery.records.availability import Improvement
from orrery.run.projections.availability import Availability, Downtime
from orrery.run.projections.downtime_reasons import DowntimeReason, span_text

MOST_NAMES = 3
# By whether it still lasts, and whether its subject is plural.
_OUTAGE = {
    (True, False): localized(
        "{subject} is down, because {reason}.", "{reason} 때문에 {subject}(이/가) 중단되었습니다."
    ),
    (True, True): localized(
        "{subject} are down, because {reason}.", "{reason} 때문에 {subject}(이/가) 중단되었습니다."
    ),
    (False, False): localized(
        "{subject} was down for {time}, because {reason}.",
        "{reason} 때문에 {subject}(이/가) {time} 동안 중단되었습니다.",
    ),
    (False, True): localized(
        "{subject} were down for {time}, because {reason}.",
        "{reason} 때문에 {subject}(이/가) {time} 동안 중단되었습니다.",
    ),
}


class Harm(NamedTuple):
    """`is_outage`: a Service was down, and not only partly."""

    text: str
    tone: Literal["ok", "wait", "bad"]
    is_outage: bool = False
    improvement: Improvement | None = None


def harm_of(
    downtimes: Sequence[Downtime], availability: Availability, reasons: Mapping[int, DowntimeReason]
) -> Harm | None:
    """It tells of the outage that still lasts, or else of the longest. None: there was no downtime."""
    outages = [each for each in downtimes if each.state != "partly"]
    lasting = [each for each in outages if each.until_ns is None]
    if not outages:
        return _partial(downtimes) if downtimes else None
    worst = max(lasting or outages, key=lambda each: (each.state == "down", _length_ns(each)))
    root = worst.because or worst.service
    reason = reasons.get(worst.number) or DowntimeReason(localized(
        "the Service {name} does not answer", "{name} 서비스가 응답하지 않기", name=root.partition("/")[2]
    ))
    hit = dict.fromkeys(each.service for each in lasting or outages if root in (each.service, each.because))
    namespace = worst.service.partition("/")[0]
    is_whole = len(hit) > 1 and namespace != "default" and hit.keys() >= {*availability.services_in(namespace)}
    subject = localized("The {name} application", "{name} 애플리케이션", name=namespace) if is_whole else _names(hit)
    form = _OUTAGE[bool(lasting), len(hit) > 1 and not is_whole]
    text = form.filled({"subject": subject, "reason": reason.text, "time": span_text(_length_ns(worst))})
    return Harm(text, "bad" if lasting else "wait", True, reason.improvement)


def _partial(downtimes: Sequence[Downtime]) -> Harm:
    lasting = [each for each in downtimes if each.until_ns is None]
    names = _names(dict.fromkeys(each.because or each.service for each in lasting or downtimes))
    if lasting:
        return Harm(localized(
            "No Service went down, but some requests to {names} go to dead Pods.",
            "중단된 서비스는 없지만 {names}(으로/로) 가는 요청 일부가 멈춘 Pod로 전달됩니다.", names=names,
        ), "wait")
    span_ns = max(each.until_ns or 0 for each in downtimes) - min(each.from_ns for each in downtimes)
    return Harm(localized(
        "No Service went down. For {time}, some requests to {names} went to dead Pods.",
        "중단된 서비스는 없었습니다. {time} 동안 {names}(으로/로) 가는 요청 일부가 멈춘 Pod로 전달되었습니다.",
        time=span_text(span_ns), names=names,
    ), "ok")


def _length_ns(downtime: Downtime) -> int:
    """Of those that last, the oldest is the longest."""
    return (downtime.until_ns or 0) - downtime.from_ns


def _names(services: Mapping[str, None]) -> str:
    *first, last = [key.partition("/")[2] for key in services]
    if len(services) > MOST_NAMES:
        return localized(
            "{name} and {count} more Services", "{name} 외 서비스 {count}개", name=first[0], count=len(first)
        )
    return localized("{first} and {last}", "{first} 및 {last}", first=first, last=last) if first else last
