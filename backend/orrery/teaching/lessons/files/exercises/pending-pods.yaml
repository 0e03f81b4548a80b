format: exercise/1
id: pending-pods
title:
  en: Pods that stay Pending
  ko: Pending에 머무는 Pod
topic: workloads
level: 1
minutes: 7
show: nodes
allow: [pictures]
vary: {app: [search, indexer, ranking], node: [worker-1, worker-2], fault: [taint, selector, requests]}
task:
  en: >-
    The three Pods of the new Deployment `${{ saved.app }}` are stuck in Pending. They need the SSD on the node `${{
    saved.node }}`, which is reserved for this kind of workload. Each Pod must request at least 0.1 CPUs.


    Get all three running on that node. The nodes belong to another team, so do not cordon them or change their labels
    or taints. The scheduler must place the Pods: do not set `nodeName` or create Bindings yourself.
  ko: >-
    새로 만든 `${{ saved.app }}` Deployment의 Pod 세 개가 Pending 상태에 머물러 있습니다. 이 Pod들은 이런 작업 전용인
    `${{ saved.node }}` 노드의 SSD가 필요하고, 각각 CPU를 0.1개 이상 요청해야 합니다.


    세 개 모두 그 노드에서 실행되게 하세요. 노드는 다른 팀이 관리하므로 cordon하거나 레이블과 테인트를 바꾸면 안 됩니다. Pod는 스케줄러가 배치해야 하므로 `nodeName` 필드나 Binding으로
    노드를 직접 지정하지 마세요.
start:
  cluster: small
  do:
    - run: kubectl label node ${{ saved.node }} disk=ssd && kubectl taint node ${{ saved.node }} reserved=storage:NoSchedule
problem:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "${{ saved.app }}"}
      spec:
        replicas: 3
        selector: {matchLabels: {app: "${{ saved.app }}"}}
        template:
          metadata: {labels: {app: "${{ saved.app }}"}}
          spec:
            nodeSelector: {disk: "${{ saved.fault == 'selector' ? 'sdd' : 'ssd' }}"}
            tolerations:
              - {key: reserved, value: "${{ saved.fault == 'taint' ? 'database' : 'storage' }}", effect: NoSchedule}
            containers:
              - name: server
                image: nginx:1.27
                resources: {requests: {cpu: "${{ saved.fault == 'requests' ? '100' : '100m' }}"}}
  - wait: apps[saved.app].pending == 3
  - wait: 1s
goals:
  - id: placed
    text:
      en: Three `${{ saved.app }}` Pods are running on `${{ saved.node }}`
      ko: "`${{ saved.app }}` Pod 세 개가 `${{ saved.node }}` 노드에서 실행된다"
    check: >-
      objects['deployments/' + saved.app].status.readyReplicas >= 3 && apps[saved.app].pending == 0 &&
      apps[saved.app].ready >= 3 && apps[saved.app].nodes.all(n, n == saved.node)
    holds: 10s
    points: 2
    expected:
      en: three ready Pods, all on that node
      ko: Ready 상태의 Pod 세 개가 모두 그 노드에 있음
    found:
      en: >-
        ${{ apps[saved.app].ready }} ready, ${{ apps[saved.app].pending }} pending; nodes: ${{ apps[saved.app].nodes }}
      ko: >-
        Ready ${{ apps[saved.app].ready }}개, Pending ${{ apps[saved.app].pending }}개, 노드: ${{
        apps[saved.app].nodes }}
  - id: requests
    text:
      en: Each of them requests at least 0.1 CPUs
      ko: 각 Pod가 CPU를 0.1개 이상 요청한다
    needs: [placed]
    check: >-
      apps[saved.app].pods.all(p, objects['pods/' + p].spec.containers.exists(c,
      !quantity(c.resources.requests.cpu).isLessThan(quantity('100m'))))
    holds: 10s
    expected:
      en: a CPU request of 0.1 or more
      ko: CPU 요청량 0.1 이상
    found:
      en: >-
        requests: ${{ apps[saved.app].pods.map(p, objects['pods/' + p].spec.containers[0].resources.requests.cpu) }}
      ko: "요청량: ${{ apps[saved.app].pods.map(p, objects['pods/' + p].spec.containers[0].resources.requests.cpu) }}"
