"""The types of expressions before any object is known, and those that a schema gives its values.

A type from a schema also knows how large its values can be (``size``: characters, bytes or items), for estimates of an
expression's cost. Sources: ``cel-go/checker`` and ``apiserver/pkg/cel/common/schemas.go``.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace

from orrery.machinery.definitions import Schema, resolve

LARGEST_REQUEST_BYTES = 3 * 1024 * 1024
_LONGEST_TEXT = LARGEST_REQUEST_BYTES - 2  # without its quotes
_NAMES = {".": "__dot__", "-": "__dash__", "/": "__slash__"}
RESERVED = (
    "true", "false", "null", "in", "as", "break", "const", "continue", "else", "for", "function", "if", "import", "let",
    "loop", "package", "namespace", "return", "var", "void", "while",
)


@dataclass(frozen=True, slots=True)
class CelType:
    """``int``, ``list(string)``, an object; single letters stand for any type. ``fields`` gives the type of an object's
    field, None if there is none."""

    name: str
    parameters: tuple[CelType, ...] = ()
    size: int | None = field(default=None, compare=False)
    fields: Callable[[str], CelType | None] | None = field(default=None, compare=False)

    def __str__(self) -> str:
        if not self.parameters:
            return self.name
        return f"{self.name}({', '.join(map(str, self.parameters))})"

    @property
    def item(self) -> CelType:
        """The type of a list's items or a map's values."""
        return self.parameters[-1] if self.parameters else DYN


DYN, BOOL, INT, UINT, DOUBLE = (CelType(name) for name in ("dyn", "bool", "int", "uint", "double"))
STRING, BYTES, NULL, TYPE = (CelType(name) for name in ("string", "bytes", "null", "type"))
TIMESTAMP, DURATION = CelType("timestamp"), CelType("duration")
SCALARS = (BOOL, INT, UINT, DOUBLE, TIMESTAMP, DURATION)


def list_of(item: CelType, size: int | None = None) -> CelType:
    """``list(int)``."""
    return CelType("list", (item,), size)


def map_of(value: CelType, size: int | None = None, key: CelType = STRING) -> CelType:
    """``map(string, int)``."""
    return CelType("map", (key, value), size)


def optional(inner: CelType) -> CelType:
    """The type of ``object.?field``."""
    return CelType("optional_type", (inner,))


def object_of(name: str, fields: Mapping[str, CelType]) -> CelType:
    """An object with these fields."""
    return CelType(name, fields=fields.get)


def is_variable(kind: CelType) -> bool:
    """Whether this stands for any type in a signature."""
    return len(kind.name) == 1


def assignable(wanted: CelType, given: CelType, bound: dict[str, CelType]) -> bool:
    """Whether a value may be given where a type is wanted; ``bound`` gets what the letters stand for."""
    if is_variable(wanted):
        known = bound.get(wanted.name)
        if known is None or known == DYN or (known == NULL and given.name != "null"):
            bound[wanted.name] = given
            return True
        return assignable(known, given, bound)
    if DYN in (wanted, given):
        return True
    if given == NULL:
        return wanted == NULL or wanted.fields is not None or wanted in (TIMESTAMP, DURATION)
    if wanted == NULL:
        return assignable(given, wanted, bound)
    return wanted.name == given.name and all(
        assignable(one, other, bound) for one, other in zip(wanted.parameters, given.parameters, strict=False)
    )


def resolved(kind: CelType, bound: Mapping[str, CelType]) -> CelType:
    """The type with its letters replaced; a letter that stands for nothing is ``dyn``."""
    if is_variable(kind):
        return bound.get(kind.name, DYN)
    if not kind.parameters:
        return kind
    return replace(kind, parameters=tuple(resolved(one, bound) for one in kind.parameters))


# Schemas


def escaped(name: str) -> str:
    """A field's name as expressions write it."""
    if name in RESERVED:
        return f"__{name}__"
    name = name.replace("__", "__underscores__")
    for sign, code in _NAMES.items():
        name = name.replace(sign, code)
    return name


