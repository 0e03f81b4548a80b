format: lesson/1
exam: true
passMark: 66
title: {en: CKA practice exam, ko: CKA 모의시험}
text:
  en: You have two hours for fourteen tasks, with topics weighted as in the CKA exam.
  ko: CKA 시험과 같은 비중으로 구성한 14개 과제를 두 시간 안에 풉니다.
parts:
  - title: {en: All tasks, ko: 전체 과제}
    minutes: 120
    steps:
      - exercise: bad-rollout
      - exercise: service-without-endpoints
      - exercise: least-privilege
      - exercise: broken-kubelet
      - exercise: pending-claim
      - exercise: etcd-restore
      - exercise: network-policy
      - exercise: crash-loop
      - exercise: broken-scheduler
      - exercise: blocked-drain
      - exercise: survive-a-node
      - exercise: ingress-routes
      - exercise: api-server-down
      - exercise: rescue-a-volume
