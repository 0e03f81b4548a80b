"""Records a section of a lesson once, so that every page can play it without a run.

section_recorder   plays the section as fast as it can, and writes a file for each step
step_times         gives the moments of a step their real time
still_figures      shortens the time in which a step's figure does not change
"""
