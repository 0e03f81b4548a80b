"""Calls the parts of a run that use libraries whose results differ between Pythons or systems. As a program it prints
the results."""

import json
from datetime import UTC, datetime

from orrery.apiserver.verbs.options import _of_manager
from orrery.images.addons.prometheus.evaluation import _AGGREGATIONS
from orrery.machinery import portable
from orrery.machinery.cel.kubernetes import Cidr
from orrery.machinery.cel.lists import _sum
from orrery.machinery.ip_families import canonical
from orrery.userland.http import HttpPage
from orrery.userland.system.clock import shown_time
from orrery.userland.tools.network.dig import reverse_name

MOMENT = datetime(2026, 3, 4, 5, 6, 7, tzinfo=UTC)


def results() -> dict[str, object]:
    return {
        "gzip": portable.gzipped(b"orrery").hex(),
        "CEL's sum": _sum([0.1] * 10),
        "PromQL's sum": _AGGREGATIONS["sum"]([0.1] * 10, 0),
        "status": HttpPage(code=413, text="").reason,
        "a character of Unicode 15": len(_of_manager("\U0001fa77")),
        "mapped address": canonical("::ffff:1.2.3.4"),
        "mapped network": str(Cidr.cel_methods["masked"](Cidr("::ffff:1.2.3.4/120"))),
        "reverse name": reverse_name("::ffff:1.2.3.4")[:24],
        "padding": portable.strict_base64("AAAA=").hex(),
        "date": shown_time(int(MOMENT.timestamp()) * 10**9, "%-s %-d %k %P %^b"),
    }


if __name__ == "__main__":
    print(json.dumps(results()))
