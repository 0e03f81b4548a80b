"""Why Pods are not evicted, from the reasons of the node controller and the API server."""

from orrery.apiserver.subresources.reasons import EvictionRefused
from orrery.controllers.nodes.reasons import EvictionsStopped
from orrery.kernel import localized
from orrery.machinery.objects import node_name_of
from orrery.machinery.resources import PODS
from orrery.records.machines import OutageRecord
from orrery.records.texts import joined_words, words
from orrery.run.diagnosis.causes.sentences import listed
from orrery.run.diagnosis.chains.following import chain_of, in_sentences
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.link import ChainLink, reported
from orrery.run.diagnosis.chains.nodes import refusal_of
from orrery.run.facts.objects.reports import Reports
from orrery.run.words.reasons.nodes import tainted_earlier

_REMEDY = localized("Add replicas or relax the budget to let kubectl drain finish.")


def stopped_evictions(inquiry: WhyInquiry, reports: Reports) -> OutageRecord | None:
    """Returns that the node controller has stopped, because too many nodes are not ready."""
    holding = [each for each in reports.current(EvictionsStopped) if inquiry.silences.holds(each, inquiry.at_ns)]
    if not holding:
        return None
    chain, tainted = [reported(holding[-1])], holding[-1].reason.tainted
    if tainted:
        chain.append(ChainLink(tainted_earlier(listed(tainted))))
        what = localized("Nodes are NotReady, but Kubernetes starts no further evictions.")
    else:
        what = localized("Nodes are NotReady, but their Pods are not being evicted.")
    return OutageRecord(id="outage/eviction", kind="eviction", what=words(what), why=in_sentences(chain))


def blocked_drain(inquiry: WhyInquiry, reports: Reports) -> OutageRecord | None:
    """Returns the first cordoned node that has Pods whose eviction is refused."""
    refused = dict.fromkeys(each.about for each in reports.current(EvictionRefused))
    pods = [
        pod for each in refused for pod in inquiry.found(PODS, each.namespace, each.name) if refusal_of(inquiry, pod)
    ]
    if not pods:
        return None
    node = node_name_of(pods[0])
    what = localized(
        "{node} is not fully drained: {pods} of its Pods cannot be evicted.",
        node=node, pods=sum(node_name_of(each) == node for each in pods),
    )
    why = joined_words(in_sentences(chain_of(inquiry, pods[0])[:2]), words(_REMEDY))
    return OutageRecord(id="outage/eviction", kind="eviction", what=words(what), why=why, is_of_drain=True)
