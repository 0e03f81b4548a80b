"""The documentation's pages prepare nodes over ssh: files for a hostPath volume, and profiles."""

import json

import pytest
from terminal_client import TerminalClient, fresh


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    return fresh()


def start(terminal: TerminalClient, name: str, **context: object) -> None:
    spec = json.dumps({"spec": {"nodeName": "worker-1", "securityContext": context}})
    terminal.run(f"kubectl run {name} --image=busybox --overrides='{spec}' -- sleep 1h")
    assert "condition met" in terminal.run(f"kubectl wait --for=condition=Ready pod/{name}", limit_s=40)


def test_sudo_runs_a_command(terminal: TerminalClient) -> None:
    assert terminal.run("ssh worker-1 sudo mkdir /mnt/data") == ""
    assert terminal.run("""ssh worker-1 "sudo sh -c 'echo hello > /mnt/data/index.html'" """) == ""
    assert terminal.run("ssh worker-1 sudo -n cat /mnt/data/index.html") == "hello\n"
    assert terminal.run("ssh worker-1 sudo systemctl is-active kubelet") == "active\n"
    assert terminal.run("ssh worker-1 sudo nothing") == "sudo: nothing: command not found\n"
    assert "not empty" in terminal.run("ssh worker-1 sudo rmdir /mnt/data")
    assert terminal.run("ssh worker-1 'sudo rm /mnt/data/index.html; sudo rmdir /mnt/data; ls /mnt'") == ""


def test_an_apparmor_profile_is_loaded_over_ssh(terminal: TerminalClient) -> None:
    terminal.run("""ssh worker-1 "echo 'profile no-write { file, deny /** w, }' | sudo apparmor_parser -q" """)
    start(terminal, "confined", appArmorProfile={"type": "Localhost", "localhostProfile": "no-write"})
    assert "Permission denied" in terminal.run("kubectl exec confined -- touch /tmp/test")
    assert "no-write" not in terminal.run("ssh worker-2 sudo aa-status")


def test_a_seccomp_profile_is_a_file_on_the_node(terminal: TerminalClient) -> None:
    folder = "/var/lib/kubelet/seccomp/profiles"
    profile = '{"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["mkdir"], "action": "SCMP_ACT_ERRNO"}]}'
    terminal.run(f"ssh worker-1 sudo mkdir -p {folder}")
    assert terminal.run(f"echo '{profile}' | ssh worker-1 'cat > {folder}/own.json'") == ""
    start(terminal, "filtered", seccompProfile={"type": "Localhost", "localhostProfile": "profiles/own.json"})
    assert "Operation not permitted" in terminal.run("kubectl exec filtered -- mkdir /tmp/new")
