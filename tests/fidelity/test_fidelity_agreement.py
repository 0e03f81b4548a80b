"""The measurement imports internal names, so it must follow when they are renamed."""

import agreement


def test_a_case_counts_as_agreeing_only_if_orrery_gives_its_result():
    cases = [{"input": "2000m", "canonical": text} for text in ("2", "3")]
    files = {"quantity.json": cases, "canonical.json": []}
    assert [verdict for verdict, _ in agreement.machinery.quantities(files.get)] == [True, False]
