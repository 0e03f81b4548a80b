"""Every command and view that accepts YAML or JSON reads the same text in the same way, however it was saved or
copied, and names the line that it cannot read."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from orrery.cli.application import run
from orrery.cli.options import read_config
from orrery.kernel import Kernel, Process
from orrery.machinery.encoding.bodies import decode_body
from orrery.machinery.encoding.text import read_text
from orrery.machinery.serving.served import BUILT_IN
from orrery.machinery.wire import StatusError
from orrery.run.documents import read_run
from orrery.run.script import read_script
from orrery.runner.api import GENERAL_ROUTES
from orrery.runner.pasted_documents import read_objects
from orrery.runner.refusals import HttpReply
from orrery.terminal.command import Invocation
from orrery.terminal.kubectl.config import load as read_kubeconfig
from orrery.terminal.kubectl.flags import Flag, Flags
from orrery.terminal.kubectl.manifests import read as read_manifests

POD = """apiVersion: v1
kind: Pod
metadata:
  name: web
  annotations:
    note: "수업's Pod"
spec:
  containers:
    - name: web
      image: nginx
"""
CLUSTER = """apiVersion: orrery.dev/v1
kind: Cluster
metadata:
  name: "수업's 클러스터"
workers:
  - name: lab-1
    zone: a
"""
SCHEDULER = """apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
  - schedulerName: "수업's scheduler"
    plugins:
      score:
        disabled: [{name: "*"}]
"""
SCRIPT = """- at: 90s
  scale:
    namespace: default
    name: "수업's"
    replicas: 3
"""
KUBECONFIG = """apiVersion: v1
kind: Config
contexts:
  - name: "수업's"
    context:
      cluster: lab
"""
RUN = """{
  "orrery": "run/1",
  "name": "수업's",
  "seed": 7,
  "epoch_s": 1767225600,
  "until_ns": 0,
  "until_steps": 0
}
"""


def explained(file: Path, config: Path | None, capsys: pytest.CaptureFixture[str]) -> Any:
    code = run(["explain", "-f", str(file), "-o", "json", *(["--config", str(config)] if config else [])])
    printed = capsys.readouterr()
    if code:
        raise ValueError(printed.err)
    return json.loads(printed.out)


def asked(text: str) -> Any:
    """The response of the page's explain view."""
    replies: list[HttpReply] = []
    body = json.dumps({"objects": text}).encode()
    GENERAL_ROUTES.answer(None, "POST", "/explain", "", body, replies.append)
    answer = json.loads(replies[0].body)
    if "error" in answer:
        raise ValueError(answer["error"]["message"])
    return [pod["pod"] for pod in answer["pods"]]


def invocation(text: str) -> Invocation:
    async def idle(process: Process) -> None:
        await process.event().wait()

    process = Kernel(1).add_host("client", ip="10.0.0.1").add_process("kubectl", idle)
    return Invocation((), process, print, print, files={"file": text})


def applied(text: str) -> Any:
    """What `kubectl apply -f` reads in the page's terminal."""
    kubectl: Any = SimpleNamespace(
        flags={}, invocation=invocation(text), kinds=SimpleNamespace(served=BUILT_IN), report_secrets=lambda *_: None
    )
    reading = read_manifests(kubectl, ["file"], "default")
    try:
        reading.send(None)
    except StopIteration as end:
        return [manifest.document for manifest in end.value]
    raise AssertionError("it reads without waiting")


def kubeconfig(text: str) -> Any:
    flags = Flags([Flag("kubeconfig", "file", "")])
    return read_kubeconfig(invocation(text), flags)


FILES: dict[str, tuple[str, Callable[[Path, pytest.CaptureFixture[str]], Any]]] = {
    "orrery explain -f": (POD, lambda file, capsys: explained(file, None, capsys)),
    "orrery explain --config": (SCHEDULER, lambda file, capsys: explained(file.with_name("pod.yaml"), file, capsys)),
    "orrery run --config": (CLUSTER, lambda file, capsys: read_config(file)),
    "a scheduler's file in --config": (SCHEDULER, lambda file, capsys: read_config(file.with_name("names-it.yaml"))),
    "orrery run --script": (SCRIPT, lambda file, capsys: [cue.at_ns for cue in read_script(file)]),
    "orrery replay": (RUN, lambda file, capsys: read_run(read_text(file))),
}
TEXTS: dict[str, tuple[str, Callable[[str], Any]]] = {
    "objects pasted into the page": (POD, read_objects),
    "the page's explain view": (POD, asked),
    "a run pasted into the page": (RUN, read_run),
    "kubectl apply -f in the terminal": (POD, applied),
    "kubectl --kubeconfig in the terminal": (KUBECONFIG, kubeconfig),
}

