"""Plugins from a user's own file: what they can do, and what happens if they raise, loop or return invalid values."""

from pathlib import Path
from typing import Any

import pytest
from scheduler_objects import a_node, a_pod
from scheduler_world import World

from orrery.kernel import SECOND
from orrery.machinery.objects import find_condition
from orrery.scheduler.config import SchedulerConfig
from orrery.scheduler.configuration import API_VERSION, KIND, ConfigurationError, enabling, parse_configuration
from orrery.scheduler.custom.loading import PluginError, PluginFile, keep, missing, plugins_of

EXAMPLES = Path(__file__).parents[2] / "examples"
EXAMPLE = EXAMPLES / "scheduler_plugin.py"
HEAD = """
from orrery.scheduler.framework import *
class Check(FilterCheck):
    def filter(self, node):
{filter}
class Mine(FilterPlugin):
    def pre_filter(self, pod, snapshot):
{pre_filter}
        return Check()
"""


def plugin(filter: str = "return SUCCESS", pre_filter: str = "pass") -> PluginFile:
    def indented(body: str) -> str:
        return "\n".join(f"        {line}" for line in body.splitlines())

    return keep("mine.py", HEAD.format(filter=indented(filter), pre_filter=indented(pre_filter)))


def config(*files: PluginFile, document: dict[str, Any] | None = None) -> SchedulerConfig:
    plugins = plugins_of(files)
    return parse_configuration(enabling(document, plugins), plugins=plugins)


def a_world(config: SchedulerConfig, *nodes: dict[str, Any]) -> World:
    world = World(config=config)
    world.run_for(1 * SECOND)
    for node in nodes or (a_node("n"),):
        world.api.put("nodes", node)
    return world


def test_the_example_plugin_avoids_resting_nodes_and_prefers_quiet_ones() -> None:
    file = keep(EXAMPLE.name, EXAMPLE.read_text())
    (framework,) = config(file).frameworks()
    assert framework.weights["QuietNodes"] == 5
    world = a_world(config(file), a_node("tired", labels={"example.com/resting": "true"}), a_node("quiet"))
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    decision = world.decisions()[-1]
    assert decision.selected == "quiet"
    (refused,) = [node for node in decision.nodes if node.node == "tired"]
    assert (refused.filters[-1].plugin, refused.filters[-1].reasons) == ("QuietNodes", ("node(s) are resting",))


def test_the_example_gang_is_scheduled_together_or_not_at_all() -> None:
    source = (EXAMPLES / "gang_plugin.py").read_text()
    world = a_world(config(keep("gang_plugin.py", source)), a_node("a", "1"), a_node("b", "1"))
    gang = {"example.com/gang": "train", "example.com/gang-size": "2"}
    world.run_for(5 * SECOND)
    world.api.put("pods", a_pod("one", "1", labels=gang))
    world.run_for(30 * SECOND)
    assert (world.node_of("one"), world.decisions()[-1].selected is not None) == ("", True)
    world.run_for(40 * SECOND)  # no other Pod arrived: the resources are free again
    condition = world.api.get("pods", "default/one")["status"]["conditions"][0]
    waited = "rejected due to timeout after waiting 1m0s at plugin Gang"
    assert condition["message"] == f"0/1 nodes are available: 1 {waited}."
    world.api.put("pods", a_pod("two", "1", labels=gang))
    world.run_for(5 * SECOND)
    assert sorted([world.node_of("one"), world.node_of("two")]) == ["a", "b"]


def test_a_plugins_constructor_gets_the_arguments_from_the_configuration() -> None:
    file = keep(EXAMPLE.name, EXAMPLE.read_text())
    profile = {"pluginConfig": [{"name": "QuietNodes", "args": {"label": "example.com/asleep"}}]}
    document = {"apiVersion": API_VERSION, "kind": KIND, "profiles": [profile]}
    (framework,) = config(file, document=document).frameworks()
    (quiet,) = [each for each in framework.plugins if each.name == "QuietNodes"]
    assert quiet.label == "example.com/asleep"  # type: ignore[attr-defined]
    profile["pluginConfig"][0]["args"] = {"lable": "x"}  # type: ignore[index]
    with pytest.raises(ConfigurationError, match="QuietNodes does not accept its arguments"):
        config(file, document=document)


def test_a_plugin_that_a_profile_names_is_not_enabled_twice() -> None:
    file = plugin()
    sets = {"filter": {"enabled": [{"name": "Mine"}]}, "preFilter": {"enabled": [{"name": "Mine"}]}}
    document = {"apiVersion": API_VERSION, "kind": KIND, "profiles": [{"plugins": sets}]}
    assert enabling(document, plugins_of([file])) == {**document}


@pytest.mark.parametrize(
    ("filter", "pre_filter", "words"),
    [
        ("return 1 / 0", "pass", 'running "Mine" filter plugin: ZeroDivisionError'),
        ("pass", "raise ValueError('no idea')", 'running PreFilter plugin "Mine": ValueError: no idea'),
        ("while True: pass", "pass", "it took more than 1,000,000 steps"),
        ("return self.filter(node)", "pass", "RecursionError"),
        ("while True:\n    try:\n        1 / 0\n    except Exception:\n        pass", "pass", "more than 1,000,000"),
        ("return [x for x in iter(int, 1)]", "pass", "more than 1,000,000 steps"),
        ("return sum(iter(lambda: 1, 0))", "pass", "more than 1,000,000 steps"),
        ("return sum(range(10**12))", "pass", "a range of 1,000,000,000,000 is longer"),
        ("return 'yes'", "pass", "Mine"),
        ("for x in {'a', 'b'}: pass", "pass", "the order of a set differs between runs"),
        ("import time", "pass", "a plugin may not import time"),
    ],
)
def test_a_failing_plugin_is_named_and_its_pod_stays_pending(filter: str, pre_filter: str, words: str) -> None:
    world = a_world(config(plugin(filter, pre_filter)))
    world.api.put("pods", a_pod("web"))
    world.run_for(2 * SECOND)
    assert world.node_of("web") == ""
    message = world.decisions()[-1].message
    assert words in message
    assert "Mine" in message
    assert not world.kernel.faults.bugs


