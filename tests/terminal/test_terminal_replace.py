"""``kubectl replace --force``, and ``--raw`` of the commands that write."""

from __future__ import annotations

import json

import pytest
from terminal_client import fresh

pytestmark = pytest.mark.integration


def test_force_creates_a_pod_again_whose_update_is_refused() -> None:
    user = fresh()
    user.run("kubectl run web --image=nginx:1.27 --env=A=one; kubectl wait --for=condition=Ready pod/web")
    user.run("kubectl get pod web -o yaml | sed 's/value: one/value: two/' > pod.yaml")
    assert "pod updates may not change fields" in user.run("kubectl replace -f pod.yaml")
    printed = user.run("kubectl replace --force -f pod.yaml")
    assert printed == 'pod "web" deleted from default namespace\npod/web replaced\n'
    assert user.run("kubectl get pod web -o jsonpath={..env[0].value}") == "two"


def test_raw_requests_create_finalize_and_delete_a_namespace() -> None:
    user = fresh()
    user.run("""echo '{"metadata": {"name": "a"}, "spec": {"finalizers": ["example.com/stuck"]}}' > a.json""")
    assert json.loads(user.run("kubectl create --raw /api/v1/namespaces -f a.json"))["kind"] == "Namespace"
    assert json.loads(user.run("kubectl delete --raw /api/v1/namespaces/a"))["status"]["phase"] == "Terminating"
    user.wait(10)
    assert "Terminating" in user.run("kubectl get namespace a")
    finalize = "kubectl replace --raw /api/v1/namespaces/a/finalize -f -"
    assert "(BadRequest)" in user.run(f"echo '{{' | {finalize}")
    user.run(f"""kubectl get namespace a -o json | sed 's|"example.com/stuck"||' | {finalize}""")
    user.wait(1)
    assert "NotFound" in user.run("kubectl get namespace a")


def test_a_file_needs_no_resource_version_even_if_an_update_of_its_kind_does() -> None:
    user = fresh()
    budget = "kubectl create pdb web --selector=app=web --min-available"
    user.run(f"{budget}=1; {budget}=2 --dry-run=client -o yaml > budget.yaml")
    assert user.run("kubectl replace -f budget.yaml") == "poddisruptionbudget.policy/web replaced\n"
