"""Baselines, exit codes and output formats, tested on reports that need no simulation."""

import json
from dataclasses import replace
from xml.etree import ElementTree

import pytest

from orrery.check.baseline import parse_baseline, with_baseline
from orrery.check.causes import CAUSES, DEFAULT_GATE
from orrery.check.formats.json_report import as_json
from orrery.check.formats.junit import as_junit
from orrery.check.formats.page import as_view
from orrery.check.formats.sarif import as_sarif
from orrery.check.formats.shared_text import ReportContext, baseline_caveat, headline, nothing_checked
from orrery.check.formats.table import table_lines
from orrery.check.formats.verdict import last_line
from orrery.check.input.places import CoverageEntry, FilePlace, UncheckedPart
from orrery.check.phrases import KIND_TITLES
from orrery.check.report import CheckFinding, CheckReport, GridCell, OutageEffect, ServiceRow
from orrery.kernel import SECOND

PLACE = FilePlace("app.yaml", 3)
CART, WEB = "shop/Deployment/cart", "shop/Deployment/web"
STRICT = ReportContext(["error", "not-checked"], lambda occasion, skip_s: "")
OUTAGE = CheckFinding(0, "one-replica", "error", CART, "cart goes down.", PLACE, effect=OutageEffect("down", SECOND))
PIPELINE = f"kubectl kustomize deploy/overlays/{'production-' * 8}eu | orrery check -"
OVERLAY = UncheckedPart("deploy/overlays/eu", "it must be rendered", PLACE, about="path", command=PIPELINE)
GATES = UncheckedPart(CART, "readiness gates are not simulated", PLACE, "readinessGates")


def report_of(*findings, **fields):
    numbered = tuple(replace(each, number=number) for number, each in enumerate(findings, start=1))
    return replace(CheckReport("deploy", 6, 3, 30, 2, False, (), numbered, (), ()), **fields)


def compare(before, after):
    return with_baseline(after, parse_baseline(as_json(before, STRICT)))


def statuses(report):
    return [each["baseline"] for each in json.loads(as_json(report, STRICT))["findings"]]


def table(report, context=STRICT):
    return [*table_lines(report, context, 100, lambda text, style: text)]


def unknown_fields(*paths):
    return report_of(*(replace(OUTAGE, cause="unknown-field", aspect=path) for path in paths))


@pytest.mark.parametrize(("before", "after", "status"), [
    ({}, {"place": FilePlace("moved.yaml", 9), "sentence": "Reworded."}, "known"),
    ({}, {"effect": OutageEffect("down", 15 * SECOND, 2)}, "known"),
    ({}, {"severity": "warning", "effect": OutageEffect("partly", SECOND)}, "known"),
    ({}, {"subject": WEB}, "new"),
    ({}, {"cause": "named-pod"}, "known"),
    ({}, {"cause": "pinned"}, "new"),
    ({"aspect": "80"}, {"aspect": "81"}, "new"),
    ({"aspect": "a, b"}, {"aspect": "b"}, "known"),
    ({"aspect": "a, b"}, {"aspect": "a, c"}, "worse"),
    ({"aspect": "ports[0].a"}, {"aspect": "ports[0].a, ports[1].a"}, "worse"),
    ({"effect": OutageEffect()}, {}, "worse"),
    ({"accepted": "a cache"}, {}, "new"),
    ({"severity": "warning"}, {}, "worse"),
    ({"effect": OutageEffect("partly", SECOND)}, {}, "worse"),
    ({}, {"effect": OutageEffect("down", None)}, "worse"),
    ({"cause": "capacity"}, {"cause": "capacity", "subject": WEB}, "known"),
    ({"cause": "capacity", "kinds": ("lose-zone",)}, {"cause": "capacity", "kinds": ("drain", "lose-zone")}, "worse"),
])
def test_only_new_or_worse_findings_fail(before, after, status):
    report = compare(report_of(replace(OUTAGE, **before)), report_of(replace(OUTAGE, **after)))
    assert statuses(report) == [status]
    assert report.exit_code(["note"]) == (status != "known")


def test_a_field_may_move_in_its_list_but_a_second_one_is_new():
    before = unknown_fields("containers[1].imag")
    assert statuses(compare(before, unknown_fields("containers[0].imag", "replica"))) == ["known", "new"]
    assert statuses(compare(before, unknown_fields("containers[0].imag", "containers[1].imag"))) == ["new", "known"]