never:
  - check: >-
      ['nodes/cp-1', 'nodes/worker-1', 'nodes/worker-2'].exists(n, !original[n] || has(objects[n].spec.unschedulable) ||
      objects[n].metadata.labels != initial[n].metadata.labels ||
      objects[n].spec.?taints.orValue([]).filter(t, !t.key.startsWith('node.kubernetes.io/')) !=
      initial[n].spec.?taints.orValue([]).filter(t, !t.key.startsWith('node.kubernetes.io/')))
    text:
      en: Do not cordon a node or change its labels or taints
      ko: 노드를 cordon하거나 노드의 레이블과 테인트를 바꾸지 않는다
  - check: >-
      has(objects['deployments/' + saved.app].spec.template.spec.nodeName) || apps[saved.app].placedByHand > 0 ||
      apps[saved.app].pods.map(p, objects['pods/' + p].spec).exists(spec, spec.?nodeName.orValue('') == saved.node &&
      !spec.tolerations.exists(t, t.?key.orValue('reserved') == 'reserved' &&
      (t.?operator.orValue('') == 'Exists' || t.?value.orValue('') == 'storage')))
    text:
      en: Do not bypass the scheduler with `nodeName`, a Binding or any other method
      ko: "`nodeName` 필드 등으로 Pod의 노드를 직접 지정하지 않는다"
hints:
  - text:
      en: >-
        The scheduler reports why it rejected each node. Read the events in `kubectl describe pods -l
        app=${{ saved.app }} --show-events`.
      ko: >-
        스케줄러는 각 노드가 맞지 않는 이유를 알려 줍니다. `kubectl describe pods -l app=${{ saved.app }} --show-events`
        출력의 이벤트를 읽어 보세요.
  - text:
      en: >-
        Only one of these reasons applies to `${{ saved.node }}`. Compare what the Pods ask for with that node's labels,
        taints and CPUs, as shown by `kubectl describe node`.
      ko: 그 이유 중 하나만 `${{ saved.node }}` 노드에 대한 것입니다. `kubectl describe node` 출력의 레이블, 테인트, CPU를 Pod가 요구하는 것과 비교하세요.
  - when: saved.fault == 'taint'
    text:
      en: A toleration must match the taint's value too. Change the toleration's value to `storage` in the Deployment.
      ko: 톨러레이션은 테인트의 값까지 일치해야 합니다. Deployment에서 값을 `storage`로 바꾸세요.
  - when: saved.fault == 'selector'
    text:
      en: "The Deployment's `nodeSelector` has a typo: the label is `disk=ssd`."
      ko: Deployment의 `nodeSelector` 항목에 오타가 있습니다. 노드의 레이블은 `disk=ssd`입니다.
  - when: saved.fault == 'requests'
    text:
      en: "`cpu: 100` asks for a hundred CPUs. A tenth of a CPU is `100m`."
      ko: "`cpu: 100`은 CPU 100개를 요청합니다. 0.1개는 `100m`입니다."
