"""Which containers are started again after they have ended (``ContainerShouldRestart``)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

Container = Mapping[str, Any]
ALL = "RestartAllContainers"


def rule_for(container: Container, exit_code: int) -> str:
    """The action of the container's first restart rule for this exit code; "" if none matches."""
    for rule in container.get("restartPolicyRules") or ():
        codes = rule.get("exitCodes") or {}
        if (exit_code in (codes.get("values") or ())) == (codes.get("operator") == "In"):
            return str(rule.get("action"))
    return ""


def policy_of(spec: Mapping[str, Any], container: Container) -> str:
    """The container's own restart policy, or else the Pod's."""
    return str(container.get("restartPolicy") or spec.get("restartPolicy") or "Always")


def restarts_after(spec: Mapping[str, Any], container: Container, exit_code: int) -> bool:
    """Whether a container that ended with this code is started again: its first matching rule decides, then its own
    policy, then the Pod's. An init container that has succeeded stays ended."""
    if rule_for(container, exit_code):
        return True
    policy = policy_of(spec, container)
    return policy == "Always" or (policy == "OnFailure" and exit_code != 0)
