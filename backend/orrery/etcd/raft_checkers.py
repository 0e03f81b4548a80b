"""Checks Raft's five safety properties (figure 3 of the paper) from the outside.

The checkers are told what can be observed (who leads, what a log holds, what was applied) and share no code with the
implementation. Tests use them, and so does the page. Each observation returns the violations that it proves; they are
also collected in `violations`.

    ElectionSafety        at most one leader can be elected in a given term (5.2)
    LeaderAppendOnly      a leader never overwrites or deletes entries in its log (5.3)
    LogMatching           if two logs contain an entry with the same index and term, then the logs are identical in all
                          entries up through the given index (5.3)
    LeaderCompleteness    if a log entry is committed in a given term, then that entry will be present in the logs of
                          the leaders for all higher-numbered terms (5.4). Only *higher* terms count: a candidate of an
                          older term may still win late without the entry, which does no harm
    StateMachineSafety    if a server has applied a log entry at a given index to its state machine, no other server
                          will ever apply a different log entry for the same index (5.4.3)

`checks` counts the checks: elections, appends of leaders, entries and their predecessors, committed entries looked up
in the logs of new leaders, applied entries.

LogMatching is checked by induction: an (index, term) must always identify the same entry with the same previous term.
Memory is bounded: the newest `keep` indexes are remembered.
"""

from __future__ import annotations

import builtins
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from orrery.kernel import LocalizedText, localized
from orrery.kernel.bounded import BoundedDict

ELECTION_SAFETY = "ElectionSafety"
LEADER_APPEND_ONLY = "LeaderAppendOnly"
LOG_MATCHING = "LogMatching"
LEADER_COMPLETENESS = "LeaderCompleteness"
STATE_MACHINE_SAFETY = "StateMachineSafety"
PROPERTIES = (ELECTION_SAFETY, LEADER_APPEND_ONLY, LOG_MATCHING, LEADER_COMPLETENESS, STATE_MACHINE_SAFETY)

# How a property was broken, by the kind of violation.
_SENTENCES = {
    "two-leaders": localized("{other} and {member} were both elected in term {term}"),
    "leader-cut": localized("{member}, the leader in term {term}, truncated its log at {index}"),
    "leader-overwrote": localized("{member}, the leader in term {term}, overwrote entry {index}"),
    "logs-part": localized(
        "the logs disagree at index {index}: {entry} on {member} follows an entry from term {before}. Another member "
        "has {known} with the same index and term, but it follows an entry from term {known_before}",
    ),
    "entry-lacking": localized(
        "{entry} was committed at index {index} by term {commit_term}, but is missing on {member}, the leader in term "
        "{term}",
    ),
    "entry-replaced": localized(
        "{entry} was committed at index {index} by term {commit_term}, but the leader in term {term} ({member}) has "
        "{mine} there",
    ),
    "applied-otherwise": localized(
        "{member} applied {entry} at index {index}, but {known} had already been applied at that index",
    ),
}


@dataclass(slots=True)
class Violation:
    """A broken property. `kind` says how it was broken, and `facts` by whom and where."""

    property: str
    kind: str
    facts: Mapping[str, object]

    @builtins.property
    def text(self) -> LocalizedText:
        return _SENTENCES[self.kind].filled({name: str(fact) for name, fact in self.facts.items()})


# An observed entry: index, term, and a content that is equal for equal entries.
SeenEntry = tuple[int, int, object]


@dataclass(slots=True)
class _SeenMember:
    role: str = "follower"
    term: int = 0
    first_index: int = 1
    log: dict[int, SeenEntry] = field(default_factory=dict)

    @property
    def last_index(self) -> int:
        return self.first_index + len(self.log) - 1


