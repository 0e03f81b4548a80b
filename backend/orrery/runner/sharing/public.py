"""What a shared run may show: the values of built-in content, placeholders, and the names that the run uses."""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from orrery.machinery.resources import RESOURCES
from orrery.run.facts.objects.secret_values import SecretEntry
from orrery.terminal.commands import COMMANDS

PLACEHOLDER = "redacted-{number}"
PLACEHOLDER_NUMBER = re.compile(r"redacted-(\d{1,9})")
_NOT_A_VALUE = re.compile(r"redacted-\d+|placeholder\d*|\{\}|")  # the last three are those of imported manifests

# From the course, the scenes, the menus and the example requests. A test compares them with those.
BUILT_IN = frozenset(SecretEntry(*each) for each in (
    ("password", "tulip-42"), ("password", "correct-horse"), ("password", "example"), ("PASSWORD", "change-me"),
    ("token-id", "abcdef"), ("token-secret", "0123456789abcdef"), ("usage-bootstrap-authentication", "true"),
))

_COMMON_WORDS = """
    create delete describe replace generic docker-registry docker-username docker-password from-literal from-env-file
    stringData Opaque Always IfNotPresent ClusterIP NodePort LoadBalancer application/json kubernetes-admin localhost
    127.0.0.1 0.0.0.0 system:authenticated kubeadm:cluster-admins base64 export printf passwd
"""
_NAMING_FIELDS = ("name", "namespace", "image", "kind", "apiVersion")
_TYPED_NAME = re.compile(r"(?:--image|--namespace|\s-n|\bimage:)[= ]\s*[\"']?([\w./:@-]+)")


def is_public(entry: SecretEntry) -> bool:
    value = entry.value.strip()
    return SecretEntry(entry.key, value) in BUILT_IN or _NOT_A_VALUE.fullmatch(value) is not None


def names_in(objects: Iterable[Any], texts: Iterable[str]) -> str:
    """Returns the words that a run needs, one on each line: commands, kinds, fields, and names of objects or images."""
    words = {*_COMMON_WORDS.split(), *COMMANDS, *(word for each in RESOURCES for word in (each.plural, each.kind))}
    words.update(name for text in texts for name in _TYPED_NAME.findall(text))
    words.update(name for each in objects for name in _names(each))
    return "\n".join(words)


def _names(value: Any) -> Iterator[str]:
    if isinstance(value, Mapping):
        for key, each in value.items():
            yield str(key)
            if key in _NAMING_FIELDS and isinstance(each, str):
                yield each
            elif key not in ("data", "stringData", "managedFields"):
                yield from _names(each)
    elif isinstance(value, list | tuple):
        for each in value:
            yield from _names(each)
