"""Measures how many of Kubernetes' test cases Orrery agrees with (docs/reference/fidelity.md).

Each adapter yields a verdict and a description for every case: True, False, or None if the case was skipped.
"""

import argparse
import json
import sys
from collections import Counter
from pathlib import Path

sys.path.extend(str(Path(__file__).parents[1] / name) for name in ("support", "apiserver", "scheduler"))

import controller_adapters
import machinery_adapters as machinery
import node_adapters
import scheduler_adapters

from orrery.scheduler.release import CURRENT


def areas(folder, release):
    def load(name, part="machinery"):
        return json.loads((folder / "kubernetes-cases" / part / name).read_bytes())

    files = sorted((folder / "scheduler-cases").glob("*.json"))
    placements = [case for file in files for case in json.loads(file.read_bytes())]
    return {
        "scheduler plugins": scheduler_adapters.results(placements, release),
        "controllers": controller_adapters.results(load("cases.json", "controllers")),
        "kubelet, kube-proxy, client": node_adapters.results(load("cases.json", "node")),
        "quantities": machinery.quantities(load),
        "label selectors": machinery.labels(load),
        "table columns": machinery.printing(load),
        "strategic merge patches": (each for op in ("smp", "three") for each in machinery.strategic(load, op)),
        "validation": machinery.validating(load),
        "server-side apply": machinery.applying(load),
        "API requests": machinery.requests(load),
    }


def summary(name, counts):
    return f"{name}: {counts[True]} of {counts.total()} agree, {counts[False]} differ, {counts[None]} skipped"


def main():
    parser = argparse.ArgumentParser(description="Compare Orrery with test cases from Kubernetes.")
    parser.add_argument("folder", type=Path, help="the directory that contains kubernetes-cases and scheduler-cases")
    parser.add_argument("--minor", type=int, default=CURRENT[1], help="use the scheduler formulas of release 1.MINOR")
    arguments = parser.parse_args()
    folder, release = arguments.folder, (1, arguments.minor)
    if not all((folder / name).is_dir() for name in ("kubernetes-cases", "scheduler-cases")):
        parser.error(f"{folder} must contain kubernetes-cases and scheduler-cases; see docs/reference/fidelity.md")
    total = Counter()
    for name, running in areas(folder, release).items():
        results = list(running)
        counts = Counter(verdict for verdict, _ in results)
        total += counts
        print(summary(name, counts), *(text for verdict, text in results if verdict is False), sep="\n    ")
    print(summary("total", total))


if __name__ == "__main__":
    main()
