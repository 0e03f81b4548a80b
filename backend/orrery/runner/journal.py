"""Writes a run's actions and position to its folder."""

from orrery.runner.run_folder import Journal

__all__ = ["Journal"]
