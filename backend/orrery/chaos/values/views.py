"""Asks for what the page can show about the cluster, so that the code behind each view meets the values."""

from collections.abc import Iterable

from orrery.chaos.values.page import Json, SimulatedPage
from orrery.records.frames import Record

SEQUENCE_EVERY = 10  # flows; a sequence is slow to make, and shows few values


def ask_why(page: SimulatedPage, rows: Iterable[Json]) -> None:
    """Asks *Why?* about each object, machine and outage."""
    for row in rows:
        page.get("/story/why", subject=f"pod:{row['uid']}" if row["resource"] == "pods" else f"object:{row['id']}")
    for record in _records(page, "host", "downtime"):
        page.get("/story/why", subject=record.id.replace("/", ":"))


def open_views(page: SimulatedPage, rows: Iterable[Json]) -> None:
    """Opens the stories of all flows, the pictures, the charts, and each object's panel, menu, history and logs."""
    flows = [record.id.rpartition("/")[2] for record in _records(page, "flow")]
    for flow in flows:
        page.get(f"/story/flow/{flow}")
    for flow in flows[::SEQUENCE_EVERY]:
        page.get(f"/sequence/{flow}")
    for picture in page.get("/pictures") or ():
        page.get("/picture", name=picture["name"])
    for path in ("/metrics", "/components/metrics", "/manifest", "/events", "/logs", "/rights/subjects"):
        page.get(path)
    for row in rows:
        page.get("/actions", of=row["id"])
        for path in ("/object", "/object/history", *(["/object/logs"] if row["resource"] == "pods" else [])):
            page.get(path, resource=row["resource"], namespace=row["namespace"], name=row["name"])


def use_kubectl(page: SimulatedPage, rows: Iterable[Json]) -> None:
    """Lists and describes the kinds of these objects in the terminal."""
    kinds = ",".join(dict.fromkeys(["nodes", *(row["resource"] for row in rows)]))
    for line in (f"get {kinds},events -A -o wide", f"describe {kinds} -A", "top pods -A", "top nodes"):
        page.type(f"kubectl {line} > /dev/null")


def _records(page: SimulatedPage, *types: str) -> list[Record]:
    return [each for each in page.run.store.records.values() if each.type in types]
