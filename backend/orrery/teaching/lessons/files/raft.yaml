format: lesson/1
title: {en: Raft and etcd, ko: Raft와 etcd}
text:
  en: Elections, majorities, partitions and what a backup contains.
  ko: 리더 선출, 과반, 네트워크 분할, 백업에 무엇이 들어 있는지를 다룹니다.
parts:
- title: {en: Replication and elections, ko: 복제와 리더 선출}
  minutes: 6
  detours: [etcd-store, leader-crash]
  steps:
  - do: [run: kubectl create configmap first]
    say: {en: The leader sends each write to its followers. It counts once a majority has it., ko: 리더가 쓰기를 팔로워에 보냅니다. 과반이 받으면 확정됩니다.}
    show: raft
    subjects: [entries]
    notes: {en: Each member keeps the same log. One leader decides its order., ko: "모든 멤버가 같은 로그를 갖고, 그 순서는 리더 하나가 정합니다."}
  - question:
      ask: {en: "One of the two followers freezes. What happens to the next write?", ko: "팔로워 둘 중 하나가 멈춥니다. 다음 쓰기는 어떻게 될까요?"}
      do: [save: {follower: "etcd.followers[0]"}, {fault: hang-process, component: "${{ saved.follower }}/etcd"}, wait: 1ms]
      show: raft
      only: true
      options:
      - {text: {en: It succeeds with two, ko: 둘만으로 성공한다}, right: last.ok}
      - text: {en: It waits for all three, ko: 셋 모두를 기다린다}
        right: "!last.ok"
        why: {en: The leader and one follower are a majority., ko: 리더와 팔로워 하나면 이미 과반입니다.}
        instead:
          before: [{fault: crash-process, component: "${{ etcd.followers[1] }}/etcd"}]
          say: {en: "Only when both followers are gone does the write fail.", ko: 팔로워가 둘 다 없을 때에만 쓰기가 실패합니다.}
    do: [{run: etcdctl put note written, host: "${{ leaders.etcd }}"}]
    say: {en: "The write succeeds, and the frozen member falls behind.", ko: "쓰기는 성공하고, 멈춘 멤버만 뒤처집니다."}
    show: raft
    subjects: [entries]
    notes: {en: "A write is as fast as the fastest majority, not as the slowest member.", ko: 쓰기 속도는 가장 느린 멤버가 아니라 빠른 과반이 정합니다.}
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
        why: {en: A majority elects one by itself., ko: 과반이 스스로 리더를 뽑습니다.}
        instead:
          before: [{fault: crash-host, host: "${{ etcd.followers[0] }}"}]
          say: {en: "With two of three gone, no election can succeed.", ko: 셋 중 둘이 없으면 선거가 끝나지 않습니다.}
    do:
    - wait: "!(leaders.etcd in ['', saved.old]) || seconds > 30"
    say: {en: "A follower's timer runs out. It asks for votes, and wins with two of three.", ko: "팔로워의 타이머가 만료되어 투표를 요청하고, 셋 중 두 표로 당선됩니다."}
    show: raft
    subjects: [votes]
    notes: {en: "Timers are random, so that two members seldom stand at once.", ko: 두 멤버가 동시에 출마하지 않도록 타이머는 무작위입니다.}
  - question:
      ask: {en: "The old leader comes back. Who leads then?", ko: "예전 리더가 돌아옵니다. 누가 리더가 될까요?"}
      show: raft
      options:
      - text: {en: The old leader again, ko: 예전 리더}
        right: leaders.etcd == saved.old
        why: {en: It sees a higher term and follows., ko: 더 높은 임기를 보고 팔로워가 됩니다.}
      - {text: {en: The new one stays, ko: 새 리더 그대로}, right: leaders.etcd == saved.new}
    do: [save: {new: leaders.etcd}, {fault: restart-host, host: "${{ saved.old }}"}, wait: 15s]
    say: {en: "The old leader follows the new one, and gets the entries that it has missed.", ko: 예전 리더는 팔로워가 되어 놓친 엔트리를 받습니다.}
    show: raft
    subjects: [entries]
    notes: {en: Raft has no preferred leader. The term orders the leaders in time., ko: Raft에는 우선 리더가 없습니다. 임기가 리더의 선후를 정합니다.}
