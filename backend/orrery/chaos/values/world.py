"""The cluster in which entries live through a node's crash and their deletion."""

from collections import Counter
from collections.abc import Sequence

from orrery.chaos.values import views
from orrery.chaos.values.entries import CommandEntry, Entry, FaultEntry, FieldEntry, FormEntry, LiveEntry, apply
from orrery.chaos.values.fields import sample
from orrery.chaos.values.page import Json, SimulatedPage
from orrery.cluster import ClusterConfig, parse
from orrery.images.addons import documents

CRASHED, STEADY, SPARE = "worker-1", "worker-2", "worker-3"  # entries start on the first, add-ons on the second
LAST = "last"  # the name of the sample that commands and faults use
ADDONS = ("storage", "metrics-server", "ingress-nginx")
BUDGET = "{pods: 120, objects: 1200}"  # a workload with two billion replicas stops here


def config_of(control_planes: int) -> ClusterConfig:
    size = "cpu: '32', memory: 64Gi, zone: zone-a"
    return parse(f"""
        apiVersion: orrery.dev/v1
        kind: Cluster
        controlPlanes: {control_planes}
        budget: {BUDGET}
        workers:
          - {{name: {CRASHED}, {size}, labels: {{rank: "1"}}}}
          - {{name: {STEADY}, {size}, labels: {{rank: "2"}}}}
          - {{name: {SPARE}, zone: zone-b}}
    """)


class ValuesWorld:
    """`verdicts` counts the entries that were accepted and refused."""

    def __init__(self, page: SimulatedPage, entries: Sequence[Entry]) -> None:
        self._page = page
        self._entries = {f"v{number}": entry for number, entry in enumerate(entries)}
        self._own: set[str] = set()  # the cluster's own objects
        self.verdicts = Counter[str]()

    def live(self) -> None:
        """Enters the objects' values, crashes the worker that their Pods run on, and deletes everything. Commands and
        faults come last, because they may stop the cluster on purpose."""
        page = self._page
        self._install_addons()
        later = self._create()
        page.play(12)
        self._enter(later)
        page.play(15)
        views.ask_why(page, self._rows())
        self._crash()
        self._delete()
        self._expect_new_pod()
        for kind in (CommandEntry, FaultEntry):
            self._enter({name: each for name, each in self._entries.items() if isinstance(each, kind)})
            page.play(8)
            views.ask_why(page, self._rows())
        page.get("/run/file")

    def _install_addons(self) -> None:
        self._schedule_on(STEADY)
        for name in ADDONS:
            apply(self._page, documents(name), name)
        self._page.play(8)
        self._schedule_on(CRASHED)
        self._own = {row["id"] for row in self._rows()}

    def _schedule_on(self, *nodes: str) -> None:
        for node in (CRASHED, STEADY, SPARE):
            self._page.type(f"kubectl {'uncordon' if node in nodes else 'cordon'} {node}")

    def _create(self) -> dict[str, Entry]:
        """Creates the samples. Returns the entries that change a running sample."""
        later: dict[str, Entry] = {}
        for name, entry in self._entries.items():
            if isinstance(entry, FieldEntry) and not entry.is_edit:
                self._enter({name: entry})
            elif isinstance(entry, FieldEntry | LiveEntry | FormEntry):
                apply(self._page, sample(entry.sample) if entry.sample else [], name)
                later[name] = entry
        return later

    def _enter(self, entries: dict[str, Entry]) -> None:
        for name, entry in entries.items():
            self.verdicts["values accepted" if entry.enter(self._page, name) else "values refused"] += 1

    def _crash(self) -> None:
        page = self._page
        self._schedule_on(CRASHED, STEADY, SPARE)
        page.post("/fault", {"fault": "crash-host", "host": CRASHED})
        page.play(68)  # until it is NotReady, and Pods with a short toleration are evicted
        views.ask_why(page, self._rows())
        page.type(f"kubectl taint node {CRASHED} lost:NoExecute")  # saves the five minutes that other Pods would stay
        page.play(7)
        views.use_kubectl(page, self._rows())
        page.post("/fault", {"fault": "restart-host", "host": CRASHED})
        page.play(10)
        views.open_views(page, self._rows())

    def _delete(self) -> None:
        for row in self._rows():
            if row["owner"] is None:
                self._page.post("/delete", {key: row[key] for key in ("resource", "namespace", "name")})
        self._page.play(5)
        views.ask_why(self._page, self._rows())
        self._page.play(30)

    def _expect_new_pod(self) -> None:
        page = self._page
        apply(page, sample("plain"), LAST)
        page.play(5)
        if page.type(f"kubectl wait --for=condition=Ready pod/{LAST} --timeout=1s") != 0:
            page.note("StillWorks", "a new Pod does not start after all entries were deleted")

    def _rows(self) -> list[Json]:
        """Returns the objects that came with the entries, except Events."""
        rows = (self._page.get("/objects") or {}).get("rows", ())
        return [row for row in rows if row["id"] not in self._own and row["resource"] != "events"]
