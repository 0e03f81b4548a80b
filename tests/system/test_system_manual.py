"""The demo and the manual are served on this operating system."""

from contextlib import closing

import pytest
from http_clients import http_client
from live_server import AS_USERS_DO, LiveServer

pytestmark = [pytest.mark.integration, pytest.mark.portable]


def test_the_demo_and_the_manual_are_served(tmp_path):
    with closing(LiveServer(tmp_path, "--demo", program=AS_USERS_DO)) as server, http_client(server.address) as page:
        assert "cart" in page.get("/api/objects?resource=deployments").text
        assert "한 / EN" in page.get("/manual/start/tour.html").text
        assert page.get("/manual/manual.css").headers["content-type"].startswith("text/css")
        assert "kind: Deployment" in page.get("/manual/project/examples/bookshop.yaml").text
