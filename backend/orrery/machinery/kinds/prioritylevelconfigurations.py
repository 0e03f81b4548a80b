"""PriorityLevelConfigurations: how many requests of a level the API server handles at a time."""

from __future__ import annotations

from math import log2

from orrery.machinery.objects import Document, Object, annotations_of, dig, drop, name_of
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, NONE, Cells, Column, age
from orrery.machinery.serving.flow_control import EXEMPT, PRIORITY_LEVELS, fixed_spec
from orrery.machinery.validation import statuses
from orrery.machinery.validation.causes import forbidden, invalid, required
from orrery.machinery.validation.pod_fields import choice
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import set_defaults
from orrery.machinery.writing.strategy import ALL_METADATA, Strategy

_MAX_QUEUES = 10_000_000
_HASH_BITS = 60
_OF_V1BETA3 = "flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares"


def _fill_defaults(level: Document) -> None:
    spec = level.get("spec") or {}
    if spec.get("exempt") is not None:
        set_defaults(spec["exempt"], nominalConcurrencyShares=0, lendablePercent=0)
    limited = spec.get("limited")
    if limited is None:
        return
    set_defaults(limited, nominalConcurrencyShares=30, lendablePercent=0)
    queuing = dig(limited, "limitResponse", "queuing")
    if queuing is not None:
        set_defaults(queuing, queues=64, handSize=8, queueLengthLimit=50)


def _validate(obj: Object) -> list[StatusCause]:
    spec, name = obj.get("spec") or {}, name_of(obj)
    kind, causes = spec.get("type", ""), list[StatusCause]()
    if _OF_V1BETA3 in annotations_of(obj):
        causes.append(forbidden("metadata.annotations", f"annotation '{_OF_V1BETA3}' is forbidden"))
    if (name == EXEMPT) != (kind == "Exempt"):
        causes.append(invalid("spec.type", kind, "must be 'Exempt' if and only if `name` is 'exempt'"))
    if kind == "Exempt":
        if spec.get("limited") is not None:
            causes.append(forbidden("spec.limited", "must be nil if the type is not Limited"))
        causes += _shares(spec.get("exempt") or {}, "spec.exempt") + _lendable(spec.get("exempt") or {}, "spec.exempt")
    elif kind == "Limited":
        if spec.get("exempt") is not None:
            causes.append(forbidden("spec.exempt", "must be nil if the type is Limited"))
        if spec.get("limited") is None:
            causes.append(required("spec.limited", "must not be empty when type is Limited"))
        else:
            causes += _limited(spec["limited"], "spec.limited")
    else:
        causes += choice(kind, ("Exempt", "Limited"), "spec.type")
    fixed = fixed_spec(PRIORITY_LEVELS, name)
    free = "exempt" if name == EXEMPT else ""
    if fixed is not None and drop(spec, free) != drop(fixed, free):
        what = " except the 'spec.exempt' field" if free else ""
        causes.append(invalid("spec", spec, f"spec of '{name}'{what} must equal the fixed value"))
    return causes


def _shares(given: Object, path: str) -> list[StatusCause]:
    shares = given.get("nominalConcurrencyShares", 0)
    return [] if shares >= 0 else [
        invalid(f"{path}.nominalConcurrencyShares", shares, "must be a non-negative integer")
    ]


def _lendable(given: Object, path: str) -> list[StatusCause]:
    percent = given.get("lendablePercent", 0)
    if 0 <= percent <= 100:
        return []
    return [invalid(f"{path}.lendablePercent", percent, "must be between 0 and 100, inclusive")]


def _limited(limited: Object, path: str) -> list[StatusCause]:
    causes = _shares(limited, path) + _response(limited.get("limitResponse") or {}, f"{path}.limitResponse")
    causes += _lendable(limited, path)
    borrowed = limited.get("borrowingLimitPercent")
    if borrowed is not None and borrowed < 0:
        detail = "if specified, must be a non-negative integer"
        causes.append(invalid(f"{path}.borrowingLimitPercent", borrowed, detail))
    return causes


def _response(response: Object, path: str) -> list[StatusCause]:
    """What happens to requests that have to wait."""
    kind, queuing = response.get("type", ""), response.get("queuing")
    if kind not in ("Queue", "Reject"):
        return choice(kind, ("Queue", "Reject"), f"{path}.type")
    if kind == "Reject":
        why = "must be nil if limited.limitResponse.type is not Limited"
        return [] if queuing is None else [forbidden(f"{path}.queuing", why)]
    if queuing is None:
        return [required(f"{path}.queuing", "must not be empty if limited.limitResponse.type is Limited")]
    return _queuing(queuing, f"{path}.queuing")


def _queuing(queuing: Object, path: str) -> list[StatusCause]:
    causes = [
        invalid(f"{path}.{field}", queuing.get(field, 0), "must be positive")
        for field in ("queueLengthLimit", "queues", "handSize") if queuing.get(field, 0) <= 0
    ]
    queues, hand = queuing.get("queues", 0), queuing.get("handSize", 0)
    if queues > _MAX_QUEUES:
        causes.append(invalid(f"{path}.queues", queues, f"must not be greater than {_MAX_QUEUES}"))
    if hand > max(queues, 0):
        causes.append(invalid(f"{path}.handSize", hand, f"should not be greater than queues ({queues})"))
    elif hand > 0 and hand * log2(queues) > _HASH_BITS:
        detail = (
            f"required entropy bits of deckSize {queues} and handSize {hand} should not be greater than {_HASH_BITS}"
        )
        causes.append(invalid(f"{path}.handSize", hand, detail))
    return causes


def _cells(level: Object, now_s: int) -> Cells:
    limited = dig(level, "spec", "limited", default={})
    queuing = dig(limited, "limitResponse", "queuing", default={})
    queues = [queuing.get(field, NONE) for field in ("queues", "handSize", "queueLengthLimit")]
    shares = limited.get("nominalConcurrencyShares", NONE)
    return [name_of(level), dig(level, "spec", "type", default=""), shares, *queues, age(level, now_s)]


_COLUMNS = (
    NAME,
    Column("Type", "Whether the number of requests at a time is limited."),
    Column("NominalConcurrencyShares", "The level's share of all requests that are handled at a time."),
    Column("Queues", "The number of queues."),
    Column("HandSize", "How many queues one flow may use."),
    Column("QueueLengthLimit", "How many requests may wait in a queue."),
    AGE,
)


class PriorityLevelStrategy(Strategy):
    """A change of the spec raises the generation."""

    generation_of = ("spec",)
    kept_by_status = ALL_METADATA


PRIORITYLEVELCONFIGURATIONS = Resource(
    group="flowcontrol.apiserver.k8s.io",
    version="v1",
    plural="prioritylevelconfigurations",
    singular="prioritylevelconfiguration",
    kind="PriorityLevelConfiguration",
    namespaced=False,
    subresources=(status_of("PriorityLevelConfiguration"),),
    defaults=_fill_defaults,
    validate=_validate,
    validate_status=statuses.own_conditions,
    columns=_COLUMNS,
    cells=_cells,
    strategy=PriorityLevelStrategy,
)