class RaftCheckers:
    """All five checks, for one group."""

    def __init__(self, *, keep: int = 20_000) -> None:
        self.violations: list[Violation] = []
        self.checks = dict.fromkeys(PROPERTIES, 0)
        self._members: defaultdict[str, _SeenMember] = defaultdict(_SeenMember)
        self._leaders: dict[int, str] = {}  # term -> leader
        # (index, term) -> content, term before it
        self._entries = BoundedDict[tuple[int, int], tuple[object, int]](2 * keep)
        # what was applied, and a term that is not older than the one in which it was committed
        self._committed = BoundedDict[int, tuple[SeenEntry, int]](keep)

    # -------------------------------------------------------------------------------------------- observations

    def saw_role(self, member: str, role: str, term: int) -> list[Violation]:
        """`member` became "leader", "follower", "candidate" or "pre-candidate" of `term`."""
        seen = self._members[member]
        elected = role == "leader" and (seen.role, seen.term) != ("leader", term)
        seen.role, seen.term = role, term
        found: list[Violation] = []
        if elected:
            self.checks[ELECTION_SAFETY] += 1
            found += self._check_election(member, term)
            found += self._check_completeness(member, seen)
        return self._found(found)

    def saw_log(self, member: str, entries: Iterable[SeenEntry], *, truncate_from: int = 0) -> list[Violation]:
        """`member` truncated its log at `truncate_from` (0: it did not), then appended `entries`."""
        seen = self._members[member]
        found: list[Violation] = []
        if seen.role == "leader":
            self.checks[LEADER_APPEND_ONLY] += 1
        if truncate_from and truncate_from <= seen.last_index:
            if seen.role == "leader":
                facts = {"member": member, "term": seen.term, "index": truncate_from}
                found.append(Violation(LEADER_APPEND_ONLY, "leader-cut", facts))
            for index in range(truncate_from, seen.last_index + 1):
                seen.log.pop(index, None)
        found += self._saw_entries(member, seen, entries)
        return self._found(found)

    def saw_snapshot(self, member: str, index: int) -> list[Violation]:
        """`member` replaced its log by a snapshot that ends at `index`."""
        seen = self._members[member]
        seen.log.clear()
        seen.first_index = index + 1
        return []

    def saw_compaction(self, member: str, first_index: int) -> list[Violation]:
        """`member`'s log now starts at `first_index`."""
        seen = self._members[member]
        for index in range(seen.first_index, first_index):
            seen.log.pop(index, None)
        seen.first_index = max(seen.first_index, first_index)
        return []

    def saw_restart(self, member: str, entries: Iterable[SeenEntry], *, first_index: int = 1) -> list[Violation]:
        """`member` restarted with the log on its disk."""
        self._members[member] = seen = _SeenMember(first_index=first_index)
        return self._found(self._saw_entries(member, seen, entries))

    def saw_applied(self, member: str, entry: SeenEntry) -> list[Violation]:
        """`member` applied `entry` to its state machine."""
        seen = self._members[member]
        self.checks[STATE_MACHINE_SAFETY] += 1
        index = entry[0]
        known, _ = self._committed.setdefault(index, (entry, seen.term))
        if known == entry:
            return []
        facts = {"member": member, "entry": _show(entry), "index": index, "known": _show(known)}
        return self._found([Violation(STATE_MACHINE_SAFETY, "applied-otherwise", facts)])

    def log_of(self, member: str) -> tuple[SeenEntry, ...]:
        """The observed log of `member`."""
        return tuple(self._members[member].log.values())

    def entry_of(self, member: str, index: int) -> SeenEntry | None:
        return self._members[member].log.get(index)

    # -------------------------------------------------------------------------------------------- judgements

    def _check_election(self, member: str, term: int) -> list[Violation]:
        other = self._leaders.setdefault(term, member)
        if other == member:
            return []
        return [Violation(ELECTION_SAFETY, "two-leaders", {"other": other, "member": member, "term": term})]

    def _check_completeness(self, member: str, seen: _SeenMember) -> list[Violation]:
        for index, (known, commit_term) in self._committed.items():
            if commit_term >= seen.term or index < seen.first_index:
                continue
            self.checks[LEADER_COMPLETENESS] += 1
            mine = seen.log.get(index)
            if mine != known:
                facts = {
                    "entry": _show(known), "index": index, "commit_term": commit_term, "member": member,
                    "term": seen.term, "mine": _show(mine) if mine is not None else "",
                }
                kind = "entry-lacking" if mine is None else "entry-replaced"
                return [Violation(LEADER_COMPLETENESS, kind, facts)]
        return []

    def _saw_entries(self, member: str, seen: _SeenMember, entries: Iterable[SeenEntry]) -> list[Violation]:
        found: list[Violation] = []
        log = seen.log
        for entry in entries:
            index, term, content = entry
            mine = log.get(index)
            if mine is not None and seen.role == "leader" and mine != entry:
                facts = {"member": member, "term": seen.term, "index": index}
                found.append(Violation(LEADER_APPEND_ONLY, "leader-overwrote", facts))
            if not log:
                seen.first_index = index
            before = log.get(index - 1)
            log[index] = entry
            if before is None and index > 1:
                continue  # its predecessor was compacted: nothing to compare
            self.checks[LOG_MATCHING] += 1
            fact = (content, before[1] if before else 0)
            known = self._entries.setdefault((index, term), fact)
            if known != fact:
                shown = {
                    "member": member, "entry": _show(entry), "index": index, "before": fact[1],
                    "known": repr(known[0]), "known_before": known[1],
                }
                found.append(Violation(LOG_MATCHING, "logs-part", shown))
        return found

    def _found(self, found: list[Violation]) -> list[Violation]:
        self.violations += found
        return found


def _show(entry: SeenEntry) -> str:
    _, term, content = entry
    return f"{content!r} of term {term}"
