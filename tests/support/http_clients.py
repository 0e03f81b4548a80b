"""HTTP clients for real servers."""

import httpx
from waiting import HANG_S


def http_client(address: str, **options: object) -> httpx.Client:
    """It opens a connection for each request. The server closes an idle one after five seconds, and unlike a browser,
    httpx does not send a request again that meets this."""
    limits = httpx.Limits(max_keepalive_connections=0)
    return httpx.Client(base_url=address, timeout=HANG_S, trust_env=False, limits=limits, **options)
