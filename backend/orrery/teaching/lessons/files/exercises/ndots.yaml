format: exercise/1
id: ndots
title:
  en: Eight DNS queries for one request
  ko: 요청 하나에 DNS 질의 여덟 번
topic: networking
level: 2
minutes: 10
allow: [pictures]
vary: {app: [crawler, fetcher, importer], service: [catalog, queue, cache]}
task:
  en: >-
    CoreDNS is busy, and most of its answers are NXDOMAIN. The queries come from the Deployment `${{ saved.app }}`,
    which fetches `http://info.cern.ch` once a second and sends eight queries each time.


    Bring that down to two, one for IPv4 and one for IPv6. The site's address may change, so it must still be looked up
    through the cluster's DNS. The Pod must still be able to reach the Service `${{ saved.service }}` by that short
    name.
  ko: >-
    CoreDNS에 질의가 몰리는데 응답은 대부분 NXDOMAIN입니다. 질의는 `${{ saved.app }}` Deployment에서 옵니다. 이 애플리케이션은 1초마다
    `http://info.cern.ch` 페이지를 가져오면서 매번 질의를 여덟 번 보냅니다.


    이를 IPv4와 IPv6에 한 번씩, 두 번으로 줄이세요. 사이트의 주소는 바뀔 수 있으므로 계속 클러스터 DNS로 조회해야 합니다. 또한 이 Pod는
    `${{ saved.service }}` Service에 지금처럼 짧은 이름으로 접근할 수 있어야 합니다.
start:
  cluster: small
  do:
    - run: kubectl create deployment ${{ saved.service }} --image=nginx:1.27 && kubectl expose deployment ${{ saved.service }} --port=80
problem:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "${{ saved.app }}"}
      spec:
        selector: {matchLabels: {app: "${{ saved.app }}"}}
        template:
          metadata: {labels: {app: "${{ saved.app }}"}}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - name: client
                image: busybox:1.37
                env: [{name: URL, value: "http://info.cern.ch"}]
                command: [sh, -c, "while true; do wget -T 2 -qO /dev/null $URL && echo ok; sleep 1; done"]
  - wait: traffic[saved.app].working && apps[saved.service].ready == 1
goals:
  - id: few
    text:
      en: A request to the site needs at most two queries
      ko: 사이트 요청 하나에 질의가 두 번 이하다
    check: >-
      traffic[saved.app].working && traffic[saved.app].host in ['info.cern.ch', 'info.cern.ch.'] &&
      traffic[saved.app].dnsQueries in [1, 2]
    holds: 15s
    points: 2
    expected:
      en: requests succeed for 15 s, each with one or two queries to CoreDNS
      ko: 15초 동안 요청이 성공하고 요청마다 CoreDNS 질의는 한두 번
    found:
      en: >-
        ${{ traffic[saved.app].host }}: ${{ traffic[saved.app].outcome }}, after ${{ traffic[saved.app].dnsQueries }}
        queries
      ko: >-
        ${{ traffic[saved.app].host }}: ${{ traffic[saved.app].outcome }}, 질의 ${{
        traffic[saved.app].dnsQueries }}회
  - id: lasts
    text:
      en: A new Pod behaves the same way and can reach `${{ saved.service }}`
      ko: 새 Pod도 마찬가지이고 `${{ saved.service }}` Service에 접근할 수 있다
    needs: [few]
    after:
      - run: kubectl delete pods -l app=${{ saved.app }}
      - {wait: "apps[saved.app].ready > 0", within: 30s}
      - run: kubectl exec ${{ apps[saved.app].pods[0] }} -- wget -T 2 -qO /dev/null http://${{ saved.service }}
      - wait: 3s
    check: traffic[saved.app].working && traffic[saved.app].dnsQueries in [1, 2]
    expected:
      en: "`http://${{ saved.service }}` responds, and a request to the site takes at most two DNS queries"
      ko: "`http://${{ saved.service }}` 요청이 성공하고 사이트 요청의 질의는 두 번 이하"
    found:
      en: "DNS queries: ${{ traffic[saved.app].dnsQueries }}; error when calling the Service: ${{ last.output }}"
      ko: "질의 ${{ traffic[saved.app].dnsQueries }}회, Service 요청 오류: ${{ last.output }}"
