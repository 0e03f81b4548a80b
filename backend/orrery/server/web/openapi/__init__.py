"""Generates the description of the HTTP API.

docstrings    reads a route's summary, and the meaning of its parameters and status codes, from its handler's docstring
handlers      finds the handlers of each route, and what they read and return
document      combines these with the route table and the models' schemas

A handler's docstring is the route's public description:

    Returns a chapter of the recording.

    Further paragraphs are optional.

    `number`: The chapter's number.
    404: The chapter is no longer stored.

Types and limits come from the signature. A handler that reads or returns plain bytes declares them with the decorators
in `orrery.runner.contents`.
"""
