"""Words for the state of an object, which events, animations and pictures share."""

from orrery.kernel import localized

CREATED = localized("created", "생성됨")
DELETED = localized("deleted", "삭제됨")
NO_NODE = localized("no node", "노드 없음")
NO_NODE_FITS = localized("no node fits", "맞는 노드 없음")
STORED = localized("stored", "저장됨")
