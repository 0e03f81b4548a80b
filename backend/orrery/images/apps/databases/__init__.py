"""Databases in containers: they keep what clients write, in files of their container or its volumes.

Each has a module of its name. The modules that end in ``_wire`` speak their own protocols, for real clients behind
``kubectl port-forward``. ``sql`` is a small SQL engine (pure). ``protocol``: simulated clients send a request with the
method ``QUERY`` over the simulated network. Its body, and that of the answer, are JSON.
"""
