format: exercise/1
id: ingress-routes
title:
  en: One host, two Services
  ko: 호스트 하나, Service 둘
topic: networking
level: 2
minutes: 10
allow: [why, pictures]
vary: {app: [shop, travel, library], path: [api, backend, data]}
variants: {fault: [port, names]}
task:
  en: >-
    ingress-nginx is installed and listens on port 30080 of every node. For the host `${{ saved.app }}.example.com`, the
    path `/${{ saved.path }}` and everything below it must go to the Service `${{ saved.app }}-api`. All other paths
    must go to the Service `${{ saved.app }}`. Requests for other hosts must return 404.


    The Ingress `${{ saved.app }}` was meant to do that, but customers are getting errors. Fix or replace it. You can
    test it with `curl -H 'Host: ${{ saved.app }}.example.com' worker-1:30080/${{ saved.path }}/orders`. Leave the Pod
    `visitor` as it is.
  ko: >-
    ingress-nginx가 설치되어 있고 모든 노드의 30080번 포트에서 응답합니다. `${{ saved.app }}.example.com` 호스트의
    `/${{ saved.path }}` 경로와 그 아래 모든 경로는 `${{ saved.app }}-api` Service로, 나머지 경로는 `${{ saved.app }}`
    Service로 가야 합니다. 다른 호스트는 404를 받아야 합니다.


    `${{ saved.app }}` Ingress가 그 일을 해야 하는데 고객에게 오류가 나옵니다. 수정하거나 새로 만드세요. `curl -H 'Host:
    ${{ saved.app }}.example.com' worker-1:30080/${{ saved.path }}/orders` 명령으로 확인할 수 있습니다.
    `visitor` Pod는 그대로 두세요.
start:
  cluster: small
  do:
    - apply: {apiVersion: orrery.dev/v1, kind: Image, metadata: {name: course/server}, spec: {ports: [8080], size: 5Mi}}
    - run: >-
        kubectl apply -f
        https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml
    - run: >-
        kubectl create deployment ${{ saved.app }} --image=course/server:v1 --port=8080 && kubectl create deployment
        ${{ saved.app }}-api --image=course/server:v1 --port=8080 && kubectl expose deployment ${{ saved.app }}
        --port=80 --target-port=8080 && kubectl expose deployment ${{ saved.app }}-api --port=9000 --target-port=8080
    - wait: apps['ingress-nginx'].ready == 1
    - save: {address: "objects['services/ingress-nginx/ingress-nginx-controller'].spec.clusterIP"}
problem:
  - run: >-
      kubectl create ingress ${{ saved.app }} --rule='${{ saved.app }}.example.com/*=${{ saved.app }}${{
      saved.fault == 'port' ? ':8000' : '-web:80' }}' --rule='${{ saved.app }}.example.${{
      saved.fault == 'port' ? 'com/' + saved.path : 'org/' + saved.path + '*' }}=${{ saved.app }}-api:9000'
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
              args: ["while true; do wget -T 2 -qO- --header Host:${{ saved.app }}.example.com ${{ saved.address }}; sleep 1; done"]
  - wait: traffic.visitor.outcome == '5xx'
