"""Compares a packet with the rules of nftables, as ``nft list ruleset`` prints them."""

from __future__ import annotations

import re
from typing import NamedTuple

from orrery.node.proxy.nft import endpoint_suffix
from orrery.node.proxy.rules import is_in
from orrery.node.proxy.walk import BEFORE_NAT, NEW, PacketWalk

_BLOCK = re.compile(r"^\t(chain|set|map) (\S+) \{\n(.*?)^\t\}", re.MULTILINE | re.DOTALL)
_ELEMENTS = re.compile(r"elements = \{ (.*) \}", re.DOTALL)
_COMMENT = re.compile(r' comment "[^"]*"')
_FIELD = r"(?:ip6? [sd]addr|meta l4proto|th dport)"
_STATEMENT = re.compile(
    r"(?P<word>ct state new|ct status dnat|fib saddr type local|meta mark & \S+ != \S+)"
    r"|meta mark set meta mark (?P<mark>[|^]) \S+"
    rf"|(?P<key>{_FIELD}(?: \. {_FIELD})*) (?P<how>vmap |!= )?(?P<value>\{{.*?\}}|\S+)"
    r"|(?P<action>jump|goto|drop|reject|dnat|masquerade|update|numgen) ?(?P<rest>.*)"
)
_ACCEPT, _RETURN = "accept", "return"


class Ruleset(NamedTuple):
    """The rules of each chain, and the elements of each set and map by their keys."""

    chains: dict[str, list[str]]
    elements: dict[str, dict[str, str]]


def read(text: str) -> Ruleset:
    found = Ruleset({}, {})
    for kind, name, body in _BLOCK.findall(text):
        if kind == "chain":
            lines = (line.strip() for line in body.splitlines())
            found.chains[name] = [line for line in lines if not line.startswith(("type ", "comment "))]
        else:
            elements = (each.strip() for listed in _ELEMENTS.findall(body) for each in listed.split(","))
            found.elements[name] = {_COMMENT.sub("", each).partition(" : ")[0]: each for each in elements}
    return found


class NftWalker:
    """A rule at a hook is listed with its chain, and a rule that looks into a map with the element that it found."""

    def __init__(self, walk: PacketWalk, ruleset: Ruleset) -> None:
        self._walk = walk
        self._ruleset = ruleset

    def apply(self, stage: str, hook: str) -> None:
        name = f"filter-{hook.lower()}-pre-dnat" if stage == BEFORE_NAT else f"{stage}-{hook.lower()}"
        self._chain(name, at_hook=True)

    def _chain(self, name: str, *, at_hook: bool = False) -> str:
        """``accept`` if a rule has decided, otherwise ``return``."""
        walk = self._walk
        for rule in self._ruleset.chains[name]:
            walk.steps += 1
            statements = [*_STATEMENT.finditer(_COMMENT.sub("", rule))]
            if all(self._holds(each) for each in statements):
                walk.matched.append(f"chain {name} {{ {rule} }}" if at_hook else rule)
                for each in statements:
                    if verdict := self._run(each):
                        return verdict
        return _RETURN

    def _key(self, statement: re.Match[str]) -> str:
        walk = self._walk
        fields = {"ip saddr": walk.source, "ip daddr": walk.to.ip, "meta l4proto": walk.to.protocol.lower(),
                  "th dport": str(walk.to.port)}
        return " . ".join(fields[field] for field in statement["key"].replace("ip6 ", "ip ").split(" . "))

    def _holds(self, statement: re.Match[str]) -> bool:
        walk, word, value = self._walk, statement["word"], statement["value"]
        if word:
            facts = {"ct state": walk.state == NEW, "ct status": walk.translated, "fib saddr": walk.from_node,
                     "meta mark": walk.marked}
            return facts[" ".join(word.split()[:2])]
        if not value:
            return True
        if value.startswith("@affinity-"):
            return walk.kept and self._is_chosen(value)
        key = self._key(statement)
        if value.startswith("@"):
            return key in self._ruleset.elements[value[1:]]
        if statement["key"] == "meta l4proto":
            return key == value
        return any(is_in(key, block) for block in value.strip("{ }").split(", ")) != (statement["how"] == "!= ")

    def _is_chosen(self, name: str) -> bool:
        """Whether a chain or set belongs to the endpoint that the kernel has chosen."""
        jump = self._walk.jump
        return jump is not None and name.endswith(endpoint_suffix(jump))

    def _run(self, statement: re.Match[str]) -> str:
        """The verdict; "" to go on."""
        walk = self._walk
        if statement["mark"]:
            walk.marked = statement["mark"] == "|" or not walk.marked
        elif statement["how"] == "vmap ":
            element = self._ruleset.elements[statement["value"][1:]][self._key(statement)]
            walk.matched.append(element)
            action, _, rest = element.rpartition(" : ")[2].partition(" ")
            return self._act(action, rest)
        return self._act(statement["action"], statement["rest"])

    def _act(self, action: str | None, rest: str) -> str:
        walk = self._walk
        match action:
            case "jump":
                return _ACCEPT if self._chain(rest) == _ACCEPT else ""
            case "goto":
                return self._chain(rest)
            case "numgen":
                return self._chain(next(name for name in re.findall(r"goto ([^ ,]+)", rest) if self._is_chosen(name)))
            case "dnat" if walk.jump is not None:
                walk.translate(walk.jump.endpoint.ip, walk.jump.endpoint.port)
            case "masquerade":
                walk.masqueraded = True
            case "drop" | "reject":
                walk.refusal = action.upper()
            case _:
                return ""
        return _ACCEPT
