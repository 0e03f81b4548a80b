"""A report as SARIF 2.1.0. Every result has a file and a line, or GitHub would refuse them all."""

import json
from urllib.parse import quote

from orrery import __version__
from orrery.check.causes import CAUSES, NOT_CHECKED, FindingCause, stable_subject
from orrery.check.formats.coverage import coverage_counts, part_names
from orrery.check.formats.rule_help import RULE_HELP
from orrery.check.formats.shared_text import ReportContext, details, headline, reason_and_command, with_aspect
from orrery.check.formats.verdict import verdict
from orrery.check.input.places import UncheckedPart
from orrery.check.report import EXIT_NOTHING_CHECKED, CheckFinding, CheckReport

_RULES = CAUSES | {NOT_CHECKED: FindingCause("Not checked", "note")}
_BASELINE_STATES = {"new": "new", "worse": "updated", "known": "unchanged"}


def as_sarif(report: CheckReport, context: ReportContext) -> str:
    """Returns the report as SARIF. Accepted findings are left out, because GitHub ignores `suppressions`. Findings
    from the baseline are kept, or GitHub would mark their alerts as fixed. Whatever fails the check is an error."""
    counting = {each.number for each in report.counting(context.fail_on)}
    counting_parts, code = {*report.counting_parts(context.fail_on)}, report.exit_code(context.fail_on)
    results = [
        _result(
            report, each, each.cause, "error" if each.number in counting else each.severity,
            f"{each.sentence}\n{details(each, context)}",
        )
        for each in report.findings if not each.accepted
    ]
    for part, name in part_names([each for each in report.unchecked if not each.accepted]).items():
        text = f"{name} was {'only partly' if part.aspect else 'not'} checked: {reason_and_command(part)}"
        results.append(_result(report, part, NOT_CHECKED, "error" if part in counting_parts else "note", text))
    driver = {"name": "orrery check", "version": __version__, "rules": [*map(_rule, _RULES)]}
    invocation = {
        "executionSuccessful": code != EXIT_NOTHING_CHECKED, "exitCode": code,
        "exitCodeDescription": verdict(report, context.fail_on),
        "toolExecutionNotifications": [{"level": "note", "message": {"text": text}} for text in report.assumptions],
    }
    return json.dumps({
        "$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0",
        "runs": [{
            "tool": {"driver": driver}, "invocations": [invocation], "results": results,
            "properties": {"summary": headline(report), "coverage": coverage_counts(report)},
        }],
    }, indent=2)


def _rule(cause: str) -> dict[str, object]:
    """Returns a rule with the two descriptions and the help text that GitHub requires."""
    description, remedy = RULE_HELP[cause]
    return {
        "id": cause, "shortDescription": {"text": _RULES[cause].title}, "fullDescription": {"text": description},
        "help": {"text": f"{description} {remedy}"}, "defaultConfiguration": {"level": _RULES[cause].severity},
    }


def _result(
    report: CheckReport, entry: CheckFinding | UncheckedPart, rule: str, level: str, text: str
) -> dict[str, object]:
    """Returns the SARIF result for a finding or an unchecked part. Of a region, GitHub needs only the start line."""
    location = {
        "artifactLocation": {"uri": quote(entry.place.file, errors="replace")},
        "region": {"startLine": max(1, entry.place.line)},
    }
    status = report.status_of(entry)
    return {
        "ruleId": rule, "level": level, "message": {"text": text}, "locations": [{"physicalLocation": location}],
        "partialFingerprints": {  # for other consumers: GitHub only uses its own hash of the line
            "subject/v1": f"{rule}:{with_aspect(stable_subject(rule, entry.subject), entry.aspect)}",
        },
        **({"baselineState": _BASELINE_STATES[status]} if status else {}),
    }
