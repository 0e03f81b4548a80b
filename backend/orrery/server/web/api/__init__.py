"""The page's HTTP API.

Most requests are passed on to the run of their branch, which answers them (`orrery.runner.api`). What concerns several
runs, or none, is answered here, one file an area. Requests that change something are POSTs. A refusal is one sentence
and the field that it is about.
"""
