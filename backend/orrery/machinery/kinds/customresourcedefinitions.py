"""CustomResourceDefinitions. What they make of their objects is in the package ``custom``."""

from __future__ import annotations

import base64
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from orrery.machinery.custom import paths, rule_checks, structure
from orrery.machinery.kinds.webhookconfigurations import client, review_versions
from orrery.machinery.objects import Document, Object, annotations_of, condition_is_true, dig, meta, name_of
from orrery.machinery.pki import x509
from orrery.machinery.portable import is_printable
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import duplicate, forbidden, invalid, required, too_many, unchanged
from orrery.machinery.validation.pod_fields import choice
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import part_of, set_defaults
from orrery.machinery.writing.strategy import Strategy

ESTABLISHED, NAMES_ACCEPTED, TERMINATING = "Established", "NamesAccepted", "Terminating"
CLEANUP = "customresourcecleanup.apiextensions.k8s.io"
_APPROVAL = "api-approved.kubernetes.io"
_PROTECTED = ("k8s.io", "kubernetes.io")
_URL = re.compile(r"[a-zA-Z][a-zA-Z0-9+.-]*://[^/?#\s]+([/?].*)?")
# What the root of a schema may have if the status, which is checked by itself, is a subresource.
_AT_ROOT = (
    "Description", "Type", "Format", "Title", "Maximum", "ExclusiveMaximum", "Minimum", "ExclusiveMinimum", "MaxLength",
    "MinLength", "Pattern", "MaxItems", "MinItems", "UniqueItems", "MultipleOf", "Required", "Items", "Properties",
    "ExternalDocs", "Example", "XPreserveUnknownFields", "XValidations",
)
_SCOPES = ("Cluster", "Namespaced")
_COLUMN_FORMATS = ("byte", "date", "date-time", "double", "float", "int32", "int64", "password")
_SELECTABLE, _MAX_SELECTABLE, _WARNING_LONGEST = "selectableFields", 8, 256
_COLUMN_TYPES = ("boolean", "date", "integer", "number", "string")


def _fill_defaults(crd: Document) -> None:
    spec = part_of(crd, "spec")
    called = part_of(spec, "names")
    kind = str(called.get("kind") or "")
    if kind:
        set_defaults(called, singular=kind.lower(), listKind=f"{kind}List")
    set_defaults(spec, conversion={"strategy": "None"})
    service = dig(spec, "conversion", "webhook", "clientConfig", "service")
    if service is not None:
        set_defaults(service, port=443)


def _validate(obj: Object) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    called, versions = spec.get("names") or {}, spec.get("versions") or ()
    wanted = f"{called.get('plural', '')}.{spec.get('group', '')}"
    causes = [] if name_of(obj) == wanted else [
        invalid("metadata.name", name_of(obj), 'must be spec.names.plural+"."+spec.group')
    ]
    causes += _group(spec.get("group") or "") + choice(spec.get("scope") or "", _SCOPES, "spec.scope")
    causes += [
        required(f"spec.versions[{index}].schema.openAPIV3Schema")
        for index, version in enumerate(versions) if dig(version, "schema", "openAPIV3Schema") is None
    ]
    shared = [(part, *found) for part in _PARTS for found in _parts(versions, part)]
    for index, version in enumerate(versions):
        path = f"spec.versions[{index}]"
        causes += _version(version, path)
        causes += [cause for part, value, at in shared if at == f"{path}.{part}" for cause in _PARTS[part](value, at)]
        schema = dig(version, "schema", "openAPIV3Schema")
        if schema is not None and dig(version, "subresources", "status") is not None:
            causes += _root_with_status(schema, _path_of(versions, index, "schema") + ".openAPIV3Schema")
        causes += _selectable(version.get("selectableFields") or (), schema, _path_of(versions, index, _SELECTABLE))
    if len({version.get("name"): None for version in versions}) != len(versions):
        causes.append(invalid("spec.versions", versions, "must contain unique version names"))
    if sum(bool(version.get("storage")) for version in versions) != 1:
        causes.append(invalid("spec.versions", versions, "must have exactly one version marked as storage version"))
    causes += _names(called, "spec.names")
    for part, value, at in shared:
        causes += [] if at.startswith("spec.versions[") else _PARTS[part](value, at)
    causes += _conversion(spec.get("conversion") or {}, "spec.conversion") + _approval(obj, spec.get("group") or "")
    if spec.get("preserveUnknownFields"):
        detail = "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema"
        causes.append(invalid("spec.preserveUnknownFields", True, f"{detail} instead"))
    return list(dict.fromkeys(causes))


