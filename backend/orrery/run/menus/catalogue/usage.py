"""Actions that show how much CPU and memory are in use, and the add-on that they need."""

from orrery.images.addons.manifests import METRICS_SERVER_URL
from orrery.kernel import localized
from orrery.machinery.resources import APISERVICES
from orrery.run.menus.catalogue.definition import MenuAction, Values
from orrery.run.menus.catalogue.lines import kubectl
from orrery.run.menus.catalogue.subject import MenuSubject

ON = ("cluster", "pods", "nodes")
INSTALL_METRICS = f"kubectl apply -f {METRICS_SERVER_URL}"
_LABEL = localized("CPU and memory use")


def lacks_metrics(it: MenuSubject) -> bool:
    return it.view.get(APISERVICES, "", "v1beta1.metrics.k8s.io") is None


def _top(it: MenuSubject, _: Values) -> str:
    everywhere = "-A" if "cluster" in it.types else ""
    return kubectl(it, "top", "nodes" if "nodes" in it.types else "pods", everywhere, "--sort-by=cpu")


ACTIONS = (
    MenuAction("top", _LABEL, ON, "charts", effect="report", line=_top, when=lambda it: not lacks_metrics(it)),
    MenuAction(
        "install-metrics", _LABEL, ON, "charts", line=lambda it, _: INSTALL_METRICS, when=lacks_metrics,
        form=lambda it: (),
        note=lambda it: localized(
            "This requires the metrics-server add-on. Install it, then try again in half a minute.",
        ),
    ),
)
