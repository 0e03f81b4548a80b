"""A chain as ``iptables -L`` prints it."""

from __future__ import annotations

import re

from orrery.machinery.ip_families import IPV4, without_full_mask
from orrery.node.proxy.iptables import is_built_in
from orrery.node.proxy.walk_iptables import options_of

_HEAD = "target     prot opt source               destination         "
_COMMENT = re.compile(r'-m comment --comment "([^"]*)"')
_PORT_NAMES = {"53": "domain", "80": "http", "443": "https"}
_WORDING = tuple((re.compile(option), words) for option, words in (
    (r"^-A \S+|(! )?-[sd] [\da-f:./]+|-p \w+", ""),
    (r"-m (tcp|udp|sctp) --dport ", r"\1 dpt:"),
    (r"-m (tcp|udp|sctp)\b", r"\1"),
    (r"-m conntrack (! )?--", r"\1"),
    (r"-m mark (! )?--mark", r"mark match \1"),
    (r"-m addrtype (! )?--(\S+) ", lambda found: f"ADDRTYPE match {found[2]} {'!' if found[1] else ''}"),
    (r"-m statistic --mode random --", "statistic mode random "),
    (r"-m recent --rcheck --seconds (\d+) --reap", r"recent: CHECK seconds: \1 reap"),
    (r"-m recent --set", "recent: SET"),
    (r"--name (\S+) --mask (\S+) --rsource", r"name: \1 side: source mask: \2"),
    (r"-m physdev", "PHYSDEV match"),
    (r"-m (set|nfacct) --", ""),
    (r"-m ipvs --vproto (\S+) --vaddr (\S+) --vport", r"vproto \1 vaddr \2 vport"),
    (r"-j MARK --set-xmark (\S+)/(\S+)", lambda found: f"MARK {'xor' if found[2] == '0x0' else 'or'} {found[1]}"),
    (r"-j DNAT --to-destination ", "to:"),
    (r"-j REDIRECT --to-ports", "redir ports"),
    (r"-j \S+( --)?", ""),
))


def listing(chains: dict[str, list[str]], chain: str, *, numeric: bool, numbered: bool, family: str = IPV4) -> str:
    """``chains``: those of its table."""
    everywhere = "anywhere" if not numeric else "0.0.0.0/0" if family == IPV4 else "::/0"
    references = sum(rule.endswith(f" -j {chain}") for rules in chains.values() for rule in rules)
    lines = [f"Chain {chain} ({'policy ACCEPT' if is_built_in(chain) else f'{references} references'})",
             "num  " * numbered + _HEAD]
    lines += (f"{at:<5}" * numbered + _row(rule, numeric, everywhere)
              for at, rule in enumerate(chains[chain], start=1))
    return "".join(f"{line}\n" for line in lines)


def _row(rule: str, numeric: bool, everywhere: str) -> str:
    options, rest = options_of(rule), _COMMENT.sub("COMMENT", rule)
    for option, words in _WORDING:
        rest = option.sub(words, rest)
    if not numeric:
        rest = re.sub(r"(?<=dpt:)\d+", lambda port: _PORT_NAMES.get(port[0], port[0]), rest)
    rest = " ".join(rest.split()).replace("nfacct-name ", "nfacct-name  ")
    rest = rest.replace("COMMENT", f"/* {''.join(_COMMENT.findall(rule))} */".replace("\\", ""))
    ends = (options.get(name, (everywhere, False)) for name in ("-s", "-d"))
    source, destination = (f"{'!' if negated else ' '}{without_full_mask(block):<19} " for block, negated in ends)
    target, protocol = options.get("-j", ("",))[0], options.get("-p", ("all",))[0]
    return f"{target:<9}  {protocol:<4} -- {source}{destination}{' ' if rest else ''}{rest}"
