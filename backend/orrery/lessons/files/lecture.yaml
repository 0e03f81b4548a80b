format: lesson/1
title: {en: Kubernetes architecture in depth, ko: Kubernetes 아키텍처 심화 분석}
text:
  en: The components, how they talk, and where the state lives. One hour.
  ko: 컴포넌트의 역할, 컴포넌트 간 통신, etcd와 상태 관리를 한 시간에 다룹니다.
parts:
- title: {en: Goals, ko: 학습 목표}
  minutes: 5
  detours: [first-deployment, rolling-update]
  steps:
  - start: &web
      do:
      - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
      - wait: apps.web.ready == 3
    say:
      en: "Goal 1: what each component of the control plane and of the workers does."
      ko: "목표 1: 컨트롤 플레인과 워커 노드의 컴포넌트가 각각 무슨 일을 하는지 이해합니다."
    notes:
      en: >-
        Last time we saw why containers need an orchestrator. Today we open it. This is a running cluster, not a slide:
        three control-plane machines above, four workers below. One question leads through the hour: what still works
        when a part fails?
      ko: >-
        지난 시간에는 오케스트레이션이 왜 필요한지 봤고, 오늘은 그 내부를 봅니다. 화면은 슬라이드가 아니라 실행 중인
        클러스터입니다. 위는 컨트롤 플레인 세 대, 아래는 워커 네 대입니다. 한 시간 동안 이어지는 질문은 하나입니다.
        어느 한 부분이 죽으면 무엇이 계속 동작할까요?
  - do:
    - scale: {name: web, replicas: 4}
    - wait: apps.web.ready == 4
    say:
      en: "Goal 2: how they talk. For one more Pod, all these messages pass through the API server."
      ko: "목표 2: 컴포넌트 간 통신을 분석합니다. Pod 하나를 늘리는 메시지가 모두 API 서버를 지납니다."
    subjects: [kubectl, etcd, kube-scheduler, kube-controller-manager, "worker-*", app=web]
    notes:
      en: >-
        Do not explain the arrows yet. Ask only which box all of them touch. Collect guesses about what would happen if
        two of these boxes talked directly, and leave them on the board for the third part.
      ko: >-
        화살표는 아직 설명하지 않습니다. 모든 화살표가 닿는 상자가 무엇인지만 물어봅니다. 두 상자가 직접 통신하면 어떻게 될지
        학생들의 생각을 받아 칠판에 적어 두고, 세 번째 부분에서 다시 봅니다.
  - do: [run: kubectl create configmap goal --from-literal=number=3]
    say:
      en: "Goal 3: where the state lives. The leader of etcd copies every write to its followers."
      ko: "목표 3: 상태가 어디에 저장되는지 파악합니다. etcd 리더가 모든 쓰기를 팔로워에 복제합니다."
    show: raft
    subjects: [entries]
    notes:
      en: All that the cluster knows is in etcd. Now let everyone open the page on their phone for the first vote.
      ko: 클러스터가 아는 것은 전부 etcd에 있습니다. 이제 첫 투표를 위해 모두 휴대폰으로 접속하게 합니다.
  - question:
      ask:
        en: All three control-plane machines lose power. What happens to the Pods?
        ko: 컨트롤 플레인 세 대의 전원이 모두 꺼집니다. Pod는 어떻게 될까요?
      subjects: [etcd, kube-scheduler, kube-controller-manager, app=web]
      options:
      - text: {en: They stop at once, ko: 바로 멈춘다}
        right: saved.soon == 0
        why: {en: "Containers run on the workers, not in the control plane.", ko: 컨테이너는 컨트롤 플레인이 아니라 워커에서 실행됩니다.}
        instead:
          do: [{fault: crash-host, host: "worker-*"}, wait: 5s, save: {soon: apps.web.running}]
          say: {en: Pods stop at once when their workers lose power., ko: Pod가 바로 멈추는 것은 워커의 전원이 꺼졌을 때입니다.}
      - text: {en: They stop soon, ko: 1분 안에 멈춘다}
        right: saved.soon > 0 && apps.web.running == 0
        why: {en: A kubelet stops nothing because it has lost contact., ko: kubelet은 연결이 끊겼다고 Pod를 멈추지 않습니다.}
      - text: {en: They keep running, ko: 계속 실행된다}
        right: apps.web.running == 4
    do:
    - {fault: crash-host, host: "cp-*"}
    - wait: 5s
    - save: {soon: apps.web.running}
    - wait: 70s
    say:
      en: More than a minute later the control plane is still off, and all four Pods run.
      ko: 1분이 넘게 지났습니다. 컨트롤 플레인은 꺼져 있지만 Pod 네 개는 모두 실행 중입니다.
    subjects: [etcd, kube-scheduler, kube-controller-manager, app=web]
    notes:
      en: The control plane decides and the workers run. Without it nothing new happens, but nothing old stops.
      ko: 컨트롤 플레인은 결정하고 워커는 실행합니다. 컨트롤 플레인이 없으면 새 일은 없지만 하던 일도 멈추지 않습니다.

