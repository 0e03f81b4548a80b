"""KubeSchedulerConfiguration v1, as described by the documentation page "Scheduler Configuration" and checked by
kube-scheduler's own validation (``apis/config/validation``)."""

from typing import Any

import pytest
import yaml

from orrery.kernel import SECOND
from orrery.scheduler.configuration import API_VERSION, KIND, ConfigurationError, parse_configuration
from orrery.scheduler.framework import Framework
from orrery.scheduler.plugins import default_framework

HEAD = f"apiVersion: {API_VERSION}\nkind: {KIND}\n"


def frameworks(text: str = "") -> tuple[Framework, ...]:
    return parse_configuration(yaml.safe_load(HEAD + text)).frameworks()


def only_framework(plugins: str) -> Framework:
    (framework,) = frameworks(f"profiles: [{{plugins: {plugins}}}]")
    return framework


def args(name: str, written: str) -> Any:
    text = f"profiles: [{{pluginConfig: [{{name: {name}, args: {written}}}]}}]"
    return next(plugin for plugin in frameworks(text)[0].plugins if plugin.name == name)


def plugins_at(framework: Framework, point: str) -> tuple[str, ...]:
    return dict(framework.points)[point]


def refused(text: str, head: str = HEAD) -> tuple[str, str]:
    with pytest.raises(ConfigurationError) as raised:
        parse_configuration(yaml.safe_load(head + text))
    return raised.value.path, raised.value.problem


# -- profiles and plugins


def test_an_empty_configuration_gives_the_default_scheduler() -> None:
    (framework,) = frameworks()
    assert framework.profile == "default-scheduler"
    assert (framework.points, framework.weights) == (default_framework().points, default_framework().weights)
    config = parse_configuration(yaml.safe_load(HEAD))
    assert (config.percentage_of_nodes_to_score, config.parallelism, config.leader_elect) == (0, 16, True)
    assert (config.initial_backoff_ns, config.max_backoff_ns) == (1 * SECOND, 10 * SECOND)


def test_a_plugin_disabled_at_one_extension_point_still_runs_at_the_others() -> None:
    framework = only_framework("{score: {disabled: [{name: NodeResourcesFit}]}}")
    assert "NodeResourcesFit" in plugins_at(framework, "Filter")
    assert "NodeResourcesFit" not in plugins_at(framework, "Score") + plugins_at(framework, "PreScore")
    assert all(plugin.name != "NodeResourcesFit" for plugin in framework.scores)
    assert any(plugin.name == "NodeResourcesFit" for plugin in framework.filters)


def test_a_plugin_disabled_at_multi_point_is_removed() -> None:
    framework = only_framework("{multiPoint: {disabled: [{name: InterPodAffinity}]}}")
    assert all(plugin.name != "InterPodAffinity" for plugin in framework.plugins)


def test_a_star_disables_all_default_plugins_but_not_those_enabled_explicitly() -> None:
    framework = only_framework('{score: {disabled: [{name: "*"}], enabled: [{name: ImageLocality, weight: 7}]}}')
    assert plugins_at(framework, "Score") == ("ImageLocality",)
    assert framework.weights == {"ImageLocality": 7}


def test_a_weight_at_score_overrides_the_one_at_multi_point() -> None:
    wide, here = "enabled: [{name: NodeAffinity, weight: 5}]", "enabled: [{name: NodeAffinity, weight: 9}]"
    assert only_framework(f"{{multiPoint: {{{wide}}}, score: {{{here}}}}}").weights["NodeAffinity"] == 9


def test_a_default_plugin_enabled_again_keeps_its_place_and_gets_weight_1() -> None:
    framework = only_framework("{multiPoint: {enabled: [{name: TaintToleration}]}}")
    assert plugins_at(framework, "Filter") == plugins_at(default_framework(), "Filter")
    assert framework.weights["TaintToleration"] == 1


