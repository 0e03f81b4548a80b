"""kube-apiserver's flags for admission plugins, and the file with their configurations."""

from pathlib import Path

import pytest
from terminal_client import TerminalClient
from test_cluster_access import cluster, kubeconfig, serve

from orrery.cluster.document import ConfigError
from orrery.run.simulation import Simulation

FILE = """apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
- name: ImagePolicyWebhook
  configuration:
    imagePolicy: {{kubeConfigFile: {images}, allowTTL: 50, denyTTL: 50, defaultAllow: true}}
- name: PodSecurity
  path: pods.yaml
"""
PODS = """apiVersion: pod-security.admission.config.k8s.io/v1
kind: PodSecurityConfiguration
defaults: {enforce: baseline, enforce-version: latest}
exemptions: {namespaces: [kube-system]}
"""


@pytest.mark.integration
def test_a_webhook_judges_the_images_of_pods(tmp_path: Path) -> None:
    (tmp_path / "plugins.yaml").write_text(FILE.format(images=kubeconfig(tmp_path, "images")))
    (tmp_path / "pods.yaml").write_text(PODS)
    terminal = TerminalClient(Simulation(7, cluster(
        tmp_path, enable_admission_plugins="NodeRestriction,ImagePolicyWebhook",
        admission_control_config_file="/etc/kubernetes/plugins.yaml",
    )))
    serve(terminal, "images", "access-webhook", '--allow=spec.containers.all(c, c.image.contains("nginx"))')
    assert terminal.run("kubectl run a --image=nginx:1.27") == "pod/a created\n"
    assert terminal.run("kubectl run b --image=redis:7") == (
        'Error from server (Forbidden): pods "b" is forbidden: image policy webhook backend denied one or more images: '
        "no expression matched\n"
    )
    refused = terminal.run("kubectl run c --image=nginx:1.27 --privileged")
    assert 'violates PodSecurity "baseline:latest": privileged' in refused
    refused = terminal.run("""kubectl run c --image=nginx:1.27 --overrides='{"spec": {"hostNetwork": true}}'""")
    assert 'violates PodSecurity "baseline:latest": host namespaces' in refused


@pytest.mark.parametrize(("flags", "problem"), [
    ({"enable_admission_plugins": "AlwaysPullImage"}, 'plugin "AlwaysPullImage" is unknown'),
    ({"enable_admission_plugins": "EventRateLimit"}, "EventRateLimit needs a configuration"),
    ({"enable_admission_plugins": "PodSecurity", "disable_admission_plugins": "PodSecurity"}, "remove it from one"),
    ({"enable_admission_plugins": "AlwaysDeny"}, "the cluster cannot start"),
])
def test_wrong_flags_are_refused(tmp_path: Path, flags: dict[str, str], problem: str) -> None:
    with pytest.raises(ConfigError, match=problem):
        cluster(tmp_path, **flags)


QUOTAS = """apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
- name: ResourceQuota
  configuration:
    apiVersion: apiserver.config.k8s.io/v1
    kind: ResourceQuotaConfiguration
    limitedResources:
    - {resource: persistentvolumeclaims, matchContains: [gold.storageclass.storage.k8s.io/requests.storage]}
    - resource: pods
      matchScopes: [{scopeName: PriorityClass, operator: In, values: [cluster-services]}]
"""


def test_resources_can_be_limited_by_default(tmp_path: Path) -> None:
    (tmp_path / "plugins.yaml").write_text(QUOTAS)
    claims, pods = cluster(tmp_path, admission_control_config_file="plugins.yaml").admission.of("ResourceQuota")[
        "limitedResources"
    ]
    assert (claims["apiGroup"], claims["matchScopes"]) == ("", [])
    assert pods["matchScopes"] == [{"scopeName": "PriorityClass", "operator": "In", "values": ["cluster-services"]}]
    (tmp_path / "plugins.yaml").write_text(QUOTAS.replace("operator: In", "operator: Is"))
    with pytest.raises(ConfigError, match=r"plugins.yaml, .*operator"):
        cluster(tmp_path, admission_control_config_file="plugins.yaml")
