"""Only what the simulation or a rule reads is kept of an input, and the check still works with the rest."""

import base64
import pickle
import random
import string
from pathlib import Path

import pytest
import yaml
from manual import ROOT
from own_applications import causes_in, checked, other, prepared, service, settings, text_of, workload

from orrery.check.copiers import LocalCopier
from orrery.check.formats.json_report import as_json
from orrery.check.formats.junit import as_junit
from orrery.check.formats.page import as_view
from orrery.check.formats.sarif import as_sarif
from orrery.check.formats.shared_text import ReportContext
from orrery.check.formats.table import table_lines
from orrery.check.input.applied_fixes import PATCHES_BEGIN
from orrery.check.input.documents import SourceText
from orrery.check.input.loader import prepare
from orrery.check.input.redaction.redactor import Redactor
from orrery.check.pipeline import check
from orrery.check.plan import CheckOptions
from orrery.check.playback_run import run_of
from orrery.check.settled_cluster import settle_first_placement

PROGRAMS = [*yaml.safe_load_all((Path(__file__).parent / "programs.yaml").read_text())]
# {n} is an arbitrary name, and {s} a secret. Most of these texts are read, because they name the Service db.
TEXTS = (
    "{s}", "{n}={s}", "{n}: {s}", "{s}: {n}", "--{n}={s}", "-{n} {s}", "-p{s}", "# {s}", "{s}\n{s}\n", "/{n}/{s}",
    "postgres://{n}:{s}@db:5432/{n}", "https://{s}@db/{s}?{n}={s}#{s}", "https://hooks.example.com/{s}",
    "Host=db;User Id={n};{n}={s}", "{n}:{s}@tcp(db:5432)/{n}", "host=db {n}='{s}'", "-Xmx64m -D{n}={s}",
    '{{"host": "db", "{n}": "{s}", "{s}": 1}}', '<a host="db" {n}="{s}"/>', "host: db\n{n}:\n  - {s}\n",
    "server {{ proxy_pass http://db:80; {n} {s}; }}", "export {n}={s}; curl -H '{n}: {s}' http://db/{s} | {s}",
    "cat <<END\n{s}\nEND", "$(PLAIN){s}", "echo $PLAIN {s}",
)


