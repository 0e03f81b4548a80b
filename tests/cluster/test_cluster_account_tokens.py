"""The token that every Pod gets: its files, its permissions, and how it ends."""

import base64

import pytest
from terminal_client import fresh

from orrery.machinery.pki import tokens

pytestmark = pytest.mark.integration

FOLDER = "/var/run/secrets/kubernetes.io/serviceaccount"


def test_a_pod_has_a_token_that_ends_with_it() -> None:
    terminal = fresh()
    terminal.run("kubectl run web --image=nginx:1.27")
    terminal.run("kubectl wait --for=condition=Ready pod/web")
    token = terminal.run(f"kubectl exec web -- cat {FOLDER}/token").strip()
    assert terminal.run(f"kubectl exec web -- cat {FOLDER}/namespace").strip() == "default"
    assert terminal.run(f"kubectl exec web -- cat {FOLDER}/ca.crt").startswith("-----BEGIN CERTIFICATE-----\n")
    bound = tokens.unverified_claims(token)["kubernetes.io"]
    assert (bound["pod"]["name"], bound["serviceaccount"]["name"]) == ("web", "default")
    assert "system:serviceaccount:default:default" in terminal.run(f"kubectl auth whoami --token={token}")
    terminal.run("kubectl delete pod web")
    assert "You must be logged in to the server" in terminal.run(f"kubectl auth whoami --token={token}")


def test_a_pod_can_do_without_a_token() -> None:
    terminal = fresh()
    overrides = '{"spec":{"automountServiceAccountToken":false}}'
    terminal.run(f"kubectl run web --image=nginx:1.27 --overrides='{overrides}'")
    assert "kube-api-access" not in terminal.run("kubectl get pod web -o yaml")
    terminal.run("kubectl delete configmap kube-root-ca.crt")
    assert "kube-root-ca.crt" in terminal.run("sleep 1; kubectl get configmap")


def test_a_secret_can_hold_a_token_that_never_expires() -> None:
    terminal = fresh()
    for line in (
        "cat > secret.yaml <<EOF", "apiVersion: v1", "kind: Secret", "type: kubernetes.io/service-account-token",
        "metadata: {name: key, annotations: {kubernetes.io/service-account.name: default}}", "EOF",
        "kubectl apply -f secret.yaml", "sleep 1",
    ):
        terminal.run(line)
    token = base64.b64decode(terminal.run("kubectl get secret key -o jsonpath={.data.token}")).decode()
    assert "system:serviceaccount:default:default" in terminal.run(f"kubectl auth whoami --token={token}")
    terminal.run("kubectl delete secret key")
    assert "You must be logged in to the server" in terminal.run(f"kubectl auth whoami --token={token}")
