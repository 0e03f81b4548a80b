"""Titles and sentences that several kinds of story use."""

from orrery.kernel import localized

BLOCKED = localized("Blocked")
DELETED = localized("Deleted")
DONE = localized("Done")
EVICTED = localized("Evicted")
LEADER_LOST = localized("Leader lost")
NEW_LEADER = localized("New leader")
NOT_REPLACED = localized("Not replaced")
RECOVERED = localized("Recovered")
REFUSED = localized("Refused")
REPAIR = localized("Repair")
REPLACED = localized("Replaced")
RESULT = localized("Result")
STORED = localized("Stored")
WAITING = localized("Waiting")

CREATE = localized("Create {subject}")
DELETE = localized("Delete {subject}")
IS_GONE = localized("{subject} is gone.")
REMOVE = localized("Remove {node}")
STILL_NOT_READY = localized("{name} is still not Ready.")
OF_WORKLOAD = localized("{title}: {name}")
IN_EFFECT = localized("The change is in effect.")
