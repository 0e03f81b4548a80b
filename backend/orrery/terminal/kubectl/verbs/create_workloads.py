"""``kubectl create job``, ``cronjob`` and ``quota``."""

from __future__ import annotations

from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Document, annotations_of, labels_of, name_of, uid_of
from orrery.machinery.resources import CRONJOBS, JOBS, RESOURCEQUOTAS
from orrery.terminal.kubectl.errors import error
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.naming import parse_names
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.generators import COMMON, require, runner


async def _create_job(kubectl: Kubectl) -> int | None:
    image, source, command = kubectl.flags["image"], kubectl.flags["from"], kubectl.arguments[1:]
    if bool(image) == bool(source):
        raise error("either --image or --from must be specified")
    if source and command:
        raise error("cannot specify --from and command")
    found: Document = {}
    if source:
        ((resource, name, _),) = parse_names([source], kubectl.kinds.served)
        found = await kubectl.api.get(resource, name, kubectl.namespace if resource.namespaced else "")
        if resource is not CRONJOBS:
            raise error("from must be an existing cronjob")

    def make(_: Kubectl, name: str) -> Document:
        return _from_cron_job(name, found) if source else _job(name, _template(name, image, command, "Never"))

    return await runner(JOBS, make, "create job", "job")(kubectl)


def _job(name: str, spec: Document, **metadata: Any) -> Document:
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": {**metadata, "name": name}, "spec": spec, "status": {}}


def _template(name: str, image: str, command: list[str], restart: str) -> Document:
    container: Document = {"image": image, "name": name, "resources": {}}
    if command:
        container["command"] = command
    return {"template": {"metadata": {}, "spec": {"containers": [container], "restartPolicy": restart}}}


def _from_cron_job(name: str, cron_job: Document) -> Document:
    template = cron_job["spec"]["jobTemplate"]
    owner = {"apiVersion": "batch/v1", "controller": True, "kind": "CronJob", "name": name_of(cron_job),
             "uid": uid_of(cron_job)}
    labels = {"labels": labels_of(template)} if labels_of(template) else {}
    annotations = {"cronjob.kubernetes.io/instantiate": "manual", **annotations_of(template)}
    return _job(name, template["spec"], annotations=annotations, **labels, ownerReferences=[owner])


async def _create_cron_job(kubectl: Kubectl) -> int | None:
    require(kubectl, "image", "schedule")
    flags, command = kubectl.flags, kubectl.arguments[1:]
    restart = flags["restart"] or "OnFailure"
    if restart not in ("OnFailure", "Never"):
        raise error(f"invalid restart policy: {restart}")

    def make(_: Kubectl, name: str) -> Document:
        template = {"metadata": {"name": name}, "spec": _template(name, flags["image"], command, restart)}
        return {
            "apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": name},
            "spec": {"jobTemplate": template, "schedule": flags["schedule"]}, "status": {},
        }

    return await runner(CRONJOBS, make, "create cronjob", "cronjob")(kubectl)


def _quota(kubectl: Kubectl, name: str) -> Document:
    hard: dict[str, str] = {}
    for part in filter(None, kubectl.flags["hard"].split(",")):
        resource, equals, amount = part.partition("=")
        if not equals:
            raise error(f"Invalid argument syntax {part}, expected <resource>=<value>")
        if not quantity.is_valid(amount):
            raise error(quantity.FORMAT_ERROR)
        hard[resource] = quantity.canonical(amount)
    spec: Document = {"hard": hard} if hard else {}
    scopes = [scope for scope in kubectl.flags["scopes"].split(",") if scope]
    if scopes:
        spec["scopes"] = scopes
    return {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": name}, "spec": spec, "status": {}}


_IMAGE = Flag("image", "", "Image name to run.")
VERBS = (
    Verb("create cronjob", "Create a cron job with the specified name",
         "NAME --image=image --schedule='0/5 * * * ?' -- [COMMAND] [args...] [flags]", _create_cron_job,
         (*COMMON, _IMAGE, Flag("schedule", "", "A schedule in the Cron format the job should be run with."),
          Flag("restart", "", "job's restart policy. supported values: OnFailure, Never")),
         aliases=("cj",), writes=True),
    Verb("create job", "Create a job with the specified name",
         "NAME --image=image [--from=cronjob/name] -- [COMMAND] [args...]", _create_job,
         (*COMMON, _IMAGE,
          Flag("from", "", "The name of the resource to create a Job from (only cronjob is supported).")), writes=True),
    Verb("create quota", "Create a quota with the specified name",
         "NAME [--hard=key1=value1,key2=value2] [--scopes=Scope1,Scope2] [--dry-run=server|client|none]",
         runner(RESOURCEQUOTAS, _quota, "create quota", "quota"),
         (*COMMON, Flag("hard", "", "A comma-delimited set of resource=quantity pairs that define a hard limit."),
          Flag("scopes", "", "A comma-delimited set of quota scopes that must all match each object.")),
         aliases=("resourcequota",), writes=True),
)
