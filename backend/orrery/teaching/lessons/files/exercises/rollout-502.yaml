format: exercise/1
id: rollout-502
title:
  en: 502s during every rollout
  ko: 롤아웃 때마다 나오는 502
topic: networking
level: 3
minutes: 15
allow: [pictures]
vary: {app: [shop, booking, tickets, gallery]}
variants: {fault: [missing, probe]}
task:
  en: >-
    The Deployment `${{ saved.app }}` serves `${{ saved.app }}.example.com` on port 8080, behind ingress-nginx. It
    works, except that some customers get 502 errors during every rollout. The log of the Pod `visitor` shows the errors
    from the last rollout, and you can reproduce them with `kubectl rollout restart`.


    Change the Deployment so that a rollout drops no requests. Errors that occur while you roll out your fix do not
    count. Keep the same image, and leave `visitor` as it is.
  ko: >-
    `${{ saved.app }}` Deployment는 ingress-nginx 뒤에서 8080번 포트로 `${{ saved.app }}.example.com` 사이트를
    제공합니다. 평소에는 잘 동작하지만 롤아웃 때마다 일부 고객이 502 오류를 받습니다. `visitor` Pod의 로그에 지난
    롤아웃의 오류가 있고, `kubectl rollout restart` 명령으로 다시 일으킬 수 있습니다.


    롤아웃 중에 요청이 하나도 실패하지 않도록 Deployment를 수정하세요. 수정 사항을 배포하는 동안의 오류는 괜찮습니다.
    이미지는 유지하고 `visitor` Pod는 그대로 두세요.
start:
  cluster: small
  do:
    - apply:
        apiVersion: orrery.dev/v1
        kind: Image
        metadata: {name: "course/${{ saved.app }}"}
        spec: {ports: [8080], startup: 3s, shutdown: 1ms, size: 5Mi}
    - run: >-
        kubectl apply -f
        https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml
    - run: >-
        kubectl create deployment ${{ saved.app }} --image=course/${{ saved.app }}:v1 --replicas=2 --port=8080${{
        saved.fault == 'missing' ? '' : ' --dry-run=client -o json | jq \'.spec.template.spec.containers[0] += {' +
        '"readinessProbe": {"exec": {"command": ["true"]}, "periodSeconds": 1}, ' +
        '"lifecycle": {"preStop": {"sleep": {"seconds": 5} } } }\' | kubectl create -f -' }} &&
        kubectl expose deployment ${{ saved.app }} --port=80 --target-port=8080 && kubectl create ingress
        ${{ saved.app }} --rule='${{ saved.app }}.example.com/*=${{ saved.app }}:80'
    - wait: apps['ingress-nginx'].ready == 1
    - save: {address: "objects['services/ingress-nginx/ingress-nginx-controller'].spec.clusterIP"}
    - wait: 2s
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
                args: ["while true; do wget -T 5 -qO- --header Host:${{ saved.app }}.example.com ${{ saved.address }}; sleep 1; done"]
    - wait: traffic.visitor.working
problem:
  - run: kubectl rollout restart deployment/${{ saved.app }}
  - wait: traffic.visitor.outcome == '5xx'
  - run: kubectl rollout status deployment/${{ saved.app }}
  - wait: 4s
  - wait: traffic.visitor.working
