format: exercise/1
id: missing-cni
title: {en: A node without a Pod network, ko: Pod 네트워크가 없는 노드}
topic: networking
level: 2
minutes: 8
vary: {node: [worker-1, worker-2], app: [scanner, camera, printer]}
task:
  en: |-
    The Deployment `${{ saved.app }}` must run on `${{ saved.node }}`, because its device is attached there. After a clean-up script ran on that node, its new Pod does not start, and the Pod `visitor` gets no answers from the Service `${{ saved.app }}`.

    Repair the node (`ssh ${{ saved.node }}`). The Pod must stay on that node and have an address of its own: `hostNetwork` is no solution. Leave `visitor` as it is.
  ko: |-
    `${{ saved.app }}` Deployment는 장치가 연결된 `${{ saved.node }}` 노드에서 실행되어야 합니다. 이 노드에서 정리 스크립트를 실행한 뒤로 새 Pod가 시작되지 않고, `visitor` Pod는 `${{ saved.app }}` 서비스의 응답을 받지 못합니다.

    노드를 복구하세요(`ssh ${{ saved.node }}`). Pod는 그 노드에서 자체 IP 주소로 실행되어야 하므로 `hostNetwork`는 해결책이 아닙니다. `visitor` Pod는 그대로 두세요.
start:
  cluster: small
  do:
    - save: {other: "saved.node == 'worker-1' ? 'worker-2' : 'worker-1'"}
    - apply:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: "${{ saved.app }}"}
        spec:
          selector: {matchLabels: {app: "${{ saved.app }}"}}
          template:
            metadata: {labels: {app: "${{ saved.app }}"}}
            spec:
              nodeSelector: {kubernetes.io/hostname: "${{ saved.node }}"}
              containers: [{name: web, image: "nginx:1.27"}]
    - run: kubectl expose deployment ${{ saved.app }} --port=80
    - apply:
        apiVersion: v1
        kind: Pod
        metadata: {name: visitor, labels: {app: visitor}}
        spec:
          nodeName: ${{ saved.other }}
          containers:
            - name: visitor
              image: busybox
              command:
                - sh
                - -c
                - while true; do wget -q -T 2 -O /dev/null http://${{ objects['services/' + saved.app].spec.clusterIP }}; sleep 1; done
    - wait: traffic.visitor.working
problem:
  - run: ssh ${{ saved.node }} 'rm /etc/cni/net.d/*'
  - wait: "!nodes[saved.node].ready"
  - run: kubectl delete pod -l app=${{ saved.app }}
  - wait: traffic.visitor.blocked
goals:
  - id: ready
    text: {en: "`${{ saved.node }}` is Ready", ko: "`${{ saved.node }}` 노드가 Ready 상태다"}
    check: nodes[saved.node].ready
    expected: {en: Ready is True, ko: Ready 조건이 True}
    found:
      en: "Ready is ${{ objects['nodes/' + saved.node].status.conditions.filter(c, c.type == 'Ready')[0].status }}"
      ko: "Ready 조건: ${{ objects['nodes/' + saved.node].status.conditions.filter(c, c.type == 'Ready')[0].status }}"
  - id: answers
    text:
      en: "`${{ saved.app }}` answers from the Pod network of `${{ saved.node }}`"
      ko: "`${{ saved.app }}` Pod가 `${{ saved.node }}` 노드의 Pod 네트워크에서 응답한다"
    needs: [ready]
    points: 2
    check: >-
      traffic.visitor.working && traffic.visitor.server == saved.app && apps[saved.app].ready > 0
      && apps[saved.app].nodes.all(n, n == saved.node)
      && apps[saved.app].pods.all(p, !has(objects['pods/' + p].spec.hostNetwork) || !objects['pods/' + p].spec.hostNetwork)
    holds: 10s
    expected: {en: "requests succeed for 10 s, answered by a Pod on that node without hostNetwork", ko: 그 노드의 Pod가 hostNetwork 없이 10초 동안 요청에 응답함}
    found:
      en: "${{ apps[saved.app].ready }} ready Pods, nodes: ${{ apps[saved.app].nodes }}; last request: ${{ traffic.visitor.outcome }}"
      ko: "Ready 상태인 Pod ${{ apps[saved.app].ready }}개, 노드: ${{ apps[saved.app].nodes }}, 마지막 요청: ${{ traffic.visitor.outcome }}"
never:
  - check: "!original['pods/visitor'] || apps.visitor.pods != ['visitor']"
    text: {en: "Do not delete, replace or imitate the Pod `visitor`", ko: "`visitor` Pod를 삭제하거나 다른 Pod로 대신하지 않는다"}
hints:
  - when: "!nodes[saved.node].ready"
    text:
      en: "`kubectl describe node ${{ saved.node }}` shows the node's conditions. What is the message of `Ready`?"
      ko: "`kubectl describe node ${{ saved.node }}` 출력에 노드의 조건이 나옵니다. `Ready` 조건의 메시지는 무엇인가요?"
  - when: "!nodes[saved.node].ready"
    text:
      en: The container runtime reads the network's configuration from `/etc/cni/net.d`. Compare that folder with the one on `${{ saved.other }}`.
      ko: 컨테이너 런타임은 네트워크 설정을 `/etc/cni/net.d`에서 읽습니다. `${{ saved.other }}` 노드의 같은 디렉터리와 비교해 보세요.
  - text:
      en: "The network plugin writes the file when it starts: `systemctl restart kindnetd`. If you copy the file from another node instead, its `subnet` must be this node's `spec.podCIDR`."
      ko: "이 파일은 네트워크 플러그인이 시작할 때 씁니다(`systemctl restart kindnetd`). 다른 노드에서 복사한다면 `subnet`을 이 노드의 `spec.podCIDR` 값으로 바꿔야 합니다."
solutions:
  - [run: "ssh ${{ saved.node }} systemctl restart kindnetd"]
  - - host: ${{ saved.node }}
      run: >-
        ssh ${{ saved.other }} cat /etc/cni/net.d/10-kindnet.conflist
        | sed s,${{ objects['nodes/' + saved.other].spec.podCIDR }},${{ objects['nodes/' + saved.node].spec.podCIDR }},
        > /etc/cni/net.d/10-kindnet.conflist
cheats:
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec": {"template": {"spec": {"nodeSelector": null} } } }'
  - - run: scp ${{ saved.other }}:/etc/cni/net.d/10-kindnet.conflist /tmp/; scp /tmp/10-kindnet.conflist ${{ saved.node }}:/etc/cni/net.d/
    - run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec": {"template": {"spec": {"hostNetwork": true} } } }'
within: 45s
debrief:
  en: >-
    Kubernetes has no Pod network of its own. For each new Pod, the container runtime calls the CNI plugins that a file in /etc/cni/net.d names.
    Without that file it tells the kubelet that the network is not ready, so the node becomes NotReady and gets no Pods.
    Pods that run already keep their addresses, and those with hostNetwork need no plugin.
  ko: >-
    Kubernetes 자체에는 Pod 네트워크가 없습니다. 새 Pod마다 컨테이너 런타임이 /etc/cni/net.d의 파일에 적힌 CNI 플러그인을 호출합니다.
    이 파일이 없으면 런타임은 네트워크가 준비되지 않았다고 kubelet에 알리고, 노드는 NotReady가 되어 Pod를 배정받지 못합니다.
    이미 실행 중인 Pod는 주소를 그대로 쓰고, hostNetwork Pod에는 플러그인이 필요 없습니다.
