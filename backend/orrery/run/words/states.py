"""Words for the state of an object, which events, animations and pictures share."""

from orrery.kernel import localized

CREATED = localized("created")
DELETED = localized("deleted")
NO_NODE = localized("no node")
NO_NODE_FITS = localized("no node fits")
STORED = localized("stored")
