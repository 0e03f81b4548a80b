"""Python's other clients work with a custom resource: lightkube, kr8s, and an operator written with kopf."""

import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from urllib.request import urlopen

import kr8s
import pytest
from kr8s.objects import Pod, new_class
from lightkube import ApiError, Client, KubeConfig
from lightkube.generic_resource import GenericNamespacedResource, create_namespaced_resource
from lightkube.models.meta_v1 import ObjectMeta
from lightkube.resources.apiextensions_v1 import CustomResourceDefinition
from lightkube.types import PatchType
from live_server import LiveServer
from waiting import HANG_S, until

from orrery.bench.ports import free_port

pytestmark = [pytest.mark.integration, pytest.mark.clients]

GARDENS: dict[str, Any] = {
    "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
    "metadata": {"name": "gardens.example.com"},
    "spec": {
        "group": "example.com", "scope": "Namespaced",
        "names": {"plural": "gardens", "singular": "garden", "kind": "Garden"},
        "versions": [{
            "name": "v1", "served": True, "storage": True, "subresources": {"status": {}},
            "schema": {"openAPIV3Schema": {"type": "object", "properties": {
                "spec": {"type": "object", "properties": {"size": {"type": "integer", "minimum": 1}}},
                "status": {"type": "object", "x-kubernetes-preserve-unknown-fields": True},
            }}},
        }],
    },
}
OPERATOR = """
import kopf

@kopf.on.create("example.com", "v1", "gardens")
def plant(spec, patch, **_):
    patch.status["trees"] = 2 * spec["size"]

@kopf.on.delete("example.com", "v1", "gardens")
def clear(**_):
    pass
"""
Garden = create_namespaced_resource("example.com", "v1", "Garden", "gardens")


@pytest.fixture(scope="module")
def client(server: LiveServer) -> Iterator[Client]:
    """A cluster with the custom resource."""
    server.real_time(5)
    client = Client(config=KubeConfig.from_file(str(server.kubeconfig)), namespace="default")
    client.create(CustomResourceDefinition.from_dict(GARDENS))
    until_served(lambda: [*client.list(Garden)] == [])
    yield client
    client.delete(CustomResourceDefinition, "gardens.example.com")


def until_served(reached: Callable[[], bool]) -> None:
    """The API server refuses requests for a kind or an object that it does not have yet."""
    def look() -> bool:
        try:
            return reached()
        except ApiError:
            return False

    until(look)


def garden(name: str, size: int) -> GenericNamespacedResource:
    return Garden(metadata=ObjectMeta(name=name), spec={"size": size})


def test_lightkube_creates_patches_watches_and_deletes(client: Client) -> None:
    made = client.create(garden("light", 1))
    changes = client.watch(Garden, resource_version=made.metadata.resourceVersion)
    client.patch(Garden, "light", {"spec": {"size": 2}}, patch_type=PatchType.MERGE)
    kind, changed = next(iter(changes))
    assert (kind, changed.spec) == ("MODIFIED", {"size": 2})
    with pytest.raises(ApiError, match="should be greater than or equal to 1"):
        client.patch(Garden, "light", {"spec": {"size": 0}}, patch_type=PatchType.MERGE)
    client.delete(Garden, "light")


def test_kr8s_finds_and_changes_objects(client: Client, server: LiveServer) -> None:
    api = kr8s.api(kubeconfig=str(server.kubeconfig))
    kind = new_class("Garden", "example.com/v1", namespaced=True)
    made = kind({"metadata": {"name": "eight", "namespace": "default"}, "spec": {"size": 8}}, api=api)
    made.create()
    made.label(season="spring")
    found = [*kr8s.get("gardens.example.com", label_selector={"season": "spring"}, api=api)]
    assert [each.raw["spec"] for each in found] == [{"size": 8}]
    made.delete()
    until_served(lambda: not made.exists())


def test_kr8s_forwards_a_port(server: LiveServer) -> None:
    server.real_time(5)
    container = {"name": "web", "image": "nginx:1.27", "readinessProbe": {"tcpSocket": {"port": 80}}}
    manifest = {"metadata": {"name": "forwarded"}, "spec": {"containers": [container]}}
    pod = Pod(manifest, api=kr8s.api(kubeconfig=str(server.kubeconfig)))
    pod.create()
    pod.wait("condition=Ready", timeout=HANG_S)
    with pod.portforward(80, free_port()) as port, urlopen(f"http://127.0.0.1:{port}", timeout=HANG_S) as answer:
        assert b"Welcome to nginx" in answer.read()


def test_an_operator_written_with_kopf_reconciles(client: Client, server: LiveServer, tmp_path: Path) -> None:
    (tmp_path / "operator.py").write_text(OPERATOR)
    log = (tmp_path / "operator.log").open("wb")
    operator = subprocess.Popen(
        [sys.executable, "-m", "kopf", "run", "--namespace=default", "--liveness=", str(tmp_path / "operator.py")],
        env={**os.environ, "KUBECONFIG": str(server.kubeconfig), "HOME": str(tmp_path)}, stdout=log, stderr=log,
    )
    try:
        client.create(garden("kept", 3))
        until_served(lambda: (client.get(Garden, "kept").status or {}).get("trees") == 6)
        client.delete(Garden, "kept")
        until_served(lambda: "kept" not in [each.metadata.name for each in client.list(Garden)])
    finally:
        operator.terminate()
        operator.wait(HANG_S)
        log.close()