ANSWERS = [
    ("FilterPlugin", "def pre_filter(self, pod, snapshot): return None", "pre_filter must return a FilterCheck"),
    ("ScorePlugin", "def pre_score(self, pod, snapshot, feasible): return 7", "pre_score must return a Scorer"),
    ("ScorePlugin", "def pre_score(self, pod, snapshot, feasible): return Half()", "score must return a whole number"),
    ("ReservePlugin", "def reserve(self, pod, node, attempt): pass", "reserve must return a Status"),
    ("PermitPlugin", "def permit(self, pod, node): return Status(Code.WAIT), 'long'", "permit must return (a Status,"),
    ("PreBindPlugin", "async def pre_bind(self, pod, node, handle, attempt): pass", "pre_bind must return a Status"),
    ("Plugin", "def pre_enqueue(self, pod): return True", "pre_enqueue must return a Status"),
]


@pytest.mark.parametrize(("base", "method", "words"), ANSWERS, ids=[each[2] for each in ANSWERS])
def test_a_plugin_that_returns_the_wrong_type_is_named(base: str, method: str, words: str) -> None:
    source = (
        "from orrery.scheduler.framework import *\nclass Half(Scorer):\n    def score(self, node): return 0.5\n"
        f"class Mine({base}):\n    {method}\n"
    )
    world = a_world(config(keep("mine.py", source)), a_node("a"), a_node("b"))
    world.api.put("pods", a_pod("web"))
    world.run_for(3 * SECOND)
    condition = find_condition(world.api.get("pods", "default/web"), "PodScheduled")
    assert condition is not None and words in condition["message"] and "Mine" in condition["message"]
    assert world.node_of("web") == ""


def test_event_hints_are_validated_when_the_configuration_is_loaded() -> None:
    source = "from orrery.scheduler.framework import *\nclass Mine(FilterPlugin):\n    def hints(self): return [1]\n"
    with pytest.raises(ConfigurationError, match="hints must return EventHints"):
        config(keep("mine.py", source))


def test_an_error_in_remedies_does_not_hide_the_refusal() -> None:
    source = (
        "from orrery.scheduler.framework import *\nclass Never(FilterCheck):\n"
        "    def filter(self, node): return unschedulable('no')\n    def remedies(self, node): return 1 / 0\n"
        "class Mine(FilterPlugin):\n    def pre_filter(self, pod, snapshot): return Never()\n"
    )
    world = a_world(config(keep("mine.py", source)))
    world.api.put("pods", a_pod("web"))
    world.run_for(3 * SECOND)
    assert world.decisions()[-1].message.startswith("0/1 nodes are available: 1 no.")


def test_other_pods_are_still_scheduled() -> None:
    world = a_world(config(plugin(pre_filter="if pod.name == 'bad':\n    while True: pass")))
    world.api.put("pods", a_pod("bad"))
    world.api.put("pods", a_pod("good"))
    world.run_for(5 * SECOND)
    assert (world.node_of("bad"), world.node_of("good")) == ("", "n")


def test_the_step_limit_applies_to_each_call_separately() -> None:
    world = a_world(config(plugin("for number in range(400_000): pass\nreturn SUCCESS")), *map(a_node, "abcd"))
    world.api.put("pods", a_pod("web"))
    world.run_for(5 * SECOND)
    assert world.node_of("web")


def test_each_scheduler_has_its_own_plugin_classes() -> None:
    file = plugin()
    assert plugins_of([file])["Mine"] is not plugins_of([file])["Mine"]


@pytest.mark.parametrize(
    ("source", "words"),
    [
        ("x = (", "mine.py, line 1: '(' was never closed"),
        ("import os", "mine.py, line 1: ImportError: a plugin may not import os"),
        ("open('/etc/passwd')", "mine.py, line 1: NameError"),
        ("x = 1", "it has no plugin"),
        ("\n\nwhile True: pass", "mine.py, line 3: TooManySteps"),
        (
            "from orrery.scheduler.framework import *\nclass NodeName(FilterPlugin): pass",
            "Kubernetes already has a plugin",
        ),
        (
            "from orrery.scheduler.framework import *\nclass Sorter(Plugin): points = ('QueueSort',)",
            "Sorter has no rank method",
        ),
        (
            "from orrery.scheduler.framework import *\n"
            "class A(FilterPlugin): name='X'\nclass B(FilterPlugin): name='X'",
            "two plugins are called X",
        ),
    ],
)
def test_an_invalid_plugin_file_is_rejected_with_the_reason(source: str, words: str) -> None:
    with pytest.raises(PluginError) as raised:
        keep("mine.py", source)
    assert words in str(raised.value)


def test_a_plugin_file_is_identified_by_its_content() -> None:
    file = plugin()
    other = PluginFile(file.name, "0" * 64)
    assert missing([file, other]) == (other,)
    with pytest.raises(PluginError, match="--scheduler-plugin"):
        plugins_of([other])
