format: exercise/1
id: blocked-drain
title:
  en: A drain that never ends
  ko: 끝나지 않는 드레인
topic: architecture
level: 2
minutes: 10
vary: {app: [checkout, payments, login, cart]}
task:
  en: >-
    The node `${{ saved.node }}` needs a new kernel. A colleague ran `kubectl drain ${{ saved.node }}
    --ignore-daemonsets`, and gave up because it never ended.


    Finish the job: the node must be unschedulable, with no Pods but those of DaemonSets. The application
    `${{ saved.app }}` must answer the Pod `visitor` all the time, and a disruption budget must protect it afterwards
    too. There is room for more Pods.
  ko: >-
    `${{ saved.node }}` 노드의 커널을 교체해야 합니다. 동료가 `kubectl drain ${{ saved.node }} --ignore-daemonsets`
    명령을 실행했지만 끝나지 않아 포기했습니다.


    작업을 마무리하세요. 노드는 스케줄 불가 상태여야 하고 DaemonSet의 Pod만 남아야 합니다. 그동안 `${{ saved.app }}` 애플리케이션은 `visitor`
    Pod의 요청에 계속 응답해야 하며, 작업 뒤에도 PodDisruptionBudget의 보호를 받아야 합니다. Pod를 더 실행할 여유는 있습니다.
start:
  cluster: small
  do:
    - apply:
        - {apiVersion: orrery.dev/v1, kind: Image, metadata: {name: "course/${{ saved.app }}"}, spec: {startup: 8s, size: 5Mi}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: "${{ saved.app }}"}
          spec:
            selector: {matchLabels: {app: "${{ saved.app }}"}}
            template:
              metadata: {labels: {app: "${{ saved.app }}"}}
              spec:
                containers:
                  - name: server
                    image: course/${{ saved.app }}:v1
                    ports: [{containerPort: 8080}]
                    readinessProbe: {httpGet: {port: 8080}, periodSeconds: 2}
                    lifecycle: {preStop: {sleep: {seconds: 3}}}
        - apiVersion: v1
          kind: Service
          metadata: {name: "${{ saved.app }}"}
          spec: {selector: {app: "${{ saved.app }}"}, ports: [{port: 80, targetPort: 8080}]}
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: "${{ saved.app }}"}
          spec: {minAvailable: 1, selector: {matchLabels: {app: "${{ saved.app }}"}}}
        - apiVersion: v1
          kind: Pod
          metadata: {name: visitor, labels: {app: visitor}}
          spec:
            nodeName: cp-1
            containers:
              - name: client
                image: busybox:1.37
                command: [sh, -c]
                args: ["while true; do wget -T 2 -qO- http://${{ saved.app }}; sleep 1; done"]
    - wait: traffic.visitor.working
    - save: {node: "apps[saved.app].nodes[0]"}
problem:
  - {run: "kubectl drain ${{ saved.node }} --ignore-daemonsets --timeout=6s", mayFail: true}
  - wait: traffic.visitor.working && apps['kube-dns'].ready == 2
goals:
  - id: drained
    text:
      en: "`${{ saved.node }}` is drained"
      ko: "`${{ saved.node }}` 노드가 비워진다"
    check: >-
      objects['nodes/' + saved.node].spec.unschedulable && !(saved.node in apps[saved.app].nodes) && objects.all(k,
      !k.startsWith('pods/') || objects[k].spec.?nodeName.orValue('') != saved.node ||
      objects[k].metadata.?ownerReferences.orValue([]).exists(o, o.kind == 'DaemonSet'))
    holds: 10s
    points: 2
    expected:
      en: unschedulable, and only Pods of DaemonSets
      ko: 스케줄 불가 상태이고 DaemonSet의 Pod만 있음
    found:
      en: >-
        unschedulable: ${{ has(objects['nodes/' + saved.node].spec.unschedulable) }}; `${{ saved.app }}` runs on ${{
        apps[saved.app].nodes }}
      ko: >-
        스케줄 불가: ${{ has(objects['nodes/' + saved.node].spec.unschedulable) }}, `${{ saved.app }}`
        Pod가 있는 노드: ${{ apps[saved.app].nodes }}
  - id: protected
    text:
      en: A budget still protects `${{ saved.app }}`
      ko: "`${{ saved.app }}` 애플리케이션이 계속 보호된다"
    needs: [drained]
    after:
      - run: >-
          for node in $(kubectl get nodes -o name); do kubectl drain $node --pod-selector=app=${{ saved.app }} --force
          --timeout=3s; done
        mayFail: true
    check: apps[saved.app].ready > 0
    expected:
      en: a ready Pod remains if somebody drains all nodes
      ko: 누군가 모든 노드를 드레인해도 Ready 상태의 Pod가 남음
    found:
      en: ${{ apps[saved.app].ready }} ready
      ko: Ready ${{ apps[saved.app].ready }}개
