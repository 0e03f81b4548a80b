"""``kubectl replace``"""

from __future__ import annotations

from contextlib import suppress

from orrery.kernel import SECOND
from orrery.machinery.apply.client_apply import with_last_applied
from orrery.machinery.objects import Document, meta, put
from orrery.machinery.wire import StatusError
from orrery.terminal.kubectl import dryrun, manifests, raw, recording
from orrery.terminal.kubectl.errors import ErrorList, error, with_source
from orrery.terminal.kubectl.finding import Found
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.manifests import Manifest
from orrery.terminal.kubectl.naming import printed_name
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.results import ResultPrinter
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.delete import DELETING, delete_all

GONE_NS = 300 * SECOND  # how long --force waits for the deletion


async def run(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    if not flags["filename"]:
        raise error("must specify one of -f and -k")
    if flags["raw"]:
        return await raw.send_file(kubectl, "PUT")
    teller = ResultPrinter(kubectl)
    for name in ("grace-period", "timeout"):
        if flags.given(name) and not flags["force"]:
            raise error(f"--{name} must have --force specified")
    if flags["force"] and teller.dry != "none":
        raise error("--dry-run can not be used when --force is set")
    listed = await manifests.read(
        kubectl, flags["filename"], kubectl.namespace, enforce=flags.given("namespace"), noun="replace"
    )
    if flags["save-config"]:
        listed = [one._replace(document=with_last_applied(one.document)) for one in listed]
    if flags["force"]:
        found = [Found(one.resource, one.namespace, one.name, one.document, one.source) for one in listed]
        await delete_all(kubectl, found, [], flags["grace-period"], flags["timeout"] or GONE_NS, ignores_missing=True)
    query = {**teller.query, "fieldManager": "kubectl-replace", "fieldValidation": "Strict"}
    errors: list[Exception] = []
    for manifest in listed:
        try:
            obj = manifest.document if teller.dry == "client" else await _write(kubectl, manifest, query)
        except StatusError as problem:
            errors.append(with_source(problem, "replacing", manifest.source))
            continue
        teller.tell(printed_name(manifest.resource, manifest.name), "replaced", obj)
    if errors:
        raise ErrorList(errors)
    return 0


async def _write(kubectl: Kubectl, manifest: Manifest, query: dict[str, str]) -> Document:
    document = manifest.document
    if kubectl.flags["force"]:
        metadata = {key: value for key, value in (document.get("metadata") or {}).items() if key != "resourceVersion"}
        new = {**document, "metadata": metadata}
        return await kubectl.api.create(manifest.resource, new, manifest.namespace, query=query)
    path = manifest.resource.path(manifest.namespace, manifest.name)
    with suppress(StatusError):  # the update of a missing object says what is missing
        version = meta(await kubectl.api.ask("GET", path))["resourceVersion"]
        document = put(document, "metadata", "resourceVersion", value=meta(document).get("resourceVersion") or version)
    return await kubectl.api.ask("PUT", path, query, document)


VERB = Verb(
    "replace", "Replace a resource by file name or stdin", "-f FILENAME", run, writes=True, completes="file", takes=0,
    flags=(
        *manifests.FILES, formats.OUTPUT, dryrun.FLAG, recording.FLAG, raw.flag("PUT"), *DELETING,
        Flag("force", False, "If true, delete the resources and create them again.", "bool"),
        Flag("save-config", False, "If true, the configuration of the object is saved in its annotation.", "bool"),
    ),
    examples="""
# Change fields of a pod that cannot be updated: delete it and create it again
kubectl replace --force -f ./pod.yaml
""",
)
