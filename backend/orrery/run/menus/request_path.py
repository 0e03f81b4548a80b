"""The path that one Pod's request took: through DNS and Services to each Pod that handled it."""

from collections.abc import Iterator

from orrery.machinery.objects import uid_of
from orrery.machinery.resources import PODS
from orrery.records.offers import RequestHop
from orrery.records.texts import localize
from orrery.run.facts.traffic.ways import TrafficWay
from orrery.run.projections import Projections


def path_from(projections: Projections, namespace: str, name: str, since_ns: int) -> tuple[RequestHop, ...]:
    """The hops in the order in which the request made them; none if the Pod has sent nothing since then."""
    past = projections.object_versions.past(PODS, namespace, name)
    if past is None or past.versions[-1].time_ns < since_ns:
        return ()
    pod = projections.object_versions.document(past, past.versions[-1])
    client, ways = f"pod:{uid_of(pod)}", projections.traffic.ways
    flow = next((way.flow for way in ways if way.client == client), None)
    return tuple(_hops(client, [way for way in ways if way.flow == flow], shows_dns=True))


def _hops(client: str, left: list[TrafficWay], *, shows_dns: bool) -> Iterator[RequestHop]:
    """Of a client's DNS queries only the last counts. After the first hop, it is shown only if it has failed."""
    own = [way for way in left if way.client == client]
    left[:] = [way for way in left if way.client != client]
    queries, requests = ([way for way in own if way.protocol == each] for each in ("dns", "traffic"))
    for way in (*(queries[-1:] if shows_dns or not requests else ()), *requests):
        is_dns = way.protocol == "dns"
        yield RequestHop(
            service=way.asked.partition(".")[0] if is_dns else way.service.partition("/")[2], is_dns=is_dns,
            pod=way.server.partition("pod:")[2], result=localize(way.result), is_ok=way.ended == "ok",
        )
        yield from _hops(way.server, left, shows_dns=False)
