"""kubeadm's files still start a cluster if they name files that are only on a real control plane."""

from pathlib import Path

import pytest

from orrery.cluster import default_config, parse

KUBEADM = "apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\n"


@pytest.mark.parametrize(("flag", "others"), [
    ("admission-control-config-file", "enable-admission-plugins: 'NodeRestriction,EventRateLimit'"),
    ("audit-policy-file", ""),
    ("authentication-token-webhook-config-file", ""),
    ("authorization-policy-file", "authorization-mode: 'Node,RBAC,ABAC'"),
    ("authorization-webhook-config-file", "authorization-mode: Webhook"),
    ("egress-selector-config-file", ""),
])
def test_a_flag_without_its_file_is_a_warning(tmp_path: Path, flag: str, others: str) -> None:
    config = parse(f"{KUBEADM}apiServer: {{extraArgs: {{{flag}: /etc/x.yaml, {others}}}}}", base=tmp_path)
    (warning,), usual = config.warnings, default_config()
    assert flag in warning and "put x.yaml beside this file" in warning
    assert (config.access, config.admission, config.egress) == (usual.access, usual.admission, usual.egress)
