"""Authorization: whether a user may do what a request asks for.

    authorizer.py         asks the authorizers in the configured order (--authorization-mode); the first opinion counts
    rbac.py               roles and bindings, from the watch cache
    node.py               what kubelets may do, and with which objects
    abac.py               a policy file                      webhook.py     another server decides
    escalation.py         nobody can give permissions that they do not have
    additional_checks.py  what a request needs beyond its verb
    device_claims.py      who may allocate a ResourceClaim, report on its devices, or ask for admin access
    selectors.py          the selectors of a request or of a review, for authorizers that look at them
    parameters.py         who writes an admission policy may read its parameters
    explanation.py        why, or why not: the rules that were checked, and those that would allow it

Default roles and bindings are in ``orrery.apiserver.policy``.
"""
