"""Reads the configuration files of Prometheus and Alertmanager, with the error messages of their YAML library."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from orrery.machinery.yaml import ParseError, parse_yaml
from orrery.userland.http import HttpPage, Request


class SettingsError(Exception):
    """The configuration cannot be used."""


def read_settings(text: str) -> dict[str, Any]:
    """Parses a YAML configuration file into a mapping. Raises SettingsError."""
    try:
        found = next(iter(parse_yaml(text)), None)
    except ParseError as error:
        raise SettingsError(str(error)) from None
    if not isinstance(found, dict | None):
        raise SettingsError("yaml: unmarshal errors: cannot unmarshal into config.plain")
    return found or {}


def check_fields(document: Mapping[str, Any], known: str, kind: str) -> None:
    """Raises SettingsError if there is a field that is not known."""
    for name in document:
        if name not in known.split() and not name.endswith("_sd_configs"):
            raise SettingsError(f"yaml: unmarshal errors: field {name} not found in type config.{kind}")


def reload_page(request: Request, reload: Callable[[], str]) -> HttpPage:
    """The answer at ``/-/reload``. ``reload`` returns why it has failed, or ""."""
    if request.method not in ("POST", "PUT"):
        return HttpPage(code=405, text="Only POST or PUT requests allowed\n")
    problem = reload()
    return HttpPage(code=500, text=f"failed to reload config: {problem}\n") if problem else HttpPage(code=200, text="")
