"""Who may reach this server, and what they may do.

hosts         the names and addresses of this server, and the check of Host headers
public_url    its address behind a proxy, and the path below which the page is there
people        the people who use the server, their roles and limits; the class list and its codes
people_file   keeps them on the disk
voters        whose vote a request is
branch_limits how many branches a person may have
locks         which branches a person may see, and what an exam or an exercise keeps from them
guard         checks each request with hosts, people, locks and the table in `orrery.server.web.routes`
log           who did what
secret_values who may share a run with the values of its Secrets

With `orrery serve --class` there are three roles. The *presenter* may do everything. A *participant* acts only in
branches of their own. A *viewer* looks at everything, and becomes a participant by making a branch.
"""
