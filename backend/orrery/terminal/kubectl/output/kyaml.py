"""KYAML as kubectl writes it: YAML with braces and brackets, and with all texts in double quotes."""

from __future__ import annotations

import json
import re
from typing import Any

from orrery.terminal.kubectl.output.yaml_text import is_plain

_BARE_KEY = re.compile(r"[A-Za-z_](?:[\w./-]*\w)?", re.ASCII)


def dump_kyaml(document: Any) -> str:
    """A document as text, with its first line ``---``."""
    return f"---\n{_written(document, '')}\n"


def _written(value: Any, indent: str) -> str:
    inner = f"{indent}  "
    if isinstance(value, dict) and value:
        fields = "".join(f"{inner}{_key(key)}: {_written(value[key], inner)},\n" for key in sorted(value))
        return f"{{\n{fields}{indent}}}"
    if isinstance(value, list) and value:
        if all(isinstance(item, dict | list) for item in value):
            return f"[{', '.join(_written(item, indent) for item in value)}]"
        items = "".join(f"{inner}{_written(item, inner)},\n" for item in value)
        return f"[\n{items}{indent}]"
    if isinstance(value, str) and "\n" in value:
        lines = (json.dumps(line, ensure_ascii=False)[1:-1] for line in re.findall(r".*\n|.+", value))
        marked = (f"\\{line}" if line.startswith(" ") else f" {line}" for line in lines)  # keeps their indent
        return '"\\\n' + "".join(f"{inner}{line}\\\n" for line in marked) + f'{inner}"'
    return json.dumps(value, ensure_ascii=False)


def _key(key: str) -> str:
    return key if _BARE_KEY.fullmatch(key) and is_plain(key) else json.dumps(key, ensure_ascii=False)
