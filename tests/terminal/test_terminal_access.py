"""kubectl's commands for roles and bindings in the page's terminal."""

import pytest
from terminal_client import fresh

pytestmark = pytest.mark.integration


def test_roles_and_bindings_can_be_created_printed_and_described() -> None:
    terminal = fresh()
    verbs = "--verb=get,list,watch"
    assert terminal.run(f"kubectl create role reader {verbs} --resource=pods,deploy/scale") == (
        "role.rbac.authorization.k8s.io/reader created\n"
    )
    described = terminal.run("kubectl describe role reader").splitlines()
    assert described[3:] == [
        "PolicyRule:",
        "  Resources               Non-Resource URLs  Resource Names  Verbs",
        "  ---------               -----------------  --------------  -----",
        "  pods                    []                 []              [get list watch]",
        "  deployments.apps/scale  []                 []              [get list watch]",
    ]
    bind = "kubectl create rolebinding jane --role=reader --user=jane --serviceaccount=default:robot"
    assert terminal.run(bind) == "rolebinding.rbac.authorization.k8s.io/jane created\n"
    listed = terminal.run("kubectl get rolebinding -o wide").splitlines()
    assert listed[0].split() == ["NAME", "ROLE", "AGE", "USERS", "GROUPS", "SERVICEACCOUNTS"]
    assert [*listed[1].split()[:2], *listed[1].split()[3:]] == ["jane", "Role/reader", "jane", "default/robot"]
    assert "  ServiceAccount  robot  default\n" in terminal.run("kubectl describe rolebinding jane")


def test_mistakes_are_reported_as_kubectl_does() -> None:
    terminal = fresh()
    for line, message in (
        ("role x --resource=pods", "at least one verb must be specified"),
        ("role x --verb=get", "at least one resource must be specified"),
        ("role x --verb=bind --resource=pods", "can not perform 'bind' on 'pods' in group ''"),
        ("clusterrole x --verb=get", "one of resource or nonResourceURL must be specified"),
        ("clusterrole x --verb=list --non-resource-url=/a", "invalid verb: 'list' for nonResourceURL"),
        ("rolebinding x --user=jane", "exactly one of clusterrole or role must be specified"),
        ("rolebinding x --role=y --serviceaccount=z", "serviceaccount must be <namespace>:<name>"),
    ):
        assert terminal.run(f"kubectl create {line}").strip() == f"error: {message}"


def test_a_service_account_has_the_permissions_of_its_bindings() -> None:
    terminal = fresh()
    for line in (
        "create serviceaccount robot", "create role reader --verb=get,list --resource=pods",
        "create rolebinding robot --role=reader --serviceaccount=default:robot",
    ):
        terminal.run(f"kubectl {line}")
    token = terminal.run("kubectl create token robot").strip()
    assert terminal.run(f"kubectl get pods --token={token}") == "No resources found in default namespace.\n"
    assert terminal.run(f"kubectl get secrets --token={token}") == (
        'Error from server (Forbidden): secrets is forbidden: User "system:serviceaccount:default:robot" cannot list '
        'resource "secrets" in API group "" in the namespace "default"\n'
    )
    assert terminal.run(f"kubectl get pods --token={token}x").startswith("error: You must be logged in to the server")
    robot = "--as=system:serviceaccount:default:robot"
    assert terminal.run(f"kubectl auth can-i list pods {robot}") == "yes\n"
    assert terminal.run(f"kubectl auth can-i delete pods {robot}") == "no\n"
    assert "in group 'authentication.k8s.io'" in terminal.run(f"kubectl auth can-i create tokenreviews {robot}")
    assert "system:serviceaccounts:default" in terminal.run(f"kubectl auth whoami {robot}")
    assert terminal.run(f"kubectl get pods --token={token} --as=root") == (
        'Error from server (Forbidden): pods is forbidden: User "system:serviceaccount:default:robot" cannot '
        'impersonate-on:user-info:list resource "pods" in API group "" in the namespace "default"\n'
    )


def test_reconcile_adds_missing_rules_and_subjects() -> None:
    terminal = fresh()
    for line in (
        "cat > rbac.yaml <<EOF", "apiVersion: rbac.authorization.k8s.io/v1", "kind: Role", "metadata: {name: reader}",
        'rules: [{apiGroups: [""], resources: [pods, services], verbs: [get]}]', "---",
        "apiVersion: rbac.authorization.k8s.io/v1", "kind: RoleBinding", "metadata: {name: jane}",
        "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}",
        "subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: jane}]", "EOF",
        "kubectl create role reader --verb=get --resource=pods",
    ):
        terminal.run(line)
    assert terminal.run("kubectl auth reconcile -f rbac.yaml").splitlines() == [
        "role.rbac.authorization.k8s.io/reader reconciled",
        "\treconciliation required update",
        "\tmissing rules added:",
        "\t\t{Verbs:[get] APIGroups:[] Resources:[services] ResourceNames:[] NonResourceURLs:[]}",
        "rolebinding.rbac.authorization.k8s.io/jane reconciled",
        "\treconciliation required create",
        "\tmissing subjects added:",
        "\t\t{Kind:User APIGroup:rbac.authorization.k8s.io Name:jane Namespace:}",
    ]
    assert terminal.run("kubectl auth reconcile -f rbac.yaml").count("required") == 0
