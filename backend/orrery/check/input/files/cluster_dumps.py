"""Finds the logs and Events in a support bundle or in the output of `kubectl cluster-info dump`."""

import re
from collections.abc import Container

from orrery.check.input.files.sources import FileVerdict, SourceText, UnusableInput
from orrery.kernel import localized

LOGS_START = "==== START logs for "
DUMP_EVENTS = re.compile(r"^(.*\/)?([^/]+)\/events\.(json|yaml)$")
BUNDLE_HISTORY = re.compile(r"^(.*\/)?cluster-resources\/(events|pods\/logs)\/")
HISTORY = FileVerdict("irrelevant", localized("it holds the logs or Events of a cluster dump"))
_LOG_HEADER = re.compile(rf"^{LOGS_START}(.* ====)", re.MULTILINE)


def is_dump_history(name: str, names: Container[str]) -> bool:
    """Returns whether a file holds the logs or Events of a dump, which is recognized by the other files' names."""
    if found := DUMP_EVENTS.match(name):
        root, namespace, suffix = found.groups("")
        if f"{root}nodes.{suffix}" in names and f"{root}{namespace}/replicasets.{suffix}" in names:
            return True
    found = BUNDLE_HISTORY.match(name)
    return found is not None and f"{found[1] or ''}cluster-resources/nodes.json" in names


def without_logs(source: SourceText) -> str:
    """Returns a text with blank lines in place of its log sections. Raises UnusableInput if one is cut off."""
    text, kept, end = source.text, [], 0
    if LOGS_START not in text:
        return text
    while header := _LOG_HEADER.search(text, end):
        footer = f"==== END logs for {header[1]}"
        footer_at = text.find(footer, header.end())
        if footer_at < 0:
            raise UnusableInput(localized(
                "{file} ends in the middle of a container's log, so the dump is incomplete; create it again",
                file=source.name,
            ))
        kept += [text[end : header.start()], "\n" * text.count("\n", header.start(), footer_at)]
        end = footer_at + len(footer)
    return "".join([*kept, text[end:]])
