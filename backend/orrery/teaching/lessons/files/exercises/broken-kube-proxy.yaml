format: exercise/1
id: broken-kube-proxy
title: {en: Pods that are ready but unreachable, ko: Ready인데 요청이 닿지 않는 Pod}
topic: networking
level: 2
minutes: 8
vary: {app: [shop, blog, wiki, forum], file: [configuration.conf, config.yaml, kube-proxy.conf]}
variants: {fault: [flag, selector]}
task:
  en: >-
    Ever since the Pods of the Deployment `${{ saved.app }}` were replaced, the Pod `visitor` has had no response from
    the Service `${{ saved.app }}`. The new Pods are ready. Other teams report that new Services do not work either.


    Make Services work again on every node. Leave `visitor` as it is.
  ko: >-
    `${{ saved.app }}` Deployment의 Pod가 교체된 뒤로 `visitor` Pod가 `${{ saved.app }}` Service에서 응답을 받지
    못합니다. 새 Pod는 Ready 상태입니다. 다른 팀에서도 새로 만든 Service가 동작하지 않는다고 합니다.


    모든 노드에서 Service가 다시 동작하게 하세요. `visitor` Pod는 그대로 두세요.
start:
  cluster: small
  do:
    - run: >-
        kubectl create deployment ${{ saved.app }} --image=nginx:1.27 &&
        kubectl expose deployment ${{ saved.app }} --port=80 &&
        kubectl run visitor --image=busybox:1.36 -- sh -c 'while true; do wget -qO /dev/null -T 2 ${{ saved.app }}; sleep 1; done'
    - wait: traffic.visitor.working
problem:
  - run: >-
      kubectl -n kube-system patch daemonset kube-proxy --type=json
      -p '[{"op":"${{ saved.fault == 'flag' ? 'replace' : 'add' }}","path":"/spec/template/spec/${{
      saved.fault == 'flag' ? 'containers/0/command/1","value":"--config=/var/lib/kube-proxy/' + saved.file + '"' :
      'nodeSelector","value":{"kubernetes.io/os":"Linux"}' }}}]' &&
      kubectl -n kube-system delete pod -l k8s-app=kube-proxy
  - run: kubectl rollout restart deployment ${{ saved.app }} && kubectl rollout status deployment ${{ saved.app }}
  - wait: traffic.visitor.blocked
goals:
  - id: answers
    text: {en: "`visitor` gets responses from the Service", ko: "`visitor` Pod가 Service에서 응답을 받는다"}
    check: traffic.visitor.working && traffic.visitor.server == saved.app
    holds: 15s
    expected: {en: every request succeeds for 15 s, ko: 15초 동안 모든 요청이 성공}
    found: {en: "last request: ${{ traffic.visitor.outcome }}", ko: "마지막 요청: ${{ traffic.visitor.outcome }}"}
  - id: new-service
    text: {en: A new Service works on every node, ko: 새 Service가 모든 노드에서 동작한다}
    needs: [answers]
    each: "['cp-1', 'worker-1', 'worker-2']"
    after:
      - run: kubectl expose deployment ${{ saved.app }} --name=trial-service --port=80
      - wait: 4s
      - {run: "curl -sS -m 2 ${{ objects['services/trial-service'].spec.clusterIP }}", host: "${{ saved.each }}", mayFail: true}
    check: last.ok
    expected: {en: its cluster IP responds on each node, ko: 각 노드에서 클러스터 IP가 응답}
    found: {en: "on ${{ saved.each }}: ${{ last.ok ? 'it responds' : 'no response' }}", ko: "${{ saved.each }}: ${{ last.ok ? '응답함' : '응답 없음' }}"}
never:
  - check: "!original['pods/visitor']"
    text: {en: "Do not delete the Pod `visitor`", ko: "`visitor` Pod를 삭제하지 마세요"}
hints:
  - text:
      en: >-
        Try sending a request to a Pod's address, then to the Service's address. Which component turns a Service into
        forwarding rules on each node?
      ko: >-
        Pod 주소로 보낸 요청과 Service 주소로 보낸 요청을 비교해 보세요. 노드마다 Service를 규칙으로 바꾸는 컴포넌트는
        무엇인가요?
  - when: saved.fault == 'flag' && apps['kube-proxy'].ready < 3
    text:
      en: "Look at `kubectl -n kube-system get pods`, then at `kubectl -n kube-system logs daemonset/kube-proxy`."
      ko: "`kubectl -n kube-system get pods` 결과를 본 다음 `kubectl -n kube-system logs daemonset/kube-proxy` 명령으로 로그를 읽어 보세요."
  - when: saved.fault == 'flag' && apps['kube-proxy'].ready < 3
    text:
      en: >-
        The keys of the ConfigMap `kube-proxy` become the files in `/var/lib/kube-proxy`. The `--config` flag in the
        DaemonSet must point to one of them.
      ko: >-
        `kube-proxy` ConfigMap의 키가 `/var/lib/kube-proxy` 디렉터리의 파일이 됩니다. DaemonSet의 `--config` 플래그는
        그중 하나를 가리켜야 합니다.
  - when: saved.fault == 'selector' && apps['kube-proxy'].ready < 3
    text:
      en: >-
        There are no kube-proxy Pods at all. Run `kubectl -n kube-system get daemonset kube-proxy`. How many Pods should
        be running, and on which nodes?
      ko: >-
        kube-proxy Pod가 하나도 없습니다. `kubectl -n kube-system get daemonset kube-proxy` 출력에서 원하는 Pod 수와
        대상 노드를 확인하세요.
  - when: saved.fault == 'selector' && apps['kube-proxy'].ready < 3
    text:
      en: >-
        The DaemonSet's `nodeSelector` requires a label that no node has. The selector should be
        `kubernetes.io/os: linux`.
      ko: "DaemonSet의 `nodeSelector`에 적힌 레이블을 가진 노드가 없습니다. `kubernetes.io/os: linux`여야 합니다."
