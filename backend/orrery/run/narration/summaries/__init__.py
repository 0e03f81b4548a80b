"""Sums up what does not work.

    problems      the headline and the list of problems
    consequences  the closing line after a crash or an outage
    harm          several downtimes in one sentence
"""
