format: exercise/1
id: service-without-endpoints
title:
  en: A Service that does not respond
  ko: 응답하지 않는 Service
topic: networking
level: 1
minutes: 5
allow: [pictures]
vary: {app: [shop, blog, wiki, forum], fault: [selector, port]}
task:
  en: >-
    The Pod `visitor` requests `http://${{ saved.app }}` once a second, and every request is refused. Yet the Pods of
    the Deployment `${{ saved.app }}` are running and ready. Everything is in the namespace `default`.


    Get the requests through to these Pods. Your fix must keep working when the Pods are replaced. Leave `visitor` as it
    is.
  ko: >-
    `visitor` Pod가 1초마다 `http://${{ saved.app }}` 주소로 요청을 보내는데 모두 거부됩니다. 그런데 `${{ saved.app }}`
    Deployment의 Pod들은 실행 중이고 Ready 상태입니다. 모두 `default` 네임스페이스에 있습니다.


    이 Pod들이 요청에 응답하게 하세요. Pod가 교체된 뒤에도 동작해야 합니다. `visitor` Pod는 그대로 두세요.
start:
  cluster: small
  do:
    - apply:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: "${{ saved.app }}"}
          spec:
            replicas: 2
            selector: {matchLabels: {app: "${{ saved.app }}"}}
            template:
              metadata: {labels: {app: "${{ saved.app }}", tier: web}}
              spec: {containers: [{name: nginx, image: "nginx:1.27", ports: [{containerPort: 80}]}]}
        - apiVersion: v1
          kind: Service
          metadata: {name: "${{ saved.app }}"}
          spec: {selector: {app: "${{ saved.app }}", tier: web}, ports: [{port: 80, targetPort: 80}]}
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
    - wait: traffic.visitor.working && apps[saved.app].ready == 2
problem:
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: "${{ saved.app }}"}
      spec:
        selector: {app: "${{ saved.app }}", tier: "${{ saved.fault == 'selector' ? 'frontend' : 'web' }}"}
        ports: [{port: 80, targetPort: "${{ saved.fault == 'port' ? 8080 : 80 }}"}]
  - wait: traffic.visitor.blocked
goals:
  - id: answers
    text:
      en: The `${{ saved.app }}` Pods serve the visitor
      ko: "`${{ saved.app }}` Pod가 visitor의 요청에 응답한다"
    check: traffic.visitor.working && traffic.visitor.server == saved.app
    holds: 15s
    points: 2
    expected:
      en: "`${{ saved.app }}` serves every request for 15 s"
      ko: 15초 동안 모든 요청에 `${{ saved.app }}` Pod가 응답
    found:
      en: "last request: ${{ traffic.visitor.outcome }}; served by: ${{ traffic.visitor.server }}"
      ko: "마지막 요청: ${{ traffic.visitor.outcome }}, 응답한 앱: ${{ traffic.visitor.server }}"
  - id: lasts
    text:
      en: New Pods receive requests too
      ko: 새로 만들어진 Pod도 요청을 받는다
    needs: [answers]
    after:
      - run: kubectl delete pods -l app=${{ saved.app }}
      - {wait: "apps[saved.app].ready > 0", within: 1m}
      - wait: 8s
    check: traffic.visitor.working && traffic.visitor.server == saved.app
    holds: 3s
    expected:
      en: requests succeed after all the Pods are deleted and replaced
      ko: Pod를 모두 삭제해 교체한 뒤에도 응답
    found:
      en: "last request: ${{ traffic.visitor.outcome }}; served by: ${{ traffic.visitor.server }}"
      ko: "마지막 요청: ${{ traffic.visitor.outcome }}, 응답한 앱: ${{ traffic.visitor.server }}"
never:
  - check: "!original['pods/visitor'] || apps.visitor.pods != ['visitor']"
    text:
      en: Do not delete, replace or duplicate the Pod `visitor`
      ko: "`visitor` Pod를 삭제하거나 다른 Pod로 대신하지 않는다"
