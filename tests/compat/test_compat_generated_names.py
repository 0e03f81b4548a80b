"""A stored run does the same in a release that generates other names and addresses."""

import json

import pytest
from other_release import add_a_random_draw, without_references
from terminal_client import TerminalClient

from orrery.cluster import parse
from orrery.machinery.objects import dig
from orrery.machinery.resources import CONFIGMAPS, DEPLOYMENTS, PODS, SERVICES
from orrery.run.actions.user_actions import ResponseHandler
from orrery.run.documents import document_of, read_run, to_text
from orrery.run.generated.edited_text import merged
from orrery.run.simulation import Simulation

SMALL = parse("{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 2}")


def pods(run, app):
    found = (each for each in run.projections.objects.all_of(PODS) if each.name.startswith(f"{app}-"))
    return {each.document["spec"]["nodeName"]: each for each in found}


def document(run, resource, name):
    return run.projections.objects.get(resource, "default", name).document


def labels(pod):
    return {key for key, value in pod.document["metadata"]["labels"].items() if value == "yes"}


def edit(terminal, what, old, new):
    terminal.stream(f"kubectl edit {what}", 1)
    opened = terminal.editor[-1]
    assert old in opened["text"]
    terminal.simulation.terminal.save(terminal.session, opened["name"], opened["text"].replace(old, new))
    terminal.wait(0.1)
    terminal.simulation.terminal.quit_editor(terminal.session)
    terminal.wait(1)


def replayed(saved):
    run = Simulation(saved.seed, saved.cluster(), epoch_s=saved.epoch_s)
    run.kernel.inbox.replay(saved.taken(), until_ns=saved.until_ns)
    return run


@pytest.fixture(scope="module")
def first():
    run = Simulation(7, SMALL)
    terminal = TerminalClient(run, page=True)
    terminal.run("kubectl create deploy web --image=nginx:1.27 --replicas=2; kubectl create deploy db --image=nginx")
    terminal.run("kubectl expose deploy web --port=80 --type=NodePort; kubectl rollout status deploy web")
    terminal.wait(3)
    second, (db,) = pods(run, "web")["worker-2"], pods(run, "db").values()
    service = document(run, SERVICES, "web")["spec"]
    typo = db.name[:-1] + ("b" if db.name[-1] != "b" else "c")
    terminal.run(f"kubectl label pod/{second.name} chosen=yes; kubectl label pod {db.name} typed=yes")
    terminal.run(f"kubectl label pod {typo} mistyped=yes; kubectl create configmap db-https")
    terminal.run(f"curl -s {service['clusterIP']}:80 | grep -q nginx && kubectl create configmap by-address")
    terminal.run(f"curl -s worker-1:{service['ports'][0]['nodePort']} | grep -q nginx && kubectl create cm by-port")
    edit(terminal, "service web", "sessionAffinity: None", "sessionAffinity: ClientIP")
    edit(terminal, "deployment db", "revisionHistoryLimit: 10", "revisionHistoryLimit: 4")
    patch = {"metadata": {"uid": db.document["metadata"]["uid"], "labels": {"requested": "yes"}}}
    run.actions.request(
        "PATCH", f"/api/v1/namespaces/default/pods/{db.name}", {}, {"content-type": "application/merge-patch+json"},
        json.dumps(patch).encode(), ResponseHandler(lambda _: None, lambda _: None, lambda: None),
    )
    run.actions.delete("pods", "default", pods(run, "web")["worker-1"].name)
    terminal.wait(0.2)
    return run


@pytest.fixture
def saved(first):
    return read_run(to_text(document_of(first.kernel, first.config)))


def outcome(run):
    (db,) = pods(run, "db").values()
    made = {each.name for each in run.projections.objects.all_of(CONFIGMAPS) if each.namespace == "default"}
    return {
        "db": labels(db), "made": made - {"kube-root-ca.crt"},
        "edited": (
            document(run, SERVICES, "web")["spec"]["sessionAffinity"],
            document(run, DEPLOYMENTS, "db")["spec"]["revisionHistoryLimit"],
        ),
    }


EXPECTED = {"db": {"typed", "requested"}, "made": {"db-https", "by-address", "by-port"}, "edited": ("ClientIP", 4)}


@pytest.mark.integration
@pytest.mark.parametrize("form", [lambda saved: saved, without_references])
def test_the_same_release_replaces_nothing(first, saved, form):
    assert outcome(first) == EXPECTED
    assert replayed(form(saved)).kernel.trace.digest() == saved.digest


@pytest.mark.integration
def test_names_addresses_ports_and_edits_are_followed(first, saved, monkeypatch):
    add_a_random_draw(monkeypatch)
    run = replayed(saved)
    assert {pod.name for pod in pods(run, "db").values()}.isdisjoint(pod.name for pod in pods(first, "db").values())
    assert document(run, SERVICES, "web")["spec"]["clusterIP"] != document(first, SERVICES, "web")["spec"]["clusterIP"]
    assert outcome(run) == EXPECTED and run.references.lost == []
    web = [each for each in run.projections.objects.all_of(PODS) if each.name.startswith("web-")]
    assert [dig(each.document, "spec", "nodeName") for each in web if labels(each)] == ["worker-2"]
    assert min(web, key=lambda each: each.created_ns).created_ns < max(each.created_ns for each in web) - 10**9


@pytest.mark.integration
def test_without_references_a_name_is_found_by_its_prefix_and_owner(saved, monkeypatch):
    add_a_random_draw(monkeypatch)
    found = outcome(replayed(without_references(saved)))
    assert "typed" in found["db"] and found["edited"] == ("ClientIP", 4)
    assert found["made"] == {"db-https", "by-address"}


@pytest.mark.integration
def test_references_that_cannot_be_read_do_not_lose_the_input(saved):
    damaged = tuple(
        each.model_copy(update={"payload": each.payload | {"refers_to": {"words": 7}}}) for each in saved.inputs
    )
    assert outcome(replayed(saved.model_copy(update={"inputs": damaged}))) == EXPECTED


@pytest.mark.parametrize(("saved_text", "now", "expected"), [
    ("a\nB\nc\n", "A\nb\nc\n", "A\nB\nc\n"),
    ("a\nmine\nc\n", "a\ntheirs\nc\n", "a\nmine\nc\n"),
    ("a\nb\nnew\nc\n", "first\na\nb\nC\n", "first\na\nb\nnew\nC\n"),
    ("a\nc\n", "a\nB\nc\nd\n", "a\nc\nd\n"),
    ("a\nb\nc\nmine\n", "a\nb\nc\ntheirs\n", "a\nb\nc\nmine\n"),
])
def test_an_edit_is_carried_over_to_another_text(saved_text, now, expected):
    assert merged("a\nb\nc\n", saved_text, now) == expected
