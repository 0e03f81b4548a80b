"""A small SQL engine: databases, tables, INSERT, SELECT, UPDATE and DELETE with simple conditions. Pure functions.

``dialects`` has what differs between MySQL and PostgreSQL.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from orrery.images.apps.databases.dialects import MYSQL, Dialect

MAX_ROWS = 10_000
MAX_TEXT = 32 * 1024
MAX_MADE = 8 << 20  # characters that the statements of one request may select, insert and set
_NAME = r"`?(?:(\w+)`?\.`?)?(\w+)`?"
_QUOTED = r"""'(?:[^'\\]|\\.|'')*'|"(?:[^"\\]|\\.)*\""""
_TEXT = re.compile(r"""\s*(?:'((?:[^'\\]|\\.|'')*)'|"((?:[^"\\]|\\.)*)"|([^,'"]+?))\s*(?:,|$)""")
_ROW = re.compile(rf"""\(((?:{_QUOTED}|[^()'"]|\([^()]*\))*)\)""")
_STATEMENT = re.compile(rf"""(?:{_QUOTED}|[^;'"])+""")
_CONDITION = re.compile(
    r"`?(\w+)`?\s*(<>|!=|<=|>=|=|<|>|\blike\b|\bis\s+not\b|\bis\b)\s*(.+)", re.IGNORECASE | re.DOTALL
)
_ASSIGNMENT = re.compile(rf"""`?(\w+)`?\s*=\s*({_QUOTED}|[^,]+)(?:,|$)""")
_SUM = re.compile(r"`?(\w+)`?\s*([-+])\s*(\d{1,18})")
_NUMBERED = re.compile(r"\b(?:serial|bigserial|smallserial|auto_increment|generated\s.*\bidentity)\b", re.IGNORECASE)
_KEYS = ("primary", "key", "unique", "index", "constraint", "foreign", "check")
_REAL = re.compile(
    r"(select|insert|update|delete|create|drop|alter|show|desc|describe|explain|with|truncate|rename|replace|revoke|"
    r"rollback|call|stop|start|reset|change|lock|unlock|load|copy|kill|optimize|analyze|check)\b", re.IGNORECASE,
)
_MATTERS = re.compile(
    r"(set\s+(global|persist|password)|revoke|rollback|truncate|alter|(create|drop)\s+(user|view)|"
    r"grant(?!\s+all\b))\b", re.IGNORECASE,
)
Row = list[Any]


class SqlError(Exception):
    """The message is the one that the client prints."""


@dataclass(slots=True)
class Result:
    """``columns`` None: the statement has no table as its result. ``database``: the one that is used from now on.
    ``verb``: what was done, with ``count`` rows. ``is_ignored``: it would have an effect in the real server."""

    columns: list[str] | None = None
    rows: list[Row] = field(default_factory=list)
    database: str = ""
    writes: bool = False
    verb: str = ""
    count: int = 0
    is_ignored: bool = False


Tables = dict[str, dict[str, dict[str, Any]]]
"""By database and name: ``columns`` and ``rows``; ``next``: the next numbers of columns that number themselves."""


def statements(text: str) -> list[str]:
    """The statements between semicolons."""
    return [part.strip() for part in _STATEMENT.findall(text) if part.strip()]


