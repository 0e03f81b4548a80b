format: lesson/1
title: {en: Scheduling, ko: 스케줄링}
text:
  en: Why a Pod runs where it does, and why another one waits.
  ko: Pod가 왜 그 노드에서 실행되는지, 왜 어떤 Pod는 기다리는지를 다룹니다.
parts:
- title: {en: Filters and scores, ko: 필터와 점수}
  minutes: 5
  detours: [resource-limits, custom-scheduler, scheduler-failover]
  steps:
  - scene: scheduler-decision
    notes: {en: The scheduler decides for one Pod at a time and never starts it., ko: 스케줄러는 Pod를 하나씩 결정할 뿐 시작하지는 않습니다.}
  - start: &two
      cluster: {workers: [{cpu: "2", memory: 4Gi}, {cpu: "2", memory: 4Gi}]}
    question:
      ask: {en: "Two idle nodes have 2 CPUs each. A Pod requests 3. What happens?", ko: "CPU가 2개씩인 빈 노드가 둘 있습니다. CPU 3개를 요청한 Pod는 어떻게 될까요?"}
      show: placement
      subjects: ["show:cpu"]
      options:
      - {text: {en: It stays Pending, ko: Pending으로 남는다}, right: apps.big.pending == 1}
      - text: {en: "It runs, since 4 CPUs are free", ko: CPU 4개가 남으니 실행된다}
        right: apps.big.pending == 0
        why: {en: A Pod must fit on one node., ko: Pod는 노드 하나에 들어가야 합니다.}
        instead:
          cluster: {workers: [{cpu: "4", memory: 8Gi}]}
          say: {en: On one node with 4 CPUs it fits., ko: CPU 4개짜리 노드 하나에는 들어갑니다.}
    do:
    - apply: {apiVersion: v1, kind: Pod, metadata: {name: big, labels: {app: big}}, spec: {containers: [{name: big, image: "nginx:1.27", resources: {requests: {cpu: 3}}}]}}
    - wait: 6s
    say: {en: "No single node has 3 CPUs, so the Pod waits.", ko: CPU 3개가 있는 노드가 없어 Pod가 기다립니다.}
    subjects: [kubectl, etcd, kube-scheduler, "worker-*", app=big, "until:refused"]
    notes: {en: Free capacity in small pieces is of no use to a large Pod., ko: 잘게 나뉜 여유 리소스는 큰 Pod에 쓸모가 없습니다.}
  - start: *two
    do:
    - apply: &sleepers
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: idle}
        spec:
          replicas: 2
          selector: {matchLabels: {app: idle}}
          template:
            metadata: {labels: {app: idle}}
            spec: {containers: [{name: idle, image: "nginx:1.27", resources: {requests: {cpu: 1500m}}}]}
    - wait: apps.idle.ready == 2
    say: {en: "Two Pods request 1.5 CPUs each, and use almost none.", ko: Pod 두 개가 CPU를 1.5개씩 요청했지만 거의 쓰지 않습니다.}
    show: resources
    subjects: [worker-1, "resource:cpu"]
  - question:
      ask: {en: "The nodes are almost idle. Does another Pod with 1 CPU get a node?", ko: "노드는 거의 놀고 있습니다. CPU 1개를 요청한 Pod가 배정될까요?"}
      show: resources
      subjects: [worker-1, "resource:cpu"]
      options:
      - text: {en: "Yes, the CPUs are unused", ko: CPU가 놀고 있으니 된다}
        right: apps.more.pending == 0
        why: {en: The scheduler counts requests and never looks at use., ko: 스케줄러는 사용량이 아니라 요청량을 셉니다.}
        instead:
          before: [scale: {name: idle, replicas: 1}, wait: 3s]
          say: {en: "With one request gone, the Pod fits.", ko: 요청 하나가 사라지면 Pod가 들어갑니다.}
      - {text: {en: "No, the CPUs are reserved", ko: CPU가 예약되어 있어 안 된다}, right: apps.more.pending == 1}
    do:
    - apply: {apiVersion: v1, kind: Pod, metadata: {name: more, labels: {app: more}}, spec: {containers: [{name: more, image: "nginx:1.27", resources: {requests: {cpu: 1}}}]}}
    - wait: 4s
    say: {en: "The requests have reserved both nodes, so the new Pod waits.", ko: 두 노드가 이미 요청량으로 예약되어 있어 새 Pod가 기다립니다.}
    show: placement
    subjects: [app=idle, app=more, "show:cpu"]
    notes: {en: Requests that are too high leave a cluster full and idle at once., ko: 요청량이 과하면 클러스터는 가득 찼는데 놀고 있게 됩니다.}
