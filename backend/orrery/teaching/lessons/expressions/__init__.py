"""Finds the expressions of a lesson that cannot do what they say, because of a wrong field, name or type.

places     where a file has expressions
variables  the schemas of the variables
run_names  notes the objects, apps and hosts that runs have
values     what is known about a value without evaluating it
walk       goes through one expression
mistakes   judges a lesson or an exercise: begin here
"""
