"""The rules that permit or refuse a request: RBAC, admission policies, Pod Security, quotas and limits."""
