"""Admission webhooks in containers, called by the API server over the cluster's network."""

from typing import Any

import kube
import pytest
from chart_certificates import certificate
from cluster_lab import ClusterLab

from orrery.client.events import TlsHandshake
from orrery.cluster import parse
from orrery.kernel import HOUR
from orrery.machinery.resources import (
    APISERVICES,
    CONFIGMAPS,
    CUSTOMRESOURCEDEFINITIONS,
    DEPLOYMENTS,
    MUTATINGWEBHOOKCONFIGURATIONS,
    SECRETS,
    SERVICES,
    VALIDATINGWEBHOOKCONFIGURATIONS,
)
from orrery.machinery.wire import StatusError

pytestmark = pytest.mark.integration

CLUSTER = """
apiVersion: orrery.dev/v1
kind: Cluster
controlPlanes: 1
workers: [{name: worker-1}]
"""
RULE = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}


def webhook(name: str) -> dict[str, Any]:
    return {"metadata": {"name": name}, "webhooks": [{
        "name": f"{name}.example.com", "clientConfig": {"service": {"name": "hook", "namespace": "default"}},
        "rules": [RULE], "sideEffects": "None", "admissionReviewVersions": ["v1"],
    }]}


def test_the_webhook_image_changes_and_refuses_objects() -> None:
    lab = ClusterLab(parse(CLUSTER))
    arguments = ["--label=checked=yes", "--require=object.metadata.name != 'bad'", "--message=choose a better name"]
    container = {**kube.container(image="orrery/admission-webhook"), "args": arguments}
    lab.ask(lambda api: api.create(DEPLOYMENTS, kube.workload("Deployment", "hook", container)))
    ports = [{"port": 443, "targetPort": 8443}]
    service = {"metadata": {"name": "hook"}, "spec": {"selector": {"app": "hook"}, "ports": ports}}
    lab.ask(lambda api: api.create(SERVICES, service, "default"))
    lab.run(20)
    lab.ask(lambda api: api.create(VALIDATINGWEBHOOKCONFIGURATIONS, webhook("check")))
    lab.ask(lambda api: api.create(MUTATINGWEBHOOKCONFIGURATIONS, webhook("label")))
    lab.run(1)
    made = lab.ask(lambda api: api.create(CONFIGMAPS, {"metadata": {"name": "good"}}, "default"))
    assert made["metadata"]["labels"] == {"checked": "yes"}
    with pytest.raises(StatusError, match="denied the request: choose a better name"):
        lab.ask(lambda api: api.create(CONFIGMAPS, {"metadata": {"name": "bad"}}, "default"))


def test_the_webhook_image_converts_custom_resources() -> None:
    lab = ClusterLab(parse(CLUSTER))
    arguments = ["--convert=v2={'spec': {'minutes': object.spec.seconds / 60}}",
                 "--convert=v1={'spec': {'seconds': object.spec.minutes * 60}}"]
    container = {**kube.container(image="orrery/admission-webhook"), "args": arguments}
    lab.ask(lambda api: api.create(DEPLOYMENTS, kube.workload("Deployment", "hook", container)))
    ports = [{"port": 443, "targetPort": 8443}]
    service = {"metadata": {"name": "hook"}, "spec": {"selector": {"app": "hook"}, "ports": ports}}
    lab.ask(lambda api: api.create(SERVICES, service, "default"))
    lab.run(20)

    def version(name: str, field: str) -> dict[str, Any]:
        spec = {"type": "object", "properties": {field: {"type": "integer"}}}
        schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}}
        return {"name": name, "served": True, "storage": name == "v1", "schema": schema}

    client = {"service": {"name": "hook", "namespace": "default"}}
    webhook = {"conversionReviewVersions": ["v1"], "clientConfig": client}
    lab.ask(lambda api: api.create(CUSTOMRESOURCEDEFINITIONS, {"metadata": {"name": "timers.example.com"}, "spec": {
        "group": "example.com", "scope": "Cluster", "names": {"plural": "timers", "kind": "Timer"},
        "versions": [version("v1", "seconds"), version("v2", "minutes")],
        "conversion": {"strategy": "Webhook", "webhook": webhook},
    }}))
    lab.run(2)
    tea = {"apiVersion": "example.com/v2", "kind": "Timer", "metadata": {"name": "tea"}, "spec": {"minutes": 3}}
    made = lab.ask(lambda api: api.ask("POST", "/apis/example.com/v2/timers", None, tea))
    assert made["spec"] == {"minutes": 3}
    assert lab.ask(lambda api: api.ask("GET", "/apis/example.com/v1/timers/tea"))["spec"] == {"seconds": 180}


def handshakes(lab: ClusterLab) -> list[TlsHandshake]:
    """From now on, those in which an API server is the client."""
    seen: list[TlsHandshake] = []
    lab.kernel.trace.subscribe(lambda one: seen.append(one) if isinstance(one, TlsHandshake) and one.server else None)
    return seen


