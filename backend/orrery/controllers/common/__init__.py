"""What controllers of several topics use: indexes, adoption, their own writes, and the sentences that they report."""
