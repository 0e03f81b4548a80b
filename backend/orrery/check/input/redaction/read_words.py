"""Finds the words that the rules and the simulation look for in variables, command lines and files."""

import re
from collections.abc import Collection, Iterable, Iterator

from orrery.check.defects.permissions import ELECTS, LOCK
from orrery.check.defects.references import FORWARDS
from orrery.check.fields.container_rules import COPIES, HEAP_PERCENT, JVM, MEMORY_SETTINGS
from orrery.check.fields.lifecycle_rules import WAITS
from orrery.check.fields.network_rules import LOOPBACK_SETTING
from orrery.check.fields.workload_rules import NEEDS_PEERS
from orrery.check.input.redaction.words import WORD
from orrery.check.input.stores import NO_MEMBER
from orrery.check.judged_layout import CONTROLLER
from orrery.run.facts.traffic.named_services import MOST_TEXT, SETTING, NamedAddress, addresses_in, services_at
from orrery.userland.resolver import is_loopback

_SERVICE_VARIABLE = re.compile(r"(?<=[$({])[A-Z0-9_]{1,63}_SERVICE_(?:HOST|PORT)\b")
_IN_VARIABLES = (
    *(pattern for pattern, _ in MEMORY_SETTINGS), HEAP_PERCENT, COPIES, JVM, LOOPBACK_SETTING, ELECTS, LOCK,
    re.compile(r"PORT=\d{1,5}$"),
)
_IN_COMMANDS = (*_IN_VARIABLES, WAITS, CONTROLLER, NEEDS_PEERS, NO_MEMBER, re.compile(r"\bsleep +\d{1,9}[smh]?\b"))
_DIRECTIVE = re.compile(r"(?m)(?:^|[;{}])[ \t]*([a-z]{2,20}(?:_[a-z\d]{1,20}){1,6})(?=[ \t;][^\n]{0,300}(?<=[;{'\"]))")
_ADDRESS_SETTING = re.compile(rf"(?<![-\w])[-A-Za-z_]{{0,60}}{SETTING}(?=[\"']?[=: ])")
_MEMBER = re.compile(r"(?<![-\w])([a-z][-a-z0-9]{0,62})-\d{1,3}\.[a-z]|[)}]\.([a-z][-a-z0-9]{0,62})")
_PORT = re.compile(r"(?<![\w.])\d{2,5}(?!\w)")
# What a script looks for with grep, case or [[: only a plain word, since anything else may be a token.
_SEARCHED = re.compile(
    r"""(?:\bgrep(?: +-\w+)* +["']?[\^(]*|(?:\bin|;;)\s+\(?["'*]*|[=~] +["']?[*^]*|(?<=[^| ])\|\*?)"""
    r"([a-z]{3,12}|[A-Z]{3,12})(?![\w-])"
)
_SEARCHES = re.compile(r"\b(?:grep|case)\b|\[\[")
_LETTERS = re.compile(r"[-A-Za-z_]+")


class TextReader:
    """Reads texts as the rules do. `objects` are the names of the input's objects, `services` those of its Services,
    and `ports` the numbers in its port fields. The addresses in `texts` add further ports."""

    def __init__(
        self, objects: Collection[str], services: Collection[str], ports: Iterable[str], texts: Iterable[str]
    ) -> None:
        self._objects, self._services = objects, services
        self._ports = {*ports, *(str(each.port) for text in texts for each in self.cluster_addresses(text))}

    def cluster_addresses(self, text: str) -> list[NamedAddress]:
        """Returns the addresses in a text that certainly belong to a Service or to the Pod itself."""
        return [
            each for each in addresses_in(text) if "svc" in each.host.split(".")[2:] or is_loopback(each.host)
            or any(key.partition("/")[2] in self._services for key in services_at(each.host, ""))
        ]

    def in_file(self, text: str) -> Iterator[str]:
        """Yields the words that are read in any text: addresses in the cluster, and the input's ports."""
        text = text[:MOST_TEXT]
        if hosts := [each.host for each in self.cluster_addresses(text)]:
            yield from _words_in((*hosts, *_ADDRESS_SETTING.findall(text)))
        yield from _words_in(host for host, _ in FORWARDS.findall(text))
        yield from (name for found in _MEMBER.findall(text) for name in found if name in self._objects)
        yield from (port for port in _PORT.findall(text) if port in self._ports)
        yield from _SERVICE_VARIABLE.findall(text)

    def in_variable(self, name: str, value: str) -> Iterator[str]:
        """Yields the words that are read in a variable's value. There, db:5432 is an address even without a Service."""
        text = f"{name}={value}"[:MOST_TEXT]
        yield from self.in_file(text)
        yield from _words_in(each.host for each in addresses_in(text) if _may_be_in_cluster(each))
        yield from _matched_words(_IN_VARIABLES, text, len(name) + 1)

    def in_program(self, text: str) -> Iterator[str]:
        """Yields the words that are read in a command line, or in a file that a simulated program may use."""
        text = text[:MOST_TEXT]
        yield from self.in_file(text)
        yield from _words_in(each.host for each in addresses_in(text) if each.is_http or _may_be_in_cluster(each))
        yield from _matched_words(_IN_COMMANDS, text, 0)
        yield from _DIRECTIVE.findall(text)  # nginx refuses to start unless it knows them all


def searched_words(script: str) -> list[str]:
    """Returns the words that a script searches for."""
    return _SEARCHED.findall(script[:MOST_TEXT]) if _SEARCHES.search(script) else []


def _may_be_in_cluster(address: NamedAddress) -> bool:
    """Tells whether the rules would take an address for that of a Service which the input lacks."""
    return "." not in address.host and address.port >= 80 and address.host[0].isalpha()


def _words_in(texts: Iterable[str]) -> Iterator[str]:
    return (word for text in texts for word in WORD.findall(text))


def _matched_words(patterns: Iterable[re.Pattern[str]], text: str, begin: int) -> Iterator[str]:
    """Yields the words that a match beyond `begin` covers. A word that it covers only in part must consist of letters,
    because random text contains a short pattern by chance."""
    spans = [found.span() for pattern in patterns for found in pattern.finditer(text) if found.end() > begin]
    covered = {at for start, end in spans for at in range(start, end)}
    for word in WORD.finditer(text) if covered else ():
        inside = [at in covered for at in range(*word.span())]
        if all(inside) or (any(inside) and _LETTERS.fullmatch(word[0]) and _is_one_case(word[0])):
            yield word[0]


def _is_one_case(word: str) -> bool:
    return word.islower() or word.isupper()
