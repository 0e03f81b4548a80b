"""What users deploy, and the requests between it."""

from typing import Literal

from orrery.records.base import DisplayText, Model

AppRole = Literal["owner", "custom", "pod", "service", "ingress", "policy", "claim", "namespace"]


class IngressRoute(Model):
    service: str                # its name, in the namespace of the Ingress
    rule: str                   # "shop.example.com/cart"


class AppRecord(Model):
    """An object that belongs to an application. Pods have a `PodRecord`, and this one only when they are gone."""
    type: Literal["app"] = "app"
    id: str                     # "app/default/Deployment/web"; "app/default/Pod/<uid>"
    address: str                # "object:object/deployments/default/web", "pod:<uid>"
    role: AppRole
    kind: str
    namespace: str
    name: str
    owner: str | None = None    # "Deployment/web"
    created_ns: int = 0
    gone_ns: int | None = None  # the last deleted objects keep their records
    deleting: bool = False
    desired: int | None = None  # replicas; completions of a Job; endpoints of a Service
    actual: int = 0             # those that are ready, or have succeeded
    state: str = ""             # "Complete", "Failed", "Suspended", "Paused"; a claim's phase; a Service's type
    detail: str = ""            # image, schedule, cluster IP and port, size
    outside: str = ""           # the address of its load balancer or of an Ingress; the volume of a claim
    revision: int = 0           # of a Deployment or its ReplicaSet
    node_port: int = 0
    affinity: bool = False
    # The Pods that it selects or that use it: "ReplicaSet/web-5d9" for all Pods of that owner, or a uid.
    pods: tuple[str, ...] = ()
    endpoints: tuple[str, ...] = ()                 # uids of the first ready ones
    routes: tuple[IngressRoute, ...] = ()
    admits: tuple[DisplayText, ...] | None = None   # a policy's rules for each direction; None: it does not isolate
    reaches: tuple[DisplayText, ...] | None = None


class TrafficRecord(Model):
    """Requests or DNS queries of one flow that took the same way and ended alike."""
    type: Literal["traffic"] = "traffic"
    id: str
    protocol: Literal["traffic", "dns"]
    client: str                 # "pod:<uid>", "host:client", or an IP address
    balancer: str               # the address of a load balancer on the way
    node: str                   # "worker-1:30080": where they entered the cluster
    service: str                # "default/web"; "": they were sent to the server's own address
    server: str                 # like `client`; "": none was chosen
    asked: str                  # a DNS name; host and path, if the host is not simply the server's name
    result: DisplayText         # "200 OK", "NXDOMAIN", or why they were refused
    ended: Literal["ok", "error", "service", "ingress", "egress", "server"]  # answered; or where they were refused
    count: int
    first_ns: int
    last_ns: int
