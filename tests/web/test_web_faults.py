"""Validation of fault requests, without a server."""

import pytest

from orrery.kernel.faults import FAULTS, BadArgument, find_fault
from orrery.records.actions import FaultRequest
from orrery.runner.api.actions import fault_arguments


def test_arguments_of_other_faults_are_ignored() -> None:
    request = FaultRequest.model_validate(
        {"fault": "crash-host", "host": "cp-1", "peer": None, "one_way": False, "extra_ms": 5, "groups": [["cp-1"]]}
    )
    assert fault_arguments(request) == {"host": "cp-1"}


def test_an_argument_that_no_fault_has_is_rejected() -> None:
    request = FaultRequest.model_validate({"fault": "crash-host", "host": "cp-1", "hard": True})
    with pytest.raises(BadArgument, match="crash-host does not take hard"):
        find_fault(request.fault).read(fault_arguments(request))


def test_the_error_for_an_unknown_fault_lists_all_faults() -> None:
    with pytest.raises(ValueError, match="unknown fault 'explode'") as refused:
        fault_arguments(FaultRequest(fault="explode"))
    assert all(name in str(refused.value) for name in FAULTS)
