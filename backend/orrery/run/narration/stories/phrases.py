"""Titles and sentences that several kinds of story use."""

from orrery.kernel import localized

BLOCKED = localized("Blocked", "막힘")
DELETED = localized("Deleted", "삭제됨")
DONE = localized("Done", "완료")
EVICTED = localized("Evicted", "축출")
LEADER_LOST = localized("Leader lost", "리더 상실")
NEW_LEADER = localized("New leader", "새 리더")
NOT_REPLACED = localized("Not replaced", "대체 없음")
RECOVERED = localized("Recovered", "복구")
REFUSED = localized("Refused", "거부")
REPAIR = localized("Repair", "복구 조치")
REPLACED = localized("Replaced", "대체")
RESULT = localized("Result", "결과")
STORED = localized("Stored", "저장")
WAITING = localized("Waiting", "대기")

CREATE = localized("Create {subject}", "{subject} 생성")
DELETE = localized("Delete {subject}", "{subject} 삭제")
IS_GONE = localized("{subject} is gone.", "{subject}(이/가) 사라졌습니다.")
REMOVE = localized("Remove {node}", "{node} 제거")
STILL_NOT_READY = localized("{name} is still not Ready.", "{name}(은/는) 아직 Ready가 아닙니다.")
OF_WORKLOAD = localized("{title}: {name}")
IN_EFFECT = localized("The change is in effect.", "변경이 적용되었습니다.")
