"""``kubectl auth reconcile``: gives roles and bindings the rules and subjects that they lack."""

from __future__ import annotations

from collections.abc import Iterable

from orrery.machinery.objects import Document, annotations_of
from orrery.machinery.policies.rbac import AUTOUPDATE, GROUP, missing
from orrery.machinery.resources import Resource
from orrery.terminal.kubectl import dryrun, manifests
from orrery.terminal.kubectl.describe.writer import go_list
from orrery.terminal.kubectl.errors import error
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.naming import printed_name
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.results import ResultPrinter
from orrery.terminal.kubectl.verb import Kubectl, Verb

_RULE_FIELDS = {
    "Verbs": "verbs", "APIGroups": "apiGroups", "Resources": "resources", "ResourceNames": "resourceNames",
    "NonResourceURLs": "nonResourceURLs",
}
_SUBJECT_FIELDS = {"Kind": "kind", "APIGroup": "apiGroup", "Name": "name", "Namespace": "namespace"}


async def run(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    if not flags["filename"]:
        raise error("must specify one of -f and -k")
    if kubectl.arguments:
        raise error("no arguments are allowed")
    teller = ResultPrinter(kubectl)
    if teller.dry == "server":
        raise error("--dry-run=server for command reconcile is not supported yet")
    listed = await manifests.read(
        kubectl, flags["filename"], kubectl.namespace, enforce=flags.given("namespace"), noun="reconcile"
    )
    for manifest in listed:
        if manifest.resource.group == GROUP:
            await _reconcile(kubectl, teller, manifest)
    return 0


async def _reconcile(kubectl: Kubectl, teller: ResultPrinter, manifest: manifests.Manifest) -> None:
    resource, wanted, namespace = manifest.resource, manifest.document, manifest.namespace
    field = "subjects" if "roleRef" in wanted else "rules"
    there = await kubectl.api.find(resource, manifest.name, namespace)
    known = [] if there is None else there.get(field) or []
    lost, extra = _compare(field, known, wanted.get(field) or [])
    removes = kubectl.flags["remove-extra-subjects" if field == "subjects" else "remove-extra-permissions"]
    left = [one for one in known if one not in extra] if removes and field == "subjects" else known
    result = [*left, *lost] if not (removes and field == "rules" and extra) else wanted.get(field) or []
    operation, protected = "", there is not None and annotations_of(there).get(AUTOUPDATE) == "false"
    if there is None:
        operation, obj = "create", wanted
    else:
        operation, obj = ("update" if lost or (removes and extra) else ""), {**there, field: result}
    if operation and not protected and teller.dry != "client":
        obj = await _write(kubectl, resource, obj, namespace, new=there is None)
    teller.tell(printed_name(resource, manifest.name), "reconciled", obj)
    if not operation:
        return
    caveat = f", but object opted out ({AUTOUPDATE}: false)" if protected else ""
    kubectl.err(f"\treconciliation required {operation}{caveat}\n")
    _print(kubectl, f"missing {field} added", lost, field)
    if removes:
        _print(kubectl, f"extra {field} removed", extra, field)


def _compare(field: str, known: list[Document], wanted: list[Document]) -> tuple[list[Document], list[Document]]:
    """What is missing, and what is there beyond the wanted."""
    if field == "rules":
        return missing(known, wanted), missing(wanted, known)
    return [one for one in wanted if one not in known], [one for one in known if one not in wanted]


async def _write(kubectl: Kubectl, resource: Resource, obj: Document, namespace: str, *, new: bool) -> Document:
    return await (kubectl.api.create(resource, obj, namespace) if new else kubectl.api.update(resource, obj))


def _print(kubectl: Kubectl, title: str, listed: Iterable[Document], field: str) -> None:
    """As Go prints structs."""
    if not listed:
        return
    kubectl.err(f"\t{title}:\n")
    for one in listed:
        if field == "rules":
            parts = (f"{name}:{go_list(one.get(key))}" for name, key in _RULE_FIELDS.items())
        else:
            parts = (f"{name}:{one.get(key) or ''}" for name, key in _SUBJECT_FIELDS.items())
        kubectl.err(f"\t\t{{{' '.join(parts)}}}\n")


VERB = Verb(
    "auth reconcile", "Reconciles rules for RBAC role, role binding, cluster role, and cluster role binding objects",
    "-f FILENAME", run,
    (
        *manifests.FILES, formats.OUTPUT, dryrun.FLAG,
        Flag("remove-extra-permissions", False, "If true, removes extra permissions added to roles", "bool"),
        Flag("remove-extra-subjects", False, "If true, removes extra subjects added to rolebindings", "bool"),
    ),
    writes=True, completes="file",
)
