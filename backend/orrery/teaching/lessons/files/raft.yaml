format: lesson/1
title: {en: Raft and etcd, ko: Raft와 etcd}
text:
  en: Learn about elections, majorities, network partitions and backups in etcd.
  ko: 리더 선출, 과반, 네트워크 분할, 백업에 무엇이 들어 있는지를 다룹니다.
parts:
- title: {en: Replication and elections, ko: 복제와 리더 선출}
  minutes: 6
  detours: [etcd-store, leader-crash]
  steps:
  - do: [run: kubectl create configmap first]
    say: {en: The leader sends each write to its followers. The write is committed once a majority has it., ko: 리더가 쓰기를 팔로워에 보냅니다. 과반이 받으면 확정됩니다.}
    show: raft
    subjects: [entries]
    notes: {en: Every member keeps the same log. The leader decides the order of the entries., ko: "모든 멤버가 같은 로그를 갖고, 그 순서는 리더 하나가 정합니다."}
    explanation:
      en: >-
        etcd is the database that holds all of a cluster's objects. It runs as several members (three here) that reach
        agreement using an algorithm called Raft. Every member keeps the same log, which is a list of writes. One
        member, the leader, decides their order.
      ko: >-
        etcd는 클러스터의 모든 오브젝트를 저장하는 데이터베이스입니다. 여러 멤버(여기서는 셋)로 실행되며 Raft
        알고리즘으로 합의합니다. 모든 멤버가 쓰기의 목록인 로그를 똑같이 보관하고, 그 순서는 리더인 멤버가 정합니다.
  - question:
      ask: {en: "One of the two followers freezes. What happens to the next write?", ko: "팔로워 둘 중 하나가 멈춥니다. 다음 쓰기는 어떻게 될까요?"}
      do: [save: {follower: "etcd.followers[0]"}, {fault: hang-process, component: "${{ saved.follower }}/etcd"}, wait: 1ms]
      show: raft
      only: true
      options:
      - {text: {en: It succeeds with two, ko: 둘만으로 성공한다}, right: last.ok}
      - text: {en: It waits for all three, ko: 셋 모두를 기다린다}
        right: "!last.ok"
        why: {en: The leader and one follower form a majority., ko: 리더와 팔로워 하나면 이미 과반입니다.}
        instead:
          before: [{fault: crash-process, component: "${{ etcd.followers[1] }}/etcd"}]
          say: {en: The write fails only if both followers are down., ko: 팔로워가 둘 다 없을 때에만 쓰기가 실패합니다.}
    do: [{run: etcdctl put note written, host: "${{ leaders.etcd }}"}]
    say: {en: "The write succeeds, and the frozen member falls behind.", ko: "쓰기는 성공하고, 멈춘 멤버만 뒤처집니다."}
    show: raft
    subjects: [entries]
    notes: {en: "A write has to wait only for the fastest majority, not for the slowest member.", ko: 쓰기 속도는 가장 느린 멤버가 아니라 빠른 과반이 정합니다.}
    explanation:
      en: >-
        The leader and one follower make two out of three. This majority is called a quorum, and once a quorum has
        stored a write, the write is committed (made final). That is why one slow or broken member does not hold up the
        cluster.
      ko: >-
        리더와 팔로워 하나면 셋 중 둘입니다. 이런 과반을 쿼럼이라고 하며, 쿼럼이 저장한 쓰기는 커밋, 즉 확정됩니다.
        그래서 멤버 하나가 느리거나 고장 나도 클러스터는 기다리지 않습니다.
  - start: {}
    question:
      ask: {en: "The leader loses power. How long until there is a new one?", ko: "리더의 전원이 꺼집니다. 새 리더가 생기기까지 얼마나 걸릴까요?"}
      do: [save: {old: leaders.etcd}, {fault: crash-host, host: "${{ saved.old }}"}, wait: 1ms]
      show: raft
      only: true
      options:
      - {text: {en: A few seconds, ko: 몇 초}, right: "leaders.etcd != '' && seconds < 15"}
      - text: {en: About a minute, ko: 1분쯤}
        right: leaders.etcd != '' && seconds >= 15
        why: {en: The election timeout is about one second., ko: 선거 타임아웃은 1초 정도입니다.}
      - text: {en: Until an operator chooses one, ko: 운영자가 정해 줄 때까지}
        right: leaders.etcd == ''
        why: {en: The majority elects a leader automatically., ko: 과반이 스스로 리더를 뽑습니다.}
        instead:
          before: [{fault: crash-host, host: "${{ etcd.followers[0] }}"}]
          say: {en: "With two of the three members down, no election can succeed.", ko: 셋 중 둘이 없으면 선거가 끝나지 않습니다.}
    do:
    - wait: "!(leaders.etcd in ['', saved.old]) || seconds > 30"
    say: {en: A follower's timer runs out. It calls an election and wins two of three votes., ko: "팔로워의 타이머가 만료되어 투표를 요청하고, 셋 중 두 표로 당선됩니다."}
    show: raft
    subjects: [votes]
    notes: {en: The timers are randomized so that two members rarely become candidates at the same time., ko: 두 멤버가 동시에 출마하지 않도록 타이머는 무작위입니다.}
    explanation:
      en: >-
        The leader sends regular heartbeats, and each one resets a follower's timer. After one to two seconds of
        silence, a follower starts an election. The timers have random lengths, so two members rarely start at the same
        time and split the vote.
      ko: >-
        리더는 주기적으로 하트비트를 보내고, 팔로워는 받을 때마다 타이머를 초기화합니다. 1~2초 동안 하트비트가 없으면
        팔로워가 선거를 시작합니다. 타이머의 길이가 무작위여서 둘이 동시에 나서 표가 갈리는 일은 드뭅니다.
  - question:
      ask: {en: "The old leader comes back. Which member will lead now?", ko: "예전 리더가 돌아옵니다. 누가 리더가 될까요?"}
      show: raft
      options:
      - text: {en: The old leader again, ko: 예전 리더}
        right: leaders.etcd == saved.old
        why: {en: It sees a higher term and becomes a follower., ko: 더 높은 임기를 보고 팔로워가 됩니다.}
      - {text: {en: Still the new one, ko: 새 리더 그대로}, right: leaders.etcd == saved.new}
    do: [save: {new: leaders.etcd}, {fault: restart-host, host: "${{ saved.old }}"}, wait: 15s]
    say: {en: The old leader follows the new one and receives the entries it missed., ko: 예전 리더는 팔로워가 되어 놓친 엔트리를 받습니다.}
    show: raft
    subjects: [entries]
    notes: {en: Raft has no preferred leader. The term number shows which leader is more recent., ko: Raft에는 우선 리더가 없습니다. 임기가 리더의 선후를 정합니다.}
    explanation:
      en: >-
        Each election starts a new term, and terms are numbered in order. When a member hears from a leader with a
        higher term, it follows that leader and copies the writes it missed (the log entries). Raft has no preferred
        leader, so there is no need to switch back.
      ko: >-
        선거마다 번호가 더 높은 새 임기가 시작됩니다. 더 높은 임기의 리더를 알게 된 멤버는 그 리더를 따르고, 빠진
        쓰기(엔트리)를 자기 로그에 복사합니다. Raft에는 우선하는 리더가 없으므로 리더를 되돌릴 필요가 없습니다.
- title: {en: Partitions, ko: 네트워크 분할}
  minutes: 5
  detours: [partition, four-members, five-members, etcd-members]
  steps:
  - question:
      ask: {en: "A network partition isolates the leader. Which side accepts writes?", ko: "리더가 네트워크에서 고립됩니다. 어느 쪽이 쓰기를 받을까요?"}
      do:
      - save: {old: leaders.etcd, others: etcd.followers}
      - {fault: partition, groups: "${{ [[saved.old], saved.others] }}"}
      - wait: 1ms
      show: raft
      only: true
      options:
      - text: {en: Both sides, ko: 양쪽 모두}
        right: saved.alone && last.ok
        why: {en: A leader cannot commit anything on its own., ko: 리더 혼자서는 아무것도 커밋하지 못합니다.}
      - text: {en: Only the old leader, ko: 예전 리더만}
        right: saved.alone && !last.ok
        why: {en: The majority elects a new leader., ko: 과반 쪽이 새 리더를 뽑습니다.}
      - {text: {en: Only the other two, ko: 나머지 둘만}, right: "!saved.alone && last.ok"}
    do:
    - {run: etcdctl put note minority, host: "${{ saved.old }}"}
    - save: {alone: last.ok}
    - {run: etcdctl put note majority, host: "${{ saved.others[0] }}"}
    say: {en: The other two elect a new leader and accept writes. The isolated member cannot commit., ko: 둘은 새 리더를 뽑아 쓰기를 받습니다. 고립된 멤버는 받지 못합니다.}
    show: raft
    subjects: [entries]
    notes: {en: "Only one side can have a majority, so there is no split brain.", ko: 과반은 하나뿐이므로 스플릿 브레인이 생기지 않습니다.}
    explanation:
      en: >-
        In a network partition, all members are running, but some cannot reach the others. If both sides accepted
        writes, there would be two conflicting versions of the data, which is known as split brain. That cannot happen,
        because at most one side has a majority.
      ko: >-
        네트워크 분할은 멤버가 모두 살아 있는데 일부가 서로 통신하지 못하는 상황입니다. 양쪽이 모두 쓰기를 받으면
        데이터가 둘로 갈라지는 스플릿 브레인이 생깁니다. 과반은 많아야 한쪽에만 있으므로 그런 일은 없습니다.
  - question:
      ask:
        en: A client sends a default (linearizable) read to the isolated member. What comes back?
        ko: 고립된 멤버에서 기본 설정(linearizable)으로 값을 읽습니다. 어떤 결과가 나올까요?
      show: raft
      options:
      - text: {en: Outdated data, ko: 낡은 데이터}
        right: last.ok
        why: {en: "By default, a majority must confirm each read.", ko: 기본 설정에서는 읽기도 과반의 확인을 받습니다.}
        instead:
          do: [{run: etcdctl get note --consistency=s --write-out=json, host: "${{ saved.old }}"}]
          say: {en: "A serializable read does not consult the other members, so it misses the new key.", ko: serializable 읽기는 확인 없이 응답하므로 새 키가 없습니다.}
      - {text: {en: An error message, ko: 오류 메시지}, right: "!last.ok"}
    do: [{run: etcdctl get note, host: "${{ saved.old }}"}]
    say: {en: The read fails. etcd would rather return an error than stale data., ko: 읽기가 실패합니다. etcd는 틀린 값을 주느니 응답하지 않습니다.}
    show: raft
    output: {last: 1, mark: [Error]}
    notes: {en: This is strong consistency. The price is that the minority side becomes unavailable., ko: 이것이 강한 일관성입니다. 그 대가로 소수 쪽은 가용성을 잃습니다.}
    explanation:
      en: >-
        A linearizable read reflects every write that was committed before it, so it needs a majority to confirm that
        the data is current. The price is that the minority side cannot serve reads. A serializable read skips this
        check and may return stale data.
      ko: >-
        linearizable 읽기는 그 전에 커밋된 쓰기를 모두 반영해야 하므로 데이터가 최신인지 과반의 확인을 받습니다. 그
        대가로 소수 쪽은 응답하지 못합니다. serializable 읽기는 이 확인을 생략하므로 오래된 값을 반환할 수 있습니다.
  - do: [fault: heal-partition, wait: 5s]
    say: {en: "The network heals, and all three logs are the same again.", ko: 네트워크가 복구되면 세 로그가 다시 같아집니다.}
    show: raft
    subjects: [entries]
    explanation:
      en: >-
        Nothing is merged: the returning member adopts the new leader's log. The uncommitted entries in its old log are
        overwritten. No confirmed write is lost, because no client was told that those entries had succeeded.
      ko: >-
        로그를 병합하지 않고, 돌아온 멤버가 새 리더의 로그를 그대로 따릅니다. 혼자서 커밋하지 못한 엔트리는 덮어씁니다.
        그 쓰기는 성공했다고 응답한 적이 없으므로 확정된 쓰기는 하나도 잃지 않습니다.
- title: {en: History and backups, ko: 이력과 백업}
  minutes: 4
  detours: [etcd-full, etcd-disaster, etcd-point-in-time]
  steps:
  - scene: etcd-compaction
    notes: {en: "Watches rely on past revisions, but that history cannot grow forever.", ko: watch에는 이력이 필요하지만 무한히 쌓을 수는 없습니다.}
    explanation:
    - en: >-
        Each change gets a sequential number called a revision. Kubernetes components follow changes through a watch, a
        request that stays open. Thanks to the history, an interrupted watch can resume from the last revision it saw.
      ko: >-
        변경마다 리비전이라는 번호가 차례로 붙습니다. 쿠버네티스 컴포넌트는 계속 열려 있는 요청인 watch로 변경을
        받습니다. 이력이 있으므로 watch가 끊겨도 마지막으로 본 리비전부터 이어 받을 수 있습니다.
    - en: >-
        The history cannot grow forever, so by default the API server tells etcd to compact it every five minutes.
        Current values are kept. A client that asks for a removed revision gets an error and must read the current state
        again.
      ko: >-
        이력을 무한히 쌓을 수는 없으므로 API 서버는 기본적으로 5분마다 etcd에 압축(컴팩션)을 요청합니다. 현재 값은
        그대로 남습니다. 삭제된 리비전을 요청한 클라이언트는 오류를 받고 현재 상태를 다시 읽어야 합니다.
    - en: >-
        etcd reuses the freed space for new writes, but does not return it to the file system. The size matters: when
        the file reaches its limit, 2 GiB by default, etcd refuses new data.
      ko: >-
        etcd는 빈 공간을 새 쓰기에 재사용하지만 디스크에 반환하지는 않습니다. 파일 크기가 한도(기본 2GiB)에 이르면
        etcd가 새 데이터를 거부하므로 크기를 관리해야 합니다.
    - en: >-
        To defragment, a member rewrites its file without the gaps. It cannot serve reads or writes in the meantime. If
        you defragment one member at a time, the other two still form a majority and etcd stays available.
      ko: >-
        조각 모음은 빈 공간 없이 파일을 다시 쓰는 작업이며, 그동안 그 멤버는 읽기와 쓰기를 처리하지 못합니다. 한 멤버씩
        하면 나머지 둘이 과반을 유지하므로 etcd를 계속 쓸 수 있습니다.
  - start: {do: [run: kubectl create configmap precious]}
    question:
      ask: {en: "Somebody deletes an object by mistake. How many of the three members still have it?", ko: "실수로 오브젝트를 삭제했습니다. 세 멤버 중 몇에 아직 남아 있을까요?"}
      show: copies
      subjects: ["key:/registry/configmaps/default/precious"]
      options:
      - {text: {en: None, ko: 하나도 없다}, right: "!last.output.contains('precious')"}
      - text: {en: The two followers, ko: 팔로워 둘}
        right: last.output.contains('precious')
        why: {en: A deletion is replicated like any other write., ko: 삭제도 쓰기이므로 똑같이 복제됩니다.}
    do:
    - run: kubectl delete configmap precious
    - wait: 1s
    - {run: etcdctl get /registry/configmaps/default/precious --keys-only --consistency=s, host: "${{ etcd.followers[0] }}"}
    say: {en: It is gone from all three. Replication is not a backup., ko: 세 멤버 모두에서 사라졌습니다. 복제는 백업이 아닙니다.}
    show: copies
    subjects: ["key:/registry/configmaps/default/precious"]
    notes:
      en: >-
        Replicas protect against machine failures, while snapshots protect against mistakes. The old revision survives
        only until it is compacted a few minutes later.
      ko: 레플리카는 머신 장애에, 스냅샷은 실수에 대비합니다. 이전 리비전은 몇 분 뒤 압축될 때까지만 남아 있습니다.
    explanation:
      en: >-
        A deletion is replicated like any other write. The old revision survives only until it is compacted a few
        minutes later. Extra members protect you from machine failures, but to recover from a mistake you need an
        earlier copy of the data.
      ko: >-
        삭제도 쓰기이므로 똑같이 복제됩니다. 이전 리비전은 몇 분 뒤 압축될 때까지만 남습니다. 멤버를 여럿 두면 머신
        장애에는 대비할 수 있지만, 실수에 대비하려면 과거 시점의 사본이 필요합니다.
  - scene: etcd-backup
    captions: [1, 2, 3]
    notes: {en: You cannot trust a backup until you have verified it and tried restoring it., ko: 검증하고 복원해 본 백업만 백업입니다.}
    explanation:
    - en: >-
        The file holds every object, Secrets included, so protect it and store it somewhere other than the etcd
        machines. It does not include the cluster's certificates, keys or volume data, which must be backed up
        separately.
      ko: >-
        이 파일에는 Secret을 포함한 모든 오브젝트가 있으므로 etcd 머신이 아닌 안전한 곳에 보관합니다. 클러스터의
        인증서와 키, 볼륨의 데이터는 들어 있지 않으므로 따로 백업해야 합니다.
    - en: >-
        A restore takes the whole cluster back to that revision, and all later writes are lost. How often you take
        snapshots therefore determines how much work you could lose.
      ko: >-
        복원하면 클러스터 전체가 그 리비전으로 돌아가고 이후의 쓰기는 모두 사라집니다. 따라서 최대 스냅샷 간격만큼의
        작업을 잃을 수 있습니다.
    - en: >-
        A checksum is a number computed from a file's contents. It is used to detect corruption. etcdutl, the tool that
        restores snapshots, verifies the checksum first. Try a restore before you need one, because that is the only way
        to know that your backup works.
      ko: >-
        체크섬은 파일의 내용으로 계산한 값이어서 손상 여부를 알려 줍니다. 스냅샷 복원 도구인 etcdutl은 이를 먼저
        검사합니다. 백업이 쓸 만한지는 복원해 봐야 알 수 있으므로 미리 시험해 둡니다.