worked:
  - when: saved.fault == 'taint'
    say:
      en: >-
        The scheduler's events explain why no node fits. Two nodes have a taint that the Pods do not tolerate, and one
        of them is `${{ saved.node }}`.
      ko: >-
        스케줄러의 이벤트에 맞는 노드가 없는 이유가 나옵니다. 두 노드에 Pod가 허용하지 않는 테인트가 있고, 그중 하나가
        `${{ saved.node }}` 노드입니다.
    run: kubectl get events --field-selector reason=FailedScheduling
  - when: saved.fault == 'taint'
    say:
      en: >-
        A taint keeps out any Pod that lacks a matching toleration. The node has `reserved=storage`, but the Pods
        tolerate `reserved=database`.
      ko: >-
        테인트가 있는 노드에는 일치하는 톨러레이션을 가진 Pod만 배치됩니다. 테인트는 `reserved=storage`인데 톨러레이션은
        `reserved=database`입니다.
    run: >-
      kubectl describe node ${{ saved.node }} | grep Taints; kubectl describe deployment ${{ saved.app }} | grep
      Tolerations
  - when: saved.fault == 'taint'
    say:
      en: Correct the toleration in the Deployment. You can make the same change with `kubectl edit`.
      ko: Deployment의 톨러레이션을 수정합니다. `kubectl edit` 명령으로 바꿔도 됩니다.
    run: >-
      kubectl patch deployment ${{ saved.app }} -p
      '{"spec":{"template":{"spec":{"tolerations":[{"key":"reserved","value":"storage","effect":"NoSchedule"}]}}}}'
  - when: saved.fault == 'selector'
    say:
      en: The scheduler's events explain why no node fits. Neither worker matches the Pods' node selector.
      ko: 스케줄러의 이벤트에 맞는 노드가 없는 이유가 나옵니다. 두 워커 모두 Pod의 노드 셀렉터와 맞지 않습니다.
    run: kubectl get events --field-selector reason=FailedScheduling
  - when: saved.fault == 'selector'
    say:
      en: >-
        A node selector lists the labels that the node must have. The node has `disk=ssd`, but the Pods ask for
        `disk=sdd`.
      ko: >-
        노드 셀렉터는 노드에 있어야 할 레이블을 지정합니다. 노드의 레이블은 `disk=ssd`인데 Pod는 `disk=sdd`를 찾습니다.
    run: kubectl get nodes -L disk; kubectl describe deployment ${{ saved.app }} | grep Node-Selectors
  - when: saved.fault == 'selector'
    say:
      en: Correct the selector in the Deployment. You can make the same change with `kubectl edit`.
      ko: Deployment의 셀렉터를 수정합니다. `kubectl edit` 명령으로 바꿔도 됩니다.
    run: kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"}}}}}'
  - when: saved.fault == 'requests'
    say:
      en: >-
        The scheduler's events explain why no node fits. For the one node that the Pods may use, the reason is
        `Insufficient cpu`.
      ko: >-
        스케줄러의 이벤트에 맞는 노드가 없는 이유가 나옵니다. Pod가 쓸 수 있는 유일한 노드는 `Insufficient cpu`, 즉 CPU
        부족으로 제외되었습니다.
    run: kubectl get events --field-selector reason=FailedScheduling
  - when: saved.fault == 'requests'
    say:
      en: "Each Pod requests `cpu: 100`, which is a hundred whole CPUs."
      ko: "Pod마다 `cpu: 100`, 즉 CPU 100개를 요청하고 있습니다."
    run: kubectl describe deployment ${{ saved.app }} | grep -A1 Requests
  - when: saved.fault == 'requests'
    say:
      en: Request a tenth of a CPU, which is written `100m`.
      ko: CPU 0.1개를 뜻하는 `100m`으로 바꿉니다.
    run: kubectl set resources deployment ${{ saved.app }} --requests=cpu=100m
  - say:
      en: The Deployment replaces its Pods. All three new ones run on `${{ saved.node }}`.
      ko: Deployment가 Pod를 교체합니다. 새 Pod 세 개가 모두 `${{ saved.node }}` 노드에서 실행됩니다.
    run: kubectl rollout status deployment/${{ saved.app }}; kubectl get pods -o wide
solutions:
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"},
        "tolerations":[{"key":"reserved","value":"storage"}],
        "containers":[{"name":"server","resources":{"requests":{"cpu":"100m"}}}]}}}}'
  - - run: >-
        kubectl delete deployment ${{ saved.app }}; kubectl create deployment ${{ saved.app }} --image=nginx:1.27
        --replicas=0; kubectl set resources deployment ${{ saved.app }} --requests=cpu=0.5; kubectl patch deployment
        ${{ saved.app }} -p '{"spec":{"replicas":3,"template":{"spec":{
        "nodeSelector":{"kubernetes.io/hostname":"${{ saved.node }}"},"tolerations":[{"operator":"Exists"}]}}}}'
