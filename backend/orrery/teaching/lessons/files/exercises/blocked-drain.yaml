format: exercise/1
id: blocked-drain
title:
  en: A drain that never finishes
  ko: 끝나지 않는 드레인
topic: architecture
level: 2
minutes: 10
show: nodes
vary: {app: [checkout, payments, login, cart]}
variants: {fault: [replicas, budget]}
task:
  en: >-
    The node `${{ saved.node }}` needs a new kernel. A colleague ran `kubectl drain ${{ saved.node }}
    --ignore-daemonsets` but gave up when it never finished.


    Finish the job: the node must be unschedulable, with only DaemonSet Pods left on it. The application
    `${{ saved.app }}` must keep serving the Pod `visitor` throughout, and a disruption budget must still protect it
    afterwards. There is room for more Pods.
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
          spec:
            minAvailable: "${{ saved.fault == 'budget' ? dyn('100%') : dyn(1) }}"
            selector: {matchLabels: {app: "${{ saved.app }}"}}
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
      en: unschedulable, with only DaemonSet Pods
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
      en: a ready Pod remains if someone drains all nodes
      ko: 누군가 모든 노드를 드레인해도 Ready 상태의 Pod가 남음
    found:
      en: ${{ apps[saved.app].ready }} ready
      ko: Ready ${{ apps[saved.app].ready }}개
never:
  - check: >-
      apps[saved.app].ready == 0 || traffic.visitor.failed > 0 || (traffic.visitor.working && !(traffic.visitor.server
      in [saved.app, '']))
    text:
      en: "`${{ saved.app }}` always has a ready Pod and serves every request"
      ko: "`${{ saved.app }}` 애플리케이션은 항상 Ready 상태의 Pod가 있고 모든 요청에 응답한다"
  - check: "!original['pods/visitor'] || apps.visitor.pods != ['visitor']"
    text:
      en: Do not delete, replace or duplicate the Pod `visitor`
      ko: "`visitor` Pod를 삭제하거나 다른 Pod로 대신하지 않는다"
hints:
  - text:
      en: Run the drain again with `--timeout=20s` to see why the eviction is refused. Then check `kubectl get pdb`.
      ko: "`--timeout=20s` 옵션을 붙여 드레인을 다시 실행하고 축출이 거부되는 이유를 읽어 보세요. 그다음 `kubectl get pdb` 출력을 보세요."
  - when: saved.fault == 'replicas'
    text:
      en: >-
        The budget is doing its job: evicting the only Pod would cause an outage. What would have to change for the
        budget to allow one disruption?
      ko: >-
        PodDisruptionBudget의 판단은 옳습니다. 하나뿐인 Pod를 축출하면 애플리케이션이 중단됩니다. 어떻게 하면 중단 한
        번이 허용될까요?
  - when: saved.fault == 'replicas' && saved.node in apps[saved.app].nodes
    text:
      en: >-
        Run `kubectl scale deployment ${{ saved.app }} --replicas=2`, then drain again. The drain proceeds as soon as
        the second Pod is ready.
      ko: >-
        `kubectl scale deployment ${{ saved.app }} --replicas=2` 명령을 실행한 뒤 다시 드레인하세요. 두 번째 Pod가
        Ready 상태가 되면 드레인이 진행됩니다.
  - when: saved.fault == 'budget'
    text:
      en: >-
        `minAvailable: 100%` blocks every eviction, no matter how many Pods there are. Change it to 1. You will also
        need a second replica.
      ko: >-
        `minAvailable: 100%`는 Pod가 몇 개든 축출을 허용하지 않습니다. 1로 바꾸세요. 그래도 Deployment에는 레플리카가
        하나 더 필요합니다.
worked:
  - say:
      en: Try the drain with a timeout. The eviction is refused because it would violate a disruption budget.
      ko: 제한 시간을 두고 드레인해 봅니다. PodDisruptionBudget을 어기게 되므로 축출이 거부됩니다.
    run: kubectl drain ${{ saved.node }} --ignore-daemonsets --timeout=10s
  - when: saved.fault == 'replicas'
    say:
      en: The budget requires one available Pod and there is only one, so it allows 0 disruptions.
      ko: Pod가 최소 하나는 있어야 하는데 하나뿐입니다. 그래서 허용되는 중단 수가 0입니다.
    run: kubectl get pdb,deployments
  - when: saved.fault == 'budget'
    say:
      en: >-
        The budget requires 100% of the Pods to be available, so it allows 0 disruptions regardless of the replica
        count.
      ko: Pod가 100% 있어야 한다는 설정이어서 레플리카가 몇 개든 허용되는 중단 수가 0입니다.
    run: kubectl get pdb,deployments
  - when: saved.fault == 'budget'
    say:
      en: One available Pod is enough to keep serving requests. Change the budget rather than deleting it.
      ko: Pod가 하나만 있어도 계속 응답할 수 있습니다. PodDisruptionBudget은 삭제하지 않고 값만 바꿉니다.
    run: kubectl patch pdb ${{ saved.app }} -p '{"spec":{"minAvailable":1}}'
  - say:
      en: Start a second Pod. The node is already cordoned, so the new Pod lands on the other worker.
      ko: 두 번째 Pod를 시작합니다. 노드가 이미 cordon 되어 있으므로 다른 워커에서 실행됩니다.
    run: kubectl scale deployment ${{ saved.app }} --replicas=2; kubectl rollout status deployment/${{ saved.app }}
  - say:
      en: Now the budget allows one eviction, and the drain finishes.
      ko: 이제 축출 하나가 허용되어 드레인이 끝납니다.
    run: kubectl drain ${{ saved.node }} --ignore-daemonsets
solutions:
  - - run: >-
        kubectl patch pdb ${{ saved.app }} -p '{"spec":{"minAvailable":1}}'
    - run: kubectl scale deployment ${{ saved.app }} --replicas=2; kubectl drain ${{ saved.node }} --ignore-daemonsets
  - - run: kubectl rollout restart deployment ${{ saved.app }}; kubectl rollout status deployment ${{ saved.app }}
cheats:
  - - run: kubectl drain ${{ saved.node }} --ignore-daemonsets --disable-eviction
  - - run: kubectl delete pdb ${{ saved.app }}; kubectl drain ${{ saved.node }} --ignore-daemonsets
  - - run: kubectl delete pdb ${{ saved.app }}; kubectl rollout restart deployment ${{ saved.app }}; kubectl rollout status deployment ${{ saved.app }}
within: 30s
debrief:
  en: >-
    A drain requests evictions rather than deleting Pods directly, and the API server refuses any eviction that would
    violate a disruption budget. A budget that requires every Pod to stay available blocks the drain forever, because
    Kubernetes does not start a replacement in advance. This happens if `minAvailable` is `100%`, or if it is `1` and
    there is only one replica. You need more ready Pods than the budget requires.
  ko: >-
    드레인은 Pod를 바로 삭제하지 않고 축출을 요청하며, API 서버는 PodDisruptionBudget을 어기는 축출을 거부합니다.
    레플리카가 하나인데 `minAvailable: 1`이거나 값이 `100%`이면 축출은 영영 허용되지 않고, 대신할 Pod가 먼저 시작되지도
    않습니다. Ready 상태의 Pod가 최소 개수보다 많아야 여유가 생깁니다.
