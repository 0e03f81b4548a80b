"""No request that is generated from /openapi.json causes an internal error, or gets an undescribed response."""

import pytest
from request_examples import SLOW

pytestmark = pytest.mark.integration

SEED = 1
# The secret has been used up, and no other machine can reach a server on the loopback address.
ALWAYS_REFUSED = ["POST /api/access/presenter", "GET /api/access/code.svg"]


def test_a_sample_of_generated_requests_finds_nothing(tmp_path):
    from generated_requests import SAMPLE, ApiTester, start_server, tested_routes  # Schemathesis loads slowly

    server = start_server(tmp_path)
    try:
        tester = ApiTester(server, SEED, SAMPLE)
        with tester.watching():
            for key in tested_routes():
                if key not in SLOW:
                    tester.test(key)
        assert not tester.findings, "\n\n".join(f"{finding}\n{request}" for finding, request in tester.findings.items())
        assert [key for key, statuses in tester.statuses.items() if min(statuses) >= 400] == ALWAYS_REFUSED
    finally:
        server.close()


def test_the_routes_that_are_left_out_exist():
    from generated_requests import LEFT_OUT, ROUTES

    assert {key for keys in (*LEFT_OUT.values(), SLOW) for key in keys} <= {*ROUTES}
