"""Later visits of a static site start from a snapshot of Python's memory, and do without one that is of no use."""

import json

import pytest
from site_visits import ask_from, until_kept, until_live, visitor

from orrery.cli.application import run as orrery

pytestmark = pytest.mark.integration

WITH_SNAPSHOT = """async (change) => {
  const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const database = await done(indexedDB.open(`orrery ${location.pathname} snapshot`));
  const store = database.transaction('snapshot', 'readwrite').objectStore('snapshot');
  const [keys, [snapshot]] = await Promise.all([done(store.getAllKeys()), done(store.getAll())]);
  const keep = (memory) => done(store.put({...snapshot, memory}, keys[0]));
  if (change === 'cut') await keep(snapshot.memory.slice(0, 1 << 20));
  if (change === 'erased') await keep(new Blob([new ArrayBuffer(snapshot.size)]));
  if (change === 'unconfirmed') await done(store.put(true, 'on trial'));
  return keys.length === 1;
}"""


class Visits:
    def __init__(self, chromium, address):
        self.stage, self._asked = visitor(chromium, address, service_workers="block"), []
        self.stage.page.context.on("request", lambda asked: self._asked.append(asked.url))
        self.stage.page.goto(f"{address}#/stage")
        until_live(self.stage)

    def reload(self, change=""):
        """Whether Python has started from the snapshot."""
        page = self.stage.page
        self.stage.wait("a snapshot is kept", lambda: page.evaluate(WITH_SNAPSHOT, ""))
        page.evaluate(WITH_SNAPSHOT, change)
        self._asked.clear()
        page.reload()
        until_live(self.stage)
        return not any(url.endswith("/orrery.pack") for url in self._asked)

    def run_id(self):
        return ask_from(self.stage.page, "GET", "/api/info")["id"]


def test_a_run_from_a_snapshot_has_the_digest_of_cpython(chromium, site_address, capsys):
    visits = Visits(chromium, site_address)
    stage, first = visits.stage, visits.run_id()
    assert visits.reload()
    assert visits.run_id() == first
    stage.part("run-deployment").click()
    stage.wait("a Pod is drawn", stage.page.locator("[data-testid^=pod-web]").count)
    stage.part("share").click()
    with stage.page.expect_download() as saved:
        stage.part("share-file").click()
    capsys.readouterr()
    assert orrery(["replay", str(saved.value.path())]) == 0
    assert json.loads(saved.value.path().read_text())["digest"] in capsys.readouterr().out
    assert stage.errors == []


@pytest.mark.parametrize("change", ["cut", "erased", "unconfirmed"])
def test_a_snapshot_that_fails_is_replaced_and_the_run_continues(chromium, site_address, change):
    visits = Visits(chromium, site_address)
    first = visits.run_id()
    assert [visits.reload(change), visits.reload(), visits.run_id()] == [False, True, first]


def test_the_snapshot_follows_a_new_run(chromium, site_address):
    visits = Visits(chromium, site_address)
    first = visits.run_id()
    ask_from(visits.stage.page, "POST", "/api/run", '{"seed": 5}')
    second = visits.run_id()
    until_kept(visits.stage)
    assert [visits.reload(), visits.reload(), visits.run_id()] == [True, True, second] and second != first
    assert visits.stage.errors == []
