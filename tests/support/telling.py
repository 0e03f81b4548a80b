"""A cluster whose stories are read as transcripts."""

import re
import textwrap

from apart import booted
from asking import DEMO, AskedCluster
from watched_cluster import CLUSTER

from orrery.chaos.diagnosis.endings import EndingWitness

# What depends on the seed, or on the timing of messages.
VARYING = (
    (r"\b(worker|cp)-\d", r"\1-N"),
    (r"worker-N(, worker-N)* and (worker-N|\d+ more)|\d+ nodes", "worker-N and others"),
    (r"-[b-df-hj-np-tv-z2-9]{5}\b", "-xxxxx"),
    (r"(after|took) (\d+ min )?\d+ s", r"\1 TIME"),
    (r"reading is \d+ %", "reading is N %"),
)


class ToldCluster(AskedCluster):
    def __init__(self, config=DEMO, has_shop=True):
        super().__init__(config, has_shop)
        self.simulation.projections.stories.forget()
        self.witness = EndingWitness(self.simulation)

    def stories(self):
        assert self.witness.broken == []
        return sorted(self.records("narrative"), key=lambda each: each.flows[0])

    def finish(self, most_s=500):
        """Lets time pass until the latest story has its result, or is blocked."""
        for _ in range(most_s):
            self.wait(1)
            if (latest := self.simulation.projections.stories.latest) is None or latest.state != "running":
                return

    def transcript(self, at=-1):
        story = self.stories()[at]
        text = "\n".join((*(f"{english(step.title)} | {english(step.sentence)}" for step in story.steps), story.state))
        for pattern, same in VARYING:
            text = re.sub(pattern, same, text)
        return text

    def assert_told(self, expected, at=-1):
        """An indented line continues the one before it."""
        self.finish()
        assert self.transcript(at) == re.sub(r"\n +", " ", textwrap.dedent(expected).strip())

    def break_program(self, fault, prefix):
        pod = self.pod(prefix)
        key = f"{self.namespace}/{pod['metadata']['name']}"
        self.fault(fault, 0, pod=key, container=pod["spec"]["containers"][0]["name"])


def shop():
    """Returns the demo's cluster with its shop."""
    return booted(ToldCluster)


def plain():
    """Returns one control plane with three empty workers."""
    return booted(ToldCluster, CLUSTER, False)


def english(text):
    return getattr(text, "en", text)
