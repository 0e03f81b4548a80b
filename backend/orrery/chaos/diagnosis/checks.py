"""The claims that must hold in one run."""

import re
from collections.abc import Iterator
from itertools import pairwise

from orrery.chaos.diagnosis.applications import NAMESPACE
from orrery.chaos.diagnosis.requests import EVERY_NS, WitnessedRequest
from orrery.chaos.diagnosis.world import Second, WitnessedRun
from orrery.chaos.outcome import BrokenInvariant
from orrery.kernel import SECOND
from orrery.records.availability import ConsequenceRecord, DowntimeRecord
from orrery.records.machines import OutageRecord
from orrery.records.stories import WaitRecord
from orrery.records.workloads import NodeRecord, PodRecord
from orrery.run.diagnosis.services.downtime import NO_BREAK_NS

ALLOWED_NS = 3 * SECOND  # around each change of state, requests are not judged
LATE_NS = 8 * SECOND  # by so much an event may follow the end of its countdown
ENOUGH = 80  # requests, of which one has to fail if some can
_WAS_DOWN = re.compile(r"(?:was|were) down for ([\d.]+) (s|minutes)")


def broken_in(world: WitnessedRun) -> list[BrokenInvariant]:
    run = world.run
    errors = [f"{name}: {error!r}" for name, error in run.kernel.faults.bugs]
    errors += [f"the display of {mark.subject} failed" for mark in run.store.marks if mark.kind == "display-error"]
    found = [BrokenInvariant("NoCrash", text) for text in errors]
    for service in world.application.services:
        found += _states(world, service)
    return [*found, *_closing_lines(world), *_countdowns(world), *world.reasons.broken.values(), *world.endings.broken]


def _requests(world: WitnessedRun, service: str) -> list[WitnessedRequest]:
    return [each for each in world.witness.requests if each.service == service] if world.witness else []


def _at(world: WitnessedRun, time_ns: int) -> str:
    return f"{(time_ns - world.begun_ns - SECOND) / SECOND:.1f} s"


def _states(world: WitnessedRun, service: str) -> Iterator[BrokenInvariant]:
    downtimes, end_ns, record = world.downtimes(service), world.run.kernel.now_ns, f"availability/{NAMESPACE}/{service}"
    changes = [time_ns for each in downtimes for time_ns in (each.from_ns, each.until_ns or end_ns + ALLOWED_NS + 1)]
    changes += [each.time_ns for each in world.seconds if record not in each.records]  # the Service does not exist
    during: dict[DowntimeRecord | None, list[WitnessedRequest]] = {}
    for request in _requests(world, service):
        if not any(request.sent_ns - ALLOWED_NS <= each <= request.ended_ns + ALLOWED_NS for each in changes):
            begun = (each for each in downtimes if each.from_ns <= request.sent_ns)
            state = next((each for each in begun if each.until_ns is None or request.sent_ns < each.until_ns), None)
            during.setdefault(state, []).append(request)
    for state, requests in during.items():
        failed = [each for each in requests if each.problem]
        answered = [each for each in requests if not each.problem]
        if state is None and failed:
            when = f"at {_at(world, failed[0].sent_ns)} {failed[0].pod} got {failed[0].problem}"
            yield BrokenInvariant("UpSucceeds", f"{service} was reported as up, but {when}")
        elif state is not None and state.state != "partly" and answered:
            when = f"at {_at(world, answered[0].sent_ns)} {answered[0].pod} got a response"
            yield BrokenInvariant("DownFails", f"{service} was reported as {state.state}, but {when}")
        elif (
            state is not None
            and state.state == "partly"
            and not state.because
            and len(requests) >= ENOUGH
            and not failed
        ):
            when = f"from {_at(world, state.from_ns)} on, but all {len(requests)} requests succeeded"
            yield BrokenInvariant("PartlyFails", f"{service} was reported as partly down {when}")


def _closing_lines(world: WitnessedRun) -> Iterator[BrokenInvariant]:
    """"Was down for ..." is said only of Services that are not down now, some Service gave no answer for that long,
    and the lanes have an outage of that length."""
    for second in world.seconds:
        line = second.records.get("consequence")
        if not isinstance(line, ConsequenceRecord) or (said := _WAS_DOWN.search(line.text.en)) is None:
            continue
        downtimes = (each for each in second.records.values() if isinstance(each, DowntimeRecord))
        lasting = [
            each for each in downtimes if each.until_ns is None and each.state != "partly" and not each.is_starting
        ]
        meant = _services_meant(world, line.text.en[: said.start()])
        if any(each.service in meant and second.time_ns - each.from_ns > ALLOWED_NS for each in lasting):
            yield BrokenInvariant(
                "EndedOutage", f"at {_at(world, second.time_ns)} a Service is down, but: {line.text.en}"
            )
            return
        least_ns = int(float(said[1]) * SECOND) if said[2] == "s" else (int(said[1]) * 60 - 30) * SECOND
        if least_ns > (seen_ns := _longest_silence_ns(world, second.time_ns)) + 2 * ALLOWED_NS + EVERY_NS:
            yield BrokenInvariant(
                "Duration", f"requests failed for at most {seen_ns / SECOND:.0f} s, but: {line.text.en}"
            )
            return
        most_ns = least_ns + (SECOND if said[2] == "s" else 60 * SECOND)
        if not any(least_ns - ALLOWED_NS <= each <= most_ns + ALLOWED_NS for each in _outages_ns(world, second)):
            yield BrokenInvariant("Duration", f"no outage in the lanes has that length: {line.text.en}")
            return


