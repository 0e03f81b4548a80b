"""Units of time in sentences."""

from orrery.kernel import localized

SECONDS = localized("{count} s")
MINUTES = localized("{count} min")