class SqlEngine:
    """``functions``: the values of ``NOW()``, ``@@server_id`` and similar, by their text in lower case."""

    def __init__(
        self, tables: Tables, functions: Mapping[str, Callable[[], Any]], dialect: Dialect = MYSQL
    ) -> None:
        self.tables = tables
        self._functions = functions
        self._dialect = dialect
        self._database = ""
        self._made = 0

    def run(self, statement: str, database: str) -> Result:
        """Runs one statement. Raises SqlError."""
        self._database = database
        text = statement.strip()
        if len(text) > MAX_TEXT:
            raise self._error("long")
        for pattern, work in _STATEMENTS:
            found = pattern.fullmatch(text)
            if found is not None:
                result = work(self, found)
                result.database = result.database or database
                result.verb = result.verb or " ".join(text.split()[:2 if found[0][:1] in "cCdD" else 1]).upper()
                return result
        if _REAL.match(text):
            raise _not_simulated(text)
        raise self._error("syntax", near=text[:80], word=(text.split() or [""])[0])

    def _error(self, kind: str, **values: object) -> SqlError:
        return SqlError(self._dialect.errors[kind].format(**values))

    def _count(self, values: Iterable[Any]) -> None:
        self._made += sum(4 + len(str(value)) for value in values)
        if self._made > MAX_MADE:
            raise self._error("long")

    def _of(self, database: str | None) -> dict[str, dict[str, Any]]:
        name = database or self._database
        if not name:
            raise self._error("no database")
        if name not in self.tables:
            raise self._error("unknown database", database=name)
        return self.tables[name]

    def _table(self, database: str | None, name: str) -> dict[str, Any]:
        found = self._of(database).get(name)
        if found is None:
            raise self._error("missing table", database=database or self._database, table=name)
        return found

    # -- databases and tables

    def _create_database(self, found: re.Match[str]) -> Result:
        if found[2] in self.tables and not found[1]:
            raise self._error("database exists", database=found[2])
        self.tables.setdefault(found[2], {})
        return Result(writes=True)

    def _drop_database(self, found: re.Match[str]) -> Result:
        if self.tables.pop(found[2], None) is None and not found[1]:
            raise self._error("no such database", database=found[2])
        return Result(writes=True)

    def _use(self, found: re.Match[str]) -> Result:
        self._of(found[1])
        return Result(database=found[1])

    def _databases(self, found: re.Match[str]) -> Result:
        return Result(["Database"], [[name] for name in sorted({*self.tables, *self._dialect.databases})])

    def _show_tables(self, found: re.Match[str]) -> Result:
        return Result([f"Tables_in_{self._database}"], [[name] for name in sorted(self._of(None))])

    def _create_table(self, found: re.Match[str]) -> Result:
        tables = self._of(found[2])
        if found[3] in tables and not found[1]:
            raise self._error("table exists", table=found[3])
        parts = [part.strip() for part in re.split(r",(?![^(]*\))", found[4]) if part.strip()]
        defined = [part for part in parts if part.split()[0].strip("`").lower() not in _KEYS]
        names = {part: part.split()[0].strip("`") for part in defined}
        numbered = {names[part]: 1 for part in defined if _NUMBERED.search(part)}
        kinds = {names[part]: " ".join(part.split()[1:2]).lower() for part in defined}
        tables.setdefault(found[3], {"columns": [*names.values()], "rows": [], "next": numbered, "types": kinds})
        return Result(writes=True)

    def _drop_table(self, found: re.Match[str]) -> Result:
        if self._of(found[2]).pop(found[3], None) is None and not found[1]:
            raise self._error("no such table", database=found[2] or self._database, table=found[3])
        return Result(writes=True)

    # -- rows

    def _insert(self, found: re.Match[str]) -> Result:
        table, count = self._table(found[1], found[2]), 0
        columns = table["columns"]
        named = [each.strip(" `") for each in found[3].split(",")] if found[3] else columns
        for count, row in enumerate(_ROW.findall(found[4]), start=1):
            given = [self._constant(each) for each in _TEXT.finditer(row)]
            if len(given) != len(named) or any(name not in columns for name in named):
                more, fewer = "expressions", "target columns"
                if len(given) < len(named):
                    more, fewer = fewer, more
                raise self._error("columns", row=count, more=f"{more} than {fewer}")
            if len(table["rows"]) >= MAX_ROWS:
                raise self._error("full", table=found[2])
            self._count(table["columns"])
            table["rows"].append(self._numbered(table, dict(zip(named, given, strict=True))))
        return Result(writes=True, verb="INSERT", count=count)

    def _numbered(self, table: dict[str, Any], values: dict[str, Any]) -> Row:
        """A new row; columns that number themselves get the next number."""
        for name, number in table.get("next", {}).items():
            if values.get(name) in (None, "default", "DEFAULT"):
                values[name] = number
            if isinstance(values[name], int):
                table["next"][name] = max(number, values[name] + 1)
        return [values.get(name) for name in table["columns"]]

    def _constant(self, found: re.Match[str]) -> Any:
        if found[3] is None:
            return re.sub(r"\\(.)|''", lambda each: each[1] or "'", found[1] if found[1] is not None else found[2])
        text = found[3].strip()
        if re.fullmatch(r"-?\d{1,18}", text):
            return int(text)
        if text.lower() in self._functions:
            return self._functions[text.lower()]()
        return None if text.lower() == "null" else text

    def _value(self, text: str) -> Any:
        return next((self._constant(each) for each in _TEXT.finditer(text.strip())), None)

    def _fits(self, table: dict[str, Any], condition: str | None) -> Callable[[Row], bool]:
        """Whether a row meets a condition: comparisons with ``and`` between them."""
        tests: list[Callable[[Row], bool]] = []
        for part in re.split(r"\s+and\s+(?=(?:[^']*'[^']*')*[^']*$)", condition or "", flags=re.IGNORECASE):
            found = _CONDITION.fullmatch(part.strip(" ()"))
            if found is not None:
                at, sign = self._place(table, found[1]), " ".join(found[2].lower().split())
                tests.append(_comparison(at, sign, self._value(found[3])))
            elif part.strip():
                raise _not_simulated(part)
        return lambda row: all(test(row) for test in tests)

    def _place(self, table: dict[str, Any], column: str) -> int:
        if column not in table["columns"]:
            raise self._error("unknown column", column=column)
        return int(table["columns"].index(column))

    def _select(self, found: re.Match[str]) -> Result:
        table, what = self._table(found[2], found[3]), found[1].strip()
        rows = [*filter(self._fits(table, found[4]), table["rows"])]
        if found[5]:
            at = self._place(table, found[5])
            rows.sort(key=lambda row: _sortable(row[at]), reverse=(found[6] or "").lower() == "desc")
        rows = rows[:int(found[7])] if found[7] else rows
        if re.fullmatch(r"count\s*\(.*\)", what, re.IGNORECASE):
            return Result([self._dialect.title(what)], [[len(rows)]], count=1)
        names = table["columns"] if what == "*" else [each.strip(" `") for each in what.split(",")]
        places = [self._place(table, name) for name in names]
        for row in rows:
            self._count(row[at] for at in places)
        return Result([*names], [[row[at] for at in places] for row in rows], count=len(rows))

    def _compute(self, found: re.Match[str]) -> Result:
        parts = [*_TEXT.finditer(found[1])]
        for part in parts:
            text = (part[3] or "").strip()
            if re.fullmatch(r"[a-zA-Z_]\w*", text) and text.lower() not in self._functions:
                raise self._error("unknown column", column=text)
            if text and not re.fullmatch(r"-?[\d.]+", text) and text.lower() not in self._functions:
                raise _not_simulated(text)
        titles = [self._dialect.title(part[0].strip(" ,'\"")) for part in parts]
        return Result(titles, [[self._constant(part) for part in parts]], count=1)

    def _delete(self, found: re.Match[str]) -> Result:
        table = self._table(found[1], found[2])
        fits, before = self._fits(table, found[3]), len(table["rows"])
        table["rows"] = [row for row in table["rows"] if not fits(row)]
        return Result(writes=True, verb="DELETE", count=before - len(table["rows"]))

    def _update(self, found: re.Match[str]) -> Result:
        table = self._table(found[1], found[2])
        changes = [(self._place(table, name), text.strip()) for name, text in _ASSIGNMENT.findall(found[3])]
        rows = [*filter(self._fits(table, found[4]), table["rows"])]
        for _ in rows:
            self._count(text for _, text in changes)
        for row in rows:
            for at, value in [(at, self._computed(table, row, text)) for at, text in changes]:
                row[at] = value
        return Result(writes=True, verb="UPDATE", count=len(rows))

    def _computed(self, table: dict[str, Any], row: Row, text: str) -> Any:
        """A new value, which may be that of a column and a number more or less."""
        found = _SUM.fullmatch(text)
        if found is None:
            return self._value(text)
        before = row[self._place(table, found[1])]
        number = int(found[3]) if found[2] == "+" else -int(found[3])
        return before + number if isinstance(before, int) else None

    def _nothing(self, found: re.Match[str]) -> Result:
        return Result(is_ignored=matters(found[0]))