def _all_services(world: WitnessedRun) -> list[str]:
    """Those of the application, and those that a click has added and that have had an outage."""
    downtimes = world.run.projections.availability.downtimes.values()
    added = (each.service.partition("/")[2] for each in downtimes if each.service.startswith(f"{NAMESPACE}/"))
    return [*dict.fromkeys((*world.application.services, *added))]


def _services_meant(world: WitnessedRun, subject: str) -> list[str]:
    """All of them, unless the subject of a sentence names each of its Services."""
    words = () if "more Services" in subject else re.findall(r"[\w-]+", subject)
    named = [each for each in _all_services(world) if each in words]
    return [f"{NAMESPACE}/{each}" for each in named or world.application.services]


def _outages_ns(world: WitnessedRun, second: Second) -> Iterator[int]:
    """The lengths of each Service's outages that have ended. `_states` compares their times with the requests."""
    for service in _all_services(world):
        outages = (each for each in world.downtimes(service) if each.state != "partly" and not each.is_starting)
        ended = [(each.from_ns, each.until_ns) for each in outages if each.until_ns and each.until_ns <= second.time_ns]
        yield from _joined_ns(ended, NO_BREAK_NS)


def _longest_silence_ns(world: WitnessedRun, until_ns: int) -> int:
    """The longest period up to an instant in which at every time some Service has answered nobody."""
    gaps = []
    for service in world.application.services:
        answers = sorted(each.sent_ns for each in _requests(world, service) if not each.problem)
        times = (world.begun_ns, *(each for each in answers if each < until_ns), until_ns)
        gaps += [gap for gap in pairwise(times) if gap[1] - gap[0] > EVERY_NS + SECOND // 2]
    return max(_joined_ns(gaps, 0), default=0)


def _joined_ns(periods: list[tuple[int, int]], gap_ns: int) -> list[int]:
    """The lengths of periods, after joining those that are at most `gap_ns` apart."""
    joined: list[tuple[int, int]] = []
    for begin_ns, end_ns in sorted(periods):
        from_ns, until_ns = joined.pop() if joined and begin_ns <= joined[-1][1] + gap_ns else (begin_ns, end_ns)
        joined.append((from_ns, max(until_ns, end_ns)))
    return [until_ns - from_ns for from_ns, until_ns in joined]


def _countdowns(world: WitnessedRun) -> Iterator[BrokenInvariant]:
    for at, second in enumerate(world.seconds):
        after = world.seconds[at + 1 : at + 1 + LATE_NS // SECOND]
        for wait in (
            each for each in second.records.values() if isinstance(each, WaitRecord) and each.kind != "restart"
        ):
            if second.time_ns > wait.due_ns + LATE_NS:
                yield BrokenInvariant(
                    "Countdown", f"{wait.kind} of {wait.address} was due at {_at(world, wait.due_ns)}"
                )
                return
            is_withdrawn = len(after) * SECOND == LATE_NS and all(wait.id not in each.records for each in after)
            if (
                is_withdrawn
                and not any(_ends(wait, each) for each in after)
                and not _reports_again(wait, second, after[-1])
            ):
                when = f"was withdrawn at {_at(world, after[0].time_ns)} without a reason"
                yield BrokenInvariant("Countdown", f"{wait.kind} of {wait.address} {when}")
                return


def _ends(wait: WaitRecord, second: Second) -> bool:
    """Whether its event has come, or the page says why it will not."""
    if any(isinstance(each, OutageRecord) for each in second.records.values()):
        return True
    record = second.records.get(wait.address.replace("host:", "node/").replace("pod:", "pod/"))
    if wait.kind == "collection":
        nodes = (each.node for each in second.records.values() if isinstance(each, PodRecord))
        return record is not None or wait.address.removeprefix("host:") not in nodes
    if isinstance(record, NodeRecord):
        return record.ready != "True"
    if not isinstance(record, PodRecord):
        return True
    return record.terminating or record.phase in ("Succeeded", "Failed") or f"node/{record.node}" not in second.records


def _reports_again(wait: WaitRecord, before: Second, after: Second) -> bool:
    """Whether the node has renewed its Lease since."""
    pod = after.records.get(wait.address.replace("pod:", "pod/"))
    name = pod.node if isinstance(pod, PodRecord) else wait.address.removeprefix("host:")
    return after.heartbeats_ns.get(name or "", 0) > before.time_ns - 2 * LATE_NS
