"""``promtool query instant SERVER QUERY``, as in the image of Prometheus."""

from __future__ import annotations

from urllib.parse import quote

import orjson

from orrery.images.addons.prometheus.evaluation import shown
from orrery.kernel import RpcError
from orrery.node.traffic.fetch import fetch
from orrery.node.traffic.network import PodNetwork
from orrery.userland.http_client import HttpTarget, parse
from orrery.userland.program import Execution

USAGE = "usage: promtool query instant <server> <expr>\n"


async def promtool(execution: Execution) -> int:
    network = execution.parts[PodNetwork]
    match execution.arguments:
        case ("query", "instant", server, query):
            return await _query(network, execution, server.rstrip("/"), query)
    execution.stderr(f"promtool: error: only query instant is simulated\n{USAGE}")
    return 1


async def _query(network: PodNetwork, execution: Execution, server: str, query: str) -> int:
    url = f"{server}/api/v1/query?query={quote(query)}"
    try:
        answer = await fetch(network, execution, HttpTarget(parse(url), agent="promtool"))
        document = orjson.loads(answer.text)
    except (RpcError, ValueError) as error:
        execution.stderr(f'query error: Post "{server}/api/v1/query": {error}\n')
        return 1
    if document["status"] != "success":
        execution.stderr(f"query error: {document['errorType']}: {document['error']}\n")
        return 1
    result = document["data"]["result"]
    if document["data"]["resultType"] != "vector":
        execution.stdout(f"{document['data']['resultType']}: {result[1]} @[{result[0]}]\n")
        return 0
    execution.stdout("".join(f"{shown(one['metric'])} => {one['value'][1]} @[{one['value'][0]}]\n" for one in result))
    return 0
