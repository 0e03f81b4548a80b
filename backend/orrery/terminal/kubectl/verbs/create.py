"""``kubectl create -f``. Objects made from flags are in ``generators``."""

from __future__ import annotations

from orrery.machinery.apply.client_apply import with_last_applied
from orrery.machinery.wire import StatusError
from orrery.terminal.kubectl import dryrun, manifests, raw, recording
from orrery.terminal.kubectl.errors import ErrorList, error, with_source
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.naming import printed_name
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.results import ResultPrinter
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs import create_access, create_secret, create_token, create_workloads, generators


async def run(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    if not flags["filename"]:
        raise error("must specify one of -f and -k")
    if flags["raw"]:
        return await raw.send_file(kubectl, "POST")
    teller, validation = ResultPrinter(kubectl), manifests.field_validation(kubectl)
    listed = await manifests.read(
        kubectl, flags["filename"], kubectl.namespace, enforce=flags.given("namespace"), noun="create"
    )
    errors: list[Exception] = []
    for manifest in listed:
        document = with_last_applied(manifest.document) if flags["save-config"] else manifest.document
        query = {**teller.query, "fieldManager": "kubectl-create", "fieldValidation": validation}
        try:
            obj = document
            if teller.dry != "client":
                obj = await kubectl.api.create(manifest.resource, document, manifest.namespace, query=query)
        except StatusError as problem:
            errors.append(with_source(problem, "creating", manifest.source))
            continue
        name = obj["metadata"].get("name", manifest.name)  # the answer to a Binding or a review has none
        teller.tell(printed_name(manifest.resource, name), "created", obj)
    if errors:
        raise ErrorList(errors)
    return 0


VERB = Verb(
    "create", "Create a resource from a file or from stdin", "-f FILENAME", run, writes=True, completes="file", takes=0,
    verbs=tuple(sorted(
        (*generators.VERBS, *create_access.VERBS, create_secret.VERB, create_token.VERB, *create_workloads.VERBS),
        key=lambda verb: verb.name,
    )),
    flags=(
        *manifests.FILES, formats.OUTPUT, dryrun.FLAG, recording.FLAG, raw.flag("POST"),
        Flag("save-config", False, "If true, save the configuration of the object in its annotation.", "bool"),
        Flag("validate", "strict", "Must be one of: strict (or true), warn, ignore (or false).", without="strict"),
    ),
    examples="""
# Create a pod using the data in pod.json
kubectl create -f ./pod.json

# Create a deployment of nginx
kubectl create deployment web --image=nginx:1.27 --replicas=3
""",
)
