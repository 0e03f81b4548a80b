"""The roles and bindings that every cluster has (``plugin/pkg/auth/authorizer/rbac/bootstrappolicy``).

    rules.py         how the tables write rules     people.py        cluster-admin, admin, edit, view ...
    components.py    scheduler, kubelet, proxy ...  controllers.py   one role for each controller
    bindings.py      who has them                   startup.py       creates what is missing when a server starts
"""
