"""The exercises of a server, and each student's attempts at them.

A *student* is known by the `owner` of their branches: "" for the presenter, and for everybody without a class.

exercise_service  what a student asks: open, undo, restart, help, hand in
catalogue         the exercises and exams that can be opened
courses           a course's chapters and glossary, for the page
kept              attempts on the disk, with their progress
results           the best of the attempts that one has replaced
attempt_branches  the branches in which attempts play, for as long as they are used
settling          runs on the attempts that were stopped soon after a change
prepared          the pool of processes with a prepared exercise, whose copies become attempts
browsers          attempts that run in students' browsers; `claims` checks what these report
exam_service      begins, ends and closes exams
exams             each student's clock in an exam; `exam_files`: copies of the exams that were begun
class_list        reads the lecturer's list of students
presenting        keeps private tasks out of the presenter's view that the class follows
overview          the list for a student, and the roster for the presenter
"""
