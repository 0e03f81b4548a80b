"""A shared run has no values that people gave to Secrets, and still replays."""

import base64
import json
import re
from collections.abc import Callable
from pathlib import Path

import pytest
from apart import booted
from terminal_client import TerminalClient

import orrery
from orrery.cluster import ClusterConfig, parse
from orrery.etcd_api.calls import CallListener, CallMetadata
from orrery.kernel import SECOND
from orrery.machinery.encoding.protobuf import MEDIA_TYPE
from orrery.machinery.encoding.protobuf_answers import encode_protobuf
from orrery.machinery.encoding.protobuf_wire import part
from orrery.machinery.resources import SECRETS
from orrery.machinery.yaml import parse_yaml
from orrery.run.actions.client_streams import StreamListener
from orrery.run.actions.user_actions import ADMIN, ADMIN_GROUPS, ResponseHandler
from orrery.run.documents import ReplayResult, RunDocument, difference, document_of, read_run, to_text
from orrery.run.simulation import Simulation
from orrery.runner.sharing.outcome import verdict_of
from orrery.runner.sharing.public import BUILT_IN
from orrery.runner.sharing.redaction import SharedRun, without_secrets
from orrery.runner.sharing.spellings import Replacement, Replacer

SMALL = parse((Path(__file__).parents[1] / "support" / "small-cluster.yaml").read_text())
PATH = SECRETS.path("default")
KEY_LINES = [base64.b64encode(f"line {at} of the private key, which is 48 bytes long".encode()).decode() for at in "12"]


def b64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def secret(name: str, **fields: object) -> dict[str, object]:
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, **fields}


def manifest(name: str, *lines: str) -> list[str]:
    return ["apiVersion: v1", "kind: Secret", "metadata:", f"  name: {name}", *lines]


