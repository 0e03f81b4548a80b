"""``kubectl edit``: writes objects to a temporary file, runs the editor on it, and sends the difference as a patch."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any

from orrery.kernel import RpcError
from orrery.machinery.apply.client_apply import apply_patch, patch_type
from orrery.machinery.objects import Document
from orrery.machinery.wire import StatusError
from orrery.terminal.files import ReadableFiles
from orrery.terminal.kubectl import manifests, recording
from orrery.terminal.kubectl.errors import ConnectionFailure, ErrorList, Exit, Failure, error, error_lines
from orrery.terminal.kubectl.finding import FINDING, Found, find
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.verb import Kubectl, Verb

_HEADER = """\
# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
"""
_TOP_COMMENTS = re.compile(r"\A(#.*\n?)*")
_QUERY = {"fieldManager": "kubectl-edit", "fieldValidation": "Strict"}


@dataclass(slots=True)
class _Outcome:
    """Of one save. ``reasons``: why the editor opens again."""

    reasons: list[str] = field(default_factory=list)
    may_retry: bool = False
    is_gone: bool = False


async def run(kubectl: Kubectl) -> int:
    form, files = kubectl.flags["output"], kubectl.invocation.files
    printer = formats.printer(kubectl.flags) if form in ("yaml", "json") else None
    if printer is None:
        raise error("the flag 'output' must be one of yaml|json")
    found, errors = await find(kubectl, named=False)
    if errors:
        raise ErrorList(errors)
    if not found:
        raise error("edit cancelled, no objects found")
    if not isinstance(files, ReadableFiles):
        raise error("unable to launch the editor: kubectl edit works only in a terminal")
    text = printer(found[0].object if len(found) == 1 else formats.as_list([item.object for item in found]))
    originals, reasons, path = _content(text, ""), list[str](), ""
    assert isinstance(originals, list)
    while True:
        comments = "".join(f"# {line}\n" for reason in reasons for line in (*reason.splitlines(), ""))
        header = _HEADER + comments.replace("# \n", "#\n") if form == "yaml" else ""
        before, earlier = text, path
        path = f"/tmp/kubectl-edit-{kubectl.process.kernel.stream('kubectl/edit').below(1 << 32)}.{form}"
        text = await _edited(kubectl, files, found, path, header + _TOP_COMMENTS.sub("", before), earlier)
        if earlier:
            files.remove(earlier)
        edited = _content(text, path)
        if reasons and (edited == _content(before, path) if isinstance(edited, list) else _same_lines(text, before)):
            raise _preserved(kubectl, path, "Edit cancelled, no valid changes were saved.")
        if edited in (originals, []):
            files.remove(path)
            kubectl.err(f"Edit cancelled, {'no changes made' if edited else 'saved file was empty'}.\n")
            return 0
        if isinstance(edited, str):
            reasons = [f"The edited file had a syntax error: {edited}"]
            continue
        outcome = await _send(kubectl, list(zip(found, originals, strict=True)), edited, path)
        if outcome.may_retry:
            kubectl.err(f"You can run `kubectl replace -f {path}` to try this update again.\n")
            raise Exit(1)
        if outcome.is_gone:
            kubectl.err(f'The edits you made on deleted resources have been saved to "{path}"\n')
            raise Exit(1)
        if not (reasons := outcome.reasons):
            files.remove(path)
            return 0


async def _edited(
    kubectl: Kubectl, files: ReadableFiles, found: Sequence[Found], path: str, text: str, earlier: str
) -> str:
    """The text after the editor has ended. ``earlier``: the file with the changes so far. Failure."""
    invocation = kubectl.invocation
    editor = invocation.variables.get("KUBE_EDITOR") or invocation.variables.get("EDITOR") or "vi"
    link = invocation.keyboard.editor if invocation.keyboard is not None else None
    assert invocation.run_script is not None
    try:
        files.write(path, text)
    except OSError as problem:
        raise _preserved(kubectl, earlier, f"open {path}: {str(problem).lower()}") from None
    if link is not None:
        link.caller = f"kubectl edit {' '.join(item.printed for item in found[:3])}"
    try:
        code = await invocation.run_script(f"{editor} {path}")
    finally:
        if link is not None:
            link.caller = ""
    if code:
        files.remove(path)
        what = "unable to launch" if code == 127 else "there was a problem with"
        raise _preserved(kubectl, earlier, f'{what} the editor "{editor}"')
    return files.get(path, "")


def _content(text: str, path: str) -> list[Document] | str:
    """The objects of a text, or its syntax error."""
    try:
        documents: list[Any] = manifests.documents_of(text, path)
    except Failure as problem:
        return problem.text.removeprefix("error: ")
    for document in documents:
        if not isinstance(document, dict) or not isinstance(document.get("metadata"), dict) or "kind" not in document:
            return f'unable to decode "{path}": each object needs a kind and metadata'
    return documents


def _same_lines(one: str, other: str) -> bool:
    return _TOP_COMMENTS.sub("", one).rstrip() == _TOP_COMMENTS.sub("", other).rstrip()


def _preserved(kubectl: Kubectl, path: str, text: str) -> Failure:
    if path:
        kubectl.err(f'A copy of your changes has been stored to "{path}"\n')
    return error(text)


def _identity(obj: Document) -> tuple[object, ...]:
    return obj.get("apiVersion"), obj["kind"], obj["metadata"].get("name")


def _original(
    kubectl: Kubectl, shown: Sequence[tuple[Found, Document]], edited: Document, path: str
) -> tuple[Found, Document]:
    """What an edited object has been. Failure."""
    same = [pair for pair in shown if _identity(pair[1]) == _identity(edited)]
    if not same:
        raise _preserved(kubectl, path, "At least one of apiVersion, kind and name was changed")
    namespace = edited["metadata"].get("namespace")
    for item, original in same:
        if not namespace or namespace == item.namespace or not item.resource.namespaced:
            return item, original
    raise _preserved(kubectl, path, (
        f'the namespace from the provided object "{namespace}" does not match the namespace "{same[0][0].namespace}". '
        f"You must pass '--namespace={namespace}' to perform this operation."
    ))


async def _send(
    kubectl: Kubectl, shown: Sequence[tuple[Found, Document]], edited: Sequence[Document], path: str
) -> _Outcome:
    """A patch has only what the person has changed, so it keeps what others have changed meanwhile."""
    outcome, pairs = _Outcome(), [(*_original(kubectl, shown, each, path), each) for each in edited]
    title = " ".join(("kubectl", *kubectl.invocation.arguments))
    kubectl.process.start_flow(kind="request", title=title[:120], subject=" ".join(kubectl.arguments[:2])[:80])
    for item, original, wanted in pairs:
        resource = item.resource
        named = f'{".".join(filter(None, (resource.plural, resource.group)))} "{item.name}"'
        if item.namespace:
            wanted = {**wanted, "metadata": {**wanted["metadata"], "namespace": item.namespace}}
        try:
            patch = apply_patch(resource, original, wanted, original)
        except TypeError:
            raise _preserved(kubectl, path, f"{named}: the key of an item in a list is a list or a map") from None
        try:
            if patch:
                await kubectl.api.patch(
                    resource, item.name, recording.recorded(kubectl, patch), item.namespace, type=patch_type(resource),
                    query=_QUERY,
                )
            kubectl.line(f"{item.printed} {'edited' if patch else 'skipped'}")
        except RpcError as problem:
            outcome.may_retry = True
            why = error_lines(ConnectionFailure(kubectl.api.access.server, problem))[0]
            kubectl.err(f"error: {named} could not be patched: {why}\n")
        except StatusError as problem:
            kubectl.err(f"error: {named} {_refusal(problem, named, outcome)}\n")
    return outcome


def _refusal(problem: StatusError, named: str, outcome: _Outcome) -> str:
    """Notes the server's error, and words it."""
    if problem.reason == "Invalid":
        causes = [f"{cause.field}: {cause.message}" for cause in problem.causes] or [problem.message]
        outcome.reasons.append(f"{named} was not valid:" + "".join(f"\n* {cause}" for cause in causes))
        return "is invalid"
    if problem.reason == "NotFound":
        outcome.is_gone = True
        return "could not be found on the server"
    outcome.may_retry = True
    return f"could not be patched: {problem.message}"


VERB = Verb(
    "edit", "Edit a resource on the server", "(RESOURCE/NAME | -f FILENAME)", run, completes="resource",
    flags=(*FINDING, recording.FLAG, Flag("output", "yaml", "Output format. One of: (json, yaml).", short="o")),
    examples="""
# Change the Deployment web in vi
kubectl edit deployment web

# Use another editor
KUBE_EDITOR=nano kubectl edit service web
""",
)
