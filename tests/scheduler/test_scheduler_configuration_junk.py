"""Random values anywhere in a configuration are either used or rejected with one sentence."""

import copy
from collections.abc import Iterator
from typing import Any

import pytest
import yaml

from orrery.scheduler.configuration import ConfigurationError, parse_configuration

FULL = """
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
parallelism: 16
percentageOfNodesToScore: 50
podInitialBackoffSeconds: 1
podMaxBackoffSeconds: 10
leaderElection: {leaderElect: true, leaseDuration: 15s, renewDeadline: 10s, retryPeriod: 2s, resourceLock: leases}
extenders:
- {urlPrefix: "http://a:80/x", filterVerb: f, prioritizeVerb: p, weight: 2, bindVerb: b, httpTimeout: 1s,
   nodeCacheCapable: true, ignorable: false, managedResources: [{name: example.com/a, ignoredByScheduler: true}]}
profiles:
- schedulerName: a
  percentageOfNodesToScore: 10
  plugins:
    score: {enabled: [{name: ImageLocality, weight: 3}], disabled: [{name: NodeAffinity}]}
    multiPoint: {enabled: [{name: TaintToleration, weight: 2}], disabled: [{name: VolumeZone}]}
    filter: {disabled: [{name: "*"}], enabled: [{name: NodeName}]}
  pluginConfig:
  - name: NodeResourcesFit
    args:
      ignoredResources: [a.b/c]
      ignoredResourceGroups: [x.y]
      scoringStrategy:
        type: RequestedToCapacityRatio
        resources: [{name: cpu, weight: 3}]
        requestedToCapacityRatio: {shape: [{utilization: 0, score: 1}, {utilization: 100, score: 10}]}
  - name: NodeAffinity
    args:
      addedAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - {matchExpressions: [{key: a, operator: In, values: [b]}],
             matchFields: [{key: metadata.name, operator: In, values: [n]}]}
        preferredDuringSchedulingIgnoredDuringExecution:
        - {weight: 3, preference: {matchExpressions: [{key: a, operator: Exists}]}}
  - name: PodTopologySpread
    args: {defaultingType: List, defaultConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: ScheduleAnyway}]}
  - {name: InterPodAffinity, args: {hardPodAffinityWeight: 3, ignorePreferredTermsOfExistingPods: true}}
  - {name: NodeResourcesBalancedAllocation, args: {resources: [{name: cpu, weight: 1}]}}
  - {name: VolumeBinding, args: {bindTimeoutSeconds: 5}}
  - {name: DefaultPreemption, args: {minCandidateNodesPercentage: 3, minCandidateNodesAbsolute: 7}}
- schedulerName: b
"""
JUNK: list[Any] = [
    None, 0, -1, 1, 2**70, 1.5, float("nan"), True, False, "", "x", "*", "15s", [], [None], [[]], {}, {"a": 1}, {1: 2},
    [1, "a"], "a/b/c", "\0", "http://", "http://[", {"name": 3},
]
Path = tuple[Any, ...]


def places(value: Any, path: Path = ()) -> Iterator[Path]:
    if path:
        yield path
    inner = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for key, each in inner:
        yield from places(each, (*path, key))


def changed(path: Path, junk: Any, how: str) -> Any:
    document = copy.deepcopy(DOCUMENT)
    holder = document
    for key in path[:-1]:
        holder = holder[key]
    if how == "without":
        del holder[path[-1]]
    elif how == "twice" and isinstance(holder, list):
        holder.append(holder[path[-1]])
    elif how == "more" and isinstance(holder[path[-1]], dict):
        holder[path[-1]][junk] = 1
    else:
        holder[path[-1]] = junk
    return document


DOCUMENT = yaml.safe_load(FULL)
PLACES = list(places(DOCUMENT))


def test_the_unchanged_document_is_valid() -> None:
    assert [framework.profile for framework in parse_configuration(DOCUMENT).frameworks()] == ["a", "b"]


@pytest.mark.integration
@pytest.mark.parametrize("how", ["instead", "without", "twice", "more"])
def test_random_values_are_used_or_rejected_in_one_sentence(how: str) -> None:
    junk: list[Any] = JUNK if how == "instead" else ["more", 3, None] if how == "more" else [None]
    refused = 0
    for path in PLACES:
        for each in junk:
            try:
                parse_configuration(changed(path, each, how)).frameworks()
            except ConfigurationError as error:
                refused += 1
                assert str(error) and "\n" not in str(error)
    assert refused > len(PLACES) * len(junk) // 3 or how == "without"
