"""Prometheus in the cluster: its queries against known values, and its alerts when a node fails."""

import json
import math

import pytest
from addons_lab import small

from orrery.images.addons import documents
from orrery.images.addons.prometheus import evaluation
from orrery.images.addons.prometheus.alerts import Alerts
from orrery.images.addons.prometheus.config import configuration, relabelled
from orrery.images.addons.prometheus.evaluation import evaluate
from orrery.images.addons.prometheus.promql import QueryError
from orrery.images.addons.prometheus.series import SeriesStore
from orrery.images.addons.settings import SettingsError


@pytest.fixture(scope="module")
def store() -> SeriesStore:
    """Two counters that grow by 2 and 5 a second, one of which began again at 0, and a histogram."""
    store = SeriesStore()
    for step in range(21):
        counts = [("a", 30.0 * step), ("b", 75.0 * (step if step < 10 else step - 10))]
        samples = [({"__name__": "hits", "code": "200", "pod": pod}, count) for pod, count in counts]
        samples += [({"__name__": "took_bucket", "le": le}, count)
                    for le, count in (("0.1", 50.0), ("1", 90.0), ("+Inf", 100.0))]
        samples.append(({"__name__": "up", "pod": "a", "zone": "east"}, 1.0))
        store.put("target", step * 15_000, [(store.series(labels), value) for labels, value in samples])
    return store


@pytest.mark.parametrize(("query", "value"), [
    ("1 + 2 * 3 ^ 2 - -1", 20), ("10 % 4 > bool 1", 1), ('sum(rate(hits{pod=~"a|c"}[2m]))', 2),
    ("sum(increase(hits[2m])) by (code)", 840), ("max without (pod) (hits)", 750), ("count(hits{pod!='a'})", 1),
    ("histogram_quantile(0.5, took_bucket)", 0.1), ("histogram_quantile(0.7, took_bucket)", 0.55),
    ("absent(nothing{pod='x'})", 1), ("hits{pod='a'} / on (pod) group_left (zone) up", 600), ("topk(1, hits)", 750),
    ("hits and on (pod) up", 600), ("hits unless on (pod) up", 750), ("avg_over_time(up[5m]) offset 1m", None),
    ("predict_linear(hits{pod='a'}[2m], 60)", 720), ("deriv(hits{pod='a'}[2m])", 2),
    ("hits{pod='a'} offset 1m", 480), ("changes(hits{pod='a'}[1m])", 3), ("scalar(up) / 0", math.inf),
])
def test_queries_give_what_prometheus_gives(store: SeriesStore, query: str, value: float | None) -> None:
    if value is None:
        with pytest.raises(QueryError, match="parse error: unexpected"):
            evaluate(store, query, 300_000)
        return
    found = evaluate(store, query, 300_000)
    assert (found if isinstance(found, float) else [one.value for one in found]) == (  # type: ignore[union-attr]
        pytest.approx(value) if isinstance(found, float) else [pytest.approx(value)])


@pytest.mark.parametrize(("query", "value"), [
    ("ceil(up / 0)", math.inf), ("round(-up / 0)", -math.inf), ("floor(up * NaN)", math.nan), ("sqrt(-up)", math.nan),
    ("ln(up - 1)", -math.inf), ("vector(256 ^ 1e100)", math.inf), ("(-10 * up) ^ 401", -math.inf),
    ("(-up) ^ 0.5", math.nan), ("(up - 1) ^ -1", math.inf), ("Inf % up", math.nan), ("quantile(NaN, up)", math.nan),
    ("stddev(hits * 1e200)", math.inf), ("histogram_quantile(2, took_bucket)", math.inf),
    ("histogram_quantile(NaN, took_bucket)", math.nan), ("absent(topk(-1, hits))", 1),
    ('absent(histogram_quantile(1, label_join(up, "le", "", "pod")))', 1), ('count(up{pod=~"[[:alpha:]]"})', 1),
    ('label_replace(label_join(up, "a", "' + "a" * 60 + '", "x", "x"), "b", "", "a", "(a|aa)+b")', 1),
    ("up" + " + up" * 1100, 1101),
], ids=lambda each: str(each)[:40])
def test_extreme_queries_have_a_result(store: SeriesStore, query: str, value: float) -> None:
    (found,) = evaluate(store, query, 300_000)  # type: ignore[misc, union-attr]
    assert found.value == pytest.approx(value, nan_ok=True)