SAVED: dict[str, Callable[[str], bytes]] = {
    "UTF-8 with a byte-order mark": lambda text: text.encode("utf-8-sig"),
    "UTF-16, as PowerShell writes": lambda text: text.encode("utf-16"),
    "CP949, as Korean Windows programs write": lambda text: text.encode("cp949"),
    "UTF-16 without a byte-order mark": lambda text: text.encode("utf-16-be"),
}
COPIED: dict[str, Callable[[str], str]] = {
    "Windows line ends": lambda text: text.replace("\n", "\r\n"),
    "a byte-order mark": lambda text: f"\ufeff{text}",
    "a code fence": lambda text: f"```yaml\n{text}```\n",
    "half a code fence": lambda text: f"{text}```\n",
    "no-break spaces that indent": lambda text: text.replace("\n  ", "\n\u00a0 "),
    "no-break spaces after keys": lambda text: text.replace(": ", ":\u00a0"),
    "full-width spaces after keys": lambda text: text.replace(": ", ":\u3000"),
    "spaces at the ends": lambda text: text.replace("\n", "\u00a0 \n"),
    "an escaped apostrophe": lambda text: text if text.startswith("{") else text.replace("'s", "\\'s"),
}
FENCED = "line 1 is outside the code block"
UNREADABLE: dict[str, tuple[Callable[[str], str], str, str]] = {  # with our error message, and kubectl's
    "text around a code fence": (lambda text: f"Try this:\n```\n{text}```\n", FENCED, FENCED),
    "a tab that indents": (
        lambda text: text.replace("\n  ", "\n\t", 1), "is indented with a tab; use spaces", "cannot start any token",
    ),
    "text after a quote": (
        lambda text: text.replace("'s", "'s\" \""), "check its indentation and its quotation marks",
        "did not find expected key",
    ),
    "typographic quotes": (
        lambda text: text.replace("name:", "“name”:", 1), "contains typographic quotes", "contains typographic quotes",
    ),
}


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "pod.yaml").write_text(POD, encoding="utf-8")
    (tmp_path / "names-it.yaml").write_text(CLUSTER + "scheduler: file\n", encoding="utf-8")
    return tmp_path


@pytest.mark.parametrize("entry", FILES)
def test_a_file_is_read_the_same_however_it_was_saved_or_copied(
    entry: str, folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    text, read = FILES[entry]
    file = folder / "file"
    file.write_text(text, encoding="utf-8")
    wanted = read(file, capsys)
    assert wanted
    variants = {name: save(text) for name, save in SAVED.items()}
    variants |= {name: copy(text).encode() for name, copy in COPIED.items()}
    for name, data in variants.items():
        file.write_bytes(data)
        assert read(file, capsys) == wanted, name
    file.write_bytes(text.encode("ascii", "ignore") + bytes(range(256)))
    with pytest.raises(Exception, match="it is not a text file"):
        read(file, capsys)


@pytest.mark.parametrize("entry", TEXTS)
def test_a_text_is_read_the_same_however_it_was_copied(entry: str) -> None:
    text, read = TEXTS[entry]
    wanted = read(text)
    assert wanted
    for name, copy in COPIED.items():
        assert read(copy(text)) == wanted, name


@pytest.mark.parametrize("entry", [*FILES, *TEXTS])
def test_an_unreadable_text_is_rejected_with_its_line(
    entry: str, folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    text = (FILES.get(entry) or TEXTS[entry])[0]
    for spoil, ours, kubectls in UNREADABLE.values():
        spoilt, sentence = spoil(text), kubectls if entry.startswith("kubectl apply") else ours
        if spoilt == text or (text is RUN and sentence is not FENCED):
            continue  # JSON allows tabs
        (folder / "file").write_text(spoilt, encoding="utf-8")
        with pytest.raises(Exception) as refusal:
            FILES[entry][1](folder / "file", capsys) if entry in FILES else TEXTS[entry][1](spoilt)
        assert sentence in str(refusal.value)


def test_request_bodies_are_read_by_kubernetes_own_rules() -> None:
    wanted = decode_body("application/yaml", POD.encode())
    assert decode_body("application/yaml", POD.encode("utf-16")) == wanted
    assert decode_body("application/yaml", POD.replace("'s", "\\'s").encode()) == wanted
    for copied in (f"```yaml\n{POD}```\n", POD.replace("\n  ", "\n\t")):
        with pytest.raises(StatusError, match="couldn't decode the request body: yaml: line"):
            decode_body("application/yaml", copied.encode())
