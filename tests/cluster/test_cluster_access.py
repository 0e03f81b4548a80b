"""The API servers' flags for users: webhooks and an OpenID Connect issuer that run in the cluster, and ABAC."""

from pathlib import Path
from typing import Any

import pytest
from terminal_client import TerminalClient

from orrery.cluster.config import ClusterConfig
from orrery.cluster.document import ConfigError
from orrery.cluster.load import parse
from orrery.images.apps.access_reviews import issuer_page
from orrery.kernel import SECOND
from orrery.run.simulation import Simulation

SERVICE = """cat > {name}.yaml <<EOF
apiVersion: v1
kind: Pod
metadata: {{name: {name}, namespace: kube-system, labels: {{app: {name}}}}}
spec: {{containers: [{{name: main, image: "orrery/{image}:v1.0.0", args: {arguments}}}]}}
---
apiVersion: v1
kind: Service
metadata: {{name: {name}, namespace: kube-system}}
spec: {{selector: {{app: {name}}}, ports: [{{port: 443, targetPort: 8443}}]}}
EOF
kubectl apply -f {name}.yaml
kubectl wait -n kube-system --for=condition=Ready pod/{name}
kubectl wait -n kube-system --for=condition=Ready pod -l k8s-app=kube-dns
sleep 2"""


def cluster(folder: Path, **flags: str) -> ClusterConfig:
    """A cluster with these flags of kube-apiserver; `_` stands for `-`."""
    listed = "".join(f"\n    {flag.replace('_', '-')}: '{value}'" for flag, value in flags.items())
    text = f"apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\napiServer:\n  extraArgs:{listed}\n"
    config = parse(text, base=folder)
    return config.replace(control_planes=config.control_planes[:1])


def kubeconfig(folder: Path, name: str) -> str:
    server = f"https://{name}.kube-system.svc:443/review"
    (folder / f"{name}.yaml").write_text(f"clusters: [{{name: a, cluster: {{server: '{server}'}}}}]\n")
    return f"/etc/kubernetes/{name}.yaml"


def serve(terminal: TerminalClient, name: str, image: str, *arguments: str) -> None:
    for line in SERVICE.format(name=name, image=image, arguments=list(arguments)).splitlines():
        terminal.run(line)


@pytest.mark.integration
def test_a_webhook_decides_where_rbac_has_no_opinion(tmp_path: Path) -> None:
    terminal = TerminalClient(Simulation(7, cluster(
        tmp_path, authorization_mode="Node,RBAC,Webhook",
        authorization_webhook_config_file=kubeconfig(tmp_path, "authz"),
    )))
    assert "InternalError" in terminal.run("kubectl get pods --as=jane")
    serve(terminal, "authz", "access-webhook", '--allow=spec.user == "jane" && spec.resourceAttributes.verb == "list"')
    assert "No resources found" in terminal.run("kubectl get pods --as=jane")
    assert "no expression matched" in terminal.run("kubectl get pods --as=june")


POLICY = """cat > policy.yaml <<EOF
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: asks}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]}
  variables:
  - name: answer
    expression: authorizer.serviceAccount('a', object.metadata.name).group('').resource('pods').check('get')
  validations:
  - expression: variables.answer.allowed()
    messageExpression: "variables.answer.errored() ? 'no answer' : variables.answer.reason()"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: asks}
spec: {policyName: asks, validationActions: [Deny]}
EOF
kubectl apply -f policy.yaml"""


@pytest.mark.integration
def test_a_policy_asks_all_authorizers_also_a_webhook(tmp_path: Path) -> None:
    terminal = TerminalClient(Simulation(7, cluster(
        tmp_path, authorization_mode="Node,RBAC,Webhook",
        authorization_webhook_config_file=kubeconfig(tmp_path, "authz"),
    )))
    for line in POLICY.splitlines():
        terminal.run(line)
    assert "denied request: no answer" in terminal.run("kubectl create secret generic good")
    serve(terminal, "authz", "access-webhook", '--allow=spec.user.endsWith(":good")')
    assert "created" in terminal.run("kubectl create secret generic good")
    assert "denied request: no expression matched" in terminal.run("kubectl create secret generic bad")


@pytest.mark.integration
def test_a_webhook_knows_tokens(tmp_path: Path) -> None:
    config = cluster(tmp_path, authentication_token_webhook_config_file=kubeconfig(tmp_path, "authn"))
    terminal = TerminalClient(Simulation(7, config))
    serve(terminal, "authn", "access-webhook", "--token=secret=jane,developers,system:authenticated")
    told = terminal.run("kubectl auth whoami --token=secret")
    assert "jane" in told and "[developers system:authenticated]" in told
    assert "You must be logged in" in terminal.run("kubectl auth whoami --token=other")


