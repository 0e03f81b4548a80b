format: lesson/1
title: {en: Scheduling, ko: 스케줄링}
text:
  en: Learn why a Pod runs where it does and why some Pods have to wait.
  ko: Pod가 왜 그 노드에서 실행되는지, 왜 어떤 Pod는 기다리는지를 다룹니다.
parts:
- title: {en: Filters and scores, ko: 필터와 점수}
  minutes: 5
  detours: [resource-limits, custom-scheduler, scheduler-failover]
  steps:
  - scene: scheduler-decision
    notes: {en: The scheduler places one Pod at a time. It never starts Pods itself., ko: 스케줄러는 Pod를 하나씩 결정할 뿐 시작하지는 않습니다.}
    explanation:
    - en: >-
        The scheduler is the component that chooses a node for each new Pod, one Pod at a time. A request is the CPU or
        memory that a Pod asks for in its spec. A cordoned node is closed to new Pods, for example before maintenance.
      ko: >-
        스케줄러는 새 Pod가 실행될 노드를 하나씩 정하는 컴포넌트입니다. 요청량은 Pod가 스펙에서 요구하는 CPU나 메모리의
        양입니다. cordon된 노드는 점검 등을 위해 새 Pod를 받지 않도록 막아 둔 노드입니다.
    - en: >-
        A filter asks one yes-or-no question about a node, and a single "no" rules the node out. Here one worker has too
        little CPU left, and another is cordoned.
      ko: >-
        필터는 노드가 조건 하나를 만족하는지 검사하며, 하나라도 통과하지 못한 노드는 제외됩니다. 여기서는 워커 하나는
        남은 CPU가 부족하고, 다른 하나는 cordon되어 있습니다.
    - en: >-
        Any of the remaining nodes could run the Pod, so the scheduler looks for the best one. A plugin is a part of the
        scheduler that scores nodes from 0 to 100 on one factor, such as free capacity.
      ko: >-
        남은 노드는 모두 Pod를 실행할 수 있으므로 이제 가장 알맞은 노드를 찾습니다. 플러그인은 스케줄러의 한 부분으로,
        노드의 여유 공간 같은 기준 하나를 0점에서 100점으로 평가합니다.
    - en: >-
        Each score is multiplied by its plugin's weight, so some plugins count more than others. Unlike a failed filter,
        a low score can be offset by other scores. By default, emptier nodes get more points.
      ko: >-
        점수에는 플러그인의 가중치를 곱하므로 기준마다 비중이 다릅니다. 필터와 달리 낮은 점수는 다른 점수로 만회할 수
        있습니다. 기본 설정에서는 여유가 많은 노드가 점수를 더 받습니다.
    - en: >-
        A Binding just records the node's name in the Pod. Starting the Pod is up to the kubelet, the agent on each
        node. The kubelet learns about the Pod through a watch. A watch is a request that stays open so that the API
        server (the cluster's front door) can report changes.
      ko: >-
        Binding은 Pod에 노드 이름을 기록할 뿐이고, 컨테이너는 각 노드의 에이전트인 kubelet이 시작합니다. watch는 계속
        열려 있는 요청으로, 클러스터의 입구인 API 서버가 이를 통해 kubelet에 변경을 알립니다.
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
          say: {en: The Pod fits on a single node with 4 CPUs., ko: CPU 4개짜리 노드 하나에는 들어갑니다.}
    do:
    - apply: {apiVersion: v1, kind: Pod, metadata: {name: big, labels: {app: big}}, spec: {containers: [{name: big, image: "nginx:1.27", resources: {requests: {cpu: 3}}}]}}
    - wait: 6s
    say: {en: "No single node has 3 CPUs, so the Pod waits.", ko: CPU 3개가 있는 노드가 없어 Pod가 기다립니다.}
    subjects: [kubectl, etcd, kube-scheduler, "worker-*", app=big, "until:refused"]
    notes: {en: A large Pod cannot use free capacity that is scattered across nodes., ko: 잘게 나뉜 여유 리소스는 큰 Pod에 쓸모가 없습니다.}
    explanation:
      en: >-
        A Pod cannot be split across nodes, so scattered free capacity is of no use to a large Pod. The Pod stays
        Pending, and the scheduler tries again when the cluster changes. kubectl describe pod shows the reason in the
        events.
      ko: >-
        Pod는 여러 노드에 나눠 실행할 수 없으므로 잘게 나뉜 여유 리소스는 큰 Pod에 쓸모가 없습니다. Pod는 Pending으로
        남고, 클러스터가 바뀌면 스케줄러가 다시 시도합니다. 이유는 kubectl describe pod의 이벤트에 나옵니다.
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
    say: {en: Two Pods request 1.5 CPUs each but use almost none., ko: Pod 두 개가 CPU를 1.5개씩 요청했지만 거의 쓰지 않습니다.}
    show: resources
    subjects: [worker-1, "resource:cpu"]
    explanation:
      en: >-
        Requests and usage are two different things. You set the request in the Pod's spec. Here it is 1500m, which
        means 1,500 thousandths of a CPU. Usage is measured on the node and varies with the load.
      ko: >-
        요청량과 사용량은 서로 다른 값입니다. 요청량은 Pod의 스펙에 직접 적으며, 여기서 쓴 1500m은 CPU 1.5개를 뜻합니다.
        사용량은 노드에서 측정한 값으로 부하에 따라 달라집니다.
  - question:
      ask: {en: "The nodes are almost idle. Will a new Pod that requests 1 CPU be scheduled?", ko: "노드는 거의 놀고 있습니다. CPU 1개를 요청한 Pod가 배정될까요?"}
      show: resources
      subjects: [worker-1, "resource:cpu"]
      options:
      - text: {en: "Yes, the CPUs are unused", ko: CPU가 놀고 있으니 된다}
        right: apps.more.pending == 0
        why: {en: "The scheduler counts requests, not actual usage.", ko: 스케줄러는 사용량이 아니라 요청량을 셉니다.}
        instead:
          before: [scale: {name: idle, replicas: 1}, wait: 3s]
          say: {en: Removing one of the idle Pods makes room for the new one., ko: 쉬고 있는 Pod 하나를 없애면 새 Pod가 들어갑니다.}
      - {text: {en: "No, the CPUs are reserved", ko: CPU가 예약되어 있어 안 된다}, right: apps.more.pending == 1}
    do:
    - apply: {apiVersion: v1, kind: Pod, metadata: {name: more, labels: {app: more}}, spec: {containers: [{name: more, image: "nginx:1.27", resources: {requests: {cpu: 1}}}]}}
    - wait: 4s
    say: {en: "Most of the CPU on both nodes is already reserved, so the new Pod waits.", ko: 두 노드가 이미 요청량으로 예약되어 있어 새 Pod가 기다립니다.}
    show: placement
    subjects: [app=idle, app=more, "show:cpu"]
    notes: {en: Requests that are too high leave a cluster full and idle at the same time., ko: 요청량이 과하면 클러스터는 가득 찼는데 놀고 있게 됩니다.}
    explanation:
      en: >-
        The scheduler adds up requests and ignores actual usage, because an idle Pod may need its share at any moment.
        Each node has at most 0.5 CPUs left. Requests that are too high leave a cluster full and idle at the same time.
      ko: >-
        쉬고 있는 Pod도 언제든 자기 몫을 쓸 수 있으므로 스케줄러는 사용량이 아니라 요청량을 합산합니다. 노드마다 남은
        CPU는 많아야 0.5개입니다. 요청량이 과하면 CPU가 놀고 있는데도 Pod를 더 배치할 수 없습니다.
- title: {en: Placement rules, ko: 배치 규칙}
  minutes: 7
  detours: [taints, pod-affinity, topology-spread, volume-claim]
  steps:
  - start:
      do: [run: kubectl taint node worker-1 gpu=yes:NoSchedule]
    question:
      ask: {en: "worker-1 has a taint. Four Pods tolerate it. Where do they go?", ko: "worker-1에 테인트가 있고, Pod 네 개에 그에 맞는 톨러레이션이 있습니다. 어디에 배치될까요?"}
      show: placement
      options:
      - text: {en: They all go to worker-1, ko: 모두 worker-1에}
        right: apps.job.nodes.all(node, node == 'worker-1')
        why: {en: A toleration does not attract a Pod to a node., ko: 톨러레이션은 허용할 뿐 끌어당기지 않습니다.}
        instead:
          before: [run: kubectl cordon worker-2 worker-3 worker-4]
          say: {en: "To force all the Pods onto worker-1, you must rule out the other nodes.", ko: 다른 노드를 제외하는 규칙이 있어야 모두 worker-1로 갑니다.}
      - {text: {en: They go to any worker, ko: 어느 워커에든 배치된다}, right: "apps.job.nodes.exists(node, node != 'worker-1')"}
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
    say: {en: "The Pods spread across all workers, tainted or not.", ko: Pod는 테인트와 상관없이 모든 워커에 퍼집니다.}
    show: placement
    subjects: [app=job]
    notes: {en: A dedicated node needs both a taint and node affinity., ko: 전용 노드를 만들려면 테인트와 노드 어피니티가 모두 필요합니다.}
    explanation:
      en: >-
        A taint is a mark on a node that keeps Pods away, and a toleration lets a Pod ignore it. A toleration allows the
        Pod onto the node but does not steer it there. To dedicate a node to certain Pods, you also need node affinity.
        This is a rule in each Pod's spec that selects the node.
      ko: >-
        테인트는 Pod가 오지 못하게 노드에 붙이는 표시이고, 톨러레이션이 있는 Pod는 이를 무시합니다. 톨러레이션은 허용할
        뿐 Pod를 끌어오지는 않습니다. 전용 노드를 만들려면 Pod가 그 노드를 요구하는 규칙인 노드 어피니티도 필요합니다.
  - question:
      ask: {en: "Now we add a NoSchedule taint to worker-2. What happens to its Pod?", ko: "이제 worker-2에 NoSchedule 테인트를 추가합니다. 그 위의 Pod는 어떻게 될까요?"}
      show: placement
      subjects: [app=job]
      options:
      - {text: {en: It stays there, ko: 그대로 있다}, right: "'worker-2' in apps.job.nodes"}
      - text: {en: It is evicted, ko: 축출된다}
        right: "!('worker-2' in apps.job.nodes)"
        why: {en: NoSchedule affects only new Pods., ko: NoSchedule은 새 Pod에만 적용됩니다.}
        instead:
          do: [run: kubectl taint node worker-2 repair=yes:NoExecute, wait: 10s]
          say: {en: A NoExecute taint evicts running Pods as well., ko: NoExecute는 실행 중인 Pod도 축출합니다.}
    do: [run: kubectl taint node worker-2 repair=yes:NoSchedule, wait: 10s]
    say: {en: The Pod stays on the tainted node., ko: Pod는 테인트가 추가된 노드에 그대로 있습니다.}
    show: placement
    subjects: [app=job]
    notes: {en: Most rules are checked only when the Pod is scheduled. That is what IgnoredDuringExecution means., ko: 대부분의 규칙은 배치할 때 한 번만 검사합니다. IgnoredDuringExecution이 그 뜻입니다.}
    explanation:
      en: >-
        A taint's effect determines what it does. NoSchedule is checked only when a Pod is placed, so it keeps new Pods
        away. NoExecute also evicts (deletes) any running Pods that do not tolerate it.
      ko: >-
        테인트의 동작은 이펙트가 정합니다. NoSchedule은 Pod를 배치할 때만 검사하므로 새 Pod만 막습니다. NoExecute는
        톨러레이션이 없는 실행 중인 Pod도 축출, 즉 삭제합니다.
  - scene: node-affinity
    notes: {en: Every rule either filters nodes or scores them., ko: 모든 규칙은 필터 아니면 점수입니다.}
    explanation:
    - en: >-
        Node affinity selects nodes by their labels. Here the label identifies a zone, a part of the infrastructure such
        as one data center. If no node meets a required rule, the Pod stays Pending.
      ko: >-
        노드 어피니티는 레이블로 노드를 고릅니다. 여기서 쓰는 레이블은 데이터 센터 같은 인프라의 구역인 존을 나타냅니다.
        필수 규칙을 만족하는 노드가 없으면 Pod는 Pending으로 남습니다.
    - en: >-
        A preference is not a guarantee: other scores can outweigh it. If the preferred node is full, the Pod still runs
        on another one that passes the filters.
      ko: >-
        선호 규칙은 보장이 아니어서 다른 점수에 밀릴 수 있습니다. 선호하는 노드가 가득 차면 Pod는 필터를 통과한 다른
        노드에서 실행됩니다.
    - en: >-
        Use required rules only for things the Pod cannot run without, such as special hardware, and use preferences for
        everything else. Each required rule leaves fewer alternatives when a node fails or fills up.
      ko: >-
        특수 하드웨어처럼 없으면 실행할 수 없는 조건만 필수로 하고 나머지는 선호로 둡니다. 필수 규칙이 많을수록 노드가
        죽거나 가득 찼을 때 대신 고를 노드가 줄어듭니다.
  - start:
      do:
      - run: kubectl cordon worker-2 worker-3 worker-4
      - run: kubectl create deployment web --image=nginx:1.27 --replicas=4
      - wait: apps.web.ready == 4
    question:
      ask: {en: "Four Pods share one node. We uncordon three empty nodes. Do the Pods spread out?", ko: "Pod 네 개가 한 노드에 몰려 있습니다. 빈 노드 셋을 열면 Pod가 퍼질까요?"}
      show: placement
      subjects: [app=web]
      options:
      - text: {en: "Yes, the scheduler balances them", ko: 스케줄러가 재배치한다}
        right: apps.web.nodes.exists(node, node != 'worker-1')
        why: {en: The scheduler only places Pods that have no node., ko: 스케줄러는 노드가 없는 Pod만 배치합니다.}
        instead:
          do: [run: kubectl uncordon worker-2 worker-3 worker-4, run: kubectl rollout restart deployment web, run: kubectl rollout status deployment web]
          say: {en: "A rollout restart creates new Pods, which are spread across the nodes.", ko: "rollout restart를 하면 새 Pod가 만들어지고, 그것은 분산됩니다."}
      - {text: {en: "No, they all stay on that node", ko: 모두 그 노드에 그대로 있다}, right: "apps.web.nodes.all(node, node == 'worker-1')"}
    do: [run: kubectl uncordon worker-2 worker-3 worker-4, wait: 60s]
    say: {en: A minute later all four are still on one node. A Pod never moves., ko: 1분이 지나도 네 개 모두 한 노드에 있습니다. Pod는 옮겨지지 않습니다.}
    show: placement
    subjects: [app=web]
    notes: {en: "To rebalance a cluster, you have to delete Pods. The descheduler automates this.", ko: 재배치하려면 Pod를 삭제해야 합니다. 디스케줄러가 하는 일입니다.}
    explanation:
      en: >-
        The scheduler looks only at Pods that have no node, and never revisits a decision. To rebalance, you have to
        delete Pods so that their replacements are scheduled from scratch. kubectl rollout restart does that, and so
        does an add-on called the descheduler.
      ko: >-
        스케줄러는 노드가 없는 Pod만 보며 이미 내린 결정은 다시 검토하지 않습니다. 재배치하려면 Pod를 삭제해 대체 Pod가
        새로 배치되게 해야 합니다. kubectl rollout restart나 디스케줄러라는 애드온이 이 일을 합니다.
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
      - {text: {en: Another Pod is evicted, ko: 다른 Pod가 축출된다}, right: apps.urgent.pending == 0 && apps.idle.pending == 1}
      - text: {en: It waits at the front of the queue, ko: 큐의 맨 앞에서 기다린다}
        right: apps.urgent.pending == 1
        why: {en: "By default, a higher-priority Pod preempts others.", ko: 기본 설정에서는 우선순위가 높으면 선점합니다.}
        instead:
          before: [run: kubectl delete priorityclass urgent, run: kubectl create priorityclass urgent --value=1000 --preemption-policy=Never]
          say: {en: "With preemptionPolicy set to Never, the Pod just waits.", ko: preemptionPolicy가 Never이면 기다리기만 합니다.}
    do:
    - apply: {apiVersion: v1, kind: Pod, metadata: {name: urgent, labels: {app: urgent}}, spec: {priorityClassName: urgent, containers: [{name: urgent, image: "nginx:1.27", resources: {requests: {cpu: 1}}}]}}
    - wait: apps.urgent.ready == 1 || seconds > 20
    say: {en: The urgent Pod takes another Pod's place. Now the evicted Pod's replacement has to wait., ko: "급한 Pod가 자리를 차지했고, 축출된 Pod의 대체 Pod가 대신 기다립니다."}
    subjects: [kube-scheduler, kube-controller-manager, "worker-*", app=idle, app=urgent]
    notes: {en: "Priority decides which Pod waits, but it does not add capacity.", ko: 우선순위는 누가 기다릴지를 정할 뿐 용량을 늘리지 않습니다.}
    explanation:
      en: >-
        A PriorityClass gives Pods a number that says how important they are. If a Pod does not fit on any node, the
        scheduler may evict lower-priority Pods to make room. This is called preemption. Priority decides which Pod
        waits, but it does not add capacity.
      ko: >-
        PriorityClass는 Pod의 중요도를 숫자로 정합니다. Pod가 들어갈 노드가 없으면 스케줄러는 우선순위가 더 낮은 Pod를
        축출해 자리를 만들 수 있으며, 이를 선점이라고 합니다. 우선순위는 누가 기다릴지를 정할 뿐 용량을 늘리지는
        않습니다.
  - scene: preemption
    captions: [2, 3]
    notes: {en: "The scheduler respects a PodDisruptionBudget where it can, but this is not guaranteed.", ko: 스케줄러는 가능하면 PodDisruptionBudget을 지키지만 보장하지는 않습니다.}
    explanation:
    - en: >-
        A PodDisruptionBudget (PDB) specifies how many of an application's Pods must stay available. The scheduler
        prefers evictions that do not violate a budget. This is not guaranteed: if there is no other way, it evicts a
        protected Pod anyway.
      ko: >-
        PodDisruptionBudget(PDB)은 애플리케이션의 Pod가 최소 몇 개는 사용 가능해야 하는지 정합니다. 스케줄러는 가능하면
        PDB를 어기지 않는 Pod를 축출합니다. 다만 다른 방법이 없으면 보호받는 Pod도 축출합니다.
    - en: >-
        Preemption is not instant: the evicted Pod first gets its grace period to shut down, up to 30 seconds by
        default. The Pod is deleted, not moved. Only Pods managed by a controller, such as a Deployment, are replaced.
      ko: >-
        선점은 즉시 끝나지 않습니다. 축출되는 Pod가 종료되기를 유예 기간(기본 최대 30초) 동안 기다립니다. 이 Pod는
        옮겨지는 것이 아니라 삭제되며, Deployment 같은 컨트롤러가 관리할 때만 대체 Pod가 생깁니다.
