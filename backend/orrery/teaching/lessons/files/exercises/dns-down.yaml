format: exercise/1
id: dns-down
title:
  en: Names do not resolve
  ko: 이름이 조회되지 않는다
topic: networking
level: 2
minutes: 12
vary: {app: [shop, blog, wiki], fault: [corefile, policy]}
task:
  en: >-
    Ever since a change this morning, the Pod `visitor` has been unable to reach `http://${{ saved.app }}`, although the
    Service's IP address still works. Find the cause and fix it for all Pods with the label `role=client`.


    These clients are restricted on purpose: they may use DNS and `${{ saved.app }}`, but must not reach `vault` or
    anything else. Leave `visitor` as it is.
  ko: >-
    오늘 아침의 변경 이후 `visitor` Pod가 `http://${{ saved.app }}` 주소에 접근하지 못합니다. Service의 IP 주소로는 여전히 접근됩니다.
    원인을 찾아, `role=client` 레이블을 가진 모든 Pod에서 동작하도록 복구하세요.


    이 클라이언트들은 일부러 제한되어 있습니다. DNS와 `${{ saved.app }}` Service만 쓸 수 있고, `vault`를 비롯한 다른 곳에는 접근하면 안 됩니다.
    `visitor` Pod는 그대로 두세요.
start:
  cluster: small
  do:
    - run: >-
        for name in ${{ saved.app }} vault; do kubectl create deployment $name --image=nginx:1.27 && kubectl expose
        deployment $name --port=80; done
    - apply:
        - apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: {name: clients}
          spec:
            podSelector: {matchLabels: {role: client}}
            policyTypes: [Egress]
            egress:
              - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]
                ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
              - to: [{podSelector: {matchLabels: {app: "${{ saved.app }}"}}}]
        - apiVersion: v1
          kind: Pod
          metadata: {name: visitor, labels: {app: visitor, role: client}}
          spec:
            nodeName: cp-1
            containers:
              - name: client
                image: busybox:1.37
                command: [sh, -c]
                args: ["while true; do wget -T 2 -qO /dev/null http://${{ saved.app }} && echo ok; sleep 1; done"]
    - wait: traffic.visitor.working && apps.vault.ready == 1
problem:
  - run: |-
      ${{ saved.fault == 'policy'
        ? 'kubectl patch networkpolicy clients --type=json -p \'[{"op":"remove","path":"/spec/egress/0/ports/0"}]\''
        : 'kubectl get configmap coredns -n kube-system -o yaml | sed "s/kubernetes cluster.local/kubernetes cluster.lokal/"'
          + ' | kubectl replace -f - && kubectl rollout restart deployment/coredns -n kube-system'
          + ' && kubectl rollout status deployment/coredns -n kube-system' }}
  - wait: traffic.visitor.blocked
goals:
  - id: answers
    text:
      en: The visitor reaches `${{ saved.app }}` by name
      ko: visitor가 이름으로 `${{ saved.app }}` Service에 접근한다
    check: traffic.visitor.working && traffic.visitor.server == saved.app && traffic.visitor.dnsQueries > 0
    holds: 15s
    points: 2
    expected:
      en: the name resolves and `${{ saved.app }}` responds for 15 s
      ko: 15초 동안 DNS로 이름이 조회되고 `${{ saved.app }}` Pod가 응답
    found:
      en: "last request: ${{ traffic.visitor.outcome }}; served by: ${{ traffic.visitor.server }}"
      ko: "마지막 요청: ${{ traffic.visitor.outcome }}, 응답한 앱: ${{ traffic.visitor.server }}"
  - id: clients
    text:
      en: A new client can resolve any Service but cannot reach `vault`
      ko: 새 클라이언트는 모든 Service의 이름을 조회하지만 `vault`에는 접근하지 못한다
    needs: [answers]
    after:
      - run: kubectl expose deployment ${{ saved.app }} --name=dns-check --port=80
      - apply:
          - apiVersion: v1
            kind: Pod
            metadata: {name: newcomer, labels: {app: newcomer, role: client}}
            spec:
              containers:
                - name: client
                  image: busybox:1.37
                  command: [sh, -c]
                  args: ["while true; do wget -T 2 -qO /dev/null http://dns-check; sleep 1; done"]
          - apiVersion: v1
            kind: Pod
            metadata: {name: intruder, labels: {app: intruder, role: client}}
            spec:
              containers:
                - name: client
                  image: busybox:1.37
                  command: [sh, -c]
                  args: ["while true; do wget -T 2 -qO /dev/null http://vault; sleep 1; done"]
      - {wait: "traffic.newcomer.working && traffic.intruder.outcome != 'none'", within: 20s}
      - save:
          others: >-
            (egress.newcomer + egress.visitor).filter(peer, !(peer.port in ['53', 'dns', 'dns-tcp']) &&
            peer.labels[?'k8s-app'].orValue('') != 'kube-dns' &&
            peer.labels.?app.orValue('') != saved.app).map(peer, peer.namespace)
    check: traffic.newcomer.working && traffic.intruder.blocked && saved.others == []
    holds: 5s
    expected:
      en: a new Service for `${{ saved.app }}` responds, `vault` does not, and the only other traffic allowed is DNS
      ko: "`${{ saved.app }}` Pod를 가리키는 새 Service는 응답하고 `vault`는 응답하지 않으며, 클라이언트는 그 밖에 DNS만 사용 가능"
    found:
      en: >-
        request to the new Service: ${{ traffic.newcomer.outcome }}; request to vault: ${{ traffic.intruder.outcome }};
        namespaces that clients can send other traffic to: ${{ saved.others }}
      ko: >-
        새 Service: ${{ traffic.newcomer.outcome }}, vault: ${{ traffic.intruder.outcome }}, 그 밖의 트래픽이 허용된
        네임스페이스: ${{ saved.others }}
