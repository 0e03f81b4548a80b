"""A CustomResourceDefinition gives the API server a new kind, with its own path, checks and defaults."""

import re
from typing import Any

from orrery.apiserver import RequestAuthorized
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import condition_is_true, dig
from orrery.machinery.resources import CUSTOMRESOURCEDEFINITIONS
from orrery.teaching.scenes import api, focus, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output

GROUP = "shop.example.com"
DEFINITION = f"backups.{GROUP}"
PATH = f"/apis/{GROUP}/v1/namespaces/default/backups"
LINES = {
    "before": "kubectl get backups",
    "fields": "kubectl explain backups.spec",
    "wrong": """kubectl patch backup nightly --type=merge -p '{"spec": {"keep": 0}}'""",
    "after": "kubectl get backups",
    "etcd": f"etcdctl get --prefix /registry/{GROUP} --keys-only",
}
GROUPS = focus.picture("api-groups")
_type = terminal.typed(LINES)


def _definition() -> dict[str, Any]:
    spec = {
        "type": "object", "required": ["volume"],
        "description": "What to back up, and how often.",
        "properties": {
            "volume": {"type": "string", "description": "The volume to back up."},
            "keep": {"type": "integer", "minimum": 1, "default": 7, "description": "How many backups to keep."},
        },
    }
    columns = [
        {"name": "Volume", "type": "string", "jsonPath": ".spec.volume"},
        {"name": "Keep", "type": "integer", "jsonPath": ".spec.keep"},
    ]
    schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}}
    return {
        "apiVersion": CUSTOMRESOURCEDEFINITIONS.api_version, "kind": CUSTOMRESOURCEDEFINITIONS.kind,
        "metadata": {"name": DEFINITION},
        "spec": {
            "group": GROUP, "scope": "Namespaced",
            "names": {"plural": "backups", "singular": "backup", "kind": "Backup"},
            "versions": [{
                "name": "v1", "served": True, "storage": True, "schema": schema, "additionalPrinterColumns": columns,
            }],
        },
    }


def _is_established(run: SceneRun) -> bool:
    """Whether it has been so for a second, so that all API servers know it."""
    stored = run.projections.objects.get(CUSTOMRESOURCEDEFINITIONS, "", DEFINITION)
    return stored is not None and condition_is_true(stored.document, "Established") and (
        run.kernel.now_ns > stored.changed_ns + SECOND
    )


def _send(run: SceneRun, note: str, **spec: Any) -> None:
    backup = {"apiVersion": f"{GROUP}/v1", "kind": "Backup", "metadata": {"name": note}, "spec": spec}
    api.send(run, note, "POST", PATH, backup)


SCENE = Scene(
    id="custom-resource",
    title=localized("Defining your own kind"),
    text=localized(
        "A CustomResourceDefinition adds a new kind to the API. Operators use custom kinds to store their settings.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, RequestAuthorized)),
        START,
        *_type("before"),
        Do("list Backups", lambda run: api.send(run, "unknown", "GET", PATH)),
        Wait("404 Not Found", lambda run: api.code(run, "unknown") == 404),
        Expect("the kind is unknown", lambda run: 'have a resource type "backups"' in output(run, "before")),
        say("The API server has no kind called Backup, so it returns 404.", GROUPS),
        Do("create the definition", lambda run: run.actions.apply([_definition()])),
        Wait("the kind is served", _is_established),
        *_type("fields"),
        Expect("its fields are described", lambda run: "keep" in output(run, "fields")),
        say("A CustomResourceDefinition adds the kind by defining its name, fields and validation rules.", GROUPS),
        Do("create a Backup", lambda run: _send(run, "nightly", volume="orders")),
        Wait("201 Created", lambda run: api.code(run, "nightly") == 201),
        Expect("the default was filled in", lambda run: dig(api.answer(run, "nightly").body, "spec", "keep") == 7),
        say("A Backup is stored in etcd like other objects. Its \"keep\" field defaults to 7.",
            focus.picture("api-groups", focus.last_request(resource="backups", verb="create"), focus.step("handler"))),
        *_type("after"),
        *_type("etcd"),
        Expect("it can be read", lambda run: re.search(r"nightly +orders +7", output(run, "after"))),
        Expect("it is in etcd", lambda run: f"/registry/{GROUP}/backups/default/nightly" in output(run, "etcd")),
        *_type("wrong"),
        Expect("it names the field", lambda run: "spec.keep" in output(run, "wrong")),
        say("A Backup with keep: 0 violates a validation rule and is rejected.", GROUPS),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
