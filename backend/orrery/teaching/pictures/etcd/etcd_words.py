"""Words that several pictures of etcd use."""

from orrery.kernel import localized
from orrery.teaching.pictures import shared_words

STANDBY = localized("Standby etcd", "대기 etcd")
DAMAGED = localized("damaged", "손상됨")
DELETED = shared_words.DELETED
ABSENT = localized("does not exist", "없음")
DOWN = shared_words.DOWN
ENCRYPTED = localized("encrypted", "암호화됨")
LOST = localized("lost", "유실")
SNAPSHOT = localized("snapshot", "스냅샷")


def lease(seconds: int) -> str:
    return localized("{seconds} s lease", "{seconds}초 리스", seconds=seconds)


def revision(number: int) -> str:
    return localized("revision {number}", "리비전 {number}", number=number)


def alarm(alarms: str) -> str:
    return localized("{alarms} alarm", "{alarms} 알람", alarms=alarms)


def keys(count: int) -> str:
    return localized("1 key", "키 1개") if count == 1 else localized("{count} keys", "키 {count}개", count=count)
