"""One version of a custom kind: decodes, defaults and checks its objects."""

from __future__ import annotations

from orrery.machinery.cel.values import ABSENT
from orrery.machinery.custom import checks
from orrery.machinery.custom.pruning import defaulted, has_defaults, pruned
from orrery.machinery.custom.rules import checker
from orrery.machinery.definitions import META, reference_to, schema_of
from orrery.machinery.objects import Document, Object, dig, is_deleting
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing import schema as published
from orrery.machinery.writing.schema import STRICT, WARN, Decoded, Walk, WrongType

_BLOCKING = (
    "FieldValueRequired", "FieldValueNotSupported", "FieldValueTooLong", "FieldValueTooMany", "FieldValueTypeInvalid",
)
_NOT_CHECKED = (
    "some validation rules were not checked because the object was invalid; correct the existing errors to complete "
    "validation"
)
_META = META + "ObjectMeta"


class CustomKind:
    """One version of a custom kind: its schema, and what the API server does with it.

    ``list_kind``, ``stored_version`` (an ``apiVersion``) and ``scale`` (the paths of the subresource) are those of the
    definition; ``definition`` is the name in OpenAPI documents. ``terminating``: no new objects are accepted.
    ``webhook`` converts the objects, if the definition has one.
    """

    def __init__(self, crd: Object, version: Object) -> None:
        spec, names = crd["spec"], accepted_names(crd)
        self.api_version = f"{spec['group']}/{version['name']}"
        self.kind = names["kind"]
        self.list_kind: str = names.get("listKind") or f"{self.kind}List"
        stored = next(one["name"] for one in spec["versions"] if one.get("storage"))
        self.stored_version = f"{spec['group']}/{stored}"
        self.terminating = is_deleting(crd)
        conversion: Object = spec.get("conversion") or {}
        self.webhook: Object | None = conversion.get("webhook") if conversion.get("strategy") == "Webhook" else None
        self.scale: Object = dig(version, "subresources", "scale", default={})
        self._schema: Object = dig(version, "schema", "openAPIV3Schema", default={})
        if spec.get("preserveUnknownFields"):
            self._schema = {**self._schema, "x-kubernetes-preserve-unknown-fields": True}
        self._has_defaults = has_defaults(self._schema)
        self._rules = checker(self._schema)
        self.has_rules = self._rules is not None
        self.definition = ".".join([*reversed(spec["group"].split(".")), version["name"], self.kind])
        self.schema: Object = self._published()

    def _published(self) -> Object:
        """The schema as OpenAPI documents have it."""
        group, _, version = self.api_version.partition("/")
        like_others = (schema_of("apps", "v1", "Deployment") or {})["properties"]
        names = ("apiVersion", "kind")
        described = {name: {"type": "string", "description": like_others[name]["description"]} for name in names}
        return {
            "type": "object", **self._schema,
            "properties": {
                **(self._schema.get("properties") or {}), **described, "metadata": like_others["metadata"],
            },
            "x-kubernetes-group-version-kind": [{"group": group, "kind": self.kind, "version": version}],
        }

    def decode(self, document: Object, field_validation: str = STRICT) -> Decoded:
        """A request's body without unknown fields. Raises StatusError 400 for these, if strict, and for wrong
        metadata."""
        unknown: list[str] = []
        cleaned = pruned(document, self._schema, unknown, root=True)
        walk, version = Walk(), self.api_version.rpartition("/")[2]
        try:
            if cleaned.get("metadata") is not None:
                cleaned["metadata"] = walk.value(cleaned["metadata"], reference_to(_META), "metadata", "metadata", "")
        except WrongType as error:
            raise published.cannot_be_handled(self.kind, version, str(error)) from error
        problems = [f'unknown field "{field}"' for field in unknown] + walk.unknown
        if problems and field_validation == STRICT:
            why = f"strict decoding error: {', '.join(problems)}"
            raise published.cannot_be_handled(self.kind, version, why)
        return Decoded(cleaned, tuple(problems) if field_validation == WARN else ())

    def fill(self, document: Document) -> None:
        """Sets the defaults, and removes a null where none is allowed, in place."""
        filled = defaulted(document, self._schema)
        document.clear()
        document.update(filled)

    def check(self, new: Object, old: Object | None) -> list[StatusCause]:
        """What schema and rules refuse. Rules run only on objects without certain errors."""
        causes = list(checks.check(new, self._schema, ""))
        if self._rules is None:
            return causes
        if any(cause.reason in _BLOCKING for cause in causes):
            return [*causes, StatusCause("FieldValueInvalid", f"Invalid value: null: {_NOT_CHECKED}", "<nil>")]
        return causes + list(self._rules.check(dict(new), ABSENT if old is None else dict(old), "", [0]))

    def served(self, obj: Document) -> Document:
        """An object from etcd as this version shows it."""
        if obj.get("apiVersion") == self.api_version and not self._has_defaults:
            return obj
        return {**(defaulted(obj, self._schema) if self._has_defaults else obj), "apiVersion": self.api_version}

    def read(self, obj: Document) -> Document:
        """An object that a webhook has converted to this version: without unknown fields, and with defaults."""
        return self.served(pruned(obj, self._schema, [], root=True))


def accepted_names(crd: Object) -> Object:
    """The names under which the resource is served: those that no other resource had before."""
    accepted: Object = dig(crd, "status", "acceptedNames", default={})
    return accepted if accepted.get("kind") else crd["spec"]["names"]
