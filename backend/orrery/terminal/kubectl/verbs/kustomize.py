"""``kubectl kustomize``"""

from __future__ import annotations

from orrery.terminal.kubectl import config as kubeconfig
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.kustomize import build
from orrery.terminal.kubectl.output.yaml_text import dump_yaml
from orrery.terminal.kubectl.verb import Kubectl, Verb


async def run(kubectl: Kubectl) -> int:
    target = kubectl.flags["output"]
    documents = build(kubectl.invocation.files, "".join(kubectl.arguments) or ".", kubectl.err)
    kubectl.report_secrets(*documents)
    text = "---\n".join(map(dump_yaml, documents))
    if target:
        kubeconfig.write_file(kubectl.invocation, target, text)
    else:
        kubectl.out(text)
    return 0


VERB = Verb(
    "kustomize", "Build a kustomization target from a directory", "DIR [flags]", run,
    (Flag("output", "", "If specified, write output to this file.", short="o"),), completes="file", takes=1,
)