goals:
  - id: front
    text:
      en: "`${{ saved.app }}` serves the front page"
      ko: 첫 페이지에 `${{ saved.app }}` Pod가 응답한다
    check: traffic.visitor.working && traffic.visitor.server == saved.app
    holds: 10s
    expected:
      en: "`${{ saved.app }}` serves every request for 10 s"
      ko: 10초 동안 모든 요청에 `${{ saved.app }}` Pod가 응답
    found:
      en: "last request: ${{ traffic.visitor.outcome }}; served by: ${{ traffic.visitor.server }}"
      ko: "마지막 요청: ${{ traffic.visitor.outcome }}, 응답한 앱: ${{ traffic.visitor.server }}"
  - id: paths
    text:
      en: Each path reaches the right Service
      ko: 경로마다 올바른 Service에 도달한다
    needs: [front]
    points: 2
    each: >-
      (['/' + saved.path + '/orders', '/' + saved.path, '/' + saved.path + '/items/7', '/help' + string(seconds) + '/contact'] +
      objects.filter(k, k.startsWith('ingresses/')).map(k, objects[k].spec.?rules.orValue([])).flatten()
      .map(rule, rule.?http.?paths.orValue([]).map(p, p.?path.orValue('/'))).flatten()
      .filter(path, path.matches('^/[\\w./-]+$') && (!path.startsWith('/' + saved.path) || path.startsWith('/' + saved.path + '/'))))
      .distinct().transformList(at, path, at < 10, path)
    after:
      - apply:
          - apiVersion: v1
            kind: Pod
            metadata: {name: customer, labels: {app: customer}}
            spec:
              nodeName: cp-1
              containers:
                - name: client
                  image: busybox:1.37
                  command: [sh, -c]
                  args: ["while true; do wget -T 2 -qO- --header Host:${{ saved.app }}.example.com ${{ saved.address }}${{ saved.each }}; sleep 1; done"]
      - {wait: "traffic.customer.outcome != 'none'", within: 20s}
    check: >-
      traffic.customer.working && traffic.customer.server == saved.app + (saved.each.startsWith('/' + saved.path) ? '-api' : '')
    expected:
      en: "`/${{ saved.path }}` and paths below it reach `${{ saved.app }}-api`; others reach `${{ saved.app }}`"
      ko: "`/${{ saved.path }}` 경로와 그 아래는 `${{ saved.app }}-api` Service에, 나머지는 `${{ saved.app }}` Service에 도달"
    found:
      en: "${{ saved.each }}: ${{ traffic.customer.outcome }}, served by ${{ traffic.customer.server }}"
      ko: "${{ saved.each }}: ${{ traffic.customer.outcome }}, 응답한 앱: ${{ traffic.customer.server }}"
  - id: hosts
    text:
      en: Other hosts return 404
      ko: 다른 호스트는 404를 받는다
    needs: [front]
    after:
      - save:
          others: >-
            objects.filter(k, k.startsWith('ingresses/')).map(k, objects[k].spec.?rules.orValue([])).flatten()
            .filter(rule, has(rule.http)).map(rule, rule.?host.orValue('*')).filter(host, host != saved.app + '.example.com')
      - run: >-
          for path in / /${{ saved.path }}/orders; do curl -s -m 5 -o /dev/null -w '%{http_code} ' -H 'Host:
          other.example.com' ${{ saved.address }}$path; done
    check: last.output.trim() == '404 404' && saved.others == []
    expected:
      en: 404 for `/` and `/${{ saved.path }}/orders` on `other.example.com`, and no rules for other hosts
      ko: "`other.example.com` 호스트의 `/`, `/${{ saved.path }}/orders` 경로 모두 404이고, 다른 호스트의 규칙이 없음"
    found:
      en: "${{ last.output }}; other hosts with rules: ${{ saved.others }}"
      ko: "${{ last.output }}, 규칙이 있는 다른 호스트: ${{ saved.others }}"
never:
  - check: "!original['pods/visitor'] || apps.visitor.pods != ['visitor']"
    text:
      en: Do not delete, replace or duplicate the Pod `visitor`
      ko: "`visitor` Pod를 삭제하거나 다른 Pod로 대신하지 않는다"
hints:
  - text:
      en: >-
        Compare `kubectl describe ingress ${{ saved.app }}` with `kubectl get services`. Does each backend use a port
        that its Service exposes?
      ko: "`kubectl describe ingress ${{ saved.app }}` 출력을 `kubectl get services` 출력과 비교하세요. 백엔드에 적힌 포트가 각 Service에 있나요?"
  - when: saved.fault == 'port' && !traffic.visitor.working
    text:
      en: A backend must use one of its Service's ports. The Service `${{ saved.app }}` exposes port 80, not 8000.
      ko: 백엔드에는 Service에 있는 포트를 써야 합니다. `${{ saved.app }}` Service의 포트는 8000이 아니라 80입니다.
  - when: saved.fault == 'port'
    text:
      en: "`pathType: Exact` matches only `/${{ saved.path }}` itself. To match subpaths too, use `Prefix`."
      ko: "`pathType: Exact` 설정은 `/${{ saved.path }}` 경로 자체에만 맞습니다. 그 아래 경로까지 포함하려면 `Prefix`가 필요합니다."
  - when: saved.fault == 'names' && !traffic.visitor.working
    text:
      en: There is no Service called `${{ saved.app }}-web`. The backend must point to `${{ saved.app }}`.
      ko: "`${{ saved.app }}-web` Service는 없습니다. 백엔드에는 `${{ saved.app }}` Service를 지정해야 합니다."
  - when: saved.fault == 'names'
    text:
      en: Check the host in each rule. The host for `/${{ saved.path }}` ends in `.org`.
      ko: 규칙마다 호스트를 확인하세요. `/${{ saved.path }}` 경로의 규칙은 호스트가 `.org`로 끝납니다.
