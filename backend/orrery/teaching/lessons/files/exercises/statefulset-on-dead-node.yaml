format: exercise/1
id: statefulset-on-dead-node
title:
  en: A StatefulSet on a dead node
  ko: 죽은 노드에 남은 StatefulSet
topic: troubleshooting
level: 2
minutes: 8
show: nodes
vary: {app: [ledger, archive, journal, records]}
task:
  en: >-
    The machine `${{ saved.node }}` has burnt out and is switched off for good. The StatefulSet `${{ saved.app }}` was
    running its only Pod there. No replacement has started, so requests from the Pod `visitor` to
    `http://${{ saved.app }}` are failing.


    Make `${{ saved.app }}-0` serve its data again, on another node. Keep its PersistentVolumeClaim, and leave `visitor`
    as it is.
  ko: >-
    `${{ saved.node }}` 머신이 고장 나서 전원이 완전히 꺼졌고 다시 켤 수 없습니다. `${{ saved.app }}` StatefulSet의
    하나뿐인 Pod가 그곳에 있었는데 대신할 Pod가 생기지 않아, `visitor` Pod가 `http://${{ saved.app }}` 주소로 보내는
    요청이 실패합니다.


    `${{ saved.app }}-0` Pod가 다른 노드에서 원래 데이터를 다시 제공하게 하세요. PersistentVolumeClaim은 유지하고
    `visitor` Pod는 그대로 두세요.
start:
  cluster: small
  do:
    - apply:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: "${{ saved.app }}"}
          spec:
            serviceName: "${{ saved.app }}"
            selector: {matchLabels: {app: "${{ saved.app }}"}}
            template:
              metadata: {labels: {app: "${{ saved.app }}"}}
              spec:
                tolerations:
                  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 1}
                containers:
                  - {name: nginx, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /usr/share/nginx/html}]}
            volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        - apiVersion: v1
          kind: Service
          metadata: {name: "${{ saved.app }}"}
          spec: {selector: {app: "${{ saved.app }}"}, ports: [{port: 80}]}
    - wait: apps[saved.app].ready == 1
    - save: {node: "apps[saved.app].nodes[0]", pod: "'pods/' + saved.app + '-0'"}
    - run: kubectl exec ${{ saved.app }}-0 -- sh -c 'echo 4711 entries > /usr/share/nginx/html/index.html'
problem:
  - {fault: crash-host, host: "${{ saved.node }}"}
  - wait: has(objects[saved.pod].metadata.deletionTimestamp)
  - apply:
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
  - wait: traffic.visitor.blocked
goals:
  - id: replaced
    text:
      en: "`${{ saved.app }}-0` runs on another node"
      ko: "`${{ saved.app }}-0` Pod가 다른 노드에서 실행된다"
    check: >-
      saved.app + '-0' in apps[saved.app].pods && apps[saved.app].ready == size(apps[saved.app].pods) &&
      objects[saved.pod].metadata.?ownerReferences.orValue([]).exists(o, o.kind == 'StatefulSet')
    holds: 10s
    expected:
      en: a ready Pod owned by the StatefulSet
      ko: StatefulSet의 Pod가 Ready 상태
    found:
      en: "${{ apps[saved.app].ready }} ready; node: ${{ objects[saved.pod].spec.nodeName }}"
      ko: "Ready ${{ apps[saved.app].ready }}개, 노드: ${{ objects[saved.pod].spec.nodeName }}"
  - id: serves
    text:
      en: The visitor gets the old data
      ko: visitor가 원래 데이터를 받는다
    check: traffic.visitor.working && traffic.visitor.server == saved.app && traffic.visitor.text.contains('4711')
    holds: 15s
    expected:
      en: the page on the volume is served for 15 s
      ko: 15초 동안 볼륨에 있던 페이지로 응답
    found:
      en: "last request: ${{ traffic.visitor.outcome }}; served by: ${{ traffic.visitor.server }}"
      ko: "마지막 요청: ${{ traffic.visitor.outcome }}, 응답한 앱: ${{ traffic.visitor.server }}"
never:
  - check: "!original['persistentvolumeclaims/data-' + saved.app + '-0']"
    text:
      en: Do not delete the claim `data-${{ saved.app }}-0`
      ko: "`data-${{ saved.app }}-0` 클레임을 삭제하지 않는다"
  - check: "!original['pods/visitor'] || apps.visitor.pods != ['visitor']"
    text:
      en: Do not delete, replace or duplicate the Pod `visitor`
      ko: "`visitor` Pod를 삭제하거나 다른 Pod로 대신하지 않는다"
