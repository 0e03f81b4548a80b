"""The objects that `kubeadm init` creates describe the cluster's configuration."""

import kube
import pytest
import yaml
from apart import booted
from cluster_lab import ClusterLab

from orrery.cluster import default_config
from orrery.cluster.config import etcd_hosts
from orrery.cluster.uploads import kubeadm_config
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS, STORAGECLASSES


def _document(config):
    return yaml.safe_load(kubeadm_config(config)["data"]["ClusterConfiguration"])


def test_stacked_etcd_is_local_with_its_data_directory():
    assert _document(default_config())["etcd"] == {"local": {"dataDir": "/var/lib/etcd"}}


def test_external_etcd_is_listed_by_its_endpoints():
    config = default_config().replace(etcd=etcd_hosts(["etcd1.example.com", "etcd2.example.com"]))
    endpoints = ["https://etcd1.example.com:2379", "https://etcd2.example.com:2379"]
    assert _document(config)["etcd"] == {"external": {"endpoints": endpoints}}


def test_the_flags_given_to_kubeadm_are_listed():
    config = default_config().replace(extra_args={"kube-apiserver": {"audit-log-maxage": "30"}})
    assert _document(config)["apiServer"] == {"extraArgs": [{"name": "audit-log-maxage", "value": "30"}]}


def test_the_document_contains_the_version_the_endpoint_and_the_subnets():
    config = default_config().replace(pod_subnet="10.8.0.0/16", cert_sans=("k8s-api.example.com",))
    document = _document(config)
    assert document["kubernetesVersion"] == config.kubernetes_version
    assert document["controlPlaneEndpoint"] == f"{config.endpoint.host}:6443"
    assert document["networking"]["podSubnet"] == "10.8.0.0/16"
    assert document["apiServer"] == {"certSANs": ["k8s-api.example.com"]}


@pytest.mark.integration
def test_a_claim_without_a_class_uses_the_default_class_and_its_pod_runs():
    lab = booted(ClusterLab)
    (storage_class,) = lab.objects(STORAGECLASSES)
    assert (storage_class["metadata"]["name"], storage_class["volumeBindingMode"]) == ("standard", "Immediate")
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "spec": spec,
             "metadata": {"name": "data", "namespace": "default"}}
    lab.ask(lambda api: api.create(PERSISTENTVOLUMECLAIMS, claim))
    lab.until(lambda: lab.objects(PERSISTENTVOLUMECLAIMS, "default")[0]["status"]["phase"] == "Bound", 10, 0.5)
    (volume,) = lab.objects(PERSISTENTVOLUMES)
    assert volume["spec"]["storageClassName"] == "standard" and volume["status"]["phase"] == "Bound"
    container = kube.container(volumeMounts=[{"name": "data", "mountPath": "/data"}])
    pod = kube.pod("db", container, volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}])
    lab.ask(lambda api: api.create(PODS, pod))
    lab.until(lambda: len(lab.running()) == 1, 30, 0.5)
    lab.ask(lambda api: api.delete(PODS, "db", "default", grace_period_s=0))
    lab.ask(lambda api: api.delete(PERSISTENTVOLUMECLAIMS, "data", "default"))
    lab.until(lambda: not lab.objects(PERSISTENTVOLUMES), 30)

    lab.ask(lambda api: api.delete(STORAGECLASSES, "standard"))
    lab.fault("crash-process", component="cp-1/kube-apiserver")
    lab.fault("restart-process", component="cp-1/kube-apiserver")
    lab.run(15)
    assert lab.objects(STORAGECLASSES) == [], "deleted objects are not created again"
