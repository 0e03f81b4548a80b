"""The atlas leads to a step of the request pipeline, and messages leave an API server's text readable."""

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration

JOB = """
apiVersion: batch/v1
kind: Job
metadata: {name: report}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: report, image: "busybox:1.36"}]
"""

# In every frame: the most opaque pixel of the messages' canvas over the word "requests" and its number.
WATCH_COUNTS = """
() => {
  const canvas = document.querySelector('[data-testid="stage"] canvas');
  window.covering = 0;
  const look = () => {
    const area = canvas.getBoundingClientRect(), scale = canvas.width / area.width;
    for (const word of document.querySelectorAll('[data-component$="kube-apiserver"] .count span')) {
      const box = word.getBoundingClientRect();
      const at = [box.x - area.x, box.y - area.y + box.height / 4, box.width, box.height / 2].map((n) => n * scale);
      if (!at.every(Number.isFinite) || at[2] < 1) continue;
      const { data } = canvas.getContext('2d').getImageData(...at);
      for (let i = 3; i < data.length; i += 4) window.covering = Math.max(window.covering, data[i]);
    }
    requestAnimationFrame(look);
  };
  look();
}
"""


def test_a_job_covers_no_text_on_its_way_and_the_atlas_leads_to_its_request(stage: Stage) -> None:
    stage.page.set_viewport_size({"width": 1280, "height": 720})
    stage.open(held=True)
    stage.record(WATCH_COUNTS)
    stage.apply(JOB)
    stage.wait("the Job has a Pod", lambda: stage.pods("report"))
    assert stage.page.evaluate("window.covering") < 128
    stage.time.release()
    stage.go("atlas")
    stage.part("step-of-CM-13").click()
    stage.wait("the controller is named", lambda: "job controller: create 1" in stage.shown("step-reaction"))
    stage.expect(lambda: "kube-controller-manager" in stage.text("step-watch"))
    stage.expect(lambda: "jobs of batch/v1" in stage.text("step-handler"))
    stage.expect(lambda: "Delivery" in stage.page.locator(".gate.pointed").inner_text())
