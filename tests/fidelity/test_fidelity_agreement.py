"""The measurement imports internal names, so it must follow when they are renamed."""

import agreement


def test_a_case_counts_as_agreeing_only_if_orrery_gives_its_result():
    cases = [{"input": "two", "invalid": True}, {"input": "2Gi", "invalid": True}]
    assert [verdict for verdict, _ in agreement.machinery.quantities(lambda name: cases)] == [True, False]
