"""Further fields of Pods, and what people see of them in containers, events and the status."""

from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab, output

from orrery.kernel import SECOND
from orrery.machinery.kinds.podcertificaterequests import request_in
from orrery.machinery.pki import x509
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.resources import (
    CLUSTERTRUSTBUNDLES,
    PERSISTENTVOLUMECLAIMS,
    PERSISTENTVOLUMES,
    PODCERTIFICATEREQUESTS,
    PODS,
)
from orrery.machinery.time import format_time
from orrery.node.kubelet.containers.dns import ClusterDns


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    return KubeletLab(memory="4Gi")


def script(text: str, **more: Any) -> dict[str, Any]:
    return kube.container("main", image="busybox", command=["sh", "-c", text], **more)


def claim(lab: KubeletLab, name: str, mode: str) -> dict[str, Any]:
    """A claim with its volume on the node; returns the Pod's volume."""
    size, modes = {"storage": "1Gi"}, ["ReadWriteOnce"]
    reference = {"kind": "PersistentVolumeClaim", "namespace": "default", "name": name}
    made = lab.do(lab.api.create(PERSISTENTVOLUMECLAIMS, {
        "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name, "namespace": "default"},
        "spec": {"accessModes": modes, "resources": {"requests": size}, "volumeMode": mode, "volumeName": name,
                 "storageClassName": ""},
    }))
    lab.do(lab.api.create(PERSISTENTVOLUMES, {
        "apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name},
        "spec": {"accessModes": modes, "capacity": size, "volumeMode": mode, "hostPath": {"path": f"/srv/{name}"},
                 "claimRef": {**reference, "uid": made["metadata"]["uid"]}},
    }))
    lab.do(lab.api.update(PERSISTENTVOLUMECLAIMS, {**made, "status": {"phase": "Bound"}}, "status"))
    return {"name": "data", "persistentVolumeClaim": {"claimName": name}}


def test_the_status_tells_user_mounts_and_generation(lab: KubeletLab) -> None:
    mounts = [
        {"name": "data", "mountPath": "/data"}, {"name": "data", "mountPath": "/seen", "readOnly": True},
        {"name": "data", "mountPath": "/deep", "readOnly": True, "recursiveReadOnly": "Enabled"},
    ]
    context = {"runAsUser": 1000, "runAsGroup": 3000, "supplementalGroups": [4000]}
    lab.pod("known", script("sleep 99", volumeMounts=mounts), volumes=[{"name": "data", "emptyDir": {}}],
            securityContext=context)
    lab.until("known", "Running")
    status = lab.see("known")["status"]
    (container,) = status["containerStatuses"]
    assert container["user"] == {"linux": {"uid": 1000, "gid": 3000, "supplementalGroups": [3000, 4000]}}
    assert [mount.get("recursiveReadOnly") for mount in container["volumeMounts"]] == [None, "Disabled", "Enabled"]
    assert status["observedGeneration"] == 1 == status["conditions"][0]["observedGeneration"]


def test_the_end_of_the_log_can_be_the_termination_message(lab: KubeletLab) -> None:
    for policy, message in ("File", None), ("FallbackToLogsOnError", "one\ntwo\n"):
        name = f"fails-{policy.lower()}"
        lab.pod(name, script("echo one; echo two; exit 3", terminationMessagePolicy=policy), restartPolicy="Never")
        lab.until(name, "Error")
        assert lab.container(name)["state"]["terminated"].get("message") == message


def test_a_host_name_can_be_given(lab: KubeletLab) -> None:
    assert output(lab, "hostname", hostnameOverride="db.example.com") == ["db.example.com"]


@pytest.mark.parametrize(("spec", "reason"), [
    ({"os": {"name": "windows"}}, "PodOSNotSupported"),
    ({"nodeSelector": {"kubernetes.io/os": "windows"}}, "NodeAffinity"),
])
def test_a_node_takes_no_pod_for_another_system(lab: KubeletLab, spec: dict[str, Any], reason: str) -> None:
    lab.pod(reason.lower(), kube.container("main"), **spec)
    lab.until(reason.lower(), reason)


def test_a_volume_without_a_file_system_is_a_device(lab: KubeletLab) -> None:
    volume = claim(lab, "raw", "Block")
    device = {"volumeDevices": [{"name": "data", "devicePath": "/dev/xvda"}]}
    output(lab, "echo header > /dev/xvda", device, volumes=[volume])
    assert output(lab, "ls -l /dev/xvda | cut -c 1-10; cat /dev/xvda", device, volumes=[volume]) == [
        "brw-rw----", "header",
    ]
    lab.pod("folder", script("ls", volumeMounts=[{"name": "data", "mountPath": "/data"}]), volumes=[volume])
    lab.run(3)
    assert lab.events("folder")[-1].endswith("volume data has volumeMode Block, but is specified in volumeMounts")


