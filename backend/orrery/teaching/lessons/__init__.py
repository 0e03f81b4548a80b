"""Lessons: YAML files with parts and steps, which become scenes. docs/reference/lessons.md describes the file.

A lesson plays on several clusters. The steps that share one are a *section*, and each section is played as a scene.

format         the file's keys, from which its JSON Schema is made
reading        from a text to a lesson, or to mistakes with their lines
library        the lessons in `files/`
clusters       the cluster that a step names
outline        a lesson as sections and captions
playing        from a section to a scene
settling       tries a table's row until nothing more will change
actions        the steps of a scene for each action
observations   what conditions can see
inserting      texts with their values
client_requests how the requests of each app have ended
pod_contents   the logs and files of an app
allowed_traffic what NetworkPolicies allow an app
user_rights    what RBAC allows a user
computed_map   a variable that has a value for any key
spreadsheet    CSV of votes and grades
showing        the picture of a step, and its subjects
cluster_file   a cluster's file, with what each line has created
checking       plays a lesson with several seeds, and estimates its duration
guessing       warns if one position, or the longest option, is usually right
expressions/   finds wrong fields and names in expressions
suggestions    what a wrong name may have meant
recording      turns what a person has done into steps
class_concepts the lecture's concepts about the class itself, for `orrery atlas`
"""