@pytest.mark.integration
def test_tokens_of_an_openid_connect_issuer_name_user_and_groups(tmp_path: Path) -> None:
    url = "https://issuer.kube-system.svc"
    config = cluster(
        tmp_path, oidc_issuer_url=url, oidc_client_id="kubernetes", oidc_groups_claim="groups",
        oidc_username_prefix="oidc:", oidc_username_claim="email", oidc_required_claim="dept=it",
    )
    terminal = TerminalClient(Simulation(7, config))
    serve(terminal, "issuer", "oidc-issuer", f"--url={url}")
    token = issued(terminal, url, "email=jane&dept=it&groups=a,b&aud=kubernetes")
    told = terminal.run(f"kubectl auth whoami --token={token}")
    assert "oidc:jane" in told and "[a b system:authenticated]" in told
    for query in ("dept=it&aud=other", "aud=kubernetes", "dept=sales", "dept=it&email_verified=false"):
        wrong = issued(terminal, url, f"email=jane&{query}")
        assert "You must be logged in" in terminal.run(f"kubectl auth whoami --token={wrong}")


def issued(terminal: TerminalClient, url: str, query: str) -> str:
    """A token, as the issuer gives it."""
    kernel = terminal.simulation.kernel
    return issuer_page([f"--url={url}"], f"/token?{query}", kernel.seed, kernel.epoch_s + kernel.now_ns // SECOND)


def test_a_policy_file_allows_what_its_lines_say(tmp_path: Path) -> None:
    line = (
        '{"apiVersion": "abac.authorization.kubernetes.io/v1beta1", "kind": "Policy", "spec": '
        '{"user": "jane", "namespace": "default", "resource": "pods", "apiGroup": "", "readonly": true}}'
    )
    (tmp_path / "abac.jsonl").write_text(f"# who may what\n{line}\n")
    config = cluster(tmp_path, authorization_mode="Node,RBAC,ABAC", authorization_policy_file="/etc/abac.jsonl")
    terminal = TerminalClient(Simulation(7, config))
    assert "No resources found" in terminal.run("kubectl get pods --as=jane")
    assert "No policy matched." in terminal.run("kubectl get pods --as=jane -n kube-system")
    assert "Forbidden" in terminal.run("kubectl run web --image=nginx --as=jane")


@pytest.mark.parametrize("line", ['{"spec": }', "[" * 5000], ids=["broken", "deep"])
def test_a_policy_that_is_not_json_is_rejected_with_its_line(tmp_path: Path, line: str) -> None:
    (tmp_path / "abac.jsonl").write_text(f"# who may what\n{line}\n")
    with pytest.raises(ConfigError, match="line 2 of the file is not JSON: "):
        cluster(tmp_path, authorization_mode="Node,RBAC,ABAC", authorization_policy_file="/etc/abac.jsonl")


@pytest.mark.parametrize(("flags", "complaint"), [
    ({"authorization_mode": "RBAC,Magic"}, "'Magic' is not valid here"),
    ({"authorization_mode": "RBAC,ABAC"}, "ABAC needs a policy file"),
    ({"authorization_mode": "Webhook"}, "add authorization-webhook-config-file"),
    ({"oidc_issuer_url": "https://a.b.svc"}, "needs oidc-client-id as well"),
    ({"anonymous_auth": "maybe"}, 'neither "true" nor "false"'),
])
def test_wrong_flags_are_rejected_with_the_remedy(tmp_path: Path, flags: dict[str, Any], complaint: str) -> None:
    with pytest.raises(ConfigError, match=complaint):
        cluster(tmp_path, **flags)


def test_the_kubeconfig_of_a_webhook_is_read_like_every_other_document(tmp_path: Path) -> None:
    path = kubeconfig(tmp_path, "authz")
    file = tmp_path / "authz.yaml"
    file.write_text(f"```yaml\n{file.read_text()}```\n")
    config = cluster(tmp_path, authorization_mode="RBAC,Webhook", authorization_webhook_config_file=path)
    assert config.access.authorizer is not None and config.access.authorizer.name == "authz"
    file.write_text("clusters:\n\t- name: a\n")
    with pytest.raises(ConfigError, match=r"in /etc/kubernetes/authz\.yaml, line 2 is indented with a tab; use spaces"):
        cluster(tmp_path, authorization_webhook_config_file=path)


@pytest.mark.parametrize("spec", ['"jane"', '{"user": ["jane"]}', '{"user": "jane", "readonly": "false"}'])
def test_a_policy_with_wrong_types_is_rejected(tmp_path: Path, spec: str) -> None:
    (tmp_path / "p").write_text(f'{{"apiVersion": "abac.authorization.kubernetes.io/v1beta1", "spec": {spec}}}')
    with pytest.raises(ConfigError, match="line 1 of the file"):
        cluster(tmp_path, authorization_mode="ABAC", authorization_policy_file="/p")


def test_a_second_required_claim_is_refused() -> None:
    claims = "".join(f"\n  - {{name: oidc-required-claim, value: {claim}}}" for claim in ("dept=it", "site=x"))
    text = f"apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\napiServer:\n  extraArgs:{claims}\n"
    with pytest.raises(ConfigError, match="only once"):
        parse(text)
