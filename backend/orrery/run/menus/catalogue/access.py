"""Actions that give a ServiceAccount permissions, and list those that it has."""

from orrery.kernel import localized
from orrery.machinery.resources import ROLEBINDINGS
from orrery.run.menus.catalogue.definition import FormInput, MenuAction, Values
from orrery.run.menus.catalogue.lines import kubectl
from orrery.run.menus.catalogue.subject import MenuSubject

ON = ("pods", "serviceaccounts")


def _account(it: MenuSubject) -> str:
    return str(it.spec.get("serviceAccountName", "default")) if "pods" in it.types else it.name


def _list_permissions(it: MenuSubject, _: Values) -> str:
    return kubectl(it, "auth", "can-i", "--list", f"--as=system:serviceaccount:{it.namespace}:{_account(it)}")


def _grant(it: MenuSubject, form: Values) -> str:
    name = it.view.free_name(ROLEBINDINGS, it.namespace, f"{_account(it)}-{form['role']}")
    account = f"--serviceaccount={it.namespace}:{_account(it)}"
    return kubectl(it, "create", "rolebinding", name, f"--clusterrole={form['role']}", account)


ACTIONS = (
    MenuAction(
        "permissions", localized("Permissions (can-i)"), ON, "access", effect="report",
        line=_list_permissions,
    ),
    MenuAction(
        "grant", localized("Grant a role"), ON, "key", line=_grant,
        form=lambda it: [FormInput(
            "role", localized("Role for its ServiceAccount"),
            choices=("view", "edit", "admin"),
        )],
    ),
)
