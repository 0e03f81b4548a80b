"""Programs written for an earlier release still find every field in recordings."""

from pathlib import Path
from typing import Literal, get_args, get_origin

from orrery.records.base import Model
from orrery.records.schema import all_models

RELEASED = Path(__file__).with_name("released_records.txt")


def tag(model: type[Model]) -> str:
    """The field and value that identify this type of record: "type=pod"."""
    for name in ("type", "kind"):
        field = model.model_fields.get(name)
        if field is not None and get_origin(field.annotation) is Literal:
            return f"{name}={get_args(field.annotation)[0]}"
    return ""


def test_records_have_every_released_field() -> None:
    found = {tag(model): set(model.model_fields) for model in all_models()}
    released = [line.split() for line in RELEASED.read_text().splitlines()[1:]]
    missing = {kind: sorted(set(fields) - found.get(kind, set())) for kind, *fields in released}
    assert {kind: fields for kind, fields in missing.items() if fields} == {}