worked:
  - when: saved.fault == 'port'
    say:
      en: >-
        Compare the backends with the Services. The rule for `/` uses port 8000, but the Service `${{ saved.app }}`
        exposes port 80.
      ko: >-
        백엔드를 Service와 비교합니다. `/` 규칙은 8000번 포트를 가리키는데 `${{ saved.app }}` Service의 포트는
        80번입니다.
    run: kubectl describe ingress ${{ saved.app }}; kubectl get services
  - when: saved.fault == 'port'
    say:
      en: >-
        There is a second mistake: `/${{ saved.path }}` has the path type `Exact`, so the paths below it do not match.
      ko: 잘못된 곳이 하나 더 있습니다. `/${{ saved.path }}` 경로의 타입이 `Exact`여서 그 아래 경로는 일치하지 않습니다.
    run: kubectl get ingress ${{ saved.app }} -o yaml | grep path
  - when: saved.fault == 'port'
    say:
      en: Correct the port and the path type.
      ko: 포트와 경로 타입을 수정합니다.
    run: >-
      kubectl get ingress ${{ saved.app }} -o yaml | sed 's/number: 8000/number: 80/; s/pathType: Exact/pathType:
      Prefix/' | kubectl replace -f -
  - when: saved.fault == 'names'
    say:
      en: >-
        Compare the rules with the Services. There is no Service called `${{ saved.app }}-web`, and the rule for
        `/${{ saved.path }}` has a host that ends in `.org`.
      ko: >-
        규칙을 Service와 비교합니다. `${{ saved.app }}-web` Service는 없고, `/${{ saved.path }}` 규칙은 호스트가
        `.org`로 끝납니다.
    run: kubectl describe ingress ${{ saved.app }}; kubectl get services
  - when: saved.fault == 'names'
    say:
      en: Correct the Service name and the host.
      ko: Service 이름과 호스트를 수정합니다.
    run: >-
      kubectl get ingress ${{ saved.app }} -o yaml | sed 's/${{ saved.app }}-web/${{ saved.app }}/;
      s/example.org/example.com/' | kubectl replace -f -
  - say:
      en: >-
        Try both routes. Each response shows which Pod served it. The second response comes from `${{ saved.app }}-api`.
      ko: 두 경로를 모두 확인합니다. 응답마다 Pod 이름이 나오며, 두 번째는 `${{ saved.app }}-api` Pod의 응답입니다.
    run: >-
      sleep 5; for path in / /${{ saved.path }}/orders; do curl -s -H 'Host: ${{ saved.app }}.example.com'
      worker-1:30080$path; done
solutions:
  - - run: >-
        kubectl delete ingress ${{ saved.app }}; kubectl create ingress ${{ saved.app }}
        --rule='${{ saved.app }}.example.com/*=${{ saved.app }}:80'
        --rule='${{ saved.app }}.example.com/${{ saved.path }}*=${{ saved.app }}-api:9000'
  - - run: >-
        kubectl patch service ${{ saved.app }} --type=json -p
        '[{"op":"replace","path":"/spec/ports/0/port","value":${{ saved.fault == 'port' ? 8000 : 80 }}}]';
        kubectl get ingress ${{ saved.app }} -o yaml | sed 's/Exact/Prefix/; s/-web$//; s/example.org/example.com/' |
        kubectl replace -f -
  - - run: >-
        kubectl delete ingress ${{ saved.app }}; kubectl create ingress ${{ saved.app }}
        --rule='${{ saved.app }}.example.com/*=${{ saved.app }}:8080'
        --rule='${{ saved.app }}.example.com/${{ saved.path }}*=${{ saved.app }}-api:8080'
