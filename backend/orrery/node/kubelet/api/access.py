"""Who may use the kubelet's API: it asks the API server who sent a token, and what that user may do on its node
(``pkg/kubelet/server/auth.go``)."""

from __future__ import annotations

from orrery.client.delegated_access import ANONYMOUS, VERBS, AccessReviews, bearer_token, user_of_certificate
from orrery.kernel import RpcError
from orrery.machinery.wire import ApiRequest, ApiResponse, StatusError
from orrery.node.kubelet.config import KubeletConfig

_SUBRESOURCES = {
    "stats": ["stats"], "metrics": ["metrics"], "logs": ["log"], "checkpoint": ["checkpoint"],
    "pods": ["pods", "proxy"], "runningpods": ["pods", "proxy"], "healthz": ["healthz", "proxy"],
    "configz": ["configz", "proxy"],
}
_NOBODY = ApiResponse(401, "Unauthorized")


async def refusal(reviews: AccessReviews, config: KubeletConfig, request: ApiRequest) -> ApiResponse | None:
    """The answer to a client that may not send this request; None: it may."""
    token, node = bearer_token(request), config.node_name
    if not token and not request.user and not config.anonymous:
        return _NOBODY
    try:
        user = user_of_certificate(request) or (await reviews.user_of_token(token) if token else ANONYMOUS)
        if user is None:
            return _NOBODY
        if config.allows_all:
            return None
        verb = VERBS.get(request.method, "")
        wanted = _SUBRESOURCES.get(request.path.strip("/").partition("/")[0], ["proxy"])
        for part in wanted:
            attributes = {"verb": verb, "version": "v1", "resource": "nodes", "name": node, "subresource": part}
            if await reviews.is_allowed(user, resourceAttributes=attributes):
                return None
    except (StatusError, RpcError):
        return _NOBODY
    shown = f"user={user.get('username')}, verb={verb}, resource=nodes, subresource(s)=[{' '.join(wanted)}]"
    return ApiResponse(403, f"Forbidden ({shown})\n")
