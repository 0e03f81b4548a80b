format: exercise/1
id: failures
title: {en: Surviving failures, ko: 장애에서 살아남기}
task:
  en: Survive a machine failure and keep the shop open during maintenance.
  ko: 머신 장애를 겪어 보고, 정비 중에도 쇼핑몰을 열어 둡니다.
topic: troubleshooting
level: 1
minutes: 15
within: 8m
show: nodes
start:
  cluster: small
  do:
    - run: |
        rm *.yaml; cat > shop.yaml <<EOF
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: shop
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: shop
          template:
            metadata:
              labels:
                app: shop
            spec:
              containers:
              - name: web
                image: nginx:1.27
        EOF
        kubectl apply -f shop.yaml; kubectl expose deployment shop --port=80
        kubectl run visitors --image=orrery/visitors --overrides='{"spec":{"nodeName":"cp-1"}}' -- http://shop
    - wait: traffic.visitors.working
    - save: {node: "apps.shop.nodes[0]", other: "apps.shop.nodes[0] == 'worker-1' ? 'worker-2' : 'worker-1'"}
steps:
  - id: crash
    say:
      en: |
        The shop has one replica, on `${{ saved.node }}`. The visitors run on `cp-1` this time, to keep them out of
        harm's way.

        Every ten seconds, each kubelet tells the control plane that its node is alive. A machine that loses power
        cannot report the problem, so its messages just stop. After a while, the control plane marks the node as
        `NotReady`, meaning that it is not working. The picture shows each Pod's actual state, and the text after `API:`
        shows what the control plane believes.
      ko: |
        쇼핑몰의 레플리카는 하나이고 `${{ saved.node }}`에 있습니다. 방문자는 장애에 휘말리지 않도록 이번에는 `cp-1`에
        두었습니다.

        kubelet은 10초마다 노드가 살아 있다고 컨트롤 플레인에 알립니다. 전원이 나간 머신은 아무것도 알리지 못하고 그저
        조용해집니다. 얼마 뒤 컨트롤 플레인은 그 노드를 동작하지 않는다는 뜻의 `NotReady`로 표시합니다. 그림은 Pod의
        실제 상태와 함께, 컨트롤 플레인이 알고 있는 상태를 `API:` 뒤에 보여 줍니다.
    task:
      en: >-
        Switch off the shop's machine using `ssh`, which runs a command remotely. Then wait or skip ahead until the node
        is `NotReady`.
      ko: >-
        그 머신을 끄세요. `ssh`는 그 머신에서 명령을 실행합니다. 노드가 `NotReady`가 될 때까지 기다리거나 빨리 감기를
        누르세요.
    type: ["ssh ${{ saved.node }} poweroff"]
    until: "!nodes[saved.node].ready"
    found: &requests
      en: "Failed requests in this step: ${{ traffic.visitors.failed }}"
      ko: "이 단계에서 실패한 요청: ${{ traffic.visitors.failed }}개"
    mistakes:
      - when: last.changed && last.line.contains('poweroff') && !last.line.contains(saved.node)
        say:
          en: "That switched off the wrong machine: the shop is not running there. Press **Undo**."
          ko: 쇼핑몰이 없는 다른 머신을 껐습니다. **되돌리기**를 누르세요.
        example: ["ssh ${{ saved.other }} poweroff"]
    then:
      en: >-
        The control plane waited about 50 seconds before reacting, because a brief network outage would look just the
        same.
      ko: 네트워크가 잠깐 끊긴 것과 구별할 수 없으므로 컨트롤 플레인은 약 50초 동안 소식을 기다렸습니다.
  - id: evict
    skip: 300
    say:
      en: The control plane now knows that the node is not responding. The other worker is empty.
      ko: 이제 컨트롤 플레인은 노드가 응답하지 않는다는 것을 압니다. 다른 워커는 비어 있습니다.
    question:
      ask:
        en: A node has just become `NotReady`. When are its Pods replaced on other nodes?
        ko: 노드가 방금 `NotReady`가 되었습니다. 그 Pod는 언제 다른 노드에서 다시 만들어질까요?
      options:
        - text: {en: Within seconds, ko: 몇 초 안에}
          right: >-
            objects['nodes/' + saved.node].spec.taints.all(taint, !has(taint.timeAdded) || timestamp(taint.timeAdded)
            + duration('4m') > timestamp(objects['pods/' + apps.shop.pods[0]].metadata.creationTimestamp))
          why:
            en: The node might just be rebooting, so by default Kubernetes waits five minutes for it to come back.
            ko: 노드가 재부팅 중일 수도 있습니다. 그래서 기본 설정에서는 노드가 돌아오기를 5분 동안 기다립니다.
        - text: {en: After five minutes, ko: 5분 뒤에}
          right: >-
            objects['nodes/' + saved.node].spec.taints.exists(taint, has(taint.timeAdded) && timestamp(taint.timeAdded)
            + duration('4m') <= timestamp(objects['pods/' + apps.shop.pods[0]].metadata.creationTimestamp))
        - text: {en: Only when I delete them, ko: 내가 삭제해야만}
          right: apps.shop.ready == 0
          why:
            en: The control plane replaces them automatically, but by default it waits five minutes first.
            ko: 컨트롤 플레인이 스스로 하지만 기본 설정에서는 5분이 지나야 합니다.
    task:
      en: >-
        There is nothing to type. The picture counts down to the Pod's [[eviction|eviction]], the moment when the
        control plane stops waiting. Press **Skip 300 s** and watch until the shop is running again.
      ko: >-
        아무것도 입력하지 마세요. 컨트롤 플레인이 Pod를 포기하는 것을 [[eviction]]이라고 합니다. 그림에 그때까지 남은
        시간이 나옵니다. **300초 빨리 감기**를 누르고 쇼핑몰이 다시 실행될 때까지 지켜보세요.
    until: apps.shop.nodes == [saved.other] && apps.shop.ready == 1
    found: *requests
    then:
      en: |
        The control plane evicted the old Pod, and the ReplicaSet created a new one. Nobody had to step in, but the shop
        was closed for six minutes. The old Pod stays `Terminating` (being deleted) until its node responds again.
      ko: |
        컨트롤 플레인이 이전 Pod를 축출했고, ReplicaSet이 새 Pod를 만들었습니다. 사람이 할 일은 없었지만 쇼핑몰은 6분
        동안 닫혀 있었습니다. 이전 Pod는 노드가 다시 응답할 때까지 삭제 중(`Terminating`)으로 남습니다.
  - id: replicas
    do: [{fault: restart-host, host: "${{ saved.node }}"}]
    begins: nodes[saved.node].ready && !has(objects['nodes/' + saved.node].spec.taints)
    say:
      en: |
        The machine has been switched back on. No Pods move back to it, because the scheduler only places new Pods. When
        placing new Pods, the scheduler prefers to spread a Deployment's replicas across different nodes.
      ko: |
        머신을 다시 켰습니다. 스케줄러는 새 Pod만 배치하므로 Pod가 그 머신으로 돌아가지는 않습니다. 스케줄러는 한
        Deployment의 레플리카를 되도록 서로 다른 노드에 놓습니다.
    task: {en: Give the shop a second replica., ko: 쇼핑몰에 두 번째 레플리카를 추가하세요.}
    until: apps.shop.ready == 2 && saved.node in apps.shop.nodes
    hints:
      - en: Scale the Deployment to two replicas.
        ko: Deployment의 레플리카를 두 개로 늘리세요.
    solution: [kubectl scale deployment shop --replicas=2]
  - id: again
    show: applications
    details: [node]
    say:
      en: The picture now shows the visitors' requests. Cause the same failure again.
      ko: 이제 그림은 방문자의 요청을 보여 줍니다. 같은 장애를 다시 내 봅시다.
    question:
      ask:
        en: A shop has a replica on each of two nodes, and one node dies. What do the visitors notice?
        ko: 두 노드에 레플리카가 하나씩 있는데 노드 하나가 죽습니다. 방문자는 어떻게 될까요?
      options:
        - text: {en: "Nothing: the other Pod takes over instantly", ko: 다른 Pod가 바로 이어받아 영향이 없다}
          right: traffic.visitors.failed == 0
          why:
            en: Until the node is `NotReady`, its Pod still counts as ready, and the Service keeps sending it requests.
            ko: 노드가 `NotReady`가 되기 전에는 그 Pod도 준비된 것으로 여겨져 Service가 계속 요청을 보냅니다.
        - text: {en: About half of the requests fail for six minutes, ko: 6분 동안 요청의 절반쯤이 실패한다}
          right: traffic.visitors.failed > 60
          why:
            en: The Service drops the Pod as soon as its node is `NotReady`. It does not wait for the eviction.
            ko: 노드가 `NotReady`가 되면 Service는 그 Pod를 바로 뺍니다. 축출까지 기다리지 않습니다.
        - text: {en: Some requests fail for less than a minute, ko: 1분이 안 되는 동안 일부 요청이 실패한다}
          right: traffic.visitors.failed > 0 && traffic.visitors.failed <= 60
    task: {en: "Switch the machine off again and watch the requests.", ko: 머신을 다시 끄고 요청을 지켜보세요.}
    type: ["ssh ${{ saved.node }} poweroff"]
    until: "!nodes[saved.node].ready && apps.shop.ready == 1 && traffic.visitors.working"
    found: *requests
    then:
      en: >-
        The second replica turned a six-minute outage into a partial outage of less than a minute. Failed requests:
        ${{ traffic.visitors.failed }}.
      ko: >-
        레플리카 하나를 더 둔 덕분에 6분간의 중단이 1분 미만의 부분 장애로 줄었습니다. 실패한 요청은
        ${{ traffic.visitors.failed }}개입니다.
  - id: drain
    show: nodes
    details: []
    do: [{fault: restart-host, host: "${{ saved.node }}"}]
    begins: nodes[saved.node].ready && apps.shop.ready == 2
    say:
      en: |
        The machine is running again, but it needs a proper repair. Before planned work, you [[drain|drain]] the node.
        Draining first closes the node to new Pods, a step called cordoning. It then immediately evicts the Pods running
        there.

        A few of Kubernetes' own Pods must run on every node, and they are managed by objects called DaemonSets.
        `--ignore-daemonsets` leaves these Pods in place.
      ko: |
        머신은 다시 켜졌지만 제대로 수리해야 합니다. 계획된 작업 전에는 노드를 [[drain]]합니다. 드레인은 먼저 새 Pod가
        오지 못하게 노드를 막습니다. 이것을 cordon이라고 합니다. 그다음 있던 Pod를 곧바로 축출합니다.

        쿠버네티스 자체의 Pod 몇 개는 모든 노드에 있어야 하며 DaemonSet이라는 오브젝트가 이를 관리합니다.
        `--ignore-daemonsets`는 이들을 남겨 둡니다.
    task: {en: Drain the node., ko: 노드를 드레인하세요.}
    type: ["kubectl drain ${{ saved.node }} --ignore-daemonsets"]
    until: >-
      objects['nodes/' + saved.node].spec.unschedulable && apps.shop.ready == 2 && !(saved.node in apps.shop.nodes)
    mistakes:
      - when: last.output.contains('cannot delete DaemonSet')
        say:
          en: The node is closed to new Pods, but nothing was evicted. Add `--ignore-daemonsets`.
          ko: 새 Pod는 막았지만 아무것도 축출하지 않았습니다. `--ignore-daemonsets`를 덧붙이세요.
        example: ["kubectl drain ${{ saved.node }}"]
    then:
      en: >-
        This time the Pod was replaced within seconds. `SchedulingDisabled` means that the node does not accept new
        Pods.
      ko: 이번에는 Pod가 몇 초 만에 교체되었습니다. `SchedulingDisabled`는 노드가 새 Pod를 받지 않는다는 뜻입니다.
  - id: uncordon
    say:
      en: The repair is done. A cordoned node stays closed until you reopen it.
      ko: 수리가 끝났습니다. 새 Pod가 오지 못하게 막아 둔(cordon) 노드는 직접 열어 줄 때까지 그대로입니다.
    task: {en: Reopen the node., ko: 노드를 다시 여세요.}
    type: ["kubectl uncordon ${{ saved.node }}"]
    until: "!has(objects['nodes/' + saved.node].spec.unschedulable)"
    then:
      en: Both replicas stay on `${{ saved.other }}`. Draining that node would evict them both at the same time.
      ko: 레플리카 둘은 `${{ saved.other }}`에 그대로 있습니다. 이 노드를 드레인하면 둘이 한꺼번에 축출됩니다.
  - id: budget
    say:
      en: |
        A [[budget]], or `pdb` for short, prevents that. The budget's selector picks a group of Pods, and you specify
        how many of them must stay ready during a drain.
      ko: |
        이를 막는 것이 [[budget]](중단 예산), 줄여서 `pdb`입니다. 드레인이 Pod를 축출하는 동안 셀렉터로 찾은 Pod 중 몇
        개가 준비된 상태로 남아야 하는지 정합니다.
    task:
      en: Require two of the shop's Pods to stay ready.
      ko: 드레인 중에도 쇼핑몰의 Pod 두 개는 준비된 상태로 남게 하세요.
    type: [kubectl create pdb shop --selector=app=shop --min-available=2]
    until: >-
      objects['poddisruptionbudgets/shop'].spec.minAvailable == 2
      && objects['poddisruptionbudgets/shop'].spec.selector.matchLabels == {'app': 'shop'}
    mistakes:
      - when: "'poddisruptionbudgets/shop' in objects"
        say:
          en: The budget exists, but its selector or number is different. Press **Undo** and copy the command exactly.
          ko: 중단 예산은 생겼지만 셀렉터나 개수가 다릅니다. **되돌리기**를 누르고 명령을 그대로 입력하세요.
        example: [kubectl create pdb shop --selector=app=shpo --min-available=2]
  - id: break
    say:
      en: Now `${{ saved.other }}` needs maintenance.
      ko: 이번에는 `${{ saved.other }}` 노드를 정비해야 합니다.
    question:
      ask:
        en: A shop has two replicas on one node, and its budget requires two. What happens when you drain that node?
        ko: 쇼핑몰의 Pod 두 개가 한 노드에 있고 중단 예산은 두 개를 요구합니다. 그 노드를 드레인하면 어떻게 될까요?
      options:
        - text: {en: The drain cannot evict either Pod, ko: 쇼핑몰의 Pod는 축출하지 못한다}
          right: apps.shop.pods.all(pod, original['pods/' + pod]) && size(apps.shop.pods) == 2
        - text: {en: The drain starts a third Pod first, ko: 드레인이 세 번째 Pod를 먼저 시작한다}
          right: "!apps.shop.pods.all(pod, original['pods/' + pod])"
          why:
            en: >-
              Unlike a rollout, a drain does not create Pods. A replacement is not created until a Pod has been evicted.
            ko: 롤아웃과 달리 드레인은 아무것도 만들지 않습니다. 대체 Pod는 축출된 뒤에야 생깁니다.
    task: {en: Try to drain it., ko: 드레인해 보세요.}
    type: ["kubectl drain ${{ saved.other }} --ignore-daemonsets --timeout=10s"]
    until: printed.contains('disruption budget')
    then:
      en: >-
        Evicting either Pod would leave only one ready, so both evictions are refused. The budget does not cover other
        Pods, such as Kubernetes' own `coredns`. Without `--timeout`, the drain would keep trying forever.
      ko: >-
        하나라도 축출하면 준비된 Pod가 하나만 남으므로 모두 거부됩니다. 쿠버네티스 자체의 `coredns` 같은 다른 Pod는 이
        예산과 상관없이 축출됩니다. `--timeout`이 없으면 드레인은 끝없이 시도합니다.
  - id: repair
    say: {en: The maintenance cannot wait., ko: 정비를 미룰 수는 없습니다.}
    task:
      en: Drain `${{ saved.other }}` without changing the budget or manually deleting any Pods.
      ko: "`${{ saved.other }}` 노드를 드레인하세요. 중단 예산은 그대로 두고, Pod를 직접 삭제하지 마세요."
    until: >-
      'services/shop' in objects && 'pods/visitors' in objects &&
      objects['poddisruptionbudgets/shop'].spec.minAvailable == 2 && objects['deployments/shop'].spec.replicas > 2
      && apps.shop.ready >= 2 && !(saved.other in apps.shop.nodes)
      && printed.matches('node/\\S+ drained') && !printed.matches('pod .* deleted')
    hints:
      - en: How many replicas does the shop need in order to lose one and still have two ready?
        ko: 하나가 빠져도 두 개가 준비되어 있으려면 레플리카가 몇 개여야 할까요?
      - en: Scale the shop to three replicas. Then drain the node again, without `--timeout`.
        ko: 레플리카를 세 개로 늘리세요. 그리고 `--timeout` 없이 다시 드레인하세요.
    solution: [kubectl scale deployment shop --replicas=3, "kubectl drain ${{ saved.other }} --ignore-daemonsets"]
    mistakes:
      - when: "!('poddisruptionbudgets/shop' in objects)"
        say:
          en: >-
            Without the budget, the drain could close the shop. Press **Undo** and find a way to stay within the budget.
          ko: >-
            중단 예산이 없으면 드레인이 쇼핑몰을 닫을 수도 있습니다. **되돌리기**를 누르고 예산 안에서 여유를 만드세요.
        example: [kubectl delete pdb shop]
      - when: printed.matches('pod .* deleted')
        say:
          en: >-
            Deleting a Pod bypasses the budget, so fewer than two were ready. Press **Undo** and let the drain evict the
            Pods.
          ko: >-
            Pod를 직접 삭제하면 중단 예산을 무시하므로 준비된 Pod가 두 개 미만이 됩니다. **되돌리기**를 누르고 드레인에
            맡기세요.
        example: [kubectl delete pods -l app=shop]
    then:
      en: The drain evicted each Pod only when the budget allowed it, so at least two were always ready.
      ko: 드레인은 중단 예산에 여유가 있을 때만 Pod를 축출했습니다. 두 개는 항상 준비되어 있었습니다.
debrief:
  en: |
    - By default, a dead node is detected after about 50 seconds, and its Pods are replaced five minutes later.
    - Replicas on different nodes keep an application available in the meantime.
    - Drain a node before planned work, and uncordon it afterwards.
    - A disruption budget makes a drain wait. Run more replicas than the budget requires, or the drain will never
      finish.

    You have built a shop and kept it open. That is the end of the course.
  ko: |
    - 기본 설정에서 죽은 노드는 약 50초 뒤에 감지되고, 그 Pod는 다시 5분 뒤에 교체됩니다.
    - 레플리카가 서로 다른 노드에 있으면 그동안에도 애플리케이션이 응답합니다.
    - 계획된 작업 전에는 노드를 드레인하고, 끝나면 uncordon으로 엽니다.
    - 중단 예산은 드레인을 기다리게 합니다. 레플리카는 예산이 요구하는 수보다 많아야 합니다.

    쇼핑몰을 만들고 끝까지 열어 두었습니다. 코스는 여기까지입니다.
