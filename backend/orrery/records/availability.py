"""Whether Services can answer, which others they need, and what a failure has meant for them."""

from typing import Any, Literal

from orrery.records.base import DisplayText, Model, Words

# partly: some requests go to dead Pods. failing: its Pods work, but a Service that it needs is down.
ServiceState = Literal["up", "partly", "down", "failing"]


class NeedsRecord(Model):
    """The Services that some Pods call, or name in their variables, arguments or ConfigMaps."""
    type: Literal["needs"] = "needs"
    id: str
    namespace: str
    pods: str                   # "ReplicaSet/web-5d9" for all Pods of that owner, or a uid
    services: tuple[str, ...]   # "shop/cart"


class AvailabilityRecord(Model):
    """A Service with a selector."""
    type: Literal["availability"] = "availability"
    id: str                     # "availability/shop/cart"
    service: str                # "shop/cart"
    created_ns: int
    state: ServiceState
    because: str = ""           # the Service whose trouble this is, if it is another one
    is_starting: bool = False   # it has never been up
    working: int = 0            # endpoints that get requests and can answer
    endpoints: int = 0          # also those that are dead or not ready, but not those that have left
    needs: tuple[str, ...] = ()


class DowntimeRecord(Model):
    """A time in which a Service was not up. GET /api/story/why?subject=downtime:NUMBER tells its story."""
    type: Literal["downtime"] = "downtime"
    id: str                     # "downtime/7"
    service: str
    state: ServiceState
    because: str = ""
    is_starting: bool = False
    from_ns: int
    until_ns: int | None = None
    failed: int = 0             # requests
    is_erring: bool = False     # its endpoints work, but requests fail; `until_ns` is the latest of them


class Improvement(Model):
    """One change of a workload with which a crash might do less harm."""
    label: DisplayText          # "Try again with two replicas"
    resource: str
    namespace: str
    name: str
    spec: dict[str, Any]        # a JSON merge patch for its spec


class ConsequenceRecord(Model):
    """What the latest crash or outage means for the applications, in one or two sentences."""
    type: Literal["consequence"] = "consequence"
    id: str = "consequence"
    began_ns: int
    hosts: tuple[str, ...]      # that have crashed
    text: Words
    tone: Literal["ok", "wait", "bad"]
    improvement: Improvement | None = None
