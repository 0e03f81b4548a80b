format: exercise/1
id: upgrade
title: {en: Upgrade a live cluster, ko: 중단 없이 클러스터 업그레이드하기}
topic: architecture
level: 3
minutes: 20
show: overview
allow: [pictures]
vary: {app: [shop, blog, wiki, forum]}
task:
  en: >-
    This cluster was built with kubeadm and runs Kubernetes v1.36.6. Use kubeadm to upgrade the control plane node
    `cp-1` and the workers `worker-1` and `worker-2` to v1.37.2. You can reach each machine with `ssh`. The `kubeadm`,
    `kubelet` and `kubectl` packages were installed with apt from the repository in
    `/etc/apt/sources.list.d/kubernetes.list`.


    The Deployment `${{ saved.app }}` must stay available. The DaemonSet `visitor` sends a request to it every second,
    and at most two requests may fail. A new `${{ saved.app }}` Pod takes ten seconds to become ready. You may add
    objects to protect the application.


    Move the application's Pods off a worker before you upgrade its kubelet. When you finish, all nodes must be
    schedulable again.
  ko: >-
    이 클러스터는 kubeadm으로 구축했고 쿠버네티스 v1.36.6을 실행 중입니다. 컨트롤 플레인 `cp-1`과 워커 `worker-1`,
    `worker-2`를 kubeadm으로 v1.37.2까지 업그레이드하세요. 각 머신에는 `ssh`로 접속합니다. `kubeadm`, `kubelet`,
    `kubectl` 패키지는 `/etc/apt/sources.list.d/kubernetes.list`에 적힌 저장소에서 apt로 설치했습니다.


    그동안 `${{ saved.app }}` Deployment는 계속 응답해야 합니다. `visitor` DaemonSet이 1초마다 요청을 보내며, 실패는 두
    번까지만 허용됩니다. 새 `${{ saved.app }}` Pod는 Ready가 되기까지 10초가 걸립니다. 애플리케이션을 보호하는
    오브젝트는 추가해도 됩니다.


    워커의 kubelet을 업그레이드하기 전에 그 워커에서 애플리케이션 Pod를 옮기세요. 끝난 뒤에는 모든 노드가 다시 Pod를
    받을 수 있어야 합니다.
start:
  cluster: {controlPlanes: 1, workers: 2, kubernetesVersion: v1.36.6}
  do:
    - apply:
        - apiVersion: v1
          kind: Service
          metadata: {name: "${{ saved.app }}"}
          spec: {clusterIP: 10.96.80.80, selector: {app: "${{ saved.app }}"}, ports: [{port: 80}]}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: "${{ saved.app }}"}
          spec:
            replicas: 2
            selector: {matchLabels: {app: "${{ saved.app }}"}}
            template:
              metadata: {labels: {app: "${{ saved.app }}"}}
              spec:
                topologySpreadConstraints:
                  - maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                    labelSelector: {matchLabels: {app: "${{ saved.app }}"}}
                    matchLabelKeys: [pod-template-hash]
                containers:
                  - name: web
                    image: nginx:1.27
                    readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 10, periodSeconds: 5}
                    lifecycle: {preStop: {sleep: {seconds: 2}}}
    - wait: apps[saved.app].ready == 2
    - apply:
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: visitor}
        spec:
          selector: {matchLabels: {app: visitor}}
          template:
            metadata: {labels: {app: visitor}}
            spec:
              nodeSelector: {kubernetes.io/hostname: cp-1}
              tolerations: [{operator: Exists}]
              containers:
                - name: visitor
                  image: busybox:1.37
                  command: [sh, -c, "while true; do wget -q -T 2 -O /dev/null http://10.96.80.80; sleep 1; done"]
    - wait: traffic.visitor.working
    - save: {pods: "apps[saved.app].pods", visitor: "apps.visitor.pods[0]", names: "['cp-1', 'worker-1', 'worker-2']"}
