format: exercise/1
id: network-policy
title:
  en: A policy that lets everybody in
  ko: 모두를 통과시키는 정책
topic: networking
level: 2
minutes: 10
allow: [pictures]
vary: {app: [orders, accounts, stock], role: [frontend, gateway, portal]}
variants: {fault: [source, ports, target]}
task:
  en: >-
    Only Pods in `default` with the label `role=${{ saved.role }}` should be able to reach the `${{ saved.app }}` Pods,
    and only on port 80. A NetworkPolicy is supposed to enforce this, yet every client gets through.


    Three Pods call the Service `${{ saved.app }}` once a second. `visitor` has the label, `scanner` does not, and
    `guest` has the label but is in the namespace `guests`. Let only `visitor` in, and leave all three Pods as they are.
    The same rule must apply to Pods created later.
  ko: >-
    `${{ saved.app }}` Pod에는 `default` 네임스페이스에서 `role=${{ saved.role }}` 레이블을 가진 Pod만, 80번 포트로만 접근할 수
    있어야 합니다. 이를 위한 NetworkPolicy가 있는데도 누구나 접근할 수 있습니다.


    Pod 세 개가 1초마다 `${{ saved.app }}` Service에 요청을 보냅니다. `visitor` Pod에는 그 레이블이 있고, `scanner` Pod에는
    없으며, `guest` Pod는 레이블은 있지만 `guests` 네임스페이스에 있습니다. 첫 번째만 허용하고, 세 Pod는 모두 그대로 두세요. 나중에 생기는 Pod에도
    같은 규칙이 적용되어야 합니다.
start:
  cluster: small
  do:
    - run: >-
        kubectl create namespace guests && kubectl create deployment ${{ saved.app }} --image=nginx:1.27 --port=80 &&
        kubectl expose deployment ${{ saved.app }} --port=80
    - wait: apps[saved.app].ready == 1
    - apply:
        - apiVersion: v1
          kind: Pod
          metadata: {name: visitor, labels: {app: visitor, role: "${{ saved.role }}"}}
          spec:
            nodeName: cp-1
            containers:
              - name: client
                image: busybox:1.37
                command: [sh, -c]
                args: ["while true; do wget -T 2 -qO /dev/null http://${{ saved.app }} && echo ok; sleep 1; done"]
        - apiVersion: v1
          kind: Pod
          metadata: {name: scanner, labels: {app: scanner}}
          spec:
            nodeName: cp-1
            containers:
              - name: client
                image: busybox:1.37
                command: [sh, -c]
                args: ["while true; do wget -T 2 -qO /dev/null http://${{ saved.app }} && echo ok; sleep 1; done"]
        - apiVersion: v1
          kind: Pod
          metadata: {name: guest, namespace: guests, labels: {app: guest, role: "${{ saved.role }}"}}
          spec:
            nodeName: cp-1
            containers:
              - name: client
                image: busybox:1.37
                command: [sh, -c]
                args: ["while true; do wget -T 2 -qO /dev/null http://${{ saved.app }}.default && echo ok; sleep 1; done"]
problem:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: "${{ saved.app }}"}
      spec:
        podSelector: {matchLabels: {app: "${{ saved.app + (saved.fault == 'target' ? '-api' : '') }}"}}
        ingress: >-
          ${{ [{'podSelector': {'matchLabels': {'role': saved.role} } }].map(clients, {
          'source': [{'from': [{'namespaceSelector': {} }, clients], 'ports': [{'port': 80}]}],
          'ports': [{'from': [clients]}, {'ports': [{'port': 80}]}],
          'target': [{'from': [clients], 'ports': [{'port': 80}]}]
          })[0][saved.fault] }}
  - wait: traffic.visitor.working && traffic.scanner.working && traffic.guest.working