def of_schema(schema: Schema, name: str = "object", *, root: bool = False) -> CelType | None:
    """The type of values that fit the schema; None if expressions cannot use them. ``root``: of a whole object, of
    whose metadata expressions see only the names, unless its schema has more."""
    if schema.get("x-kubernetes-int-or-string"):
        return replace(DYN, size=_LONGEST_TEXT)
    schema = resolve(schema)
    kind = schema.get("type")
    if schema.get("format") == "int-or-string" or (kind is None and schema.get("oneOf")):
        return DYN if schema.get("format") == "int-or-string" else STRING  # IntOrString, Quantity
    if root or schema.get("x-kubernetes-embedded-resource"):
        return _object({**schema, "properties": {**(schema.get("properties") or {}), **_identity(schema)}}, name)
    if kind == "array":
        return _list(schema, name)
    if kind == "object":
        return _map(schema, name) if isinstance(schema.get("additionalProperties"), Mapping) else _object(schema, name)
    if kind == "string":
        return _text(schema)
    return {"boolean": BOOL, "integer": INT, "number": DOUBLE}.get(str(kind))


def _identity(schema: Schema) -> Schema:
    text = {"type": "string"}
    known = resolve((schema.get("properties") or {}).get("metadata") or {}).get("properties") or {}
    if "name" in known and "generateName" in known:
        return {}
    metadata = {"type": "object", "properties": {"name": text, "generateName": text}}
    return {"kind": text, "apiVersion": text, "metadata": metadata}


def _list(schema: Schema, name: str) -> CelType | None:
    items = schema.get("items")
    inner = of_schema(items, f"{name}.@idx") if isinstance(items, Mapping) else None
    if inner is None:
        return None
    most = schema.get("maxItems")
    return list_of(inner, max(most, 0) if most is not None else _LONGEST_TEXT // (least_bytes(items or {}) + 1))


def _map(schema: Schema, name: str) -> CelType | None:
    inner = of_schema(schema["additionalProperties"], f"{name}.@elem")
    if inner is None:
        return None
    most = schema.get("maxProperties")
    least = least_bytes(schema["additionalProperties"]) + 6
    return map_of(inner, max(most, 0) if most is not None else _LONGEST_TEXT // least)


def _object(schema: Schema, name: str) -> CelType:
    given = schema.get("properties") or {}
    properties = {escaped(key): inner for key, inner in given.items()}
    properties |= {key: given[key] for key in RESERVED if key in given}  # after a dot they need no escaping
    known: dict[str, CelType | None] = {}

    def fields(key: str) -> CelType | None:
        if key not in known:
            known[key] = of_schema(properties[key], f"{name}.{key}") if key in properties else None
        return known[key]

    return CelType(name, size=0, fields=fields)


def _text(schema: Schema) -> CelType:
    shape, most = schema.get("format"), schema.get("maxLength")
    if shape == "byte":
        return replace(BYTES, size=_LONGEST_TEXT if most is None else max(most, 0))
    if shape in ("date", "date-time"):
        return replace(TIMESTAMP, size=10 if shape == "date" else 35)
    if shape == "duration":
        return replace(DURATION, size=32)
    if most is not None:
        return replace(STRING, size=4 * max(most, 0))  # a character may take four bytes
    values = [len(value) for value in schema.get("enum") or () if isinstance(value, str)]
    return replace(STRING, size=max(values) if values else _LONGEST_TEXT)


def least_bytes(schema: Schema) -> int:
    """The size of the smallest value that fits a schema, as JSON."""
    schema = resolve(schema)
    kind = schema.get("type")
    if schema.get("x-kubernetes-int-or-string") or kind in ("integer", "number"):
        return 1
    if kind == "boolean":
        return 4
    if kind == "string":
        return {"duration": 4, "date": 12, "date-time": 22}.get(str(schema.get("format")), 2)
    if kind != "object":
        return 2
    properties, needed = schema.get("properties") or {}, schema.get("required") or ()
    return 2 + sum(
        len(name) + least_bytes(inner) + 4
        for name, inner in properties.items() if name in needed and "default" not in inner
    )