def matters(statement: str) -> bool:
    """Whether somebody could notice that a statement was only accepted."""
    return _MATTERS.match(statement) is not None


def note_on(results: Iterable[Result]) -> str:
    """The line that tells a client of statements without effect."""
    verbs = ", ".join(dict.fromkeys(each.verb for each in results if each.is_ignored))
    return verbs and f"[orrery] accepted, but the effect is not simulated: {verbs}\n"


def _not_simulated(text: str) -> SqlError:
    return SqlError(f"ERROR: [orrery] this SQL is not simulated, or contains an error: {text.strip()[:80]}")


def _sortable(value: Any) -> tuple[int, int, str]:
    """Numbers come before texts, and nothing last."""
    return (2, 0, "") if value is None else (0, value, "") if isinstance(value, int) else (1, 0, str(value))


def _comparison(at: int, sign: str, wanted: Any) -> Callable[[Row], bool]:
    if sign == "like":
        glob = "".join({"%": ".*", "_": "."}.get(each, re.escape(each)) for each in str(wanted))
        pattern = re.compile(glob, re.IGNORECASE | re.DOTALL)
        return lambda row: row[at] is not None and pattern.fullmatch(str(row[at])) is not None
    if sign in ("is", "is not"):
        return lambda row: (row[at] is None) is (sign == "is")

    def compare(row: Row) -> bool:
        mine = row[at]
        if mine is None or wanted is None:
            return False
        one, other = (mine, wanted) if type(mine) is type(wanted) else (str(mine), str(wanted))
        return {"=": one == other, "<>": one != other, "!=": one != other, "<": one < other, ">": one > other,
                "<=": one <= other, ">=": one >= other}[sign]

    return compare


