"""A small cluster with what the page would show about its Services."""

import yaml
from apart import booted
from terminal_client import Simulation, TerminalClient

from orrery.chaos.diagnosis.applications import small_shop
from orrery.cluster import parse

CLUSTER = "{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 3}"
LAG_NS = 1_100_000_000


class WatchedCluster(TerminalClient):
    def __init__(self, shop=False, visitors=False, *, simulation=None):
        super().__init__(simulation or Simulation(7, parse(CLUSTER)))
        _ = self.simulation.history
        self.wait(0 if simulation else 5)
        if shop:
            wanted = [each for each in small_shop() if visitors or each["metadata"]["name"] != "visitors"]
            self.simulation.actions.apply(wanted)
            self.wait(10)

    def apply(self, text):
        self.simulation.actions.apply([*yaml.safe_load_all(text)])
        self.wait(10)

    def fault(self, name, seconds, **arguments):
        self.simulation.actions.fault(name, **arguments)
        self.wait(seconds)

    def records(self, kind):
        self.simulation.store.settle()
        assert [mark for mark in self.simulation.store.marks if mark.kind == "display-error"] == []
        return [each for each in self.simulation.store.records.values() if each.type == kind]

    def node_of(self, name):
        return next(pod.node for pod in self.records("pod") if pod.name.startswith(name) and not pod.terminating)

    def states(self):
        """Of the users' Services, by name; with the one that is the reason."""
        found = (each for each in self.records("availability") if not each.service.startswith("kube-system"))
        return {_name(each.service): f"{each.state} {_name(each.because)}".strip() for each in found}

    def downtimes(self, name):
        """Without the moments in which kube-proxy follows a change."""
        found = (each for each in self.records("downtime") if _name(each.service) == name and not each.is_starting)
        lasting = (each for each in found if each.until_ns is None or each.until_ns - each.from_ns > LAG_NS)
        return sorted(lasting, key=lambda each: each.from_ns)

    def closing_line(self):
        return next((each.text.en for each in self.records("consequence")), "")

    def why(self, address):
        run = self.simulation
        story = run.projections.why_at(run.kernel.now_ns).about(
            address.replace("downtime/", "downtime:")
        )
        return [_english(story.title), *(f"{_english(line.actor)} {_english(line.text)}" for line in story.lines)]


def watched(*, shop=False, visitors=False):
    """Returns a WatchedCluster for one test, without booting it again; see `booted`."""
    return booted(WatchedCluster, shop, visitors)


def _name(service):
    return service.partition("/")[2]


def _english(text):
    return getattr(text, "en", text)
