"""Requests from programs written for an earlier release are still accepted."""

import pytest

from orrery.records.actions import FaultRequest
from orrery.runner.api.actions import fault_arguments


@pytest.mark.parametrize(("sent", "value"), [
    ({"fault": "slow-disk", "extra_ms": "5"}, 5.0),
    ({"fault": "drop-link", "probability": "0.5"}, 0.5),
    ({"fault": "cut-link", "one_way": "true"}, True),
    ({"fault": "crash-host", "host": "1"}, "1"),
    ({"fault": "slow-disk", "extra_ms": "long"}, "long"),
])
def test_numbers_and_flags_of_a_fault_can_be_sent_as_text(sent: dict[str, str], value: object) -> None:
    assert list(fault_arguments(FaultRequest.model_validate(sent)).values()) == [value]
