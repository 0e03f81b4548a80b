"""Prints the JSON schema of all records: `python -m orrery.records.schema`. `make types` makes the page's types."""

import json
import sys
from typing import Any

from pydantic import TypeAdapter
from pydantic.json_schema import JsonSchemaMode, models_json_schema

from orrery import records
from orrery.records import lessons


def schema() -> dict[str, Any]:
    """One document with all models in its $defs."""
    models = dict.fromkeys(
        value for module in (records, lessons) for value in vars(module).values()
        if isinstance(value, type) and issubclass(value, records.Model) and value is not records.Model
    )
    _, document = models_json_schema([(model, _mode(model)) for model in models], title="Records")
    frame = TypeAdapter(records.ServerFrame).json_schema(mode="serialization", ref_template="#/$defs/{model}")
    document["$defs"].update({k: v for k, v in frame.pop("$defs", {}).items() if k not in document["$defs"]})
    document["$defs"]["ServerFrame"] = frame
    return document


def _mode(model: type[records.Model]) -> JsonSchemaMode:
    """What the page sends may leave out fields that have defaults; what the server sends has them all."""
    is_sent_by_page = model.__name__.endswith("Request") or model in (records.Hello, records.PageVisibility)
    return "validation" if is_sent_by_page else "serialization"


if __name__ == "__main__":
    json.dump(schema(), sys.stdout, indent=1, sort_keys=True)
