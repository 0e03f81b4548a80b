"""Teaches lessons on a server. Each section is recorded once; pages play the recordings.

position        the class's position and votes, as a pure state machine: begin here
teaching        its state, and the file that keeps it through a crash
ballots         the votes on a question, and all votes as CSV
lesson_service  carries out the state machine's effects
views           what the class is told, and what only the presenter is
script          all of a lesson, for a page that plays it by itself
library         the lessons that can be started
releases        which of the lecturer's own lessons students may study
preparing       records sections in the background; `section_cache` keeps them on the disk
recorders       the processes that record them
live_copy       a live run at the moment of a prepared step
class_folder    where the lesson's state and the class's people are in the data folder
hand_in_key     the key that signs exam hand-ins
students/       exercises, exams and the roster
"""