def test_a_plugin_also_enabled_at_one_extension_point_runs_first_there() -> None:
    framework = only_framework("{filter: {enabled: [{name: NodePorts}]}}")
    assert plugins_at(framework, "Filter")[0] == "NodePorts"
    assert plugins_at(framework, "Filter").count("NodePorts") == 1


def test_profiles_are_identified_by_scheduler_name() -> None:
    text = "profiles: [{schedulerName: a, percentageOfNodesToScore: 30}, {schedulerName: b, plugins: {score: {disabled: [{name: '*'}]}}}]"  # noqa: E501
    first, second = frameworks(text)
    assert (first.profile, first.percentage, second.profile, second.percentage) == ("a", 30, "b", None)
    assert first.scores and not second.scores


def test_every_framework_has_its_own_plugin_instances() -> None:
    config = parse_configuration(yaml.safe_load(HEAD))
    assert config.frameworks()[0].plugins[0] is not config.frameworks()[0].plugins[0]


# -- arguments


def test_the_arguments_reach_the_plugins() -> None:
    fit = args("NodeResourcesFit", "{scoringStrategy: {type: MostAllocated, resources: [{name: cpu, weight: 3}]}}")
    assert fit.resources == (("cpu", 3),)
    ignoring = args("NodeResourcesFit", "{ignoredResources: [example.com/a], ignoredResourceGroups: [example.org]}")
    assert (ignoring.ignored_resources, ignoring.ignored_groups) == (("example.com/a",), ("example.org",))
    affinity = args("InterPodAffinity", "{hardPodAffinityWeight: 0, ignorePreferredTermsOfExistingPods: true}")
    assert (affinity.hard_pod_affinity_weight, affinity.ignore_preferred_terms_of_existing) == (0, True)
    balanced = args("NodeResourcesBalancedAllocation", "{resources: [{name: cpu}, {name: example.com/gpu, weight: 1}]}")
    assert balanced.resources == ("cpu", "example.com/gpu")
    spread = args("PodTopologySpread", "{defaultingType: List}")
    assert (spread.defaults, spread.has_system_defaults) == ((), False)
    assert args("PodTopologySpread", "{defaultingType: System}").has_system_defaults


def test_resources_default_to_cpu_and_memory_but_an_empty_list_stays_empty() -> None:
    left_out = args("NodeResourcesFit", "{scoringStrategy: {type: LeastAllocated}}")
    assert left_out.resources == (("cpu", 1), ("memory", 1))
    assert args("NodeResourcesFit", "{scoringStrategy: {type: LeastAllocated, resources: []}}").resources == ()


def test_a_resource_weight_of_zero_means_the_default_weight() -> None:
    fit = args("NodeResourcesFit", "{scoringStrategy: {type: LeastAllocated, resources: [{name: cpu, weight: 0}]}}")
    assert fit.resources == (("cpu", 1),)


def test_plugin_arguments_apply_only_to_their_own_profile() -> None:
    config = "[{name: InterPodAffinity, args: {hardPodAffinityWeight: 50}}]"
    first, second = frameworks(f"profiles: [{{schedulerName: a, pluginConfig: {config}}}, {{schedulerName: b}}]")
    weights = [p.hard_pod_affinity_weight for f in (first, second) for p in f.plugins if p.name == "InterPodAffinity"]  # type: ignore[attr-defined]
    assert weights == [50, 1]


def test_resources_ignored_by_the_scheduler_are_left_to_the_extender() -> None:
    managed = "[{name: example.com/gpu, ignoredByScheduler: true}, {name: example.com/disk}]"
    text = f"extenders: [{{urlPrefix: 'http://x:80/', filterVerb: filter, managedResources: {managed}}}]"
    config = parse_configuration(yaml.safe_load(HEAD + text))
    (extender,) = config.extenders
    assert (extender.url_prefix, extender.filter_verb, extender.timeout_ns) == ("http://x:80", "filter", 5 * SECOND)
    assert extender.managed == (("example.com/gpu", True), ("example.com/disk", False))
    fit: Any = next(each for each in config.frameworks()[0].plugins if each.name == "NodeResourcesFit")
    assert fit.ignored_resources == ("example.com/gpu",)