@pytest.mark.parametrize(("listed", "status"), [
    ("spec.c, spec.a, spec.b", "known"), ("spec.a, spec.b", "worse"), ("spec.a and 2 more", "known"),
])
def test_a_baseline_without_aspects_covers_the_fields_that_it_lists(listed, status):
    saved = json.loads(as_json(unknown_fields(""), STRICT))
    del saved["findings"][0]["aspect"]
    saved["findings"][0]["sentence"] = f"Deployment cart has unknown fields, so kubectl rejects it: {listed}."
    report = with_baseline(unknown_fields("spec.a, spec.b, spec.c"), parse_baseline(json.dumps(saved)))
    assert statuses(report) == [status]


@pytest.mark.parametrize(("before", "code"), [
    (GATES._replace(reason="reworded", place=FilePlace("moved.yaml", 1)), 0), (GATES._replace(aspect=""), 0),
    (GATES._replace(aspect="hostAliases"), 1), (GATES._replace(subject=WEB), 1),
])
def test_only_new_unchecked_parts_fail(before, code):
    report = compare(report_of(unchecked=(before,)), report_of(unchecked=(GATES,)))
    assert report.exit_code(STRICT.fail_on) == code == as_junit(report, STRICT).count("<failure")
    assert "".join(table(report)).count("NEW") == code


def test_an_object_that_stays_unchecked_can_still_get_a_new_entry():
    whole = GATES._replace(aspect="")
    assert compare(report_of(unchecked=(whole,)), report_of(unchecked=(whole, GATES))).exit_code(STRICT.fail_on) == 1


@pytest.mark.parametrize("fields", [
    {}, {"is_sampled": True}, {"placements": 1}, {"workloads": 0}, {"unchecked": (GATES._replace(aspect=""),)},
])
def test_a_finding_is_resolved_only_if_the_check_looked_for_it(fields):
    assert ("1 resolved" in headline(compare(report_of(OUTAGE), report_of(**fields)))) == (not fields)


def test_a_quick_baseline_hides_nothing_from_a_full_check():
    report = compare(report_of(is_sampled=True), report_of(OUTAGE))
    assert statuses(report) == ["new"] and "--quick" in baseline_caveat(report)
    assert not baseline_caveat(compare(report_of(), report_of(OUTAGE)))


def test_new_findings_stand_out_and_known_ones_are_brief():
    report = compare(report_of(OUTAGE), report_of(replace(OUTAGE, subject=WEB, sentence="web goes down."), OUTAGE))
    assert [*filter(None, table(report))][3:] == [
        "  #1 error  app.yaml:3  NEW", "    web goes down.", "Known from the baseline",
        "  #2 error  one-replica  Deployment cart  app.yaml:3",
        "A Check document that accepts what fails this check", "  apiVersion: orrery.dev/v1", "  kind: Check",
        "  accept:", f'    - {{name: "{WEB}", cause: one-replica, reason: reviewed}}',
        "deploy: 1 new error in 30 simulated failures (1 known)", last_line(report, STRICT.fail_on, STRICT.saving),
    ]
    results = json.loads(as_sarif(report, STRICT))["runs"][0]["results"]
    assert [each["baselineState"] for each in results] == ["new", "unchanged"]


@pytest.mark.parametrize(("report", "fail_on", "code"), [
    (report_of(OUTAGE, workloads=0), "error", 1), (report_of(OUTAGE, workloads=0), "never", 2),
    (report_of(workloads=0, unchecked=(OVERLAY,)), "not-checked", 2),
    (report_of(unchecked=(OVERLAY,)), "not-checked", 1), (report_of(unchecked=(OVERLAY,)), "error", 0),
    (report_of(unchecked=(OVERLAY,)), "warning", 1), (report_of(unchecked=(GATES,)), "note", 1),
    (report_of(replace(OUTAGE, cause="unknown-field", severity="note")), "warning", 1),
])
def test_every_format_agrees_with_the_exit_code(report, fail_on, code):
    context = STRICT._replace(fail_on=[fail_on])
    assert report.exit_code([fail_on]) == code
    assert json.loads(as_json(report, context))["passed"] == (code == 0)
    assert ("<failure" in as_junit(report, context)) == (code != 0)
    assert json.loads(as_sarif(report, context))["runs"][0]["invocations"][0]["executionSuccessful"] == (code != 2)
    (sarif,) = json.loads(as_sarif(report, context))["runs"]
    assert sarif["invocations"][0]["exitCode"] == code
    assert code == 2 or any(each["level"] == "error" for each in sarif["results"]) == (code == 1)
    assert table(report, context)[-1].startswith("The check failed" if code else "The check passed")


