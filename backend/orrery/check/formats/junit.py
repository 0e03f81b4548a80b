"""A report as JUnit XML. Test names are unique, because GitLab drops tests whose names repeat."""

from collections import Counter
from xml.etree import ElementTree

from orrery.check.causes import NOT_CHECKED
from orrery.check.formats.shared_text import (
    ReportContext,
    details,
    headline,
    nothing_checked,
    printable,
    reason_and_command,
    with_aspect,
)
from orrery.check.input.places import FilePlace
from orrery.check.report import EXIT_NOTHING_CHECKED, CheckReport


def as_junit(report: CheckReport, context: ReportContext) -> str:
    """Returns XML with a test for each finding, each unchecked part, and each Service or route that passes."""
    suite = ElementTree.Element("testsuite", name=printable(f"orrery check {report.name}"))
    counting = {each.number for each in report.counting(context.fail_on)}
    counting_parts = {*report.counting_parts(context.fail_on)}
    uses: Counter[str] = Counter()

    def case(
        group: str, subject: str, result: str = "", message: str = "", text: str = "", place: FilePlace | None = None
    ) -> None:
        name = printable(f"{group}: {subject}")
        uses[name] += 1
        name += f" #{uses[name]}" if uses[name] > 1 else ""
        where = {"file": printable(place.file), "line": str(place.line)} if place else {}
        test = ElementTree.SubElement(suite, "testcase", where, classname=group, name=name)
        if result:
            ElementTree.SubElement(test, result, message=printable(message)).text = printable(text)

    for each in report.findings:
        known = " This finding is in the baseline." if report.status_of(each) == "known" else ""
        case(
            each.cause, with_aspect(each.subject.lstrip("/"), each.aspect),
            "failure" if each.number in counting else "skipped",
            each.sentence + (f" Accepted: {each.accepted}" if each.accepted else known),
            f"{each.place}: {each.sentence}\n{details(each, context)}", each.place,
        )
    is_empty = report.exit_code(context.fail_on) == EXIT_NOTHING_CHECKED
    for part in report.unchecked:
        result = "failure" if is_empty or part in counting_parts else "skipped"
        case(NOT_CHECKED, with_aspect(part.subject, part.aspect), result, part.reason, reason_and_command(part),
             part.place)
    if is_empty and not report.unchecked:
        case(NOT_CHECKED, report.name, "failure", nothing_checked(report))
    for group, rows in (("service", report.rows), ("route", report.routes)):
        for row in rows:
            cells = row.cells.values()
            if cells and not any(cell.finding or cell.effect.state in ("unknown", "stand-in") for cell in cells):
                case(group, row.service)
    suite.attrib |= {
        "tests": str(len(suite)), "failures": str(len(suite.findall("*/failure"))), "errors": "0",
        "skipped": str(len(suite.findall("*/skipped"))),
    }
    assumed = ("Assumed:", *report.assumptions) if report.assumptions else ()
    ElementTree.SubElement(suite, "system-out").text = printable("\n".join((headline(report), *assumed)))
    root = ElementTree.Element("testsuites")
    root.append(suite)
    ElementTree.indent(root)
    text: bytes = ElementTree.tostring(root, encoding="us-ascii", xml_declaration=True)
    return text.decode()
