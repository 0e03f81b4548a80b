"""Runs simple Python programs, such as those in a Job's ``command``: variables, conditions, loops, ``print``, ``os``,
``sys``, ``time`` and ``random``. A program with anything else is not run: ``NotSimple``."""

from __future__ import annotations

import ast
import operator
import re
import warnings
from collections.abc import Awaitable, Callable, Collection, Mapping
from typing import Any

from orrery.kernel import SECOND
from orrery.machinery.portable import float_sum
from orrery.userland.shell.context import Io
from orrery.userland.shell.flow import Break
from orrery.userland.shell.inputs import LineInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.system.memory import ITEM, MAX_HELD, SMALL, check_size

MAX_LENGTH = 100_000  # of a program or a range
MAX_DEPTH = 100  # of its syntax tree
MAX_BITS = 4096  # of a number
_MODULES = ("os", "sys", "time", "random", "socket")

_BINARY: Mapping[type[ast.operator], Callable[[Any, Any], Any]] = {
    ast.Add: operator.add, ast.Sub: operator.sub, ast.Mult: operator.mul, ast.Div: operator.truediv,
    ast.FloorDiv: operator.floordiv, ast.Mod: operator.mod,
}
_COMPARE: Mapping[type[ast.cmpop], Callable[[Any, Any], bool]] = {
    ast.Eq: operator.eq, ast.NotEq: operator.ne, ast.Lt: operator.lt, ast.LtE: operator.le, ast.Gt: operator.gt,
    ast.GtE: operator.ge, ast.Is: operator.is_, ast.IsNot: operator.is_not,
    ast.In: lambda one, many: one in many, ast.NotIn: lambda one, many: one not in many,
}
_FUNCTIONS: Mapping[str, Callable[..., Any]] = {
    "abs": abs, "bool": bool, "float": float, "int": int, "len": len, "list": list, "max": max, "min": min,
    "range": lambda *bounds: range(*bounds)[:MAX_LENGTH], "round": round, "sorted": sorted, "str": str,
    "sum": float_sum,
}
_METHODS: Mapping[type, tuple[str, ...]] = {
    str: ("endswith", "isdigit", "join", "lower", "replace", "split", "startswith", "strip", "upper"),
    list: ("append", "pop", "reverse", "sort"), dict: ("get", "items", "keys", "values"),
}
_CONVERSIONS: Mapping[str, Callable[[object], str]] = {"s": str, "r": repr, "a": ascii}
_ERRORS = (ArithmeticError, AttributeError, LookupError, NameError, TypeError, ValueError)


async def _lines(stdin: LineInput) -> list[str]:
    return (await stdin.rest()).splitlines(keepends=True)


async def _line(stdin: LineInput) -> str:
    line = await stdin.line()
    return "" if line is None else f"{line}\n"


_READS: Mapping[str, Callable[[LineInput], Awaitable[Any]]] = {
    "sys.stdin.readlines": _lines, "sys.stdin.readline": _line, "sys.stdin.read": lambda stdin: stdin.rest(),
}


class NotSimple(Exception):
    """The program uses Python that this interpreter does not support."""


class _Exit(Exception):
    def __init__(self, code: int) -> None:
        super().__init__(code)
        self.code = code


async def run_python(shell: Shell, code: str, arguments: list[str], io: Io) -> int:
    """The exit code of a program. Raises NotSimple before its first step."""
    try:
        with warnings.catch_warnings(action="ignore"):  # they would appear in the server's output
            tree = ast.parse(code[:MAX_LENGTH])
    except (SyntaxError, ValueError, RecursionError, MemoryError) as error:
        line = getattr(error, "lineno", None) or 1
        message = getattr(error, "msg", "invalid syntax")
        io.err(_escaped(f'  File "<string>", line {line}\nSyntaxError: {message}\n'))
        return 1
    _check(tree)
    program, other_size = _Program(shell, io, arguments), shell.other_size
    try:
        await program.block(tree.body)
    except _Exit as end:
        return end.code
    except _ERRORS as error:
        io.err(f'Traceback (most recent call last):\n  File "<string>", line {program.line}, in <module>\n')
        io.err(_escaped(f"{type(error).__name__}: {error}\n"))
        return 1
    finally:
        shell.other_size = other_size
    return 0


