"""CEL: values by the language's definition, and Kubernetes' own functions."""

from __future__ import annotations

import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any
from unittest.mock import Mock

import lark
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.machinery.cel import CelError, admission, program
from orrery.machinery.cel.checking import check
from orrery.machinery.cel.signatures import signatures
from orrery.machinery.cel.syntax import parse
from orrery.machinery.cel.types import DYN, of_schema

SELF = {
    "name": "web", "replicas": 3, "share": 0.5, "labels": {"app": "web", "tier": "b"}, "items": [{"a": 1}, {"a": 2}],
    "namespace": "demo", "x-y": 1, "none": None,
}


def value(text: str) -> Any:
    return program(text).evaluate({"self": SELF})


@pytest.mark.parametrize(
    "text",
    [
        "self.replicas >= 1 && self.replicas < 4",
        "self.replicas == 3.0 && 7 / 2 == 3 && -7 / 2 == -3 && -7 % 2 == -1 && 1.0 / 2.0 == 0.5",
        "self.nope == 1 || true",  # the other side decides
        "!has(self.nope) && has(self.labels.app)",
        "self.items.all(x, x.a > 0) && self.items.exists_one(x, x.a == 1) && !self.items.exists(x, x.a > 2)",
        "self.items.map(x, x.a * 2) == [2, 4] && self.items.filter(x, x.a > 1).size() == 1",
        "self.items.map(x, x.a > 1, x.a) == [2]",
        "self.labels.all(key, value, self.labels[key] == value)",
        "self.labels.map(key, key) == ['app', 'tier']",
        "self.?nope.?deeper.orValue(5) == 5 && self.?items[0].?a.orValue(9) == 1 && !self[?'nope'].hasValue()",
        "self.__namespace__ == 'demo' && self.x__dash__y == 1",
        "type(self.name) == string && type(1) == int && type(null) == null_type",
        "'%s has %d'.format([self.name, self.replicas]) == 'web has 3'",
        "'a,b'.split(',').join('-') == 'a-b' && 'Web'.lowerAscii() == 'web' && 'é'.size() == 1",
        r"'a1b22'.findAll('[0-9]+') == ['1', '22'] && r'\d' == '\\d'",
        "[1, 2, 3].sum() == 6 && [1, 3, 2].max() == 3 && ![2, 1].isSorted() && sets.contains([1, 2], [2])",
        "duration('90s') == duration('1m30s') && timestamp('2026-01-01T00:00:00Z').getFullYear() == 2026",
        "quantity('1Gi').isGreaterThan(quantity('1G')) && quantity('500m').add(1) == quantity('1.5')",
        "cidr('10.0.0.0/8').containsIP('10.1.2.3') && ip('::1').isLoopback() && !isIP('10.0.0.256')",
        "url('https://a.example.com:80/b?c=d').getHostname() == 'a.example.com' && !isURL('a b')",
        "semver('1.9.0').isLessThan(semver('1.10.0')) && semver('1.0.0-rc.1').isLessThan(semver('1.0.0'))",
        "format.dns1123Label().validate('Web').hasValue() && !format.dns1123Label().validate('web').hasValue()",
        "cel.bind(n, self.replicas, n + n == 6)",
        """'%s %s'.format([['a'], {'b': 1}]) == '["a"] {"b":1}' && '%.2f'.format([1234.567]) == '1,234.57'""",
        "string(1e8) == '1e+08' && string(2.0) == '2' && duration('1.5s').getMilliseconds() == 1500",
        "'abc'.indexOf('c', 9) == -1 && 'abc'.lastIndexOf('a', 9) == -1 && sign(quantity('-1')) == -1",
        "isSemver('v1.0', true) && !isSemver('1.0.0-01') && !isURL('https://a:b') && !isCIDR('10.0.0.0/08')",
        "[?self.?nope, ?self.?name, 'x',] == ['web', 'x'] && {?'a': self.?nope, 'b': 1,} == {'b': 1}",
        "has({'a': optional.none()}.a) && [1, 2].last() == optional.of(2) && [self.?nope].unwrapOpt() == []",
        r"string(b'\xed\x95\x9c') == '한' && size(b'한') == 3",
        "lists.range(4).transformList(at, n, at > 1, n * 2) == [4, 6] && 'web-web'.lastIndexOf('web', 3) == 0",
        "self.labels.transformMapEntry(key, value, {value: key}) == {'web': 'app', 'b': 'tier'}",
        "18446744073709551614u + 1u > 0u && string(timestamp(0) + duration('1500ms')) == '1970-01-01T00:00:01.5Z'",
        "!format.dns1123LabelPrefix().validate('web-').hasValue() && format.date().validate('2026-13-01').hasValue()",
        "url('https://example.com/my shop').getEscapedPath() == '/my%20shop'",
    ],
)
def test_an_expression_is_true(text: str) -> None:
    assert value(text) is True


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("self.nope", "no such key: nope"),
        ("self.items[2]", "index out of bounds: 2"),
        ("self.replicas / 0", "division by zero"),
        ("9223372036854775807 + 1", "integer overflow"),
        ("1u - 2u", "unsigned integer overflow"),
        ("9223372036854775808", "1:1: invalid int literal"),
        ("timestamp('9999-12-31T00:00:00Z') + duration('48h')", "timestamp overflow"),
        ("self.items < self.items", "no such overload"),
        ("{self.items: 1}", "unsupported key type"),
        ("[1, 1].transformMapEntry(at, n, {n: at})", "key 1 already exists"),
        ("lists.range(100000).distinct()", "cost limit exceeded"),
        pytest.param("[" * 3000 + "]" * 3000, "recursion limit exceeded", id="nested"),
        ("self.name + 1", "no such overload"),
        ("self.name > 1", "no such overload"),
        ("'a'.matches('(')", "error parsing regexp: missing ): ("),
        ("self.name +", "Syntax error"),
        ("int(self.name)", "type conversion error from 'string' to 'int'"),
        ("double(' 1')", "type conversion error from 'string' to 'double'"),
        ("timestamp('soon')", "type conversion error from 'string' to 'google.protobuf.Timestamp'"),
        ("ip('abx')", 'IP Address "abx" parse error during conversion from string: ParseAddr("abx"): unable to parse'),
        ("ip('1.2.3')", "IPv4 address too short"),
        ("cidr('10.0.0.0')", "no '/'"),
        ("self.none.a", "no such key: a"),
        ("'%d'.format([self.name])", "decimal clause can only be used on integers, was given string"),
    ],
)
def test_an_error_has_the_words_of_kubernetes(text: str, message: str) -> None:
    with pytest.raises(CelError, match=message.replace("(", r"\(").replace(")", r"\)")):
        value(text)


