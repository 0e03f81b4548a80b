"""CEL, the Common Expression Language, with Kubernetes' functions: rules of custom resources, admission policies.

    evaluation   compiles an expression and evaluates it: begin here
    syntax       the syntax tree; grammar: its parser, from the grammar of cel-python
    checking     errors that show before any object does; types, signatures, macros, places: its parts
    costs        what an expression costs at most; admission: the variables of policies and webhooks
    values       types that JSON lacks; errors
    functions    the standard functions; texts, lists, kubernetes: the extensions

``program(text).evaluate({"self": ...})`` gives the value, or raises ``CelError``. Evaluations have
a cost limit, as in a real cluster (``scope``).
"""

from orrery.machinery.cel.evaluation import Program, program
from orrery.machinery.cel.values import CelError, Timestamp

__all__ = ["CelError", "Program", "Timestamp", "program"]
