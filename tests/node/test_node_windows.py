"""Containers on a Windows node: their user, their volumes, and simple commands of PowerShell and cmd."""

from dataclasses import replace
from typing import Any

import kube
import orjson
import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.run.simulation import Simulation

IMAGE = "mcr.microsoft.com/windows/servercore:ltsc2022"


def user(name: str) -> dict[str, Any]:
    return {"windowsOptions": {"runAsUserName": name}}


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    config = default_config()
    worker = replace(config.workers[0], os="windows")
    config = config.replace(control_planes=config.control_planes[:1], workers=(worker,))
    client = TerminalClient(Simulation(7, config))
    script = 'while ($true) { Write-Host "I am $env:username"; Start-Sleep -Seconds 5 }'
    containers = [
        kube.container("idle", image=IMAGE, volumeMounts=[{"name": "data", "mountPath": "C:\\data"}]),
        kube.container("loop", image=IMAGE, command=["powershell.exe", "-Command", script],
                       securityContext=user("NT AUTHORITY\\SYSTEM"),
                       volumeMounts=[{"name": "data", "mountPath": "C:/shared"}]),
    ]
    spec = {"containers": containers, "nodeName": worker.name, "securityContext": user("ContainerUser"),
            "os": {"name": "windows"}, "volumes": [{"name": "data", "emptyDir": {}}]}
    client.run(f"kubectl create -f - <<'EOF'\n{orjson.dumps(kube.thing('Pod', 'win', spec=spec)).decode()}\nEOF")
    client.run("kubectl wait pod/win --for=condition=Ready --timeout=60s", limit_s=65)
    return client


def test_a_pod_that_names_windows_as_its_system_is_reported_as_running(terminal: TerminalClient) -> None:
    assert terminal.run("kubectl get pod win -o jsonpath={.status.phase}") == "Running"


def test_the_user_of_a_container_overrides_that_of_its_pod(terminal: TerminalClient) -> None:
    assert terminal.run("kubectl exec win -c idle -- cmd /c echo %username%") == "ContainerUser\n"
    terminal.wait(6)
    assert terminal.run("kubectl logs win -c loop --tail 2") == "I am SYSTEM\n" * 2


def test_paths_of_windows_reach_a_volume(terminal: TerminalClient) -> None:
    terminal.run("kubectl exec win -c idle -- powershell -c 'echo $env:OS > C:\\data\\os.txt'")
    assert terminal.run("kubectl exec win -c loop -- powershell cat -Path 'c:\\shared\\os.txt'") == "Windows_NT\n"


def test_a_conversation_goes_on_after_an_unknown_command(terminal: TerminalClient) -> None:
    for line in ("kubectl exec -it win -c idle -- powershell", "Get-Service", "}", "$env:USERNAME", "exit 3"):
        terminal.type(line)
        terminal.wait(1)
    assert "without Get-Service" in terminal.printed and "PS C:\\> ContainerUser" in terminal.printed
    assert terminal.printed.endswith("exit code 3\n")


@pytest.mark.parametrize(("image", "state"), [
    ("nginx:1.27", "BackOff"), ("python:3.12-slim", "BackOff"), ("redis:3.0-nanoserver", "Running"),
    ("myapp:v2", "Running"),
])
def test_a_pod_needs_no_toleration_but_an_image_for_windows(terminal: TerminalClient, image: str, state: str) -> None:
    name = image.partition(":")[0]
    terminal.run(f"kubectl run {name} --image={image}")
    terminal.wait(10)
    assert state in terminal.run(f"kubectl get pod {name}")
