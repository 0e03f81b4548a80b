"""The commands and flags of real kubectl that are not simulated."""

from __future__ import annotations

import re

COMMANDS = ("apply edit-last-applied", "apply set-last-applied", "kuberc", "plugin")
_CHANGING = "create(?! token).*|expose|run|set .*|edit|rollout (pause|re.*)|autoscale|taint|patch|replace|label"
_CHANGING += "|annotate"
_PRINTING = f"{_CHANGING}|create token|rollout (history|undo)|scale|certificate .*|auth (reconcile|whoami)|apply|wait"
_PRINTING += "|config view"
_FLAGS = {  # by a pattern for the names of commands
    ".*": "--as-user-extra --cache-dir --disable-compression --kuberc --match-server-version --proxy-url",
    "(?!config set-credentials).*": "--password --username",
    f"{_CHANGING}|diff": "--field-manager",
    _PRINTING: "--template",
    f"{_PRINTING}|events|diff|api-resources": "--show-managed-fields",
    f"{_PRINTING}|events|get": "--allow-missing-template-keys",
    "create (?!token).*|edit|taint|replace": "--validate",
    "set .*|patch|wait|label|annotate": "--local",
    "run|logs|attach|exec|port-forward": "--pod-running-timeout",
    "apply": "--all --cascade --grace-period --openapi-patch --prune --prune-allowlist --subresource --timeout",
    "attach": "--detach-keys",
    "autoscale|expose|run": "--record",
    "cluster-info dump": "--output-directory --pod-running-timeout",
    "config set": "--set-raw-bytes",
    "config set-credentials": "--auth-provider --auth-provider-arg --exec-api-version --exec-arg --exec-command "
                              "--exec-env --exec-interactive-mode --exec-provide-cluster-info",
    "config view": "--merge",
    "cp": "--no-preserve --retries",
    "create": "--edit -l|--selector --windows-line-endings",
    "create (configmap|secret .*)": "--append-hash",
    "create secret docker-registry": "--from-file",
    "delete": "-i|--interactive",
    "diff": "--concurrency --force-conflicts --prune --prune-allowlist --server-side --show-secrets",
    "drain": "--chunk-size --skip-wait-for-delete-timeout",
    "edit": "--output-patch --save-config --subresource --windows-line-endings",
    "events": "--chunk-size",
    "exec": "-f|--filename",
    "explain": "--max-depth",
    "expose": "--external-ip --load-balancer-ip --override-type --overrides --save-config",
    "kustomize": "--enable-alpha-plugins --enable-helm --helm-command --load-restrictor",
    "logs": "--ignore-errors --insecure-skip-tls-verify-backend --max-log-requests",
    "proxy": "--accept-hosts --accept-paths --api-prefix --append-server-path --disable-filter --keepalive "
             "--reject-methods --reject-paths -u|--unix-socket -w|--www -P|--www-prefix",
    "replace": "--subresource --wait",
    "rollout history": "-o|--output",
    "run": "--cascade --detach-keys --force --grace-period -k|--kustomize --override-type -R|--recursive --timeout "
           "--wait",
    "scale": "--resource-version",
    "set env": "--resolve",
    "set selector": "--resource-version",
    "top .*": "--show-swap",
}


def flags_of(command: str) -> str:
    return " ".join(flags for pattern, flags in _FLAGS.items() if re.fullmatch(pattern, command))
