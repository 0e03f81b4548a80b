"""Files that add-ons provide to containers: certificates, and the metadata of devices."""

import json

import pytest
from test_cluster_gateway import apply, with_example

from orrery.machinery.pki import x509

pytestmark = pytest.mark.integration

CERTIFIED = """apiVersion: v1
kind: Pod
metadata: {name: certified}
spec:
  containers: [{name: a, image: nginx, volumeMounts: [{name: a, mountPath: /a}]}]
  volumes:
  - name: a
    projected:
      sources:
      - podCertificate:
          {keyType: ED25519, signerName: coolcert.example.com/foo, credentialBundlePath: own,
           maxExpirationSeconds: 3600}
      - clusterTrustBundle:
          {signerName: coolcert.example.com/foo, labelSelector: {matchLabels: {version: live}}, path: ca}
"""
NAMED_CLAIM = """apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: named}
spec: {devices: {requests: [{name: both, exactly: {deviceClassName: gpu.orrery.dev, count: 2}}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  resourceClaims: [{name: entry, resourceClaimName: named}]
  containers: [{name: a, image: nginx, resources: {claims: [{name: entry}]}}, {name: b, image: redis}]
"""
FOLDER = "/var/run/kubernetes.io/dra-device-attributes"


def test_the_signer_issues_certificates_that_its_bundle_confirms() -> None:
    terminal = with_example("pod-certificate-signer.yaml")
    apply(terminal, CERTIFIED)
    own, authority = (terminal.run(f"kubectl exec certified -- cat /a/{name}") for name in ("own", "ca"))
    leaf = x509.certificate_in(own)
    assert leaf.subject.common_name == "system:serviceaccount:default:default"
    assert leaf.not_after_s - leaf.not_before_s == 3600
    assert x509.is_issued_with(x509.from_pem(x509.CERTIFICATE, own), x509.certificate_in(authority).key)


def test_a_container_reads_the_metadata_of_its_devices() -> None:
    terminal = with_example("gpu.yaml")
    terminal.wait(30)
    path = f"{FOLDER}/resourceclaimtemplates/gpu/gpu/gpu.orrery.dev-metadata.json"
    assert json.loads(terminal.run(f"kubectl exec trainer -- cat {path}"))["podClaimName"] == "gpu"
    terminal.run("kubectl delete pod trainer --now")
    apply(terminal, NAMED_CLAIM)
    path = f"{FOLDER}/resourceclaims/named/both/gpu.orrery.dev-metadata.json"
    (request,) = json.loads(terminal.run(f"kubectl exec reader -c a -- cat {path}"))["requests"]
    assert [device["attributes"]["index"] for device in request["devices"]] == [{"int": 0}, {"int": 1}]
    assert "No such file" in terminal.run(f"kubectl exec reader -c b -- cat {path}")
    host = terminal.run("kubectl debug node/worker-1 -qi --image=busybox -- find /host/var/lib/kubelet/plugins -type f")
    assert host.count("metadata.json") == 1