def test_the_extension_server_answers_for_its_group() -> None:
    lab = ClusterLab(parse(CLUSTER).replace(certificate_validity_ns=HOUR))
    seen = handshakes(lab)
    arguments = ["--group=ice.example.com", "--kind=Flavour", "--object=mint"]
    container = {**kube.container(image="orrery/extension-apiserver"), "args": arguments}
    lab.ask(lambda api: api.create(DEPLOYMENTS, kube.workload("Deployment", "ice", container)))
    ports = [{"port": 443, "targetPort": 8443}]
    service = {"metadata": {"name": "ice"}, "spec": {"selector": {"app": "ice"}, "ports": ports}}
    lab.ask(lambda api: api.create(SERVICES, service, "default"))
    spec = {"group": "ice.example.com", "version": "v1", "groupPriorityMinimum": 100, "versionPriority": 1,
            "service": {"name": "ice", "namespace": "default"}}
    lab.ask(lambda api: api.create(APISERVICES, {"metadata": {"name": "v1.ice.example.com"}, "spec": spec}))
    lab.run(20)
    with pytest.raises(StatusError, match="currently unable to handle the request"):  # no authority is named
        lab.ask(lambda api: api.ask("GET", "/apis/ice.example.com/v1/flavours/mint"))
    stored = lab.ask(lambda api: api.get(APISERVICES, "v1.ice.example.com"))
    assert stored["status"]["conditions"][0]["reason"] == "Passed"
    lab.ask(lambda api: api.update(APISERVICES, {**stored, "spec": {**stored["spec"], "insecureSkipTLSVerify": True}}))
    lab.run(2)
    assert lab.ask(lambda api: api.ask("GET", "/apis/ice.example.com/v1/flavours/mint"))["kind"] == "Flavour"
    assert (seen[-1].client, seen[-1].authority) == ("front-proxy-client", "kubernetes-front-proxy-ca")
    lab.kernel.hosts["worker-1"].set_clock_skew(2 * HOUR)  # for the Pod, the front proxy's certificate has expired
    with pytest.raises(StatusError, match="Unauthorized"):
        lab.ask(lambda api: api.ask("GET", "/apis/ice.example.com/v1/flavours/mint"))
    assert "certificate has expired" in seen[-1].refused
    lab.kernel.hosts["worker-1"].set_clock_skew(0)
    lab.ask(lambda api: api.delete(DEPLOYMENTS, "ice", "default"))
    lab.run(60)
    with pytest.raises(StatusError, match="currently unable to handle the request"):
        lab.ask(lambda api: api.ask("GET", "/apis/ice.example.com/v1/flavours/mint"))


def test_the_api_server_checks_the_certificate_of_a_webhook() -> None:
    lab = ClusterLab(parse(CLUSTER))
    data = {"tls.crt": certificate("shop-ca", "hook.default.svc"), "tls.key": ""}
    lab.ask(lambda api: api.create(SECRETS, {"metadata": {"name": "hook-tls"}, "data": data}, "default"))
    mount = {"name": "tls", "mountPath": "/tls"}
    container = {**kube.container(image="orrery/admission-webhook"), "volumeMounts": [mount]}
    deployment = kube.workload("Deployment", "hook", container)
    deployment["spec"]["template"]["spec"]["volumes"] = [{"name": "tls", "secret": {"secretName": "hook-tls"}}]
    lab.ask(lambda api: api.create(DEPLOYMENTS, deployment))
    for name in ("hook", "alias"):
        ports = [{"port": 443, "targetPort": 8443}]
        service = {"metadata": {"name": name}, "spec": {"selector": {"app": "hook"}, "ports": ports}}
        lab.ask(lambda api, service=service: api.create(SERVICES, service, "default"))
    lab.run(20)

    def write(authority: str, service: str = "hook") -> str:
        """What a write says when the webhook is configured with this authority and Service."""
        hooks = webhook("check")
        hooks["webhooks"][0]["clientConfig"] = {
            "service": {"name": service, "namespace": "default"}, "caBundle": certificate(authority),
        }
        lab.ask(lambda api: api.create(VALIDATINGWEBHOOKCONFIGURATIONS, hooks))
        lab.run(1)
        try:
            lab.ask(lambda api: api.create(CONFIGMAPS, {"metadata": {"generateName": "any-"}}, "default"))
            return "stored"
        except StatusError as error:
            return error.message.partition("tls: failed to verify certificate: x509: ")[2]
        finally:
            lab.ask(lambda api: api.delete(VALIDATINGWEBHOOKCONFIGURATIONS, "check"))
            lab.run(1)

    seen = handshakes(lab)
    assert write("shop-ca") == "stored"
    assert seen[-1].server == "hook.default.svc" and not seen[-1].refused
    assert any("issuer: CN=shop-ca" in message.content for message in seen[-1].messages)
    assert write("another-ca") == "certificate signed by unknown authority"
    assert write("shop-ca", "alias") == "certificate is valid for hook.default.svc, not alias.default.svc"
    assert seen[-1].messages[-1] == ("client", "Alert", ("bad_certificate",))
