"""Decides how fast virtual time passes for viewers. It never changes the result of a run.

controller  the pace of a run: cinematic, real-time or fastest
patience    how long real clients may wait, so that viewers can follow
retries     recognizes requests that only repeat a failed one
"""