_STATEMENTS = (
    ast.Import, ast.ImportFrom, ast.Assign, ast.AugAssign, ast.Expr, ast.If, ast.While, ast.For, ast.Pass, ast.Break,
    ast.Continue,
)
_EXPRESSIONS = (
    ast.Constant, ast.Name, ast.Attribute, ast.Call, ast.BinOp, ast.UnaryOp, ast.BoolOp, ast.Compare, ast.IfExp,
    ast.Subscript, ast.List, ast.Tuple, ast.Dict, ast.JoinedStr, ast.FormattedValue,
)


def _check(tree: ast.Module) -> None:
    """Raises NotSimple if the program uses Python that is not simulated."""
    level: list[ast.AST] = [tree]
    for _ in range(MAX_DEPTH):
        level = [inner for node in level for inner in ast.iter_child_nodes(node)]
    if level:
        raise NotSimple("deep nesting")
    for node in ast.walk(tree):
        if isinstance(node, ast.stmt) and not isinstance(node, _STATEMENTS):
            raise NotSimple(type(node).__name__)
        if isinstance(node, ast.expr) and not isinstance(node, _EXPRESSIONS):
            raise NotSimple(type(node).__name__)
        if isinstance(node, ast.operator) and type(node) not in _BINARY:
            raise NotSimple(type(node).__name__)
        if isinstance(node, ast.Import) and any(each.name not in _MODULES or each.asname for each in node.names):
            raise NotSimple("import")
        if isinstance(node, ast.ImportFrom) and (node.module not in _MODULES or any(e.asname for e in node.names)):
            raise NotSimple("import")


def _escaped(message: str) -> str:
    """Escapes lone surrogates, as Python's stderr does."""
    return message.encode(errors="backslashreplace").decode()


