"""``kubectl debug`` creates the container, the copy or the node's Pod, and attaches to it."""

from __future__ import annotations

import json
from functools import lru_cache
from typing import Any

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.run.simulation import Simulation


@lru_cache(maxsize=1)
def terminal() -> TerminalClient:
    client = TerminalClient(Simulation(7, default_config()))
    client.run("kubectl run web --image=nginx:1.27; kubectl wait --for=condition=Ready pod/web")
    return client


def see(name: str) -> Any:
    other = TerminalClient(terminal().simulation)
    return json.loads(other.run(f"kubectl get pod {name} -o json"))


@pytest.mark.integration
def test_an_ephemeral_container_sees_the_processes_of_its_target() -> None:
    user = terminal()
    printed = user.run("kubectl debug -it web --image=busybox:1.36 --target=web -c look --profile=general")
    assert 'Targeting container "web"' in printed and user.kind == "reading"
    assert "nginx: master process" in user.run("ps")
    pod = see("web")
    (container,) = pod["spec"]["ephemeralContainers"]
    assert container["targetContainerName"] == "web" and container["stdin"] and container["tty"]
    assert container["securityContext"] == {"capabilities": {"add": ["SYS_PTRACE"]}}
    assert "running" in pod["status"]["ephemeralContainerStatuses"][0]["state"]
    user.run("exit")
    printed = user.run("kubectl debug web --image=busybox:1.36 --profile=restricted -- sleep 1")
    assert "Defaulting debug container name to debugger-" in printed and user.kind == "ready"
    assert len(see("web")["spec"]["ephemeralContainers"]) == 2


@pytest.mark.integration
def test_a_copy_has_other_images_no_labels_and_another_container() -> None:
    user = terminal()
    user.run("kubectl debug web --copy-to=other --set-image=*=nginx:1.26 --image=busybox:1.36 -c shell "
             "--profile=general --env=A=1,B=2 -- sleep 100; kubectl wait --for=condition=Ready pod/other")
    copy = see("other")
    web, shell = copy["spec"]["containers"]
    assert (web["image"], shell["image"], shell["command"]) == ("nginx:1.26", "busybox:1.36", ["sleep", "100"])
    assert shell["env"] == [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}]
    assert copy["spec"]["shareProcessNamespace"] and "run" not in copy["metadata"]["labels"]
    assert copy["status"]["phase"] == "Running"


def test_a_node_is_debugged_by_a_pod_with_its_files() -> None:
    user = terminal()
    printed = user.run("kubectl debug node/worker-1 -i --image=busybox:1.36 --profile=sysadmin")
    name = printed.split()[3]
    assert printed.startswith(f"Creating debugging pod {name} with container debugger on node worker-1.\n")
    assert user.run("cat /host/etc/hostname") == "worker-1\n"
    user.run("exit")
    spec = see(name)["spec"]
    assert (spec["nodeName"], spec["hostPID"], spec["hostNetwork"]) == ("worker-1", True, True)
    assert spec["containers"][0]["securityContext"] == {"privileged": True}


def test_a_custom_profile_changes_the_container() -> None:
    user = terminal()
    user.run("cat > custom.yaml <<EOF\nenv: [{name: ENV_VAR_1, value: value_1}]\n"
             "securityContext: {capabilities: {add: [NET_ADMIN, SYS_TIME]}}\nEOF")
    user.run("kubectl debug web --image=busybox:1.36 -c custom --profile=general --custom=custom.yaml -- env")
    user.wait(5)
    assert "ENV_VAR_1=value_1" in user.run("kubectl logs web -c custom")
    container = see("web")["spec"]["ephemeralContainers"][-1]
    assert "NET_ADMIN" in container["securityContext"]["capabilities"]["add"]


@pytest.mark.parametrize(
    ("flags", "sentence"),
    [
        ("web", "you must specify --image when not using --copy-to."),
        ("web --image=busybox --replace", "--replace may only be used with --copy-to."),
        ("web --copy-to=x", "you must specify --image, --set-image or command arguments."),
        ("web --image=busybox -t", "-i/--stdin is required for containers with -t/--tty=true"),
        ("web --image=busybox --profile=none", "unknown profile: none"),
        ("service/kubernetes --image=busybox", "not supported by debug"),
        ("nobody --image=busybox", 'pods "nobody" not found'),
    ],
)
def test_impossible_requests_are_refused(flags: str, sentence: str) -> None:
    assert sentence in terminal().run(f"kubectl debug {flags}; echo $?")