goals:
  - id: serves
    text:
      en: "`${{ saved.app }}` responds through the Ingress"
      ko: "`${{ saved.app }}` 애플리케이션이 Ingress를 통해 응답한다"
    check: traffic.visitor.working && traffic.visitor.image.endsWith('course/' + saved.app + ':v1')
    holds: 10s
    points: 0
    expected:
      en: the original image serves every request for 10 s
      ko: 10초 동안 모든 요청에 원래 이미지가 응답
    found:
      en: "last request: ${{ traffic.visitor.outcome }}; served by: ${{ traffic.visitor.server }}"
      ko: "마지막 요청: ${{ traffic.visitor.outcome }}, 응답한 앱: ${{ traffic.visitor.server }}"
  - id: rollout
    text:
      en: A rollout drops no requests
      ko: 롤아웃 중에 실패하는 요청이 없다
    needs: [serves]
    points: 3
    after:
      - {run: "kubectl rollout status deployment/${{ saved.app }}", within: 2m}
      - wait: 2s
      - apply:
          - apiVersion: v1
            kind: Pod
            metadata: {name: customers, labels: {app: customers}}
            spec:
              nodeName: cp-1
              containers:
                - name: client
                  image: busybox:1.37
                  command: [sh, -c]
                  args: ["while true; do wget -T 5 -qO- --header Host:${{ saved.app }}.example.com ${{ saved.address }} & true; sleep 0.1; done"]
      - {wait: "traffic.customers.ok > 5", within: 20s}
      - &note {save: {old: "apps[saved.app].pods"}}
      - &restart {run: "kubectl rollout restart deployment/${{ saved.app }}"}
      - &replaced
        wait: traffic.customers.failed > 0 || apps[saved.app].pods.all(p, !(p in saved.old))
        within: 3m
      - wait: 1500ms
      - *note
      - *restart
      - *replaced
    check: traffic.customers.failed == 0 && traffic.customers.working
    holds: 12s
    expected:
      en: no request fails during two full rollouts, at ten requests per second
      ko: Pod가 모두 두 번 교체되는 동안 초당 10개의 요청 중 실패 없음
    found:
      en: >-
        ${{ traffic.customers.ok }} requests succeeded, ${{ traffic.customers.failed }} failed; kubectl: ${{ last.output
        }}
      ko: "요청 성공 ${{ traffic.customers.ok }}개, 실패 ${{ traffic.customers.failed }}개, kubectl: ${{ last.output }}"
never:
  - check: "!original['pods/visitor'] || apps.visitor.pods != ['visitor']"
    text:
      en: Do not delete, replace or duplicate the Pod `visitor`
      ko: "`visitor` Pod를 삭제하거나 다른 Pod로 대신하지 않는다"
hints:
  - text:
      en: >-
        Requests can be lost at both ends of a Pod's life. When does a new Pod get its first request, and when does an
        old one get its last?
      ko: 요청은 Pod가 시작할 때와 끝날 때 모두 실패할 수 있습니다. 새 Pod는 언제 첫 요청을 받고, 이전 Pod는 언제 마지막 요청을 받나요?
  - when: "!has(objects['deployments/' + saved.app].spec.template.spec.containers[0].readinessProbe)"
    text:
      en: >-
        The program takes three seconds to start listening, but its Pod is marked ready immediately. Give the container
        a `readinessProbe` on port 8080.
      ko: 프로그램이 요청을 받기까지 3초가 걸리는데 Pod는 곧바로 Ready 상태가 됩니다. 컨테이너에 8080번 포트를 확인하는 `readinessProbe` 설정을 추가하세요.
  - when: saved.fault == 'missing'
    text:
      en: >-
        An old Pod receives SIGTERM just as it is removed from the endpoints. The ingress controller can take up to a
        second to notice the removal.
      ko: >-
        이전 Pod는 엔드포인트에서 빠지는 바로 그 순간에 SIGTERM을 받습니다. Ingress 컨트롤러는 이를 최대 1초 늦게 알게
        됩니다.
  - when: "!has(objects['deployments/' + saved.app].spec.template.spec.containers[0].lifecycle)"
    text:
      en: "Let the container serve a little longer: `lifecycle: {preStop: {sleep: {seconds: 5}}}`."
      ko: "컨테이너가 조금 더 요청을 처리하게 하세요: `lifecycle: {preStop: {sleep: {seconds: 5}}}`."
  - when: saved.fault == 'probe'
    text:
      en: >-
        The readiness probe runs `true`, which succeeds before the program is listening. Replace `exec` with an
        `httpGet` on port 8080.
      ko: >-
        준비성 프로브가 실행하는 `true` 명령은 프로그램이 요청을 받기 전에도 성공합니다. `exec` 대신 8080번 포트에 대한
        `httpGet`을 쓰세요.
