"""Whether Services can answer, which others they need, and what a failure has meant for them."""

from typing import Any, Literal

from orrery.records.actions import RepeatedStep
from orrery.records.base import DisplayText, Model, Words

# partly: some requests can fail. failing: its own Pods would answer, but all requests fail because of another Service.
ServiceState = Literal["up", "partly", "down", "failing"]


class NeedsRecord(Model):
    """The Services that some Pods call, or name in their variables, arguments or ConfigMaps."""
    type: Literal["needs"] = "needs"
    id: str
    namespace: str
    pods: str                   # "ReplicaSet/web-5d9" for all Pods of that owner, or a uid
    services: tuple[str, ...]   # "shop/cart"


class AvailabilityRecord(Model):
    """A Service that has a selector, or that Pods call."""
    type: Literal["availability"] = "availability"
    id: str                     # "availability/shop/cart"
    service: str                # "shop/cart"
    created_ns: int
    state: ServiceState
    because: str = ""           # the Service whose trouble this is, if it is another one
    is_starting: bool = False   # it has never been up
    working: int = 0            # endpoints that can answer, and that a client reaches
    endpoints: int = 0          # also those that are dead or not ready, but not those that have left
    needs: tuple[str, ...] = ()
    is_unreachable: bool = False  # it is down although a Pod of it works
    is_erring: bool = False     # nothing is in the way that Orrery knows of, but requests fail
    is_assumed: bool = False    # its trouble comes only through calls that are assumed from a name
    is_missing: bool = False    # Pods call it, but it does not exist
    answering: tuple[str, ...] = ()  # the uids of the first Pods that get its requests, and answer them
    silent: tuple[str, ...] = ()     # and of those that get requests in vain
    success: int | None = None  # the percentage of requests that can succeed; None: unknown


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
    is_erring: bool = False
    is_assumed: bool = False


class ProblemRecord(Model):
    """Services that do not work now for the same cause; or a node, or the Pods of one workload."""
    type: Literal["problem"] = "problem"
    id: str                     # "problem/shop/cart"
    about: Literal["service", "node", "workload"] = "service"
    address: str                # of the object to look at
    title: Words                # "The shop application is down."
    text: Words                 # the same with its causes, and why it cannot heal
    downtime: str = ""          # the record that has its story
    is_outage: bool = False     # all requests fail, and not only some
    needs_edit: bool = False    # an object causes it, so repairing the faults does not end it


class Improvement(Model):
    """One change of a workload with which the same faults should do less harm."""
    label: DisplayText          # "Try again with two replicas"
    resource: str
    namespace: str
    name: str
    spec: dict[str, Any]        # a JSON merge patch for its spec
    from_ns: int = 0            # when the first of the faults came
    steps: tuple[RepeatedStep, ...] = ()


class ConsequenceRecord(Model):
    """What the latest crash or outage means for the applications, in one or two sentences."""
    type: Literal["consequence"] = "consequence"
    id: str = "consequence"
    began_ns: int
    hosts: tuple[str, ...]      # that have crashed
    text: Words
    tone: Literal["ok", "wait", "bad"]
    improvement: Improvement | None = None
