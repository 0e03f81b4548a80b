"""The actions of the page's menus as mishaps. A new action of the catalogue takes part without an entry here."""

from contextlib import suppress

from orrery.records.offers import ActionRequest
from orrery.run.menus.catalogue import ACTIONS
from orrery.run.menus.catalogue.subject import DELETED_SERVICE, ClusterView
from orrery.run.menus.clicks import Click
from orrery.run.simulation import Simulation

# An action, and the one that follows it in the place of a repair.
FOLLOWED_BY = {name: action.undo for name, action in ACTIONS.items() if action.undo} | {
    "broken-version": "roll-back", "set-image": "roll-back", "resources": "roll-back", "taint": "untaint",
    "pause-rollout": "resume-rollout", "autoscale": "stop-autoscaling", "budget": "remove-budget",
    "select-nodes": "any-node", "delete": "force-delete", "set-field": "roll-back",
}
# By action: the type of its subject. The applications have no ConfigMaps, Secrets or CronJobs, and the mishap
# "delete-service" has its own repair.
CLICKED = {
    name: action.on[0] for name, action in ACTIONS.items()
    if action.effect not in ("terminal", "logs") and name not in FOLLOWED_BY.values()
    and action.on[0] not in ("configmaps", "secrets", "cronjobs", DELETED_SERVICE)
}
# For forms whose defaults would change little.
_VALUES = {
    "taint": {"effect": "NoExecute"}, "scale": {"replicas": "4"}, "set-image": {"image": "nginx:nope"},
    "resources": {"requests-memory": "2Mi", "limits-memory": "2Mi"}, "traffic": {"visitors": "3"},
    "run-custom": {"priority": "high", "cpu": "3800m"}, "selector": {"value": "typo"}, "quota": {"pods": "4"},
    "set-field": {"field": "containers.0.readinessProbe.httpGet.port (8080)", "value": "81"},
}


def click(run: Simulation, action: str, address: str) -> None:
    """Nothing happens if the menu would not offer the action now."""
    with suppress(ValueError):
        Click(ClusterView(run), ActionRequest(action=action, of=address, values=_VALUES.get(action, {})))
