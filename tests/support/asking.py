"""A cluster whose user asks *Why?*."""

import re

import own_applications
from apart import booted
from terminal_client import Simulation
from watched_cluster import CLUSTER, WatchedCluster

from orrery.cluster import parse
from orrery.images.addons import documents
from orrery.machinery.resources import PODS
from orrery.records.offers import ActionRequest
from orrery.run.menus.catalogue.subject import ClusterView
from orrery.run.menus.clicks import Click

DEMO = "{apiVersion: orrery.dev/v1, kind: Cluster, workers: 4}"


class AskedCluster(WatchedCluster):
    def __init__(self, config=CLUSTER, has_shop=False):
        super().__init__(simulation=Simulation(1, parse(config)))
        self.namespace = "shop" if has_shop else "default"
        self.wait(5)
        if has_shop:
            self.simulation.actions.apply(documents("shop"))
            self.wait(25)

    @property
    def now_ns(self):
        return self.simulation.kernel.now_ns

    def pod(self, prefix, at=0):
        pods = self.simulation.projections.objects.all_of(PODS)
        return [each.document for each in pods if each.name.startswith(prefix)][at]

    def address(self, thing):
        """`thing`: an address, "deployments/web", "namespaces//old", or the beginning of a Pod's name."""
        if ":" in thing:
            return thing
        resource, slash, name = thing.partition("/")
        if not slash:
            return f"pod:{self.pod(thing)['metadata']['uid']}"
        return f"object:object/{resource}/{name if '/' in name else f'{self.namespace}/{name}'}"

    def click(self, action, thing, seconds, **values):
        of = thing if thing == "cluster" else self.address(thing).removeprefix("object:").replace(":", "/")
        Click(ClusterView(self.simulation), ActionRequest(action=action, of=of, values=values))
        self.wait(seconds)

    def story(self, thing, at_ns=None):
        assert self.simulation.kernel.faults.bugs == [] and self.records("problem") is not None
        return self.simulation.projections.why_at(at_ns or self.now_ns).about(self.address(thing))

    def assert_answer(self, thing, *parts, tone=None, at_ns=None):
        """Checks that the answer has these parts in this order, in at most two sentences, and returns it."""
        story = self.story(thing, at_ns)
        answer = story.answer.en
        assert re.search(".*".join(map(re.escape, parts)), answer), answer
        assert len(re.findall(r"\. |\.$", re.sub("“.*?”", "", answer))) <= 2, answer
        assert re.search("[가-힣]", story.answer.ko) and story.tone == (tone or story.tone)
        return answer

    def countdown(self, thing):
        return next((each for each in self.records("wait") if each.address == self.address(thing)), None)

    def leader(self, component="kube-controller-manager"):
        return next(each.id for each in self.records("component") if each.name == component and each.leader)


def small():
    """Returns one control plane with three workers."""
    return booted(AskedCluster)


def demo():
    """Returns the demo's cluster with its shop."""
    return booted(AskedCluster, DEMO, True)


def small_demo():
    """Returns the demo's shop with one control plane, in which waiting takes half the CPU time."""
    return booted(AskedCluster, DEMO.replace("workers", "controlPlanes: 1, workers"), True)


def workload(name, replicas=1, *, container=None, **options):
    """Returns a workload of plain nginx Pods."""
    plain = {"image": "nginx:1.27", "readinessProbe": None, "lifecycle": None}
    return own_applications.workload(name, replicas, container=plain | (container or {}), **options)
