"""Pods and their ServiceAccounts: which Secrets they may use, and how they get their token."""

from __future__ import annotations

from typing import Any

import pytest
from apiserver_lab import PODS, Lab, pod

from orrery.machinery.objects import put

ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts"
TOKEN_PATH = "/var/run/secrets/kubernetes.io/serviceaccount"
KEY = {"name": "A", "valueFrom": {"secretKeyRef": {"name": "other", "key": "k"}}}
ALL = {"envFrom": [{"secretRef": {"name": "other"}}]}


def container(name: str = "c", **fields: Any) -> dict[str, Any]:
    return {"name": name, "image": "nginx", **fields}


@pytest.fixture(scope="module")
def lab() -> Lab:
    lab = Lab()
    lab.ok("POST", ACCOUNTS, {
        "metadata": {"name": "strict", "annotations": {"kubernetes.io/enforce-mountable-secrets": "true"}},
        "secrets": [{"name": "mine"}], "imagePullSecrets": [{"name": "registry"}],
    })
    return lab


@pytest.mark.parametrize(("spec", "used", "what"), [
    ({"containers": [container(env=[KEY])]},
     'container c with envVar A referencing secret.secretName="other"', "secret"),
    ({"initContainers": [container("i", **ALL)]},
     'init container i with envFrom referencing secret.secretName="other"', "secret"),
    ({"volumes": [{"name": "v", "secret": {"secretName": "other"}}]},
     'volume with secret.secretName="other"', "secret"),
    ({"imagePullSecrets": [{"name": "registry"}, {"name": "mine"}]}, 'imagePullSecrets[1].name="mine"',
     "imagePullSecret"),
])
def test_an_account_can_limit_the_secrets_of_its_pods(lab: Lab, spec: dict[str, Any], used: str, what: str) -> None:
    _, _, message = lab.fails("POST", PODS, pod("a", spec={"serviceAccountName": "strict", **spec}))
    why = f"{used} is not allowed because service account strict does not reference that {what}"
    assert message == f'pods "a" is forbidden: {why}'


def test_the_limit_holds_for_containers_that_debug(lab: Lab) -> None:
    allowed = [{"name": "v", "secret": {"secretName": "mine"}}]
    made = lab.ok("POST", PODS, pod("debugged", spec={"serviceAccountName": "strict", "volumes": allowed}))
    debugged = put(made, "spec", "ephemeralContainers", value=[container("d", **ALL)])
    _, _, message = lab.fails("PUT", f"{PODS}/debugged/ephemeralcontainers", debugged)
    assert message.startswith("ephemeral container d with envFrom referencing")


def test_a_pod_that_already_has_a_token_volume_gets_no_second_one(lab: Lab) -> None:
    own = {"name": "kube-api-access-mine", "emptyDir": {}}
    made = lab.ok("POST", PODS, pod("copied", spec={"serviceAccountName": "strict", "volumes": [own]}))
    assert [volume["name"] for volume in made["spec"]["volumes"]] == ["kube-api-access-mine"]
    mount = {"mountPath": TOKEN_PATH, "name": "kube-api-access-mine", "readOnly": True}
    assert made["spec"]["containers"][0]["volumeMounts"] == [mount]


@pytest.mark.parametrize(("spec", "why"), [
    ({"serviceAccountName": "strict"}, "reference service accounts"),
    ({"containers": [container(**ALL)]}, "reference secrets"),
])
def test_mirror_pods_use_nothing_of_the_api(lab: Lab, spec: dict[str, Any], why: str) -> None:
    metadata = {"annotations": {"kubernetes.io/config.mirror": "x"}}
    mirror = pod("static", spec={**spec, "nodeName": "worker-1"}, metadata=metadata)
    assert lab.fails("POST", PODS, mirror)[2].endswith(f"a mirror pod may not {why}")
