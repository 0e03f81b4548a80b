"""Visits of a static site in which the page starts its own Python, unless it is lent one."""

import json
from typing import Any

from browser_stage import Stage
from playwright.sync_api import Browser, Page
from shared_site import SharedSite

# On a site it asks as the presenter's window does.
ASK = """async ([method, address, body]) => {
  if (!document.body.dataset.site) return (await fetch(`.${address}`, {method, body})).text();
  const channel = new BroadcastChannel(`orrery ${location.pathname} desk`), id = `desk ${Math.random()}`;
  const reply = new Promise((resolve) => (channel.onmessage = ({data}) => data.id === id && resolve(data.body)));
  channel.postMessage({kind: 'request', id, method, address, body: body ?? ''});
  return new TextDecoder().decode(await reply.finally(() => channel.close()));
}"""

# In the worker. It saves one change after the other, so when a second save begins, the first has ended.
COUNT_SAVES = """() => {
  if (!('saves' in self)) {
    const begin = IDBDatabase.prototype.transaction;
    IDBDatabase.prototype.transaction = function (stores, ...rest) {
      self.saves += stores.includes('files');
      return begin.call(this, stores, ...rest);
    };
  }
  self.saves = 0;
}"""


def ask_from(page: Page, method: str, path: str, body: str | None = None) -> Any:
    """The answer of the page's server, or of its live worker."""
    return json.loads(page.evaluate(ASK, [method, path, body]))


def visitor(chromium: Browser, address: str, lender: SharedSite | None = None, **options: Any) -> Stage:
    """A request to another address is one of its errors."""
    context = chromium.new_context(locale="en-US", reduced_motion="reduce", **options)
    stage = Stage(context.new_page(), lender, False)
    own = (address, "blob:", "data:")
    context.on("request", lambda asked: asked.url.startswith(own) or stage.errors.append(asked.url))
    return stage


def until_live(stage: Stage) -> None:
    stage.part("site-loading").wait_for()
    stage.part("site-loading").wait_for(state="detached")
    stage.keeps(lambda: stage.shown("site-ended") == "", "the cluster is live")


def until_kept(stage: Stage) -> None:
    """Waits until the browser's database has all that the page's own worker has written by now."""
    worker = stage.page.workers[-1]
    worker.evaluate(COUNT_SAVES)
    stage.wait("the files are kept", lambda: worker.evaluate("saves") >= 2)
