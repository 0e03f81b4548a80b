"""Admission policies and webhooks from files on the control planes (``staticManifestsDir``)."""

from pathlib import Path

import pytest
from terminal_client import TerminalClient
from test_cluster_access import SERVICE, cluster

from orrery.cluster.config import ClusterConfig
from orrery.cluster.document import ConfigError
from orrery.run.simulation import Simulation

FOLDER = "/etc/kubernetes/admission/rules"
POLICY = """apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: keep.static.k8s.io}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: ["*"], apiVersions: [v1], operations: [DELETE], resources: ["*"]}]
  validations: [{expression: "!oldObject.metadata.name.startsWith('kept')", message: it is kept}]
---
apiVersion: v1
kind: List
items:
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: {name: bound.static.k8s.io}
  spec: {policyName: keep.static.k8s.io, validationActions: [Deny]}
"""
WEBHOOK = """apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: mark.static.k8s.io}
webhooks:
- name: mark.example.com
  clientConfig: {url: "https://mark.example.com/review"}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
  admissionReviewVersions: [v1]
  sideEffects: None
"""
APPLY = "kubectl apply -f - <<'END'\n{}END"


def configured(folder: Path, text: str, path: str = FOLDER, **flags: str) -> ClusterConfig:
    plugin = "MutatingAdmissionWebhook" if "webhooks:" in text else "ValidatingAdmissionPolicy"
    (folder / "rules").mkdir(exist_ok=True)
    (folder / "rules" / "a.yaml").write_text(text)
    (folder / "rules" / "notes.txt").write_text("not a manifest")
    (folder / "admission.yaml").write_text(
        "apiVersion: apiserver.config.k8s.io/v1\nkind: AdmissionConfiguration\n"
        f"plugins: [{{name: {plugin}, configuration: {{staticManifestsDir: {path}}}}}]\n"
    )
    config = cluster(folder, admission_control_config_file="/etc/kubernetes/admission.yaml", **flags)
    return config.replace(workers=config.workers[:1])


def terminals(config: ClusterConfig) -> tuple[TerminalClient, TerminalClient]:
    """On the client's machine, and on the control plane."""
    simulation = Simulation(7, config)
    return TerminalClient(simulation), TerminalClient(simulation, host=config.control_planes[0].name)


@pytest.mark.parametrize(("text", "message"), [
    (POLICY.replace("bound.static.k8s.io", "bound"), 'must have a name ending with ".static.k8s.io"'),
    (f"{POLICY}---\n{POLICY}", 'duplicate name "keep.static.k8s.io" found in file'),
    (POLICY.replace("spec:\n", "spec:\n  paramKind: {apiVersion: v1, kind: Pod}\n"), "spec.paramKind is not supported"),
    (POLICY.replace("[Deny]", "[Deny], paramRef: {name: a, parameterNotFoundAction: Deny}"), "spec.paramRef is not"),
    (POLICY.replace("policyName: keep.static.k8s.io", "policyName: keep"), 'spec.policyName "keep" must end with'),
    (POLICY.replace("policyName: keep", "policyName: other"), "does not exist in the manifest directory"),
    (POLICY.replace("validations:", "checks:"), 'unknown field "spec.checks"'),
    (POLICY.replace("[Deny]", "[Forbid]"), 'Unsupported value: "Forbid"'),
    (POLICY.replace("kind: List", "kind: List\nkind: List"), "twice"),
    ("{apiVersion: v1, kind: Pod}", "unsupported resource type /v1, Kind=Pod"),
    ("{apiVersion: v1, kind: List, items: 3}", "couldn't get version/kind"),
    (WEBHOOK.replace('url: "https://mark.example.com/review"', "service: {name: a, namespace: b}"), "url instead"),
], ids=lambda text: "" if "apiVersion" in text else text[:30])
def test_a_cluster_with_a_wrong_manifest_is_refused(tmp_path: Path, text: str, message: str) -> None:
    with pytest.raises(ConfigError, match=message):
        configured(tmp_path, text)


def test_the_folder_needs_its_gate_and_an_absolute_path(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match="requires the ManifestBasedAdmissionControlConfig feature gate"):
        configured(tmp_path, POLICY, feature_gates="ManifestBasedAdmissionControlConfig=false")
    with pytest.raises(ConfigError, match="must be an absolute file path"):
        configured(tmp_path, POLICY, "rules")
    with pytest.raises(ConfigError, match="put the folder other beside this file"):
        configured(tmp_path, POLICY, "/etc/other/")


@pytest.mark.integration
def test_a_policy_from_a_file_protects_other_policies_and_follows_its_file(tmp_path: Path) -> None:
    user, host = terminals(configured(tmp_path, POLICY))
    assert "are reserved for static manifest-based configurations" in user.run(APPLY.format(WEBHOOK))
    user.run(APPLY.format(WEBHOOK.replace("mark.static.k8s.io", "kept")))
    delete = "sleep 1; kubectl delete mutatingwebhookconfiguration kept"
    assert "with binding 'bound.static.k8s.io' denied request: it is kept" in user.run(delete)
    assert user.run("kubectl get validatingadmissionpolicies") == "No resources found\n"
    host.run(f"echo 'kind: Wrong' > {FOLDER}/b.yaml")
    assert "it is kept" in user.run(delete)
    assert 'automatic_reloads_total{apiserver_id_hash="sha256:' in (metrics := user.run("kubectl get --raw /metrics"))
    assert 'plugin="ValidatingAdmissionPolicy",status="failure"} 1\n' in metrics
    host.run(f"rm {FOLDER}/a.yaml {FOLDER}/b.yaml")
    assert user.run(delete).endswith("deleted\n")


def test_an_api_server_does_not_start_with_a_wrong_manifest(tmp_path: Path) -> None:
    config = configured(tmp_path, POLICY)
    user, host = terminals(config)
    server = user.simulation.kernel.hosts[config.control_planes[0].name].processes["kube-apiserver"]
    host.run(f"echo 'kind: Wrong' > {FOLDER}/b.yaml")
    server.restart()
    user.wait(1)
    assert not server.alive and f"error loading {FOLDER}/b.yaml" in server.output[-1][1]
    host.run(f"rm {FOLDER}/b.yaml")
    user.wait(20)
    assert user.run("kubectl get --raw /readyz").strip() == "ok"


def test_a_webhook_from_a_file_is_called_at_its_url(tmp_path: Path) -> None:
    user, host = terminals(configured(tmp_path, WEBHOOK))
    create = "kubectl create secret generic a -o jsonpath='{.metadata.labels}'"
    assert 'failed calling webhook "mark.example.com"' in user.run(create)
    user.run(SERVICE.format(name="mark", image="admission-webhook", arguments='["--label=seen=yes"]'))
    ip = user.run("kubectl get service -n kube-system mark -o jsonpath='{.spec.clusterIP}'").strip()
    host.run(f"cat > {FOLDER}/a.yaml <<'END'\n{WEBHOOK.replace('//mark.example.com', f'//{ip}')}END\nsleep 1")
    assert user.run(create).strip() == '{"seen":"yes"}'


def test_without_the_gate_a_reserved_name_gets_a_warning(tmp_path: Path) -> None:
    user, _ = terminals(cluster(tmp_path, feature_gates="ManifestBasedAdmissionControlConfig=false"))
    shown = user.run(APPLY.format(WEBHOOK))
    assert shown.startswith("Warning: metadata.name: names ending with") and shown.endswith("created\n")
