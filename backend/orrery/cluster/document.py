"""Cluster configurations as fields that know their line, so that every error names the line, the field and what to
write instead."""

from __future__ import annotations

import re
from functools import partial
from ipaddress import AddressValueError, IPv4Address, IPv4Network, NetmaskValueError

from orrery.machinery import quantity
from orrery.machinery.digits import is_decimal
from orrery.machinery.encoding.config_values import ConfigValue
from orrery.machinery.encoding.documents import DocumentError, Located, locate_documents
from orrery.machinery.portable import is_printable

_PATH_PART = re.compile(r"[^.\[\]]+")
_NAME = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*")


class ConfigError(ValueError):
    """A configuration that cannot be used; the message is one sentence."""


class Field(ConfigValue):
    """One value of a document, with its line."""

    __slots__ = ()

    def error(self, problem: str) -> ConfigError:
        where = f"line {self.line}, {self.path}" if self.path else f"line {self.line}"
        return ConfigError(f"{where}: {problem}")

    def name(self) -> str:
        """A host name: a DNS name in lower case."""
        text = self.text()
        if not _NAME.fullmatch(text) or len(text) > 253:
            raise self.error(f"{text!r} is not a host name; use lower-case letters, digits, '-' and '.'")
        return text

    def title(self) -> str:
        """A name for people, in any script."""
        text = self.text().strip()
        if not is_printable(text) or not 0 < len(text) <= 100:
            raise self.error(f"{text[:100]!r} is not a name; use 1 to 100 printable characters")
        return text

    def amount(self) -> str:
        """A Kubernetes quantity."""
        if isinstance(self.value, bool) or not isinstance(self.value, (str, int, float)):
            raise self.error(f"must be a quantity such as 4, 500m or 8Gi, not {self._kind()}")
        if not quantity.is_valid(self.value) or quantity.nano(self.value) <= 0:
            raise self.error(f"{self._shown()} is not a positive quantity; for example, write 4, 500m or 8Gi")
        return str(self.value)

    def ip(self) -> str:
        try:
            return str(IPv4Address(self.text()))
        except AddressValueError:
            raise self.error(f"{self.value!r} is not an IPv4 address; for example, write 10.0.0.21") from None

    def subnet(self) -> IPv4Network:
        try:
            return IPv4Network(self.text())
        except (AddressValueError, NetmaskValueError, ValueError):
            raise self.error(f"{self.value!r} is not an IPv4 subnet; for example, write 10.244.0.0/16") from None

    def below(self, path: str) -> Field:
        """The field at a path below this one (``profiles[0].plugins``), or the last existing field on the way to it."""
        field: Field = self
        for part in _PATH_PART.findall(path):
            here = field.value
            if isinstance(here, list) and is_decimal(part) and int(part) < len(here):
                field = here[int(part)]
            elif isinstance(here, dict) and part in here:
                field = here[part]
            else:
                return Field(None, field.line, f"{self.path}.{path}" if self.path else path)
        return field


def read_documents(text: str) -> list[Field]:
    """The documents of a YAML text, empty ones left out."""
    try:
        found = locate_documents(text, every_line=True)
    except DocumentError as error:
        raise ConfigError(str(error)) from None
    return [Field.of(each.document, "", partial(_line, each)) for each in found]


def _line(document: Located, path: str) -> int:
    return document.lines.get(path, document.line)
