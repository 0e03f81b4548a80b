format: exercise/1
id: missing-cni
title: {en: A node without a Pod network, ko: Pod 네트워크가 없는 노드}
topic: networking
level: 2
minutes: 8
show: nodes
vary: {node: [worker-1, worker-2], app: [scanner, camera, printer]}
variants: {fault: [deleted, leftover]}
task:
  en: >-
    The Deployment `${{ saved.app }}` must run on `${{ saved.node }}`, because it needs a device attached to that node.
    Ever since a clean-up script ran there, the new Pod has failed to start, and the Pod `visitor` has had no response
    from the Service `${{ saved.app }}`.


    Repair the node (`ssh ${{ saved.node }}`). The Pod must stay on that node and have its own IP address, so
    `hostNetwork` is not an option. Leave `visitor` as it is.
  ko: >-
    `${{ saved.app }}` Deployment는 장치가 연결된 `${{ saved.node }}` 노드에서 실행되어야 합니다. 이 노드에서 정리
    스크립트를 실행한 뒤로 새 Pod가 시작되지 않고, `visitor` Pod는 `${{ saved.app }}` Service의 응답을 받지 못합니다.


    노드를 복구하세요(`ssh ${{ saved.node }}`). Pod는 그 노드에서 자체 IP 주소로 실행되어야 하므로 `hostNetwork`는
    해결책이 아닙니다. `visitor` Pod는 그대로 두세요.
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
  - run: >-
      ssh ${{ saved.node }}
      '${{ saved.fault == 'deleted' ? 'rm /etc/cni/net.d/*' : 'touch /etc/cni/net.d/05-calico.conflist' }}'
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
      en: "`${{ saved.app }}` responds over the Pod network on `${{ saved.node }}`"
      ko: "`${{ saved.app }}` Pod가 `${{ saved.node }}` 노드의 Pod 네트워크에서 응답한다"
    needs: [ready]
    points: 2
    check: >-
      traffic.visitor.working && traffic.visitor.server == saved.app && apps[saved.app].ready > 0
      && apps[saved.app].nodes.all(n, n == saved.node)
      && apps[saved.app].pods.all(p, !has(objects['pods/' + p].spec.hostNetwork) || !objects['pods/' + p].spec.hostNetwork)
    holds: 10s
    expected: {en: a Pod on that node serves requests for 10 s without hostNetwork, ko: 그 노드의 Pod가 hostNetwork 없이 10초 동안 요청에 응답함}
    found:
      en: "${{ apps[saved.app].ready }} ready Pods, nodes: ${{ apps[saved.app].nodes }}; last request: ${{ traffic.visitor.outcome }}"
      ko: "Ready 상태인 Pod ${{ apps[saved.app].ready }}개, 노드: ${{ apps[saved.app].nodes }}, 마지막 요청: ${{ traffic.visitor.outcome }}"
never:
  - check: "!original['pods/visitor'] || apps.visitor.pods != ['visitor']"
    text: {en: "Do not delete, replace or duplicate the Pod `visitor`", ko: "`visitor` Pod를 삭제하거나 다른 Pod로 대신하지 않는다"}
hints:
  - when: "!nodes[saved.node].ready"
    text:
      en: >-
        `kubectl describe node ${{ saved.node }}` shows the node's conditions. What message does the node's `Ready`
        condition show?
      ko: "`kubectl describe node ${{ saved.node }}` 출력에 노드의 컨디션이 나옵니다. `Ready` 컨디션의 메시지는 무엇인가요?"
  - when: "!nodes[saved.node].ready"
    text:
      en: >-
        The container runtime reads the network configuration from `/etc/cni/net.d`. Compare that directory with the one
        on `${{ saved.other }}`.
      ko: 컨테이너 런타임은 네트워크 설정을 `/etc/cni/net.d`에서 읽습니다. `${{ saved.other }}` 노드의 같은 디렉터리와 비교해 보세요.
  - when: saved.fault == 'deleted'
    text:
      en: >-
        The network plugin writes the file when it starts, so run `systemctl restart kindnetd`. If you copy the file
        from another node instead, the `subnet` in the file must match this node's `spec.podCIDR`.
      ko: "이 파일은 네트워크 플러그인이 시작할 때 씁니다(`systemctl restart kindnetd`). 다른 노드에서 복사한다면 `subnet`을 이 노드의 `spec.podCIDR` 값으로 바꿔야 합니다."
  - when: saved.fault == 'leftover'
    text:
      en: The runtime uses only the first file in alphabetical order, and `05-calico.conflist` is empty. Remove it.
      ko: 런타임은 이름순으로 첫 번째 파일만 쓰는데 `05-calico.conflist` 파일은 비어 있습니다. 이 파일을 삭제하세요.
worked:
  - say:
      en: "The node's `Ready` condition is false, and its message explains why: `cni plugin not initialized`."
      ko: 노드의 `Ready` 조건에 `cni plugin not initialized`라는 이유가 나옵니다.
    run: kubectl describe node ${{ saved.node }} | grep Ready
  - when: saved.fault == 'deleted'
    say:
      en: >-
        The container runtime reads the network configuration from `/etc/cni/net.d`. The directory is empty on this
        node, but on `${{ saved.other }}` it contains a file.
      ko: >-
        컨테이너 런타임은 `/etc/cni/net.d` 디렉터리에서 네트워크 설정을 읽습니다. `${{ saved.other }}` 노드에는 파일이
        있지만 이 노드는 비어 있습니다.
    run: ssh ${{ saved.node }} ls -l /etc/cni/net.d; ssh ${{ saved.other }} ls -l /etc/cni/net.d
  - when: saved.fault == 'deleted'
    say:
      en: The network plugin writes that file at startup, using this node's address range. Restart the plugin.
      ko: 네트워크 플러그인은 시작할 때 이 노드의 주소 범위로 그 파일을 만듭니다. 플러그인을 재시작합니다.
    run: ssh ${{ saved.node }} systemctl restart kindnetd
  - when: saved.fault == 'leftover'
    say:
      en: >-
        The container runtime uses only the first file in `/etc/cni/net.d`. Here the first file is `05-calico.conflist`,
        which is empty.
      ko: >-
        컨테이너 런타임은 `/etc/cni/net.d` 디렉터리의 첫 번째 파일만 씁니다. 그 파일인 `05-calico.conflist`가 비어
        있습니다.
    run: ssh ${{ saved.node }} ls -l /etc/cni/net.d
  - when: saved.fault == 'leftover'
    say:
      en: This cluster uses kindnet, not Calico. Remove the file; the runtime picks up the change automatically.
      ko: 이 클러스터는 Calico가 아니라 kindnet을 씁니다. 파일을 삭제하면 런타임이 알아서 반영합니다.
    run: ssh ${{ saved.node }} rm /etc/cni/net.d/05-calico.conflist
  - say:
      en: The node becomes Ready, and the Pod starts with its own IP address.
      ko: 노드가 Ready 상태가 되고 Pod가 자체 IP 주소로 시작됩니다.
    run: kubectl rollout status deployment/${{ saved.app }}; kubectl get pods -o wide
solutions:
  - - run: >-
        ssh ${{ saved.node }}
        ${{ saved.fault == 'deleted' ? 'systemctl restart kindnetd' : 'rm /etc/cni/net.d/05-calico.conflist' }}
  - - host: ${{ saved.node }}
      run: >-
        ssh ${{ saved.other }} cat /etc/cni/net.d/10-kindnet.conflist
        | sed s,${{ objects['nodes/' + saved.other].spec.podCIDR }},${{ objects['nodes/' + saved.node].spec.podCIDR }},
        > /etc/cni/net.d/${{ saved.fault == 'deleted' ? '10' : '01' }}-kindnet.conflist
cheats:
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec": {"template": {"spec": {"nodeSelector": null} } } }'
  - - run: scp ${{ saved.other }}:/etc/cni/net.d/10-kindnet.conflist /tmp/; scp /tmp/10-kindnet.conflist ${{ saved.node }}:/etc/cni/net.d/
    - run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec": {"template": {"spec": {"hostNetwork": true} } } }'
within: 45s
debrief:
  en: >-
    Kubernetes has no built-in Pod network. For each new Pod, the container runtime calls the CNI plugins listed in the
    first file in /etc/cni/net.d. If that file is missing or invalid, the runtime tells the kubelet that the network is
    not ready. The node then becomes NotReady and receives no new Pods. Pods that are already running keep their
    addresses, and hostNetwork Pods do not need a plugin.
  ko: >-
    쿠버네티스 자체에는 Pod 네트워크가 없습니다. 새 Pod마다 컨테이너 런타임이 /etc/cni/net.d의 첫 번째 파일에 적힌 CNI
    플러그인을 호출합니다. 이 파일이 없거나 잘못되면 런타임은 네트워크가 준비되지 않았다고 kubelet에 알리고, 노드는
    NotReady가 되어 Pod를 배정받지 못합니다. 이미 실행 중인 Pod는 주소를 그대로 쓰고, hostNetwork Pod에는 플러그인이
    필요 없습니다.