@pytest.mark.parametrize(("source", "problem"), [
    ({"gitRepo": {"repository": "https://example.com/x.git"}}, "git-repo volume plugin has been disabled"),
    ({"glusterfs": {"endpoints": "a", "path": "b"}}, "err=no volume plugin matched"),
    ({"flexVolume": {"driver": "example.com/lvm"}}, "err=no volume plugin matched"),
    ({"nfs": {"server": "nfs.default.svc", "path": "/"}}, "Failed to resolve server nfs.default.svc: Name or service"),
    ({"csi": {"driver": "secrets.example.com"}}, "driver name secrets.example.com not found in the list"),
])
def test_a_volume_without_a_plugin_is_not_mounted(lab: KubeletLab, source: dict[str, Any], problem: str) -> None:
    name = next(iter(source)).lower()
    mounts = [{"name": "data", "mountPath": "/data"}]
    lab.pod(name, script("ls", volumeMounts=mounts), volumes=[{"name": "data", **source}])
    lab.run(3)
    assert lab.word(name) == "ContainerCreating" and problem in lab.events(name)[0]


def test_pods_share_a_volume_of_a_file_server(lab: KubeletLab) -> None:
    volume = {"name": "data", "nfs": {"server": "10.0.0.9", "path": "/exports"}}
    mount = {"volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    output(lab, "echo hello > /data/x", mount, volumes=[volume])
    assert output(lab, "cat /data/x", mount, volumes=[volume]) == ["hello"]


def test_an_nfs_export_is_not_given_to_the_fs_group(lab: KubeletLab) -> None:
    volume = {"name": "data", "nfs": {"server": "10.0.0.9", "path": "/groups"}}
    mount, context = {"volumeMounts": [{"name": "data", "mountPath": "/data"}]}, {"fsGroup": 2000}
    assert output(lab, "stat -c %g /data", mount, volumes=[volume], securityContext=context) == ["0"]


def test_the_limit_of_a_pod_applies_to_all_its_containers_together(lab: KubeletLab) -> None:
    def stress(name: str, size: str) -> dict[str, Any]:
        return kube.container(name, image="polinux/stress", command=["stress", "--vm", "1", "--vm-bytes", size])

    lab.pod("together", stress("small", "60M"), stress("large", "90M"), restartPolicy="Never",
            resources={"limits": {"memory": "128Mi"}})
    lab.run(20)
    statuses = lab.see("together")["status"]["containerStatuses"]
    ended = [each["state"].get("terminated", {}).get("reason") for each in statuses]
    assert ended == ["OOMKilled", None]  # by name


@pytest.mark.parametrize("key_type", ["ECDSAP256", "ED25519"])
def test_a_signer_gives_a_pod_its_certificate(key_type: str) -> None:
    lab = KubeletLab()
    source = {"signerName": "example.com/mesh", "keyType": key_type, "credentialBundlePath": "bundle.pem"}
    volume = {"name": "own", "projected": {"sources": [{"podCertificate": source}]}}
    mounts = [{"name": "own", "mountPath": "/own"}]
    lab.pod("meshed", script("grep BEGIN /own/bundle.pem; sleep 99", volumeMounts=mounts), volumes=[volume])
    lab.run(5)
    assert lab.word("meshed") == "ContainerCreating"
    (asked,), _ = lab.do(lab.api.list(PODCERTIFICATEREQUESTS, "default"))
    assert (asked["spec"]["podName"], asked["spec"]["nodeName"]) == ("meshed", "worker-1")
    authority, now_s = cluster_authority(lab.kernel.seed, lab.kernel.epoch_s), lab.client.wall_ns() // SECOND
    signed = authority.sign(x509.CertificateSubject("meshed"), request_in(asked).key, now_s, 7200, ("client auth",))
    times = {name: format_time((now_s + after_s) * SECOND)
             for name, after_s in (("notBefore", -300), ("notAfter", 7200), ("beginRefreshAt", 3600))}
    condition = {"type": "Issued", "status": "True", "reason": "Signed", "lastTransitionTime": times["notBefore"]}
    status = {"certificateChain": x509.pem(x509.CERTIFICATE, signed), "conditions": [condition], **times}
    lab.do(lab.api.update(PODCERTIFICATEREQUESTS, {**asked, "status": status}, "status"))
    lab.until("meshed", "Running")
    assert lab.lines("meshed") == ["-----BEGIN PRIVATE KEY-----", "-----BEGIN CERTIFICATE-----"]


def test_pods_can_mount_the_authorities_that_they_trust(lab: KubeletLab) -> None:
    source = {"name": "company", "path": "roots.pem"}
    volume = {"name": "trust", "projected": {"sources": [{"clusterTrustBundle": source}]}}
    lab.pod("trusts", script("cat /trust/roots.pem", volumeMounts=[{"name": "trust", "mountPath": "/trust"}]),
            volumes=[volume], restartPolicy="Never")
    lab.run(2)
    assert lab.events("trusts")[0].endswith('clustertrustbundle "company" not found')
    text = cluster_authority(1, 0).pem
    lab.do(lab.api.create(CLUSTERTRUSTBUNDLES, {
        "apiVersion": "certificates.k8s.io/v1", "kind": "ClusterTrustBundle", "metadata": {"name": "company"},
        "spec": {"trustBundle": text},
    }))
    lab.until("trusts", "Completed")
    assert "\n".join(lab.lines("trusts")) + "\n" == text


def test_a_pod_with_a_new_sandbox_has_only_its_new_address(lab: KubeletLab) -> None:
    lab.pod("moved", kube.container("main"))
    lab.until("moved", "Running")
    before = lab.see("moved")["status"]["podIP"]
    lab.fault("crash-host", host="worker-1")
    lab.run(1)
    lab.fault("restart-host", host="worker-1")
    lab.run(40)
    status = lab.see("moved")["status"]
    assert status["podIPs"] == [{"ip": status["podIP"]}] and status["podIP"] != before


def test_a_full_host_name_has_the_clusters_domain_and_at_most_64_characters() -> None:
    lab = KubeletLab(dns=ClusterDns(domain="example.org"))
    assert output(lab, "hostname", hostname="a", subdomain="b", setHostnameAsFQDN=True) == [
        "a.b.default.svc.example.org"
    ]
    lab.pod("long", hostname="a" * 40, subdomain="b", setHostnameAsFQDN=True)
    lab.run(5)
    assert lab.word("long") == "ContainerCreating"
    assert lab.events("long")[0].endswith("is too long (64 characters is the max, 66 characters requested)")


def test_a_fourth_name_server_is_left_out_with_a_warning(lab: KubeletLab) -> None:
    lab.pod("servers", dnsConfig={"nameservers": ["1.1.1.1", "2.2.2.2", "3.3.3.3"]})
    lab.until("servers", "Running")
    assert lab.reasons("servers")[0] == "DNSConfigForming"
    assert lab.events("servers")[0].endswith("the applied nameserver line is: 10.96.0.10 1.1.1.1 2.2.2.2")


def test_variables_show_the_pods_limit_a_terminal_and_a_given_home(lab: KubeletLab) -> None:
    limit = {"name": "MOST", "valueFrom": {"resourceFieldRef": {"resource": "limits.memory", "divisor": "1Mi"}}}
    container = {"env": [limit, {"name": "HOME", "value": "/data"}], "tty": True}
    shown = output(lab, "echo $MOST $HOME $TERM", container, resources={"limits": {"memory": "100Mi"}})
    assert shown == ["100 /data xterm"]


def test_capabilities_may_be_written_in_lower_case(lab: KubeletLab) -> None:
    context = {"securityContext": {"capabilities": {"drop": ["all"], "add": ["chown"]}}}
    assert output(lab, "grep CapEff /proc/1/status", context) == ["CapEff:\t0000000000000001"]


def test_an_image_that_is_named_by_its_digest_has_that_as_its_id(lab: KubeletLab) -> None:
    image = f"docker.io/library/nginx@sha256:{'ab' * 32}"
    lab.pod("pinned", kube.container(image=image))
    lab.until("pinned", "Running")
    assert lab.container("pinned")["imageID"] == image


def test_a_host_port_is_only_open_at_its_address(lab: KubeletLab) -> None:
    addresses = {8001: "", 8002: "10.0.0.21", 8003: "127.0.0.1"}
    ports = [{"containerPort": port - 7000, "hostPort": port, "hostIP": ip} for port, ip in addresses.items()]
    lab.pod("ports", kube.container(ports=ports))
    lab.until("ports", "Running")
    ip = lab.see("ports")["status"]["podIP"]
    assert [lab.machine.forwarded(lab.machine.host.ip, port) for port in addresses] == [(ip, 1001), (ip, 1002), None]


def test_a_pod_in_the_hosts_network_gets_its_hosts_file(lab: KubeletLab) -> None:
    assert output(lab, "cat /etc/hosts", hostNetwork=True) == [
        "# Kubernetes-managed hosts file (host network).", "127.0.0.1\tlocalhost", "10.0.0.21\tworker-1",
    ]


def test_a_sidecar_that_never_starts_gets_another_image_when_its_probe_gives_up(lab: KubeletLab) -> None:
    probe = {"tcpSocket": {"port": 80}, "failureThreshold": 15, "periodSeconds": 1}
    sidecar = kube.container("side", image="redis", restartPolicy="Always", startupProbe=probe)
    lab.pod("stuck", initContainers=[sidecar])
    lab.run(10)
    assert lab.word("stuck") == "Init:0/1"
    change = {"spec": {"initContainers": [{"name": "side", "image": "nginx"}]}}
    lab.do(lab.api.patch(PODS, "stuck", change, "default", type="strategic"))
    lab.run(2)
    assert "Killing" not in lab.reasons("stuck")
    lab.run(18)
    assert lab.see("stuck")["status"]["initContainerStatuses"][0]["started"]
