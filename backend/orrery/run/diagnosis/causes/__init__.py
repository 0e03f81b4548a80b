"""What a diagnosis returns.

    cause      a cause as data
    texts      the words for each cause
    sentences  sentences that name causes
"""