- title: {en: Rules for placement, ko: 배치 규칙}
  minutes: 7
  detours: [taints, pod-affinity, topology-spread, volume-claim]
  steps:
  - start:
      do: [run: kubectl taint node worker-1 gpu=yes:NoSchedule]
    question:
      ask: {en: "worker-1 has a taint. Four Pods tolerate it. Where do they go?", ko: "worker-1에 테인트가 있고, Pod 네 개가 그것을 톨러레이트합니다. 어디에 배치될까요?"}
      show: placement
      options:
      - text: {en: All of them to worker-1, ko: 모두 worker-1에}
        right: apps.job.nodes.all(node, node == 'worker-1')
        why: {en: A toleration allows a node but does not attract., ko: 톨러레이션은 허용할 뿐 끌어당기지 않습니다.}
        instead:
          before: [run: kubectl cordon worker-2 worker-3 worker-4]
          say: {en: Only another rule that excludes the other nodes sends all to worker-1., ko: 다른 노드를 제외하는 규칙이 있어야 모두 worker-1로 갑니다.}
      - {text: {en: To any of the workers, ko: 어느 워커에든 배치된다}, right: "apps.job.nodes.exists(node, node != 'worker-1')"}
    do:
    - apply:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: job}
        spec:
          replicas: 4
          selector: {matchLabels: {app: job}}
          template:
            metadata: {labels: {app: job}}
            spec: {tolerations: [{key: gpu, operator: Exists}], containers: [{name: job, image: "nginx:1.27"}]}
    - wait: apps.job.ready == 4
    say: {en: "The Pods spread over all workers, tainted or not.", ko: Pod는 테인트와 상관없이 모든 워커에 퍼집니다.}
    show: placement
    subjects: [app=job]
    notes: {en: A dedicated node needs both a taint and a node affinity., ko: 전용 노드를 만들려면 테인트와 노드 어피니티가 모두 필요합니다.}
  - question:
      ask: {en: "Now worker-2 gets a NoSchedule taint. What happens to its Pod?", ko: "이제 worker-2에 NoSchedule 테인트를 추가합니다. 그 위의 Pod는 어떻게 될까요?"}
      show: placement
      subjects: [app=job]
      options:
      - {text: {en: It stays there, ko: 그대로 있다}, right: "'worker-2' in apps.job.nodes"}
      - text: {en: It is evicted, ko: 축출된다}
        right: "!('worker-2' in apps.job.nodes)"
        why: {en: NoSchedule concerns only new Pods., ko: NoSchedule은 새 Pod에만 적용됩니다.}
        instead:
          do: [run: kubectl taint node worker-2 repair=yes:NoExecute, wait: 10s]
          say: {en: The effect NoExecute also evicts running Pods., ko: NoExecute는 실행 중인 Pod도 축출합니다.}
    do: [run: kubectl taint node worker-2 repair=yes:NoSchedule, wait: 10s]
    say: {en: The Pod stays on the tainted node., ko: Pod는 테인트가 추가된 노드에 그대로 있습니다.}
    show: placement
    subjects: [app=job]
    notes: {en: Most rules are checked once. That is what IgnoredDuringExecution means., ko: 대부분의 규칙은 배치할 때 한 번만 검사합니다. IgnoredDuringExecution이 그 뜻입니다.}
  - scene: node-affinity
    notes: {en: Every rule is either a filter or a score., ko: 모든 규칙은 필터 아니면 점수입니다.}
  - start:
      do:
      - run: kubectl cordon worker-2 worker-3 worker-4
      - run: kubectl create deployment web --image=nginx:1.27 --replicas=4
      - wait: apps.web.ready == 4
    question:
      ask: {en: "Four Pods share one node. Three empty nodes are opened. Do the Pods spread?", ko: "Pod 네 개가 한 노드에 몰려 있습니다. 빈 노드 셋을 열면 Pod가 퍼질까요?"}
      show: placement
      subjects: [app=web]
      options:
      - text: {en: "Yes, the scheduler balances them", ko: 스케줄러가 재배치한다}
        right: apps.web.nodes.exists(node, node != 'worker-1')
        why: {en: The scheduler only places Pods that have no node., ko: 스케줄러는 노드가 없는 Pod만 배치합니다.}
        instead:
          do: [run: kubectl uncordon worker-2 worker-3 worker-4, run: kubectl rollout restart deployment web, run: kubectl rollout status deployment web]
          say: {en: "A rollout restart creates new Pods, and those are spread.", ko: "rollout restart를 하면 새 Pod가 만들어지고, 그것은 분산됩니다."}
      - {text: {en: "No, they all stay on that node", ko: 모두 그 노드에 그대로 있다}, right: "apps.web.nodes.all(node, node == 'worker-1')"}
    do: [run: kubectl uncordon worker-2 worker-3 worker-4, wait: 60s]
    say: {en: A minute later all four are still on one node. A Pod never moves., ko: 1분이 지나도 네 개 모두 한 노드에 있습니다. Pod는 옮겨지지 않습니다.}
    show: placement
    subjects: [app=web]
    notes: {en: "To rebalance, Pods must be deleted; a descheduler does that.", ko: 재배치하려면 Pod를 삭제해야 합니다. 디스케줄러가 하는 일입니다.}
