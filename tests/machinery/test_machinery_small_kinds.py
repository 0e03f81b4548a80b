"""Validation of the kinds that only a controller or a driver acts on, in Kubernetes' words."""

from __future__ import annotations

import base64
from typing import Any

import pytest

from orrery.machinery import resources as r
from orrery.machinery.kinds.webhookconfigurations import client
from orrery.machinery.pki import x509
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.serving.flow_control import FLOW_SCHEMAS, PRIORITY_LEVELS
from orrery.machinery.validation import validate_create
from orrery.machinery.writing.defaults import apply_defaults

SERVICE = {"service": {"name": "web", "port": {"number": 80}}}


def problems(resource: r.Resource, name: str = "x", **fields: Any) -> list[str]:
    metadata = {"name": name} | ({"namespace": "demo"} if resource.namespaced else {})
    document = {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata, **fields}
    return [str(cause) for cause in validate_create(resource, apply_defaults(resource, document))]


def ingress_path(**path: Any) -> dict[str, Any]:
    return {"rules": [{"http": {"paths": [{"path": "/", "pathType": "Prefix", "backend": SERVICE, **path}]}}]}


@pytest.mark.parametrize(
    ("spec", "complaint"),
    [
        ({}, "spec: Invalid value: null: either `defaultBackend` or `rules` must be specified"),
        (
            ingress_path(pathType="Near"),
            'Unsupported value: "Near": supported values: "Exact", "ImplementationSpecific"',
        ),
        (ingress_path(path="a"), 'spec.rules[0].http.paths[0].path: Invalid value: "a": must be an absolute path'),
        (ingress_path(path="/a//b"), "must not contain '//'"),
        (
            ingress_path(backend={}),
            'spec.rules[0].http.paths[0].backend: Invalid value: "": resource or service backend is',
        ),
        (
            ingress_path(backend={"service": {"name": "web"}}),
            "spec.rules[0].http.paths[0].backend: Required value: port name or number is required",
        ),
        (
            {"rules": [{"host": "10.0.0.1"}]},
            'spec.rules[0].host: Invalid value: "10.0.0.1": must be a DNS name, not an IP address',
        ),
        ({"rules": [{"host": "a.*.com"}]}, "a wildcard DNS-1123 subdomain must start with '*.'"),
    ],
)
def test_invalid_ingresses_are_refused(spec: dict[str, Any], complaint: str) -> None:
    assert complaint in "\n".join(problems(r.INGRESSES, spec=spec))


def test_an_ingress_class_needs_a_controller_with_a_domain() -> None:
    assert problems(r.INGRESSCLASSES, spec={"controller": "nginx"}) == [
        'spec.controller: Invalid value: "nginx": must be a domain-prefixed path (such as "acme.io/foo")'
    ]
    parameters = {"kind": "P", "name": "p", "scope": "Namespace"}
    assert problems(r.INGRESSCLASSES, spec={"controller": "a.io/b", "parameters": parameters}) == [
        "spec.parameters.namespace: Required value: `parameters.scope` is set to 'Namespace'"
    ]


def test_the_default_flow_control_is_valid_and_its_mandatory_parts_are_fixed() -> None:
    for resource, defaults in ((r.FLOWSCHEMAS, FLOW_SCHEMAS), (r.PRIORITYLEVELCONFIGURATIONS, PRIORITY_LEVELS)):
        for name, default in defaults.items():
            assert problems(resource, name, spec=default["spec"]) == []
    changed = {**FLOW_SCHEMAS["catch-all"]["spec"], "matchingPrecedence": 9999}
    assert "spec of 'catch-all' must equal the fixed value" in problems(r.FLOWSCHEMAS, "catch-all", spec=changed)[0]


def test_a_hand_of_too_many_queues_is_refused() -> None:
    queuing = {"queues": 512, "handSize": 8}  # 8 of 512 queues in order: 72 bits
    limited = {"limitResponse": {"type": "Queue", "queuing": queuing}}
    assert "required entropy bits of deckSize 512 and handSize 8 should not be greater than 60" in "\n".join(
        problems(r.PRIORITYLEVELCONFIGURATIONS, spec={"type": "Limited", "limited": limited})
    )


