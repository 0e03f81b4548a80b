format: exercise/1
id: survive-a-node
title:
  en: Survive the loss of a node
  ko: 노드 하나를 잃어도 버티기
topic: workloads
level: 2
minutes: 10
show: nodes
allow: [why, pictures]
vary: {app: [shop, booking, tickets], node: [worker-1, worker-2]}
variants: {fault: [selector, cordon]}
task:
  en: >-
    The Deployment `${{ saved.app }}` has three replicas, so its team believes that it is highly available. Yet the last
    time a worker failed, the application was down for more than five minutes.


    Make the application survive the loss of any one worker. At least one of its Pods must keep running. Once the
    cluster has noticed the failure, every request from the Pod `visitor` must succeed. The application needs no special
    hardware, but it must stay off the control plane. Leave `visitor` as it is.
  ko: >-
    `${{ saved.app }}` Deployment는 레플리카가 세 개여서 담당 팀은 고가용성이라고 믿고 있습니다. 그런데 지난번에 워커
    하나가 고장 났을 때 애플리케이션이 5분 넘게 중단되었습니다.


    어느 워커 하나를 잃어도 버티게 하세요. 계속 실행되는 Pod가 있어야 하고, 클러스터가 장애를 감지한 뒤에는 `visitor`
    Pod의 요청이 모두 성공해야 합니다. 특별한 하드웨어는 필요 없지만 컨트롤 플레인에서 실행하면 안 됩니다. `visitor`
    Pod는 그대로 두세요.
start:
  cluster: small
  do:
    - run: >-
        kubectl ${{ saved.fault == 'selector' ? 'label node ' + saved.node + ' pool=web' :
        'cordon ' + (saved.node == 'worker-1' ? 'worker-2' : 'worker-1') }}