def _group(group: str) -> list[StatusCause]:
    if not group:
        return [required("spec.group")]
    problems = names.subdomain(group)
    if not problems and "." not in group:
        problems = ["should be a domain with at least one dot"]
    return [invalid("spec.group", group, ",".join(problems))] if problems else []


def _approval(obj: Object, group: str) -> list[StatusCause]:
    """Kubernetes' own groups are protected."""
    protected = any(group == domain or group.endswith(f".{domain}") for domain in _PROTECTED)
    given, path = annotations_of(obj).get(_APPROVAL, ""), f"metadata.annotations[{_APPROVAL}]"
    if not protected or given.startswith("unapproved") or _URL.fullmatch(given):
        return []
    what = ' with either a URL or a reason starting with "unapproved"' if given else ""
    why = (
        f'protected groups must have approval annotation "{_APPROVAL}"{what}, '
        "see https://github.com/kubernetes/enhancements/pull/1111"
    )
    return [invalid(path, given, why) if given else required(path, why)]


def _names(called: Object, path: str) -> list[StatusCause]:
    needed = ("plural", "singular", "kind", "listKind")
    return [required(f"{path}.{field}") for field in needed if not called.get(field)] + _given_names(called, path)


def _given_names(called: Object, path: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    for field in ("plural", "singular", "kind", "listKind"):
        value = called.get(field) or ""
        problems = names.dns_1035(value.lower() if "ind" in field else value) if value else []
        start = "may have mixed case, but should otherwise match: " if "ind" in field else ""
        causes += [invalid(f"{path}.{field}", value, start + ",".join(problems))] if problems else []
    causes += _words(called.get("shortNames") or (), f"{path}.shortNames")
    if called.get("kind") and called.get("kind") == called.get("listKind"):
        causes.append(invalid(f"{path}.listKind", called["listKind"], "kind and listKind may not be the same"))
    return causes + _words(called.get("categories") or (), f"{path}.categories")


def _words(listed: Sequence[str], path: str) -> list[StatusCause]:
    return [
        invalid(f"{path}[{index}]", word, ",".join(names.dns_1035(word)))
        for index, word in enumerate(listed) if names.dns_1035(word)
    ]


def _parts(versions: Sequence[Object], part: str) -> list[tuple[Any, str]]:
    """This part of each version with its path. What all versions have in common is checked once, and errors name it as
    if it were a part of the spec: the server turns the definition into its older form before it validates."""
    values = [version.get(part) for version in versions]
    if values and all(value == values[0] for value in values):
        return [(values[0], f"spec.{'validation' if part == 'schema' else part}")]
    return [(value, f"spec.versions[{index}].{part}") for index, value in enumerate(values)]


def _path_of(versions: Sequence[Object], index: int, part: str) -> str:
    found = _parts(versions, part)
    return found[min(index, len(found) - 1)][1]


def _root_with_status(schema: Object, path: str) -> list[StatusCause]:
    allowed = [name.lower() for name in _AT_ROOT]
    if all(field.replace("x-kubernetes", "x").replace("-", "").lower() in allowed for field in schema):
        return []
    where = "at the root of the schema if the status subresource is enabled"
    return [invalid(path, schema, f"only [{' '.join(_AT_ROOT)}] fields are allowed {where}")]


def _schema(given: Object | None, path: str) -> list[StatusCause]:
    schema = (given or {}).get("openAPIV3Schema")
    if schema is None:
        return []
    path = f"{path}.openAPIV3Schema"
    causes = structure.problems(schema, path) or list(rule_checks.problems(schema, path))
    return causes or list(rule_checks.refused_defaults(schema, path))


def _subresources(given: Object | None, path: str) -> list[StatusCause]:
    scale = (given or {}).get("scale")
    return [] if scale is None else list(_scale(scale, f"{path}.scale"))


def _columns(given: Sequence[Object] | None, path: str) -> list[StatusCause]:
    return [cause for index, column in enumerate(given or ()) for cause in _column(column, f"{path}[{index}]")]


def _version(version: Object, path: str) -> list[StatusCause]:
    name = version.get("name") or ""
    problems, text = names.dns_1035(name), version.get("deprecationWarning")
    causes = [invalid(f"{path}.name", name, ",".join(problems))] if problems else []
    if text is None:
        return causes
    if not version.get("deprecated"):
        detail = "can only be set for deprecated versions"
    elif not text:
        detail = "must not be an empty string"
    elif not is_printable(text):
        index = len(text[: [is_printable(one) for one in text].index(False)].encode())
        detail = f"must only contain printable UTF-8 characters; non-printable character found at index {index}"
    else:
        detail = "must be <= 256 characters long" if len(text.encode()) > _WARNING_LONGEST else ""
    return [*causes, invalid(f"{path}.deprecationWarning", text, detail)] if detail else causes


def _column(column: Object, path: str) -> list[StatusCause]:
    causes = [] if column.get("name") else [required(f"{path}.name")]
    kind, detail = column.get("type") or "", f"must be one of {','.join(_COLUMN_TYPES)}"
    if kind not in _COLUMN_TYPES:
        causes.append(invalid(f"{path}.type", kind, detail) if kind else required(f"{path}.type", detail))
    if column.get("format") and column["format"] not in _COLUMN_FORMATS:
        causes.append(invalid(f"{path}.format", column["format"], f"must be one of {','.join(_COLUMN_FORMATS)}"))
    text, path = column.get("jsonPath") or "", f"{path}.JSONPath"
    return causes + (_path(text, path) if text else [required(path)])


def _selectable(given: Sequence[Object], schema: Object | None, path: str) -> list[StatusCause]:
    """Fields by which objects can be selected."""
    causes: list[StatusCause] = []
    seen: dict[str, None] = {}
    for index, one in enumerate(given):
        at, text = f"{path}[{index}].jsonPath", one.get("jsonPath") or ""
        if not text:
            causes.append(required(at))
            continue
        if "[" in text:
            causes.append(invalid(at, text, "is an invalid path: array notation is not allowed"))
            continue
        found = schema
        for name in paths.fields(text):
            every = (found or {}).get("additionalProperties")
            found = ((found or {}).get("properties") or {}).get(name, every if isinstance(every, Mapping) else None)
        if found is None and not text.startswith(".metadata."):
            causes.append(invalid(at, text, "is an invalid path: does not refer to a valid field"))
            continue
        if text.startswith(".metadata."):
            causes.append(invalid(at, text, "must not point to fields in metadata"))
        elif (found or {}).get("type") not in ("string", "boolean", "integer"):
            why = "Enum string fields and strings with formats are allowed."
            causes.append(invalid(at, text, f"must point to a field of type string, boolean or integer. {why}"))
        if text in seen:
            causes.append(duplicate(at, text))
        seen[text] = None
    return [*causes, too_many(path, len(seen), _MAX_SELECTABLE)] if len(seen) > _MAX_SELECTABLE else causes


def _path(text: str, path: str) -> list[StatusCause]:
    return [] if text.startswith(".") else [invalid(path, text, "must be a simple json path starting with .")]


def _scale(scale: Object, path: str) -> Iterator[StatusCause]:
    for field, roots in (
        ("specReplicasPath", (".spec.",)), ("statusReplicasPath", (".status.",)),
        ("labelSelectorPath", (".spec.", ".status.")),
    ):
        value = scale.get(field) or ""
        if not value:
            if field != "labelSelectorPath":
                yield required(f"{path}.{field}")
            continue
        yield from _path(value, f"{path}.{field}")
        if value.startswith(".") and not value.startswith(roots):
            under = "either .spec or .status" if len(roots) > 1 else roots[0].removesuffix(".")
            yield invalid(f"{path}.{field}", value, f"should be a json path under {under}")


_PARTS: dict[str, Callable[[Any, str], list[StatusCause]]] = {
    "schema": _schema, "subresources": _subresources, "additionalPrinterColumns": _columns,
}


def _conversion(conversion: Object, path: str) -> list[StatusCause]:
    """Errors name the fields as an older version of the definition had them."""
    strategy, webhook = conversion.get("strategy") or "", conversion.get("webhook") or {}
    config, reviews = webhook.get("clientConfig"), webhook.get("conversionReviewVersions") or ()
    causes = choice(strategy, ("None", "Webhook"), f"{path}.strategy")
    config_path, reviews_path = f"{path}.webhookClientConfig", f"{path}.conversionReviewVersions"
    if strategy == "Webhook":
        missing = [required(config_path, "required when strategy is set to Webhook")]
        causes += missing if config is None else client(config, config_path)
        return causes + (review_versions(reviews, reviews_path) if reviews else [required(reviews_path)])
    detail = "should not be set when strategy is not set to Webhook"
    causes += [] if config is None else [forbidden(config_path, detail)]
    return causes + ([forbidden(reviews_path, detail)] if reviews else [])


def _validate_update(new: Object, old: Object) -> list[StatusCause]:
    stored = ("spec.scope", "spec.names.kind") if condition_is_true(old, ESTABLISHED) else ()
    causes = unchanged(new, old, *stored, "spec.group", "spec.names.plural")
    if stored and _has_broken_bundle(new) and not _has_broken_bundle(old):
        why = "unable to load root certificates: unable to parse bytes as PEM block"
        causes.append(invalid("spec.conversion.webhookClientConfig.caBundle", _bundle(new), why))
    present = [version.get("name") for version in dig(new, "spec", "versions", default=())]
    for index, name in enumerate(dig(old, "status", "storedVersions", default=())):
        if name not in present:
            detail = (
                f"missing from spec.versions; {name} was previously a storage version, and must remain in "
                f"spec.versions until a storage migration ensures no data remains persisted in {name} and removes "
                f"{name} from status.storedVersions"
            )
            causes.append(invalid(f"status.storedVersions[{index}]", name, detail))
    return causes


def _bundle(crd: Object) -> str:
    return str(dig(crd, "spec", "conversion", "webhook", "clientConfig", "caBundle", default=""))


def _has_broken_bundle(crd: Object) -> bool:
    text = base64.b64decode(_bundle(crd)).decode("ascii", "replace")
    return bool(text) and not any(block.kind == x509.CERTIFICATE for block in x509.pem_blocks(text))


def _validate_status(new: Object, old: Object) -> list[StatusCause]:
    return _given_names(dig(new, "status", "acceptedNames", default={}), "status.acceptedNames")


def stored_version(crd: Object) -> str:
    """The version in which objects are stored."""
    versions = dig(crd, "spec", "versions", default=())
    return next((str(version.get("name", "")) for version in versions if version.get("storage")), "")


class DefinitionStrategy(Strategy):
    """CustomResourceDefinitions. A finalizer keeps them until all their objects are deleted."""

    generation_of = ("spec",)
    unconditional_update = False

    def initial_status(self, obj: Document) -> Document:
        status = {
            "conditions": [], "acceptedNames": {"plural": "", "kind": ""}, "storedVersions": [stored_version(obj)],
        }
        return {**obj, "status": status}

    def prepare_for_update(self, new: Document, old: Document) -> Document:
        new = super().prepare_for_update(new, old)
        known, version = dig(new, "status", "storedVersions", default=[]), stored_version(new)
        if not version or version in known:
            return new
        return {**new, "status": {**new["status"], "storedVersions": [*known, version]}}

    def mark_deleted(self, obj: Document, now: str) -> Document:
        finalizers = list(meta(obj).get("finalizers") or ())
        if CLEANUP in finalizers:
            return obj
        return {**obj, "metadata": {**obj["metadata"], "finalizers": [*finalizers, CLEANUP]}}


def _cells(crd: Object, now_s: int) -> Cells:
    return [name_of(crd), meta(crd).get("creationTimestamp", "")]


CUSTOMRESOURCEDEFINITIONS = Resource(
    group="apiextensions.k8s.io",
    version="v1",
    plural="customresourcedefinitions",
    singular="customresourcedefinition",
    kind="CustomResourceDefinition",
    namespaced=False,
    storage_prefix="apiextensions.k8s.io/customresourcedefinitions",
    short_names=("crd", "crds"),
    categories=("api-extensions",),
    subresources=(status_of("CustomResourceDefinition"),),
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    validate_status=_validate_status,
    columns=(NAME, Column("Created At", AGE.description, "date")),
    cells=_cells,
    strategy=DefinitionStrategy,
)
