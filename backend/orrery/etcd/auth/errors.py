"""Errors of the Auth service, in etcd's own words (api/v3rpc/rpctypes/error.go)."""

from __future__ import annotations

from orrery.etcd.errors import FAILED_PRECONDITION, INVALID_ARGUMENT, EtcdError

PERMISSION_DENIED = "PermissionDenied"
UNAUTHENTICATED = "Unauthenticated"


def root_user_not_exist() -> EtcdError:
    return EtcdError(FAILED_PRECONDITION, "etcdserver: root user does not exist")


def root_role_not_exist() -> EtcdError:
    return EtcdError(FAILED_PRECONDITION, "etcdserver: root user does not have root role")


def user_exists() -> EtcdError:
    return EtcdError(FAILED_PRECONDITION, "etcdserver: user name already exists")


def user_empty() -> EtcdError:
    return EtcdError(INVALID_ARGUMENT, "etcdserver: user name is empty")


def user_not_found() -> EtcdError:
    return EtcdError(FAILED_PRECONDITION, "etcdserver: user name not found")


def role_exists() -> EtcdError:
    return EtcdError(FAILED_PRECONDITION, "etcdserver: role name already exists")


def role_not_found() -> EtcdError:
    return EtcdError(FAILED_PRECONDITION, "etcdserver: role name not found")


def role_empty() -> EtcdError:
    return EtcdError(INVALID_ARGUMENT, "etcdserver: role name is empty")


def auth_failed() -> EtcdError:
    return EtcdError(INVALID_ARGUMENT, "etcdserver: authentication failed, invalid user ID or password")


def no_password_user() -> EtcdError:
    """etcd has no gRPC code for this one."""
    return EtcdError("Unknown", "auth: authentication failed, password was given for no password user")


def permission_denied() -> EtcdError:
    return EtcdError(PERMISSION_DENIED, "etcdserver: permission denied")


def role_not_granted() -> EtcdError:
    return EtcdError(FAILED_PRECONDITION, "etcdserver: role is not granted to the user")


def permission_not_granted() -> EtcdError:
    return EtcdError(FAILED_PRECONDITION, "etcdserver: permission is not granted to the role")


def auth_not_enabled() -> EtcdError:
    return EtcdError(FAILED_PRECONDITION, "etcdserver: authentication is not enabled")


def invalid_auth_token() -> EtcdError:
    return EtcdError(UNAUTHENTICATED, "etcdserver: invalid auth token")


def invalid_auth_management() -> EtcdError:
    return EtcdError(INVALID_ARGUMENT, "etcdserver: invalid auth management")


def auth_revision_old() -> EtcdError:
    return EtcdError(INVALID_ARGUMENT, "etcdserver: revision of auth store is old")