class Planter:
    """Makes up names and secrets, and remembers the part of each secret that must not survive."""

    def __init__(self, seed):
        self.random, self.markers = random.Random(seed), []

    def word(self, letters, least, most):
        return "".join(self.random.choices(letters, k=self.random.randint(least, most)))

    def name(self):
        usual = ("DB_PASSWORD_PROD", "JWT_SECRET_V2", "PASSWORD_DB", "PGUSER", "SERVER", "PLAIN_HOST", "APP_PORT")
        return self.random.choice((self.random.choice(usual), self.word(string.ascii_letters, 1, 12)))

    def text(self):
        letters = self.random.choice((string.ascii_lowercase, string.ascii_letters + string.digits, "123456789"))
        self.markers.append(marker := self.word(letters, 12, 24))
        form = self.random.choice(("{}", "{}", "${}", "$2b$10${}", "my-{}-1", "{}==", "p@{}!", "${{{}}}", "<{}>"))
        return self.random.choice(TEXTS).format(n=self.name(), s=form.format(marker))

    def texts(self):
        return {self.name(): self.text() for _ in range(3)}

    def encoded(self):
        values = {key: base64.b64encode(text.encode()).decode() for key, text in self.texts().items()}
        self.markers += (each for each in values.values())
        return values

    def listed(self):
        return [{"name": name, "value": value} for name, value in self.texts().items()]

    def command(self):
        return [*self.random.choice((["sh", "-c"], ["/app/run"])), self.text(), self.text()]

    def workload(self, name, image):
        request = {"port": 8080, "path": f"/ready?{self.text()}", "httpHeaders": self.listed()}
        container = {
            "image": image, "command": self.command(), "args": [self.text()],
            "env": [{"name": "PLAIN", "value": self.text()}, *self.listed()],
            "envFrom": [{"configMapRef": {"name": "variables"}}], "readinessProbe": {"httpGet": request},
            "livenessProbe": {"exec": {"command": self.command()}}, self.name(): self.text(),
            "lifecycle": {"postStart": {"exec": {"command": self.command()}}, "preStop": {"httpGet": request}},
            "volumeMounts": [{"name": "files", "mountPath": "/files"}],
        }
        return workload(name, container=container, pod={"volumes": [
            {"name": "files", "configMap": {"name": f"files-of-{name}"}},
            {"name": "csi", "csi": {"driver": "example.com", "volumeAttributes": self.texts()}},
            {"name": "flex", "flexVolume": {"driver": "example.com/a", "options": self.texts()}},
            {"name": "git", "gitRepo": {"repository": self.text()}},
        ]})

    def objects(self):
        nested = {"name": self.text(), "items": [self.texts(), self.text()], "args": [self.text()]}
        volume = {"csi": {"driver": "a", "volumeHandle": "a", "volumeAttributes": self.texts()}}
        hook = {"name": "a.example.com", "clientConfig": {"url": f"https://example.com/?{self.text()}"}}
        objects = [
            self.workload("web", "example.com/web:v1"), self.workload("proxy", "nginx:1.27"), workload("db"),
            service("db"), service("web"), workload("wrong", container={"env": self.texts(), "args": self.text()}),
            other("batch/v1", "CronJob", "nightly", spec={
                "schedule": "@daily", "jobTemplate": {"spec": self.workload("job", "busybox")["spec"]},
            }),
            *(other("v1", "ConfigMap", name, data=self.texts(), binaryData=self.encoded())
              for name in ("variables", "files-of-web", "files-of-proxy", "unused")),
            other("v1", "Secret", "keys", data=self.encoded(), stringData=self.texts()),
            other("example.com/v1", "Database", "main", spec={**self.texts(), "a": nested}),
            other("traefik.io/v1alpha1", "IngressRoute", "web", spec={"routes": [self.texts()]}),
            other("v1", "Template", "old", parameters=self.listed()),
            other("v1", "PersistentVolume", "disk", spec={**volume, "mountOptions": [self.text()]}),
            other("storage.k8s.io/v1", "StorageClass", "fast", provisioner="a", parameters=self.texts()),
            other("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "hook", webhooks=[hook]),
        ]
        for obj in objects:
            keys = ("kubectl.kubernetes.io/last-applied-configuration", "nginx.ingress.kubernetes.io/auth-snippet")
            obj["metadata"]["annotations"] = self.texts() | {key: self.text() for key in keys}
            obj["status"] = {"message": self.text(), "conditions": [{"type": "Ready", "message": self.text()}]}
        return objects

    def found_in(self, text):
        return [each for each in self.markers if each in text]


@pytest.mark.parametrize("seed", range(4))
def test_no_secret_survives_under_any_name_in_any_free_text(seed):
    planter = Planter(seed)
    kept = pickle.dumps(prepared(*planter.objects())).decode("latin-1")  # all that a report or a run is made from
    assert len(planter.markers) > 200 and "example.com/web" in kept and planter.found_in(kept) == []


@pytest.mark.integration
def test_no_secret_is_in_a_report_or_a_run():
    planter = Planter(100)
    application = prepared(*planter.objects())
    report = check(application, CheckOptions(1, quick=True, fixes=0), LocalCopier(1))
    context = ReportContext(["error"], lambda occasion, skip_s: "")
    texts = [write(report, context) for write in (as_json, as_junit, as_sarif)]
    texts += [*table_lines(report, context, 1000, lambda text, style: text)]
    texts += [each.model_dump_json() for each in (
        as_view(report, is_final=True), run_of(settle_first_placement(application), 0),
    )]
    assert report.workloads and planter.found_in("\n".join(texts)) == []


def variables_after(variables, *objects, **container):
    env = [{"name": name, "value": value} for name, value in variables.items()]
    application = prepared(workload("web", container={"env": env, **container}), service("db"), *objects)
    (kept,) = application.document_of("default/Deployment/web")["spec"]["template"]["spec"]["containers"]
    return {each["name"]: each["value"] for each in kept["env"]}, application


@pytest.mark.parametrize("value", ["admin", "db", "$ecret", "$(admin)", "4821", "admin:4821", "root admin"])
@pytest.mark.parametrize("name", ["DB_PASSWORD_PROD", "JWT_SECRET_V2", "PASSWORD_DB", "DB_PASSWORD"])
@pytest.mark.parametrize("is_used", [False, True])
def test_even_a_common_word_is_replaced_in_a_password_variable(name, value, is_used):
    kept, _ = variables_after({name: value}, **({"command": ["sh", "-c", f"login ${name}"]} if is_used else {}))
    assert kept == {name: "placeholder1"}


def test_values_that_nothing_reads_are_numbered_and_equal_ones_stay_equal():
    secret = other("v1", "Secret", "keys", stringData={"a": "p@ss w0rd!", "b": "debug"})
    kept, application = variables_after({"A": "debug", "B": "p@ss w0rd!", "C": "debug", "D": "info"}, secret)
    data = application.document_of("default/Secret/keys")["data"]
    assert kept["A"] == kept["C"] and {*kept.values()} == {"placeholder1", "placeholder2", "placeholder3"}
    assert [base64.b64decode(each).decode() for each in data.values()] == [kept["B"], kept["A"]]


def test_what_a_rule_reads_stays_without_its_password():
    read = {"DB_HOST": "db", "MAIL_HOST": "postman", "MAIL_PORT": "2525", "HEAP": "-Xmx900m", "TOKEN_API": "db:80"}
    kept, _ = variables_after(read | {"URL": "postgres://postgres:postgres@db:5432/app"})
    assert kept == read | {"URL": "postgres://postgres:placeholder1@db:5432/app"}


def test_only_the_addresses_stay_of_a_file_that_no_simulated_program_reads():
    file = other("v1", "ConfigMap", "file", data={"a.yaml": "level: debug\nstoreHost: db\nuser: admin\n"})
    assert prepared(workload("web"), service("db"), file).document_of("default/ConfigMap/file")["data"] == {
        "a.yaml": "storeHost: db\nplaceholder1"
    }


def test_labels_and_keys_may_be_named_like_free_text():
    web, labels = workload("web"), {"env": "canary", "args": "zebra", "description": "okapi"}
    web["metadata"]["labels"] = labels
    application = prepared(web, other("v1", "ConfigMap", "trust", data={"caBundle": "zebra"}))
    assert application.document_of("default/Deployment/web")["metadata"]["labels"] == labels
    assert [*application.document_of("default/ConfigMap/trust")["data"]] == ["caBundle"]


def test_a_config_map_that_is_too_large_stays_too_large():
    large = other("v1", "ConfigMap", "large", data={"a": "x " * 600_000})
    assert len(Redactor([large]).redacted(large)["data"]["a"]) > 1 << 20


def test_a_probe_still_finds_the_path_of_a_defined_image():
    image = other("orrery.dev/v1", "Image", "example.com/web", spec={"paths": {"/Alive2": "ok"}})
    web = workload("web", container={"readinessProbe": {"httpGet": {"port": 8080, "path": "/Alive2?k=quince42"}}})
    assert "/Alive2?k=placeholder1" in str(prepared(web, image).created)


def test_the_configuration_of_a_second_scheduler_stays_as_it_is():
    objects = [*yaml.safe_load_all((ROOT / "examples/second-scheduler.yaml").read_text())]
    (written,) = (each for each in objects if each["kind"] == "ConfigMap")
    assert Redactor(objects).redacted(written)["data"] == written["data"]


def test_saved_patches_are_redacted_too():
    patch = PATCHES_BEGIN + text_of(workload("web", container={"env": [{"name": "A", "value": "quince42"}]}))
    application = prepare("app", [SourceText("app.yaml", text_of(workload("web"))), SourceText("fixes.yaml", patch)])
    assert "placeholder1" in str(application.created) and b"quince42" not in pickle.dumps(application)


@pytest.mark.integration
def test_simulated_programs_still_start_and_log_in():
    application = prepared(*PROGRAMS)
    settled = settle_first_placement(application)
    assert not settled.recipe.application.failed_starts
    assert [each.problem for each in settled.layout.workloads.values()] == ["", "", ""]
    assert settled.layout.services["default/api"].needs == ("default/store",)
    kept = pickle.dumps(application)
    assert [each for each in (b"w0rd", b"quince", b"Zk81", b"Jq77", b"Vb55", b"Hh42", b"baker") if each in kept] == []


def script(text, **variables):
    env = [{"name": name, "value": value} for name, value in variables.items()]
    return {"image": "busybox:1.36", "command": ["sh", "-c", text], "env": env}


def starting_with(name, *scripts):
    inits = [{"name": f"init{number}", **each} for number, each in enumerate(scripts)]
    return workload(name, container={"readinessProbe": None}, pod={"initContainers": inits})


@pytest.mark.integration
def test_a_script_that_fails_on_a_placeholder_keeps_its_findings():
    grep = script('echo "$MODE" | grep -q prod', MODE="production-eu")
    length = script("[ ${#KEY} -ge 32 ]", KEY="Zq0123456789abcdef0123456789abcdef01")
    unprobed = [
        starting_with("decode", script('echo "$K" | base64 -d > /tmp/k', K="WnE5OXNlY3JldA==")),
        starting_with("length", length), starting_with("grep", grep), starting_with("twice", grep, length),
        starting_with("case", script('case "$MODE" in prod*) exit 0;; *) exit 1;; esac', MODE="production-eu")),
        workload("hook", container={
            "readinessProbe": None, "env": grep["env"],
            "lifecycle": {"postStart": {"exec": {"command": grep["command"]}}},
        }),
    ]
    probed = workload("probe", container={
        **script("echo STATUS_SERVING > /tmp/s; exec httpd -f -p 8080"),
        "readinessProbe": {"exec": {"command": ["sh", "-c", "grep -q SERV /tmp/s"]}},
    })
    broken = [  # whatever their values are
        starting_with("exits", script("echo Migrating Zqdatabase; echo Zqfailed >&2\nexit 1")),
        workload("port", container={"env": grep["env"], "readinessProbe": {"httpGet": {"port": "web"}}}),
    ]
    names = [each["metadata"]["name"] for each in (*unprobed, probed)]
    report = checked(*unprobed, probed, *broken, *map(service, (*names, "exits", "port")), quick=True)
    found = causes_in(report)
    assert {name for cause, name in found if cause == "one-replica"} == {*names}
    assert {name for cause, name in found if cause == "no-readiness-probe"} == {*names} - {"probe"}
    assert [each.path for each in report.findings if each.cause == "never-works"] == [
        "spec.template.spec.containers[0].readinessProbe.httpGet.port"
    ]
    doubted = [each for each in report.unchecked if "only because values were replaced" in each.reason]
    assert {each.subject.rpartition("/")[2] for each in doubted} == {"length", "twice"}
    assert not any(each in str(report) for each in ("production-eu", "STATUS_SERVING", "Zq0123", "WnE5", "Zqdatabase"))


def test_only_the_part_of_a_word_stays_that_a_script_searches_for():
    text = 'echo $MODE $OTHER | grep -q prod && sleep 10; grep -q Zq81token /a; case $A in blue|mauve*) exit;; esac'
    container = script(text, MODE="prodigalson", OTHER="Zq7prod9x", A="Mauveish", UNUSED="reproduce")
    kept = str(Redactor([obj := workload("a", container=container)]).redacted(obj))
    assert all(each in kept for each in ("grep -q prod ", "'prodplaceholder", "blue|mauve*", "'Mauveplaceholder"))
    assert not any(each in kept for each in ("igalson", "Zq7", "9x", "Zq81token", "reproduce"))


@pytest.mark.integration
def test_a_client_logs_in_to_a_server_whose_secret_is_missing():
    password = {"name": "POSTGRES_PASSWORD", "valueFrom": {"secretKeyRef": {"name": "absent", "key": "db"}}}
    server = workload("db", container={
        "image": "postgres:17", "env": [password], "ports": [{"containerPort": 5432}], "readinessProbe": None,
    })
    login = script("until psql -h db -U postgres -c 'SELECT 1'; do sleep 1; done", PGPASSWORD="Zq81token")
    selector = server["spec"]["selector"]["matchLabels"]
    address = other("v1", "Service", "db", spec={"selector": selector, "ports": [{"port": 5432}]})
    settled = settle_first_placement(prepared(server, address, starting_with("web", login | {"image": "postgres:17"})))
    assert not settled.recipe.application.failed_starts
    assert [each.problem for each in settled.layout.workloads.values()] == ["", ""]


@pytest.mark.integration
def test_a_fix_never_copies_a_placeholder():
    plain = {"httpGet": {"port": 8080, "path": "/is-alive", "scheme": "HTTP"}}
    secret = {"httpGet": {"port": 8080, "httpHeaders": [{"name": "X-Team", "value": "quince42"}]}}
    command = {"exec": {"command": ["curl", "localhost:8080/quince42"]}}
    cases = {
        "plain": ("livenessProbe", plain, plain), "header": ("livenessProbe", secret, {"tcpSocket": {"port": 8080}}),
        "command": ("livenessProbe", command, {"tcpSocket": {"port": 8080}}), "own": ("startupProbe", secret, {}),
    }
    objects = [workload(name, container={probe: given}) for name, (probe, given, _) in cases.items()]
    report = checked(*objects, settings(startup={"*": "2m"}), quick=True, fixes=4)
    patches = {each.subject.rpartition("/")[2]: each.fix.fix.patches[0] for each in report.findings if each.fix}
    pods = {name: each["spec"]["template"]["spec"] for name, each in patches.items()}
    assert {name: pod["containers"][0]["startupProbe"] for name, pod in pods.items()} == {
        name: {**wanted, "periodSeconds": 10, "failureThreshold": 24} for name, (_, _, wanted) in cases.items()
    }
