"""The handlers of all routes on the page's port, in one file for each area.

Most requests under /api are passed on to the run of their branch, which answers them (`orrery.runner.api`). What
concerns several runs, or none, is answered here. Requests that change something are POSTs. A refusal is one sentence
and the field that it is about.
"""
