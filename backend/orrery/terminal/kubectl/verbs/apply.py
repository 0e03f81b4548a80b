"""``kubectl apply``"""

from __future__ import annotations

from typing import Any

from orrery.machinery.apply.client_apply import LAST_APPLIED, apply_patch, last_applied, patch_type, with_last_applied
from orrery.machinery.encoding.go_json import compact_json
from orrery.machinery.objects import Document
from orrery.machinery.wire import StatusError
from orrery.terminal.kubectl import dryrun, manifests, recording
from orrery.terminal.kubectl.errors import ErrorList, Failure, error, with_source
from orrery.terminal.kubectl.finding import SELECTOR, Found, find
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.manifests import Manifest
from orrery.terminal.kubectl.naming import printed_name
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.delete import WEEK_NS, wait_gone

APPLY_PATCH = "application/apply-patch+yaml"
_MISSING = (
    "resource {} is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by "
    "kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create "
    "--save-config or kubectl apply. The missing annotation will be patched automatically."
)

_WAYS_OUT = """Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the `--force-conflicts` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts"""


async def run(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    if not flags["filename"]:
        raise error("must specify one of -f and -k")
    if flags["force-conflicts"] and not flags["server-side"]:
        raise error("--force-conflicts only works with --server-side")
    dry, _ = dryrun.strategy(kubectl), manifests.field_validation(kubectl)
    if dry == "client" and flags["server-side"]:
        raise error("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)")
    printer = formats.printer(flags, allowed=formats.FOR_CHANGES)
    listed, errors = await manifests.read_some(
        kubectl, flags["filename"], kubectl.namespace, enforce=flags.given("namespace"), noun="apply"
    )
    printed: list[Document] = []
    for manifest in listed:
        try:
            obj, verb = await (_server_side if flags["server-side"] else _apply)(kubectl, manifest, dry)
        except (StatusError, Failure) as problem:
            errors.append(problem)
            continue
        if printer is None:
            name = manifest.name or obj["metadata"]["name"]
            kubectl.line(f"{printed_name(manifest.resource, name)} {verb}{dryrun.SUFFIX[dry]}")
        else:
            printed.append(obj)
    if printer is not None and printed:
        kubectl.out(printer(printed[0] if len(printed) == 1 else formats.as_list(printed)))
    if errors:
        raise ErrorList(errors)
    return 0


async def _apply(kubectl: Kubectl, manifest: Manifest, dry: str) -> tuple[Document, str]:
    resource, name, namespace = manifest.resource, manifest.name, manifest.namespace
    if not name:
        version, kind = resource.api_version, resource.kind
        raise error(
            f'error when retrieving current configuration of:\nResource: "{version}, Resource={resource.plural}", '
            f'GroupVersionKind: "{version}, Kind={kind}"\nName: "", Namespace: "{namespace}"\n'
            f'from server for: "{manifest.source}": resource name may not be empty'
        )
    wanted = with_last_applied(manifest.document)
    live = await kubectl.api.find(resource, name, namespace)
    query = {**dryrun.query(dry), "fieldManager": kubectl.flags["field-manager"] or "kubectl-client-side-apply",
             "fieldValidation": manifests.field_validation(kubectl)}
    if live is None:
        if dry == "client":
            return wanted, "created"
        try:
            return await kubectl.api.create(resource, wanted, namespace, query=query), "created"
        except StatusError as problem:
            raise with_source(problem, "creating", manifest.source) from None
    if LAST_APPLIED not in (live["metadata"].get("annotations") or {}):
        kubectl.warn(_MISSING.format(f"{resource.plural}/{name}"))
    patch = apply_patch(resource, live, wanted)
    if not patch:
        return live, "unchanged"
    if dry == "client":
        return live, "configured"
    how = patch_type(resource)
    try:
        return await kubectl.api.patch(resource, name, patch, namespace, type=how, query=query), "configured"
    except StatusError as problem:
        if not (kubectl.flags["force"] and problem.code in (409, 422) and dry == "none"):
            raise _patch_failed(problem, patch, manifest) from None
    await kubectl.api.delete(resource, name, namespace)
    await wait_gone(kubectl, [(Found(resource, namespace, name, live), live["metadata"]["uid"])], WEEK_NS)
    return await kubectl.api.create(resource, wanted, namespace, query=query), "configured"


def _patch_failed(problem: StatusError, patch: Document, manifest: Manifest) -> StatusError:
    resource = manifest.resource
    what = (
        f"applying patch:\n{compact_json(patch)}\nto:\n"
        f'Resource: "{", ".join(_gvr(resource))}", GroupVersionKind: "{_gvk(resource)}"\n'
        f'Name: "{manifest.name}", Namespace: "{manifest.namespace}"\nfor: "{manifest.source}"'
    )
    status = dict(problem.status)
    status["message"] = f'error when {what}: error when patching "{manifest.source}": {problem.message}'
    return StatusError(status)


def _gvr(resource: Any) -> tuple[str, str]:
    return f"{resource.group}/{resource.version}", f"Resource={resource.plural}"


def _gvk(resource: Any) -> str:
    return f"{resource.group}/{resource.version}, Kind={resource.kind}"


async def _server_side(kubectl: Kubectl, manifest: Manifest, dry: str) -> tuple[Document, str]:
    query = {
        **dryrun.query(dry), "fieldManager": kubectl.flags["field-manager"] or "kubectl",
        "fieldValidation": manifests.field_validation(kubectl),
        "force": "true" if kubectl.flags["force-conflicts"] else "false",
    }
    path = manifest.resource.path(manifest.namespace, manifest.name)
    try:
        obj = await kubectl.api.ask("PATCH", path, query, manifest.document, content_type=APPLY_PATCH)
    except StatusError as problem:
        if problem.reason != "Conflict" or not problem.causes:
            raise
        raise error(f"{problem.message}\n{_WAYS_OUT}") from None
    return obj, "serverside-applied"


async def view_last_applied(kubectl: Kubectl) -> int:
    printer = formats.printer(kubectl.flags, allowed=formats.FOR_CHANGES)
    found, errors = await find(kubectl)
    for item in found:
        if not (document := last_applied(item.object)):
            raise error(f"no last-applied-configuration annotation found on resource: {item.name}")
        kubectl.out(printer(dict(document)) if printer else "")
    if errors:
        raise ErrorList(errors)
    return 0


_VIEW = Verb(
    "apply view-last-applied", "View the latest last-applied-configuration annotations of a resource/object",
    "(TYPE [NAME | -l label] | TYPE/NAME | -f FILENAME)", view_last_applied,
    (*manifests.FILES, SELECTOR, Flag("output", "yaml", "Output format: yaml or json.", short="o")),
    completes="resource",
)
VERB = Verb(
    "apply", "Apply a configuration to a resource by file name or stdin", "(-f FILENAME | -k DIRECTORY)", run,
    writes=True, completes="file", takes=0, verbs=(_VIEW,),
    flags=(
        *manifests.FILES, formats.OUTPUT, dryrun.FLAG, recording.FLAG,
        Flag("server-side", False, "If true, apply runs in the server instead of the client.", "bool"),
        Flag("force-conflicts", False, "If true, server-side apply will force the changes against conflicts.", "bool"),
        Flag("field-manager", "", "Name of the manager used to track field ownership."),
        Flag("validate", "strict", "Must be one of: strict (or true), warn, ignore (or false).", without="strict"),
        Flag("overwrite", True, "Resolve conflicts by using values from the modified config.", "bool", fixed=True),
        Flag("force", False, "If true, delete and create again an object that cannot be patched.", "bool"),
        Flag("wait", False, "If true, wait for resources to be gone before returning.", "bool", harmless=True),
        Flag("selector", "", "Selector (label query) to filter on.", short="l"),
    ),
    examples="""
# Apply the configuration in pod.yaml to a pod
kubectl apply -f ./pod.yaml

# Apply the YAML passed into stdin to a pod
cat pod.yaml | kubectl apply -f -
""",
)
