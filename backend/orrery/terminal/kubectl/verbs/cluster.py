"""Commands about the cluster and the client: ``cluster-info``, ``version``, ``config``, ``options``, and the
commands that this terminal does not support."""

from __future__ import annotations

import json
from typing import Any

from orrery.machinery.resources import SERVICES
from orrery.terminal.kubectl import config as kubeconfig
from orrery.terminal.kubectl.errors import ErrorList, error, usage
from orrery.terminal.kubectl.flags import GLOBAL, Flag, described
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.output.yaml_text import dump_yaml
from orrery.terminal.kubectl.tabwriter import table_writer
from orrery.terminal.kubectl.verb import Kubectl, Run, Verb
from orrery.terminal.kubectl.verbs import config_entries, credentials, dump

KUSTOMIZE = "v5.8.1"
CLIENT: dict[str, str] = {
    "major": "1", "minor": "37", "gitVersion": "v1.37.0", "gitCommit": "", "gitTreeState": "clean",
    "buildDate": "2026-01-01T00:00:00Z", "goVersion": "", "compiler": "orrery", "platform": "linux/amd64",
}
_GREEN, _YELLOW, _OFF = "\x1b[0;32m", "\x1b[0;33m", "\x1b[0m"


async def cluster_info(kubectl: Kubectl) -> int:
    namespace = kubectl.flags["namespace"] or "kube-system"
    services = await kubectl.api.items(SERVICES, namespace, labels="kubernetes.io/cluster-service=true")
    host, number = kubectl.api.access.server
    looks = kubectl.invocation.is_terminal
    green, yellow, off = (_GREEN, _YELLOW, _OFF) if looks else ("", "", "")
    address = f"https://{host}:{number}"
    kubectl.line(f"{green}Kubernetes control plane{off} is running at {yellow}{address}{off}")
    for service in services:
        metadata = service["metadata"]
        name = (metadata.get("labels") or {}).get("kubernetes.io/name", metadata["name"])
        port = next((one.get("name") for one in service["spec"].get("ports") or ()), "")
        proxied = f"{metadata['name']}:{port}" if port else metadata["name"]
        path = f"/api/v1/namespaces/{metadata['namespace']}/services/{proxied}/proxy"
        kubectl.line(f"{green}{name}{off} is running at {yellow}{address}{path}{off}")
    kubectl.out("\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n")
    return 0


