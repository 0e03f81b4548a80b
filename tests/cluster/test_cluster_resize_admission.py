"""The API server refuses a resize that can never fit on the Pod's node."""

import pytest
from terminal_client import fresh

pytestmark = pytest.mark.integration


def test_a_resize_beyond_the_node_is_forbidden() -> None:
    terminal = fresh()
    resources = '{"spec":{"containers":[{"name":"web","image":"nginx","resources":{"requests":%s}}]}}'
    terminal.run(f"""kubectl run web --image=nginx --overrides='{resources % '{"cpu":"1","memory":"1Gi"}'}'""")
    terminal.run("kubectl wait --for=condition=Ready pod/web", limit_s=40)

    def resize(requests: str) -> str:
        return terminal.run(f"kubectl patch pod web --subresource resize -p '{resources % requests}'")

    assert resize('{"cpu":"1000"}') == (
        'Error from server (Forbidden): pods "web" is forbidden: '
        "node didn't have enough allocatable resources: cpu, requested: 1000000, allocatable: 4000\n"
    )
    assert "allocatable: 4000; memory, requested: 1099511627776," in resize('{"cpu":"5","memory":"1Ti"}')
    assert resize('{"cpu":"4"}') == "pod/web patched\n"
