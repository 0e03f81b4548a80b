"""Custom resources, as pure functions: what a CustomResourceDefinition makes of the objects of its kinds.

kinds      the definition's kinds as ``Resource``: begin here
kind       what one version does with an object
pruning    unknown fields and defaults
checks     the schema; ``rules``: its CEL rules
strategy   status and generation
columns    ``kubectl get``; ``paths``: the JSON paths of columns and scale
conversion what a conversion webhook is asked, and may answer
structure  whether a schema is structural: what a definition itself may contain
"""
