"""The terminal's kubectl knows the custom resources of its cluster."""

import pytest
from terminal_client import TerminalClient, fresh

pytestmark = pytest.mark.integration

DEFINITION = """cat > crd.yaml <<EOF
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gardens.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: gardens, singular: garden, kind: Garden, shortNames: [gdn]}
  versions:
  - name: v1
    served: true
    storage: true
    additionalPrinterColumns: [{name: Trees, type: integer, jsonPath: .spec.trees}]
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, properties: {trees: {type: integer, description: How many trees., maximum: 9}}}
EOF"""
GARDEN = """cat > a.yaml <<EOF
apiVersion: example.com/v1
kind: Garden
metadata: {name: a}
spec: {trees: TREES}
EOF"""


def write(terminal: TerminalClient, lines: str) -> None:
    for line in lines.splitlines():
        terminal.run(line)


def test_kubectl_works_with_custom_resources() -> None:
    terminal = fresh()
    write(terminal, GARDEN.replace("TREES", "1"))
    assert 'no matches for kind "Garden" in version "example.com/v1"' in terminal.run("kubectl apply -f a.yaml")
    assert 'the server doesn\'t have a resource type "gardens"' in terminal.run("kubectl get gardens")
    write(terminal, DEFINITION)
    terminal.run("kubectl apply -f crd.yaml")
    terminal.run("sleep 2")
    assert terminal.run("kubectl apply -f a.yaml").strip() == "garden.example.com/a created"
    write(terminal, GARDEN.replace("TREES", "2"))
    assert terminal.run("kubectl apply -f a.yaml").strip() == "garden.example.com/a configured"
    assert [line.split() for line in terminal.run("kubectl get gdn").splitlines()] == [["NAME", "TREES"], ["a", "2"]]
    assert "should be less than or equal to 9" in terminal.run(
        "kubectl patch garden a --type=merge -p '{\"spec\": {\"trees\": 10}}'"
    )
    assert terminal.complete("kubectl get gard") == ["gardens"]
    assert terminal.complete("kubectl get gardens ") == ["a"] and terminal.complete("kubectl delete gdn/") == ["gdn/a"]
    assert "Trees:" in terminal.run("kubectl describe garden/a")
    assert "How many trees." in terminal.run("kubectl explain garden.spec.trees")
    assert terminal.run("kubectl delete garden a").strip().startswith('garden.example.com "a" deleted')
