"""The rules for Services, each with a spec that breaks it."""

import copy
from typing import Any

import pytest
from kube import service

from orrery.machinery import resources as r
from orrery.machinery.validation import validate_create
from orrery.machinery.writing.defaults import apply_defaults
from orrery.machinery.writing.strategy import Strategy

Object = dict[str, Any]


def problems(obj: Object) -> list[str]:
    return [str(cause) for cause in validate_create(r.SERVICES, apply_defaults(r.SERVICES, copy.deepcopy(obj)))]


@pytest.mark.parametrize(("spec", "complaint"), [
    ({"type": "NodePort", "externalTrafficPolicy": "Foo"}, 'spec.externalTrafficPolicy: Unsupported value: "Foo"'),
    ({"externalTrafficPolicy": "Local"}, "may only be set for externally-accessible services"),
    ({"internalTrafficPolicy": "Foo"}, 'spec.internalTrafficPolicy: Unsupported value: "Foo"'),
    ({"trafficDistribution": "Far"}, 'spec.trafficDistribution: Unsupported value: "Far"'),
    ({"loadBalancerClass": "a/b"}, "spec.loadBalancerClass: Forbidden: may only be used when `type` is 'LoadBalancer'"),
    ({"allocateLoadBalancerNodePorts": False}, "spec.allocateLoadBalancerNodePorts: Forbidden: may only be used when"),
    ({"type": "LoadBalancer", "loadBalancerSourceRanges": ["foo"]}, 'SourceRanges[0]: Invalid value: "foo": must be a'),
    ({"type": "LoadBalancer", "healthCheckNodePort": 30000}, "and `externalTrafficPolicy` is 'Local'"),
    ({"ipFamilies": ["IPv4", "IPv4"]}, 'spec.ipFamilies[1]: Duplicate value: "IPv4"'),
    ({"ipFamilyPolicy": "Dual"}, 'spec.ipFamilyPolicy: Unsupported value: "Dual"'),
    ({"clusterIP": "fd00::1", "ipFamilies": ["IPv4"]}, "expected an IPv4 value as indicated by `ipFamilies[0]`"),
    ({"type": "ExternalName", "externalName": "a.b", "clusterIP": "10.96.0.9"}, "may not be set for ExternalName"),
    ({"externalIPs": ["127.0.0.1"]}, "may not be in the loopback range"),
])
def test_a_service_is_refused(spec: Object, complaint: str) -> None:
    found = problems(service("web", **spec))
    assert any(complaint in problem for problem in found), found


def test_two_ports_cannot_share_a_port_of_the_node() -> None:
    ports = [{"name": name, "port": port, "nodePort": 30000} for name, port in (("a", 80), ("b", 81))]
    assert problems(service("web", *ports, type="NodePort")) == ["spec.ports[1].nodePort: Duplicate value: 30000"]


def test_fields_that_a_new_type_does_not_use_are_dropped() -> None:
    old = apply_defaults(r.SERVICES, service("web", type="LoadBalancer"))
    strategy: Strategy = r.SERVICES.strategy(r.SERVICES)
    new = strategy.prepare_for_update({**old, "spec": {**old["spec"], "type": "ClusterIP"}}, old)
    assert not {"allocateLoadBalancerNodePorts", "externalTrafficPolicy"} & new["spec"].keys()
    assert validate_create(r.SERVICES, new) == []
