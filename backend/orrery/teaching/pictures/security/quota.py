"""A ResourceQuota: what the Pods of a namespace use of it, and what did not fit."""

import re
from collections.abc import Iterator

from orrery.apiserver.events import RequestAuthorized
from orrery.kernel import SECOND, localized
from orrery.machinery import quantity
from orrery.machinery.objects import dig
from orrery.machinery.policies import quotas
from orrery.machinery.resources import DEPLOYMENTS, PODS, RESOURCEQUOTAS
from orrery.records.figures import Bar, Bars, Box, Figure, Graph, Line, Panel, Pin, Stretch
from orrery.run.facts.objects.stored import Stored
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import short_name, shortened

MOST_RESOURCES = 6
MOST_PODS = 6  # with their names
MOST_DEPLOYMENTS = 3
MOST_CHIPS = 20
_EXCEEDED = re.compile(r"exceeded quota: (.*?), requested: (.*?), used: .*, limited: (.*)")


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subject: "quota:NAMESPACE/NAME". Each bar is scaled to its limit."""
    known = {f"{each.namespace}/{each.name}": each for each in run.projections.objects.all_of(RESOURCEQUOTAS)}
    quota = known.get(asked.one("quota") or next(iter(known), ""))
    hard = dig(quota.document, "status", "hard") if quota else None
    if quota is None or not hard:
        raise NothingToDraw(localized("There is no such quota. Create one with 'kubectl create quota'."))
    rows = tuple(_bar(run, quota, name, asked.since_ns) for name in list(hard)[:MOST_RESOURCES])
    label = localized("limit {limit}", limit=", ".join(map(str, hard.values())))
    rules = [Pin(at=1, label=label if len(hard) == 1 else localized("limit"), tone="orange")]
    if len(hard) == 1:
        rules += _earlier_limit(run, quota, next(iter(hard)), asked.since_ns)
    high = max([1.1, *(stretch.end for row in rows for stretch in row.stretches)])
    bars = Panel(
        body=Bars(rows=rows, high=min(high, 3), rules=tuple(rules)),
        title=localized("Quota for namespace {name}", name=shortened(quota.namespace, 32)),
    )
    owners = [each for each in run.projections.objects.all_of(DEPLOYMENTS) if each.namespace == quota.namespace]
    if not owners:
        return figure(bars)
    return figure(bars, Graph(columns=tuple((_deployment(each),) for each in owners[:MOST_DEPLOYMENTS])))


def _earlier_limit(run: PictureRun, quota: Stored, name: str, since_ns: int) -> list[Pin]:
    """The limit at an instant, if it was raised since."""
    versions = run.projections.object_versions
    past = versions.past(RESOURCEQUOTAS, quota.namespace, quota.name)
    version = past.at(since_ns) if past else None
    before = dig(versions.document(past, version), "status", "hard", name) if past and version else None
    now = quantity.nano(quota.document["status"]["hard"][name])
    if before is None or quantity.nano(before) >= now:
        return []
    label = localized("was {limit}", limit=str(before))
    return [Pin(at=quantity.nano(before) / now, label=label, tone="unknown")]


def _bar(run: PictureRun, quota: Stored, name: str, since_ns: int) -> Bar:
    limit, used = quota.document["status"]["hard"][name], dig(quota.document, "status", "used", name) or "0"
    whole = quantity.nano(limit) or quantity.nano(1)
    end = quantity.nano(used) / whole
    stretches = _of_pods(run, quota, name, whole, quantity.nano(used))
    if end and not stretches:
        stretches = [Stretch(start=0, end=end, label=localized("used"), tone="blue")]
    if end < 1 and quantity.nano(limit):
        stretches.append(Stretch(start=end, end=1, label=localized("free"), hollow=True))
    if (wanted := _refused(run, quota, name, since_ns)) and quantity.nano(used) + wanted > quantity.nano(limit):
        start = max(end, 1)
        stretches.append(Stretch(
            start=start, end=start + wanted / whole, label=shared_words.REFUSED, tone="bad", hollow=True,
        ))
    return Bar(title=shortened(name, 32), stretches=tuple(stretches), result=Line(text=f"{used} / {limit}"))


def _of_pods(run: PictureRun, quota: Stored, name: str, whole: int, used: int) -> list[Stretch]:
    """A stretch for each Pod, if they are few and explain all that is used."""
    now_ns = run.kernel.epoch_s * SECOND + run.kernel.now_ns
    amounts = [
        (pod.name, amount) for pod in run.projections.objects.all_of(PODS)
        if pod.namespace == quota.namespace and quotas.matches(quota.document, PODS, pod.document)
        and (amount := quantity.nano(quotas.usage_of(PODS, pod.document, now_ns).get(name, "0")))
    ]
    if len(amounts) > MOST_PODS or sum(amount for _, amount in amounts) != used:
        return []
    stretches, start = [], 0
    for pod, amount in amounts:
        label = shortened(short_name(pod), 16)
        stretches.append(Stretch(start=start / whole, end=(start + amount) / whole, label=label, tone="blue"))
        start += amount
    return stretches


def _refused(run: PictureRun, quota: Stored, name: str, since_ns: int) -> int:
    """What the last refused request wanted of a resource, in billionths, unless the limit has changed since."""
    for event in reversed(run.projections.recent.of(RequestAuthorized, since_ns)):
        found = _EXCEEDED.search(event.stages[-1].reason) if event.stages else None
        if found and (event.namespace, found[1]) == (quota.namespace, quota.name):
            wanted, limits = (dict(re.findall(r"([^,=]+)=([^,]+)", text)) for text in (found[2], found[3]))
            if name in wanted and quantity.compare(limits[name], quota.document["status"]["hard"][name]) == 0:
                return quantity.nano(wanted[name])
    return 0


def _deployment(stored: Stored) -> Box:
    wanted, ready = dig(stored.document, "spec", "replicas") or 0, dig(stored.document, "status", "readyReplicas") or 0
    conditions = dig(stored.document, "status", "conditions") or ()
    refused = any(each["type"] == "ReplicaFailure" for each in conditions)
    existing = dig(stored.document, "status", "replicas") or 0
    chips = tuple(Line(text="Pod", tone="ok" if at < ready else "wait") for at in range(min(existing, MOST_CHIPS)))
    missing = localized("{count} never created", count=wanted - existing)
    return Box(
        id=stored.id, address=f"object:{stored.id}", kind="Deployment", title=shortened(stored.name, 24), chips=chips,
        state=localized("{ready} of {wanted} running", ready=ready, wanted=wanted),
        tone="ok" if ready >= wanted else "wait",
        lines=(Line(text=missing, tone="bad"),) if refused and wanted > existing else (),
    )


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for each in run.projections.objects.all_of(RESOURCEQUOTAS)[:50]:
        yield f"quota:{each.namespace}/{each.name}", shortened(f"{each.namespace}/{each.name}", 60)


PICTURE = Picture(
    localized("Quota"),
    localized("See how much of a ResourceQuota is in use, and what was rejected for exceeding it."),
    _draw, _subjects,
)