def test_a_device_request_names_one_way_to_choose_devices() -> None:
    def claim(**request: Any) -> list[str]:
        return problems(r.RESOURCECLAIMS, spec={"devices": {"requests": [{"name": "gpu", **request}]}})

    exactly = {"deviceClassName": "gpu"}
    assert claim(exactly=exactly) == []
    assert claim() == [
        "spec.devices.requests[0]: Required value: exactly one of `exactly` or `firstAvailable` is required"
    ]
    assert claim(exactly={**exactly, "allocationMode": "All", "count": 2}) == [
        "spec.devices.requests[0].exactly.count: Invalid value: 2: must not be specified when allocationMode is 'All'"
    ]


def test_a_ratio_of_limits_is_possible_between_the_bounds() -> None:
    item = {"type": "Container", "min": {"cpu": "1"}, "max": {"cpu": "2"}, "maxLimitRequestRatio": {"cpu": "5"}}
    assert problems(r.LIMITRANGES, spec={"limits": [item]}) == [
        'spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: "5": ratio 5 is greater than max/min = 2.000000'
    ]
    assert problems(r.LIMITRANGES, spec={"limits": [{**item, "maxLimitRequestRatio": {"cpu": "2"}}]}) == []


@pytest.mark.parametrize(("conditions", "complaint"), [
    ([("Approved", "True")] * 2, 'status.conditions[1].type: Duplicate value: "Approved"'),
    ([("Approved", "False")], 'status.conditions[0].status: Unsupported value: "False": supported values: "True"'),
    ([("Approved", "True"), ("Denied", "True")], 'status.conditions: Invalid value: "Denied": Approved and'),
])
def test_a_certificate_is_approved_or_denied_once(conditions: list[tuple[str, str]], complaint: str) -> None:
    listed = [{"type": kind, "status": status} for kind, status in conditions]
    assert complaint in "\n".join(problems(r.CERTIFICATESIGNINGREQUESTS, spec={}, status={"conditions": listed}))


def test_a_signer_writes_a_certificate() -> None:
    def written(text: bytes) -> str:
        status = {"certificate": base64.b64encode(text).decode()}
        return "\n".join(problems(r.CERTIFICATESIGNINGREQUESTS, spec={}, status=status))

    complaint = 'status.certificate: Invalid value: "<certificate data>": must contain at least'
    assert complaint in written(b"x")
    certificate = cluster_authority(1, 1_800_000_000).pem
    assert complaint not in written(certificate.encode())


def test_a_trust_bundle_has_each_certificate_once() -> None:
    one, other = (cluster_authority(seed, 1_800_000_000).pem for seed in (1, 2))
    assert problems(r.CLUSTERTRUSTBUNDLES, spec={"trustBundle": one + other}) == []
    assert "duplicate trust anchor (indices [0 2])" in problems(
        r.CLUSTERTRUSTBUNDLES, spec={"trustBundle": one + other + one}
    )[0]


@pytest.mark.parametrize(("config", "complaint"), [
    ({"url": "http://a"}, "url: Invalid value: \"http\": 'https' is the only allowed URL scheme"),
    ({"url": "https://a?x=1"}, 'url: Invalid value: "x=1": query parameters are not permitted in the URL'),
    ({"url": "https://me@a"}, 'url: Invalid value: "me": user information is not permitted in the URL'),
    ({"service": {"name": "a", "namespace": "b", "path": "a"}}, "path: Invalid value: \"a\": must start with a '/'"),
    ({"service": {"name": "a", "namespace": "b", "path": "/a//b"}}, "segment[1] may not be empty"),
])
def test_the_address_of_a_webhook_is_plain(config: dict[str, Any], complaint: str) -> None:
    assert complaint in "\n".join(map(str, client(config, "webhooks[0].clientConfig")))


def test_a_trust_anchor_is_the_certificate_of_an_authority() -> None:
    authority = cluster_authority(1, 1_800_000_000)
    leaf = authority.sign(x509.CertificateSubject("web"), authority.key.public.der, 1_800_000_000, 3600, ())
    for text, complaint in (
        (x509.pem(x509.CERTIFICATE, leaf), "entry 0 does not have the CA bit set"),
        (x509.pem(x509.CERTIFICATE, b"x"), "entry 0 does not parse as X.509"),
        (x509.pem(x509.PUBLIC_KEY, b"x"), "entry 0 has bad block type: PUBLIC KEY"),
    ):
        assert complaint in problems(r.CLUSTERTRUSTBUNDLES, spec={"trustBundle": text})[0]