def test_an_expression_that_takes_too_long_is_stopped() -> None:
    names = {"self": list(range(1000))}
    with pytest.raises(CelError, match="cost limit exceeded"):
        program("self.all(a, self.all(b, self.all(c, a + b + c >= 0)))").evaluate(names)
    doubled = "cel.bind(a, x + x, " * 40 + "true" + ")" * 40
    with pytest.raises(CelError, match="cost limit exceeded"):
        program(doubled.replace("x + x", "'ab' + 'ab'", 1).replace("x + x", "a + a")).evaluate({})


ITEM = {"type": "object", "properties": {"a": {"type": "integer"}}}
SCHEMA = {
    "type": "object",
    "properties": {
        "replicas": {"type": "integer"}, "items": {"type": "array", "items": ITEM}, "name": {"type": "string"},
        "size": {"x-kubernetes-int-or-string": True}, "x-y": {"type": "string"},
    },
}
SELF_TYPE = of_schema(SCHEMA, "selfType", root=True)
assert SELF_TYPE is not None


@pytest.mark.parametrize(
    "text",
    [
        "self.replicas > 1 && self.replicas > 1.5",
        "self.items.all(x, has(x.a)) || self.metadata.name == self.x__dash__y",
        "self.size == 1 || self.size == '50%'",
        "self.items.map(x, x.a > 1, x.a).sum() < self.items.size() * 2",
        "self.?name.orValue('x') == 'y' && !self.?items.hasValue()",
        "true || false ? true : self.replicas > 1",
        "'%s: %d'.format([self.name, self.replicas]) in [?self.?name, 'a']",
        "self.?name.optMap(x, x.size()).orValue(0) > 0",
        "type(self.replicas) == int && quantity('1Gi').isGreaterThan(quantity('1'))",
        "self.name in ['a', 'b'] && sign(quantity('1')) == [2, 1].min()",
        "1 in [?optional.none(), 1]",
    ],
)
def test_an_expression_fits_the_schema(text: str) -> None:
    found = check(text, {"self": SELF_TYPE})
    assert (found.problem, str(found.type)) == ("", "bool")


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("self.replica > 1", "1:5: undefined field 'replica'\n | self.replica > 1\n | ....^"),
        ("self.items.all(x, x.b > 1)", "1:20: undefined field 'b'"),
        ("self.metadata.labels.size() > 1", "1:14: undefined field 'labels'"),
        ("other.replicas > 1", "1:1: undeclared reference to 'other' (in container '')"),
        ("self.replicas.grow()", "1:19: undeclared reference to 'grow' (in container '')"),
        ("self.replicas > '1'", "1:15: found no matching overload for '_>_' applied to '(int, string)'"),
        ("self.name.startsWith(1)", "1:21: found no matching overload for 'startsWith' applied to 'string.(int)'"),
        ("self.replicas.first", "1:14: type 'int' does not support field selection"),
        ("[1, 'a'].size() > 1", "1:5: expected type 'int' but found 'string'"),
        ("self.replicas.all(x, x)", "1:18: expression of type 'int' cannot be range of a comprehension"),
        ("self.?name == 1 && self.nope", "1:24: undefined field 'nope'"),
        ("true && self.name", "1:6: found no matching overload for '_&&_' applied to '(bool, string)'"),
        ("self.name.matches('(')", "1:19: invalid matches argument"),
        ("duration('1 day') > duration('1s')", "1:10: invalid duration argument"),
        ("[?self.name] == []", "1:3: expected type 'optional_type(string)' but found 'string'"),
        ("math.abs(1) == 1", "1:1: undeclared reference to 'math'"),
        ("base64.encode(b'a') == ''", "1:1: undeclared reference to 'base64'"),
        ("cel.bind(a, true, a)", "1:1: undeclared reference to 'cel'"),
        ("jsonpatch.escapeKey('a') == ''", "1:1: undeclared reference to 'jsonpatch'"),
        ("'ab'.reverse() == ''", "1:13: found no matching overload for 'reverse'"),
        ("self.items.isSorted()", "1:20: found no matching overload for 'isSorted'"),
        ("1 in [1, self.size]", "1:10: expected type 'int' but found 'dyn'"),
        ("this does not", "1:6: Syntax error: mismatched input 'does' expecting <EOF>"),
    ],
)
def test_errors_show_without_an_object(text: str, problem: str) -> None:
    assert f"ERROR: <input>:{problem}" in check(text, {"self": SELF_TYPE}).problem


