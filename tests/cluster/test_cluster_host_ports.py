"""A hostPort, seen from another machine."""

import pytest
from terminal_client import fresh

pytestmark = pytest.mark.integration

POD = """{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {nodeName: worker-1,
 containers: [{name: web, image: nginx, ports: [{containerPort: 80, hostPort: 8088}]}]}}"""


def test_the_pod_sees_the_address_of_the_client() -> None:
    terminal = fresh()
    terminal.run(f"kubectl apply -f - <<'END'\n{POD}\nEND")
    terminal.run("kubectl wait --for=condition=Ready pod/web")
    terminal.wait(3)  # until nginx listens
    assert "Welcome" in terminal.run("curl -s worker-1:8088")
    assert terminal.run("kubectl logs web --tail 1").split()[0] == terminal.run("hostname -i").strip()