- title: {en: When the cluster is full, ko: 클러스터가 가득 차면}
  minutes: 3
  detours: [priority-classes, autoscaling]
  steps:
  - start:
      <<: *two
      do: [apply: *sleepers, run: kubectl create priorityclass urgent --value=1000, wait: apps.idle.ready == 2]
    question:
      ask: {en: "Both nodes are full. A Pod with a higher priority arrives. What happens?", ko: "두 노드가 가득 찼는데 우선순위가 더 높은 Pod가 옵니다. 어떻게 될까요?"}
      show: placement
      subjects: [app=idle, "show:cpu"]
      options:
      - {text: {en: Another Pod is evicted for it, ko: 다른 Pod가 축출된다}, right: apps.urgent.pending == 0 && apps.idle.pending == 1}
      - text: {en: It waits at the front of the queue, ko: 큐의 맨 앞에서 기다린다}
        right: apps.urgent.pending == 1
        why: {en: By default a priority also preempts., ko: 기본 설정에서는 우선순위가 높으면 선점합니다.}
        instead:
          before: [run: kubectl delete priorityclass urgent, run: kubectl create priorityclass urgent --value=1000 --preemption-policy=Never]
          say: {en: "With preemptionPolicy: Never, it only waits.", ko: preemptionPolicy가 Never이면 기다리기만 합니다.}
    do:
    - apply: {apiVersion: v1, kind: Pod, metadata: {name: urgent, labels: {app: urgent}}, spec: {priorityClassName: urgent, containers: [{name: urgent, image: "nginx:1.27", resources: {requests: {cpu: 1}}}]}}
    - wait: apps.urgent.ready == 1 || seconds > 20
    say: {en: The urgent Pod has taken a place. The evicted Pod's replacement waits instead., ko: "급한 Pod가 자리를 차지했고, 축출된 Pod의 대체 Pod가 대신 기다립니다."}
    subjects: [kube-scheduler, kube-controller-manager, "worker-*", app=idle, app=urgent]
    notes: {en: Priority decides who waits. It adds no capacity., ko: 우선순위는 누가 기다릴지를 정할 뿐 용량을 늘리지 않습니다.}
  - scene: preemption
    captions: [2, 3]
    notes: {en: "The scheduler respects a PodDisruptionBudget where it can, but need not.", ko: 스케줄러는 가능하면 PodDisruptionBudget을 지키지만 보장하지는 않습니다.}