hints:
  - text:
      en: >-
        Read the Pod's resolver settings: `kubectl exec deployment/${{ saved.app }} -- cat /etc/resolv.conf`. Which
        names will the resolver try?
      ko: "Pod의 리졸버 설정을 읽어 보세요: `kubectl exec deployment/${{ saved.app }} -- cat /etc/resolv.conf`. 어떤 이름들을 시도할까요?"
  - text:
      en: >-
        A name with fewer dots than `ndots` is first tried with each search domain. `info.cern.ch` has two dots. A short
        Service name has no dots and cannot be resolved without the search domains.
      ko: >-
        점의 개수가 `ndots` 값보다 적은 이름은 먼저 검색 도메인을 하나씩 붙여서 조회합니다. `info.cern.ch`에는 점이 두 개 있습니다. Service의
        짧은 이름에는 점이 없고 검색 도메인이 필요합니다.
  - text:
      en: >-
        Add a trailing dot to the hostname in `URL`, or add this to the Pod template: `dnsConfig: {options: [{name:
        ndots, value: "2"}]}`.
      ko: >-
        `URL` 변수의 이름 끝에 점을 붙이거나, Pod 템플릿에 `dnsConfig: {options: [{name: ndots, value: "2"}]}` 설정을
        추가하세요.
worked:
  - say:
      en: >-
        The resolver has three search domains and `ndots:5`. The name `info.cern.ch` has only two dots, so it is first
        tried with each domain.
      ko: >-
        리졸버에 검색 도메인 세 개와 `ndots:5` 설정이 있습니다. `info.cern.ch`에는 점이 두 개뿐이라 도메인을 하나씩
        붙여서 먼저 조회합니다.
    run: kubectl exec deployment/${{ saved.app }} -- cat /etc/resolv.conf
  - say:
      en: >-
        Set `ndots` to 2 in the Pod template. A name with two dots is now tried as written first, while short names
        still use the search domains.
      ko: >-
        Pod 템플릿에서 `ndots` 값을 2로 낮춥니다. 점이 두 개 이상인 이름은 그대로 먼저 조회하고, 짧은 이름에는 여전히
        검색 도메인을 붙입니다.
    run: >-
      kubectl patch deployment ${{ saved.app }} -p
      '{"spec":{"template":{"spec":{"dnsConfig":{"options":[{"name":"ndots","value":"2"}]}}}}}'
  - say:
      en: Wait for the new Pod. Its resolver has `ndots:2`.
      ko: 새 Pod를 기다립니다. 리졸버 설정이 `ndots:2`로 바뀌었습니다.
    run: >-
      kubectl rollout status deployment/${{ saved.app }}; sleep 3; kubectl exec deployment/${{ saved.app }} -- cat
      /etc/resolv.conf
  - say:
      en: The Service is still reachable by its short name.
      ko: Service에도 여전히 짧은 이름으로 접근할 수 있습니다.
    run: kubectl exec deployment/${{ saved.app }} -- wget -qO- http://${{ saved.service }}
solutions:
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p
        '{"spec":{"template":{"spec":{"dnsConfig":{"options":[{"name":"ndots","value":"2"}]}}}}}'
  - - run: kubectl set env deployment/${{ saved.app }} URL=http://info.cern.ch.
cheats:
  - - run: kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"dnsPolicy":"Default"}}}}'
  - - run: kubectl set env deployment/${{ saved.app }} URL=http://${{ saved.service }}
  - - run: kubectl scale deployment ${{ saved.app }} --replicas=0
within: 35s
debrief:
  en: >-
    A Pod's resolver has three search domains and `ndots:5` so that short Service names work. A name with fewer than
    five dots is tried with each search domain before it is tried as written. That makes four names, each queried for
    both A and AAAA records. With a trailing dot or a lower `ndots`, the correct name is tried first.
  ko: >-
    Pod의 리졸버에는 Service의 짧은 이름이 동작하도록 검색 도메인 세 개와 `ndots:5` 설정이 있습니다. 점이 다섯 개 미만인 이름은 도메인을 하나씩 붙여 본
    뒤에야 그대로 조회합니다. 이름 네 개를 A와 AAAA로 한 번씩 묻는 것입니다. 이름 끝에 점을 붙이거나 `ndots` 값을 낮추면 올바른 이름을 가장 먼저 조회합니다.