class _Program:
    def __init__(self, shell: Shell, io: Io, arguments: list[str]) -> None:
        self.line = 1
        self._shell = shell
        self._io = io
        self._variables: dict[str, Any] = {}
        self._shell_size = shell.other_size
        self._made = 0  # the size of the values that were made since the variables were last measured
        self._values = {"os.environ": shell.environment(), "sys.argv": arguments}
        self._known: dict[str, Callable[..., Any]] = {
            "os.getenv": shell.environment().get, "os.getpid": lambda: 1, "sys.exit": self._exit, "exit": self._exit,
            "time.time": lambda: shell.context.wall_ns() / SECOND, "socket.gethostname": lambda: shell.context.hostname,
            "random.random": lambda: self._random(1 << 30) / (1 << 30),
            "random.randint": lambda low, high: low + self._random(high - low + 1),
            "random.choice": lambda many: many[self._random(len(many))], "print": self._print,
        }

    def _random(self, below: int) -> int:
        return self._shell.context.kernel.stream(f"shell/{self._shell.context.hostname}").below(max(1, below))

    def _exit(self, code: object = None) -> None:
        if isinstance(code, str):
            self._io.err(_escaped(f"{code}\n"))
        raise _Exit(code % 256 if isinstance(code, int) else int(code is not None))

    def _print(self, *values: Any, sep: str = " ", end: str = "\n", file: str = "", flush: bool = False) -> None:
        self._count(_size(values) + len(sep) * len(values))
        text = sep.join(map(str, values)) + end
        (self._io.err if file == "sys.stderr" else self._io.out)(text.encode().decode())  # refuses lone surrogates

    def _count(self, size: int) -> None:
        """Raises OutOfMemory if one statement makes too much; it may use and copy all that the program holds."""
        self._made += size
        check_size(max(size, self._made // 4))

    def _new(self, value: Any) -> Any:
        self._count(_size(value))
        return value

    def _limited(self, work: Callable[..., Any], *arguments: Any) -> Any:
        """The result of an operation. Raises OutOfMemory, before one that would need much memory."""
        if work is not len and getattr(work, "__name__", "") not in ("get", "pop"):
            self._count(_size(arguments))
        check_size(_expected_size(work, arguments))
        result = work(*arguments)
        if isinstance(result, int) and result.bit_length() > MAX_BITS:
            raise ValueError("too large for the simulation")
        return self._new(result)

    # -- statements

    async def block(self, statements: list[ast.stmt]) -> None:
        for statement in statements:
            self.line = statement.lineno
            if self._made >= SMALL:
                self._shell.other_size = self._shell_size + _size([self._variables, self._values])
                await self._shell.handle(self._made - SMALL)
                self._made = 0
            await self._shell.tick()
            await self._do(statement)

    async def _do(self, statement: ast.stmt) -> None:
        match statement:
            case ast.ImportFrom(module=module, names=names):
                self._variables |= {each.name: f"{module}.{each.name}" for each in names}
            case ast.Assign(targets=targets, value=value):
                found = await self._value(value)
                for target in targets:
                    await self._assign(target, found)
            case ast.AugAssign(target=target, op=sign, value=value):
                before = await self._value(ast.Name(target.id)) if isinstance(target, ast.Name) else 0
                await self._assign(target, self._limited(_BINARY[type(sign)], before, await self._value(value)))
            case ast.Expr(value=value):
                await self._value(value)
            case ast.If(test=test, body=body, orelse=otherwise):
                await self.block(body if await self._value(test) else otherwise)
            case ast.While(test=test, body=body):
                while await self._value(test) and await self._round(body):
                    pass
            case ast.For(target=target, iter=many, body=body):
                for each in await self._value(many):
                    await self._assign(target, each)
                    if not await self._round(body):
                        break
            case ast.Break() | ast.Continue():
                raise Break(again=isinstance(statement, ast.Continue))

    async def _round(self, body: list[ast.stmt]) -> bool:
        try:
            await self.block(body)
        except Break as stop:
            return stop.again
        return True

    async def _assign(self, target: ast.expr, value: Any) -> None:
        if isinstance(target, ast.Name):
            self._variables[target.id] = value
        elif isinstance(target, ast.Tuple):
            for each, part in zip(target.elts, value, strict=True):
                await self._assign(each, part)
        elif isinstance(target, ast.Subscript):
            (await self._value(target.value))[self._new(await self._value(target.slice))] = self._new(value)

    # -- expressions

    async def _value(self, node: ast.expr) -> Any:
        match node:
            case ast.Constant(value=value):
                return value
            case ast.Name(id=name):
                if name not in self._variables:
                    raise NameError(f"name '{name}' is not defined")
                return self._variables[name]
            case ast.Attribute():
                return self._values.get(ast.unparse(node), ast.unparse(node))
            case ast.BinOp(left=left, op=sign, right=right):
                return self._limited(_BINARY[type(sign)], await self._value(left), await self._value(right))
            case ast.UnaryOp(op=sign, operand=operand):
                value = await self._value(operand)
                return not value if isinstance(sign, ast.Not) else -value if isinstance(sign, ast.USub) else value
            case ast.BoolOp(op=sign, values=values):
                value = None
                for each in values:
                    value = await self._value(each)
                    if bool(value) is isinstance(sign, ast.Or):
                        break
                return value
            case ast.Compare(left=left, ops=signs, comparators=others):
                values = [await self._value(each) for each in (left, *others)]
                return all(_COMPARE[type(sign)](values[at], values[at + 1]) for at, sign in enumerate(signs))
            case ast.IfExp(test=test, body=body, orelse=otherwise):
                return await self._value(body if await self._value(test) else otherwise)
            case ast.Subscript(value=many, slice=place):
                return (await self._value(many))[await self._value(place)]
            case ast.List(elts=parts):
                return [self._new(await self._value(each)) for each in parts]
            case ast.Tuple(elts=parts):
                return tuple([self._new(await self._value(each)) for each in parts])
            case ast.Dict(keys=keys, values=values):
                return {self._new(await self._value(key)): self._new(await self._value(each))
                        for key, each in zip(keys, values, strict=True) if key is not None}
            case ast.JoinedStr(values=parts):
                return "".join([str(await self._value(each)) for each in parts])
            case ast.FormattedValue(value=value, conversion=conversion, format_spec=form):
                value = self._new(await self._value(value))
                value = value if conversion < 0 else _CONVERSIONS[chr(conversion)](value)
                return self._limited(format, value, await self._value(form) if form else "")
            case ast.Call():
                return await self._call(node)
        raise TypeError(f"unknown expression {ast.unparse(node)}")

    async def _call(self, node: ast.Call) -> Any:
        arguments = [await self._value(each) for each in node.args]
        named = {each.arg: await self._value(each.value) for each in node.keywords if each.arg}
        name = ast.unparse(node.func)
        if name in self._variables:
            name = str(self._variables[name])  # from time import sleep
        if name == "time.sleep":
            await self._shell.pause(_sleep_ns(*arguments))
            return None
        if name in _READS:
            return await _READS[name](self._io.stdin)
        if name in self._known:
            return self._known[name](*arguments, **named)
        if name in _FUNCTIONS:
            return self._limited(_FUNCTIONS[name], *arguments)
        if isinstance(node.func, ast.Attribute):
            owner = await self._value(node.func.value)
            if node.func.attr in _METHODS.get(type(owner), ()):
                return self._limited(getattr(owner, node.func.attr), *arguments)
        raise NameError(f"name '{name}' is not defined")


def _sleep_ns(seconds: Any) -> int:
    """Raises Python's errors for a duration that it cannot sleep."""
    if not isinstance(seconds, int | float):
        raise TypeError(f"'{type(seconds).__name__}' object cannot be interpreted as an integer")
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    if seconds * SECOND >= 2**63:
        raise OverflowError("timestamp too large to convert to C _PyTime_t")
    return int(seconds * SECOND)


def _size(value: Any) -> int:
    """What a value takes with each of its parts written out, as far as it is within MAX_HELD."""
    size, todo = 0, [value]
    while todo and size <= MAX_HELD:
        each = todo.pop()
        if isinstance(each, (str, bytes)):
            size += len(each)
        elif isinstance(each, int):
            size += each.bit_length() // 32
        elif isinstance(each, Collection) and not isinstance(each, range):
            size += ITEM // 4 * len(each)
            todo += [*each, *each.values()] if isinstance(each, dict) else each
    return size


def _expected_size(work: Callable[..., Any], arguments: tuple[Any, ...]) -> int:
    """For operations whose result can be much larger than their arguments: about its size. Otherwise 0."""
    name, owner = getattr(work, "__name__", ""), getattr(work, "__self__", None)
    if work is operator.mul:
        count, repeated = arguments if isinstance(arguments[0], int) else arguments[::-1]
        return count * _size(repeated) if isinstance(count, int) and isinstance(repeated, Collection) else 0
    if work is operator.mod and isinstance(arguments[0], (str, bytes)):
        forms = re.findall(r"%(\([^)]*\))?([-+ #\d.*]*)", str(arguments[0]))
        widths = sum(int(digits[:18]) for _, form in forms for digits in re.findall(r"[1-9]\d*", form))
        if any("*" in form for _, form in forms) and isinstance(arguments[1], tuple):
            widths += sum(abs(each) for each in arguments[1] if isinstance(each, int))
        return widths + sum(bool(key) for key, _ in forms) * _size(arguments[1])
    if work is round and len(arguments) > 1 and isinstance(arguments[1], int):
        return 1_000 * max(0, -arguments[1])  # it computes a power of ten, which is slow
    if work is format:
        return sum(int(digits.lstrip("0")[:18] or 0) for digits in re.findall(r"\d+", arguments[1]))
    if isinstance(owner, str) and name == "join" and arguments:
        return len(owner) * len(arguments[0])
    if isinstance(owner, str) and name == "replace" and len(arguments) > 1:
        return owner.count(arguments[0]) * len(arguments[1])
    return 0
