"""Images that people define, in the cluster's YAML and while it runs."""

import pytest
import yaml
from terminal_client import TerminalClient

from orrery.cluster import parse
from orrery.images.apps.defined import MAX_DEFINITIONS, DefinedImages
from orrery.images.catalogue import Catalogue
from orrery.run.documents import document_of, read_run, to_text
from orrery.run.simulation import Simulation
from orrery.runner.pasted_documents import PasteError, read_objects
from orrery.userland.image import parse_reference

CLUSTER = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\nimages:\n  catalogue:\n"


def image(name: str, spec: str = "{}") -> dict:
    return {"apiVersion": "orrery.dev/v1", "kind": "Image", "metadata": {"name": name}, "spec": yaml.safe_load(spec)}


def test_a_tag_changes_its_entry_and_a_new_document_replaces_what_it_names() -> None:
    entries = "  - {name: a/app, ports: [81], tags: {v3: {errorPercent: 50}}}\n  - {name: 'nginx:broken', ports: [82]}"
    images = Catalogue(defined=DefinedImages(parse(CLUSTER + entries).images.catalogue))

    def seen(name: str) -> tuple[tuple[int, ...], int]:
        found = images.find(parse_reference(name))
        return found.ports, found.error_percent

    names = ("a/app:v1", "a/app:v3", "nginx:broken", "nginx:1.27")
    assert [*map(seen, names)] == [((81,), 0), ((81,), 50), ((82,), 0), ((80,), 0)]
    assert not images.why_missing(parse_reference("nginx:broken"))
    assert not images.defined.apply(image("a/app:v1", "{ports: [83]}"))
    assert [*map(seen, names[:2])] == [((83,), 0), ((81,), 50)]
    assert images.defined.apply(image("a/app", "{ports: [84]}"))
    assert [*map(seen, names[:2])] == [((84,), 0), ((84,), 0)]


@pytest.mark.parametrize(("name", "spec", "said"), [
    ("app", "{port: 80}", "spec.port: unknown field; perhaps ports is meant"),
    ("app", "{paths: {healthz: ok}}", "spec.paths.healthz: a path must start with /"),
    ("app", "{paths: {/: 99}}", "from 200 to 599"),
    ("app", "{runs: sometimes}", "must be forever, once, or a duration"),
    ("app", "{runs: forever, exitCode: 2}", "spec.exitCode: a program that runs forever"),
    ("busybox", "{startup: 1s}", "cannot be changed in the built-in image busybox"),
    ("app", "{memory: [1]}", "must be a positive quantity"),
    ("app", "{tags: {v2: {tags: {}}}}", "spec.tags.v2.tags: unknown field"),
    ("app", "{tags: {'a b': {}}}", "invalid reference format"),
    ("app:v1", "{tags: {v2: {}}}", "remove it from the name"),
    ("app", f"{{log: {['a'] * 101}}}", "keep at most 100"),
])
def test_a_wrong_definition_names_its_place(name: str, spec: str, said: str) -> None:
    with pytest.raises(ValueError, match=said):
        Catalogue().defined.apply(image(name, spec))


def test_a_definition_changes_only_its_tags() -> None:
    entries = "  - {name: 'a/app:v3', errorPercent: 100}\n  - {name: b/app, tags: {1.10: {errorPercent: 5}}}"
    images = Catalogue(defined=DefinedImages(parse(CLUSTER + entries).images.catalogue))
    names = ("a/app:v3", "a/app:v1", "b/app:1.10", "b/app:1.1")
    assert [images.find(parse_reference(name)).error_percent for name in names] == [100, 0, 5, 0]
    assert not images.why_missing(parse_reference("b/app:broken"))
    assert images.why_missing(parse_reference("a/app:broken"))


def test_a_pasted_cluster_is_refused() -> None:
    with pytest.raises(PasteError, match="configures a cluster"):
        read_objects(CLUSTER)


