"""The steps of a request as the page gets them: its handler, late refusals, and where it goes after the chain."""

from collections.abc import Callable

import pytest
from apart import apart

from orrery.cluster import default_config
from orrery.images.addons import documents
from orrery.kernel import SECOND
from orrery.machinery.resources import CUSTOMRESOURCEDEFINITIONS, INGRESSES, PODS, SERVICES
from orrery.records.interiors import InteriorRecord, RequestPart
from orrery.records.texts import all_text
from orrery.run.simulation import Simulation
from orrery.teaching.scenes import api, manifests, state, terminal


@pytest.fixture(scope="module")
def run() -> Simulation:
    """A cluster with one Pod. Tests use copies of it."""
    made = Simulation(1, default_config())
    made.actions.apply([manifests.pod("web")])
    _until(made, lambda: state.ready_pods(made, "web"))
    return made


def _until(run: Simulation, reached: Callable[[], object]) -> None:
    for _ in range(300):
        if reached():
            return
        run.kernel.run_for(SECOND)
    raise AssertionError("not reached")


def _steps(run: Simulation, resource: str) -> dict[str, str]:
    """Verdict and reason of each step of a person's last request for a resource, a moment later."""
    run.kernel.run_for(2 * SECOND)
    run.store.settle()
    parts = [record.part for record in run.store.records.values() if isinstance(record, InteriorRecord)]
    requests = [part for part in parts if isinstance(part, RequestPart) and part.resource == resource]
    last = max((part for part in requests if not part.by_cluster), key=lambda part: part.started_ns)
    return {each.stage: f"{each.verdict} {all_text(each.reason)}" for each in last.stages}


@pytest.mark.integration
def test_a_refusal_is_shown_at_its_step_with_its_reason(run: Simulation) -> None:
    def check() -> None:
        api.send(run, "missing", "GET", f"{PODS.path('default')}/none")
        assert _steps(run, "pods")["storage"] == 'deny pods "none" not found'
        terminal.type_line(run, "token", "kubectl get --raw /api/v1/pods --token=wrong")
        assert _steps(run, "pods")["authentication"].startswith("deny bearer token: [invalid bearer token")

    apart(check)


def test_a_write_names_its_watchers_and_a_read_or_a_dry_run_has_none(run: Simulation) -> None:
    def check() -> None:
        path = f"{PODS.path('default')}/web"
        api.send(run, "read", "GET", path)
        assert "watch" not in _steps(run, "pods")
        api.send(run, "dry", "DELETE", path, query={"dryRun": "All"})
        assert "watch" not in _steps(run, "pods")
        api.send(run, "gone", "DELETE", path, query={"gracePeriodSeconds": "0"})
        watchers = _steps(run, "pods")["watch"]
        assert "kube-scheduler" in watchers and "kubelet" in watchers and "kubelet ×" not in watchers

    apart(check)


@pytest.mark.parametrize(("line", "resource", "call"), [
    ("kubectl attach web", "pods/attach", "Attach"), ("kubectl exec web -- true", "pods/exec", "Exec"),
])
def test_a_stream_names_its_kubelet_and_runtime(run: Simulation, line: str, resource: str, call: str) -> None:
    def check() -> None:
        node = state.node_of(state.pods(run, "web")[0])
        terminal.type_line(run, "stream", line)
        connect = _steps(run, resource)["connect"]
        assert f"stream to {node}/kubelet" in connect and f"{node}/containerd (CRI {call})" in connect

    apart(check)


@pytest.mark.integration
def test_an_ingress_controller_gets_an_ingress_and_writes_its_status(run: Simulation) -> None:
    def check() -> None:
        run.actions.apply(documents("ingress-nginx"))
        _until(run, lambda: state.ready_pods(run, "ingress-nginx"))
        service = f"{SERVICES.path('ingress-nginx')}/ingress-nginx-controller"
        api.send(run, "address", "PATCH", service, {"spec": {"type": "NodePort"}}, content_type=api.MERGE_PATCH)
        run.kernel.run_for(5 * SECOND)
        spec = {"ingressClassName": "nginx", "defaultBackend": {"service": {"name": "web", "port": {"number": 80}}}}
        api.send(run, "ingress", "POST", INGRESSES.path("default"), {"metadata": {"name": "shop"}, "spec": spec})
        run.kernel.run_for(SECOND)
        run.store.settle()
        mine = [
            record.part for record in run.store.records.values()
            if isinstance(record, InteriorRecord) and isinstance(record.part, RequestPart)
            and (record.part.verb, record.part.resource) == ("create", "ingresses")
        ]
        steps = {each.stage: all_text(each.reason) for each in mine[0].stages}
        assert "ingress-nginx" in steps["watch"]
        assert "ingress-nginx: update ingresses/status" in steps["reaction"]

    apart(check)


def test_a_custom_resource_is_pruned_defaulted_and_checked_by_its_rules(run: Simulation) -> None:
    def check() -> None:
        spec = {
            "type": "object", "properties": {"keep": {"type": "integer", "default": 7}},
            "x-kubernetes-validations": [{"rule": "self.keep > 0"}],
        }
        schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}}
        versions = [{"name": name, "served": True, "storage": name == "v1", "schema": schema} for name in ("v1", "v2")]
        api.send(run, "definition", "POST", CUSTOMRESOURCEDEFINITIONS.path(""), {
            "metadata": {"name": "backups.example.com"},
            "spec": {"group": "example.com", "scope": "Cluster", "names": {"plural": "backups", "kind": "Backup"},
                     "versions": versions},
        })
        run.kernel.run_for(2 * SECOND)
        backup = {"apiVersion": "example.com/v2", "kind": "Backup", "metadata": {"name": "a"}, "spec": {"typo": 1}}
        api.send(run, "backup", "POST", "/apis/example.com/v2/backups", backup)
        steps = _steps(run, "backups")
        assert "backups.example.com, version v2; stored as example.com/v1" in steps["handler"]
        assert steps["decoding"].startswith("changed unknown fields pruned: spec.typo; defaults set: spec.keep")
        assert "CEL rules" in steps["validation"]

    apart(check)
