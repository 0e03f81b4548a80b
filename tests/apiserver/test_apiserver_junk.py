"""Invalid requests: the server answers every body, path, query and header, and none crashes it."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import orjson
import pytest
import yaml
from apiserver_lab import DEPLOYMENTS, Lab, config_map, deployment, pod

from orrery.kernel import RandomStream
from orrery.machinery.objects import deep_copy
from orrery.machinery.resources import RESOURCES, by_kind

pytestmark = pytest.mark.integration

JUNK: tuple[Any, ...] = (
    None, "", "abc", "10.96.0.300", "../../x", "a" * 300, "-1", "\u0000", "é", -1, 0, 1, 1.5, 2**31, 2**63, True,
    [], {}, [None], [[]], [{}], {"": ""}, {"a": None}, {"$patch": "delete"}, {"$patch": 7}, ["None"], ["abc"], "None",
    "2026-01-01T00:00:00Z", "99%", "%", "1Ti", "1e400",
)
KEYS = (
    "metadata", "spec", "status", "clusterIP", "clusterIPs", "ports", "nodePort", "externalName", "type", "selector",
    "template", "containers", "resources", "limits", "requests", "finalizers", "labels", "annotations", "name",
    "namespace", "ownerReferences", "generateName", "resourceVersion", "uid", "priorityClassName", "tolerations",
    "replicas", "deleteOptions", "target", "subsets", "endpoints", "data", "stringData", "taints", "conditions",
    "gracePeriodSeconds", "preconditions", "propagationPolicy", "ipFamilies", "$setElementOrder/containers",
)
QUERIES = (
    "limit", "continue", "resourceVersion", "resourceVersionMatch", "labelSelector", "fieldSelector", "dryRun",
    "fieldValidation", "includeObject", "gracePeriodSeconds", "propagationPolicy", "watch", "timeoutSeconds",
    "sendInitialEvents", "allowWatchBookmarks", "verbose", "exclude",
)
WORDS = ("true", "0", "1", "5", "-1", "abc", "x in", "a=b,c", "spec.nodeName=a", "metadata.name=web", "Exact",
         "NotOlderThan", "Strict", "All", "Orphan", "99999999999999999999", "!!", "eyJ2IjoxfQ", "é", "")
TYPES = (
    "", "application/json", "application/yaml", "application/json-patch+json", "application/merge-patch+json",
    "application/strategic-merge-patch+json", "application/apply-patch+yaml", "application/vnd.kubernetes.protobuf",
    "x",
)
ACCEPTS = (
    "", "application/json;as=Table;v=v1;g=meta.k8s.io", "application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io",
    "text/html", ";;;=,,", "*/*",
)
SERVICE: dict[str, Any] = {"metadata": {"name": "web"}, "spec": {"ports": [{"port": 80}], "type": "NodePort"}}
_DEFAULT = "/api/v1/namespaces/default"
SAMPLES: tuple[tuple[str, dict[str, Any]], ...] = (
    (f"{_DEFAULT}/pods", pod()),
    ("/apis/apps/v1/namespaces/default/deployments", deployment()),
    (f"{_DEFAULT}/configmaps", config_map("web", {"a": "1"})),
    (f"{_DEFAULT}/services", SERVICE),
    (f"{_DEFAULT}/secrets", {"metadata": {"name": "web"}, "stringData": {"a": "b"}}),
    (f"{_DEFAULT}/pods/web/binding", {"metadata": {"name": "web"}, "target": {"kind": "Node", "name": "worker-1"}}),
    (f"{_DEFAULT}/pods/web/eviction", {"metadata": {"name": "web"}, "deleteOptions": {"gracePeriodSeconds": 3}}),
    (f"{_DEFAULT}/pods/web/status", {"metadata": {"name": "web"}, "status": {"phase": "Running"}}),
    ("/apis/apps/v1/namespaces/default/deployments/web/scale", {"metadata": {"name": "web"}, "spec": {"replicas": 2}}),
    (f"{_DEFAULT}/configmaps/web", {"kind": "DeleteOptions", "apiVersion": "v1", "gracePeriodSeconds": 1}),
    ("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices",
     {"metadata": {"name": "web"}, "addressType": "IPv4", "endpoints": [{"addresses": ["10.0.0.1"]}]}),
    (f"{_DEFAULT}/endpoints",
     {"metadata": {"name": "web"}, "subsets": [{"addresses": [{"ip": "10.0.0.1"}], "ports": [{"port": 1}]}]}),
    ("/apis/coordination.k8s.io/v1/namespaces/default/leases",
     {"metadata": {"name": "web"}, "spec": {"holderIdentity": "a", "leaseDurationSeconds": 5}}),
    (f"{_DEFAULT}/events", {"metadata": {"name": "web"}, "involvedObject": {"namespace": "default"}, "reason": "R"}),
    ("/api/v1/nodes", {"metadata": {"name": "web"}, "spec": {"taints": [{"key": "a", "effect": "NoSchedule"}]},
                       "status": {"conditions": [{"type": "Ready", "status": "True"}], "capacity": {"cpu": "1"}}}),
    ("/api/v1/namespaces", {"metadata": {"name": "web"}, "spec": {"finalizers": ["kubernetes"]}}),
    ("/api/v1/namespaces/web/finalize", {"metadata": {"name": "web"}, "spec": {}}),
)


PLURALS = tuple(resource.plural for resource in RESOURCES)


class Fuzz:
    """Generates almost valid requests from a seed."""

    def __init__(self, random: RandomStream) -> None:
        self.random = random

    def request(self) -> tuple[str, str, Any]:
        """Method, path and body, which usually match."""
        random = self.random
        path, sample = random.choice(SAMPLES)
        method = random.choice(("POST", "POST", "PUT", "PATCH", "PATCH", "DELETE"))
        if method != "POST" and path.rpartition("/")[2] in PLURALS:
            path += "/web" + random.choice(("", "", "", "/status"))
        if random.chance(0.2):
            path = self.path()
        if random.chance(0.1):
            method = random.choice(("GET", "BREW", "POST"))
        return method, path, self.body(sample)

    def body(self, sample: dict[str, Any]) -> Any:
        document: Any = deep_copy(sample)
        for _ in range(self.random.below(4)):
            document = self.spoiled(document, 0)
        form = self.random.below(20)
        if form == 0:
            return orjson.dumps(document)[: self.random.below(60)]
        if form == 1:
            return self.random.choice(JUNK)
        if form == 2:
            path = "/" + "/".join(self.random.choice(KEYS) for _ in range(self.random.between(1, 3)))
            operation = self.random.choice(("add", "remove", "replace", "test", "move", "copy", "x"))
            return [{"op": operation, "path": path, "value": self.random.choice(JUNK), "from": "/spec"}]
        if form < 10:
            return orjson.dumps(document)
        return document

    def spoiled(self, value: Any, depth: int) -> Any:
        random = self.random
        if isinstance(value, dict) and value and (depth == 0 or random.chance(0.8)):
            key = random.choice(list(value)) if random.chance(0.7) else random.choice(KEYS)
            return {**value, key: self.spoiled(value.get(key), depth + 1)}
        if isinstance(value, list) and value and random.chance(0.8):
            at = random.below(len(value))
            return [self.spoiled(item, depth + 1) if i == at else item for i, item in enumerate(value)]
        return deep_copy(random.choice(JUNK))

    def path(self) -> str:
        random = self.random
        resource = random.choice(RESOURCES)
        namespace = random.choice(("default", "default", "default", "kube-system", "nowhere", ""))
        name = random.choice(("web", "web", "", "kubernetes", "x y", "é"))
        subresources = ["", "", *(sub.name for sub in resource.subresources)]
        return resource.path(namespace, name, random.choice(subresources) if name else "")

    def query(self) -> dict[str, str]:
        random = self.random
        if random.chance(0.7):
            return {}
        return {random.choice(QUERIES): random.choice(WORDS) for _ in range(random.below(3))}

    def content_type(self, method: str) -> str:
        if self.random.chance(0.1):
            return self.random.choice(TYPES)
        return self.random.choice(TYPES[3:6]) if method == "PATCH" else ""

    def accept(self) -> str:
        return self.random.choice(ACCEPTS) if self.random.chance(0.2) else ""


@pytest.mark.parametrize("seed", range(4))
def test_invalid_requests_are_answered(seed: int) -> None:
    lab = Lab(seed=seed)
    fuzz = Fuzz(lab.kernel.stream("fuzz"))
    codes: dict[int, int] = {}

    async def ask() -> None:
        for _ in range(700):
            method, path, body = fuzz.request()
            response = await lab.ask(
                method, path, body, query=fuzz.query(), content_type=fuzz.content_type(method), accept=fuzz.accept()
            )
            codes[response.code] = codes.get(response.code, 0) + 1

    async def watch() -> None:
        for _ in range(60):
            response, stream = await lab.open_watch(fuzz.path(), query=fuzz.query(), accept=fuzz.accept())
            codes[response.code] = codes.get(response.code, 0) + 1
            if fuzz.random.chance(0.5):
                stream.close()

    async def watch_all() -> None:
        """Watches everything, as tables and as plain objects, while the invalid requests arrive."""
        for resource in RESOURCES:
            for accept in ACCEPTS[:3]:
                response, _ = await lab.open_watch(resource.path(), accept=accept, query={"resourceVersion": "0"})
                assert response.ok

    for work in (watch(), watch_all(), ask()):
        task = lab.client.spawn(work, name="fuzz")
        lab.settle(60)
        assert [repr(bug) for bug in lab.kernel.faults.bugs] == []
        assert task.done and task.error is None
    assert len(codes) >= 8 and codes[200] > 30 and codes[201] > 10, codes


def test_extremely_large_yaml_numbers_are_answered() -> None:
    lab = Lab()
    for field in ("replicas", "minReadySeconds"):
        text = f"metadata: {{name: web}}\nspec: {{{field}: {2**70}, selector: {{}}, template: {{}}}}".encode()
        path = "/apis/apps/v1/namespaces/default/deployments"
        assert lab.call("POST", path, text, content_type="application/yaml").code == 400


def test_an_integer_beyond_64_bits_is_refused_where_no_schema_has_checked_it() -> None:
    lab, huge = Lab(), 1 << 70
    names = {"plural": "things", "singular": "thing", "kind": "Thing", "listKind": "ThingList"}
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    lab.ok("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
        "metadata": {"name": "things.example.org"}, "spec": {
            "group": "example.org", "scope": "Namespaced", "names": names,
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
        },
    })
    lab.settle(2)
    path = "/apis/example.org/v1/namespaces/default/things"
    thing = {"apiVersion": "example.org/v1", "kind": "Thing", "metadata": {"name": "a"}}
    assert lab.fails("POST", path, {**thing, "size": huge})[0] == 400
    lab.ok("POST", path, thing)
    change = {"size": -huge}
    assert lab.fails("PATCH", f"{path}/a", change, content_type="application/merge-patch+json")[0] == 400
    a_pod = pod("a", metadata={"annotations": {"size": huge}})
    assert lab.fails("POST", "/api/v1/namespaces/default/pods", a_pod)[0] == 400


def without_a_name(value: Any) -> Iterator[Any]:
    """The value with one of the names in it left out, for each of them."""
    if isinstance(value, list):
        for at, item in enumerate(value):
            yield from ([*value[:at], other, *value[at + 1 :]] for other in without_a_name(item))
    elif isinstance(value, dict):
        for key, item in value.items():
            if key == "name":
                yield {field: one for field, one in value.items() if field != key}
            yield from ({**value, key: other} for other in without_a_name(item))


def test_what_runs_before_validation_does_not_rely_on_names() -> None:
    lab = Lab()
    lab.ok("POST", f"{_DEFAULT}/serviceaccounts", {"metadata": {"name": "mounted"}})
    limits = {"limits": [{"type": "Container", "default": {"cpu": "9"}}]}
    lab.ok("POST", f"{_DEFAULT}/limitranges", {"metadata": {"name": "usual"}, "spec": limits})
    plain = pod(spec={"serviceAccountName": "mounted", "volumes": [{"name": "cache", "emptyDir": {}}]})
    for obj in (plain, *yaml.safe_load(Path(__file__).with_name("every_field.yaml").read_text())):
        resource = by_kind(obj["apiVersion"], obj["kind"])
        assert resource is not None
        for body in without_a_name(obj):
            assert lab.call("POST", resource.path("default"), body, query={"dryRun": "All"}).code < 500


def test_one_mistake_does_not_break_the_check_for_another() -> None:
    lab, jobs = Lab(), "/apis/batch/v1/namespaces/default/jobs"
    job = {"metadata": {"name": "web"}, "spec": {"template": {"spec": pod(spec={"restartPolicy": "Never"})["spec"]}}}
    lab.ok("POST", jobs, job)
    lab.ok("POST", DEPLOYMENTS, deployment())
    for path, patch in (
        (f"{DEPLOYMENTS}/web/status", {"status": {"replicas": -1}}),
        (f"{jobs}/web/status", {"status": {"active": -1}}),
        (f"{jobs}/web", {"spec": {"selector": {"matchExpressions": [{"key": "a", "operator": "Is"}]}}}),
    ):
        assert lab.fails("PATCH", path, patch, content_type="application/merge-patch+json")[0] == 422
    for spec in ({"containers": [], "resources": {"requests": {"cpu": "1"}}}, {"volumes": [{"ephemeral": {}}]}):
        assert lab.fails("POST", f"{_DEFAULT}/pods", pod(spec=spec))[0] == 422