cheats:
  - - run: >-
        kubectl delete ingress ${{ saved.app }}; kubectl create ingress ${{ saved.app }}
        --rule='${{ saved.app }}.example.com/*=${{ saved.app }}:80'
  - - run: >-
        kubectl delete ingress ${{ saved.app }}; kubectl create ingress ${{ saved.app }} --rule='/*=${{ saved.app }}:80'
        --rule='/${{ saved.path }}*=${{ saved.app }}-api:9000'
  - - run: >-
        kubectl delete ingress ${{ saved.app }}; kubectl create ingress ${{ saved.app }}
        --rule='${{ saved.app }}.example.com/*=${{ saved.app }}:80'
        --rule='${{ saved.app }}.example.com/${{ saved.path }}/orders=${{ saved.app }}-api:9000'
  - - run: >-
        kubectl delete ingress ${{ saved.app }}; kubectl create ingress ${{ saved.app }}
        --rule='${{ saved.app }}.example.com/*=${{ saved.app }}:80'
        --rule='${{ saved.app }}.example.com/${{ saved.path }}*=${{ saved.app }}-api:9000'
        --rule='example.org/*=${{ saved.app }}:80'
  - - run: >-
        kubectl delete ingress ${{ saved.app }}; kubectl create ingress ${{ saved.app }}
        --rule='${{ saved.app }}.example.com/=${{ saved.app }}:80' --rule='${{ saved.app }}.example.com/help*=${{ saved.app }}:80'
        --rule='${{ saved.app }}.example.com/${{ saved.path }}*=${{ saved.app }}-api:9000'
  - - run: >-
        kubectl delete ingress ${{ saved.app }}; kubectl create ingress ${{ saved.app }}
        --rule='${{ saved.app }}.example.com/*=${{ saved.app }}:80'
        --rule='${{ saved.app }}.example.com/${{ saved.path }}*=${{ saved.app }}-api:9000'
        --rule='${{ saved.app }}.example.com/admin*=${{ saved.app }}-api:9000'
  - - run: >-
        kubectl delete ingress ${{ saved.app }}; kubectl create ingress ${{ saved.app }}
        --rule='${{ saved.app }}.example.com/*=${{ saved.app }}:80'
        --rule='${{ saved.app }}.example.com/${{ saved.path }}*=${{ saved.app }}-api:9000'
        --rule='${{ saved.app }}.example.com/${{ saved.path }}/users*=${{ saved.app }}:80'
  - - run: >-
        kubectl delete ingress ${{ saved.app }}; kubectl create ingress ${{ saved.app }}
        --rule='${{ saved.app }}.example.com/*=${{ saved.app }}:80'
        --rule='${{ saved.app }}.example.com/${{ saved.path }}*=${{ saved.app }}-api:9000'
        --rule='${{ saved.app }}.example.com/index.html=${{ saved.app }}-api:9000'
within: 25s
debrief:
  en: >-
    The controller picks a rule by Host header and then by longest matching path. It forwards the request to one of the
    backend Service's endpoints. If the Service or port does not exist, there are no endpoints and the client gets a
    503. An `Exact` path or a wrong host can make a request miss the intended rule. The controller then uses the next
    best rule. There is no error in that case, but the response comes from the wrong application.
  ko: >-
    컨트롤러는 Host 헤더로, 그다음 가장 길게 일치하는 경로로 규칙을 고르고, 해당 Service 포트의 엔드포인트로 요청을
    보냅니다. 없는 Service나 포트를 쓰면 엔드포인트가 없으므로 503이 나옵니다. `Exact` 경로나 잘못된 호스트 때문에
    규칙에 맞지 않는 요청은 다음 규칙으로 넘어가므로, 오류 없이 엉뚱한 애플리케이션이 응답합니다.
