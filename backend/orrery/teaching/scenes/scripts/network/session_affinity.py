"""With ClientIP affinity, one client always reaches the same Pod."""

from orrery.cluster import default_config
from orrery.kernel import MINUTE, localized
from orrery.teaching.scenes import callers, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say


def _keep(run: SceneRun) -> None:
    callers.make(run, sessionAffinity="ClientIP")


def _is_kept(run: SceneRun) -> bool:
    rules = run.cluster.pods.nodes[callers.node(run)].netfilter.table.services["default/hello"]
    return rules.affinity_s == 10800


SCENE = Scene(
    id="session-affinity",
    title=localized("Session affinity"),
    text=localized(
        "If a customer's shopping cart is kept in one Pod's memory, all of that customer's requests must reach the "
        "same Pod.",
    ),
    steps=(
        Do("make a Service, and a caller", callers.make),
        Wait("they are ready", callers.is_ready, 2 * MINUTE),
        START,
        *callers.asking("any", 12),
        Expect("several Pods answer", lambda run: len({*callers.who(run, "any")}) > 1),
        say("Without affinity, one client's requests are spread across the Pods.", callers.REQUESTS),
        Do("set sessionAffinity: ClientIP", _keep),
        Wait("the rules follow", _is_kept),
        *callers.asking("same", 12),
        Expect("one Pod answers", lambda run: len({*callers.who(run, "same")}) == 1),
        say("With sessionAffinity: ClientIP, all twelve requests go to the same Pod.", callers.REQUESTS),
        *callers.typing("rules", "iptables -t nat -S | grep recent"),
        Expect("the rules remember", lambda run: "--rcheck --seconds 10800" in terminal.output(run, "rules")),
        *callers.asking("known", 6),
        Expect("it is still the same", lambda run: {*callers.who(run, "known")} == {*callers.who(run, "same")}),
        say("The node remembers the client for three hours. This rule takes precedence over random selection.",
            callers.RULES),
        Do("close the terminals", lambda run: terminal.close(run, "any", "same", "rules", "known")),
    ),
    config=default_config,  # it reads the rules of the mode iptables
)
