"""user, role and auth: users and their permissions."""

from __future__ import annotations

from typing import Any

from orrery.etcd.requests.auth import (
    AuthDisable,
    AuthEnable,
    AuthNamesResponse,
    AuthRoleAdd,
    AuthRoleDelete,
    AuthRoleGet,
    AuthRoleGetResponse,
    AuthRoleGrantPermission,
    AuthRoleList,
    AuthRoleRevokePermission,
    AuthStatus,
    AuthStatusResponse,
    AuthUserAdd,
    AuthUserChangePassword,
    AuthUserDelete,
    AuthUserGet,
    AuthUserGrantRole,
    AuthUserList,
    AuthUserRevokeRole,
    Permission,
)
from orrery.etcd.requests.header import Secret
from orrery.etcd.requests.kv import FROM_KEY, prefix_end, printable
from orrery.etcd_api import encoding
from orrery.etcd_api.messages import rpc_pb2
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.terminal.etcdctl.context import EtcdctlContext
from orrery.terminal.etcdctl.messages import print_header, print_json
from orrery.userland.options import UsageError


async def _change(context: EtcdctlContext, request: object, message: Any, words: str) -> int:
    """Send a change, and print that it is done."""
    context.flow("request", f"etcdctl {context.name}", "etcd")
    answer = encoding.only_header(message)(await context.client().ask(request))
    if context.output == "json":
        print_json(context, answer)
    elif context.output == "fields":
        print_header(context, answer)
    else:
        context.print(words)
    return 0


def _names(context: EtcdctlContext, count: int, lacking: str) -> list[str]:
    if len(context.arguments) != count:
        raise UsageError(lacking)
    return context.arguments


# ------------------------------------------------------------------------------------------------------ users


async def user_add(context: EtcdctlContext) -> int:
    (given,) = _names(context, 1, "user add command requires user name as its argument")
    name, colon, password = given.partition(":")
    if not name:
        raise UsageError("empty user name is not allowed")
    bare = "no-password" in context.options
    if not colon and not bare:
        password = context.options.last("new-user-password") or await _typed(context, f"Password of {name}: ")
    return await _change(
        context, AuthUserAdd(name, Secret(password), bare), rpc_pb2.AuthUserAddResponse, f"User {name} created"
    )


async def user_delete(context: EtcdctlContext) -> int:
    (name,) = _names(context, 1, "user delete command requires user name as its argument")
    return await _change(context, AuthUserDelete(name), rpc_pb2.AuthUserDeleteResponse, f"User {name} deleted")


async def user_passwd(context: EtcdctlContext) -> int:
    (name,) = _names(context, 1, "user passwd command requires user name as its argument")
    password = Secret(await _typed(context, f"Password of {name}: "))
    message = rpc_pb2.AuthUserChangePasswordResponse
    return await _change(context, AuthUserChangePassword(name, password), message, "Password updated")


async def _typed(context: EtcdctlContext, prompt: str) -> str:
    if context.options.last("interactive", "true") != "false":
        context.invocation.stdout(prompt)
    stdin = context.invocation.stdin
    return (await stdin.line() if stdin is not None else None) or ""


async def user_grant_role(context: EtcdctlContext) -> int:
    name, role = _names(context, 2, "user grant command requires user name and role name as its argument")
    message = rpc_pb2.AuthUserGrantRoleResponse
    return await _change(context, AuthUserGrantRole(name, role), message, f"Role {role} is granted to user {name}")


async def user_revoke_role(context: EtcdctlContext) -> int:
    name, role = _names(context, 2, "user revoke-role requires user name and role name as its argument")
    message = rpc_pb2.AuthUserRevokeRoleResponse
    return await _change(context, AuthUserRevokeRole(name, role), message, f"Role {role} is revoked from user {name}")


async def user_get(context: EtcdctlContext) -> int:
    (name,) = _names(context, 1, "user get command requires user name as its argument")
    found: AuthNamesResponse = await context.client().ask(AuthUserGet(name))
    if context.output == "json":
        print_json(context, encoding.user_get(found))
        return 0
    context.print(f"User: {name}")
    if "detail" in context.options:
        for role in found.names:
            context.print("")
            await _show_role(context, role)
        return 0
    context.print("Roles:" + "".join(f" {role}" for role in found.names))
    return 0


async def user_list(context: EtcdctlContext) -> int:
    return await _list(context, AuthUserList(), encoding.user_list)


async def _list(context: EtcdctlContext, request: object, make: Any) -> int:
    found: AuthNamesResponse = await context.client().ask(request)
    if context.output == "json":
        print_json(context, make(found))
        return 0
    if context.output == "fields":
        print_header(context, make(found))
        context.print(f'"Roles" :{"".join(f" {name!r}" for name in found.names)}'.replace("'", '"'))
        return 0
    for name in found.names:
        context.print(name)
    return 0


