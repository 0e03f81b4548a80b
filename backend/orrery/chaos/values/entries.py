"""Entries: one value in one place. Each prints as the Python expression that makes it."""

import json
import shlex
from dataclasses import dataclass
from typing import Any, Literal

from orrery.chaos.values.fields import NAME, Document, FieldPath, sample, set_field
from orrery.chaos.values.page import SimulatedPage
from orrery.machinery.resources import by_kind


@dataclass(frozen=True, slots=True)
class FieldEntry:
    """Applies a sample with one field set. If it `is_edit`, the sample runs unchanged for a while first."""

    sample: str
    path: FieldPath
    value: object
    is_edit: bool = False

    def enter(self, page: SimulatedPage, name: str) -> bool:
        """Returns whether the changed object is accepted. If it is not, the rest of a new sample is left out."""
        documents = sample(self.sample)
        set_field(documents, self.path, self.value)
        number = int(self.path[0])
        if self.is_edit:
            return apply(page, documents[number:number + 1], name)
        if not apply(page, documents[:number + 1], name):
            return False
        apply(page, documents[number + 1:], name)
        return True


@dataclass(frozen=True, slots=True)
class LiveEntry:
    """Sets one field of a running sample's object in a way that applying cannot: `through` its status or etcd."""

    sample: str
    path: FieldPath
    value: object
    through: Literal["status", "etcd"] = "status"

    def enter(self, page: SimulatedPage, name: str) -> bool:
        """Returns whether the changed object is accepted."""
        document = json.loads(json.dumps(sample(self.sample)[int(self.path[0])]).replace(NAME, name))
        if (resource := by_kind(document["apiVersion"], document["kind"])) is None:
            return False
        plural, named = resource.plural, document["metadata"]["name"]
        namespace = document["metadata"].get("namespace", "default") if resource.namespaced else ""
        if (shown := page.get("/object", resource=plural, namespace=namespace, name=named)) is None:
            return False
        obj = shown["object"]
        set_field([obj], (0, *self.path[1:]), self.value)
        if self.through == "etcd":
            put = f"ssh cp-1 etcdctl put {resource.key(namespace, named)}"
            return page.type(f"printf %s {shlex.quote(json.dumps(obj))} | {put}") == 0
        patch = f"kubectl patch {plural} {named} --namespace={namespace} --subresource=status --type=merge"
        return page.type(f"{patch} -p {shlex.quote(json.dumps({'status': obj['status']}))}") == 0


@dataclass(frozen=True, slots=True)
class FormEntry:
    """Sends the form of an action on the subject `of`, which may belong to a sample. `pick` chooses the field that gets
    the value, and one item of each list of choices."""

    action: str
    sample: str
    of: str
    pick: int
    value: str

    def enter(self, page: SimulatedPage, name: str) -> bool:
        """Returns whether the action's command succeeds."""
        address = self.of.replace(NAME, name)
        groups = page.get("/actions", of=address) or []
        offer = next((each for group in groups[:1] for each in group["offers"] if each["id"] == self.action), None)
        if offer is None:
            return False
        lists = {field["name"]: field["choices"] for field in offer["form"] if field["choices"]}
        values = {field: choices[self.pick % len(choices)] for field, choices in lists.items()}
        if typed := [field["name"] for field in offer["form"] if not field["choices"]]:
            values[typed[self.pick % len(typed)]] = self.value
        return page.click({"action": self.action, "of": address, "values": values}) == 0


@dataclass(frozen=True, slots=True)
class FaultEntry:
    """Posts a fault, or another setting that can break the cluster."""

    path: str
    body: dict[str, Any]

    def enter(self, page: SimulatedPage, name: str) -> bool:
        """Returns whether the request is accepted."""
        return page.post(self.path, self.body) is not None


@dataclass(frozen=True, slots=True)
class CommandEntry:
    """Types a line into the terminal."""

    line: str

    def enter(self, page: SimulatedPage, name: str) -> bool:
        """Returns whether the command succeeds."""
        return page.type(self.line.replace(NAME, name)) == 0


Entry = FieldEntry | LiveEntry | FormEntry | CommandEntry | FaultEntry


def apply(page: SimulatedPage, documents: list[Document], name: str) -> bool:
    """Applies objects under a name, and returns whether the last one is accepted."""
    if not documents:
        return True
    text = json.dumps({"apiVersion": "v1", "kind": "List", "items": documents}, ensure_ascii=False)
    answer = page.post("/apply", {"text": text.replace(NAME, name)})
    return bool(answer and answer["results"] and answer["results"][-1]["verb"] != "failed")