worked:
  - when: saved.fault == 'missing'
    say:
      en: >-
        The container has no readiness probe and no `preStop` hook, so requests are lost both when a Pod starts and when
        it stops.
      ko: 컨테이너에 준비성 프로브도 `preStop` 훅도 없습니다. 그래서 Pod가 시작할 때와 종료할 때 모두 요청이 실패합니다.
    run: kubectl get deployment ${{ saved.app }} -o yaml
  - when: saved.fault == 'missing'
    say:
      en: With a readiness probe, a new Pod receives no requests until its program is listening.
      ko: 준비성 프로브가 있으면 새 Pod는 프로그램이 준비된 뒤에만 요청을 받습니다.
    run: >-
      kubectl patch deployment ${{ saved.app }} -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"${{ saved.app }}",
      "readinessProbe":{"httpGet":{"port":8080},"periodSeconds":2}}]}}}}'
  - when: saved.fault == 'missing'
    say:
      en: With a pause before SIGTERM, an old Pod keeps serving until the ingress controller stops sending it traffic.
      ko: SIGTERM 전에 잠시 기다리게 하면, Ingress 컨트롤러가 요청을 그만 보낼 때까지 이전 Pod가 계속 응답합니다.
    run: >-
      kubectl patch deployment ${{ saved.app }} -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"${{ saved.app }}",
      "lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
  - when: saved.fault == 'probe'
    say:
      en: >-
        A `preStop` pause protects the old Pods. But the readiness probe only runs `true`, so a new Pod is marked ready
        before its program is listening.
      ko: >-
        이전 Pod는 `preStop` 대기로 보호됩니다. 하지만 준비성 프로브가 `true` 명령만 실행하므로 새 Pod는 프로그램이
        준비되기 전에 Ready 상태가 됩니다.
    run: kubectl get deployment ${{ saved.app }} -o yaml
  - when: saved.fault == 'probe'
    say:
      en: Make the probe check the port that serves requests.
      ko: 프로브가 실제로 요청을 받는 포트를 검사하게 합니다.
    run: >-
      kubectl patch deployment ${{ saved.app }} -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"${{ saved.app }}",
      "readinessProbe":{"exec":null,"httpGet":{"port":8080}}}]}}}}'
  - say:
      en: Wait until all Pods have the new settings and the old ones are gone.
      ko: 모든 Pod에 새 설정이 적용되고 이전 Pod가 사라질 때까지 기다립니다.
    run: kubectl rollout status deployment/${{ saved.app }}; sleep 10
  - say:
      en: Try another rollout. This time the visitor's log shows no errors.
      ko: 롤아웃을 한 번 더 해 봅니다. 이번에는 `visitor` Pod의 로그에 오류가 없습니다.
    run: >-
      kubectl rollout restart deployment/${{ saved.app }}; kubectl rollout status deployment/${{ saved.app }}; kubectl
      logs visitor --tail=10
solutions:
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p
        '{"spec":{"template":{"spec":{"containers":[{"name":"${{ saved.app }}",
        "readinessProbe":{"exec":null,"httpGet":{"port":8080},"periodSeconds":2},
        "lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p
        '{"spec":{"template":{"spec":{"containers":[{"name":"${{ saved.app }}",
        "startupProbe":{"tcpSocket":{"port":8080},"periodSeconds":1,"failureThreshold":30},
        "lifecycle":{"preStop":{"sleep":null,"exec":{"command":["sleep","3"]}}}}]}}}}'
cheats:
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p
        '{"spec":{"template":{"spec":{"containers":[{"name":"${{ saved.app }}",
        "readinessProbe":{"exec":null,"httpGet":{"port":8080},"periodSeconds":2},"lifecycle":null}]}}}}'
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p
        '{"spec":{"template":{"spec":{"containers":[{"name":"${{ saved.app }}",
        "lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
  - - run: kubectl rollout pause deployment/${{ saved.app }}
within: 40s
debrief:
  en: >-
    There are two windows in which requests can be lost. Without a readiness probe that checks the port, a new Pod
    becomes an endpoint before its program is listening. When a Pod is deleted, the kubelet stops it without waiting for
    the ingress controller to find out. A readiness probe closes the first window, and a `preStop` pause closes the
    second.
  ko: >-
    요청이 실패하는 틈은 두 군데입니다. 포트를 검사하는 프로브가 없으면 새 Pod는 프로그램이 요청을 받기도 전에
    엔드포인트가 됩니다. 또 Pod를 삭제하면 Ingress 컨트롤러가 이를 알기 전에 kubelet이 컨테이너를 멈춥니다. 둘 사이에는
    정해진 순서가 없습니다. 첫 번째 틈은 준비성 프로브로, 두 번째 틈은 `preStop` 대기로 막습니다.
