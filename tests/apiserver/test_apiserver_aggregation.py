"""APIServices: those that the server serves itself, and those of other servers."""

from __future__ import annotations

import json
from typing import Any

from apiserver_lab import SERVICES, Lab

from orrery.apiserver.extensions.remote import HttpRequest
from orrery.images.apps import extension
from orrery.kernel import ConnectionRefused, Process
from orrery.machinery.resources import ENDPOINTSLICES
from orrery.machinery.wire import ApiResponse

API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices"
FLAVOURS = "/apis/ice.example.com/v1/flavours"


class Remote:
    """A server with one kind."""

    alive = True
    flavour = "mint"

    async def fetch(self, process: Process, call: HttpRequest) -> ApiResponse:
        if not self.alive:
            raise ConnectionRefused("connection refused")
        arguments = ("--group=ice.example.com", "--kind=Flavour", f"--object={self.flavour}")
        return ApiResponse(*extension.answer(arguments, call.path))


def available(lab: Lab, name: str) -> tuple[str, str]:
    condition = lab.ok("GET", f"{API_SERVICES}/{name}")["status"]["conditions"][0]
    return condition["status"], condition["reason"]


def endpoints(name: str) -> dict[str, Any]:
    """A slice with one endpoint of the Service."""
    return {
        "metadata": {"name": name, "labels": {"kubernetes.io/service-name": "ice"}}, "addressType": "IPv4",
        "endpoints": [{"addresses": ["10.1.1.1"], "conditions": {"ready": True}}], "ports": [{"name": "", "port": 443}],
    }


def test_every_group_that_the_server_serves_has_an_api_service() -> None:
    lab = Lab()
    names = [one["metadata"]["name"] for one in lab.ok("GET", API_SERVICES)["items"]]
    groups = lab.ok("GET", "/apis")["groups"]
    versions = [f"{one['version']}.{group['name']}" for group in groups for one in group["versions"]]
    assert sorted([*names, "v1.apiregistration.k8s.io"]) == sorted(["v1.", *versions])
    assert available(lab, "v1.apps") == ("True", "Local")


def test_requests_for_another_servers_kinds_are_passed_on() -> None:
    lab, remote = Lab(), Remote()
    lab.server().caller.fetch = remote.fetch
    lab.ok("POST", SERVICES, {"metadata": {"name": "ice"}, "spec": {"ports": [{"port": 443}]}})
    spec = {"group": "ice.example.com", "version": "v1", "groupPriorityMinimum": 100, "versionPriority": 1,
            "service": {"name": "ice", "namespace": "default"}}
    lab.ok("POST", API_SERVICES, {"metadata": {"name": "v1.ice.example.com"}, "spec": spec})
    lab.settle(1)
    assert available(lab, "v1.ice.example.com") == ("False", "EndpointsNotFound")
    lab.ok("POST", ENDPOINTSLICES.path("default"), endpoints("ice-1"))
    lab.settle(1)
    assert available(lab, "v1.ice.example.com") == ("True", "Passed")
    assert lab.ok("GET", f"{FLAVOURS}/mint")["metadata"]["name"] == "mint"
    assert lab.fails("GET", f"{FLAVOURS}/nut", b"")[0] == 404
    assert lab.fails("DELETE", f"{FLAVOURS}/mint")[0] == 405
    listed = lab.ok("GET", "/apis/ice.example.com/v1")["resources"]
    assert [one["name"] for one in listed] == ["flavours"]
    assert lab.fails("GET", FLAVOURS, who=("ann", ("system:authenticated",)))[:2] == (403, "Forbidden")
    unreadable = ENDPOINTSLICES.key("default", "unreadable").encode()
    lab.run(lab.server().etcd.put(unreadable, b"no object"))
    lab.settle(1)
    watch = lab.watch(FLAVOURS)
    assert watch.take(1) == [("ADDED", "mint")] and watch.is_silent()
    assert not lab.ok("GET", FLAVOURS, query={"fieldSelector": "metadata.name=nut"})["items"]
    assert lab.fails("GET", FLAVOURS, query={"labelSelector": "a in"})[0] == 400
    since = lab.ok("GET", FLAVOURS)["metadata"]
    later = lab.watch(FLAVOURS, query=since)
    assert later.is_silent()
    remote.flavour = "nut"
    lab.ok("POST", ENDPOINTSLICES.path("default"), endpoints("ice-2"))
    assert watch.ends() and later.ends()  # another Pod has taken over
    resumed = lab.watch(FLAVOURS, query=since)
    assert resumed.next()[1]["code"] == 410 and resumed.ends(), "so the client lists again"
    lab.run(lab.server().etcd.delete(unreadable))
    remote.alive = False
    assert lab.fails("GET", FLAVOURS)[:2] == (503, "ServiceUnavailable")
    lab.settle(31)
    assert available(lab, "v1.ice.example.com") == ("False", "FailedDiscoveryCheck")
    why = "the server is currently unable to handle the request"
    assert lab.fails("GET", FLAVOURS) == (503, "ServiceUnavailable", f"{why} (get flavours.ice.example.com)")
    accept = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
    found = json.dumps(lab.ok("GET", "/apis", accept=accept))
    assert '"freshness": "Stale"' in found


def test_priorities_order_groups_and_versions() -> None:
    lab = Lab()
    wanted = (("a", "v1", 10, 1), ("b", "v1", 20, 1), ("b", "v1beta1", 5, 2), ("c", "v1", 17900, 1))
    for group, version, of_group, of_version in wanted:
        spec = {"group": f"{group}.io", "version": version, "groupPriorityMinimum": of_group,
                "versionPriority": of_version, "service": {"name": "ice", "namespace": "default"}}
        lab.ok("POST", API_SERVICES, {"metadata": {"name": f"{version}.{group}.io"}, "spec": spec})
    lab.settle(1)
    groups = lab.ok("GET", "/apis")["groups"]
    assert [group["name"] for group in groups[:3]] == ["apiregistration.k8s.io", "c.io", "apps"]
    assert [group["preferredVersion"]["groupVersion"] for group in groups[-2:]] == ["b.io/v1beta1", "a.io/v1"]