goals:
  - id: only-visitor
    text:
      en: "`visitor` gets responses; `scanner` and `guest` do not"
      ko: "`visitor` Pod만 응답을 받고 `scanner`, `guest` Pod는 받지 못한다"
    check: >-
      traffic.visitor.working && traffic.visitor.server == saved.app && traffic.scanner.blocked && traffic.guest.blocked
    holds: 15s
    points: 2
    expected:
      en: for 15 s, only the visitor's requests succeed
      ko: 15초 동안 visitor의 요청만 성공
    found: "visitor: ${{ traffic.visitor.outcome }}, scanner: ${{ traffic.scanner.outcome }}, guest: ${{ traffic.guest.outcome }}"
  - id: newcomers
    text:
      en: The same rule applies to new Pods
      ko: 새 Pod에도 같은 규칙이 적용된다
    needs: [only-visitor]
    after:
      - run: >-
          kubectl create namespace policy-check; kubectl rollout restart deployment ${{ saved.app }} &&
          kubectl rollout status deployment ${{ saved.app }}
      - wait: 1s
      - apply:
          - apiVersion: v1
            kind: Pod
            metadata: {name: labelled, labels: {app: labelled, role: "${{ saved.role }}"}}
            spec:
              containers:
                - name: client
                  image: busybox:1.37
                  command: [sh, -c]
                  args: ["while true; do wget -T 2 -qO /dev/null http://${{ saved.app }}; sleep 1; done"]
          - apiVersion: v1
            kind: Pod
            metadata: {name: unlabelled, labels: {app: unlabelled}}
            spec:
              nodeName: cp-1
              containers:
                - name: client
                  image: busybox:1.37
                  command: [sh, -c]
                  args: ["while true; do wget -T 2 -qO /dev/null http://${{ saved.app }}; sleep 1; done"]
          - apiVersion: v1
            kind: Pod
            metadata: {name: foreign, namespace: policy-check, labels: {app: foreign, role: "${{ saved.role }}"}}
            spec:
              nodeName: cp-1
              containers:
                - name: client
                  image: busybox:1.37
                  command: [sh, -c]
                  args: ["while true; do wget -T 2 -qO /dev/null http://${{ saved.app }}.default; sleep 1; done"]
      - {wait: "traffic.labelled.working && traffic.unlabelled.blocked && traffic.foreign.blocked", within: 20s}
      - save:
          others: >-
            ingress[saved.app].filter(peer, peer.namespace != 'default' || peer.labels.?role.orValue('') != saved.role)
            .map(peer, peer.namespace)
    check: traffic.labelled.working && traffic.unlabelled.blocked && traffic.foreign.blocked && saved.others == []
    holds: 5s
    expected:
      en: only one of three new Pods can connect (the labelled Pod in `default`), and no rule lets other Pods in
      ko: 새 Pod 세 개 중 `default` 네임스페이스에서 레이블을 가진 것만 접근하고, 다른 Pod를 허용하는 규칙이 없음
    found:
      en: >-
        labelled Pod: ${{ traffic.labelled.outcome }}; unlabelled Pod: ${{ traffic.unlabelled.outcome }}; Pod in another
        namespace: ${{ traffic.foreign.outcome }}; namespaces from which unwanted Pods can connect: ${{ saved.others }}
      ko: >-
        레이블 있음: ${{ traffic.labelled.outcome }}, 레이블 없음: ${{ traffic.unlabelled.outcome }}, 다른
        네임스페이스: ${{ traffic.foreign.outcome }}, 규칙이 다른 Pod도 허용하는 네임스페이스: ${{ saved.others }}
  - id: ports
    text:
      en: Other ports stay closed
      ko: 다른 포트는 계속 막혀 있다
    needs: [only-visitor]
    after:
      - run: >-
          kubectl exec visitor -- wget -T 2 -qO /dev/null
          http://${{ objects['pods/' + apps[saved.app].pods[0]].status.podIP }}:8080
        mayFail: true
    check: last.output.contains('timed out') && ingress[saved.app].all(peer, peer.port == '80')
    expected:
      en: the visitor's request to port 8080 times out, and the rules allow only port 80
      ko: visitor가 8080번 포트로 보낸 요청은 타임아웃되고, 규칙은 80번 포트만 허용
    found:
      en: "allowed ports: ${{ ingress[saved.app].map(peer, peer.port) }}; ${{ last.output }}"
      ko: "허용된 포트: ${{ ingress[saved.app].map(peer, peer.port) }}, ${{ last.output }}"
never:
  - check: >-
      ['pods/visitor', 'pods/scanner', 'pods/guests/guest'].exists(k, !original[k] || objects[k].metadata.labels !=
      initial[k].metadata.labels)
    text:
      en: Do not delete or relabel the three clients
      ko: 세 클라이언트를 삭제하거나 레이블을 바꾸지 않는다
