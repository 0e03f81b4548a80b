"""What the API server accepts, but warns of (kubernetes/pkg/api/pod/warnings_test.go and its neighbours)."""

from __future__ import annotations

from typing import Any

import kube
import pytest

from orrery.machinery.validation import warnings

NO_SELECTOR = "a null labelSelector results in matching no pod"
FRACTION = 'fractional byte value "100m" is invalid, must be an integer'
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def pod(container: dict[str, Any] | None = None, **spec: Any) -> dict[str, Any]:
    return kube.pod("web", {"name": "c", **(container or {})}, **spec)


@pytest.mark.parametrize(("template", "warning"), [
    (pod({"ports": [{"containerPort": 80, "protocol": "TCP"}] * 2}),
     "spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]"),
    (pod({"ports": [{"containerPort": 80, "hostPort": port} for port in (0, 80)]}),
     "spec.containers[0].ports[1]: overlapping port definition with spec.containers[0].ports[0]"),
    (pod({"env": [{"name": "a", "value": "1"}, {"name": "a", "value": "2"}]}),
     'spec.containers[0].env[1]: hides previous definition of "a", which may be dropped when using apply'),
    (pod({"env": [{"name": "a", "value": "1"}, {"name": "a", "value": "$(a)2"}]}), None),
    (pod({"resources": {"requests": {"memory": "100m"}}}),
     f"spec.containers[0].resources.requests[memory]: {FRACTION}"),
    (pod(nodeSelector={"beta.kubernetes.io/os": "linux"}),
     'spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead'),
    (pod(topologySpreadConstraints=[{"topologyKey": "zone"}]),
     f"spec.topologySpreadConstraints[0].labelSelector: {NO_SELECTOR}"),
    (pod(affinity={"podAntiAffinity": {REQUIRED: [{"topologyKey": "zone"}]}}),
     f"spec.affinity.podAntiAffinity.{REQUIRED}[0].labelSelector: {NO_SELECTOR}"),
    (pod(terminationGracePeriodSeconds=-1),
     "spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1"),
    (pod(imagePullSecrets=[{}]), 'spec.imagePullSecrets[0].name: invalid empty name ""'),
    (pod(hostAliases=[{"ip": "10.0.0.1"}] * 2), 'spec.hostAliases[1].ip: duplicate ip "10.0.0.1"'),
    (pod(volumes=[{"name": "v", "rbd": {}}]), "spec.volumes[0].rbd: deprecated in v1.28, non-functional in v1.31+"),
    (pod(volumes=[{"name": "v", "configMap": {"name": "c", "items": [{"path": "a"}, {"path": "a/b"}]}}]),
     'volume "v" (ConfigMap "c"): overlapping paths: "a/b" with "a"'),
    (pod(dnsConfig={"nameservers": ["010.0.0.1"]}),
     'spec.dnsConfig.nameservers[0]: non-standard IP address "010.0.0.1" is invalid: use "10.0.0.1"'),
    (pod(), None),
])
def test_pods_and_templates_are_warned_of_alike(template: dict[str, Any], warning: str | None) -> None:
    assert warnings.of({"kind": "Pod", **template}) == ([warning] if warning else [])
    cron_job = {"kind": "CronJob", "metadata": {"name": "n"}, "spec": {"jobTemplate": {"spec": {"template": template}}}}
    found = warnings.of(cron_job)
    assert found == ([warning.replace("spec.", "spec.jobTemplate.spec.template.spec.")] if warning else [])
    assert warnings.of(cron_job, cron_job) == [], "the template has not changed"


@pytest.mark.parametrize(("kind", "metadata", "spec", "warning"), [
    ("Ingress", {"annotations": {"kubernetes.io/ingress.class": "nginx"}}, {},
     "annotation \"kubernetes.io/ingress.class\" is deprecated, please use 'spec.ingressClassName' instead"),
    ("PersistentVolume", {}, {"persistentVolumeReclaimPolicy": "Recycle"}, "The Recycle reclaim policy is deprecated"),
    ("PersistentVolumeClaim", {}, {"resources": {"requests": {"storage": "100m"}}}, FRACTION),
    ("Service", {}, {"type": "ClusterIP", "externalName": "a.b"}, "spec.externalName is ignored when spec.type is not"),
    ("Service", {}, {"type": "ClusterIP", "externalIPs": ["1.2.3.4"]}, "spec.externalIPs is deprecated and may no"),
    ("Service", {}, {"type": "ClusterIP", "trafficDistribution": "PreferClose"}, 'use "PreferSameZone"'),
    ("NetworkPolicy", {}, {"ingress": [{"from": [{"ipBlock": {"cidr": "10.0.0.1/8"}}]}]},
     'is ambiguous in this context (should be "10.0.0.0/8" or "10.0.0.1/8"?)'),
    ("Deployment", {"name": "a.b"}, {}, "metadata.name: this is used in Pod names and hostnames"),
])
def test_other_kinds(kind: str, metadata: dict[str, Any], spec: dict[str, Any], warning: str) -> None:
    (found,) = warnings.of({"kind": kind, "metadata": {"name": "a", **metadata}, "spec": spec})
    assert warning in found
