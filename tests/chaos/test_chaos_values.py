"""The profile `values` finds nothing with one seed, and finds each kind of planted error."""

import json
import subprocess
import sys

import pytest

from orrery.chaos.values import page, profile
from orrery.chaos.values.drawing import random_entries
from orrery.chaos.values.entries import CommandEntry, FaultEntry, FieldEntry, FormEntry, LiveEntry, apply
from orrery.chaos.values.fields import sample, sample_names
from orrery.chaos.values.world import config_of
from orrery.cli.application import run
from orrery.etcd_api.stored_objects import check_put
from orrery.kernel import trace
from orrery.machinery.resources import by_kind
from orrery.run.menus.catalogue import ACTIONS
from orrery.runner.api import offers

pytestmark = pytest.mark.integration

HUGE_MEMORY = FormEntry("run-custom", "", "cluster", 4, "99999999T")


def test_a_seed_finds_no_error(capsys):
    assert run(["chaos", "--profile", "values", "--members", "1", "--first", "1", "--seeds", "1"]) == 0
    assert "values accepted" in capsys.readouterr().out


def test_the_values_that_have_caused_errors_cause_none():
    digits = "9" * 5_000
    cost = (4, "spec", "template", "metadata", "annotations", "controller.kubernetes.io/pod-deletion-cost")
    accepted = [
        HUGE_MEMORY, FormEntry("run-custom", "", "cluster", 3, "9" * 40),
        FieldEntry("probes", (0, "spec", "terminationGracePeriodSeconds"), 2**63 - 1),
        FieldEntry("node", (0, "status", "conditions", 0, "status"), "한글"),
        FieldEntry("access", (6, "lastTimestamp"), "9999-12-31T23:59:59-23:59"),  # its curl outlives the machine
        LiveEntry("node", (4, "status", "phase"), "한글"),
        LiveEntry("cron-job", (0, "status", "active", 0, "kind"), "a"),
        LiveEntry("cron-job", (0, "status", "lastScheduleTime"), "9999-12-31T23:59:59Z"),
        LiveEntry("job", (0, "status", "completedIndexes"), "0", "etcd"),
        FieldEntry("node", (0, "status", "allocatable", "pods"), "1k"),
        FieldEntry("secrets", (0, "data", "token"), "sPrBpg=="),
        CommandEntry("""ssh cp-1 etcdctl put "/registry/configmaps/default/$(printf '\\260')" 1"""),
    ]
    refused = [
        FieldEntry("addresses", (4, "spec", "cidrs", 0), f"{digits}.30.0.0/24"), FieldEntry("web", cost, digits),
        CommandEntry(f"ssh cp-1 etcdctl lease grant {'9' * 40}"),
        CommandEntry(f"ssh cp-1 etcdctl lease revoke {digits}"),
        CommandEntry(f"ssh cp-1 etcdctl put a b --lease={'9' * 40}"),
        LiveEntry("job", (0, "status", "completedIndexes"), "x", "etcd"),
        LiveEntry("plain", (1, "spec", "template", "spec", "overhead", "cpu"), "0.5", "etcd"),
        CommandEntry("ssh cp-1 kubeadm token create --groups 한글"),
        FormEntry("label", "", "host/worker-3", 0, "a" * 301),
        FaultEntry("/fault", {"fault": "crash-host", "host": "a" * 5_000}),
        FaultEntry("/raft/timing", {"heartbeat_ms": 100, "election_ms": 1_000, "component": "a" * 5_000}),
        FaultEntry("/chaos", {"on": True, "seed": -1}),
    ]
    outcome = profile.run(1, 1, [*accepted, *refused])
    assert not outcome.broken
    assert outcome.facts == {"values accepted": len(accepted), "values refused": len(refused)}


def test_every_sample_is_valid_and_every_form_and_fault_is_drawn():
    with page.open_page(1, config_of(1)) as opened:
        refused = [
            (name, each["kind"]) for number, name in enumerate(sample_names()) for each in sample(name)
            if not apply(opened, [each], f"v{number}")
        ]
        opened.play(10)
        for row in opened.get("/objects")["rows"]:  # etcd's clients can store again whatever the cluster has stored
            obj = opened.get("/object", **{key: row[key] for key in ("resource", "namespace", "name")})["object"]
            if resource := by_kind(obj["apiVersion"], obj["kind"]):
                check_put(resource.key(row["namespace"], row["name"]).encode(), json.dumps(obj).encode())
    assert not refused and not opened.broken
    entries = [each for seed in range(200) for each in random_entries(seed)]
    assert {each.action for each in entries if isinstance(each, FormEntry)} == {
        name for name, action in ACTIONS.items() if action.form
    }
    assert {each.body.get("fault") for each in entries if isinstance(each, FaultEntry)} >= {"skew-clock", "partition"}


def test_errors_of_components_projections_and_routes_and_hangs_are_found(monkeypatch):
    def hang(*_):
        while True:
            pass

    with page.open_page(1, config_of(1)) as opened:
        monkeypatch.setattr(offers, "offers_for", lambda *_: 1 / 0)
        opened.get("/actions", of="cluster")
        opened.run.store.touch(opened.run.kernel.now_ns, "planted", lambda: [][0])
        opened.run.kernel.process("cp-1/kube-scheduler").call_later(1, {}.__getitem__, "planted")
        opened.play(1)
        monkeypatch.setattr(offers, "offers_for", lambda *_: int("many"))
        opened.get("/actions", of="cluster")
    monkeypatch.setattr(page, "MOST_CPU_S", 0.1)
    with page.open_page(1, config_of(1)) as hung:
        hung.run.kernel.call_soon(hang)
        hung.play(1)
    found = [(each.invariant, each.text) for each in (*opened.broken.values(), *hung.broken.values())]
    assert [(invariant, text.partition(" at ")[0].partition(":")[0]) for invariant, text in found] == [
        ("NoCrash", "ZeroDivisionError in a route"), ("NoCrash", "IndexError in the display"),
        ("NoCrash", "KeyError in a simulated component"), ("Answered", "GET /actions is refused"),
        ("NoHang", "OutOfTime in the run's process"),
    ]


def test_a_failure_prints_a_script_with_only_the_guilty_value(monkeypatch, capsys):
    harmless = FieldEntry("plain", (1, "spec", "replicas"), 0)
    monkeypatch.setattr(profile, "random_entries", lambda seed: [HUGE_MEMORY, harmless])
    monkeypatch.setattr(trace, "_encodable", lambda value, plain: value)
    assert run(["chaos", "--profile", "values", "--members", "1", "--seeds", "1"]) == 1
    script = capsys.readouterr().out.partition("reproduces the first error:\n")[2]
    assert repr(HUGE_MEMORY) in script and "FieldEntry" not in script
    planted = "from orrery.kernel import trace\ntrace._encodable = lambda value, plain: value\n"
    done = subprocess.run([sys.executable, "-c", planted + script], capture_output=True, text=True, check=True)
    assert "Integer exceeds 64-bit range" in done.stdout