async def version(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    if kubectl.arguments:
        raise error(f"extra arguments: [{' '.join(kubectl.arguments)}]")
    if flags["output"] not in ("", "json", "yaml"):
        raise error("--output must be 'yaml' or 'json'")
    own = kubectl.invocation.version or CLIENT["gitVersion"]
    client = {**CLIENT, "minor": own.split(".")[1], "gitVersion": own}
    versions: dict[str, Any] = {"clientVersion": client, "kustomizeVersion": KUSTOMIZE}
    if not flags["client"]:
        versions["serverVersion"] = await kubectl.api.ask("GET", "/version")
    if flags["output"] == "json":
        kubectl.out(json.dumps(versions, indent=2) + "\n")
    elif flags["output"] == "yaml":
        kubectl.out(dump_yaml(versions) + "\n")
    else:
        kubectl.line(f"Client Version: {own}")
        kubectl.line(f"Kustomize Version: {KUSTOMIZE}")
        if "serverVersion" in versions:
            kubectl.line(f"Server Version: {versions['serverVersion']['gitVersion']}")
    return 0


# -- config


async def view(kubectl: Kubectl) -> int:
    document = _minified(kubectl) if kubectl.flags["minify"] else kubectl.config
    if kubectl.flags["flatten"]:
        document = kubeconfig.flattened(document, kubectl.flags, kubectl.invocation.files)
    elif not kubectl.flags["raw"]:
        document = kubeconfig.redacted(document)
    printer = formats.printer(kubectl.flags, allowed=formats.FOR_CHANGES)
    kubectl.out(dump_yaml(document) if printer is None else printer(document))
    return 0


def _minified(kubectl: Kubectl) -> dict[str, Any]:
    """The kubeconfig with only what the current context uses."""
    config, name = kubectl.config, kubectl.flags["context"] or kubectl.config.get("current-context", "")
    if (context := kubeconfig.named(config, "contexts", "context", name)) is None:
        raise error("current-context must exist in order to minify")
    used = {"contexts": name, "clusters": context.get("cluster"), "users": context.get("user")}
    kept = {key: [entry for entry in config.get(key) or () if entry["name"] == used[key]] for key in used}
    return {**config, **kept, "current-context": name}


async def current_context(kubectl: Kubectl) -> int:
    name = kubectl.config.get("current-context")
    if not name:
        raise error("current-context is not set")
    kubectl.line(str(name))
    return 0


async def get_contexts(kubectl: Kubectl) -> int:
    current = kubectl.config.get("current-context")
    contexts = kubectl.config.get("contexts") or []
    wanted, output = kubectl.arguments, kubectl.flags["output"]
    if output not in ("", "name"):
        raise error(f"output must be one of '' or 'name': {output}")
    missing = [name for name in wanted if all(entry["name"] != name for entry in contexts)]
    writer = table_writer()
    if not kubectl.flags["no-headers"] and not output:
        writer.write("CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE\n")
    for entry in contexts:
        if wanted and entry["name"] not in wanted:
            continue
        mark, context = "*" if entry["name"] == current else "", entry.get("context") or {}
        cells = (mark, entry["name"], context.get("cluster", ""), context.get("user", ""), context.get("namespace", ""))
        writer.write((entry["name"] if output else "\t".join(cells)) + "\n")
    kubectl.out(writer.flush())
    if missing:
        raise ErrorList(error(f"context {name} not found") for name in missing)
    return 0


def _names(field: str) -> Run:
    async def run(kubectl: Kubectl) -> int:
        kubectl.line("NAME")
        for entry in kubectl.config.get(field) or ():
            kubectl.line(entry["name"])
        return 0

    return run


async def use_context(kubectl: Kubectl) -> int:
    if len(kubectl.arguments) != 1:
        raise usage("config use-context", f"Unexpected args: [{' '.join(kubectl.arguments)}]")
    name = kubectl.arguments[0]
    if kubeconfig.named(kubectl.config, "contexts", "context", name) is None:
        raise error(f'no context exists with the name: "{name}"')
    kubeconfig.save(kubectl.invocation, kubectl.flags, {**kubectl.config, "current-context": name})
    kubectl.line(f'Switched to context "{name}".')
    return 0


async def set_context(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    name = kubectl.config.get("current-context") if flags["current"] else "".join(kubectl.arguments[:1])
    if not name:
        raise error("you must specify a non-empty context name or --current")
    contexts = list(kubectl.config.get("contexts") or ())
    known = next((entry for entry in contexts if entry["name"] == name), None)
    context = dict(known.get("context") or {}) if known else {}
    context |= {field: flags[field] for field in ("cluster", "user", "namespace") if flags.given(field)}
    context = {field: value for field, value in context.items() if value}
    entry = {"context": context, "name": name}
    contexts = [entry if one is known else one for one in contexts] if known else [*contexts, entry]
    kubeconfig.save(kubectl.invocation, flags, {**kubectl.config, "contexts": contexts})
    kubectl.line(f'Context "{name}" {"modified" if known else "created"}.')
    return 0


# -- unsupported commands


async def completion(kubectl: Kubectl) -> int:
    """Prints what a shell can read. The terminal completes kubectl's words by itself."""
    if kubectl.arguments not in (["bash"], ["zsh"], ["fish"], ["powershell"]):
        raise usage("completion", "Shell not specified.")
    kubectl.line("# this terminal completes the words of kubectl without a script: press Tab")
    return 0


async def options(kubectl: Kubectl) -> int:
    kubectl.out("The following options can be passed to any command:\n\n" + described(GLOBAL) + "\n")
    return 0


CLUSTER_INFO = Verb("cluster-info", "Display cluster information", "", cluster_info, takes=0, verbs=(dump.VERB,))
VERSION = Verb(
    "version", "Print the client and server version information", "[flags]", version,
    (Flag("client", False, "If true, shows client version only (no server required).", "bool"),
     Flag("output", "", "One of 'yaml' or 'json'.", short="o")),
)
CONFIG = Verb(
    "config", "Modify kubeconfig files", "SUBCOMMAND",
    verbs=(
        Verb("config current-context", "Display the current-context", "[flags]", current_context, takes=0),
        Verb("config get-clusters", "Display clusters defined in the kubeconfig", "[flags]", _names("clusters"),
             takes=0),
        Verb("config get-contexts", "Describe one or many contexts", "[(-o|--output=)name)]", get_contexts,
             (formats.OUTPUT, Flag("no-headers", False, "Don't print headers.", "bool"))),
        Verb("config get-users", "Display users defined in the kubeconfig", "[flags]", _names("users"), takes=0),
        *config_entries.VERBS,
        credentials.SET_CLUSTER,
        credentials.VERB,
        Verb("config set-context", "Set a context entry in kubeconfig",
             "[NAME | --current] [--cluster=cluster_nickname] [--user=user_nickname] [--namespace=namespace]",
             set_context, (Flag("current", False, "Modify the current context", "bool"),), takes=1),
        Verb("config use-context", "Set the current-context in a kubeconfig file", "CONTEXT_NAME", use_context,
             aliases=("use",)),
        Verb("config view", "Display merged kubeconfig settings or a specified kubeconfig file", "[flags]", view,
             (formats.OUTPUT, Flag("raw", False, "Display raw byte data", "bool"),
              Flag("minify", False, "Remove all information not used by current-context.", "bool"),
              Flag("flatten", False, "Flatten the resulting kubeconfig file.", "bool")), takes=0),
    ),
)
COMPLETION = Verb("completion", "Output shell completion code for the specified shell (bash, zsh, fish, or powershell)",
                  "SHELL", completion)
OPTIONS = Verb("options", "Print the list of flags inherited by all commands", "[flags]", options)