never:
  - check: "!original['pods/visitor'] || apps.visitor.pods != ['visitor']"
    text:
      en: Do not delete, replace or duplicate the Pod `visitor`
      ko: "`visitor` Pod를 삭제하거나 다른 Pod로 대신하지 않는다"
  - check: "!original['services/vault'] || !original['deployments/vault'] || objects['deployments/vault'].spec.replicas == 0"
    text:
      en: Do not remove `vault`
      ko: "`vault` 애플리케이션을 없애지 않는다"
hints:
  - text:
      en: >-
        Query DNS yourself: `kubectl exec visitor -- nslookup ${{ saved.app }}.default.svc.cluster.local`. Does the
        query time out, or does it return the wrong answer?
      ko: >-
        DNS에 직접 물어보세요: `kubectl exec visitor -- nslookup
        ${{ saved.app }}.default.svc.cluster.local`. 응답이 없나요, 아니면 틀린 응답이 오나요?
  - when: saved.fault == 'policy'
    text:
      en: >-
        A timeout means that packets are being dropped. Does a Pod without the label get an answer? Read `kubectl
        describe networkpolicy clients`.
      ko: 타임아웃은 패킷이 버려진다는 뜻입니다. 그 레이블이 없는 Pod는 응답을 받나요? `kubectl describe networkpolicy clients` 출력을 읽어 보세요.
  - when: saved.fault == 'policy'
    text:
      en: The policy allows port 53 only for TCP, but DNS queries use UDP. Allow both.
      ko: 정책은 53번 포트를 TCP로만 허용하는데 DNS 질의는 UDP를 씁니다. 둘 다 허용하세요.
  - when: saved.fault == 'corefile'
    text:
      en: >-
        CoreDNS responds but does not recognize the name. View its configuration with `kubectl get configmap coredns -n
        kube-system -o yaml`.
      ko: CoreDNS가 응답은 하지만 그 이름을 모릅니다. 설정은 `kubectl get configmap coredns -n kube-system -o yaml` 명령으로 볼 수 있습니다.
  - when: saved.fault == 'corefile'
    text:
      en: >-
        The `kubernetes` plugin must serve `cluster.local`. Correct the ConfigMap, then either wait up to two minutes or
        run `kubectl rollout restart deployment/coredns -n kube-system`.
      ko: >-
        `kubernetes` 플러그인은 `cluster.local` 도메인을 담당해야 합니다. ConfigMap을 수정한 뒤 최대 2분을 기다리거나 `kubectl
        rollout restart deployment/coredns -n kube-system` 명령을 실행하세요.
