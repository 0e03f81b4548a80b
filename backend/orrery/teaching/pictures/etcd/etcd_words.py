"""Words that several pictures of etcd use."""

from orrery.kernel import localized
from orrery.teaching.pictures import shared_words

STANDBY = localized("Standby etcd")
DAMAGED = localized("damaged")
DELETED = shared_words.DELETED
ABSENT = localized("does not exist")
DOWN = shared_words.DOWN
ENCRYPTED = localized("encrypted")
LOST = localized("lost")
SNAPSHOT = localized("snapshot")


def lease(seconds: int) -> str:
    return localized("{seconds} s lease", seconds=seconds)


def revision(number: int) -> str:
    return localized("revision {number}", number=number)


def alarm(alarms: str) -> str:
    return localized("{alarms} alarm", alarms=alarms)


def keys(count: int) -> str:
    return localized("1 key") if count == 1 else localized("{count} keys", count=count)