@pytest.mark.parametrize(("report", "said"), [
    (report_of(replace(OUTAGE, severity="warning")), "The check passed."),
    (report_of(workloads=0), "The check failed: no workload could be checked."),
    (report_of(OUTAGE, unchecked=(OVERLAY, GATES)), "The check failed: 1 error, 1 unread input, 1 field to review."),
    (report_of(unchecked=(OVERLAY._replace(about="failure"),)),
     "The check failed: 0 errors, 0 unread inputs, 0 fields to review, 1 untested failure."),
])
def test_the_page_has_the_verdict_of_the_default_gate(report, said):
    view = as_view(report, is_final=True)
    assert (view.verdict.en, view.has_passed) == (said, report.exit_code(DEFAULT_GATE) == 0)


def test_sarif_describes_every_rule_and_leaves_out_accepted_findings():
    (run,) = json.loads(as_sarif(report_of(replace(OUTAGE, accepted="a cache")), STRICT))["runs"]
    rules = run["tool"]["driver"]["rules"]
    assert run["results"] == [] and [each["id"] for each in rules] == [*CAUSES, "not-checked"]
    texts = [each[key]["text"] for each in rules for key in ("shortDescription", "fullDescription", "help")]
    assert len({*texts}) == len(texts) and all(0 < len(text) <= 1024 for text in texts)


def test_aspects_give_distinct_fingerprints_and_test_names():
    report = replace(unknown_fields("a", "b"), unchecked=(GATES, GATES._replace(aspect="hostAliases")))
    results = json.loads(as_sarif(report, STRICT))["runs"][0]["results"]
    assert len({each["partialFingerprints"]["subject/v1"] for each in results}) == 4
    names = {each.get("name") for each in ElementTree.fromstring(as_junit(report, STRICT)).iter("testcase")}
    assert len(names) == 4 and f"unknown-field: {CART} (b)" in names


def test_every_format_accounts_for_files_and_objects():
    files = {"app.yaml": "checked", "ci.yaml": "irrelevant", "deploy/overlays/eu/patch.yaml": "not-checked"}
    objects = {CART: "checked", WEB: "checked", "shop/Role/reader": "irrelevant"}
    report = report_of(
        files=[CoverageEntry(*each, "", PLACE) for each in files.items()],
        objects=[CoverageEntry(*each, "", PLACE) for each in objects.items()],
        unchecked=(GATES, OVERLAY, UncheckedPart("lose-zone", "there is one zone", PLACE, about="failure")),
    )
    counts = [
        "files: 1 checked, 1 irrelevant, 1 not checked", "objects: 1 checked, 1 partly checked, 1 irrelevant",
        "not checked: lose a zone",
    ]
    first, *lines = table(report)
    assert first.split("; ")[1:] == counts == [each.en for each in as_view(report, is_final=True).coverage]
    assert first in as_junit(report, STRICT) and first in as_sarif(report, STRICT)
    assert "  - Files: ci.yaml" in lines and "  - Objects by kind: Role (1)" in lines
    saved = json.loads(as_json(report, STRICT))
    assert {each["subject"]: each["status"] for each in saved["files"] + saved["objects"]} == (
        files | objects | {CART: "partly-checked"}
    )


def test_unchecked_parts_are_grouped_and_commands_are_not_wrapped():
    report = report_of(workloads=0, unchecked=(GATES, OVERLAY, GATES._replace(subject=WEB)))
    assert table(report)[2:] == [
        "Not checked",
        "  - Deployment cart (app.yaml:3), Deployment web (app.yaml:3): readiness gates are not simulated.",
        "  - deploy/overlays/eu: it must be rendered.", f"      {PIPELINE}",
        "The check failed: 0 errors, 1 unread input, 2 fields to review.",
    ]
    assert nothing_checked(report).endswith(f"it must be rendered; run: {PIPELINE}")


def test_a_route_has_a_row_in_the_grid_and_its_own_json_key():
    report = report_of(routes=(ServiceRow("shop/Ingress/shop", dict.fromkeys(KIND_TITLES, GridCell())),))
    assert any(line.startswith("Ingress shop  ok") for line in table(report))
    saved = json.loads(as_json(report, STRICT))
    assert saved["services"] == [] and saved["routes"][0]["route"] == "shop/Ingress/shop"
