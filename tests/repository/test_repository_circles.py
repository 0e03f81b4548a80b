"""Modules that import each other, directly or through others, can only be understood together."""

import grimp
import pytest

pytestmark = pytest.mark.integration

MOST = 3
# Hosts, processes, tasks, the network and the trace all need the kernel's clock, and the kernel owns them. They are the
# simulator's most frequently executed code, so they use each other's fields directly, without an interface in between.
KERNEL = "orrery.kernel."


def circles(imports: dict[str, set[str]]) -> list[list[str]]:
    """The groups of more than MOST modules in which each leads to all others (Kosaraju's algorithm)."""
    seen: set[str] = set()

    def walk(module: str, edges: dict[str, set[str]]) -> list[str]:
        seen.add(module)
        return [*(each for other in sorted(edges[module]) if other not in seen for each in walk(other, edges)), module]

    order = [each for module in sorted(imports) if module not in seen for each in walk(module, imports)]
    importers: dict[str, set[str]] = {module: set() for module in imports}
    for module, imported in imports.items():
        for other in imported:
            importers[other].add(module)
    seen.clear()
    groups = [sorted(walk(module, importers)) for module in reversed(order) if module not in seen]
    return [group for group in groups if len(group) > MOST]


def test_a_circle_of_four_is_found_and_one_of_three_is_allowed() -> None:
    four = {"a": {"b"}, "b": {"c"}, "c": {"d", "e"}, "d": {"a"}, "e": set()}
    assert circles(four) == [["a", "b", "c", "d"]]
    assert circles(four | {"c": {"a", "d"}, "d": set()}) == []


def test_no_import_circle_has_more_than_three_files() -> None:
    """Imports that are only for types, and those inside functions, count too."""
    graph = grimp.build_graph("orrery", cache_dir=None)
    found = circles({module: graph.find_modules_directly_imported_by(module) for module in graph.modules})
    outside = [group for group in found if not all(module.startswith(KERNEL) for module in group)]
    assert not outside, "\n".join(f"{len(group)}: {' '.join(group).replace('orrery.', '')}" for group in outside)