class Person:
    """Somebody who works with a run, and shares it."""

    def __init__(self, config: ClusterConfig = SMALL) -> None:
        self.run = Simulation(7, config)
        self.terminal = TerminalClient(self.run, page=True)

    def type(self, *lines: str) -> str:
        return "".join(self.terminal.run(line) for line in lines)

    def apply(self, *documents: dict[str, object]) -> None:
        self.run.actions.apply([*documents])
        self.run.kernel.run_for(SECOND // 2)

    def request(self, method: str, path: str, kind: str, body: bytes, **query: str) -> None:
        ignored = ResponseHandler(lambda response: None, lambda item: None, lambda: None)
        self.run.actions.request(method, path, query, {"content-type": kind}, body, ignored)
        self.run.kernel.run_for(SECOND // 4)

    def edit(self, line: str, change: Callable[[str], str]) -> None:
        self.terminal.stream(line, 0.5)
        opened = self.terminal.editor[-1]
        self.run.terminal.save(self.terminal.session, opened["name"], change(opened["text"]))
        self.run.kernel.run_for(SECOND // 4)
        self.run.terminal.quit_editor(self.terminal.session)
        self.run.kernel.run_for(SECOND // 2)

    @property
    def whole(self) -> RunDocument:
        return document_of(self.run.kernel, self.run.config)

    def share(self) -> SharedRun:
        return without_secrets(self.run, self.whole)

    def verdict(self) -> str:
        return verdict_of(to_text(self.whole), to_text(self.share().document))


def readable(text: str, depth: int = 3) -> str:
    """A text with everything that its base64 stands for."""
    tokens = re.findall(r"[A-Za-z0-9+/]{4,}", text.replace("\\n", " ")) if depth else []
    inside = [base64.b64decode(each[: len(each) - (len(each) % 4 == 1)] + "==").decode("latin-1") for each in tokens]
    return " ".join((text, *(readable(each, depth - 1) for each in inside)))


def replayed(shared: SharedRun) -> dict[str, dict[str, str]]:
    """The decoded data of the Secrets that the shared run ends with."""
    document = read_run(to_text(shared.document))
    run = Simulation(document.seed, document.cluster(), epoch_s=document.epoch_s)
    run.kernel.inbox.replay(document.taken(), until_ns=document.until_ns + SECOND)
    assert difference(document, ReplayResult.of(run.kernel)) == ""
    return {
        each.name: {key: base64.b64decode(value).decode() for key, value in each.document.get("data", {}).items()}
        for each in run.projections.objects.all_of(SECRETS) if each.namespace == "default"
    }


def assert_left_out(person: Person, *values: str) -> SharedRun:
    shared = person.share()
    before, after = readable(to_text(person.whole)), readable(to_text(shared.document))
    assert [each for each in values if each not in before] == []
    assert [each for each in values if each in after] == []
    return shared


def test_an_applied_secret_is_left_out() -> None:
    person = booted(Person)
    person.apply(secret("db", stringData={"a": "swordfish", "b": "tr0ub4dor"}, data={"c": b64("swordfish")}))
    shared = assert_left_out(person, "swordfish", "tr0ub4dor")
    assert (shared.values, shared.first_ns) == (2, person.whole.inputs[-1].time_ns)
    assert shared.document.inputs[-1].payload["documents"] == [
        secret("db", stringData={"a": "redacted-1", "b": "redacted-2"}, data={"c": b64("redacted-1")})
    ]


@pytest.mark.integration
def test_typed_values_are_left_out_and_the_run_replays() -> None:
    person = booted(Person)
    person.type(
        "kubectl create secret generic literal --from-literal=a=swordfish --from-literal 'b=it'\"'\"'s $marlin'",
        "kubectl create secret generic escaped --from-literal=a=hal\\$ibut\\&1",
        "echo -n barracuda | base64; echo barracuda | base64",
        "kubectl apply -f - <<END", *manifest("here", "data:", f"  a: {b64('barracuda')}", "stringData:", "  key: |"),
        *(f"    {line}" for line in KEY_LINES), "END",
        "echo mackerel > a.txt; kubectl create secret generic file --from-file=a=a.txt",
        "echo A=sardine1 > e.env; echo B=anchovy >> e.env; kubectl create secret generic env --from-env-file=e.env",
        "echo first-grouper > two; echo second-snapper >> two; kubectl create secret generic lines --from-file=two",
        "PW=flounder; kubectl create secret generic url --from-literal=a=postgres://app:$PW@db/shop",
        "kubectl create secret docker-registry pull --docker-username=ann --docker-password=sturgeon",
        """kubectl patch secret file -p '{"stringData":{"b":"haddock"}}'""",
        "kubectl create secret generic gone --from-literal=a=pilchard; kubectl delete secret gone",
    )
    person.edit("kubectl edit secret literal", lambda text: text.replace(b64("swordfish"), b64("catfish")))
    shared = assert_left_out(
        person, "swordfish", "marlin", "ibut", "barracuda", *KEY_LINES, "mackerel", "sardine1", "anchovy", "grouper",
        "snapper", "flounder", "sturgeon", "=ann", "haddock", "pilchard", "catfish",
    )
    secrets = replayed(shared)
    login = json.loads(secrets.pop("pull")[".dockerconfigjson"])["auths"].popitem()[1]
    assert login["auth"] == b64(f"{login['username']}:{login['password']}")
    forms = {name: {k: re.sub(r"redacted-\d+", "X", v) for k, v in data.items()} for name, data in secrets.items()}
    assert forms == {
        "literal": {"a": "X", "b": "X"}, "escaped": {"a": "X"}, "here": {"a": "X", "key": "X\n"},
        "file": {"a": "X\n", "b": "X"}, "env": {"A": "X", "B": "X"}, "lines": {"two": "X\nX\n"},
        "url": {"a": "X"},
    }
    assert person.verdict() == "same"


@pytest.mark.integration
def test_the_requests_of_real_clients_lose_their_values() -> None:
    person = booted(Person)
    person.request("POST", PATH, MEDIA_TYPE, encode_protobuf(secret("proto", data={"a": b64("swordfish")})))
    applied = secret("json", stringData={"a": "<marlin>", "user": "bob"})
    applied["metadata"] = {"name": "json", "annotations": {
        "kubectl.kubernetes.io/last-applied-configuration": json.dumps(applied).replace("<", "\\u003c"),
    }}
    person.request("POST", PATH, "application/json", json.dumps(applied).encode())
    patch = json.dumps([{"op": "add", "path": "/data/b", "value": b64("eel")}]).encode()
    person.request("PATCH", f"{PATH}/proto", "application/json-patch+json", patch)
    body = "\n".join(manifest("yaml", "stringData:", "  a: halibut")).encode()
    person.request("PATCH", f"{PATH}/yaml", "application/apply-patch+yaml", body, fieldManager="test")
    release = b64("the values of a chart " * 9)
    person.request("POST", PATH, "application/json", json.dumps(secret("helm", data={"r": b64(release)})).encode())
    tried = json.dumps(secret("tried", stringData={"a": "haddock"})).encode()
    person.request("POST", PATH, "application/json", tried, dryRun="All")
    person.request("POST", PATH, "application/json", json.dumps(secret("NO!", stringData={"a": "pilchard"})).encode())
    stored = secret("etcd", type="Opaque", data={"a": b64("sturgeon")})
    stored["metadata"] = {"name": "etcd", "namespace": "default", "uid": "1"}
    put = part(1, SECRETS.key("default", "etcd").encode()) + part(2, json.dumps(stored).encode())
    listener = CallListener(lambda item: None, lambda code, text: None)
    person.run.etcd_calls.call("cp-1", "/etcdserverpb.KV/Put", put, CallMetadata(), listener)
    stream = person.run.client_streams.open(
        "POST", "/api/v1/namespaces/default/pods/db/exec", {}, ["psql"], {}, (ADMIN, ADMIN_GROUPS),
        StreamListener(lambda response: None, lambda item: None, lambda: None),
    )
    for key in "swordfish\r":
        person.run.client_streams.send(stream, {"channel": 0, "data": key})
    person.run.kernel.run_for(SECOND)
    shared = assert_left_out(
        person, "swordfish", "marlin", "bob", b64("eel"), "halibut", "a chart", "haddock", "pilchard", "sturgeon"
    )
    secrets = replayed(shared)
    keys = "".join(each.payload["item"]["data"] for each in shared.document.inputs if each.kind == "stream-item")
    assert keys == f"{secrets['proto']['a']}\r"
    assert {name: [value[:9] for value in data.values()] for name, data in secrets.items()} == {
        name: ["redacted-"] * count for name, count in {"proto": 2, "json": 2, "yaml": 1, "helm": 1, "etcd": 1}.items()
    }


def test_a_password_inside_a_value_is_left_out_where_it_is_typed_later() -> None:
    person = booted(Person)
    person.apply(secret("db", stringData={"url": "mysql://app:swordfish@db", "conf": "a: 1\npassword: halibut\n"}))
    person.type("echo mysql -pswordfish; echo redis-cli -a halibut")
    assert_left_out(person, "swordfish", "halibut")


def test_values_that_never_reached_the_cluster_are_left_out() -> None:
    person = booted(Person)
    person.type(
        "kubectl create secrte generic typo --from-literal=a=swordfish",
        "kubectl create secret generic a --from-literal=a=halibut --dry-run=client -o yaml",
        "kubectl create configmap settings --from-literal=colour=turquoise",
        "cat > broken.yaml <<END", *manifest("b", "stringData:", "  a: mackerel", "   b: [sardine"), "END",
    )
    person.edit("vi s.yaml", lambda text: "\n".join(manifest("c", "data:", "  a: not-encoded!", "  b: hunter22")))
    person.terminal.type("PW=flounder; kubectl create secret generic paused --from-literal=a=$PW")
    person.run.actions.apply([secret("paused", stringData={"a": "haddock", "pin": 4711})])
    values = ("swordfish", "halibut", "mackerel", "sardine", "not-encoded", "hunter22", "flounder", "haddock", ": 4711")
    assert "colour=turquoise" in to_text(assert_left_out(person, *values).document)


def test_the_files_of_secrets_that_kubectl_never_sent_are_left_out() -> None:
    person = booted(Person)
    person.type(
        "echo -n swordfish > a; kubectl create secret generic a --from-file=a --dry-run=client -o yaml > s.yaml",
        "echo A=halibut > b; kubectl create secret generic b --from-env-file=b --dry-run=client",
        "echo mackerel > c; kubectl create secret generic c --from-file=c --from-file=missing",
        "echo sardine > d; kubectl create secret tls d --cert=d --key=d --dry-run=client",
        "mkdir k; echo 'secretGenerator: [{name: e, literals: [a=haddock]}]' > k/kustomization.yaml",
        "kubectl kustomize k",
        "echo turquoise > f; kubectl create configmap f --from-file=f --dry-run=client",
    )
    shared = assert_left_out(person, "swordfish", "halibut", "mackerel", "sardine", "haddock")
    assert "turquoise" in to_text(shared.document)


def test_the_sources_of_computed_values_are_left_out() -> None:
    person = booted(Person)
    person.type(
        "kubectl create secret generic a --from-literal=a=$(echo -n swordfish | base64)",
        "echo halibut | base64 > b; kubectl create secret generic b --from-file=b",
        """kubectl create secret generic c --from-literal=a="$(printf '%s' "red mullet" | rev)" """,
        "P=mackerel; Q=`echo $P | rev`; kubectl create secret generic d --from-literal=a=$Q",
        "kubectl create secret generic e --from-literal=a=$(rev <<< sardine) --from-literal=b=$(cat /etc/hostname)",
    )
    text = to_text(assert_left_out(person, "swordfish", "halibut", "mullet", "mackerel", "sardine").document)
    assert "printf '%s' " in text and "$(cat /etc/hostname)" in text


@pytest.mark.integration
@pytest.mark.parametrize("lines", [
    ("stringdata:", "  a: swordfish"), ("spec:", "  data:", f"    a: {b64('swordfish')}"), ("password: swordfish",),
    ("stringData:", "  a:swordfish"), ("stringData: {a:swordfish}",), ("data:", "- name: a", "  value: swordfish"),
    ("  stringData:", "    a: swordfish"), ("  stringData:", "  a: swordfish"),
    ("  data:", f"    a: {b64('swordfish')}"),
])
def test_a_secret_of_the_wrong_shape_loses_its_values(lines: tuple[str, ...]) -> None:
    written = ["type: example.com/kept", *manifest("misshapen", *lines)]
    applying, typing = booted(Person), booted(Person)
    applying.apply(*parse_yaml("\n".join(written)))
    typing.type("cat > s.yaml <<END", *written, "END")
    for person in (applying, typing):
        text = to_text(assert_left_out(person, "swordfish").document)
        assert "misshapen" in text and "example.com/kept" in text


def test_large_values_are_left_out() -> None:
    person = booted(Person)
    person.apply(secret("large", stringData={"hex": "a1" * 100_000, "padded": f"a: b{' ,' * 100_000}swordfish"}))
    assert len(to_text(assert_left_out(person, "a1a1a1a1a1", "swordfish").document)) < 10_000


def test_a_reference_to_a_secret_is_not_a_value() -> None:
    person = booted(Person)
    lines = ["kind: Gateway", "metadata: {name: a}", "refs:", "- kind: Secret", "  name: front-door", "  uid: abc-1234"]
    person.apply(*parse_yaml("\n".join(["apiVersion: v1", *lines])))
    person.type("cat > g.yaml <<END", *lines, "END", "kubectl patch secret a -p '{\"type\": \"example.com/a\"}'")
    person.request("DELETE", f"{PATH}/a", "application/json", b'{"propagationPolicy": "Background"}')
    assert person.share() == SharedRun(person.whole)


def test_the_values_of_mistyped_commands_are_left_out() -> None:
    person = booted(Person)
    person.type(
        """kubectl patch secret a --type=json -p '[{"op":"add","path":"/stringData","value":{"a":"swordfish"}}]'""",
        f"""kubectl patch -n b secret/a --type=json -p='[{{"value":"{b64('halibut')}","path":"/data/a"}}]'""",
        """kubectl patch secret a --type=json --patch '[{"op":"add","path":"/data/a","value":"pilchard"'""",
        "kubectl create secret generic a --from-literal=mackerel --from-literal=e3l",
        "kubectl create secret generic a --from-litteral=a=sardine -from-literal b=anchovy --type=example.com/kept",
        "kubectl create secret docker-registry a --docker-pasword sturgeon",
        "kubectl create secret generic b --from-literal=a=ab&haddock",
        "kubectl create secret generic c --from-literal=a=flounder;grouper",
        "kubectl create secret generic d --from-literal=a=snapper;hostname",
        "kubectl create secret generic e --from-literal=a barracuda --from-literal=b=blue marlin-7 -n default",
        "kubectl create secret generic f --from-literal=a=ab|piranha",
        "kubectl create secret generic --from-literal=a=1 g-name",
        "kubectl create secret generic h --from-literal=a=ab<stingray",
    )
    text = to_text(assert_left_out(
        person, "swordfish", "halibut", "pilchard", "mackerel", "=e3l", "sardine", "anchovy", "sturgeon", "haddock",
        "flounder", "grouper", "snapper", "barracuda", "marlin-7", "piranha", "stingray",
    ).document)
    assert "example.com/kept" in text and ";hostname" in text and "g-name" in text


def test_what_was_typed_for_a_secrets_file_is_left_out_even_if_kubectl_never_read_it() -> None:
    person = booted(Person)
    person.type(
        "echo -n swordfish | kubectl create secret generic a --from-file=p=/dev/stdin --dry-run=client -o yaml",
        "kubectl create secret generic b --from-file=p=/dev/stdin <<< halibut",
        "echo pilchard | rev > /tmp/turned; echo unrelated > other",
        "kubectl create secret generic c --from-file=p=/tmp/turned",
        "cat > app.env <<'END'", "USER=mackerel", "TOKEN=sardine-9", "END", "printf 'anchovy' | tee pw",
        "kubectl create secret generik d --from-env-file app.env --from-file=./pw",
    )
    shared = assert_left_out(person, "swordfish", "halibut", "pilchard", "mackerel", "sardine-9", "anchovy")
    assert "unrelated" in to_text(shared.document) and "TOKEN=" in to_text(shared.document)
    assert person.verdict() == "same"


def test_a_password_inside_a_value_is_left_out_where_it_stands_alone() -> None:
    person = booted(Person)
    person.type(
        """echo '{"user":"webshop","password":"swordfish"}' > c.json""",
        "kubectl create secret generic a --from-file=c.json",
        "kubectl create secret generic b --from-literal=c.yaml='api_token: halibut'",
        "kubectl create secret generic c --from-literal=d='Host=a;Pwd=pilchard'",
        r"printf 'db:\n  password: anchovy\nuser: app\n' > c.yaml; kubectl create secret generic d --from-file=c.yaml",
        r"printf 'password: |\n  sardine\npasswords:\n- haddock\n' > d.yaml",
        "kubectl create secret generic e --from-file=d.yaml",
        "echo swordfish halibut pilchard anchovy sardine haddock webshop",
    )
    shared = assert_left_out(person, "swordfish", "halibut", "pilchard", "anchovy", "sardine", "haddock")
    assert "webshop" in to_text(shared.document)


@pytest.mark.parametrize("program", ["printf", "echo -e"])
def test_a_printed_manifest_loses_its_values_and_comments(program: str) -> None:
    person = booted(Person)
    written = "\\n".join(manifest("a", "stringData:", "  a: swordfish # was halibut7", ""))
    person.type(f"{program} '{written}' | kubectl apply -f -")
    assert replayed(assert_left_out(person, "swordfish", "halibut"))["a"]["a"].startswith("redacted-")


def test_drafts_comments_and_files_with_a_mistyped_name_lose_their_values() -> None:
    person = booted(Person)
    person.edit("vi .env", lambda _: "DB_PASS=swordfish\n")
    person.edit("vi .env", lambda _: "# OLD=marlin77\nDB_PASS=halibut # was snapper8\n")
    person.edit("vi s.yaml", lambda _: "\n".join(manifest("a", "# old password: pilchard", "stringData: {a: anchovy}")))
    person.edit("vi notes", lambda _: "A=unrelated\n")
    person.type(
        "kubectl create secret generic a --from-env-file=.env", "echo API_KEY=mackerel > prod.env",
        "kubectl create secret generic b --from-env-file=prod.evn",
    )
    shared = assert_left_out(person, "swordfish", "halibut", "pilchard", "anchovy", "mackerel", "marlin", "snapper")
    assert "unrelated" in to_text(shared.document)


@pytest.mark.integration
def test_common_values_are_replaced_only_where_they_are_secret() -> None:
    person = booted(Person)
    lines = [
        "kubectl -n default create secret generic db --from-literal=password={postgres} --from-literal=replicas={1}",
        "echo -n {admin} > user; kubectl create secret generic admin --from-file=user",
        "kubectl apply -f - <<END", *manifest("ns", "  namespace: default", "stringData:", "  namespace: {default}"),
        "END",
        "kubectl create deployment postgres --image=postgres:17 --replicas=1 --port=5432 --namespace=default",
        "kubectl set env deployment/postgres --from=secret/db --keys=password --prefix=POSTGRES_",
        "kubectl expose deployment postgres; kubectl rollout status deployment/postgres; sleep 10",
        "kubectl exec deploy/postgres -- env PGPASSWORD={postgres} psql -h postgres -U postgres -c 'select 1'",
    ]
    for line in lines:
        printed = person.terminal.run(re.sub(r"[{}]", "", line), limit_s=120)
    assert "(1 row)" in printed
    shared = person.share()
    numbers = {"postgres": 1, "1": 2, "admin": 3, "default": 4}
    assert [each.payload["text"] for each in shared.document.inputs if each.kind == "terminal-line"] == [
        re.sub(r"\{(\w+)\}", lambda found: f"redacted-{numbers[found[1]]}", line) for line in lines
    ]
    assert (shared.values, person.verdict()) == (4, "same")


@pytest.mark.integration
def test_a_replay_finds_that_the_outcome_changes() -> None:
    person = booted(Person)
    person.apply(secret("job", stringData={"code": "0"}), {
        "apiVersion": "v1", "kind": "Pod", "metadata": {"name": "job"},
        "spec": {"restartPolicy": "Never", "containers": [{
            "name": "main", "image": "busybox", "command": ["sh", "-c", "exit $code"],
            "envFrom": [{"secretRef": {"name": "job"}}],
        }]},
    })
    assert person.verdict() == "changed"


def test_built_in_and_generated_values_stay_and_so_does_the_digest() -> None:
    person = booted(Person)
    token = person.type("kubeadm token create").strip()
    assert re.fullmatch(r"\w{6}\.\w{16}", token)
    person.type(
        f"echo {token}", "kubectl create secret generic db-login --from-literal=password=tulip-42",
        "kubectl create secret generic random --from-literal=key=$RANDOM$RANDOM --from-literal=a=placeholder2",
    )
    assert person.share() == SharedRun(person.whole)


def test_the_built_in_values_are_those_of_the_built_in_content() -> None:
    root = Path(orrery.__file__).parent
    content = "".join((root / name).read_text(encoding="utf-8") for name in (
        "teaching/lessons/files/course/configuration.yaml", "teaching/scenes/scripts/etcd/sealed_secret.py",
        "teaching/scenes/scripts/security/identity_providers.py", "runner/api/example_objects.py",
        "run/menus/catalogue/settings.py",
    ))
    assert [each for each in BUILT_IN if not re.search(f'[="]{each.value}\\b', content)] == []


def test_new_placeholders_differ_from_those_of_an_opened_run() -> None:
    person = booted(Person)
    person.apply(secret("db", data={"old": b64("redacted-1")}, stringData={"new": "swordfish"}))
    assert person.share().document.inputs[-1].payload["documents"][0]["stringData"] == {"new": "redacted-2"}


@pytest.mark.integration
def test_the_objects_of_a_configuration_lose_their_values() -> None:
    stored = secret("db", type="Opaque", data={"a": b64("swordfish")})
    stored["metadata"] = {"name": "db", "namespace": "default", "uid": "1"}
    shared = assert_left_out(Person(SMALL.replace(objects=(stored,))), "swordfish")
    assert replayed(shared) == {"db": {"a": "redacted-1"}}


@pytest.mark.parametrize(("value", "text", "expected"), [
    ('pa"ss\\word', json.dumps(json.dumps({"a": 'pa"ss\\word'})), json.dumps(json.dumps({"a": "X"}))),
    ("p@ss/word", "postgres://app:p%40ss%2Fword@db", "postgres://app:X@db"),
    ("비밀번호입니다", json.dumps("비밀번호입니다"), '"X"'),
    ("swordfish", "mysql -pswordfish", "mysql -pX"),
    ("swordfish", f"Authorization: Basic {b64('ann:swordfish')}", f"Authorization: Basic {b64('ann:X')}"),
    ("k" * 99, base64.encodebytes(b"k" * 99).decode(), f"{b64('X')}\n"),
    ("getpods", "kubectl get pods", "kubectl get pods"),
    ("root", "- name: DB_PASSWORD\n  value: root\n- name: USER\n  value: root",
     "- name: DB_PASSWORD\n  value: X\n- name: USER\n  value: root"),
    ("root", "mysql://root:root@db /root", "mysql://root:X@db /root"),
])
def test_spellings(value: str, text: str, expected: str) -> None:
    assert Replacer([Replacement(value, "X", frozenset("a"))], "").text(text) == expected