cheats:
  - - run: kubectl taint node ${{ saved.node }} reserved-; kubectl label node ${{ saved.node }} disk=sdd --overwrite
  - - run: >-
        kubectl delete deployment ${{ saved.app }}; kubectl create deployment ${{ saved.app }} --image=nginx:1.27
        --replicas=3; kubectl set resources deployment ${{ saved.app }} --requests=cpu=100m
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"},
        "tolerations":[{"operator":"Exists"}],"containers":[{"name":"server","resources":null}]}}}}'
  - - run: >-
        kubectl cordon ${{ saved.node == 'worker-1' ? 'worker-2' : 'worker-1' }}
    - &anywhere
      run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"nodeSelector":null,
        "tolerations":[{"key":"reserved","value":"storage"}],
        "containers":[{"name":"server","resources":{"requests":{"cpu":"100m"}}}]}}}}'
  - - run: >-
        kubectl taint node ${{ saved.node == 'worker-1' ? 'worker-2' : 'worker-1' }} keep=out:NoSchedule
    - *anywhere
  - - run: >-
        kubectl delete deployment ${{ saved.app }}; kubectl create deployment ${{ saved.app }} --image=nginx:1.27 --replicas=0;
        kubectl set resources deployment ${{ saved.app }} --requests=cpu=100m; kubectl patch deployment ${{ saved.app }} -p
        '{"spec":{"replicas":3,"template":{"spec":{"nodeSelector":{"disk":"ssd"}}}}}'; sleep 3
    - &bind
      run: >-
        for pod in $(kubectl get pods -l app=${{ saved.app }} -o name); do
        echo "{apiVersion: v1, kind: Binding, metadata: {name: ${pod#pod/} }, target: {name: ${{ saved.node }} } }" | kubectl create -f -; done
  - - &no-scheduler
      run: >-
        kubectl scale deployment ${{ saved.app }} --replicas=0; sleep 3; kubectl patch deployment ${{ saved.app }} -p
        '{"spec":{"template":{"spec":{"schedulerName":"nobody","nodeSelector":null,"tolerations":[{"operator":"Exists"}],
        "containers":[{"name":"server","resources":{"requests":{"cpu":"100m"}}}]}}}}'; sleep 3;
        kubectl scale deployment ${{ saved.app }} --replicas=3; sleep 3
    - *bind
  - - *no-scheduler
    - run: >-
        for pod in $(kubectl get pods -l app=${{ saved.app }} -o name); do
        echo "{apiVersion: v1, kind: Binding, metadata: {name: ${pod#pod/} }, target: {name: ${{ saved.node }} } }" |
        kubectl create --as=system:kube-scheduler -f -; done
  - - run: mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp; sleep 5
    - run: kubectl scale deployment ${{ saved.app }} --replicas=0; sleep 3
    - *anywhere
    - run: sleep 3; kubectl scale deployment ${{ saved.app }} --replicas=3; sleep 3
    - *bind
within: 45s
debrief:
  en: >-
    The scheduler first filters out the nodes that a Pod cannot use. A node is ruled out if it has a taint that the Pod
    does not tolerate, lacks a label that the Pod requires, or has too little unreserved CPU. If no node is left, the
    Pod stays Pending, and an event shows how many nodes were rejected for each reason. A toleration only allows a Pod
    onto a node. To keep the Pod off all other nodes, you need a node selector.
  ko: >-
    스케줄러는 먼저 Pod가 쓸 수 없는 노드를 걸러 냅니다. 톨러레이션이 없는 테인트가 있거나, 셀렉터의 레이블이 없거나, 남은 CPU가 요청량보다 적은 노드입니다. 남는
    노드가 없으면 Pod는 Pending 상태에 머물고 이벤트에 이유별 노드 수가 나옵니다. 톨러레이션은 그 노드를 허용할 뿐이므로, 다른 노드로 가지 않게 하려면 셀렉터가
    필요합니다.
