"""Exercises: a cluster with a problem, and goals that check themselves. docs/reference/exercises.md describes the file.

The beginning of an exercise, each hint and each result of a copy is an input of the run, but none is in its trace. So
an attempt continues wherever its run is replayed, and checking never changes the digest.

exercise_run     the part of a run that has the attempt: begin here
attempt          its goals, rules and hints, checked once a second
chapter_attempt  the same for a chapter, which has steps
variants         the values that a seed gives
goals            the state of one goal
progress         how far it has come, for lists and the roster
student_actions  what the student has changed; `command_kinds`: what a line's text says about that
shortcuts        the inputs that an exercise refuses
performing       carries out the actions of a file
trials           tries goals about the future, on `copies` of the run, which are forks or replays
decisive_action  finds the action behind a setback
side_work        these two, for a run that must not wait
fault_story      for the debrief
chapter_damage   finds out whether a chapter can still be finished; `damage_watch` decides when
checking         proves that solutions pass, and that waiting and cheats do not; `chapter_checking` plays a chapter
typist           types for these two, as a student does
hand_in          a student's attempts as a file, and how they are repeated
signatures       signs exam hand-ins, and checks their signatures
grading          the points of a hand-in
doubts           where the replay of a hand-in may have left what the student saw
publishing       what students get of a lecturer's file
library          the exercises that come with Orrery
"""
