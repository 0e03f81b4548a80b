"""Chapters: exercises whose steps a student takes in order. docs/reference/chapters.md describes the file.

step            the state of one step: its prediction, its task and its hints
usual_mistakes  answers to the failed commands that can occur in any step
placeholders    the words that a student must replace
inventory       what is gone or different, compared with an intact run
details         labels, settings and rights for the picture
library         the course that comes with Orrery
terms           the links from a text to the glossary

`orrery.teaching.exercises` has the attempt at a chapter, and its check.
"""
