"""Korean words that the Korean Kubernetes documentation does not use."""

OTHER_WORDS = (  # and the right ones
    ("객체", "오브젝트"), ("라벨", "레이블"), ("노드의 조건", "노드의 컨디션"), ("조건(condition", "컨디션"),
    ("이미지 저장소", "이미지 레지스트리"), ("상태 검사", "헬스 체크"), ("퇴거", "축출"), ("애너테이션", "어노테이션"),
    ("자원", "리소스"), ("정족수", "쿼럼"), ("구성원", "멤버"), ("메세지", "메시지"), ("부하 분산", "로드 밸런서"),
    ("스토리지 클래스", "StorageClass"), ("제어 평면", "컨트롤 플레인"), ("디렉토리", "디렉터리"),
    ("정적 Pod", "스태틱 Pod"), ("구성 요소", "컴포넌트"), ("영역", "존"), ("시크릿", "Secret"),
    ("롤바인딩", "RoleBinding"), ("클러스터롤", "ClusterRole"), ("런타임 클래스", "RuntimeClass"),
    ("데피니션", "CustomResourceDefinition"), ("네트워크 폴리시", "NetworkPolicy"), ("잡 컨트롤러", "Job 컨트롤러"),
    ("디바이스", "장치"),
)