@pytest.mark.parametrize(("query", "problem"), [
    ("(" * 400 + "1" + ")" * 400, "more than 40 levels"), ("-" * 3000 + "1", "more than 40 levels"),
    ("topk(-Inf, hits)", "overflows int64"), ("rate(hits[" + "9" * 5000 + "m])", "not a valid duration"),
    ("rate(hits[300y])", "duration out of range"), ("٣", "unexpected"), ("#" * 60 + "\n@", "unexpected"),
    ("hits[1m] + 1", "expected type instant vector"), ('up{pod=~"a{9999999999}("}', "error parsing regexp"),
    ('up{pod=~"' + "(a)" * 101 + '"}', "more than 100 groups"),
    ("label_join(" * 30 + "up" + ', "pod", "", "pod", "pod")' * 30, "more than 65536 characters"),
    ("label_replace(" * 30 + "up" + ', "pod", "$0$0", "pod", ".*")' * 30, "more than 65536 characters"),
], ids=lambda each: each[:30])
def test_extreme_queries_are_refused(store: SeriesStore, query: str, problem: str) -> None:
    with pytest.raises(QueryError, match=problem):
        evaluate(store, query, 300_000)


def test_the_work_of_a_query_is_limited(store: SeriesStore, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(evaluation, "MAX_STEPS", 100)
    with pytest.raises(QueryError, match="too many samples"):
        evaluate(store, "hits" + " + hits" * 20, 300_000)


def test_a_rule_whose_result_is_a_string_has_a_problem(store: SeriesStore) -> None:
    rules = """groups: [{name: g, rules: [{record: a, expr: '"text"'}]}]"""
    (group,), alerts = configuration("rule_files: [r.yml]", {"/etc/r.yml": rules}, "/etc").groups, Alerts(store)
    alerts.evaluate(group, 300_000)
    assert [*alerts.problems.values()] == ["rule result is not a vector or scalar"]


def test_relabeling_fills_in_groups_as_go_does() -> None:
    rule = r"{source_labels: [a], regex: '(?P<first>.)(.)', target_label: b, replacement: '$2${first}$3\d'}"
    (job,) = configuration(f"scrape_configs: [{{job_name: a, relabel_configs: [{rule}]}}]", {}, "/etc").jobs
    assert relabelled({"a": "xy"}, job.relabels) == {"a": "xy", "b": r"yx\d"}


def test_labels_can_be_replaced_and_joined(store: SeriesStore) -> None:
    query = 'label_replace(label_join(up, "both", "-", "pod", "zone"), "short", "$1/x", "both", "(.).*")'
    (found,) = evaluate(store, query, 300_000)  # type: ignore[misc, union-attr]
    assert found.labels == {"__name__": "up", "pod": "a", "zone": "east", "both": "a-east", "short": "a/x"}
    with pytest.raises(QueryError, match="invalid destination label name"):
        evaluate(store, 'label_replace(up, "1", "x", "pod", ".*")', 300_000)


def test_a_series_that_a_target_no_longer_gives_has_ended() -> None:
    store = SeriesStore()
    store.put("target", 0, [(store.series({"__name__": "x"}), 1.0)])
    store.put("target", 15_000, [])
    assert evaluate(store, "x", 14_000) and evaluate(store, "x", 15_000) == []


@pytest.mark.parametrize(("text", "problem"), [
    ("scrape_configs: [{job_name: a}, {job_name: a}]", 'multiple scrape configs with job name "a"'),
    ("scrape_configs: [{job_name: a, scrape_interval: soon}]", 'not a valid duration string: "soon"'),
    ("scrape_configs: [{job_name: a, kubernetes_sd_configs: [{role: nodes}]}]", 'unknown Kubernetes SD role "nodes"'),
    ("scrape_configs: [{job_name: a, static_config: []}]", "field static_config not found in type config.ScrapeConfig"),
    ("rule_file: []", "field rule_file not found in type config.plain"),
    ("rule_files: []\nrule_files: []", "line 2"),
    ("scrape_configs: [", "^yaml: line "),
])
def test_a_wrong_configuration_is_refused_with_the_reason(text: str, problem: str) -> None:
    with pytest.raises(SettingsError, match=problem):
        configuration(text, {}, "/etc/prometheus")


def test_deprecated_keys_and_rare_actions_are_valid() -> None:
    text = """
    alerting: {alertmanagers: [{bearer_token: x, proxy_connect_header: {}}]}
    scrape_configs:
    - job_name: a
      bearer_token_file: /token
      kubernetes_sd_configs: [{role: ingress}]
      relabel_configs:
      - {action: hashmod, source_labels: [name], modulus: 1000, target_label: shard}
      - {action: keepequal, source_labels: [mine], target_label: shard}
    """
    (job,) = configuration(text, {}, "/etc").jobs
    assert relabelled({"name": "baz", "mine": "976"}, job.relabels) == {"name": "baz", "mine": "976", "shard": "976"}
    assert relabelled({"name": "baz", "mine": "1"}, job.relabels) is None


def test_an_alert_is_pending_then_fires_and_is_sent_until_it_is_resolved() -> None:
    rules = "groups: [{name: g, rules: [{alert: A, expr: x > 0, for: 30s, keep_firing_for: 30s}]}]"
    (group,) = configuration("rule_files: [r.yml]", {"/etc/r.yml": rules}, "/etc").groups
    store, states = SeriesStore(), []
    alerts = Alerts(store)
    for step, value in enumerate((1, 1, 1, 0, 0, 0, 0)):
        store.put("target", step * 15_000, [(store.series({"__name__": "x"}), float(value))])
        alerts.evaluate(group, step * 15_000)
        sent = [bool(each.resolved_ms) for each in alerts.take_due(group, step * 15_000)]
        states.append(("".join(each.state for each in alerts.of(group.rules[0])), sent))
    assert states == [("pending", []), ("pending", []), ("firing", [False]), ("firing", []), ("firing", []),
                      ("", [True]), ("", [])]


@pytest.mark.integration
def test_it_asks_the_whole_cluster_and_raises_an_alert_when_a_node_fails() -> None:
    terminal = small()
    terminal.simulation.actions.apply(documents("monitoring"))
    terminal.run("kubectl rollout status -n monitoring deployment/prometheus", limit_s=60)
    terminal.wait(40)
    tool = "kubectl exec -n monitoring deploy/prometheus -- promtool query instant http://localhost:9090"
    assert " => 0 " not in terminal.run(f"{tool} up")
    jobs = terminal.run(f"{tool} 'count by (job) (up)'")
    assert {line.split('"')[1]: line.split()[2] for line in jobs.splitlines()} == {
        "apiserver": "1", "kubelet": "3", "containers": "3", "services": "2",
    }
    assert "=> " in terminal.run(f"{tool} 'sum(rate(apiserver_request_total[1m])) > 0'")
    assert terminal.run(f"{tool} ALERTS") == ""
    node = terminal.run("kubectl get pods -n monitoring -l app=prometheus -o jsonpath='{.items[0].spec.nodeName}'")
    other = {"worker-1": "worker-2", "worker-2": "worker-1"}[node]
    terminal.simulation.kernel.hosts[other].crash()
    terminal.wait(70)
    assert 'alertname="NodeDown", alertstate="firing"' in terminal.run(f"{tool} ALERTS")
    alerts = json.loads(terminal.run("kubectl exec -n monitoring deploy/prometheus -- "
                                     "wget -qO- http://localhost:9090/api/v1/alerts"))["data"]["alerts"]
    assert [one["annotations"]["summary"] for one in alerts if one["labels"]["alertname"] == "NodeDown"] == [
        f"The kubelet of {other} does not answer."
    ]
