"""Every file of the input is accounted for, and what needs rendering comes with its command."""

import io
import json
import os
from pathlib import Path

import click
import pytest
from own_applications import text_of, workload

from orrery.check.input.documents import UnusableInput, read_texts
from orrery.check.input.files import file_types
from orrery.cli import own_files
from orrery.cli.input_paths import read_paths

WEB = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: 1\n"
CHECK = "apiVersion: orrery.dev/v1\nkind: Check\n"
CHART = "apiVersion: v2\nname: shop\nversion: 1.0.0\n"
BASE = {"base/kustomization.yaml": "resources: [web.yaml]", "base/web.yaml": WEB}
RENDERED = f"---\n# Source: shop/templates/web.yaml\n{WEB}"


@pytest.fixture
def read(tmp_path, monkeypatch):
    def write_and_read(files, *paths, piped=b""):
        for name, content in files.items():
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            Path(name).write_bytes(content if isinstance(content, bytes) else content.encode())
        monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(piped)))
        return read_texts(read_paths(paths or ["."]))

    monkeypatch.chdir(tmp_path)
    return write_and_read


def statuses(reading):
    return {each.subject: each.status for each in reading.files}


def commands(reading):
    return {each.subject: each.command.removesuffix(" | orrery check -") for each in reading.unchecked}


def places(reading):
    return [str(each.origin.place_of("spec.replicas")) for each in reading.objects]


def test_every_file_of_a_repository_is_accounted_for(read):
    checked = dict.fromkeys(["events/a.yaml", "logs/events.yaml", ".k8s/a.YML"], WEB) | {
        "wide.yaml": WEB.encode("utf-16"),
        "alerts.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {name: '{{ $labels.pod }}'}",
        "allow.yaml": "apiVersion: a.io/v1\nkind: AllowList\nmetadata: {name: a}",
        "flux/kustomization.yaml": "apiVersion: fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: a}\nspec: {}",
    }
    irrelevant = {
        "README.md": WEB, "tsconfig.json": '{\n// apiVersion\n"a": 1 "b"}', "out.json": "", "a.json": b"\xff\x80spec:",
        "stack.yaml": "Resources:\n  A: !Ref b\n  Manifest:\n    apiVersion: v1\n    kind: Pod\n",
        "report.json": '{"findings": [{"patch": {"apiVersion": "v1", "kind": "Pod"', "nginx.conf.j2": "{{ port }}",
        "skaffold.yaml": "apiVersion: skaffold/v3\nkind: Config\nmetadata: {name: a}", "b.yml": "kind: task\nspec: {}",
    }
    unchecked = {
        "a.yaml.j2": WEB, "a.tpl": WEB, "a.jsonnet": "{}", "a.cue": "", "shop-1.0.0.tgz": b"\x1f\x8b",
        "helmfile.yaml": "releases: []", "main.tf": 'resource "helm_release" "a" {}',
        "no-kind.yaml": WEB.replace("kind", "knd"), "go.yaml": WEB.replace(" 1", " {{ .Count }}"),
        "jinja.yaml": f"{{% if a %}}\n{WEB}{{% endif %}}", "envsubst.yaml": WEB.replace(" 1", " ${COUNT}"),
        "quoted.yaml": WEB.replace("web", '"{{ include "name" . }}"'), "ytt.yaml": f'#@ load("a", "b")\n{WEB}',
    }
    reading = read(checked | irrelevant | unchecked | {".git/a.yaml": WEB, ".git/b": ""})
    assert statuses(reading) == (
        dict.fromkeys(checked, "checked") | dict.fromkeys([*irrelevant, ".git/"], "irrelevant")
        | dict.fromkeys(unchecked, "not-checked")
    )
    assert {*commands(reading)} == {*unchecked} and {each.origin.file for each in reading.objects} == {*checked}


