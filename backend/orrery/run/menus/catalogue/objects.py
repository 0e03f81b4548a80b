"""Actions on Pods, and on objects of any kind."""

from dataclasses import replace

from orrery.kernel import localized
from orrery.machinery.objects import is_deleting, labels_of
from orrery.run.menus.catalogue.definition import FormInput, MenuAction
from orrery.run.menus.catalogue.lines import kubectl
from orrery.run.menus.catalogue.subject import WORKLOADS, MenuSubject
from orrery.run.menus.catalogue.value_rules import OPTIONAL_WORD
from orrery.terminal.tools.builtins import SHELL_TITLE

KEY, VALUE = localized("Key"), localized("Value")


def _label_form(it: MenuSubject) -> list[FormInput]:
    key, value = ("disktype", "ssd") if "nodes" in it.types else ("team", "blue")
    return [FormInput("key", KEY, key), FormInput("value", VALUE, value, OPTIONAL_WORD)]


def own_labels_first(labels: list[str]) -> list[str]:
    """Kubernetes' own labels have a prefix, and people's rarely do."""
    return sorted(labels, key=lambda label: ("/" in label, label))


_DELETE = MenuAction(
    "delete", localized("Delete"), ("pods",), "trash", place="usual",
    line=lambda it, _: kubectl(it, "delete", it.reference, "--wait=false"),
    when=lambda it: not is_deleting(it.document),
)

ACTIONS = (
    MenuAction(
        "logs", localized("Logs"), ("pods",), "file", place="usual", effect="logs", need="server",
        line=lambda it, _: kubectl(it, "logs", "-f", it.reference),
    ),
    MenuAction(
        "all-logs", localized("Logs of all Pods"), WORKLOADS, "file", effect="logs", need="server",
        line=lambda it, _: kubectl(it, "logs", it.reference, "--all-pods"),
    ),
    MenuAction(
        "shell", SHELL_TITLE, ("pods",), "terminal", place="usual", effect="terminal",
        line=lambda it, _: kubectl(it, "exec", "-it", it.reference, "--", "sh"),
    ),
    MenuAction(
        "describe", localized("Describe"), ("object",), "file", effect="report",
        line=lambda it, _: kubectl(it, "describe", it.reference),
    ),
    MenuAction(
        "label", localized("Add a label"), ("object",), "plus", form=_label_form,
        line=lambda it, form: kubectl(it, "label", it.reference, f"{form['key']}={form['value']}", "--overwrite"),
    ),
    MenuAction(
        "unlabel", localized("Remove a label"), ("object",), "minus",
        line=lambda it, form: kubectl(it, "label", it.reference, f"{form['key']}-"),
        when=lambda it: labels_of(it.document),
        form=lambda it: [FormInput("key", KEY, choices=own_labels_first([*labels_of(it.document)]))],
    ),
    _DELETE,
    MenuAction(
        "force-delete", localized("Force delete"), ("pods",), "trash", place="usual", danger=True,
        line=lambda it, _: kubectl(it, "delete", it.reference, "--force", "--grace-period=0", "--wait=false"),
        when=lambda it: is_deleting(it.document),
    ),
    # Nothing recreates most other objects, so deleting one takes a confirmation.
    replace(
        _DELETE, id="delete-object", label=localized("Delete the {kind}", kind=""), on=("object",),
        place="more", danger=True, form=lambda it: (), when=lambda it: "pods" not in it.types,
    ),
)