# -- invalid configurations

WRONG: list[tuple[str, str, str]] = [
    ("profile: []", "profile", "did you mean profiles?"),
    ("parallelism: 0", "parallelism", "1 or more"),
    ("percentageOfNodesToScore: 101", "percentageOfNodesToScore", "from 0 to 100"),
    ("podInitialBackoffSeconds: 0", "podInitialBackoffSeconds", "1 or more"),
    ("podInitialBackoffSeconds: 20", "podInitialBackoffSeconds", "may not be less"),
    ("profiles: [{}, {schedulerName: b}]", "profiles[0]", "schedulerName is missing"),
    ("profiles: [{schedulerName: b}, {schedulerName: b}]", "profiles[1].schedulerName", "two profiles are called b"),
    ("leaderElection: {leaseDuration: 5s}", "leaderElection", "longer than renewDeadline"),
    ("leaderElection: {resourceLock: endpoints}", "leaderElection.resourceLock", "must be one of leases"),
    ("leaderElection: {leaseDuration: 5}", "leaderElection.leaseDuration", "a duration such as 15s"),
    ("extenders: [{filterVerb: f}]", "extenders[0]", "urlPrefix is missing"),
    ("extenders: [{urlPrefix: x, filterVerb: f}]", "extenders[0].urlPrefix", "is not a URL"),
    ("extenders: [{urlPrefix: 'http://x', prioritizeVerb: p, weight: 0}]", "extenders[0].weight", "1 or more"),
    ("extenders: [{urlPrefix: 'http://x', bindVerb: b}, {urlPrefix: 'http://y', bindVerb: b}]",
     "extenders", "only one"),
    ("extenders: [{urlPrefix: 'http://x', managedResources: [{name: cpu}]}]",
     "extenders[0].managedResources[0].name", "not an extended resource"),
]

WRONG_PLUGINS: list[tuple[str, str, str]] = [
    ("{score: {enabled: [{name: NodeAfinity}]}}", "score.enabled[0].name", "did you mean NodeAffinity?"),
    ("{filter: {enabled: [{name: PodFitsResources}]}}", "filter.enabled[0].name", "NodeResourcesFit does that now"),
    ("{filter: {enabled: [{name: ImageLocality}]}}", "filter.enabled[0].name", "not called at Filter"),
    ("{score: {enabled: [{name: ImageLocality}, {name: ImageLocality}]}}", "score.enabled[1]", "enabled twice"),
    ("{score: {enabled: [{name: ImageLocality, weight: -1}]}}", "score.enabled[0].weight", "0 or more"),
    ("{queueSort: {disabled: [{name: '*'}]}}", "", "exactly one QueueSort plugin"),
    ("{scores: {}}", "scores", "did you mean score?"),
]

