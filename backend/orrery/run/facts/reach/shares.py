"""Where the requests to a Service go, and how many of them get an answer there."""

from orrery.node.traffic.forecast import Target
from orrery.run.facts.reach.service import ReachedService, RequestRoute


def receivers_of(service: ReachedService) -> dict[str, bool]:
    """Returns the uids of the Pods that requests are sent to, each with whether all of those get an answer."""
    uids = {each.ip: uid for uid, each in service.endpoints.items()}
    found: dict[str, bool] = {}
    for route in service.clients:
        for target, answers in _ends(service, route).items():
            if uid := uids.get(target.ip) or service.server(target).uid:
                found[uid] = found.get(uid, True) and answers
    return found


def answered_share(service: ReachedService) -> float | None:
    """Returns the share of requests that reach a server, if all clients and endpoints take equal turns. It is unknown
    where an obstacle stops only some connections."""
    obstacles = (each for route in service.clients for each in (*route.of_lookup, *service.obstacles(route)))
    if not service.clients or not all(each.is_certain for each in obstacles):
        return None
    if any(route.resolves and route.of_lookup for route in service.clients):
        return None
    ends = (_ends(service, route) for route in service.clients)
    return sum(sum(each.values()) / len(each) for each in ends if each) / len(service.clients)


def _ends(service: ReachedService, route: RequestRoute) -> dict[Target, bool]:
    if not route.resolves:
        return {}
    stopped = {each.target: False for each in route.way.obstacles if each.target is not None}
    return stopped | {target: service.server(target).may_answer for target in route.way.targets}