@pytest.mark.parametrize("overlay", [{}, {"prod/kustomization.yaml": "resources: [../base]"}])
@pytest.mark.parametrize("text", [
    f"{WEB}  a: [", f"  {WEB}", f"{WEB}  a: |\n    {{{{ if .Values.a }}}}\n  b: '{{{{ c }}}}'\n d: 1",
    '{\n  "apiVersion": "v1"\n  "kind": "Pod"}', WEB.replace("name", "nme"), WEB.replace("apiVersion", "version"),
    WEB.encode() + bytes(range(256)), f"{WEB}  a: {{{{b: c}}\n", f'{WEB}  a: "one\n    {{{{ b }}}}"\n c: 1',
])
def test_a_broken_manifest_in_a_folder_stops_the_check(read, text, overlay):
    with pytest.raises(UnusableInput, match=r"base/web\.yaml"):
        read(BASE | overlay | {"base/web.yaml": text})


def test_only_manifests_count_toward_the_file_limit(read, monkeypatch):
    monkeypatch.setattr(file_types, "MOST_FILES", 1)
    assert len(read({"a.yaml": WEB, "a.json": "{}", "a.py": "pass"}).files) == 3
    with pytest.raises(UnusableInput, match="more than 1 manifests"):
        read({"b.yaml": WEB})


def test_links_and_pipes_are_accounted_for(read):
    read({"app/a.yaml": WEB, "shared/b.yaml": WEB})
    for name, target in {"loop": ".", "more": "../shared", "gone.yaml": "nowhere"}.items():
        Path("app", name).symlink_to(target)
    os.mkfifo("app/pipe.yaml")
    reading = read({}, "app")
    assert commands(reading) == {"app/gone.yaml": "", "app/more": "orrery check app/more"} and len(reading.files) == 5
    assert places(read({}, "app/more")) == ["app/more/b.yaml:6"]


def test_a_base_is_checked_until_an_overlay_builds_on_it(read):
    assert statuses(read(BASE)) == statuses(read({}, *BASE)) == dict.fromkeys(BASE, "checked")
    reading = read({"my prod/Kustomization": "bases: [../base/]", "my prod/old.yaml": WEB, "my prod/c.yaml": CHECK})
    assert commands(reading) == {
        "my prod": "kubectl kustomize 'my prod'", "my prod/old.yaml": "orrery check 'my prod/old.yaml'",
    }
    assert places(reading) == ["my prod/c.yaml:1"]
    assert ["my prod" in each.reason for each in reading.files if each.subject in BASE] == [True, True]
    assert "base/web.yaml:6" in places(read({}, "base/web.yaml"))
    assert "base/web.yaml:6" not in places(read({}, "base/web.yaml", "."))


@pytest.mark.parametrize(("text", "files", "options"), [
    ("resources: [https://example.com/a.yaml]", {}, ""),
    ("components: [../c]", {"c/kustomization.yml": "kind: Component\nresources: [a.yaml]", "c/a.yaml": WEB}, ""),
    ("patches: [{path: ../p.yaml}]", {"p.yaml": WEB}, " --load-restrictor LoadRestrictionsNone"),
    ("configMapGenerator: [{files: [key=data/a.yaml]}]", {"base/data/a.yaml": WEB}, ""),
    ("helmCharts: [{name: shop}]", {"base/charts/shop/Chart.yaml": CHART}, " --enable-helm"),
])
def test_an_overlay_gets_the_options_that_its_bases_need(read, text, files, options):
    reading = read(files | {"base/kustomization.yaml": text, "prod/kustomization.yaml": "resources: [../base]"})
    assert commands(reading) == commands(read({}, "prod")) == {"prod": f"kubectl kustomize prod{options}"}
    assert not reading.objects and {*statuses(reading).values()} == {"not-checked"}


def test_a_plain_list_is_not_called_checked_if_an_overlay_takes_its_file(read):
    reading = read(BASE | {"prod/kustomization.yaml": "resources: [../base/web.yaml]\nnamePrefix: a"})
    assert [*commands(reading)] == ["base", "prod"] and not reading.objects


def test_cycles_and_unused_components_are_listed_without_a_command(read):
    texts = {"a": "resources: [../b]", "b": "resources: [../a]", "c": "kind: Component\nnamePrefix: a"}
    assert commands(read({f"{name}/kustomization.yaml": text for name, text in texts.items()})) == {"a": "", "c": ""}


