"""A cluster whose stories are read as transcripts."""

from apart import booted
from asking import DEMO, AskedCluster


class ToldCluster(AskedCluster):
    def __init__(self, config=DEMO, has_shop=True):
        super().__init__(config, has_shop)
        self.simulation.projections.stories.forget()

    def stories(self):
        return sorted(self.records("narrative"), key=lambda each: each.flows[0])

    def transcript(self, at=-1):
        """Returns the steps of a story as "Title: sentence", and then its state."""
        story = self.stories()[at]
        return [*(f"{english(step.title)}: {english(step.sentence)}" for step in story.steps), story.state]

    def finish(self, most_s=500):
        """Lets time pass until the latest story has its result or is blocked, and returns its transcript."""
        for _ in range(most_s):
            self.wait(1)
            if (latest := self.simulation.projections.stories.latest) is not None and latest.state != "running":
                break
        return self.transcript()


def shop():
    return booted(ToldCluster)


def english(text):
    return getattr(text, "en", text)
