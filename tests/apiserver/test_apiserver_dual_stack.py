"""The IP families and addresses of Services. A real API server gives the same answers."""

from __future__ import annotations

from typing import Any

import pytest
import yaml
from apiserver_lab import SERVICES, Lab

from orrery.machinery.ip_families import family_of

BOTH = "10.96.0.0/16,fd00:10:96::/112"
ADDRESSES = "/apis/networking.k8s.io/v1/ipaddresses"
MERGE = "application/merge-patch+json"


def service(spec: str, name: str = "web") -> dict[str, Any]:
    usual = {"selector": {"a": "b"}, "ports": [{"port": 80}]}
    return {"metadata": {"name": name}, "spec": usual | yaml.safe_load(f"{{{spec}}}")}


@pytest.mark.parametrize(("spec", "dual", "single"), [
    ("", ["IPv4"], ["IPv4"]),
    ("ipFamilyPolicy: PreferDualStack", ["IPv4", "IPv6"], ["IPv4"]),
    ("ipFamilyPolicy: RequireDualStack", ["IPv4", "IPv6"], "not configured for dual-stack services"),
    ("ipFamilies: [IPv6]", ["IPv6"], 'spec.ipFamilies[0]: Invalid value: "IPv6": not configured on this cluster'),
    ("ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv6, IPv4]", ["IPv6", "IPv4"], "spec.ipFamilies[0]"),
    ("ipFamilyPolicy: PreferDualStack, clusterIP: 'fd00:10:96::a'", ["IPv6", "IPv4"], "IPv6 is not configured"),
])
def test_a_service_gets_an_address_of_each_of_its_families(spec: str, dual: list[str], single: list[str] | str) -> None:
    for lab, expected in ((Lab(service_cidr=BOTH), dual), (Lab(), single)):
        if isinstance(expected, str):
            assert expected in lab.fails("POST", SERVICES, service(spec))[2]
            continue
        made = lab.ok("POST", SERVICES, service(spec))["spec"]
        assert made["ipFamilies"] == expected == [*map(family_of, made["clusterIPs"])]
        assert made["clusterIP"] == made["clusterIPs"][0]


def test_the_second_address_comes_and_goes_with_the_policy() -> None:
    lab = Lab(service_cidr=BOTH)

    def patched(**spec: object) -> Any:
        return lab.call("PATCH", f"{SERVICES}/web", {"spec": spec}, content_type=MERGE).body

    first = lab.ok("POST", SERVICES, service(""))["spec"]["clusterIP"]
    kept, second = patched(ipFamilyPolicy="PreferDualStack")["spec"]["clusterIPs"]
    assert kept == first and lab.ok("GET", f"{ADDRESSES}/{second}")["spec"]["parentRef"]["name"] == "web"
    rival = service(f"clusterIP: '{second.upper()}'", "rival")
    assert "already allocated" in lab.fails("POST", SERVICES, rival)[2]
    assert lab.ok("PUT", f"{SERVICES}/web", service(""))["spec"]["clusterIPs"] == [first, second]
    assert "must be 'SingleStack' to release the secondary cluster IP" in patched(clusterIPs=[first])["message"]
    assert "expected an IPv6 value" in patched(ipFamilies=["IPv6", "IPv4"])["message"]
    single = patched(ipFamilyPolicy="SingleStack")["spec"]
    assert (single["clusterIPs"], single["ipFamilies"]) == ([first], ["IPv4"])
    assert lab.fails("GET", f"{ADDRESSES}/{second}")[0] == 404
    lab.ok("POST", SERVICES, rival)
