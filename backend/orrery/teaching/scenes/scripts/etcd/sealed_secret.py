"""Encryption at rest: a Secret cannot be read in etcd, a ConfigMap can."""

import base64

from orrery.apiserver import EncryptionKey, EncryptionRule, Provider
from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import localized
from orrery.machinery.resources import CONFIGMAPS, SECRETS
from orrery.teaching.scenes import focus, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import finished, output

PASSWORD = "correct-horse"
CODED = base64.b64encode(PASSWORD.encode()).decode()
HEAD = "k8s:enc:aescbc:v1:key1:"
SETTINGS, DB = focus.object_(CONFIGMAPS, "settings"), focus.object_(SECRETS, "db")


def _config() -> ClusterConfig:
    """The API servers encrypt Secrets with aescbc; earlier plain values stay readable."""
    key = EncryptionKey("key1", base64.b64encode(b"thirty-two bytes for a classroom").decode())
    rule = EncryptionRule(("secrets",), (Provider("aescbc", (key,)), Provider("identity")))
    return default_config().replace(encryption=(rule,))


def _type(note: str, line: str) -> Do:
    return Do(line, lambda run: terminal.type_line(run, note, line))


def _done(*notes: str) -> Wait:
    return Wait(f"{' and '.join(notes)} answered", lambda run: all(finished(run, note) for note in notes))


def _is_sealed(run: SceneRun) -> bool:
    text = output(run, "sealed")
    return HEAD in text and PASSWORD not in text and CODED not in text


SCENE = Scene(
    id="sealed-secret",
    title=localized("Encrypting Secrets in etcd"),
    text=localized(
        "Base64 is not encryption. If the API servers encrypt Secrets, no one can read the Secrets directly from etcd "
        "or its backups.",
    ),
    config=_config,
    steps=(
        START,
        _type("secret", f"kubectl create secret generic db --from-literal=password={PASSWORD}"),
        _type("settings", f"kubectl create configmap settings --from-literal=password={PASSWORD}"),
        _done("secret", "settings"),
        Wait("both are stored", lambda run: all(
            state.stored(run, resource, name) for resource, name in ((SECRETS, "db"), (CONFIGMAPS, "settings")))),
        say("This API server is configured to encrypt Secrets before storing them. ConfigMaps stay in plain text.",
            focus.picture("key-path", SETTINGS, DB)),
        _type("clear", f"etcdctl get {CONFIGMAPS.key('default', 'settings')}"),
        _type("sealed", f"etcdctl get {SECRETS.key('default', 'db')}"),
        _done("clear", "sealed"),
        say("Anyone reading etcd directly can see the password in the ConfigMap, but not the one in the Secret.",
            focus.picture("keys", SETTINGS, DB)),
        Expect("the ConfigMap is not encrypted", lambda run: PASSWORD in output(run, "clear")),
        Expect("the Secret is encrypted", _is_sealed),
        _type("opened", "kubectl get secret db -o jsonpath='{.data.password}' | base64 -d"),
        _done("opened"),
        say("When an authorized user requests the Secret, the API server decrypts it.",
            focus.together(focus.picture("key-path", DB), focus.output("opened", PASSWORD))),
        Expect("the API server returns the original value", lambda run: PASSWORD in output(run, "opened")),
        Do("close the terminals", lambda run: terminal.close(
            run, "secret", "settings", "clear", "sealed", "opened")),
    ),
)