worked:
  - say:
      en: >-
        The Service has an endpoint, so its selector is right. The problem is in the nodes' forwarding rules, which
        kube-proxy writes.
      ko: Service에 엔드포인트가 있으므로 셀렉터는 정상입니다. 문제는 kube-proxy가 각 노드에 작성하는 규칙에 있습니다.
    run: kubectl describe service ${{ saved.app }}
  - when: saved.fault == 'flag'
    say:
      en: None of the kube-proxy Pods is ready. The log says that the file `${{ saved.file }}` does not exist.
      ko: Ready 상태인 kube-proxy Pod가 없습니다. 로그에 `${{ saved.file }}` 파일이 없다고 나옵니다.
    run: kubectl -n kube-system get pods -l k8s-app=kube-proxy; kubectl -n kube-system logs daemonset/kube-proxy
  - when: saved.fault == 'flag'
    say:
      en: Each key in the ConfigMap becomes a file in that directory. The configuration file is called `config.conf`.
      ko: 그 디렉터리의 파일은 ConfigMap의 키로 만들어집니다. 설정 파일의 이름은 `config.conf`입니다.
    run: kubectl -n kube-system get configmap kube-proxy -o json | jq '.data | keys'
  - when: saved.fault == 'flag'
    say:
      en: Correct the `--config` flag in the DaemonSet.
      ko: DaemonSet의 `--config` 플래그를 수정합니다.
    run: >-
      kubectl -n kube-system get daemonset kube-proxy -o yaml | sed 's,/${{ saved.file }},/config.conf,' | kubectl
      replace -f -
  - when: saved.fault == 'selector'
    say:
      en: >-
        The DaemonSet's desired Pod count is 0. Its node selector requires `Linux`, but the nodes are labelled `linux`.
      ko: DaemonSet이 원하는 Pod 수가 0입니다. 노드 셀렉터는 `Linux`를 찾는데 노드의 레이블은 `linux`입니다.
    run: kubectl -n kube-system get daemonset kube-proxy; kubectl get nodes -L kubernetes.io/os
  - when: saved.fault == 'selector'
    say:
      en: Correct the selector.
      ko: 셀렉터를 수정합니다.
    run: >-
      kubectl -n kube-system patch daemonset kube-proxy -p
      '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/os":"linux"}}}}}'
  - say:
      en: kube-proxy starts on every node and writes new rules. The Service responds again.
      ko: 모든 노드에서 kube-proxy가 시작되어 규칙을 새로 작성합니다. Service가 다시 응답합니다.
    run: >-
      kubectl -n kube-system rollout status daemonset/kube-proxy; sleep 5; kubectl exec visitor -- wget -qO- -T 2
      ${{ saved.app }}
solutions:
  - [run: kubectl -n kube-system rollout undo daemonset kube-proxy]
  - - run: >-
        ${{ saved.fault == 'flag' ?
        'kubectl -n kube-system get configmap kube-proxy -o yaml | sed "s/^  config.conf:/  ' + saved.file + ':/"' +
        ' | kubectl replace -f -' :
        'kubectl -n kube-system get daemonset kube-proxy -o yaml | sed s/Linux/linux/ | kubectl replace -f -' }} &&
        kubectl -n kube-system rollout restart daemonset kube-proxy
cheats:
  - [run: kubectl -n kube-system rollout restart daemonset kube-proxy]
  - [run: "kubectl delete service ${{ saved.app }} && kubectl expose deployment ${{ saved.app }} --port=80 --cluster-ip=None"]
  - [run: kubectl -n kube-system delete daemonset kube-proxy]
within: 70s
debrief:
  en: >-
    ${{ saved.fault == 'flag' ? 'The kube-proxy DaemonSet pointed to a configuration file that was not in its ConfigMap,
    so kube-proxy exited every time it started.' : 'The node selector of the kube-proxy DaemonSet matched no nodes, so
    its Pods were removed.' }} Nobody noticed at first, because the kernel keeps applying the existing rules. When the
    Pods got new addresses, those rules still pointed to the old ones.
  ko: >-
    ${{ saved.fault == 'flag' ? 'kube-proxy DaemonSet이 ConfigMap에 없는 설정 파일을 가리켜서 kube-proxy가 시작할 때마다
    종료됐습니다.' : 'kube-proxy DaemonSet의 노드 셀렉터와 맞는 노드가 없어서 Pod가 모두 제거됐습니다.' }} 커널은
    마지막으로 작성된 규칙을 계속 적용하므로 처음에는 문제가 드러나지 않았습니다. Pod의 주소가 바뀐 뒤에도 규칙은 예전
    주소를 가리키고 있었습니다.
