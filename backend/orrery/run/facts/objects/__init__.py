"""The Kubernetes objects in etcd.

    stored         the objects as they are now, and who watches them
    versions       every stored version, and who wrote it
    custom_kinds   the names and columns of custom resources
    observations   what controllers and kubelets last observed of each object
    reports        why components wait, and for how long each reason held
    secret_values  every value that a Secret had or was asked to have
    stored_policy  lets an authorizer decide without an API server
"""
