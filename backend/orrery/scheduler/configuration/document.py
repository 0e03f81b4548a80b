"""Strict reading of a configuration document: every value knows its path, and unknown fields are errors."""

from __future__ import annotations

from orrery.machinery.encoding.config_values import ConfigValue


class ConfigurationError(ValueError):
    """An invalid configuration: the path of the field, what is wrong and what to write instead."""

    def __init__(self, path: str, problem: str) -> None:
        super().__init__(f"{path}: {problem}" if path else problem)
        self.path = path
        self.problem = problem


class Value(ConfigValue):
    """One value of the document. ``path`` is shown to people: ``profiles[0].plugins.score``."""

    __slots__ = ()

    close_name = "did you mean {}?"
    known_names = "known fields: {}"
    text_hint = ""
    list_hint = "begin each item with '- '"
    durations = "15s or 1m30s"

    def error(self, problem: str) -> ConfigurationError:
        return ConfigurationError(self.path, problem)

    def text(self) -> str:
        if self.value == "":
            raise self.error("must be a non-empty string")
        return super().text()