WRONG_ARGS: list[tuple[str, str, str, str]] = [
    ("InterPodAffinity", "{hardPodAffinityWeight: 101}", ".hardPodAffinityWeight", "from 0 to 100"),
    ("InterPodAffinity", "{hardPodAffinityWeigth: 1}", ".hardPodAffinityWeigth", "did you mean hardPodAffinityWeight?"),
    ("InterPodAffinity", "{kind: NodeAffinityArgs}", ".kind", "InterPodAffinityArgs"),
    ("NodeResourcesFit", "{scoringStrategy: {type: Best}}", ".scoringStrategy.type", "must be one of LeastAllocated"),
    ("NodeResourcesFit", "{scoringStrategy: {type: RequestedToCapacityRatio}}", ".scoringStrategy", "needs its shape"),
    ("NodeResourcesFit", "{ignoredResourceGroups: [a.b/c]}", ".ignoredResourceGroups[0]", "write a.b"),
    ("NodeResourcesFit", "{scoringStrategy: {type: LeastAllocated, resources: [{name: cpu, weight: 101}]}}",
     ".scoringStrategy.resources[0].weight", "from 0 to 100"),
    ("NodeResourcesFit", "{scoringStrategy: {type: RequestedToCapacityRatio, requestedToCapacityRatio: {shape: "
     "[{utilization: 50, score: 1}, {utilization: 50, score: 2}]}}}",
     ".scoringStrategy.requestedToCapacityRatio.shape[1]", "must increase"),
    ("NodeResourcesBalancedAllocation", "{resources: [{name: cpu, weight: 2}]}", ".resources[0]", "weight must be 1"),
    ("PodTopologySpread", "{defaultConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: ScheduleAnyway}]}",
     "", "add it"),
    ("PodTopologySpread", "{defaultingType: List, defaultConstraints: [{maxSkew: 1, topologyKey: z, "
     "whenUnsatisfiable: ScheduleAnyway, labelSelector: {}}]}", ".defaultConstraints[0]",
     "labelSelector is not allowed"),
    ("DefaultPreemption", "{minCandidateNodesPercentage: 0, minCandidateNodesAbsolute: 0}", "", "cannot both be 0"),
    ("VolumeBinding", "{bindTimeoutSeconds: -1}", ".bindTimeoutSeconds", "0 or more"),
    ("VolumeBinding", "{shape: [{utilization: 10}, {utilization: 5}]}", ".shape[1]", "must increase"),
    ("NodeAffinity", "{addedAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: "
     "[{matchExpressions: [{key: a, operator: In}]}]}}}",
     ".addedAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0]",
     "In needs values"),
]


@pytest.mark.parametrize(("text", "path", "problem"), WRONG, ids=[each[0] for each in WRONG])
def test_an_error_names_the_path_of_the_invalid_field(text: str, path: str, problem: str) -> None:
    found, words = refused(text)
    assert found == path
    assert problem in words


@pytest.mark.parametrize(("plugins", "path", "problem"), WRONG_PLUGINS, ids=[each[0] for each in WRONG_PLUGINS])
def test_an_error_in_plugins_names_the_path_of_the_invalid_field(plugins: str, path: str, problem: str) -> None:
    found, words = refused(f"profiles: [{{plugins: {plugins}}}]")
    assert found == ".".join(filter(None, ("profiles[0].plugins", path)))
    assert problem in words


@pytest.mark.parametrize(("name", "written", "path", "problem"), WRONG_ARGS, ids=[f"{e[0]}{e[2]}" for e in WRONG_ARGS])
def test_an_error_in_plugin_arguments_names_the_path(name: str, written: str, path: str, problem: str) -> None:
    found, words = refused(f"profiles: [{{pluginConfig: [{{name: {name}, args: {written}}}]}}]")
    assert found == f"profiles[0].pluginConfig[0].args{path}"
    assert problem in words


@pytest.mark.parametrize(
    ("head", "problem"),
    [
        (f"apiVersion: kubescheduler.config.k8s.io/v1beta3\nkind: {KIND}\n", "was removed in Kubernetes v1.29"),
        ("apiVersion: v1\nkind: Policy\n", "the Policy API was removed in Kubernetes v1.23"),
        (f"kind: {KIND}\n", "apiVersion is missing"),
        (f"apiVersion: {API_VERSION}\n", "kind is missing"),
    ],
)
def test_a_removed_or_missing_api_version_is_rejected(head: str, problem: str) -> None:
    assert problem in refused("", head)[1]


@pytest.mark.parametrize("document", [[], "text", None, 7])
def test_a_configuration_that_is_not_a_mapping_is_rejected(document: Any) -> None:
    with pytest.raises(ConfigurationError, match="must be a mapping"):
        parse_configuration(document)
