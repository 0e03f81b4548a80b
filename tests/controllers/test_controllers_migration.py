"""StorageVersionMigrations write stored objects again; old PodCertificateRequests are deleted.

Source: "Migrate Kubernetes Objects Using Storage Version Migration" in Kubernetes' documentation.
"""

import base64
from typing import Any

import pytest
from cluster_lab import ClusterLab
from test_controllers_custom import CLUSTER, DEFINITION

from orrery.cluster import parse
from orrery.machinery.custom.kinds import kinds_of
from orrery.machinery.objects import condition_is_true, conditions_of
from orrery.machinery.pki import p256, x509
from orrery.machinery.resources import CUSTOMRESOURCEDEFINITIONS, PODCERTIFICATEREQUESTS, STORAGEVERSIONMIGRATIONS

pytestmark = pytest.mark.integration

GARDENS = "gardens.example.com"


@pytest.fixture(scope="module")
def lab() -> ClusterLab:
    return ClusterLab(parse(CLUSTER))


def migrate(lab: ClusterLab, name: str, plural: str, group: str = "") -> dict[str, Any]:
    resource = {"resource": plural, **({"group": group} if group else {})}
    wanted = {"metadata": {"name": name}, "spec": {"resource": resource}}
    lab.ask(lambda api: api.create(STORAGEVERSIONMIGRATIONS, wanted))
    lab.run(5)
    return lab.ask(lambda api: api.get(STORAGEVERSIONMIGRATIONS, name))  # type: ignore[no-any-return]


def test_custom_resources_get_the_present_version(lab: ClusterLab) -> None:
    lab.ask(lambda api: api.create(CUSTOMRESOURCEDEFINITIONS, DEFINITION))
    lab.run(2)

    def definition() -> dict[str, Any]:
        return lab.ask(lambda api: api.get(CUSTOMRESOURCEDEFINITIONS, GARDENS))  # type: ignore[no-any-return]

    (kind,) = kinds_of(definition())
    garden = {"apiVersion": kind.api_version, "kind": kind.kind, "metadata": {"name": "a"}}
    made = lab.ask(lambda api: api.create(kind, garden, "default"))
    (old,) = definition()["spec"]["versions"]
    spec = {**definition()["spec"], "versions": [{**old, "storage": False}, {**old, "name": "v2"}]}
    lab.ask(lambda api: api.update(CUSTOMRESOURCEDEFINITIONS, {**definition(), "spec": spec}))
    lab.run(2)
    assert definition()["status"]["storedVersions"] == ["v1", "v2"]
    done = migrate(lab, "one", "gardens", "example.com")
    assert condition_is_true(done, "Succeeded") and not condition_is_true(done, "Running")
    assert definition()["status"]["storedVersions"] == ["v2"]
    now = lab.ask(lambda api: api.get(kind, "a", "default"))
    assert now["metadata"]["resourceVersion"] != made["metadata"]["resourceVersion"]  # it was written again
    spec = {**spec, "versions": spec["versions"][1:]}
    lab.ask(lambda api: api.update(CUSTOMRESOURCEDEFINITIONS, {**definition(), "spec": spec}))


def test_an_unknown_kind_fails(lab: ClusterLab) -> None:
    done = migrate(lab, "two", "nothings")
    assert condition_is_true(done, "Failed")
    assert "unable to obtain GVR" in next(one["message"] for one in conditions_of(done) if one["type"] == "Failed")


def test_old_requests_for_certificates_of_pods_are_deleted(lab: ClusterLab) -> None:
    request = x509.request(x509.CertificateSubject(""), p256.key_from(1, "pod"))
    spec = {
        "signerName": "example.com/pods", "podName": "a", "podUID": "1", "nodeName": "worker-1", "nodeUID": "1",
        "serviceAccountName": "default", "serviceAccountUID": "1",
        "stubPKCS10Request": base64.b64encode(request).decode(),
    }
    made = {"metadata": {"name": "a"}, "spec": spec}
    lab.ask(lambda api: api.create(PODCERTIFICATEREQUESTS, made, "default"))
    lab.run(800)
    assert len(lab.objects(PODCERTIFICATEREQUESTS, "default")) == 1
    lab.run(110)
    assert not lab.objects(PODCERTIFICATEREQUESTS, "default")
