"""Whole numbers in text that people write."""

MOST_DIGITS = 40


def is_decimal(text: str) -> bool:
    """Returns whether the text is a number that is safe to pass to `int`: ASCII digits, and at most MOST_DIGITS.

    `str.isdecimal` also accepts the digits of other scripts, and more digits than `int` can read.
    """
    return text.isascii() and text.isdecimal() and len(text) <= MOST_DIGITS