def test_some_functions_belong_to_one_kind_of_expression() -> None:
    assert not check("cel.bind(a, true, a)", {"device": DYN}).problem
    asked = "authorizer.group('').resource('pods').fieldSelector('a=b').labelSelector('c').check('list').allowed()"
    assert not check(asked, admission.NAMES).problem


@pytest.mark.parametrize(("length", "items"), [(16, 909_090), (63, 333_333), (253, 94_339), (1024, 24_154)])
def test_costs_are_those_of_a_real_server(length: int, items: int) -> None:
    """The longest list that Kubernetes 1.36 accepts for a rule with texts of this length."""
    for count, fits in ((items, True), (items + 1, False)):
        schema = {"type": "array", "maxItems": count, "items": {"type": "string", "maxLength": length}}
        kind = of_schema(schema)
        assert kind is not None
        assert (check("self.all(x, x.contains('gpu'))", {"self": kind}).cost <= 10_000_000) is fits


VALUES = st.sampled_from([
    "true", "null", "0", "-1", "2u", "1e308", "0.0 / 0.0", "''", "'1s'", "b'a'", "[]", "[1, 'a']", "[[2.5]]", "{}",
    "{1: 'a', 'b': 2}", "self", "self.name", "x", "int", "self.?nope", "duration('1s')", "timestamp(0)", "ip('::1')",
    "quantity('1')", "semver('1.0.0')", "url('/a')", "cidr('10.0.0.0/8')", "format.uuid()",
])
NAMES = [name for name in signatures() if name[0].isalpha()]
FORMS = st.sampled_from([
    *(f"({{}}) {sign} ({{}})" for sign in ("+", "-", "/", "%", "<", "==", "in", "&&")),
    *(f"({{}}).{name}(x, {{}})" for name in ("all", "map", "sortBy", "optMap", "optFlatMap", "transformMap")),
    *(f"{name}({given})" for name in NAMES for given in ("{}", "{}, {}")),
    *(f"({{}}).{name}({given})" for name in NAMES if "." not in name for given in ("", "{}")),
    "-({})", "({})[{}]", "({})[?{}]", "({}).?a", "has(({}).a)", "[?{}]", "{{{}: {}}}", "({}) ? 1 : {}",
])


@st.composite
def expressions(draw: st.DrawFn, depth: int = 2) -> str:
    parts = (draw(expressions(depth - 1) if depth > 1 and draw(st.booleans()) else VALUES) for _ in range(2))
    return draw(FORMS).format(*parts)


@pytest.mark.integration
@settings(max_examples=500, derandomize=True, deadline=None)
@given(expressions())
def test_any_expression_has_a_value_or_an_error_of_cel(text: str) -> None:
    assert "Syntax error" not in check(text, {"self": SELF_TYPE}).problem
    with suppress(CelError):
        value(text)


def test_threads_that_parse_at_once_build_one_parser(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delitem(sys.modules, "orrery.machinery.cel.grammar", raising=False)
    monkeypatch.setattr(lark, "Lark", built := Mock(wraps=lark.Lark))
    with ThreadPoolExecutor(3) as threads:
        trees = list(threads.map(parse, ["1 + 2"] * 3))
    assert trees[0] == trees[1] == trees[2] and built.call_count == 1
