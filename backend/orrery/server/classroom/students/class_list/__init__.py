"""Reads a class list: a table of ids and names, as a spreadsheet or a learning platform saves it.

A list is read correctly, or refused with a ValueError that names the cause. Titles, headers and totals are skipped.

table    the rows and cells of the file
columns  which columns have the ids and the names
garbled  which names were decoded wrongly
reading  which rows are students
"""

from orrery.server.classroom.students.class_list.reading import ListedStudent, read_class_list
from orrery.server.classroom.students.class_list.table import MOST_LISTED

__all__ = ["MOST_LISTED", "ListedStudent", "read_class_list"]
