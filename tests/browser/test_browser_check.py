"""People drop their own files, read the grid, play a failure, and apply its fix."""

import pytest
from own_applications import service, text_of, workload

pytestmark = pytest.mark.integration

SECRET = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "keys"}, "stringData": {"a": "plum-orchard-77"}}
DROP = """(text) => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([text], 'cart.yaml'));
  const drop = new DragEvent('drop', {dataTransfer, bubbles: true, cancelable: true});
  document.querySelector('main').dispatchEvent(drop);
}"""


def drop(stage, text):
    stage.open()
    stage.go("check")
    stage.part("check-example").wait_for()
    stage.page.evaluate(DROP, text)


def requests_of(stage):
    """Returns a list that collects the bodies of the page's requests."""
    sent = []
    stage.page.on("request", lambda request: sent.append(request.post_data or ""))
    return sent


def assert_only_a_server_got_the_file(stage, sent):
    is_site = stage.page.evaluate("'site' in document.body.dataset")
    assert any("plum-orchard" in each for each in sent) != is_site, "on a site nothing leaves the browser"


def report_is_whole(stage):
    stage.wait("the check ends", lambda: stage.page.locator("[data-final=true]").count())


def test_dropped_files_are_checked_and_a_fix_is_applied(stage):
    sent = requests_of(stage)
    drop(stage, text_of(workload("cart"), service("cart"), SECRET))
    report_is_whole(stage)
    cell = stage.part("check-cell-default/cart-0")
    stage.expect(lambda: cell.inner_text().split() == ["down", "6", "min"])
    stage.expect(lambda: "+   replicas: 2" in stage.text("check-diff") and "cart.yaml:" in stage.text("check-panel"))
    assert stage.violations("main") == []
    stage.part("check-apply").click()
    stage.wait("the next check shows the fix", lambda: cell.get_attribute("data-state") == "partly")
    report_is_whole(stage)
    asked = len([*filter(None, sent)])
    stage.page.reload()
    stage.wait("the report is back", lambda: cell.count() and cell.get_attribute("data-state") == "partly")
    stage.expect(lambda: "two replicas" in stage.text("check-applied") and "0 errors" in stage.text("check-verdict"))
    assert not any("plum-orchard" in each for each in [*filter(None, sent)][asked:]), "nothing is checked again"
    stage.expect(lambda: "plum-orchard" not in stage.page.evaluate("JSON.stringify(localStorage)"))
    with stage.page.expect_download() as saved:
        stage.part("check-save").click()
    assert "replicas: 2" in saved.value.path().read_text()
    assert_only_a_server_got_the_file(stage, sent)
    stage.part("check-undo").click()
    stage.wait("the kept files are checked again", lambda: cell.get_attribute("data-state") == "down")


def test_files_that_the_browser_cannot_keep_are_chosen_again(stage):
    release = {"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "metadata": {"name": "shop"}}
    text = f"{text_of(release)}# {'x' * 2_100_000}\n"
    drop(stage, text)
    report_is_whole(stage)
    stage.expect(lambda: "choose the files again" in stage.text("check-loss"))
    stage.page.reload()
    stage.wait("the notice", lambda: "Choose cart.yaml again" in stage.shown("check-lacks-files"))
    stage.expect(lambda: "0 errors, 1 unread input, 0 fields to review" in stage.text("check-verdict"))
    stage.page.evaluate(DROP, text)
    stage.wait("the files are back", lambda: not stage.part("check-lacks-files").count())


def test_a_cell_plays_its_failure(stage):
    drop(stage, text_of(workload("cart"), service("cart")))
    report_is_whole(stage)
    stage.part("check-cell-default/cart-0").click()
    stage.part("check-watch").click()
    stage.wait("the outage has begun", stage.part("open-problems").count)
    stage.advance_until("its story has ended", lambda: "cart came back after 5 min" in stage.shown("narration"), 20)


@pytest.mark.on_site
def test_a_file_that_cannot_be_read_is_named_with_its_line(stage):
    sent = requests_of(stage)
    drop(stage, "kind: plum-orchard\nspec: [\n")
    stage.wait("the error", lambda: "cart.yaml: line" in stage.shown("check-error"))
    assert_only_a_server_got_the_file(stage, sent)


def test_an_object_that_is_not_checked_is_counted_and_listed(stage):
    release = {"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "metadata": {"name": "shop"}}
    drop(stage, text_of(release))
    report_is_whole(stage)
    stage.expect(lambda: "objects: 1 not checked" in stage.text("check-coverage"))
    stage.expect(lambda: "HelmRelease shop (cart.yaml:1)" in stage.text("check-unchecked"))
    assert stage.violations("main") == []
