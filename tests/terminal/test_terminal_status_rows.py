"""The rows of desired and actual state."""

from orrery.terminal.kinds.status_rows import condition_rows


def test_an_autoscaler_that_has_not_scaled_to_zero_is_as_desired() -> None:
    conditions = [{"type": kind, "status": "False"} for kind in ("ScaledToZero", "AbleToScale")]
    assert [row.state for row in condition_rows({"status": {"conditions": conditions}})] == ["good", "moving"]
