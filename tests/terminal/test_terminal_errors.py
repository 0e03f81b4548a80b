"""Which of several errors the terminal's kubectl reports, as the real one does."""

from collections.abc import Iterator

import pytest
from terminal_client import TerminalClient, fresh


@pytest.fixture(scope="module")
def terminal() -> Iterator[TerminalClient]:
    yield fresh()


@pytest.mark.parametrize(("command", "problem"), [
    ("get pod missing -o nonsense", 'Error from server (NotFound): pods "missing" not found'),
    ("get nothing -o nonsense", 'error: the server doesn\'t have a resource type "nothing"'),
    ("get pods -o nonsense", 'error: unable to match a printer suitable for the output format "nonsense"'),
    ("get pod missing -o jsonpath={.a", 'Error from server (NotFound): pods "missing" not found'),
    ("get pods --subresource=status", "error: subresource cannot be used when bulk resources are specified"),
    ("delete pods --all -l a=b", "error: setting 'all' parameter but found a non empty selector."),
    ("create token missing", 'error: failed to create token: serviceaccounts "missing" not found'),
    ("label node worker-1 a=b=c", "error: invalid label spec: a=b=c"),
    ("create secret tls a", "error: key and cert must be specified"),
    ("create -f x.yaml --validate=maybe", 'error: invalid - validate option "maybe"'),
    ("run a --image=nginx --port=x", 'error: strconv.Atoi: parsing "x": invalid syntax'),
    ("run a --image=nginx --port=99999999999999999999", 'Error from server (BadRequest): Pod in version "v1" cannot'),
    (f"run a --image=nginx --overrides='{'[' * 3000}'", "error: Invalid JSON Patch: json: line 1 column 1026: depth"),
    ("set image deploy/missing", 'Error from server (NotFound): deployments.apps "missing" not found'),
])
def test_the_first_problem_is_reported(terminal: TerminalClient, command: str, problem: str) -> None:
    assert terminal.run(f"kubectl {command}").startswith(problem)


def test_a_service_gets_another_selector(terminal: TerminalClient) -> None:
    terminal.run("kubectl create service clusterip web --tcp=80")
    assert terminal.run("kubectl set selector service web app=other") == "service/web selector updated\n"
    assert terminal.run("kubectl get svc web -o jsonpath={.spec.selector}") == '{"app":"other"}'
    assert "DESIRED" in terminal.run("kubectl get deploy coredns -n kube-system --subresource=scale")