- title: {en: The cluster's architecture, ko: 클러스터 아키텍처}
  minutes: 20
  detours: [rest-api, custom-resource, taints, node-affinity, job, garbage-collection, pod-life, probes,
            container-runtimes, ipvs, network-policy, cluster-dns, dashboard, monitoring]
  steps:
  - start:
      do:
      - {fault: hang-process, component: "*/kube-controller-manager"}
      - {fault: hang-process, component: "*/kube-scheduler"}
      - {fault: hang-process, component: "worker-*/kubelet"}
    do: [run: kubectl create namespace shop]
    say:
      en: The API server is the cluster's only door. Every request goes to it.
      ko: API 서버는 클러스터의 유일한 입구입니다. 모든 요청이 여기로 옵니다.
    show: overview
    subjects: [kubectl]
    only: true
    notes:
      en: >-
        We build the cluster one component at a time; the others are really stopped. The API server offers a REST
        API, in groups such as core, apps, networking, storage and RBAC, and CRDs add more. It checks who asks, whether
        they may, and whether the object is valid. It keeps no state, so several can stand behind a load balancer.
      ko: >-
        컴포넌트를 하나씩 동작시키며 클러스터를 조립합니다. 나머지는 실제로 멈춰 있습니다. API 서버는 Core, Apps, Networking,
        Storage, RBAC 그룹의 REST API를 제공하고 CRD로 확장됩니다. 누가 요청했는지, 권한이 있는지, 오브젝트가 올바른지
        검사합니다. 상태를 갖지 않으므로 로드 밸런서 뒤에 여러 대를 둘 수 있습니다.
  - do: [run: kubectl create deployment web --image=nginx:1.27 --replicas=3, wait: 1s, expect: size(apps.web.pods) == 0]
    say:
      en: etcd stores what we ask for. The Deployment is written there, and nothing else happens.
      ko: etcd는 우리가 요청한 것을 저장합니다. Deployment가 기록되었을 뿐, 다른 일은 일어나지 않습니다.
    show: overview
    subjects: [kubectl, etcd]
    only: true
    notes:
      en: >-
        etcd is a distributed key-value store, and only the API server talks to it. kubectl said "created", yet there
        is no Pod. Kubernetes is declarative: we have stored a wish. Ask who makes it true.
      ko: >-
        etcd는 분산 키-값 저장소이고 API 서버만 etcd와 통신합니다. kubectl은 "created"라고 했지만 Pod는 하나도 없습니다.
        Kubernetes는 선언적입니다. 원하는 상태를 저장했을 뿐입니다. 그럼 누가 실현할지 물어봅니다.
  - do: [{fault: resume-process, component: "*/kube-controller-manager"}, wait: apps.web.pending == 3]
    say:
      en: The controller manager sees the Deployment, and creates three Pods. They have no node yet.
      ko: 컨트롤러 매니저가 Deployment를 보고 Pod 세 개를 만듭니다. 아직 노드는 없습니다.
    subjects: [etcd, kube-controller-manager]
    only: true
    notes:
      en: >-
        It runs many controllers: Deployment, ReplicaSet, Node, Job, Namespace, volumes and more. Each compares the
        desired state with the actual one, and acts. The Pods are only objects so far.
      ko: >-
        컨트롤러 매니저 안에는 Deployment, ReplicaSet, Node, Job, Namespace, 볼륨 등 많은 컨트롤러가 있습니다. 각각 원하는
        상태와 실제 상태를 비교해 조정합니다. Pod는 아직 오브젝트일 뿐입니다.
  - question:
      ask:
        en: Now the scheduler may work. What does it do with the three Pods?
        ko: 이제 스케줄러를 동작시킵니다. 스케줄러는 Pod 세 개를 어떻게 할까요?
      subjects: [etcd, kube-controller-manager, kube-scheduler]
      only: true
      options:
      - text: {en: It starts their containers, ko: 컨테이너를 시작한다}
        right: apps.web.running == 3
        why: {en: Only a kubelet has containers started., ko: 컨테이너를 시작시키는 것은 kubelet뿐입니다.}
        instead:
          before: [{fault: resume-process, component: "worker-*/kubelet"}]
          say: {en: "With the kubelets at work, the containers start.", ko: kubelet이 동작하면 컨테이너가 시작됩니다.}
      - text: {en: It only names a node for each, ko: 노드만 정해 준다}
        right: apps.web.pending == 0 && apps.web.running == 0
      - text: {en: Nothing until a worker asks, ko: 워커가 요청할 때까지 기다린다}
        right: apps.web.pending == 3
        why: {en: It watches for Pods without a node by itself., ko: 스케줄러는 노드가 없는 Pod를 스스로 감시합니다.}
    do: [{fault: resume-process, component: "*/kube-scheduler"}, wait: apps.web.pending == 0, wait: 8s]
    say:
      en: The scheduler binds each Pod to a node. No container starts, because the kubelets are stopped.
      ko: 스케줄러가 Pod마다 노드를 바인딩합니다. kubelet이 멈춰 있어 컨테이너는 시작되지 않습니다.
    subjects: [etcd, kube-controller-manager, kube-scheduler, app=web]
    only: true
    notes:
      en: >-
        The whole result of scheduling is one field, spec.nodeName, written through the API server. Ask why one would
        separate deciding from doing. The scheduler needs a view of all nodes, while starting a container needs only
        one. And since the result is just a field, you can write your own scheduler, or set the field yourself.
      ko: >-
        스케줄링의 결과는 API 서버를 통해 기록하는 spec.nodeName 필드 하나가 전부입니다. 결정과 실행을 왜 나눴을지
        물어봅니다. 스케줄러는 모든 노드를 봐야 하지만 컨테이너 시작은 노드 하나의 일입니다. 결과가 필드 하나뿐이므로 커스텀
        스케줄러를 만들 수도 있고 필드를 직접 지정할 수도 있습니다.
  - do: [{fault: resume-process, component: "worker-*/kubelet"}, wait: apps.web.ready == 3]
    say:
      en: Each kubelet sees its Pods, has the runtime start them, and reports that they run.
      ko: kubelet이 자기 노드의 Pod를 보고, 런타임으로 컨테이너를 시작한 뒤 상태를 보고합니다.
    subjects: [etcd, "worker-*/kubelet", "worker-*/containerd", app=web]
    only: true
    notes:
      en: >-
        The kubelet is the node's agent. It speaks CRI to a runtime such as containerd or CRI-O, which pulls the image;
        CNI gives the Pod its network and CSI its volumes. The kubelet also runs the health checks.
      ko: >-
        kubelet은 노드의 에이전트입니다. containerd나 CRI-O 같은 런타임과 CRI로 통신하고, 런타임이 이미지를 받습니다.
        네트워크는 CNI, 볼륨은 CSI가 맡습니다. 헬스 체크도 kubelet이 수행합니다.
  - do: [run: kubectl expose deployment web --port=80, wait: 2s]
    say:
      en: On every node, kube-proxy turns a Service into rules that lead to its Pods.
      ko: 모든 노드의 kube-proxy가 서비스를 그 Pod로 가는 규칙으로 바꿉니다.
    show: endpoints
    subjects: ["service:default/web"]
    notes:
      en: >-
        Pods come and go, so clients use the Service's virtual address. kube-proxy writes iptables or IPVS rules for
        it. Remember that it writes rules: we will come back to that.
      ko: >-
        Pod는 계속 바뀌므로 클라이언트는 서비스의 가상 IP를 씁니다. kube-proxy는 그 주소에 대한 iptables나 IPVS 규칙을
        씁니다. '규칙을 쓴다'는 점을 기억해 둡니다.
  - do: [wait: 1s]
    say:
      en: Add-ons such as DNS are ordinary Pods. With them the cluster is complete.
      ko: DNS 같은 애드온은 평범한 Pod입니다. 여기까지가 클러스터의 전체 구조입니다.
    notes:
      en: Repeat the chain with the class, from kubectl to the container. Dashboard and monitoring are detours.
      ko: kubectl부터 컨테이너까지의 순서를 학생들과 함께 되짚습니다. 대시보드와 모니터링은 곁가지 장면에 있습니다.
  - question:
      ask:
        en: Somebody deletes one of the three Pods. What is there ten seconds later?
        ko: Pod 세 개 중 하나를 삭제합니다. 10초 뒤에는 어떻게 되어 있을까요?
      show: applications
      options:
      - text: {en: Two Pods, ko: Pod 두 개}
        right: size(apps.web.pods) == 2
        why: {en: The desired state still says three., ko: 원하는 상태는 여전히 세 개입니다.}
        instead:
          before: [{fault: crash-process, component: "*/kube-controller-manager"}]
          say: {en: "Without the controller manager, two Pods are left.", ko: 컨트롤러 매니저가 없으면 Pod는 두 개로 남습니다.}
          show: applications
      - text: {en: "The same Pod, restarted", ko: 같은 Pod가 재시작된다}
        right: saved.pod in apps.web.pods
        why: {en: A deleted Pod never comes back., ko: 삭제된 Pod는 돌아오지 않습니다.}
      - text: {en: A new Pod with a new name, ko: 새 이름의 새 Pod가 생긴다}
        right: size(apps.web.pods) == 3 && !(saved.pod in apps.web.pods)
    do: [save: {pod: "apps.web.pods[0]"}, run: "kubectl delete pod ${{ saved.pod }}", wait: 10s]
    say:
      en: The ReplicaSet controller saw two Pods, needed three, and created one.
      ko: ReplicaSet 컨트롤러가 Pod가 두 개임을 보고, 세 개가 필요하므로 하나를 새로 만들었습니다.
    show: control-loop
    subjects: ["controller:replicaset"]
    notes:
      en: >-
        This is the control loop: observe, diff, act, and again. Self-healing is nothing more than that. Nobody told the
        controller that a Pod was deleted and must be replaced: it only counted. So it also does the right thing after
        it has missed an event or was restarted. Ask what it would do if it found four Pods. The same loop, with another
        desired state, rolls out Deployments, runs Jobs and collects garbage.
      ko: >-
        이것이 제어 루프입니다. 관찰하고, 비교하고, 조정하기를 반복합니다. 자가 치유는 이 루프의 결과일 뿐입니다. 삭제되었으니
        다시 만들라고 지시한 것이 아닙니다. 컨트롤러는 개수를 셌을 뿐입니다. 그래서 이벤트를 놓쳤거나 재시작한 뒤에도 올바르게
        동작합니다. Pod가 네 개라면 어떻게 할지 물어봅니다. Deployment 롤아웃, Job 실행, 가비지 컬렉션도 원하는
        상태만 다를 뿐 같은 루프입니다.
  - question:
      ask:
        en: kube-proxy crashes on every node. Do requests to the Service still arrive?
        ko: 모든 노드의 kube-proxy가 죽습니다. 서비스로 보낸 요청은 도착할까요?
      show: applications
      options:
      - text: {en: "No, they all fail", ko: 모두 실패한다}
        right: requests.ok == 0
        why: {en: Packets never pass through kube-proxy., ko: 패킷은 kube-proxy를 지나지 않습니다.}
        instead:
          do:
          - {fault: crash-process, component: "*/kube-proxy"}
          - run: kubectl delete pods -l app=web
          - wait: apps.web.ready == 3
          - &requests {run: "curl -s -m 2 -o /dev/null 'http://${{ objects['services/web'].spec.clusterIP }}/?[1-6]'", host: worker-1}
          say: {en: "Once the Pods are replaced, the old rules lead nowhere.", ko: Pod가 교체되고 나면 낡은 규칙은 아무 데도 닿지 않습니다.}
      - text: {en: "Yes, as before", ko: 전과 같이 도착한다}
        right: requests.ok > 0 && requests.failed == 0
    do: [{fault: crash-process, component: "*/kube-proxy"}, wait: 2s, *requests]
    say:
      en: All six requests reach a Pod. The kernel applies the rules that kube-proxy has left.
      ko: 요청 여섯 개가 모두 Pod에 도착합니다. kube-proxy가 써 둔 규칙을 커널이 적용하기 때문입니다.
    show: service-rules
    subjects: ["service:default/web", worker-1]
    notes:
      en: >-
        The same pattern as with the control plane. What is set up keeps working, but nothing is updated. Ask when the
        failure would be noticed: at the next rollout, when the rules point to Pods that are gone. The branch of the
        first option shows that. The old userspace mode did pass packets through kube-proxy, which is where its name
        comes from.
      ko: >-
        컨트롤 플레인과 같은 패턴입니다. 이미 설정된 것은 계속 동작하지만 갱신은 되지 않습니다. 이 장애가 언제 드러날지
        물어봅니다. 다음 롤아웃 때, 규칙이 사라진 Pod를 가리키면서 드러납니다. 첫 번째 선택지의 브랜치에서 볼 수 있습니다.
        예전 userspace 모드에서는 패킷이 실제로 kube-proxy를 지났고, 이름도 거기서 왔습니다.
  - scene: scheduler-decision
    captions: [2, 4]
    notes:
      en: >-
        A closer look at the scheduler. It filters by resources, taints and affinity, scores the nodes that are left,
        and binds the Pod to the best one. Let the class read from the table why each node was refused. A required rule
        is a filter, and a preferred rule is a score. If no node is left, the Pod stays Pending, unless its priority
        lets it preempt another Pod.
      ko: >-
        스케줄러를 자세히 봅니다. 리소스, 테인트, 어피니티로 필터링하고, 남은 노드에 점수를 매긴 뒤 최고점 노드에 바인딩합니다.
        각 노드가 왜 탈락했는지 학생들이 표에서 읽게 합니다. 필수 규칙은 필터이고 선호 규칙은 점수입니다. 남는 노드가 없으면
        Pod는 Pending으로 남고, 우선순위가 높으면 다른 Pod를 선점합니다.
  - scene: apiserver-crash
    captions: [1, 2, 3]
    notes:
      en: >-
        Because API servers are stateless, any of them can answer. That gives both availability and scale. Ask whether
        the scheduler could be tripled in the same way. Two schedulers would give the same free CPU to two Pods, so only
        one works, and the others wait for its Lease. The closing discussion comes back to this.
      ko: >-
        API 서버는 무상태이므로 어느 것이든 응답할 수 있습니다. 고가용성과 수평 확장이 모두 여기서 나옵니다. 스케줄러도 같은
        방식으로 셋을 둘 수 있을지 물어봅니다. 둘이 동시에 일하면 같은 여유 CPU를 두 Pod에 줄 수 있으므로 하나만 일하고
        나머지는 Lease를 기다립니다. 마지막 토론에서 다시 다룹니다.
  - start: *web
    question:
      ask:
        en: A worker loses power. How long until its Pod runs on another node?
        ko: 워커 하나의 전원이 꺼집니다. 그 Pod가 다른 노드에서 실행되기까지 얼마나 걸릴까요?
      subjects: [kube-controller-manager, app=web]
      options:
      - text: {en: A few seconds, ko: 몇 초}
        right: seconds < 30
        why: {en: A silent node may only be slow., ko: 응답 없는 노드가 그저 느린 것일 수도 있습니다.}
      - text: {en: About a minute, ko: 1분쯤}
        right: seconds >= 30 && seconds < 180
        why: {en: "Then the node is NotReady, but Pods tolerate that.", ko: 그때 NotReady가 되지만 Pod는 더 기다립니다.}
        instead:
          before:
          - run: &impatient >-
              kubectl patch deployment web -p '{"spec": {"template": {"spec": {"tolerations":
              [{"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 10}]}}}}'
          - run: kubectl rollout status deployment web
          say: {en: "With tolerationSeconds: 10 it takes about a minute.", ko: tolerationSeconds가 10이면 1분쯤 걸립니다.}
      - text: {en: About six minutes, ko: 6분쯤}
        right: seconds >= 180
    do:
    - save: {node: "apps.web.nodes[0]", old: apps.web.pods}
    - {fault: crash-host, host: "${{ saved.node }}"}
    - wait: apps.web.ready == 3 && !(saved.node in apps.web.nodes)
    say:
      en: 50 seconds until the node is NotReady, then 300 seconds of toleration. Only then is the Pod replaced.
      ko: NotReady가 되기까지 50초, 이어서 톨러레이션 300초를 기다린 뒤에야 Pod가 교체됩니다.
    show: story
    subjects: ["pod/${{ apps.web.pods.filter(p, !(p in saved.old))[0] }}"]
    notes:
      en: >-
        Self-healing is slow on purpose. For availability you need replicas on several nodes, not a faster repair. From
        outside, a dead node and a node behind a broken link look the same. If Pods were replaced at once, every short
        network fault would move a whole node's work, and a database might run twice. Ask which of their own
        applications could wait six minutes.
      ko: >-
        자가 치유는 일부러 느립니다. 가용성은 빠른 복구가 아니라 여러 노드에 둔 레플리카로 확보합니다. 밖에서 보면 죽은 노드와
        링크가 끊긴 노드는 구별되지 않습니다. 즉시 교체한다면 짧은 네트워크 장애마다 노드 하나의 작업이 통째로 옮겨 가고,
        데이터베이스가 두 번 실행될 수도 있습니다. 학생들의 애플리케이션 중 6분을 기다릴 수 있는 것이 있는지 물어봅니다.
  - scene: load-balancer
    captions: [1, 2]
    notes:
      en: The last component exists only in a cloud. The cloud controller manager orders load balancers and tracks machines.
      ko: 마지막 컴포넌트는 클라우드에만 있습니다. 클라우드 컨트롤러 매니저는 로드 밸런서를 만들고 머신을 추적합니다.

- title: {en: How components communicate, ko: 컴포넌트 간 통신}
  minutes: 15
  detours: [relist, service-account, identity-providers, roles, authorizers, kubelet-certificate, admission-webhook, quota]
  steps:
  - scene: pod-creation
    notes:
      en: >-
        This is the lecture's sequence diagram, from a real run. Let the class find the three rounds: store, schedule,
        run. Each begins with a request or a watch event, and ends with a write to etcd. kubectl gets its answer after
        the first round, long before a container exists. Before each Page Down, ask who acts next and how they learn of
        it. On the last picture, count the writes to etcd: the spec, the binding and the status. Then ask where a Pod is
        stuck if it is Pending without a node, and where if it has a node but no container.
      ko: >-
        강의 자료의 시퀀스 다이어그램을 실제 실행으로 그린 것입니다. 저장, 스케줄링, 실행의 세 구간을 찾아보게 합니다. 각 구간은
        요청이나 watch 이벤트로 시작해 etcd 쓰기로 끝납니다. kubectl은 컨테이너가 생기기 한참 전인 첫 구간에서 응답을
        받습니다. Page Down을 누르기 전마다 다음에 누가 움직이고 그것을 어떻게 아는지 물어봅니다. 마지막 그림에서는 etcd
        쓰기를 세어 봅니다. 스펙, 바인딩, 상태 세 번입니다. 이어서 노드 없이 Pending인 Pod와 노드는 있는데 컨테이너가
        없는 Pod가 각각 어느 구간에서 막힌 것인지 물어봅니다.
  - question:
      ask:
        en: The scheduler's machine is cut off from all workers. Does a new Pod still start?
        ko: 스케줄러가 있는 머신과 모든 워커 사이의 링크를 끊습니다. 새 Pod가 시작될까요?
      subjects: [kube-scheduler, "worker-*"]
      options:
      - text: {en: "No, it gets no node", ko: 노드를 배정받지 못한다}
        right: apps.new.pending == 1
        why: {en: The scheduler learns about nodes from the API server., ko: 스케줄러는 노드 정보를 API 서버에서 받습니다.}
        instead:
          do: [{fault: crash-process, component: "*/kube-scheduler"}, run: kubectl run new --image=nginx:1.27, wait: 10s]
          say: {en: Only without any scheduler does the Pod get no node., ko: 스케줄러가 하나도 없을 때에만 노드를 배정받지 못합니다.}
      - text: {en: "No, the kubelet is never told", ko: kubelet이 통보받지 못한다}
        right: apps.new.pending == 0 && apps.new.running == 0
        why: {en: The scheduler never calls a kubelet., ko: 스케줄러는 kubelet을 호출하지 않습니다.}
      - text: {en: "Yes, it starts", ko: 시작된다}
        right: apps.new.running == 1
    do:
    - {fault: cut-link, host: "worker-*", peer: "${{ leaders.scheduler }}"}
    - run: kubectl run new --image=nginx:1.27
    - wait: apps.new.ready == 1 || seconds > 20
    say:
      en: The Pod runs. Scheduler and kubelet each talk to the API server, never to each other.
      ko: Pod가 실행됩니다. 스케줄러와 kubelet은 각자 API 서버와 통신할 뿐, 서로 통신하지 않습니다.
    subjects: [kube-scheduler, "${{ apps.new.nodes + ['etcd'] }}", run=new]
    notes:
      en: >-
        Components share state instead of calling each other, so each can fail, restart or be replaced alone. Return to
        the guesses from the beginning. The price of this design is that the API server must be reachable by everybody
        and must check everybody. The rest of this part is about those two things.
      ko: >-
        컴포넌트는 서로 호출하지 않고 상태를 공유합니다. 그래서 각각 따로 죽고, 재시작하고, 교체될 수 있습니다. 처음에 적어 둔
        생각으로 돌아갑니다. 이 설계의 대가로 API 서버는 모두가 접근할 수 있어야 하고 모두를 검사해야 합니다. 이 부분의
        나머지는 그 두 가지에 대한 것입니다.
  - scene: watch
    captions: [1, 2, 3]
    notes:
      en: >-
        How does a component learn of a change if nobody calls it? It lists once, keeps a cache, and watches. Compare
        the traffic of the two clients. After a lost connection it continues from its last version. Let the class
        estimate the cost of polling once a second for 5,000 kubelets. Every controller reads from such a cache, which
        may be a moment behind. If its version is too old to continue, the client lists again.
      ko: >-
        아무도 호출해 주지 않는데 변경을 어떻게 알까요? 한 번 목록을 읽어 캐시에 두고 watch를 엽니다. 두 클라이언트의
        통신량을 비교해 봅니다. 연결이 끊기면 마지막 버전부터 이어서 받습니다. kubelet 5,000개가 1초마다 폴링하면 비용이
        얼마일지 추정해 보게 합니다. 모든 컨트롤러는 이런 캐시에서 읽으므로 조금 늦은 값을 볼 수 있습니다. 버전이 너무 오래되어
        이어 받을 수 없으면 목록을 다시 읽습니다.
  - scene: tls-links
    captions: [1, 2, 4]
    notes:
      en: >-
        Since everything passes through one door, that door must be safe. Every link uses TLS, and both sides present a
        certificate. The name in a certificate is the component's identity. Kubelets renew theirs automatically. Ask why
        etcd has an authority of its own. Otherwise the certificate of any kubelet would also open etcd, and with it
        every Secret, past all the checks that follow. The control plane's certificates expire after a year, a common
        cause of outages.
      ko: >-
        모든 것이 입구 하나를 지나므로 그 입구가 안전해야 합니다. 모든 연결은 TLS를 쓰고 양쪽이 인증서를 제시합니다. 인증서의
        이름이 곧 컴포넌트의 신원입니다. kubelet은 인증서를 자동으로 갱신합니다. etcd가 왜 인증 기관을 따로 두는지
        물어봅니다. 그렇지 않으면 아무 kubelet의 인증서로도 etcd에 접속해, 뒤에 나올 검사를 모두 건너뛰고 모든
        Secret을 읽을 수 있습니다. 컨트롤 플레인 인증서는 1년 뒤 만료되며 흔한 장애 원인입니다.
  - question:
      ask:
        en: The cluster knows who jane is, and no rule mentions her. May she list Pods?
        ko: 인증된 사용자 jane에 대한 규칙이 하나도 없습니다. jane은 Pod를 조회할 수 있을까요?
      subjects: [kubectl]
      options:
      - text: {en: "Yes, nothing forbids it", ko: 금지하는 규칙이 없으니 된다}
        right: last.ok
        why: {en: RBAC has only rules that allow., ko: RBAC에는 허용하는 규칙만 있습니다.}
        instead:
          before: [run: kubectl create rolebinding jane --clusterrole=view --user=jane, wait: 1s]
          say: {en: "With a binding to the role view, she may.", ko: view 역할에 바인딩하면 조회할 수 있습니다.}
      - text: {en: "No: 401 Unauthorized", ko: 401 Unauthorized로 거부된다}
        right: last.output.contains('Unauthorized')
        why: {en: 401 means that her identity is unknown., ko: 401은 신원을 확인하지 못했다는 뜻입니다.}
      - text: {en: "No: 403 Forbidden", ko: 403 Forbidden으로 거부된다}
        right: last.output.contains('Forbidden')
    do: [run: kubectl get pods --as jane]
    say:
      en: She passes authentication, but authorization finds no rule that allows it.
      ko: 인증은 통과하지만, 권한 부여 단계에서 허용하는 규칙을 찾지 못해 거부됩니다.
    show: request
    subjects: [request]
    notes:
      en: >-
        Authentication asks who you are: a certificate, a ServiceAccount token, OIDC, a webhook or a proxy tells.
        Authorization asks what you may do, usually by RBAC. The default is no. Kubernetes stores no users: a name comes
        from the credential. A Role lists verbs on resources, and a binding gives it to a user or a group. Let the class
        say what is missing for jane, then play the first option's branch.
      ko: >-
        인증은 누구인지를 묻습니다. 인증서, 서비스 어카운트 토큰, OIDC, 웹훅, 프록시로 확인합니다. 권한 부여는 무엇을 할 수
        있는지를 묻고 보통 RBAC을 씁니다. 기본값은 거부입니다. Kubernetes는 사용자를 저장하지 않습니다. 이름은 자격
        증명에서 나옵니다. Role은 리소스에 대한 동작의 목록이고, 바인딩이 그것을 사용자나 그룹에 줍니다. jane에게 무엇이
        빠졌는지 말해 보게 한 뒤 첫 번째 선택지의 브랜치를 실행합니다.
  - scene: who-may
    captions: [4]
    notes:
      en: Components are users too. Each gets only what it needs, so a stolen node cannot read the whole cluster.
      ko: 컴포넌트도 사용자입니다. 필요한 권한만 받으므로 노드 하나를 탈취당해도 클러스터 전체를 읽을 수 없습니다.
  - scene: admission
    captions: [2, 3]
    notes:
      en: >-
        The third check looks at the object itself. Mutating admission changes it, validating admission may refuse it.
        Webhooks, policies and quotas plug in here. Point at the added tolerations: that is where the 300 seconds of the
        earlier question came from. Ask why mutation comes before validation. Otherwise a change could break a rule that
        was already checked.
      ko: >-
        세 번째 검사는 오브젝트 자체를 봅니다. 변형 단계는 내용을 바꾸고 검증 단계는 거부할 수 있습니다. 웹훅, 정책, 쿼터가
        여기에 붙습니다. 추가된 톨러레이션을 가리킵니다. 앞의 질문에 나온 300초가 여기서 들어간 것입니다. 왜 변형이 검증보다
        먼저인지 물어봅니다. 순서가 반대면 이미 검사한 규칙을 변형이 깨뜨릴 수 있습니다.

- title: {en: etcd and state, ko: etcd와 상태 관리}
  minutes: 10
  detours: [partition, five-members, etcd-members, etcd-compaction, lease-expiry, etcd-backup, etcd-disaster]
  steps:
  - scene: etcd-store
    captions: [1, 2]
    notes:
      en: >-
        Keys are hierarchical and keep their history. A write counts once a majority of the members has it. Every write
        raises one revision counter, and an object's resourceVersion is that number. Watches read this history, and
        compaction removes its old part. etcd also has transactions, and leases that delete keys after a time.
      ko: >-
        키는 계층 구조이고 버전 이력이 남습니다. 쓰기는 멤버의 과반이 받아야 확정됩니다. 쓰기마다 리비전이 하나씩 올라가고,
        오브젝트의 resourceVersion이 바로 그 번호입니다. watch는 이 이력을 읽고, 압축은 오래된 이력을 지웁니다.
        etcd에는 트랜잭션과, 시간이 지나면 키를 지우는 리스도 있습니다.
  - scene: leader-crash
    captions: [2, 3, 4]
    notes:
      en: >-
        This is Raft. A follower that hears nothing asks for votes. Nobody has to intervene, and no write is lost.
        Safety: a member votes once in a term, and only for a log that is at least as new as its own, so the winner has
        every confirmed write. Liveness: timers are random, so one candidate is usually first. Ask why there cannot be
        two leaders in one term.
      ko: >-
        이것이 Raft입니다. 리더의 소식이 끊긴 팔로워가 투표를 요청합니다. 사람이 개입하지 않아도 되고 쓰기도 유실되지 않습니다.
        안전성: 멤버는 임기마다 한 번만, 자기보다 로그가 뒤처지지 않은 후보에게만 투표하므로 당선자는 확정된 쓰기를 모두 갖고
        있습니다. 활성도: 타이머가 무작위여서 대개 한 후보가 먼저 나섭니다. 한 임기에 리더가 둘일 수 없는 이유를 물어봅니다.
  - start: {cluster: {etcd: {external: 4}}}
    question:
      ask:
        en: This etcd has four members instead of three. Two of them crash. Do writes succeed?
        ko: etcd 멤버가 셋이 아니라 넷입니다. 그중 둘이 죽으면 쓰기가 될까요?
      show: raft
      options:
      - text: {en: "Yes, four are safer than three", ko: 된다. 넷이 셋보다 안전하다}
        right: last.ok
        why: {en: Two of four are half. A majority is three., ko: 넷 중 둘은 절반일 뿐이고 과반은 셋입니다.}
        instead:
          cluster: {etcd: {external: 5}}
          say: {en: "With five members, three are left, and writes succeed.", ko: 멤버가 다섯이면 셋이 남아 쓰기가 됩니다.}
          show: raft
          subjects: [entries]
      - text: {en: "No, as with three", ko: 안 된다. 셋일 때와 같다}
        right: "!last.ok"
    do:
    - {fault: crash-process, component: "${{ etcd.followers[0] }}/etcd"}
    - {fault: crash-process, component: "${{ etcd.followers[0] }}/etcd"}
    - wait: 5s
    - run: kubectl create configmap test
    say:
      en: Two of four are no majority, so nothing can be written. Four members survive one loss, as three do.
      ko: 넷 중 둘은 과반이 아니어서 아무것도 쓸 수 없습니다. 넷도 셋과 똑같이 하나의 장애만 견딥니다.
    show: raft
    subjects: [votes]
    notes:
      en: >-
        That is why clusters have 3, 5 or 7 members. Once the majority is lost for good, only a backup helps. Let the
        class work out the majority and the tolerated losses for one to seven members. If two of four were enough, a
        split network would have two leaders.
      ko: >-
        그래서 멤버 수는 3, 5, 7로 합니다. 과반을 영구히 잃으면 스냅샷 백업으로 복구해야 합니다. 멤버가 하나일 때부터 일곱일
        때까지 과반과 견딜 수 있는 장애 수를 계산해 보게 합니다. 넷 중 둘로 충분하다면 네트워크가 분할될 때 리더가 둘이 됩니다.
  - scene: slow-link
    notes:
      en: etcd is strongly consistent, but the cluster is only eventually consistent. Status always lags behind reality.
      ko: etcd는 강한 일관성을 보장하지만 클러스터 전체는 최종 일관성입니다. status는 늘 실제보다 조금 늦습니다.
  - scene: two-writers
    captions: [2, 3, 4]
    notes:
      en: Nobody locks an object. Each write names the version that it has read, and the loser tries again.
      ko: 오브젝트를 잠그지 않습니다. 쓰기마다 읽었던 버전을 함께 보내고, 충돌한 쪽이 다시 시도합니다. 낙관적 동시성 제어입니다.

- title: {en: A real configuration, ko: 아키텍처 구성 분석}
  minutes: 7
  detours: [cluster-settings, mutual-tls]
  steps:
  - start: {cluster: lecture}
    say:
      en: This cluster was booted from the file. Its endpoint is a load balancer in front of the API servers.
      ko: 이 파일로 부팅한 클러스터입니다. controlPlaneEndpoint는 API 서버 앞의 로드 밸런서입니다.
    show: file
    subjects: [controlPlaneEndpoint]
    notes:
      en: >-
        Click any line to see what it created, or a box to see its lines. You can also edit the file and boot it. Ask
        what would happen if the endpoint named one API server instead: losing that machine would cut off every kubelet,
        although two servers still run.
      ko: >-
        줄을 클릭하면 그 줄이 만든 것이, 상자를 클릭하면 그것을 만든 줄이 표시됩니다. 파일을 수정해 부팅할 수도 있습니다.
        엔드포인트가 API 서버 한 대를 직접 가리키면 어떻게 될지 물어봅니다. 나머지 두 대가 살아 있어도 그 머신이 죽으면 모든
        kubelet의 연결이 끊깁니다.
  - say:
      en: Three endpoints give an external etcd of three members, on machines of their own.
      ko: 엔드포인트 세 개는 전용 머신에서 실행되는 외부 etcd 멤버 셋이 됩니다.
    show: file
    subjects: [etcd.external.endpoints]
    notes:
      en: >-
        Losing a control-plane machine then costs no etcd member. The alternative is a stacked etcd, which needs half
        the machines. Try it: remove the etcd section with Edit and boot, and compare.
      ko: >-
        컨트롤 플레인 머신이 죽어도 etcd 멤버는 줄지 않습니다. 대안인 스택형 etcd는 머신이 절반만 필요합니다. '수정해서
        부팅'으로 etcd 항목을 지우고 비교해 봅니다.
  - say:
      en: Services and Pods get their addresses from two separate subnets.
      ko: 서비스와 Pod는 서로 다른 두 서브넷에서 주소를 받습니다.
    show: file
    subjects: [networking]
    notes:
      en: >-
        Each node gets its own block of the Pod subnet. A /16 in blocks of /24 is enough for 256 nodes. A Service's
        address is on no network card: it exists only in the rules of kube-proxy.
      ko: >-
        노드마다 Pod 서브넷의 한 블록을 받습니다. /16을 /24 블록으로 나누면 노드 256개까지 쓸 수 있습니다. 서비스의
        주소는 어느 네트워크 카드에도 없고 kube-proxy의 규칙에만 있습니다.
  - say:
      en: The API servers write an audit log, and their certificate is valid for the endpoint's names.
      ko: API 서버는 감사 로그를 남기고, 서버 인증서는 엔드포인트의 이름으로 발급됩니다.
    show: file
    subjects: [apiServer]
    notes: {en: Next we follow new Pods with three of the lecture's commands., ko: 이어서 강의 자료의 명령 세 개로 새 Pod를 추적합니다.}
  - do:
    - {run: 'tail -f /var/log/audit.log | grep "Pod"', background: true}
    - apply: {apiVersion: apps/v1, kind: Deployment, metadata: {name: one}, spec: {replicas: 4, selector: {matchLabels: {app: one}},
              template: {metadata: {labels: {app: one}}, spec: {containers: [{name: one, image: "nginx:1.27"}]}}}}
    - wait: apps.one.ready == 4
    say: {en: The audit log tells who has done what to Pods., ko: 감사 로그에는 누가 Pod에 무엇을 했는지 남습니다.}
    show: overview
    subjects: [app=one]
    output: {mark: ['"verb"', '"username"'], last: 2}
    notes: {en: Each API server writes its own log., ko: 감사 로그는 API 서버마다 따로 씁니다.}
  - do:
    - {run: journalctl -u kubelet -f, host: worker-1, background: true}
    - apply: {apiVersion: v1, kind: Pod, metadata: {name: two, labels: {app: two}}, spec: {nodeName: worker-1, containers: [{name: two, image: "nginx:1.27"}]}}
    - wait: apps.two.ready == 1
    say: {en: The kubelet's log shows a new Pod arriving from the API server., ko: kubelet 로그에는 API 서버에서 새 Pod를 받은 것이 나옵니다.}
    subjects: [worker-1, app=two]
    show: overview
    output: {mark: [SyncLoop ADD], lines: [SyncLoop ADD], last: 1}
  - do: [{run: tcpdump -i any port 6443 -n, host: worker-1, background: true}, delete: {resource: pods, name: two}, wait: 3s]
    say: {en: "On the wire, the kubelet talks only to port 6443 of the API.", ko: 패킷을 보면 kubelet은 API의 6443 포트와만 통신합니다.}
    subjects: [worker-1]
    show: overview
    output: {mark: ["6443"], lines: ["6443:"], last: 2}
  - scene: commands
    notes:
      en: These are the other commands of the handout, on a cluster whose etcd runs as Pods. Students can type them in their own branch.
      ko: 강의 자료의 나머지 명령입니다. etcd가 Pod로 실행되는 클러스터에서 입력합니다. 학생들도 자기 브랜치에서 입력해 볼 수 있습니다.

- title: {en: Discussion, ko: 토론 및 정리}
  minutes: 3
  detours: [scheduler-failover, quorum-loss]
  steps:
  - start:
      do:
      - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
      - run: *impatient
      - run: kubectl expose deployment web --port=80
      - run: kubectl rollout status deployment web
      - wait: 2s
    say: {en: "What still works if all replicas of a component fail?", ko: "한 컴포넌트의 레플리카가 모두 죽으면 무엇이 계속 동작할까요?"}
    table:
      title: {en: If this fails, ko: 장애}
      rows:
      - {title: {en: API server, ko: API 서버}, do: [{fault: crash-process, component: "*/kube-apiserver"}, wait: 10s]}
      - {title: {en: etcd, ko: etcd}, do: [{fault: crash-process, component: "*/etcd"}, wait: 10s]}
      - {title: {en: Scheduler, ko: 스케줄러}, do: [{fault: crash-process, component: "*/kube-scheduler"}, wait: 10s]}
      - {title: {en: Controller manager, ko: 컨트롤러 매니저}, do: [{fault: crash-process, component: "*/kube-controller-manager"}, wait: 10s]}
      - {title: {en: kubelet, ko: kubelet}, do: [{fault: crash-process, component: "*/kubelet"}, wait: 10s]}
      columns:
      - {title: {en: Running Pods, ko: 실행 중인 Pod}, check: apps.web.running == 3}
      - {title: {en: Service traffic, ko: 서비스 트래픽}, do: [*requests], check: requests.ok == 6, show: applications, subjects: [service/web]}
      - {title: {en: kubectl, ko: kubectl}, do: [run: kubectl label deployment web checked=yes --request-timeout=5s], check: last.ok, output: {last: 2}}
      - title: {en: New Pods, ko: 새 Pod}
        do: [run: kubectl run new --image=nginx:1.27 --request-timeout=5s, wait: apps.new.running == 1 || seconds > 15]
        check: apps.new.running == 1
      - title: {en: Self-healing, ko: 자가 치유}
        do: [{fault: crash-host, host: "${{ apps.web.nodes[0] }}"}, wait: apps.web.running == 3 || seconds > 85]
        check: apps.web.running == 3
    notes:
      en: Click cells to enter the class's guesses. Page Down tries the next row in a branch.
      ko: 칸을 클릭해 학생들의 예상을 적습니다. Page Down을 누르면 다음 행을 브랜치에서 시험합니다.
  - say: {en: "With several replicas: what scales, and what only stands by?", ko: "레플리카를 늘리면 무엇이 확장되고 무엇이 대기만 할까요?"}
    table:
      title: {en: Several of, ko: 여러 개로}
      rows:
      - {title: {en: API server, ko: API 서버}, do: [save: {role: "'kube-apiserver'", host: "'cp-2'"}], show: replicas, subjects: ["role:kube-apiserver"]}
      - {title: {en: etcd, ko: etcd}, do: [save: {role: "'etcd'", host: leaders.etcd}], show: raft, subjects: [entries]}
      - {title: {en: Scheduler, ko: 스케줄러}, do: [save: {role: "'kube-scheduler'", host: leaders.scheduler}], show: replicas, subjects: ["role:kube-scheduler"]}
      - title: {en: Controller manager, ko: 컨트롤러 매니저}
        do: [save: {role: "'kube-controller-manager'", host: leaders.controllerManager}]
        show: replicas
        subjects: ["role:kube-controller-manager"]
      columns:
      - title: {en: Several work at once, ko: 여럿이 동시에 일함}
        do: [scale: {name: web, replicas: 9}, wait: apps.web.ready == 9]
        check: work[saved.role].busy > 1
      - {title: {en: They divide the load, ko: 부하를 나눔}, check: "work[saved.role].share < 1.0"}
      - title: {en: One may fail, ko: 하나가 죽어도 됨}
        do:
        - {fault: crash-process, component: "${{ saved.host }}/${{ saved.role }}"}
        - wait: 20s
        - run: for try in 1 2 3; do kubectl scale deployment web --replicas=10 && break; done
        - wait: apps.web.running == 10 || seconds > 120
        check: apps.web.running == 10
    notes:
      en: Only the stateless API server scales. etcd copies, and the others elect one leader.
      ko: 무상태인 API 서버만 확장됩니다. etcd는 복제하고, 나머지는 리더 하나만 일합니다.
  - say: {en: Today's keywords. Each leads to the scenes that show it., ko: 오늘의 핵심 키워드입니다. 키워드마다 복습할 장면이 연결되어 있습니다.}
    show: keywords