problem:
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: "${{ saved.app }}"}
        spec:
          replicas: 3
          selector: {matchLabels: {app: "${{ saved.app }}"}}
          template:
            metadata: {labels: {app: "${{ saved.app }}"}}
            spec:
              nodeSelector: "${{ saved.fault == 'selector' ? {'pool': 'web'} : {} }}"
              containers: [{name: nginx, image: "nginx:1.27"}]
      - apiVersion: v1
        kind: Service
        metadata: {name: "${{ saved.app }}"}
        spec: {selector: {app: "${{ saved.app }}"}, ports: [{port: 80}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: visitor, labels: {app: visitor}}
        spec:
          nodeName: cp-1
          containers:
            - name: client
              image: busybox:1.37
              command: [sh, -c]
              args: ["while true; do wget -T 2 -qO /dev/null http://${{ saved.app }} && echo ok; sleep 1; done"]
  - wait: traffic.visitor.working && apps[saved.app].ready == 3
goals:
  - id: serves
    text:
      en: The Deployment's Pods serve the visitor
      ko: Deployment의 Pod가 visitor의 요청에 응답한다
    check: >-
      traffic.visitor.working && traffic.visitor.server == saved.app && size(apps[saved.app].pods) <=
      objects['deployments/' + saved.app].spec.replicas
    holds: 10s
    points: 0
    expected:
      en: requests succeed for 10 s, and the number of Pods does not exceed the Deployment's replica count
      ko: 10초 동안 응답하고, Deployment의 레플리카 외에 다른 Pod는 없음
    found:
      en: "last request: ${{ traffic.visitor.outcome }}; ${{ size(apps[saved.app].pods) }} Pods"
      ko: "마지막 요청: ${{ traffic.visitor.outcome }}, Pod ${{ size(apps[saved.app].pods) }}개"
  - id: survives
    text:
      en: It survives the loss of any one worker
      ko: 어느 워커 하나를 잃어도 버틴다
    needs: [serves]
    points: 3
    each: "[saved.node, saved.node == 'worker-1' ? 'worker-2' : 'worker-1']"
    after:
      - {fault: crash-host, host: "${{ saved.each }}"}
      - expect: apps[saved.app].running > 0
      - {wait: "!nodes[saved.each].ready", within: 90s}
      - wait: 8s
    check: traffic.visitor.working && traffic.visitor.server == saved.app
    holds: 10s
    expected:
      en: a Pod keeps running, and requests succeed once the node is NotReady
      ko: Pod가 계속 실행되고, 노드가 NotReady 상태가 된 뒤 요청이 성공
    found:
      en: "without ${{ saved.each }}: ${{ apps[saved.app].running }} Pods running"
      ko: ${{ saved.each }} 장애 시 실행 중인 Pod ${{ apps[saved.app].running }}개
never:
  - check: "'cp-1' in apps[saved.app].nodes"
    text:
      en: Do not run `${{ saved.app }}` Pods on the control plane
      ko: "`${{ saved.app }}` Pod를 컨트롤 플레인에서 실행하지 않는다"
  - check: "!original['pods/visitor'] || apps.visitor.pods != ['visitor']"
    text:
      en: Do not delete, replace or duplicate the Pod `visitor`
      ko: "`visitor` Pod를 삭제하거나 다른 Pod로 대신하지 않는다"
hints:
  - text:
      en: Where are the replicas? See `kubectl get pods -o wide`.
      ko: 레플리카는 어디에 있나요? `kubectl get pods -o wide` 출력을 보세요.
  - when: saved.fault == 'selector' && has(objects['deployments/' + saved.app].spec.template.spec.nodeSelector)
    text:
      en: >-
        The Pods' `nodeSelector` matches only one node. Remember that the scheduler never moves a running Pod, even if
        another node becomes eligible.
      ko: Pod의 `nodeSelector` 조건에 맞는 노드가 하나뿐입니다. 그리고 다른 노드가 조건에 맞게 되어도 스케줄러는 실행 중인 Pod를 옮기지 않습니다.
  - when: saved.fault == 'selector'
    text:
      en: >-
        Remove the selector and add a `topologySpreadConstraints` entry for the Pods' label, with `topologyKey:
        kubernetes.io/hostname`, `maxSkew: 1`, `whenUnsatisfiable: DoNotSchedule` and `nodeTaintsPolicy: Honor`. With
        `matchLabelKeys: [pod-template-hash]`, old Pods are not counted.
      ko: >-
        셀렉터를 지우고, Pod의 레이블에 대한 `topologySpreadConstraints` 항목을 `topologyKey:
        kubernetes.io/hostname`, `maxSkew: 1`, `whenUnsatisfiable: DoNotSchedule`,
        `nodeTaintsPolicy: Honor` 값으로 추가하세요. `matchLabelKeys: [pod-template-hash]` 설정을 주면 이전 Pod는 세지
        않습니다.
  - when: saved.fault == 'cordon'
    text:
      en: Why are there no Pods on the other worker? Check its status with `kubectl get nodes`.
      ko: 다른 워커에는 왜 Pod가 배치되지 않았을까요? `kubectl get nodes` 출력에서 상태를 확인하세요.
  - when: saved.fault == 'cordon'
    text:
      en: >-
        `kubectl uncordon` makes the node schedulable again, but the scheduler never moves a running Pod. Replace the
        Pods, ideally after adding a `topologySpreadConstraints` entry for `kubernetes.io/hostname`.
      ko: >-
        `kubectl uncordon` 명령으로 노드를 다시 열어도 스케줄러는 실행 중인 Pod를 옮기지 않습니다. Pod를 교체하세요.
        `kubernetes.io/hostname`에 대한 `topologySpreadConstraints` 항목을 추가하는 것이 가장 좋습니다.
worked:
  - say:
      en: All three replicas run on `${{ saved.node }}`, so they fail together.
      ko: 레플리카 세 개가 모두 `${{ saved.node }}` 노드에 있어서 장애도 한꺼번에 납니다.
    run: kubectl get pods -o wide
  - when: saved.fault == 'selector'
    say:
      en: Their node selector asks for `pool=web`, and only that node has the label.
      ko: 노드 셀렉터가 `pool=web` 레이블을 요구하는데 그 노드에만 이 레이블이 있습니다.
    run: kubectl describe deployment ${{ saved.app }} | grep Node-Selectors; kubectl get nodes -L pool
  - when: saved.fault == 'selector'
    say:
      en: The application does not need a particular node, so remove the selector.
      ko: 이 애플리케이션에는 특별한 노드가 필요 없으므로 셀렉터를 지웁니다.
    run: kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
  - when: saved.fault == 'cordon'
    say:
      en: "The other worker is `SchedulingDisabled`: someone cordoned it and forgot about it."
      ko: 다른 워커는 `SchedulingDisabled` 상태입니다. 누군가 cordon 한 뒤 그대로 두었습니다.
    run: kubectl get nodes
  - when: saved.fault == 'cordon'
    say:
      en: Uncordon it so that it accepts Pods again. This does not move any running Pods.
      ko: 그 노드가 다시 Pod를 받게 합니다. 이것만으로는 실행 중인 Pod가 옮겨지지 않습니다.
    run: "kubectl uncordon ${{ saved.node == 'worker-1' ? 'worker-2' : 'worker-1' }}"
  - say:
      en: >-
        Require an even spread across the nodes. The last two settings tell the scheduler to ignore the tainted control
        plane node and the old Pods when it calculates the spread.
      ko: >-
        Pod가 노드에 고르게 분산되도록 제약 조건을 추가합니다. 마지막 두 설정은 테인트가 있는 컨트롤 플레인과 이전 Pod를
        계산에서 제외합니다.
    run: |-
      kubectl patch deployment ${{ saved.app }} --patch-file=/dev/stdin <<EOF
      spec:
        template:
          spec:
            topologySpreadConstraints:
              - topologyKey: kubernetes.io/hostname
                maxSkew: 1
                whenUnsatisfiable: DoNotSchedule
                labelSelector: {matchLabels: {app: ${{ saved.app }}}}
                nodeTaintsPolicy: Honor
                matchLabelKeys: [pod-template-hash]
      EOF
  - say:
      en: After the rollout, both workers have Pods.
      ko: 롤아웃이 끝나면 두 워커 모두에 Pod가 있습니다.
    run: kubectl rollout status deployment/${{ saved.app }}; kubectl get pods -o wide
solutions:
  - - &uncordon {run: kubectl uncordon worker-1 worker-2}
    - run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"nodeSelector":null,
        "topologySpreadConstraints":[{"topologyKey":"kubernetes.io/hostname","maxSkew":1,
        "whenUnsatisfiable":"DoNotSchedule","nodeTaintsPolicy":"Honor","matchLabelKeys":["pod-template-hash"],
        "labelSelector":{"matchLabels":{"app":"${{ saved.app }}"}}}]}}}}'
  - - *uncordon
    - run: >-
        kubectl label nodes worker-1 worker-2 pool=web --overwrite; kubectl scale deployment ${{ saved.app }}
        --replicas=5
cheats:
  - - run: kubectl scale deployment ${{ saved.app }} --replicas=5
  - - run: kubectl label nodes worker-1 worker-2 pool=web --overwrite
  - - run: >-
        kubectl run spare --image=nginx:1.27 --labels=app=${{ saved.app }} --overrides='{"spec":{"nodeName":"cp-1"}}'
  - [*uncordon]
within: 40s
debrief:
  en: >-
    Replicas help only if they do not fail together. When a node goes silent, its Pods are removed from the Service
    after about 50 seconds. Replacement Pods are not created for another five minutes. The replacements can run only on
    nodes that match their node selector. In the meantime, a Pod that is already running on another node keeps the
    application available. The scheduler prefers to spread replicas, but only a constraint guarantees it.
  ko: >-
    레플리카는 한꺼번에 죽지 않을 때만 도움이 됩니다. 노드가 응답하지 않으면 그 Pod들은 약 50초 뒤에 Service에서 빠지지만, 교체는 5분 뒤에야, 그것도 셀렉터가
    허용하는 노드에서만 이루어집니다. 그 시간을 메우는 것은 다른 노드에서 이미 실행 중인 Pod입니다. 스케줄러는 레플리카 분산을 선호할 뿐이고, 보장하려면 제약 조건이
    필요합니다.