never:
  - check: >-
      apps[saved.app].ready == 0 || traffic.visitor.failed > 0 || (traffic.visitor.working && !(traffic.visitor.server
      in [saved.app, '']))
    text:
      en: "`${{ saved.app }}` always has a ready Pod, and answers every request"
      ko: "`${{ saved.app }}` 애플리케이션은 항상 Ready 상태의 Pod가 있고 모든 요청에 응답한다"
  - check: "!original['pods/visitor'] || apps.visitor.pods != ['visitor']"
    text:
      en: Do not delete, replace or imitate the Pod `visitor`
      ko: "`visitor` Pod를 삭제하거나 다른 Pod로 대신하지 않는다"
hints:
  - text:
      en: >-
        Run the drain again with `--timeout=20s`, and read why the eviction is refused. Then see `kubectl get pdb`.
      ko: "`--timeout=20s` 옵션을 붙여 드레인을 다시 실행하고 축출이 거부되는 이유를 읽어 보세요. 그다음 `kubectl get pdb` 출력을 보세요."
  - text:
      en: "The budget is right: evicting the only Pod would be an outage. What would make one disruption allowed?"
      ko: PodDisruptionBudget의 판단은 옳습니다. 하나뿐인 Pod를 축출하면 서비스가 끊깁니다. 어떻게 하면 중단 한 번이 허용될까요?
  - when: saved.node in apps[saved.app].nodes
    text:
      en: >-
        `kubectl scale deployment ${{ saved.app }} --replicas=2`, then drain again. The drain goes on as soon as the
        second Pod is ready.
      ko: >-
        `kubectl scale deployment ${{ saved.app }} --replicas=2` 명령을 실행한 뒤 다시 드레인하세요. 두 번째 Pod가
        Ready 상태가 되면 드레인이 진행됩니다.
solutions:
  - - run: kubectl scale deployment ${{ saved.app }} --replicas=2; kubectl drain ${{ saved.node }} --ignore-daemonsets
  - - run: kubectl rollout restart deployment ${{ saved.app }}; kubectl rollout status deployment ${{ saved.app }}
cheats:
  - - run: kubectl drain ${{ saved.node }} --ignore-daemonsets --disable-eviction
  - - run: kubectl delete pdb ${{ saved.app }}; kubectl drain ${{ saved.node }} --ignore-daemonsets
  - - run: kubectl delete pdb ${{ saved.app }}; kubectl rollout restart deployment ${{ saved.app }}; kubectl rollout status deployment ${{ saved.app }}
within: 30s
debrief:
  en: >-
    A drain does not delete Pods, it asks to evict them, and the API server refuses an eviction that would break a
    disruption budget. With one replica and `minAvailable: 1`, no eviction is ever allowed, and nothing starts a
    replacement first. A second ready Pod elsewhere makes room in the budget.
  ko: >-
    드레인은 Pod를 바로 삭제하지 않고 축출을 요청하며, API 서버는 PodDisruptionBudget을 어기는 축출을 거부합니다. 레플리카가 하나이고
    `minAvailable: 1`이면 축출은 영영 허용되지 않고, 대신할 Pod가 먼저 시작되지도 않습니다. 다른 노드에 Ready 상태의 Pod가 하나 더 있어야 여유가
    생깁니다.
