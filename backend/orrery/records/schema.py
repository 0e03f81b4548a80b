"""Prints the JSON schema of all records: `python -m orrery.records.schema`. `make types` makes the page's types."""

import importlib
import json
import pkgutil
import sys
from typing import Any

from pydantic import TypeAdapter
from pydantic.json_schema import JsonSchemaMode, models_json_schema

from orrery import records
from orrery.records.base import Model
from orrery.records.frames import Hello, PageVisibility, ServerFrame
from orrery.records.scenes import SceneProgress


def all_models() -> list[type[Model]]:
    """The models of all modules in this package, but for one that never reaches the page."""
    modules = [importlib.import_module(each.name) for each in pkgutil.iter_modules(records.__path__, "orrery.records.")]
    return list(dict.fromkeys(
        value for module in modules for value in vars(module).values()
        if isinstance(value, type) and issubclass(value, Model) and value not in (Model, SceneProgress)
    ))


def schema() -> dict[str, Any]:
    """One document with all models in its $defs."""
    _, document = models_json_schema([(model, _mode(model)) for model in all_models()], title="Records")
    frame = TypeAdapter(ServerFrame).json_schema(mode="serialization", ref_template="#/$defs/{model}")
    document["$defs"].update({k: v for k, v in frame.pop("$defs", {}).items() if k not in document["$defs"]})
    document["$defs"]["ServerFrame"] = frame
    return document


def _mode(model: type[Model]) -> JsonSchemaMode:
    """What the page sends may leave out fields that have defaults; what the server sends has them all."""
    is_sent_by_page = model.__name__.endswith("Request") or model in (Hello, PageVisibility)
    return "validation" if is_sent_by_page else "serialization"


if __name__ == "__main__":
    json.dump(schema(), sys.stdout, indent=1, sort_keys=True)
