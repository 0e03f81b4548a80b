"""Teaches a lesson on a server: one at a time, for all its pages.

conductor    where the lesson is, and what each command does
section_run  a section of the lesson in a branch of its own, prepared before it is needed
teaching     what is kept through a crash: the place, the clock, votes and tables
class_folder where that and the class's people are in the data folder
ballots      the votes on a question, and all votes as CSV
views        what the class is told, and what only the presenter is
shelf        the lessons that can be started
students/    exercises, exams and the roster
"""
