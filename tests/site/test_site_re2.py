"""The `re2` of a static site gives the same results as the real one, or says that it cannot."""

import sys

import pytest
import re2
from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.images.addons.ingress.routing import build_routes
from orrery.machinery.cel.functions import constant_problem
from orrery.machinery.custom import checks
from orrery.machinery.expressions import regex
from orrery.site.browser.replacements import re2 as ours

NEEDS_SERVE = "this pattern needs `orrery serve`"
ATOMS = r"""a a a b b A k é É 한 - . ^ $ \A \z \b \B \d \D \s \S \w \W \n \. \x41 \x{e9} \141 \Qa.\E [ab] [^a] [Aa] []a]
    [a-] [^\W\d] [é-한] [[:alpha:]] [[:^upper:]b] \pL \PL \p{Lu} \p{^Ll} [\pN\p{Hangul}] \p{Greek} \p{Any} (?i) (?-i)
    (?m) (?s) (?U) (?:) () {,2} [^\s\S]""".split()  # noqa: SIM905
REPEATS = ["*", "+", "?", "*?", "+?", "??", "{2}", "{0}", "{0,2}", "{1,2}?", "{2,}", "{1}"]
OPENINGS = ["(", "(", "(?:", "(?:", "(?i:", "(?P<n>", "(?<n>", "(?sm-i:"]
FRAGMENTS = [*r"\\\((()))[[]]{}|*+?^-:,<>=!0178adipxzEPQULé", "(?", "(?P<", "[:", ":]", r"\x{", r"\p{", "{1001}"]
LETTERS = "aaaabbbAAkK1_ .-\n\véÉ한σς"


def pattern_from(random, depth=3):
    def piece():
        is_group = depth and random.random() < 0.3
        part = f"{random.choice(OPENINGS)}{pattern_from(random, depth - 1)})" if is_group else random.choice(atoms)
        return part + random.choice(REPEATS) * (random.random() < 0.4)

    atoms = random.choice([ATOMS, ATOMS[:6]])
    return "|".join("".join(piece() for _ in range(random.randrange(4))) for _ in range(random.choice([1, 1, 2, 3])))


def results(module, pattern, texts):
    options = module.Options()
    options.log_errors = False
    try:
        compiled = module.compile(pattern, options)
    except regex.UnsupportedPattern:
        raise
    except module.error as error:
        yield error.args[0] if module is ours else error.args[0].decode()
        return
    yield from (compiled.search(text) is not None for text in texts)
    yield compiled.groups, dict(compiled.groupindex)
    yield from ([(match.group(), match.groups()) for match in compiled.finditer(text)] for text in texts)


def compare(pattern, texts):
    for got, expected in zip(results(ours, pattern, texts), results(re2, pattern, texts), strict=True):
        assert got == expected, (pattern, texts)


def compare_unless_refused(pattern, random):
    texts = ["".join(random.choices(letters, k=random.randrange(8))) for letters in ("aab", "abA", LETTERS, LETTERS)]
    try:
        compare(pattern, texts)
    except regex.UnsupportedPattern:
        return False
    return True


@settings(max_examples=10)
@given(st.randoms(use_true_random=True))
def test_patterns_match_the_same(random):
    assert sum(compare_unless_refused(pattern_from(random), random) for _ in range(15))


@settings(max_examples=10)
@given(st.randoms(use_true_random=True))
def test_mistakes_have_the_same_messages(random):
    patterns = ["".join(random.choices(FRAGMENTS, k=random.randrange(1, 7))) for _ in range(80)]
    assert sum(compare_unless_refused(pattern, random) for pattern in patterns) > 70


@pytest.mark.parametrize("pattern", [
    r"^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$", r"(?i)^/api(/|$)(.*)", r"^[\pL\pN]{1,253}$", r"^(\d+|\*)(/\d+)?$", "",
    "(?=a)", "(?<!a)b", r"(a)\1", "a++", "a{2,1}", "(a{2}){501}", r"a\Z", "[z-a]", "(?P<a-b>c)", r"\x{110000}",
    *(f"[[:{name}:]]" for name in ours._POSIX), r"\b", r"\s", r"\w", r"(?i)\x{212a}",
])
def test_usual_patterns_and_mistakes_are_not_refused(pattern):
    compare(pattern, ["", "web-1", "/API/사용자", "/api", "*/5", "web\n", "".join(map(chr, range(128)))])


@pytest.mark.parametrize("script", ours._SCRIPTS)
def test_scripts_end_at_the_same_characters(script):
    ends = [int(code, 16) for code in ours._SCRIPTS[script].replace("-", " ").split()]
    codes = sorted({end + step for end in ends for step in (-1, 0, 1)} - {-1, 0x110000, 0x212A})
    compare(rf"\p{{{script}}}", ["".join(map(chr, codes))])


def test_a_pattern_that_makes_python_backtrack_is_matched():
    assert ours.compile("(a|aa)+$").search("a" * 2000 + "b") is None


@pytest.mark.parametrize(("pattern", "text"), [
    (r"\C", ""), (r"\p{Thai}", ""), (r"\pL{1000}", ""), ("a{1,1000}" * 3, ""), ("(" * 2000 + ")" * 2000, ""),
    ("a" + "*(?i)" * 1000, ""), (r"\B", "aé"), (r"\pL", "\U0001f600"), ("(a*)*", "a"), ("a", "\ud800"),
    ("(a?){30}b", "a" * 1000),
], ids=range(11))
def test_what_could_differ_is_refused(pattern, text, monkeypatch):
    monkeypatch.setattr("orrery.machinery.expressions.automaton.MAX_STEPS", 1000)
    with pytest.raises(ours.error, match=NEEDS_SERVE):
        ours.compile(pattern).search(text).group()


@pytest.fixture
def _in_a_browser(monkeypatch):
    monkeypatch.setitem(sys.modules, "re2", ours)
    regex.compiled.cache_clear()
    yield
    regex.compiled.cache_clear()


@pytest.mark.usefixtures("_in_a_browser")
def test_users_of_patterns_pass_a_refusal_on():
    assert constant_problem("matches", "(") == "invalid matches argument"
    assert NEEDS_SERVE in constant_problem("matches", r"\C")
    assert NEEDS_SERVE in str([*checks._text("é", {"pattern": r"\B"}, "spec.name")])
    path = {"path": r"/\C", "backend": {"service": {"name": "web", "port": {"number": 80}}}}
    metadata = {"name": "a", "namespace": "b", "annotations": {"nginx.ingress.kubernetes.io/use-regex": "true"}}
    routes = build_routes([{"metadata": metadata, "spec": {"rules": [{"http": {"paths": [path]}}]}}])
    with pytest.raises(regex.UnsupportedPattern):
        routes.find("", "/a")
