"""Environment variables from a file that an init container writes (``fileKeyRef``)."""

from typing import Any

import pytest
from kubelet_lab import KubeletLab

from orrery.node.kubelet.containers.environment import NoEnvironment, variable_in


def test_a_file_has_quoted_values() -> None:
    text = "# colours\nONE='red'\n\n  TWO='light\nblue' # both\nTHREE=''\n"
    assert [variable_in(text, name) for name in ("ONE", "TWO", "THREE", "FOUR")] == ["red", "light\nblue", "", None]


def test_a_file_is_read_up_to_the_first_value() -> None:
    assert variable_in("NONE= # empty\r\nONE='red'\nONE='blue'\nnonsense", "ONE") == "red"


@pytest.mark.parametrize("line", ["A=blue", "A ='b'", "A= 'b'", "A='b'#c", "A='b", "='b'", "A", "A="])
def test_other_lines_are_invalid(line: str) -> None:
    with pytest.raises(NoEnvironment, match="couldn't parse env file"):
        variable_in(f"{line}\n", "ONE")


def pod(lab: KubeletLab, name: str, **reference: Any) -> None:
    mount = [{"name": "shared", "mountPath": "/shared"}]
    write = {"name": "write", "image": "busybox", "volumeMounts": mount,
             "command": ["sh", "-c", "echo \"COLOUR='red'\" > /shared/all.env"]}
    source = {"volumeName": "shared", "path": "all.env", "key": "COLOUR", **reference}
    read = {"name": "main", "image": "busybox", "command": ["sh", "-c", "test \"$COLOUR\" = red"],
            "env": [{"name": "COLOUR", "valueFrom": {"fileKeyRef": source}}]}
    lab.pod(name, read, initContainers=[write], restartPolicy="Never", volumes=[{"name": "shared", "emptyDir": {}}])
    lab.run(8)


def test_a_container_gets_the_value_that_another_has_written() -> None:
    lab = KubeletLab()
    pod(lab, "good")
    pod(lab, "optional", key="SIZE", optional=True)
    pod(lab, "bad", key="SIZE")
    phases = [lab.see(name)["status"]["phase"] for name in ("good", "optional", "bad")]
    assert phases == ["Succeeded", "Failed", "Pending"]
    message = lab.container("bad")["state"]["waiting"]["message"]
    assert 'key "SIZE" not found in file "/var/lib/kubelet/pods/' in message and message.endswith('/shared/all.env"')
