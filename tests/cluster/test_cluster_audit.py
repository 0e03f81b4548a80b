"""The audit policy in the cluster's file, or beside it."""

from __future__ import annotations

from pathlib import Path

import pytest

from orrery.apiserver.audit.policy import USUAL, AuditedResources, AuditPolicy, AuditRule
from orrery.cluster import ConfigError, default_config, parse

POLICY = """
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: RequestResponse
  resources: [{group: "", resources: [pods]}]
- level: Metadata
  nonResourceURLs: [/api*]
"""
CLUSTER = """
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
apiServer:
  extraArgs: [{name: audit-policy-file, value: /etc/kubernetes/audit.yaml}]
"""
FOUND = AuditPolicy(
    (
        AuditRule("RequestResponse", resources=(AuditedResources("", ("pods",)),)),
        AuditRule("Metadata", paths=("/api*",)),
    ),
    ("RequestReceived",),
)


def test_the_policy_is_a_document_of_the_file_or_a_file_beside_it(tmp_path: Path) -> None:
    (tmp_path / "audit.yaml").write_text(POLICY)
    assert parse(CLUSTER, base=tmp_path).audit.policy == FOUND
    assert parse(f"{CLUSTER}---{POLICY}").audit.policy == FOUND
    assert parse(POLICY).audit.policy == FOUND
    assert default_config().audit.policy == USUAL


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("level: Metadata", "level: Meta", "Meta"),
        ("omitStages: [RequestReceived]", "omitStages: [Received]", "Received"),
        ("nonResourceURLs: [/api*]", "nonResourceURLs: [/api*]\n  namespaces: [a]", "write two rules"),
        ("[/api*]", "[/api/*/pods]", "only at its end"),
        ("resources: [pods]", "resourceNames: [web]", "without resources"),
        ("kind: Policy", "kind: Polcy", "Polcy"),
    ],
)
def test_a_mistake_in_the_policy_is_refused(old: str, new: str, message: str) -> None:
    with pytest.raises(ConfigError, match=message):
        parse(POLICY.replace(old, new))


def test_a_rule_overrides_whether_managed_fields_are_omitted() -> None:
    rules = parse(f"{POLICY}  omitManagedFields: false\nomitManagedFields: true\n").audit.policy.rules
    assert [rule.omits_managed_fields for rule in rules] == [True, False]


def test_policy_files_may_be_utf_16_and_their_mistakes_name_the_file(tmp_path: Path) -> None:
    (tmp_path / "audit.yaml").write_text(POLICY, "utf-16")
    assert parse(CLUSTER, base=tmp_path).audit.policy == FOUND
    (tmp_path / "audit.yaml").write_text(POLICY.replace("level: Metadata", "level: Meta"))
    with pytest.raises(ConfigError, match=r"in /etc/kubernetes/audit\.yaml, line 8"):
        parse(CLUSTER, base=tmp_path)
