"""One Korean term for each concept: the words to avoid, each with the term to use instead."""

import re

OTHER_WORDS = (  # avoided everywhere
    ("객체", "오브젝트"), ("라벨", "레이블"), ("노드의 조건", "노드의 컨디션"), ("조건(condition", "컨디션"),
    ("이미지 저장소", "이미지 레지스트리"), ("상태 검사", "헬스 체크"), ("퇴거", "축출"), ("애너테이션", "어노테이션"),
    ("자원", "리소스"), ("정족수", "쿼럼"), ("구성원", "멤버"), ("메세지", "메시지"), ("부하 분산", "로드 밸런서"),
    ("스토리지 클래스", "StorageClass"), ("제어 평면", "컨트롤 플레인"), ("디렉토리", "디렉터리"),
    ("정적 Pod", "스태틱 Pod"), ("구성 요소", "컴포넌트"), ("영역", "존"), ("시크릿", "Secret"),
    ("롤바인딩", "RoleBinding"), ("클러스터롤", "ClusterRole"), ("런타임 클래스", "RuntimeClass"),
    ("데피니션", "CustomResourceDefinition"), ("네트워크 폴리시", "NetworkPolicy"), ("잡 컨트롤러", "Job 컨트롤러"),
    ("디바이스", "장치"),
)

# Regular expressions. These do not apply to the lecture, which keeps its source's terms.
OUTSIDE_THE_LECTURE = (
    ("Kubernetes(?= ?[가-힣])|(?<=[가-힣] )Kubernetes", "쿠버네티스"), ("파드", "Pod"), ("디플로이먼트", "Deployment"),
    ("레플리카셋", "ReplicaSet"), ("스테이트풀 ?셋", "StatefulSet"), ("데몬셋", "DaemonSet"),
    ("크론 ?잡", "CronJob"), ("컨피그 ?맵", "ConfigMap"), ("서비스 ?(?:어카운트|계정)", "ServiceAccount"),
    ("인그레스 컨트롤러", "Ingress 컨트롤러"), ("복제본", "레플리카"), ("리플리카", "레플리카"), ("코든", "cordon"),
    ("탐침", "프로브"), ("선택자", "셀렉터"), ("종단점", "엔드포인트"),
    ("(?<![가-힣])텀", "임기"), ("감시", "watch"), ("대기열", "큐"), ("웹 훅|웹후크", "웹훅"), ("폴더", "디렉터리"),
    ("과반수", "과반"), ("네트워크 (?:파티션|분리)", "네트워크 분할"),
    *((f"(?<![A-Za-z-])(?<!kubectl ){english}(?=[가-힣])", term) for english, term in (
        ("taint", "테인트"), ("toleration", "톨러레이션"), ("drain", "드레인"), ("probe", "프로브"),
        ("heartbeat", "하트비트"), ("webhook", "웹훅"), ("quorum", "쿼럼"),
    )),
)

# These words also have other meanings, such as a systemd service. They are wrong where the English names the kind.
KINDS = (
    ("서비스", "Service"), ("역할", "Role"), ("리스(?![트너])", "Lease"), ("인그레스", "Ingress"),
    ("네트워크 정책", "NetworkPolicy"), ("리소스 쿼터", "ResourceQuota"),
)


def wrong_terms(korean: str, english: str = "") -> list[tuple[str, str]]:
    """Return the words to replace in a text outside the lecture, each with its replacement.

    Code in backticks is ignored, and so is a synonym in parentheses after the right term: "Pod (파드)".
    """
    rules = [
        *((re.escape(word), term) for word, term in OTHER_WORDS), *OUTSIDE_THE_LECTURE,
        *((word, kind) for word, kind in KINDS if re.search(rf"\b{kind}(e?s)?\b", english)),
    ]
    prose = re.sub("`[^`\n]*`", "``", korean)
    return [
        (found[0], term) for pattern, term in rules for found in re.finditer(pattern, prose)
        if not prose[:found.start()].endswith((f"{term}(", f"{term} ("))
    ]
