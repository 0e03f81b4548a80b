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


@pytest.mark.integration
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


def test_pods_see_the_files_that_are_copied_or_moved_on_their_node(terminal: TerminalClient) -> None:
    terminal.run("echo one > a; echo two > b; ssh worker-1 mkdir -p /srv/site/old")
    assert terminal.run("scp -q a worker-1:/srv/site/old; scp -q b worker-1:/tmp/sent") == ""
    moves = "mv /tmp/sent /srv/site/b; mv /srv/site/old /srv/site/new; cp /etc/hostname /srv/site"
    assert terminal.run(f"ssh worker-1 '{moves}; ls -1 /srv/site' | cat") == "b\nhostname\nnew\n"
    container = {"name": "c", "image": "busybox", "args": ["sleep", "1h"],
                 "volumeMounts": [{"name": "v", "mountPath": "/v"}]}
    spec = {"nodeName": "worker-1", "containers": [container], "volumes": [{"name": "v", "hostPath": {"path": "/srv"}}]}
    terminal.run(f"kubectl run reader --image=busybox --overrides='{json.dumps({'spec': spec})}'")
    terminal.run("kubectl wait --for=condition=Ready pod/reader", limit_s=40)
    assert terminal.run("kubectl exec reader -- cat /v/site/new/a /v/site/b /v/site/hostname") == "one\ntwo\nworker-1\n"


def test_a_copy_replaces_its_target_and_a_move_onto_itself_loses_nothing(terminal: TerminalClient) -> None:
    assert terminal.run("echo new > x; echo old > y; cp x y; cat y") == "new\n"
    assert terminal.run("mv x .; cat x") == "mv: 'x' and './x' are the same file\nnew\n"


def test_a_node_has_the_user_namespace_of_its_ordinary_pods(terminal: TerminalClient) -> None:
    start(terminal, "ordinary")
    script = "'readlink /proc/self/ns/user; cat /proc/self/uid_map'"
    on_node = terminal.run(f"ssh worker-1 {script}")
    assert on_node.startswith("user:[") and on_node == terminal.run(f"kubectl exec ordinary -- sh -c {script}")


def test_the_prompt_of_a_user_who_is_not_root_is_a_dollar_sign(terminal: TerminalClient) -> None:
    start(terminal, "plain", runAsUser=1000)
    terminal.run("kubectl exec -it plain -- sh")
    prompt = terminal.prompt
    terminal.run("exit")
    assert prompt == "/ $ "
