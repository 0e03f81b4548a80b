"""Pages of metrics, by the rules of Prometheus' text format."""

from orrery.machinery.serving.metrics import Metrics


def test_a_page_has_each_family_with_its_type_and_sorted_labels() -> None:
    metrics = Metrics()
    requests = metrics.counter("requests_total", "Requests.", "verb", "code")
    requests.add("GET", "200")
    requests.add("GET", "200", count=2)
    requests.add('a"b\\c\nd', "500")
    metrics.counter("never_total", "Without values.", "verb")
    metrics.counter("nothing_total", "Without labels.")
    metrics.gauge("depth", "Depth.", read=lambda: {(): 2.5})
    assert metrics.text() == (
        "# HELP depth Depth.\n# TYPE depth gauge\ndepth 2.5\n"
        "# HELP nothing_total Without labels.\n# TYPE nothing_total counter\nnothing_total 0\n"
        "# HELP requests_total Requests.\n# TYPE requests_total counter\n"
        'requests_total{code="200",verb="GET"} 3\n'
        'requests_total{code="500",verb="a\\"b\\\\c\\nd"} 1\n'
    )


def test_the_buckets_of_a_histogram_are_cumulative() -> None:
    metrics = Metrics()
    durations = metrics.histogram("took_seconds", "Durations.", "verb", bounds=(0.1, 1))
    for milliseconds in (50, 100, 101, 4000):
        durations.observe(milliseconds * 1_000_000, "GET")
    assert metrics.text().splitlines()[2:] == [
        'took_seconds_bucket{verb="GET",le="0.1"} 2',
        'took_seconds_bucket{verb="GET",le="1"} 3',
        'took_seconds_bucket{verb="GET",le="+Inf"} 4',
        'took_seconds_sum{verb="GET"} 4.251',
        'took_seconds_count{verb="GET"} 4',
    ]