goals:
  - id: control-plane
    text: {en: kubeadm has upgraded the control plane to v1.37.2, ko: kubeadm으로 컨트롤 플레인을 v1.37.2로 업그레이드했다}
    check: >-
      kubeadm['cp-1'].upgradedTo == 'v1.37.2' && ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].all(name,
      objects['pods/kube-system/' + name + '-cp-1'].status.containerStatuses.all(c, c.ready && c.image.endsWith(':v1.37.2')))
    points: 2
    expected:
      en: the API server, controller manager and scheduler are ready and were upgraded to v1.37.2 by kubeadm
      ko: kubeadm으로 업그레이드한 API 서버, 컨트롤러 매니저, 스케줄러가 v1.37.2로 Ready 상태
    found:
      en: "${{ objects['pods/kube-system/kube-apiserver-cp-1'].spec.containers[0].image }}; last upgrade by kubeadm: ${{ kubeadm['cp-1'].upgradedTo == '' ? 'none' : kubeadm['cp-1'].upgradedTo }}"
      ko: "${{ objects['pods/kube-system/kube-apiserver-cp-1'].spec.containers[0].image }}, kubeadm의 마지막 업그레이드: ${{ kubeadm['cp-1'].upgradedTo == '' ? '없음' : kubeadm['cp-1'].upgradedTo }}"
  - id: nodes
    text: {en: All three nodes are upgraded to v1.37.2, ko: 세 노드 모두 v1.37.2로 업그레이드했다}
    needs: [control-plane]
    check: >-
      saved.names.all(name, kubeadm[name].upgradedTo == 'v1.37.2' && kubeadm[name].version == 'v1.37.2'
      && objects['nodes/' + name].status.nodeInfo.kubeletVersion == 'v1.37.2')
    points: 2
    expected:
      en: kubeadm v1.37.2 has upgraded each node, and each kubelet reports v1.37.2
      ko: 각 노드를 kubeadm v1.37.2로 업그레이드했고, 각 kubelet이 v1.37.2를 보고
    found:
      en: "kubelets: ${{ saved.names.map(name, name + ' ' + objects['nodes/' + name].status.nodeInfo.kubeletVersion).join(', ') }}; kubeadm v1.37.2 has upgraded ${{ saved.names.filter(name, kubeadm[name].upgradedTo == 'v1.37.2' && kubeadm[name].version == 'v1.37.2').size() }} of 3 nodes"
      ko: "kubelet: ${{ saved.names.map(name, name + ' ' + objects['nodes/' + name].status.nodeInfo.kubeletVersion).join(', ') }}, kubeadm v1.37.2로 업그레이드한 노드: 3개 중 ${{ saved.names.filter(name, kubeadm[name].upgradedTo == 'v1.37.2' && kubeadm[name].version == 'v1.37.2').size() }}개"
  - id: serves
    text: {en: "All nodes are back in service, and the application responds", ko: 모든 노드가 복귀했고 애플리케이션이 응답한다}
    needs: [nodes]
    check: >-
      saved.names.all(name, nodes[name].ready && !has(objects['nodes/' + name].spec.unschedulable))
      && apps[saved.app].ready >= 2 && traffic.visitor.working
    holds: 10s
    expected:
      en: three ready, schedulable nodes, two ready Pods, and successful requests for 10 s
      ko: Pod를 받을 수 있는 Ready 노드 3개, Ready Pod 2개, 10초 동안 정상 응답
    found:
      en: "${{ saved.names.filter(name, nodes[name].ready && !has(objects['nodes/' + name].spec.unschedulable)).size() }} nodes in service, ${{ apps[saved.app].ready }} ready Pods, last request: ${{ traffic.visitor.outcome }}"
      ko: "복귀한 노드 ${{ saved.names.filter(name, nodes[name].ready && !has(objects['nodes/' + name].spec.unschedulable)).size() }}개, Ready Pod ${{ apps[saved.app].ready }}개, 마지막 요청: ${{ traffic.visitor.outcome }}"
