"""Stands in for other releases of Orrery: a later one that generates other names, and the files of an earlier one."""

from orrery.apiserver.verbs import writing
from orrery.kernel import Network
from orrery.kernel.inbox import REFERS_TO
from orrery.scheduler import component


def add_a_random_draw(monkeypatch):
    """To each creation in the API server: names, UIDs, ClusterIPs and node ports change."""
    identified = writing._identified

    def with_a_draw(registry, exchange, obj, prefix):
        exchange.process.random.bits(32)
        return identified(registry, exchange, obj, prefix)

    monkeypatch.setattr(writing, "_identified", with_a_draw)


def without_references(document):
    """A run or a handed attempt, as 94ab0748 saved it."""
    inputs = tuple(
        each.model_copy(update={"payload": {key: value for key, value in each.payload.items() if key != REFERS_TO}})
        for each in document.inputs
    )
    return document.model_copy(update={"inputs": inputs, **({"met": None} if hasattr(document, "met") else {})})


def shift_the_timing(monkeypatch):
    """Lets every message take longer, and the scheduler settle its ties differently."""
    latency_ns = Network.latency_ns
    monkeypatch.setattr(Network, "latency_ns", lambda self, link: latency_ns(self, link) + 300_000)
    monkeypatch.setattr(component, "TIE_BREAK", "another-tie-break")
