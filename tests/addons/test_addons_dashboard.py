"""The dashboard shows what its visitor may see."""

import re

import pytest
from addons_lab import run_pods, small

from orrery.images.addons import documents

pytestmark = pytest.mark.integration


def test_it_shows_objects_with_the_rights_of_whoever_signed_in() -> None:
    terminal = small()
    terminal.simulation.actions.apply(documents("dashboard"))
    run_pods(terminal, caller="busybox")
    terminal.run("kubectl rollout status -n kubernetes-dashboard deployment/kubernetes-dashboard", limit_s=60)

    def page(path: str) -> str:
        address = f"http://kubernetes-dashboard.kubernetes-dashboard/{path}"
        return re.sub("<[^>]*>", " ", terminal.run(f"kubectl exec caller -- wget -qO- '{address}'"))

    assert "Enter a token" in page("pods") and "caller" not in page("pods")
    assert "caller" in page("pods?namespace=default&skip=1") and "coredns" in page("deployments")
    assert "image: busybox" in page("pods?namespace=default&name=caller")
    assert "403: nodes is forbidden" in page("nodes")
    terminal.run("kubectl create serviceaccount admin")
    terminal.run("kubectl create clusterrolebinding admin --clusterrole=cluster-admin --serviceaccount=default:admin")
    token = terminal.run("kubectl create token admin").strip()
    assert "worker-1" in page(f"nodes?token={token}")
    assert "401: Unauthorized" in page("nodes?token=wrong")
    assert "Enter a token" in page("nodes?logout=1")
