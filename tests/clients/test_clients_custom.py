"""The CronTab example of Kubernetes' documentation, with real kubectl and the Python client `kubernetes`."""


import pytest
import yaml
from kubernetes import client, config, watch
from kubernetes.client.exceptions import ApiException
from live_server import LiveServer
from test_clients_kubectl import Kubectl
from waiting import HANG_S, KUBECTL_TIMEOUT, until

pytestmark = [pytest.mark.integration, pytest.mark.clients]
needs_kubectl = pytest.mark.needs("kubectl")

DEFINITION = r"""
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: crontabs.stable.example.com}
spec:
  group: stable.example.com
  scope: Namespaced
  names: {plural: crontabs, singular: crontab, kind: CronTab, shortNames: [ct], categories: [all]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
      scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}
    additionalPrinterColumns:
    - {name: Spec, type: string, jsonPath: .spec.cronSpec}
    - {name: Replicas, type: integer, jsonPath: .spec.replicas}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-validations: [{rule: "self.replicas <= self.most", message: too many}]
            properties:
              cronSpec: {type: string, description: When it runs., pattern: '^(\d+|\*)(/\d+)?(\s+(\d+|\*)(/\d+)?){4}$'}
              replicas: {type: integer, minimum: 1, default: 1}
              most: {type: integer, default: 10}
          status: {type: object, properties: {replicas: {type: integer}}}
"""
CRONTAB = """
apiVersion: stable.example.com/v1
kind: CronTab
metadata: {name: my-new-cron-object}
spec: {cronSpec: "* * * * */5"}
"""


@needs_kubectl
def test_kubectl_works_with_a_custom_resource(server: LiveServer) -> None:
    kubectl = Kubectl(server)
    assert "no matches for kind" in kubectl.run("apply", "-f", "-", text=CRONTAB).stderr
    kubectl.ok("apply", "-f", "-", text=DEFINITION)
    kubectl.ok("wait", "crd/crontabs.stable.example.com", "--for=condition=Established", KUBECTL_TIMEOUT)
    assert kubectl.ok("apply", "-f", "-", text=CRONTAB) == "crontab.stable.example.com/my-new-cron-object created\n"
    assert [line.split() for line in kubectl.ok("get", "ct").splitlines()] == [
        ["NAME", "SPEC", "REPLICAS"], ["my-new-cron-object", "*", "*", "*", "*", "*/5", "1"],
    ]
    assert "When it runs." in kubectl.ok("explain", "crontab.spec.cronSpec")
    wrong = kubectl.run("apply", "-f", "-", text=CRONTAB.replace("*/5", "five")).stderr
    assert 'spec.cronSpec: Invalid value: "* * * * five"' in wrong
    unknown = kubectl.run("apply", "-f", "-", text=CRONTAB.replace("{cron", "{colour: red, cron")).stderr
    assert 'unknown field "spec.colour"' in unknown
    assert "scaled" in kubectl.ok("scale", "ct/my-new-cron-object", "--replicas=3")
    assert "too many" in kubectl.run("scale", "ct/my-new-cron-object", "--replicas=11").stderr
    assert "crontab.stable.example.com/my-new-cron-object" in kubectl.ok("get", "all", "-o", "name")
    kubectl.ok("delete", "crd", "crontabs.stable.example.com", KUBECTL_TIMEOUT)
    kubectl.fails("get", "ct")


def test_the_python_client_works_with_a_custom_resource(server: LiveServer) -> None:
    server.real_time(5)
    api = config.new_client_from_config(str(server.kubeconfig))
    text = DEFINITION.replace("stable.example.com", "python.example.com")
    client.ApiextensionsV1Api(api).create_custom_resource_definition(yaml.safe_load(text))
    where = {"group": "python.example.com", "version": "v1", "namespace": "default", "plural": "crontabs"}
    objects = client.CustomObjectsApi(api)
    body = {"apiVersion": "python.example.com/v1", "kind": "CronTab", "metadata": {"name": "a"}, "spec": {}}

    def created() -> dict | None:
        try:
            return objects.create_namespaced_custom_object(**where, body=body)
        except ApiException as error:  # the kind is served a moment after its definition was accepted
            assert error.status == 404
            return None

    made = until(created)
    assert made["spec"] == {"replicas": 1, "most": 10}
    version = made["metadata"]["resourceVersion"]
    objects.patch_namespaced_custom_object_status(**where, name="a", body={"status": {"replicas": 1}})
    objects.delete_namespaced_custom_object(**where, name="a")
    watcher, seen = watch.Watch(), []
    for event in watcher.stream(objects.list_namespaced_custom_object, **where, resource_version=version,
                                timeout_seconds=HANG_S):
        seen.append((event["type"], event["object"]["status"]))
        if event["type"] == "DELETED":
            watcher.stop()
    assert seen == [("MODIFIED", {"replicas": 1}), ("DELETED", {"replicas": 1})]
    client.ApiextensionsV1Api(api).delete_custom_resource_definition("crontabs.python.example.com")
