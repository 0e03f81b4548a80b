"""Decides how fast virtual time passes for viewers. It never changes the result of a run.

controller  the pace of a run: cinematic, real-time or fastest
reading_pace  the cinematic pace while pages play a story; story_pace is that of scenes and exercises
slices      interrupts a stretch of virtual time that takes too long
step_hold   where the run pauses after Page Down
patience    how long real clients may wait, so that viewers can follow
retries     recognizes requests that only repeat a failed one
"""