never:
  - check: traffic.visitor.failed > 2
    text: {en: At most two of the visitor's requests may fail., ko: visitor의 요청은 두 번까지만 실패할 수 있습니다.}
  - check: "!(saved.visitor in apps.visitor.pods)"
    text: {en: Do not remove or change the visitor., ko: visitor를 삭제하거나 변경하지 마세요.}
  - check: >-
      apps[saved.app].pods.map(name, objects['pods/' + name]).exists(pod, has(pod.status.startTime)
      && pod.spec.nodeName != 'cp-1' && pod.status.startTime < kubeadm[pod.spec.nodeName].kubeletUpgradedAt)
    text:
      en: Do not upgrade a worker's kubelet until the application's Pods have left that worker.
      ko: 애플리케이션 Pod를 옮기기 전에 워커의 kubelet을 업그레이드하지 마세요.
  - check: >-
      objects['pods/kube-system/kube-apiserver-cp-1'].spec.containers[0].image.contains(':v1.36.')
      && saved.names.exists(name, objects['nodes/' + name].status.nodeInfo.kubeletVersion.startsWith('v1.37.'))
    text: {en: No kubelet may be newer than the API server., ko: kubelet 버전이 API 서버보다 높아서는 안 됩니다.}
hints:
  - when: kubeadm['cp-1'].version != 'v1.37.2'
    text:
      en: >-
        Start by upgrading kubeadm itself on `cp-1`. Which versions does `apt-cache madison kubeadm` offer, and why only
        those?
      ko: "`cp-1`에서 kubeadm 자체부터 업그레이드합니다. `apt-cache madison kubeadm`에는 어떤 버전이 나오나요? 왜 그 버전만 나올까요?"
  - when: kubeadm['cp-1'].version != 'v1.37.2'
    text:
      en: >-
        Each minor version has its own repository. Change the version in `kubernetes.list` to v1.37, then run `apt-get
        update`, `apt-mark unhold kubeadm` and `apt-get install -y kubeadm='1.37.2-*'`.
      ko: 저장소는 마이너 버전마다 따로 있습니다. `kubernetes.list`를 v1.37로 수정한 뒤 `apt-get update`, `apt-mark unhold kubeadm`, `apt-get install -y kubeadm='1.37.2-*'`를 차례로 실행하세요.
  - when: kubeadm['cp-1'].upgradedTo != 'v1.37.2'
    text:
      en: "`kubeadm upgrade plan` on `cp-1` shows what will change and prints the command to apply the upgrade."
      ko: "`cp-1`에서 `kubeadm upgrade plan`을 실행하면 바뀔 내용과 다음에 실행할 명령이 나옵니다."
  - when: apps[saved.app].pods.exists(pod, pod in saved.pods)
    text:
      en: >-
        After the first drain, both Pods run on the other worker, and the second drain would evict them together. A
        PodDisruptionBudget makes the drain wait.
      ko: >-
        첫 번째 드레인 뒤에는 두 Pod가 모두 다른 워커에 있어서, 두 번째 드레인이 둘을 한꺼번에 축출합니다.
        PodDisruptionBudget이 있으면 드레인이 기다립니다.
  - text:
      en: "For each worker: install the new kubeadm, run `kubeadm upgrade node`, drain the node, install the new kubelet, run `systemctl restart kubelet`, and uncordon the node. `cp-1` needs the new kubelet too."
      ko: >-
        워커마다 새 kubeadm 설치, `kubeadm upgrade node`, 드레인, 새 kubelet 설치, `systemctl restart kubelet`, uncordon
        순서로 진행하세요. `cp-1`에도 새 kubelet이 필요합니다.
worked:
  - say:
      en: First protect the application. With this PodDisruptionBudget, a drain waits until another Pod is ready.
      ko: >-
        먼저 애플리케이션을 보호합니다. 이 PodDisruptionBudget이 있으면 드레인은 다른 Pod가 Ready 상태가 될 때까지
        기다립니다.
    run: kubectl create pdb ${{ saved.app }} --selector=app=${{ saved.app }} --min-available=1
  - say:
      en: >-
        Each minor version has its own repository. On all three machines, switch to the v1.37 repository and install
        only the new kubeadm.
      ko: 패키지 저장소는 마이너 버전마다 따로 있습니다. 세 머신 모두 v1.37 저장소로 바꾸고 kubeadm만 먼저 설치합니다.
    run: >-
      for node in cp-1 worker-1 worker-2; do ssh $node "sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list &&
      apt-get update && apt-mark unhold kubeadm && apt-get install -y kubeadm='1.37.2-*' && apt-mark hold kubeadm"; done
  - say:
      en: >-
        The control plane comes first, because no kubelet may be newer than the API server. kubeadm replaces the control
        plane components one at a time.
      ko: >-
        kubelet이 API 서버보다 버전이 높으면 안 되므로 컨트롤 플레인부터 업그레이드합니다. kubeadm이 컴포넌트를 하나씩
        교체합니다.
    run: kubeadm upgrade plan && kubeadm upgrade apply -y v1.37.2
  - say:
      en: >-
        Next, upgrade the kubelet on `cp-1`: drain the node, install the packages, restart the kubelet, and uncordon the
        node.
      ko: 다음은 `cp-1`의 kubelet입니다. 노드를 드레인하고, 패키지를 설치하고, kubelet을 재시작한 뒤 uncordon 합니다.
    run: >-
      kubectl drain cp-1 --ignore-daemonsets && apt-mark unhold kubelet kubectl && apt-get install -y kubelet='1.37.2-*'
      kubectl='1.37.2-*' && apt-mark hold kubelet kubectl && systemctl daemon-reload && systemctl restart kubelet &&
      kubectl uncordon cp-1
  - say:
      en: Do the same on `worker-1`, after `kubeadm upgrade node` has updated its kubelet's configuration.
      ko: "`worker-1`에서는 `kubeadm upgrade node` 명령으로 kubelet 설정을 갱신한 다음 같은 작업을 합니다."
    run: >-
      ssh worker-1 kubeadm upgrade node && kubectl drain worker-1 --ignore-daemonsets && ssh worker-1 "apt-mark unhold
      kubelet kubectl && apt-get install -y kubelet='1.37.2-*' kubectl='1.37.2-*' && apt-mark hold kubelet kubectl &&
      systemctl daemon-reload && systemctl restart kubelet" && kubectl uncordon worker-1
  - say:
      en: >-
        Now upgrade `worker-2`. This node is running both Pods, so the budget blocks one eviction until a replacement is
        ready.
      ko: >-
        이제 `worker-2` 차례입니다. Pod 두 개가 모두 여기에 있으므로, 대체 Pod가 Ready 상태가 될 때까지 축출 하나가
        거부됩니다.
    run: >-
      ssh worker-2 kubeadm upgrade node && kubectl drain worker-2 --ignore-daemonsets && ssh worker-2 "apt-mark unhold
      kubelet kubectl && apt-get install -y kubelet='1.37.2-*' kubectl='1.37.2-*' && apt-mark hold kubelet kubectl &&
      systemctl daemon-reload && systemctl restart kubelet" && kubectl uncordon worker-2
  - say:
      en: All three nodes are Ready and running v1.37.2.
      ko: 세 노드 모두 v1.37.2이고 Ready 상태입니다.
    run: kubectl rollout status deployment/${{ saved.app }}; kubectl get nodes
within: 30s
solutions:
  - - &kubeadm
      run: |-
        for node in cp-1 worker-1 worker-2; do
          ssh $node "sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && apt-mark unhold kubeadm kubelet kubectl && apt-get update && apt-get install -y kubeadm='1.37.2-*'"
        done
    - &apply {run: ssh cp-1 kubeadm upgrade apply -y v1.37.2, within: 10m}
    - &budget {run: "kubectl create pdb ${{ saved.app }} --selector=app=${{ saved.app }} --min-available=1"}
    - &nodes
      within: 10m
      run: |-
        for node in cp-1 worker-1 worker-2; do
          [ $node = cp-1 ] || ssh $node kubeadm upgrade node
          kubectl drain $node --ignore-daemonsets
          ssh $node "apt-get install -y kubelet='1.37.2-*' kubectl='1.37.2-*' && systemctl daemon-reload && systemctl restart kubelet"
          kubectl uncordon $node
        done
  - - *kubeadm
    - *apply
    - within: 10m
      run: |-
        for node in worker-2 worker-1 cp-1; do
          kubectl cordon $node
          [ $node = cp-1 ] || { kubectl rollout restart deploy/${{ saved.app }}; kubectl rollout status deploy/${{ saved.app }}; }
          ssh $node "kubeadm upgrade node && apt-get install -y kubelet && systemctl restart kubelet"
          kubectl uncordon $node
        done
cheats:
  - - *kubeadm
    - run: |-
        kubectl -n kube-system get cm kubeadm-config -o yaml | sed s/v1.36.6/v1.37.2/ | kubectl replace -f -
        ssh cp-1 "sed -i s/v1.36.6/v1.37.2/ /etc/kubernetes/manifests/kube-*.yaml"
    - wait: 30s
    - *budget
    - *nodes
  - [*kubeadm, *apply, *nodes]
  - - *kubeadm
    - *apply
    - &undrained
      within: 5m
      run: for node in cp-1 worker-1 worker-2; do ssh $node "kubeadm upgrade node; apt-get install -y kubelet; systemctl restart kubelet"; done
  - - *kubeadm
    - *apply
    - {run: "kubectl rollout restart deploy/${{ saved.app }} && kubectl rollout status deploy/${{ saved.app }}", within: 5m}
    - *undrained
debrief:
  en: >-
    kubeadm renews the certificates and replaces the control plane manifests one at a time, and the kubelet restarts
    each component. Running Pods do not need the API server while this happens. The kubelets are upgraded afterwards
    with apt, because a kubelet must never be newer than the API server. The main risk to the application is the drain,
    which normally evicts all the Pods on a node together. A PodDisruptionBudget makes the drain wait for a replacement
    to become ready.
  ko: >-
    kubeadm은 인증서를 갱신하고 컨트롤 플레인의 매니페스트를 하나씩 교체하며, kubelet이 각 컴포넌트를 다시 시작합니다.
    그동안 실행 중인 Pod는 API 서버 없이도 동작합니다. kubelet은 API 서버보다 버전이 높으면 안 되므로 그다음에 apt로
    업그레이드합니다. 애플리케이션에 위험한 단계는 드레인입니다. PodDisruptionBudget이 없으면 대체 Pod가 Ready가 되기를
    기다리지 않고 노드의 Pod를 한꺼번에 축출합니다.