@pytest.mark.integration
def test_commands_start_the_defined_program_and_imitations_stay() -> None:
    terminal = TerminalClient(Simulation(7, parse(CLUSTER + """
    - {name: a/op, paths: {/: hi}, tags: {bad: {exitCode: 3, log: [oops]}}}
    - {name: nginx, tags: {v3: {errorPercent: 100}, moved: {ports: [82]}}}
    - {name: 'redis:7', startup: 10s}""")))
    pods = {"op": "a/op:1 --command -- /manager", "py": "a/op:1 --command -- python app.py", "web": "nginx:1.27",
            "moved": "nginx:moved", "db": "redis:7", "bad": "a/op:bad --restart=Never --command -- /manager"}
    for name, rest in pods.items():
        terminal.run(f"kubectl run {name} --image={rest}")
    terminal.wait(40)

    def page(pod: str, port: int = 80) -> str:
        return terminal.run(f"curl -sS $(kubectl get pod {pod} -o jsonpath={{.status.podIP}}):{port}")

    assert page("op") == page("py") == "hi\n"
    assert "Welcome to nginx" in page("web") and "Welcome to nginx" in page("moved", 82)
    assert terminal.run("kubectl exec db -- redis-cli ping; kubectl logs bad") == "PONG\noops\n"
    assert "exitCode: 3" in terminal.run("kubectl get pod bad -o yaml")


def test_the_number_of_definitions_is_limited() -> None:
    images = DefinedImages()
    for number in range(MAX_DEFINITIONS):
        images.apply(image(f"app:{number}"))
    assert images.apply(image("app:7"))
    with pytest.raises(ValueError, match="change an existing definition instead"):
        images.apply(image("other"))


@pytest.mark.integration
def test_containers_behave_as_defined_also_in_a_replay() -> None:
    paths = "{/: hi, /old: {status: 410, text: gone}}"
    config = parse(CLUSTER + f"  - {{name: a/app, ports: [8080], user: 7, paths: {paths}}}")
    run = Simulation(7, config)
    terminal = TerminalClient(run)
    run.actions.apply([image("a/bad", """{ports: [8080], tags: {
        errors: {errorPercent: 100}, fat: {memory: 200Mi}, crash: {exitCode: 3, log: [no database]},
        tired: {runs: 2s}, job: {runs: once}}}""")])
    terminal.run("kubectl run good --image=a/app:v1")
    limit = '{"spec":{"containers":[{"name":"c","image":"a/bad:%s","resources":{"limits":{"memory":"64Mi"}}}]}}'
    for tag in ("errors", "fat", "crash", "tired", "job"):
        terminal.run(f"kubectl run {tag} --image=x --restart=Never --overrides='{limit % tag}'")
    terminal.wait(20)
    rows = [line.split() for line in terminal.run("kubectl get pods -o wide --no-headers").splitlines()]
    assert {row[0]: row[2] for row in rows} == {
        "good": "Running", "errors": "Running", "fat": "OOMKilled", "crash": "Error", "tired": "Completed",
        "job": "Completed",
    }
    ip = {row[0]: row[5] for row in rows}
    urls = [f"{ip['good']}:8080{path}" for path in ("/?a", "/old", "/x")] + [f"{ip['errors']}:8080"]
    answers = [terminal.run(f"curl -s -w '%{{http_code}}' {url!r}").split() for url in urls]
    assert answers[:2] == [["hi", "200"], ["gone", "410"]] and [each[-1] for each in answers[2:]] == ["404", "500"]
    assert terminal.run("kubectl exec good -- id -u; kubectl logs crash") == "7\nno database\n"
    stored = read_run(to_text(document_of(run.kernel, config)))
    assert stored.cluster() == config
    again = Simulation(7, stored.cluster())
    for item in stored.taken():
        again.kernel.run_until(item.time_ns)
        again.kernel.inbox.retake(item)
    again.kernel.run_until(stored.until_ns)
    assert again.kernel.trace.digest() == stored.digest
