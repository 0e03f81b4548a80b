"""Units of time in sentences."""

from orrery.kernel import localized

SECONDS = localized("{count} s", "{count}초")
MINUTES = localized("{count} min", "{count}분")