# ------------------------------------------------------------------------------------------------------ roles


async def role_add(context: EtcdctlContext) -> int:
    (role,) = _names(context, 1, "role add command requires role name as its argument")
    return await _change(context, AuthRoleAdd(role), rpc_pb2.AuthRoleAddResponse, f"Role {role} created")


async def role_delete(context: EtcdctlContext) -> int:
    (role,) = _names(context, 1, "role delete command requires role name as its argument")
    return await _change(context, AuthRoleDelete(role), rpc_pb2.AuthRoleDeleteResponse, f"Role {role} deleted")


async def role_list(context: EtcdctlContext) -> int:
    return await _list(context, AuthRoleList(), encoding.role_list)


async def role_get(context: EtcdctlContext) -> int:
    (role,) = _names(context, 1, "role get command requires role name as its argument")
    if context.output == "json":
        print_json(context, encoding.role_get(await context.client().ask(AuthRoleGet(role))))
    else:
        await _show_role(context, role)
    return 0


async def _show_role(context: EtcdctlContext, role: str) -> None:
    found: AuthRoleGetResponse = await context.client().ask(AuthRoleGet(role))
    context.print(f"Role {role}")
    if role == "root" and not found.permissions:
        context.print("KV Read:\n\t[, <open ended>\nKV Write:\n\t[, <open ended>")
        return
    for title, kinds in (("KV Read:", ("READ", "READWRITE")), ("KV Write:", ("WRITE", "READWRITE"))):
        context.print(title)
        for permission in found.permissions:
            if permission.type in kinds:
                context.print(f"\t{_range_words(permission)}")


def _range_words(permission: Permission) -> str:
    key, end = permission.key, permission.range_end
    if end is None:
        return printable(key)
    if end == FROM_KEY:
        return f"[{printable(key)}, <open ended>"
    prefix = f" (prefix {printable(key)})" if end == prefix_end(key) else ""
    return f"[{printable(key)}, {printable(end)}){prefix}"


async def role_grant_permission(context: EtcdctlContext) -> int:
    arguments = context.arguments
    if len(arguments) < 3:
        raise UsageError(
            "role grant-permission command requires role name, permission type, and key [endkey] as its argument"
        )
    kind = arguments[1].upper()
    if kind not in ("READ", "WRITE", "READWRITE"):
        raise UsageError(f"invalid permission type: {arguments[1]}")
    key, end = _range_of(context, arguments[2:], "grant-permission")
    request = AuthRoleGrantPermission(arguments[0], Permission(kind, key, end))
    return await _change(context, request, rpc_pb2.AuthRoleGrantPermissionResponse, f"Role {arguments[0]} updated")


async def role_revoke_permission(context: EtcdctlContext) -> int:
    arguments = context.arguments
    if len(arguments) < 2:
        raise UsageError("role revoke-permission command requires role name and key [endkey] as its argument")
    key, end = _range_of(context, arguments[1:], "revoke-permission")
    what = f"key {printable(key)}" if end is None else (
        f"range [{printable(key)}, <open ended>" if end == FROM_KEY else f"range [{printable(key)}, {printable(end)})"
    )
    words = f"Permission of {what} is revoked from role {arguments[0]}"
    request = AuthRoleRevokePermission(arguments[0], key, end)
    return await _change(context, request, rpc_pb2.AuthRoleRevokePermissionResponse, words)


def _range_of(context: EtcdctlContext, keys: list[str], name: str) -> tuple[bytes, bytes | None]:
    options = context.options
    if "prefix" in options and "from-key" in options:
        raise UsageError("--from-key and --prefix flags are mutually exclusive")
    if len(keys) > 1 and ("prefix" in options or "from-key" in options):
        raise UsageError(f"unexpected endkey argument with --{'prefix' if 'prefix' in options else 'from-key'} flag")
    key = bytes_of(keys[0])
    if "prefix" in options:
        return (key, prefix_end(key)) if key else (b"\0", FROM_KEY)
    if "from-key" in options:
        return key or b"\0", FROM_KEY
    return key, bytes_of(keys[1]) if len(keys) > 1 else None


# ------------------------------------------------------------------------------------------------------ auth


async def enable(context: EtcdctlContext) -> int:
    return await _change(context, AuthEnable(), rpc_pb2.AuthEnableResponse, "Authentication Enabled")


async def disable(context: EtcdctlContext) -> int:
    return await _change(context, AuthDisable(), rpc_pb2.AuthDisableResponse, "Authentication Disabled")


async def status(context: EtcdctlContext) -> int:
    found: AuthStatusResponse = await context.client().ask(AuthStatus())
    if context.output == "json":
        print_json(context, encoding.auth_status(found))
    else:
        enabled = str(found.enabled).lower()
        context.print(f"Authentication Status: {enabled}\nAuthRevision: {found.auth_revision}")
    return 0
