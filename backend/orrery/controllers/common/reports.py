"""What several controllers report, with `Controller.acted`."""

from orrery.kernel import LocalizedText, localized

ANYWHERE = localized("anywhere")
CLAIM_IS_GONE = localized("the volume's claim is gone")
DELETED_IT = localized("deleted it")
HAS_NO_VOLUME = localized("the claim has no volume")
IS_SERVED_HERE = localized("this provisioner handles the claim's StorageClass")
BEYOND_HISTORY = localized("the number exceeds revisionHistoryLimit")
NO_CLAIM = localized("it has no claim")
MUST_BE_DELETED = localized("it must be deleted")
ONE_IS_NEEDED = localized("one is needed")
SLICES_DIFFER = localized("its EndpointSlices are out of date")
STATUS_IS_OLD = localized("the status is out of date")
WROTE_STATUS = localized("updated the status")
VOLUME_IS_SMALLER = localized("its volume is smaller than requested")
REMOVED_FINALIZER = localized("removed the finalizer")
RELEASED_IT = localized("released it")


def created_volume(name: str, where: str = ANYWHERE) -> LocalizedText:
    return localized("created {volume}, {where}", volume=name, where=where)


def created(name: str) -> LocalizedText:
    return localized("created {name}", name=name)


def deleted(name: str) -> LocalizedText:
    return localized("deleted {object}", object=name)


def old_revisions(count: int) -> LocalizedText:
    return localized("old revisions: {count}", count=count)


def has_pods(count: int) -> LocalizedText:
    if count == 1:
        return localized("1 Pod")
    return localized("{count} Pods", count=count)


def behind_service(count: int, ready: int) -> LocalizedText:
    if count == 1:
        return localized("1 Pod behind it, {ready} ready", ready=ready)
    return localized("{count} Pods behind it, {ready} ready", count=count, ready=ready)


def needs(count: int) -> LocalizedText:
    if count == 1:
        return localized("1 is needed")
    return localized("{count} are needed", count=count)


def creates(count: int) -> LocalizedText:
    return localized("create {count}", count=count)


def deletes(count: int) -> LocalizedText:
    return localized("delete {count}", count=count)

def created_claim(claim: str) -> LocalizedText:
    return localized("created claim {claim}", claim=claim)


def claim_requests(size: str) -> str:
    return localized("the claim requests {size}", size=size)