_WHERE = r"(?:\s+where\s+(.+?))?"


def _pattern(text: str) -> re.Pattern[str]:
    return re.compile(text.replace(" ", r"\s+"), re.IGNORECASE | re.DOTALL)


_STATEMENTS: Iterable[tuple[re.Pattern[str], Callable[[SqlEngine, re.Match[str]], Result]]] = (
    (_pattern(r"create database (if not exists )?`?(\w+)`?.*"), SqlEngine._create_database),
    (_pattern(r"drop database (if exists )?`?(\w+)`?"), SqlEngine._drop_database),
    (_pattern(r"use `?(\w+)`?"), SqlEngine._use),
    (_pattern(r"show databases"), SqlEngine._databases),
    (_pattern(r"show tables"), SqlEngine._show_tables),
    (_pattern(rf"create table (if not exists )?{_NAME}\s*\((.*)\)[^)]*"), SqlEngine._create_table),
    (_pattern(rf"drop table (if exists )?{_NAME}"), SqlEngine._drop_table),
    (_pattern(rf"insert into {_NAME}\s*(?:\(([^)]*)\))?\s*values?\s*(.*)"), SqlEngine._insert),
    (_pattern(rf"select (.+?) from {_NAME}{_WHERE}(?: order by `?(\w+)`?(?: (asc|desc))?)?(?: limit (\d{{1,9}}))?"),
     SqlEngine._select),
    (_pattern(r"select (.+)"), SqlEngine._compute),
    (_pattern(rf"delete from {_NAME}{_WHERE}"), SqlEngine._delete),
    (_pattern(rf"update {_NAME} set (.+?){_WHERE}"), SqlEngine._update),
    (_pattern(r"(?:set|flush|grant|create user|alter user|commit|begin|start transaction)\b.*"), SqlEngine._nothing),
)
