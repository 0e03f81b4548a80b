"""When quotas are counted again, how migrations end, and what the status of a policy says about its parameters."""

from typing import Any

import kube
import pytest
from memory_lab import at, condition
from sync_lab import SyncLab, pod

from orrery.controllers.api.policy_status import PolicyStatusController
from orrery.controllers.api.resource_quota import ResourceQuotaController
from orrery.controllers.api.storage_migration import StorageMigrationController
from orrery.machinery.objects import Document
from orrery.machinery.resources import CONFIGMAPS, CUSTOMRESOURCEDEFINITIONS, RESOURCEQUOTAS
from orrery.machinery.resources import STORAGEVERSIONMIGRATIONS as MIGRATIONS
from orrery.machinery.resources import VALIDATINGADMISSIONPOLICIES as POLICIES

HARD = {"pods": "9", "configmaps": "9", "services.nodeports": "9"}


@pytest.mark.parametrize(("change", "after_s"), [
    (pod("a", "Succeeded"), 0.5), (kube.service(type="NodePort"), 0.5),
    (kube.thing("ResourceQuota", "q", spec={"hard": {"pods": "5"}}), 0),
    (pod("b"), 300), (None, 0.5),
])
def test_a_quota_is_counted_soon_after_its_use_falls_or_changes_and_otherwise_every_five_minutes(
    change: Any, after_s: float
) -> None:
    lab = SyncLab(
        ResourceQuotaController, kube.thing("ResourceQuota", "q", spec={"hard": HARD}), pod("a"), kube.service(),
        kube.thing("ConfigMap", "c")
    )
    assert lab.status(RESOURCEQUOTAS, "q")["used"] == {"pods": "1", "configmaps": "1", "services.nodeports": "0"}
    if change:
        lab.put(change)
    else:
        lab.remove(CONFIGMAPS, "c")
    lab.run(700)
    assert lab.times("update") == [0, after_s] and len(lab.reports()) == 2


def migration(name: str = "m", plural: str = "configmaps", group: str = "", born_s: int = 0, **status: Any) -> Document:
    return kube.thing(MIGRATIONS.kind, name, version=MIGRATIONS.api_version, namespace="", metadata={
        "creationTimestamp": at(born_s)
    },
                      spec={"resource": {"group": group, "resource": plural}}, status=status)


def states(lab: SyncLab) -> dict[str, str]:
    return {each["type"]: each["status"] for each in lab.status(MIGRATIONS, "m")["conditions"]}


@pytest.mark.parametrize(("code", "result"), [
    (404, "Succeeded"), (409, "Succeeded"), (403, "Failed"), (429, ""), (500, ""), (503, ""), (504, ""),
])
def test_a_migration_skips_changed_objects_repeats_after_server_errors_and_fails_after_others(
    code: int, result: str
) -> None:
    lab = SyncLab(StorageMigrationController, kube.thing("ConfigMap", "a"), kube.thing("ConfigMap", "b"))
    lab.fail("patch configmaps/a", code)
    lab.put(migration())
    assert states(lab) == ({"Running": "False", result: "True"} if result else {"Running": "True"})
    assert bool(lab.times("patch configmaps/b")) == (result == "Succeeded")
    assert lab.status(MIGRATIONS, "m")["resourceVersion"] == "3"


def test_migrations_of_a_kind_run_from_the_oldest_on_and_only_once() -> None:
    ended = (migration(kind.lower(), conditions=[condition(kind)]) for kind in ("Succeeded", "Failed"))
    lab = SyncLab(
        StorageMigrationController, migration("a"), migration("b", born_s=-1), *ended, migration("m", "nothing")
    )
    assert [line.split("/")[1] for line in lab.writes()] == ["b", "b", "a", "a", "m"]
    assert states(lab)["Failed"] == "True"


@pytest.mark.parametrize((
    "trouble", "stored", "reason"
), [("", ["v2"], "MigrationSucceeded"), ("refused", ["v1", "v2"], "MigrationFailed"),
                                                           ("changed", ["v1", "v2"], "MigrationSucceeded")])
def test_a_definition_forgets_old_versions_only_after_an_undisturbed_migration(
    trouble: str, stored: list[str], reason: str
) -> None:
    versions = [{"name": name, "served": True, "storage": name == "v2"} for name in ("v1", "v2")]
    names = {"plural": "things", "singular": "thing", "kind": "Thing", "listKind": "ThingList"}
    definition = kube.thing(
        "CustomResourceDefinition", "things.example.com", version=CUSTOMRESOURCEDEFINITIONS.api_version, namespace="",
        spec={"group": "example.com", "names": names, "scope": "Namespaced", "versions": versions},
        status={"storedVersions": ["v1", "v2"], "acceptedNames": names, "conditions": [condition("Established")]},
    )
    lab = SyncLab(StorageMigrationController, definition)
    lab.api.objects["things", "default", "a"] = kube.thing("Thing", "a", metadata={"resourceVersion": "1"})
    lab.fail("patch things", 403 if trouble == "refused" else 404)
    lab.api.store(MIGRATIONS, migration(plural="things", group="example.com"))
    while not lab.times("list things"):
        lab.run(0.0001)
    if trouble == "changed":
        lab.change(CUSTOMRESOURCEDEFINITIONS, "things.example.com", {"spec": {"versions": versions[1:]}})
    lab.run(1)
    assert lab.status(CUSTOMRESOURCEDEFINITIONS, "things.example.com")["storedVersions"] == stored
    assert lab.condition(CUSTOMRESOURCEDEFINITIONS, "things.example.com", "StorageMigrating") == ("False", reason)


@pytest.mark.parametrize(("version", "kind", "field", "warns"), [
    ("v1", "ConfigMap", "data", False), ("v1", "ConfigMap", "spec", True), ("apps/v1", "Deployment", "data", True),
    ("example.com/v1", "Thing", "size", False), ("example.com/v1", "Thing", "data", True),
    ("unknown.com/v1", "Thing", "data", False),
])
def test_the_fields_of_parameters_are_checked_if_their_kind_is_known(
    version: str, kind: str, field: str, warns: bool
) -> None:
    lab = SyncLab(PolicyStatusController)
    schema = {"type": "object", "properties": {"size": {"type": "integer"}},
              "x-kubernetes-group-version-kind": [{"group": "example.com", "version": "v1", "kind": "Thing"}]}
    lab.api.pages = {
        "/apis/example.com/v1": {},
        "/openapi/v3/apis/example.com/v1": {"components": {"schemas": {"a": {}, "b": schema}}}
    }
    lab.put(kube.thing(POLICIES.kind, "p", version=POLICIES.api_version, namespace="", spec={
        "paramKind": {"apiVersion": version, "kind": kind}, "validations": [{"expression": f"has(params.{field})"}],
        "matchConstraints": {
            "resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"], "operations": ["*"]}]
        },
    }))
    assert bool(lab.status(POLICIES, "p")["typeChecking"]) == warns and len(lab.writes()) == 1
