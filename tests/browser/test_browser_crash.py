"""The one browser test of `make test`, which skips it on a machine without Chromium."""


def test_a_click_on_crash_takes_a_worker_down(stage):
    stage.open(held=True)
    stage.go("overview")
    worker = stage.page.locator("[data-host='worker-2']")
    stage.expect(lambda: worker.count() and worker.get_attribute("data-tone") == "plain")
    stage.part("power-worker-2").click()
    stage.wait("the worker is drawn as off", lambda: worker.get_attribute("data-tone") == "bad")
    stage.advance(60)
    stage.wait("Kubernetes has noticed", lambda: "NotReady" in worker.inner_text())
    stage.part("power-worker-2").click()
    stage.advance_until("it is back", lambda: worker.get_attribute("data-tone") == "plain", 5)
