"""Writes a static site: the page, and Orrery itself for Pyodide (`orrery.site.browser`).

    building      the site's folder: begin here
    worker_files  what the page's worker fetches
    parts         Pyodide and the wheels, by the lock files in `locks/`
    packs         the Python modules: those that the start needs, and the others
    bytecode      compiles one module; Pyodide runs it
    opening       the recording that plays until the cluster is live
    licences      of everything that the site contains
"""