- title: {en: Partitions, ko: 네트워크 분할}
  minutes: 5
  detours: [partition, four-members, five-members, etcd-members]
  steps:
  - question:
      ask: {en: "The network cuts the leader off. Which side accepts writes?", ko: "리더가 네트워크에서 고립됩니다. 어느 쪽이 쓰기를 받을까요?"}
      do:
      - save: {old: leaders.etcd, others: etcd.followers}
      - {fault: partition, groups: "${{ [[saved.old], saved.others] }}"}
      - wait: 1ms
      show: raft
      only: true
      options:
      - text: {en: Both sides, ko: 양쪽 모두}
        right: saved.alone && last.ok
        why: {en: A leader alone can commit nothing., ko: 리더 혼자서는 아무것도 커밋하지 못합니다.}
      - text: {en: Only the old leader, ko: 예전 리더만}
        right: saved.alone && !last.ok
        why: {en: The majority elects a new leader., ko: 과반 쪽이 새 리더를 뽑습니다.}
      - {text: {en: Only the other two, ko: 나머지 둘만}, right: "!saved.alone && last.ok"}
    do:
    - {run: etcdctl put note minority, host: "${{ saved.old }}"}
    - save: {alone: last.ok}
    - {run: etcdctl put note majority, host: "${{ saved.others[0] }}"}
    say: {en: The two have elected a leader and take writes. The member that is cut off cannot., ko: 둘은 새 리더를 뽑아 쓰기를 받습니다. 고립된 멤버는 받지 못합니다.}
    show: raft
    subjects: [entries]
    notes: {en: "There is at most one majority, so there is no split brain.", ko: 과반은 하나뿐이므로 스플릿 브레인이 생기지 않습니다.}
  - question:
      ask:
        en: A client sends a default (linearizable) read to the member that is cut off. What does it get?
        ko: 고립된 멤버에서 기본 설정(linearizable)으로 값을 읽습니다. 어떤 결과가 나올까요?
      show: raft
      options:
      - text: {en: Outdated data, ko: 낡은 데이터}
        right: last.ok
        why: {en: By default a read is confirmed by a majority., ko: 기본 설정에서는 읽기도 과반의 확인을 받습니다.}
        instead:
          do: [{run: etcdctl get note --consistency=s --write-out=json, host: "${{ saved.old }}"}]
          say: {en: "A serializable read asks nobody, and misses the new key.", ko: serializable 읽기는 확인 없이 응답하므로 새 키가 없습니다.}
      - {text: {en: An error message, ko: 오류 메시지}, right: "!last.ok"}
    do: [{run: etcdctl get note, host: "${{ saved.old }}"}]
    say: {en: The read fails. etcd prefers no answer to a wrong one., ko: 읽기가 실패합니다. etcd는 틀린 값을 주느니 응답하지 않습니다.}
    show: raft
    output: {last: 1, mark: [Error]}
    notes: {en: That is strong consistency. Its price is availability on the smaller side., ko: 이것이 강한 일관성입니다. 그 대가로 소수 쪽은 가용성을 잃습니다.}
  - do: [fault: heal-partition, wait: 5s]
    say: {en: "The network heals, and all three logs are the same again.", ko: 네트워크가 복구되면 세 로그가 다시 같아집니다.}
    show: raft
    subjects: [entries]
- title: {en: History and backups, ko: 이력과 백업}
  minutes: 4
  detours: [etcd-full, etcd-disaster, etcd-point-in-time]
  steps:
  - scene: etcd-compaction
    notes: {en: "Watches need the history, but it cannot grow for ever.", ko: watch에는 이력이 필요하지만 무한히 쌓을 수는 없습니다.}
  - start: {do: [run: kubectl create configmap precious]}
    question:
      ask: {en: "Somebody deletes an object by mistake. How many of the three members still have it?", ko: "실수로 오브젝트를 삭제했습니다. 세 멤버 중 몇에 아직 남아 있을까요?"}
      show: copies
      subjects: ["key:/registry/configmaps/default/precious"]
      options:
      - {text: {en: None, ko: 하나도 없다}, right: "!last.output.contains('precious')"}
      - text: {en: The two followers, ko: 팔로워 둘}
        right: last.output.contains('precious')
        why: {en: A deletion is a write and is copied too., ko: 삭제도 쓰기이므로 똑같이 복제됩니다.}
    do:
    - run: kubectl delete configmap precious
    - wait: 1s
    - {run: etcdctl get /registry/configmaps/default/precious --keys-only --consistency=s, host: "${{ etcd.followers[0] }}"}
    say: {en: It is gone from all three. Replication is no backup., ko: 세 멤버 모두에서 사라졌습니다. 복제는 백업이 아닙니다.}
    show: copies
    subjects: ["key:/registry/configmaps/default/precious"]
    notes:
      en: Replicas protect against broken machines, snapshots against mistakes. The old revision lasts only until it is compacted, within minutes.
      ko: 레플리카는 머신 장애에, 스냅샷은 실수에 대비합니다. 이전 리비전은 몇 분 뒤 압축될 때까지만 남아 있습니다.
  - scene: etcd-backup
    captions: [1, 2, 3]
    notes: {en: A backup counts only if it was checked and restored once., ko: 검증하고 복원해 본 백업만 백업입니다.}