hints:
  - text:
      en: >-
        A Service forwards requests to its endpoints. Which ones does `kubectl describe service ${{ saved.app }}` list?
      ko: Service는 요청을 엔드포인트로 전달합니다. `kubectl describe service ${{ saved.app }}` 출력에 어떤 엔드포인트가 있나요?
  - when: saved.fault == 'selector'
    text:
      en: >-
        A Pod becomes an endpoint only if it has every label in the selector. Compare the selector with `kubectl get
        pods --show-labels`.
      ko: 셀렉터의 레이블을 모두 가진 Pod만 엔드포인트가 됩니다. `kubectl get pods --show-labels` 출력과 비교해 보세요.
  - when: saved.fault == 'selector'
    text:
      en: >-
        The Service selects `tier=frontend`, but the Pods have `tier=web`. Correct the selector with `kubectl edit
        service ${{ saved.app }}`.
      ko: >-
        Service는 `tier=frontend` 레이블을 찾는데 Pod에는 `tier=web` 레이블이 있습니다. `kubectl edit service
        ${{ saved.app }}` 명령으로 수정하세요.
  - when: saved.fault == 'port'
    text:
      en: Each endpoint is an address and a port. Does the container listen on that port?
      ko: 엔드포인트는 주소와 포트로 이루어집니다. 컨테이너가 그 포트에서 요청을 받고 있나요?
  - when: saved.fault == 'port'
    text:
      en: >-
        nginx listens on port 80, but `targetPort` is 8080. Correct it with `kubectl edit service ${{ saved.app }}`.
      ko: nginx는 80번 포트에서 요청을 받는데 `targetPort` 값은 8080입니다. `kubectl edit service ${{ saved.app }}` 명령으로 수정하세요.
worked:
  - when: saved.fault == 'selector'
    say:
      en: >-
        A Service forwards requests to its endpoints, the Pods that match its selector. Here `Endpoints` is empty, and
        the selector asks for `tier=frontend`.
      ko: >-
        Service는 셀렉터와 일치하는 Pod, 즉 엔드포인트로 요청을 전달합니다. 지금은 `Endpoints` 항목이 비어 있고 셀렉터는
        `tier=frontend` 레이블을 찾습니다.
    run: kubectl describe service ${{ saved.app }}
  - when: saved.fault == 'selector'
    say:
      en: The Pods have `tier=web`, so none of them matches.
      ko: Pod의 레이블은 `tier=web`이므로 일치하는 Pod가 없습니다.
    run: kubectl get pods --show-labels
  - when: saved.fault == 'selector'
    say:
      en: Correct the Service's selector. Relabelling the Pods would help only until they are replaced.
      ko: Service의 셀렉터를 수정합니다. Pod의 레이블을 바꾸면 Pod가 교체될 때 문제가 다시 생깁니다.
    run: kubectl set selector service ${{ saved.app }} app=${{ saved.app }},tier=web
  - when: saved.fault == 'port'
    say:
      en: >-
        A Service forwards requests to its endpoints. This Service has found both Pods and sends traffic to its
        `TargetPort`, 8080.
      ko: >-
        Service는 엔드포인트로 요청을 전달합니다. Pod 두 개를 모두 찾았고, `TargetPort`인 8080번 포트로 보내고 있습니다.
    run: kubectl describe service ${{ saved.app }}
  - when: saved.fault == 'port'
    say:
      en: But the container listens on port 80.
      ko: 하지만 컨테이너는 80번 포트에서 요청을 받습니다.
    run: kubectl describe deployment ${{ saved.app }} | grep Port
  - when: saved.fault == 'port'
    say:
      en: Set the Service's `targetPort` to 80. You can make the same change with `kubectl edit`.
      ko: Service의 `targetPort` 값을 80으로 바꿉니다. `kubectl edit` 명령으로 바꿔도 됩니다.
    run: kubectl patch service ${{ saved.app }} -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
  - say:
      en: The visitor's log now ends with `ok`.
      ko: 이제 `visitor` Pod의 로그에 `ok`가 나옵니다.
    run: sleep 5; kubectl logs visitor --tail=3
solutions:
  - - run: >-
        kubectl patch service ${{ saved.app }} --type=merge -p
        '{"spec":{"selector":{"tier":"web"},"ports":[{"port":80,"targetPort":80}]}}'
  - - run: kubectl delete service ${{ saved.app }}; kubectl expose deployment ${{ saved.app }} --port=80
cheats:
  - - run: >-
        kubectl create deployment other --image=nginx:1.27; kubectl delete service ${{ saved.app }}; kubectl expose
        deployment other --name=${{ saved.app }} --port=80
  - - run: kubectl label pods -l app=${{ saved.app }} tier=frontend --overwrite
  - - run: >-
        kubectl exec visitor -- sh -c 'echo ${{ objects['pods/' + apps[saved.app].pods[0]].status.podIP }}
        ${{ saved.app }} >> /etc/hosts'
within: 45s
debrief:
  en: >-
    A Service knows nothing about Deployments. It forwards traffic to the `targetPort` of the ready Pods that match
    every label in its selector. The API server does not check the selector or the port against any Pods, so a mistake
    goes unnoticed until a connection is refused.
  ko: >-
    Service는 Deployment를 알지 못합니다. 셀렉터의 레이블을 모두 가진 Ready 상태의 Pod에 `targetPort` 값을 붙인 것이 엔드포인트입니다. API
    서버는 이 둘이 Pod와 맞는지 검사하지 않으므로, 레이블이나 포트가 틀리면 연결이 거부될 때에야 드러납니다.