def test_a_chart_is_listed_once_with_the_steps_that_it_needs(read):
    files = {
        "-a/Chart.yaml": f"{CHART}dependencies: [{{name: db, repository: 'https://me:secret@example.com/x'}}]",
        "-a/values.yaml": "a: 1", "-a/templates/web.yaml": WEB, "lib/Chart.yaml": f"{CHART}type: library",
    }
    steps = "helm repo add example-com-x https://example.com/x && helm dependency build ./-a && helm template ./-a"
    assert commands(read(files)) == commands(read({}, *files)) == {"-a": steps}
    assert places(read({}, *files)) == ["-a/templates/web.yaml:6"]
    reading = read({"-a/charts/db/Chart.yaml": CHART, "-a/examples/web.yaml": WEB})
    assert commands(reading) == {"-a": "helm template ./-a"} and places(reading) == ["-a/examples/web.yaml:6"]


@pytest.mark.parametrize(("folders", "piped", "saved"), [
    ([], "shop/templates/web.yaml:1", "out.yaml:8"),
    (["deploy/a"], "deploy/a/templates/web.yaml:1", "deploy/a/templates/web.yaml:1"),
    (["a", "b"], "shop/templates/web.yaml:1", "out.yaml:8"),
])
def test_helm_output_points_at_its_templates(read, folders, piped, saved):
    charts = {f"{folder}/Chart.yaml": CHART for folder in folders}
    reading = read(charts, "-", piped=f"{RENDERED}---\n{WEB}---\n# Source: shop/templates/b.yaml\n{CHECK}".encode())
    assert places(reading) == [piped, "stdin:15", "stdin:18"] and statuses(reading) == {"stdin": "checked"}
    assert places(read({"out.yaml": RENDERED}, "out.yaml")) == [saved] and places(read({})) == ["out.yaml:8"]


@pytest.mark.parametrize("source", ["/etc/templates/a", "shop/templates/../../../a", "https://example.com/templates/a"])
def test_a_source_comment_must_be_a_path_inside_a_chart(read, source):
    assert places(read({}, "-", piped=f"# Source: {source}\n{WEB}".encode())) == ["stdin:7"]


@pytest.mark.parametrize("separator", [b"", b"---\n"])
def test_the_standard_output_of_a_dump_is_read_without_its_logs(read, separator):
    pods = json.dumps({"kind": "PodList", "apiVersion": "v1", "items": [{"metadata": {"name": "a"}}]}).encode()
    start = b"\n==== START logs for container c of pod a/a ====\n\xff\x1b{\n"
    end = b"no line end==== END logs for container c of pod a/a ====\n"
    reading = read({}, "-", piped=pods + start + pods + end + separator + pods)
    assert places(reading) == ["stdin:1", f"stdin:{6 if separator else 5}"]
    with pytest.raises(UnusableInput, match="incomplete"):
        read({}, "-", piped=pods + start)


@pytest.mark.parametrize(("events", "markers"), [
    ("d/shop/events.json", ["d/nodes.json", "d/shop/replicasets.json"]),
    ("cluster-resources/events/shop.json", ["cluster-resources/nodes.json"]),
])
def test_events_are_skipped_only_inside_a_dump(read, events, markers):
    assert statuses(read({events: WEB}))[events] == "checked"
    assert statuses(read(dict.fromkeys(markers, "{}")))[events] == "irrelevant"


@pytest.mark.integration
def test_a_server_says_what_it_leaves_out_and_needs_a_workload(read, monkeypatch, capsys):
    for tuning in ("collect_rarely", "ignore_ended_clusters"):  # they would affect later tests
        monkeypatch.setattr(own_files, tuning, lambda: None)
    advice = "run: helm template shop | orrery serve --from -"
    read({"a.cue": "", "shop/Chart.yaml": CHART})
    with pytest.raises(click.ClickException, match="no workload") as refused:
        own_files.opening_of(["."], None, 1, None, 0)
    assert refused.value.message.endswith(advice) and not capsys.readouterr().err
    read({"web.yaml": text_of(workload("web"))})
    own_files.opening_of(["."], None, 1, None, 0)
    said = capsys.readouterr().err
    assert advice in said and "a.cue was left out" in said
