format: lesson/1
title: Transcripts
parts:
- title: Pods
  minutes: 2
  steps:
  - start: {cluster: small}
    do: [{run: kubectl run a --image=nginx:1.27}, {wait: apps.a.ready == 1}]
    say: A Pod runs.
  - question:
      ask: Does it survive?
      options:
      - text: "no"
        right: apps.a.running == 0
        why: The kubelet keeps it.
        instead: {say: It stops., do: [{fault: crash-host, host: "worker-*"}]}
      - {text: "yes", right: apps.a.running == 1}
    do: [{fault: crash-host, host: "cp-*"}, {wait: 2s}]
    say: It survives.
- title: Table
  minutes: 1
  steps:
  - start: {cluster: small}
    say: What works?
    table:
      title: Down
      rows:
      - {title: etcd, do: [{fault: crash-process, component: "*/etcd"}]}
      - {title: scheduler, do: [{fault: crash-process, component: "*/kube-scheduler"}]}
      columns: [{title: leader, check: "leaders.etcd != ''"}, {title: always, check: 1 == 1}]
