"""The table of commands, in the groups and the order in which help lists them."""

from orrery.terminal.kubectl.verb import Verb
from orrery.terminal.kubectl.verbs import (
    apply,
    attach,
    auth,
    autoscale,
    certificate,
    cluster,
    cp,
    create,
    debug,
    delete,
    describe,
    diff,
    discovery,
    drain,
    edit,
    events,
    exec_,
    explain,
    expose,
    forwarding,
    get,
    kustomize,
    label,
    logs,
    nodes,
    replace,
    rollout,
    run,
    scale,
    set,
    top,
    wait,
)

GROUPS: tuple[tuple[str, tuple[Verb, ...]], ...] = (
    ("Basic Commands (Beginner)", (create.VERB, expose.VERB, run.VERB, set.SET)),
    ("Basic Commands (Intermediate)", (explain.VERB, get.VERB, edit.VERB, delete.VERB)),
    ("Deploy Commands", (rollout.ROLLOUT, scale.SCALE, autoscale.VERB)),
    ("Cluster Management Commands", (
        certificate.VERB, cluster.CLUSTER_INFO, top.VERB, nodes.CORDON, nodes.UNCORDON, drain.VERB, nodes.TAINT,
    )),
    ("Troubleshooting and Debugging Commands", (
        describe.VERB, logs.VERB, attach.VERB, exec_.VERB, forwarding.PORT_FORWARD, forwarding.PROXY, cp.VERB,
        auth.VERB, debug.VERB, events.VERB,
    )),
    ("Advanced Commands", (diff.VERB, apply.VERB, scale.PATCH, replace.VERB, wait.VERB, kustomize.VERB)),
    ("Settings Commands", (label.LABEL, label.ANNOTATE, cluster.COMPLETION)),
    ("Other Commands", (
        discovery.API_RESOURCES, discovery.API_VERSIONS, cluster.CONFIG, cluster.OPTIONS, cluster.VERSION,
    )),
)
VERBS: tuple[Verb, ...] = tuple(verb for _, verbs in GROUPS for verb in verbs)
