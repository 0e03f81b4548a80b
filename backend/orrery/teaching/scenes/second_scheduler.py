"""A second kube-scheduler, as the documentation's page "Configure Multiple Schedulers" runs it."""

from typing import Any

from orrery.teaching.scenes import manifests

NAME, SYSTEM = "my-scheduler", "kube-system"
FOLDER, FILE = "/etc/kubernetes/my-scheduler", "my-scheduler-config.yaml"


def documents(configuration: str) -> list[dict[str, Any]]:
    """A Deployment of one, its ServiceAccount with kube-scheduler's roles, and the ConfigMap that holds its
    KubeSchedulerConfiguration."""
    deployment = manifests.deployment(NAME, replicas=1, image="registry.k8s.io/kube-scheduler:v1.37.0")
    deployment["metadata"]["namespace"] = SYSTEM
    spec = deployment["spec"]["template"]["spec"]
    spec["serviceAccountName"] = NAME
    spec["volumes"] = [{"name": "config-volume", "configMap": {"name": f"{NAME}-config"}}]
    spec["containers"][0] |= {
        "command": ["/usr/local/bin/kube-scheduler", f"--config={FOLDER}/{FILE}"],
        "volumeMounts": [{"name": "config-volume", "mountPath": FOLDER}],
    }
    account = manifests.service_account(NAME, "system:kube-scheduler", "system:volume-scheduler", namespace=SYSTEM)
    return [*account, manifests.config_map(f"{NAME}-config", namespace=SYSTEM, **{FILE: configuration}), deployment]
