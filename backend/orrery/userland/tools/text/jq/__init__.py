"""jq, with the part of its language that scripts usually need.

grammar     text to a tree
values      order, arithmetic and printing of JSON values
evaluation  runs a tree; ``functions``: the built-in functions
command     options, input and output
"""

from orrery.userland.tools.text.jq.command import jq

__all__ = ["jq"]
