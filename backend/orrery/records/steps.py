"""The address of a prepared step."""

from pydantic import Field

from orrery.records.base import Model


class StepAddress(Model):
    """`key`: of its section."""
    key: str = Field(max_length=64)
    step: int = Field(ge=0)