hints:
  - text:
      en: Look at `kubectl get pods -o wide`. Which component has to confirm that a terminating Pod has stopped?
      ko: "`kubectl get pods -o wide` 출력을 보세요. 종료 중인 Pod가 실제로 멈췄다는 것은 누가 확인해 주어야 하나요?"
  - text:
      en: >-
        A StatefulSet never has two Pods with the same name. The StatefulSet waits until the old Pod object is gone, but
        the dead kubelet will never confirm that the Pod has stopped. You know something the cluster does not: the
        machine is off.
      ko: >-
        StatefulSet은 같은 이름의 Pod를 둘 두지 않습니다. 이전 오브젝트가 사라지기를 기다리는데, 죽은 kubelet은 끝내 보고하지 못합니다. 머신이 꺼졌다는
        사실은 클러스터가 아니라 여러분이 알고 있습니다.
  - when: original[saved.pod]
    text:
      en: >-
        Tell the cluster: `kubectl taint node ${{ saved.node }}
        node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. You could also delete the Node, or delete the Pod
        with `--force`.
      ko: >-
        클러스터에 알려 주세요: `kubectl taint node ${{ saved.node }}
        node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. Node를 삭제하거나 `--force` 옵션으로 Pod를
        삭제해도 됩니다.
worked:
  - say:
      en: >-
        The node is NotReady, and the Pod is stuck in `Terminating`. The kubelet will never confirm that the Pod has
        stopped, so its name cannot be reused.
      ko: >-
        노드는 NotReady 상태이고 Pod는 `Terminating` 상태에 머물러 있습니다. kubelet이 종료를 확인해 줄 수 없어 같은
        이름의 Pod를 만들지 못합니다.
    run: kubectl get nodes; kubectl get pods -o wide
  - say:
      en: >-
        Tell the cluster that the machine is off. Kubernetes then removes the Pod and frees its volume. Never do this to
        a node that might still be running.
      ko: >-
        머신이 꺼졌다고 클러스터에 알리면 Pod가 제거되고 볼륨이 분리됩니다. 아직 살아 있을 수 있는 노드에는 절대 쓰면 안
        됩니다.
    run: kubectl taint node ${{ saved.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
  - say:
      en: The StatefulSet recreates the Pod on the other worker, with the same claim.
      ko: StatefulSet이 다른 워커에 같은 클레임을 쓰는 Pod를 다시 만듭니다.
    run: kubectl rollout status statefulset/${{ saved.app }} --timeout=120s; kubectl get pods -o wide
  - say:
      en: The visitor gets the old data.
      ko: "`visitor` Pod가 원래 데이터를 받습니다."
    run: sleep 5; kubectl logs visitor --tail=3
solutions:
  - - run: kubectl taint node ${{ saved.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
  - - run: kubectl delete pod ${{ saved.app }}-0 --force --grace-period=0
  - - run: kubectl delete node ${{ saved.node }}
cheats:
  - - run: kubectl delete pod ${{ saved.app }}-0 --wait=false; kubectl scale statefulset ${{ saved.app }} --replicas=2
  - - run: kubectl delete pvc data-${{ saved.app }}-0 --wait=false; kubectl delete pod ${{ saved.app }}-0 --force --grace-period=0
  - - run: kubectl run ${{ saved.app }} --image=nginx:1.27 --labels=app=${{ saved.app }}
within: 100s
debrief:
  en: >-
    The control plane cannot tell a dead node from one that is merely cut off. On a disconnected node, the Pod might
    still be writing to its volume. The control plane therefore marks the Pod for deletion and waits for the kubelet to
    confirm. Meanwhile, the StatefulSet waits for the Pod's name to become free. Only someone who knows that the machine
    is off can safely end the wait. If you force the deletion while the node is still running, you end up with two Pods
    that share one identity.
  ko: >-
    컨트롤 플레인은 죽은 노드와 연결만 끊긴 노드를 구별하지 못합니다. 연결만 끊겼다면 Pod가 아직 볼륨에 쓰고 있을 수 있습니다. 그래서 Pod에 삭제 표시만 하고
    kubelet을 기다리며, StatefulSet은 그 이름이 비기를 기다립니다. 머신이 꺼졌음을 아는 사람만 이 대기를 안전하게 끝낼 수 있습니다. 살아 있는 노드에서
    강제로 삭제하면 같은 신원의 Pod가 둘이 됩니다.
