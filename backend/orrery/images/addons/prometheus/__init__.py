"""Prometheus: collects metrics from every component and Pod, and raises alerts.

server      the program: scrapes, evaluates rules, and answers queries
config      prometheus.yml and its rule files
targets     whom to ask: fixed addresses, or nodes, Pods and endpoints of the cluster
scraping    asks one target
series      the values of the last minutes
promql      reads a query
evaluation  computes its result; functions: some of its functions
alerts      the state of alerts
notifier    sends them to Alertmanager
pages       web pages that show the same
promtool    the command that asks the server
"""

from orrery.images.addons.prometheus.promtool import promtool
from orrery.images.addons.prometheus.scraping import Scraper
from orrery.images.addons.prometheus.server import Prometheus

__all__ = ["Prometheus", "Scraper", "promtool"]
