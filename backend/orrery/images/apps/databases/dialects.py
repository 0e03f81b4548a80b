"""What differs between MySQL and PostgreSQL: their errors, the titles of columns, and the databases of a new server."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import NamedTuple


class Dialect(NamedTuple):
    """``errors`` by kind; ``title``: what a column is called that was computed from this text."""

    errors: Mapping[str, str]
    databases: tuple[str, ...]
    title: Callable[[str], str]


def _postgres_title(text: str) -> str:
    """The function's name, without its arguments."""
    found = re.fullmatch(r"([a-zA-Z_]\w*)\s*(?:\(.*\))?", text, re.DOTALL)
    return found[1].lower() if found is not None else "?column?"


MYSQL = Dialect(
    errors={
        "long": "ERROR 1153 (08S01): Got a packet bigger than 'max_allowed_packet' bytes",
        "syntax": "ERROR 1064 (42000): You have an error in your SQL syntax; check the manual that corresponds to your "
                  "MySQL server version for the right syntax to use near '{near}' at line 1",
        "no database": "ERROR 1046 (3D000): No database selected",
        "unknown database": "ERROR 1049 (42000): Unknown database '{database}'",
        "database exists": "ERROR 1007 (HY000): Can't create database '{database}'; database exists",
        "no such database": "ERROR 1008 (HY000): Can't drop database '{database}'; database doesn't exist",
        "missing table": "ERROR 1146 (42S02): Table '{database}.{table}' doesn't exist",
        "table exists": "ERROR 1050 (42S01): Table '{table}' already exists",
        "no such table": "ERROR 1051 (42S02): Unknown table '{database}.{table}'",
        "columns": "ERROR 1136 (21S01): Column count doesn't match value count at row {row}",
        "unknown column": "ERROR 1054 (42S22): Unknown column '{column}' in 'field list'",
        "full": "ERROR 1114 (HY000): The table '{table}' is full",
    },
    databases=("information_schema", "mysql", "performance_schema", "sys"), title=lambda text: text,
)

POSTGRES = Dialect(
    errors={
        "long": "ERROR:  out of memory\nDETAIL:  Cannot enlarge string buffer",
        "syntax": 'ERROR:  syntax error at or near "{word}"\nLINE 1: {near}\n        ^',
        "no database": "ERROR:  no database selected",
        "unknown database": 'ERROR:  database "{database}" does not exist',
        "database exists": 'ERROR:  database "{database}" already exists',
        "no such database": 'ERROR:  database "{database}" does not exist',
        "missing table": 'ERROR:  relation "{table}" does not exist',
        "table exists": 'ERROR:  relation "{table}" already exists',
        "no such table": 'ERROR:  table "{table}" does not exist',
        "columns": "ERROR:  INSERT has more {more}",
        "unknown column": 'ERROR:  column "{column}" does not exist',
        "full": 'ERROR:  could not extend file "{table}": No space left on device',
    },
    databases=("postgres", "template0", "template1"), title=_postgres_title,
)
