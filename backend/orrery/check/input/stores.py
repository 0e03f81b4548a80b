"""Replicated stores: how many of their members must work, and which Services stand for only one member."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from orrery.check.input.application import OwnApplication
from orrery.check.input.pod_specs import pod_count, repositories_in, selects, template_of
from orrery.check.input.service_annotations import annotated
from orrery.check.phrases import few
from orrery.kernel import localized
from orrery.machinery.objects import Document, Object, annotations_of, dig, key_of, labels_of, name_of, namespace_of
from orrery.machinery.workloads.commands import command_line
from orrery.run.facts.traffic.named_services import MEMBER_OF
from orrery.run.trials.actions import key_with_kind
from orrery.run.trials.services import LEAST_READY, MEMBER_LABELS

# By the last part of the image's name. The first stores always need a majority; the others do in some configurations.
_MAJORITY = re.compile(r"etcd|(cp-|kubernetes-)?zookeeper|clickhouse-keeper|consul(-enterprise)?|cockroach|rqlite|pd")
NO_MEMBER = re.compile(r"grpc-proxy|gateway start|start-single-node|connect-distributed|\bmongos\b")
_MAY_NEED_MAJORITY = re.compile(
    r"(cp-)?kafka|redpanda|rabbitmq|nats|vault(-enterprise)?|openbao|elasticsearch|opensearch|cassandra|scylla|minio|"
    r"mongo|.*mongodb(-community-server|-sharded)?|.*galera|percona-xtradb-cluster|(redis|valkey)-(sentinel|cluster)|"
    r"yugabyte|tikv|neo4j|typesense|qdrant|couchdb"
)


def quorum_store_in(workload: Object) -> str:
    """Returns the name of the store that a workload runs, if it is one that may need a quorum."""
    containers = dig(template_of(workload), "spec", "containers", default=())
    containers = [each for each in containers if not NO_MEMBER.search(command_line(each))]
    names = (each.rpartition("/")[2] for each in repositories_in({"containers": containers}))
    first, *others = *names, ""
    candidates = (first, *(name for name in others if name not in ("consul", "vault")))  # these also run as agents
    return next((name for name in candidates if _MAJORITY.fullmatch(name) or _MAY_NEED_MAJORITY.fullmatch(name)), "")


def with_stores(application: OwnApplication, objects: Sequence[Document]) -> tuple[OwnApplication, list[Document]]:
    """Annotates the Services of stores. A store that only has Services for single members gets one for all of them."""
    sets = [obj for obj in objects if obj["kind"] == "StatefulSet" and pod_count(obj) > 1]
    services, added = {key_of(obj): obj for obj in objects if obj["kind"] == "Service"}, []
    for store in sets:
        if len(members := [each for each in services.values() if _selects_one_member(each, store)]) < 2:
            continue
        whole = _service_for_all(store, members[0], [*services.values()])
        added += [key_of(whole)] if key_of(whole) not in services else []
        services |= {key_of(each): annotated(each, MEMBER_OF, name_of(whole)) for each in members}
        services.setdefault(key_of(whole), whole)
    majorities = dict(_majorities(application, [*services.values()], sets))
    services |= {key: annotated(services[key], LEAST_READY, str(count)) for key, count in majorities.items()}
    if added:
        application = replace(application, added_services=(*added,)).assuming(localized(
            "These Services are not in the input, but stand for all members of a StatefulSet together: {names}.",
            names=few(added),
        ))
    if majorities:
        application = application.assuming(localized(
            "These Services belong to quorum stores, so they need a majority of their Pods (see the leastReady "
            "setting): {names}.",
            names=few([name_of(services[key]) for key in majorities]),
        ))
    changed = [services[key_of(obj)] if obj["kind"] == "Service" else obj for obj in objects]
    return application, [*changed, *(services[key] for key in added)]


def _selects_one_member(service: Object, store: Object) -> bool:
    """Tells whether a Service selects a single Pod of a StatefulSet by its name or index."""
    selector = {**dig(service, "spec", "selector", default={})}
    pod, index = (selector.pop(label, None) for label in MEMBER_LABELS)
    is_member = pod.rpartition("-")[0] == name_of(store) if pod else index is not None
    is_near = namespace_of(service) == namespace_of(store)
    return is_member and is_near and selector.items() <= labels_of(template_of(store) or {}).items()


def _service_for_all(store: Object, member: Object, services: Sequence[Document]) -> Document:
    """Finds a Service that offers a member's first port for the whole store, or makes one up."""
    ports = dig(member, "spec", "ports", default=[])
    for each in (each for each in services if selects(each, store)):
        if dig(ports, 0, "port") in (port.get("port") for port in dig(each, "spec", "ports", default=())):
            return each
    return {
        "apiVersion": "v1", "kind": "Service",
        "metadata": {"name": f"{name_of(store)[:50]}-all-members", "namespace": namespace_of(store)},
        "spec": {"clusterIP": "None", "selector": labels_of(template_of(store) or {}), "ports": ports},
    }


def _majorities(
    application: OwnApplication, services: Sequence[Object], sets: Sequence[Object]
) -> Iterator[tuple[str, int]]:
    """Yields the Services of stores that always need a majority, with its size, unless the user has chosen one."""
    def is_chosen(service: Object) -> bool:
        names = (name for name, _ in application.settings.least_ready)
        return LEAST_READY in annotations_of(service) or any(name.matches(key_with_kind(service)) for name in names)

    stores = [
        each for each in sets if _MAJORITY.fullmatch(quorum_store_in(each))
        and not any(selects(service, each) and is_chosen(service) for service in services)
    ]
    for service in services:
        if count := sum(pod_count(each) for each in stores if selects(service, each)):
            yield key_of(service), count // 2 + 1