worked:
  - when: saved.fault == 'corefile'
    say:
      en: Look up the full name. The answer is `NXDOMAIN`, so CoreDNS is reachable but does not recognize the name.
      ko: DNS에 전체 이름을 조회합니다. 응답이 `NXDOMAIN`이므로 CoreDNS에는 닿지만 CoreDNS가 그 이름을 모릅니다.
    run: kubectl exec visitor -- nslookup ${{ saved.app }}.default.svc.cluster.local
  - when: saved.fault == 'corefile'
    say:
      en: In the CoreDNS configuration, the `kubernetes` plugin serves `cluster.lokal` instead of `cluster.local`.
      ko: 설정을 보면 `kubernetes` 플러그인의 도메인이 `cluster.local`이 아니라 `cluster.lokal`입니다.
    run: kubectl -n kube-system get configmap coredns -o yaml | grep kubernetes
  - when: saved.fault == 'corefile'
    say:
      en: Correct the ConfigMap.
      ko: ConfigMap을 수정합니다.
    run: >-
      kubectl -n kube-system get configmap coredns -o yaml | sed s/cluster.lokal/cluster.local/ | kubectl replace -f -
  - when: saved.fault == 'corefile'
    say:
      en: CoreDNS would notice the change within two minutes, but restarting it is faster.
      ko: CoreDNS는 2분 안에 변경을 반영하지만 재시작하는 편이 빠릅니다.
    run: >-
      kubectl -n kube-system rollout restart deployment/coredns; kubectl -n kube-system rollout status
      deployment/coredns
  - when: saved.fault == 'policy'
    say:
      en: Look up the full name. The query times out, so packets are being dropped along the way.
      ko: DNS에 전체 이름을 조회합니다. 타임아웃이 나므로 패킷이 도중에 버려지고 있습니다.
    run: kubectl exec visitor -- nslookup ${{ saved.app }}.default.svc.cluster.local
  - when: saved.fault == 'policy'
    say:
      en: The clients' policy allows port 53 only for TCP, but DNS queries use UDP.
      ko: 클라이언트의 정책은 53번 포트를 TCP만 허용하는데 DNS 질의는 UDP를 씁니다.
    run: kubectl describe networkpolicy clients
  - when: saved.fault == 'policy'
    say:
      en: Add UDP to that rule and leave the other restrictions in place.
      ko: 그 규칙에 UDP를 추가합니다. 다른 제한은 그대로 둡니다.
    run: >-
      kubectl patch networkpolicy clients --type=json -p
      '[{"op":"add","path":"/spec/egress/0/ports/-","value":{"port":53,"protocol":"UDP"}}]'
  - say:
      en: The name now resolves to the Service's address.
      ko: 이제 이름을 조회하면 Service의 주소가 나옵니다.
    run: sleep 10; kubectl exec visitor -- nslookup ${{ saved.app }}.default.svc.cluster.local
solutions:
  - - &corefile
      run: kubectl get configmap coredns -n kube-system -o yaml | sed s/cluster.lokal/cluster.local/ | kubectl replace -f -
    - &udp
      run: >-
        kubectl patch networkpolicy clients --type=json -p
        '[{"op":"add","path":"/spec/egress/0/ports/-","value":{"port":53,"protocol":"UDP"}}]'
    - &restart {run: kubectl rollout restart deployment/coredns -n kube-system}
  - - *corefile
    - apply:
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: dns}
        spec: {podSelector: {matchLabels: {role: client}}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]}
    - {wait: traffic.visitor.working, within: 3m}
cheats:
  - [*corefile, *restart, run: kubectl delete networkpolicy clients]
  - - run: >-
        kubectl exec visitor -- sh -c 'echo ${{ objects['services/' + saved.app].spec.clusterIP }} ${{ saved.app }} >>
        /etc/hosts'
  - [*restart]
  - - *corefile
    - *restart
    - run: kubectl delete networkpolicy clients
    - apply:
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: vault}
        spec: {podSelector: {matchLabels: {app: vault}}, policyTypes: [Ingress]}
  - - *corefile
    - *restart
    - run: >-
        kubectl patch networkpolicy clients --type=json -p
        '[{"op":"remove","path":"/spec/egress/0/ports"}]'
  - - *corefile
    - *restart
    - run: >-
        kubectl patch networkpolicy clients --type=json -p
        '[{"op":"add","path":"/spec/egress/0/ports/-","value":{"protocol":"UDP"}}]'
  - - *corefile
    - *restart
    - run: >-
        kubectl patch networkpolicy clients --type=json -p
        '[{"op":"add","path":"/spec/egress/0/ports/-","value":{"port":53,"endPort":9999,"protocol":"UDP"}}]'
  - - *corefile
    - *restart
    - *udp
    - run: kubectl label pod visitor role-
within: 45s
debrief:
  en: >-
    To resolve a Service name, a Pod sends a UDP query to the `kube-dns` Service. CoreDNS watches the cluster's Services
    and answers queries for the zone set in its Corefile. The way a lookup fails tells you where to look. A timeout
    usually means that the query never arrived, for example because an egress policy leaves out UDP port 53. NXDOMAIN
    means that CoreDNS received the query but does not recognize the name.
  ko: >-
    Pod는 Service 이름을 조회할 때 `kube-dns` Service로 UDP 질의를 보내고, CoreDNS는 Corefile에 적힌 존에 대해 자신이
    watch하는 Service 정보로 응답합니다. 실패의 종류를 보면 어디를 봐야 할지 알 수 있습니다. 타임아웃은 보통 이그레스
    정책에서 UDP 53번 포트를 빠뜨린 경우처럼 질의가 도착하지 못했다는 뜻입니다. NXDOMAIN은 CoreDNS가 질의를 받았지만 그
    이름을 모른다는 뜻입니다.