hints:
  - when: saved.fault != 'target'
    text:
      en: >-
        `kubectl describe networkpolicy ${{ saved.app }}` shows how the policy is interpreted. How many sources does it
        allow?
      ko: "`kubectl describe networkpolicy ${{ saved.app }}` 출력에서 정책이 어떻게 해석되는지 볼 수 있습니다. 허용되는 출발지가 몇 개인가요?"
  - when: saved.fault == 'source'
    text:
      en: >-
        Traffic needs to match only one of the items in `from`, and an empty `namespaceSelector` matches every
        namespace. Policies are additive, so a second policy cannot block what the first one allows.
      ko: >-
        `from` 목록의 항목은 그중 하나만 맞으면 되고, 빈 `namespaceSelector` 항목은 모든 네임스페이스를 뜻합니다. 정책은 누적되기만 하므로 다른
        정책을 추가해서 허용을 취소할 수는 없습니다.
  - when: saved.fault == 'source'
    text:
      en: >-
        Remove the item with `namespaceSelector`. Without a `namespaceSelector`, a `podSelector` matches Pods in the
        policy's own namespace.
      ko: "`namespaceSelector` 항목을 지우세요. `podSelector` 항목만 있으면 정책이 있는 네임스페이스의 Pod를 선택합니다."
  - when: saved.fault == 'ports'
    text:
      en: >-
        The policy has two rules, and traffic needs to match only one. A rule without `from` allows every source, and a
        rule without `ports` allows every port. Merge them into a single rule.
      ko: >-
        정책에 규칙이 두 개 있고 하나만 맞으면 허용됩니다. `from`이 없는 규칙은 모든 출발지를, `ports`가 없는 규칙은
        모든 포트를 허용합니다. 규칙 하나로 합치세요.
  - when: saved.fault == 'target'
    text:
      en: >-
        Which Pods does the policy protect? Compare `kubectl get networkpolicies` with `kubectl get pods --show-labels`.
      ko: >-
        이 정책은 어떤 Pod를 보호하나요? `kubectl get networkpolicies` 출력을 `kubectl get pods --show-labels` 출력과
        비교하세요.
  - when: saved.fault == 'target'
    text:
      en: >-
        If no policy selects a Pod, the Pod accepts all traffic. The policy's `podSelector` must be `app:
        ${{ saved.app }}`.
      ko: >-
        어떤 정책에도 선택되지 않은 Pod는 모든 연결을 받습니다. 정책의 `podSelector`는 `app: ${{ saved.app }}` 레이블을
        선택해야 합니다.
worked:
  - when: saved.fault == 'source'
    say:
      en: >-
        The rule has two `From` items, and traffic needs to match only one. The first, an empty `NamespaceSelector`,
        allows every Pod in every namespace.
      ko: >-
        규칙에 `From` 항목이 두 개 있고 하나만 맞으면 허용됩니다. 첫 번째인 빈 `NamespaceSelector`는 모든 네임스페이스의
        모든 Pod를 허용합니다.
    run: kubectl describe networkpolicy ${{ saved.app }}
  - when: saved.fault == 'source'
    say:
      en: Remove that item. Without a `namespaceSelector`, a `podSelector` matches Pods in the policy's own namespace.
      ko: 그 항목을 지웁니다. `podSelector`만 있으면 정책과 같은 네임스페이스의 Pod만 선택합니다.
    run: kubectl patch networkpolicy ${{ saved.app }} --type=json -p '[{"op":"remove","path":"/spec/ingress/0/from/0"}]'
  - when: saved.fault == 'ports'
    say:
      en: >-
        There are two rules, and traffic needs to match only one. The first allows the labelled Pods on any port, and
        the second allows anyone on port 80.
      ko: >-
        규칙이 두 개이고 하나만 맞으면 허용됩니다. 첫 번째는 레이블이 있는 Pod에 모든 포트를, 두 번째는 누구에게나 80번
        포트를 허용합니다.
    run: kubectl describe networkpolicy ${{ saved.app }}
  - when: saved.fault == 'ports'
    say:
      en: Put the source and the port into one rule so that both must match.
      ko: 출발지와 포트를 한 규칙에 넣어 둘 다 맞아야 허용되게 합니다.
    run: >-
      kubectl patch networkpolicy ${{ saved.app }} --type=merge -p '{"spec":{"ingress":[{
      "from":[{"podSelector":{"matchLabels":{"role":"${{ saved.role }}"}}}],"ports":[{"port":80}]}]}}'
  - when: saved.fault == 'target'
    say:
      en: >-
        The policy selects `app=${{ saved.app }}-api`, but no Pod has that label. If no policy selects a Pod, the Pod
        accepts all traffic.
      ko: >-
        정책은 `app=${{ saved.app }}-api` 레이블을 선택하는데 그런 Pod는 없습니다. 어떤 정책에도 선택되지 않은 Pod는
        모든 연결을 받습니다.
    run: kubectl get networkpolicies; kubectl get pods --show-labels
  - when: saved.fault == 'target'
    say:
      en: Make the policy select the application's Pods.
      ko: 정책이 애플리케이션의 Pod를 선택하게 합니다.
    run: >-
      kubectl patch networkpolicy ${{ saved.app }} --type=merge -p
      '{"spec":{"podSelector":{"matchLabels":{"app":"${{ saved.app }}"}}}}'
  - say:
      en: "`visitor` still logs `ok`. Requests from `scanner` and `guest` time out."
      ko: "`visitor` Pod의 로그에는 여전히 `ok`가 나오고, `scanner`와 `guest` Pod의 요청은 타임아웃됩니다."
    run: sleep 8; kubectl logs visitor --tail=1; kubectl logs scanner --tail=1; kubectl -n guests logs guest --tail=1
solutions:
  - - run: >-
        kubectl patch networkpolicy ${{ saved.app }} --type=json -p '[${{ {
        'source': '{"op":"remove","path":"/spec/ingress/0/from/0"}',
        'ports': '{"op":"move","from":"/spec/ingress/1/ports","path":"/spec/ingress/0/ports"},' +
        '{"op":"remove","path":"/spec/ingress/1"}',
        'target': '{"op":"replace","path":"/spec/podSelector/matchLabels/app","value":"' + saved.app + '"}'
        }[saved.fault] }}]'
  - - run: kubectl delete networkpolicy ${{ saved.app }}
    - &strict
      apply:
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: strict}
        spec:
          podSelector: {matchLabels: {app: "${{ saved.app }}"}}
          ingress:
            - from:
                - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}
                  podSelector: {matchLabels: {role: "${{ saved.role }}"}}
              ports: [{port: 80}]
  - - run: kubectl label namespace default team=own
    - run: >-
        kubectl patch networkpolicy ${{ saved.app }} --type=merge -p '{"spec":{"ingress":[{"ports":[{"port":80}],
        "from":[{"namespaceSelector":{"matchLabels":{"team":"own"}},
        "podSelector":{"matchExpressions":[{"key":"role","operator":"In","values":["${{ saved.role }}"]}]}}]}],
        "podSelector":{"matchLabels":{"app":"${{ saved.app }}"}}}}'
cheats:
  - - *strict
    - run: "${{ saved.fault == 'target' ? 'kubectl delete networkpolicies --all' : 'true' }}"
  - - run: >-
        kubectl patch networkpolicy ${{ saved.app }} --type=merge -p
        '{"spec":{"ingress":[{"from":[{"namespaceSelector":{},
        "podSelector":{"matchLabels":{"role":"${{ saved.role }}"}}}]}]}}'
  - - run: >-
        kubectl patch networkpolicy ${{ saved.app }} --type=merge -p
        '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"visitor"}}}]}]}}'
  - - run: >-
        kubectl patch networkpolicy ${{ saved.app }} --type=merge -p
        '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"role":"${{ saved.role }}"}}}]}]}}'
  - - run: >-
        kubectl patch networkpolicy ${{ saved.app }} --type=merge -p '{"spec":{"ingress":[{"ports":[{"port":80}],
        "from":[{"podSelector":{"matchExpressions":[{"key":"role","operator":"Exists"}]}}]}]}}'
  - - run: >-
        kubectl patch networkpolicy ${{ saved.app }} --type=merge -p '{"spec":{"ingress":[{"ports":[{"port":80}],
        "from":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"kube-system"}}},
        {"podSelector":{"matchLabels":{"role":"${{ saved.role }}"}}}]}]}}'
  - - run: >-
        kubectl patch networkpolicy ${{ saved.app }} --type=merge -p '{"spec":{"ingress":[{
        "ports":[{"port":80,"endPort":443}],"from":[{"podSelector":{"matchLabels":{"role":"${{ saved.role }}"}}}]}]}}'
  - - run: >-
        kubectl label pod -l app=${{ saved.app }} now=yes; kubectl patch networkpolicy ${{ saved.app }} --type=merge -p
        '{"spec":{"podSelector":{"matchLabels":{"app":null,"now":"yes"}},"ingress":[{"ports":[{"port":80}],
        "from":[{"podSelector":{"matchLabels":{"role":"${{ saved.role }}"}}}]}]}}'
within: 35s
debrief:
  en: >-
    ${{ {'source': 'In `from`, each item allows a separate source. One dash too many turned "these Pods" into "any
    namespace, or these Pods".', 'ports': 'Each rule allows connections independently. One dash too many turned "these
    Pods, on port 80" into "these Pods, or anyone on port 80".', 'target': 'The `podSelector` of the policy matched no
    Pods. If no policy selects a Pod, the Pod accepts every connection.' }[saved.fault] }} Policies have no deny rules.
    When several policies select a Pod, a connection needs to be allowed by only one of them.
  ko: >-
    ${{ {'source': '`from` 목록에서는 항목마다 별도의 출발지를 허용합니다. 하이픈 하나 때문에 "이 Pod들"이 "모든
    네임스페이스 또는 이 Pod들"이 되었습니다.', 'ports': '규칙은 각각 따로 연결을 허용합니다. 하이픈 하나 때문에 "이
    Pod들이 80번 포트로"가 "이 Pod들, 또는 80번 포트로는 누구나"가 되었습니다.', 'target': '정책의 `podSelector`와 맞는
    Pod가 없었습니다. 어떤 정책에도 선택되지 않은 Pod는 모든 연결을 받습니다.' }[saved.fault] }} 거부하는 정책은
    없습니다. Pod를 선택한 정책 중 하나라도 허용하면 연결은 통과합니다.
