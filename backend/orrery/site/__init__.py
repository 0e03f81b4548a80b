"""Writes a static site: the page, and Orrery itself for Pyodide (`orrery.in_browser`).

    building      the site's folder: begin here
    worker_files  what the page's worker fetches
    parts         Pyodide and the wheels, by the lock files in `locks/`
    packs         compiled Python packages, which the worker unpacks when they are imported
    opening       the recording that plays until the cluster is live
    licences      of everything that the site contains
"""
