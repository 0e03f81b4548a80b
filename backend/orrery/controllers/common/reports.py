"""What several controllers report, with `Controller.acted`."""

from orrery.kernel import LocalizedText, localized

ANYWHERE = localized("anywhere", "위치 제한 없음")
CLAIM_IS_GONE = localized("the volume's claim is gone", "볼륨의 클레임이 없어짐")
DELETED_IT = localized("deleted it", "삭제")
HAS_NO_VOLUME = localized("the claim has no volume", "클레임에 볼륨이 없음")
IS_SERVED_HERE = localized("this provisioner handles the claim's StorageClass", "이 프로비저너의 StorageClass")
BEYOND_HISTORY = localized("the number exceeds revisionHistoryLimit", "revisionHistoryLimit보다 많음")
NO_CLAIM = localized("it has no claim", "클레임이 없음")
MUST_BE_DELETED = localized("it must be deleted", "삭제해야 함")
ONE_IS_NEEDED = localized("one is needed", "하나가 필요함")
SLICES_DIFFER = localized("its EndpointSlices are out of date", "EndpointSlice가 이와 다름")
STATUS_IS_OLD = localized("the status is out of date", "상태가 뒤처져 있음")
WROTE_STATUS = localized("updated the status", "상태 기록")
VOLUME_IS_SMALLER = localized("its volume is smaller than requested", "볼륨이 더 작음")
REMOVED_FINALIZER = localized("removed the finalizer", "파이널라이저 제거")
RELEASED_IT = localized("released it", "소유 관계 해제")


def created_volume(name: str, where: str = ANYWHERE) -> LocalizedText:
    return localized("created {volume}, {where}", "{volume} 생성({where})", volume=name, where=where)


def created(name: str) -> LocalizedText:
    return localized("created {name}", "{name} 생성", name=name)


def deleted(name: str) -> LocalizedText:
    return localized("deleted {object}", "{object} 삭제", object=name)


def old_revisions(count: int) -> LocalizedText:
    return localized("old revisions: {count}", "이전 리비전 {count}개", count=count)


def has_pods(count: int) -> LocalizedText:
    if count == 1:
        return localized("1 Pod", "Pod 1개")
    return localized("{count} Pods", "Pod {count}개", count=count)


def behind_service(count: int, ready: int) -> LocalizedText:
    if count == 1:
        return localized("1 Pod behind it, {ready} ready", "연결된 Pod 1개 중 {ready}개 준비됨", ready=ready)
    return localized(
        "{count} Pods behind it, {ready} ready", "연결된 Pod {count}개 중 {ready}개 준비됨", count=count, ready=ready
    )


def needs(count: int) -> LocalizedText:
    if count == 1:
        return localized("1 is needed", "1개가 필요함")
    return localized("{count} are needed", "{count}개가 필요함", count=count)


def creates(count: int) -> LocalizedText:
    return localized("create {count}", "{count}개 생성", count=count)


def deletes(count: int) -> LocalizedText:
    return localized("delete {count}", "{count}개 삭제", count=count)

def created_claim(claim: str) -> LocalizedText:
    return localized("created claim {claim}", "클레임 {claim} 생성", claim=claim)


def claim_requests(size: str) -> str:
    return localized("the claim requests {size}", "클레임이 {size}(을/를) 요청함", size=size)
