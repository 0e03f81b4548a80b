format: lesson/1
title: {en: Kubernetes architecture in depth, ko: Kubernetes 아키텍처 심화 분석}
text:
  en: A one-hour tour of the components, how they communicate, and where the state lives.
  ko: 컴포넌트의 역할, 컴포넌트 간 통신, etcd와 상태 관리를 한 시간에 다룹니다.
# Links such as #/teach/lecture/3/2 count the captions of a part's `steps`, detours included. To keep them, add steps
# only at a part's end, and make a step a `detour` instead of removing it.
parts:
- title: {en: Goals, ko: 학습 목표}
  minutes: 5
  detours: [first-deployment, rolling-update]
  opening:
    start: &web
      do:
      - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
      - wait: apps.web.ready == 3
    notes:
      en: >-
        The class already knows why containers need an orchestrator. Today we look inside one. This picture is our map.
        The map appears at the start of each of the six parts and highlights the components that the part covers.
      ko: >-
        오케스트레이션이 왜 필요한지는 이미 배웠고, 오늘은 그 내부를 봅니다. 이 그림이 오늘의 지도입니다. 여섯 부 모두
        이 그림으로 시작하고, 그 부에서 다루지 않는 것은 흐리게 표시됩니다.
    explanation:
      en: >-
        So far you have used a cluster from the outside. This lesson looks inside, at the programs that make up
        Kubernetes and how they work together. Each of the six parts begins with this map.
      ko: >-
        지금까지는 클러스터를 밖에서 사용했습니다. 이번에는 Kubernetes(쿠버네티스)가 어떤 프로그램으로 이루어지고 서로
        어떻게 협력하는지 내부를 살펴봅니다. 여섯 부 모두 이 지도로 시작합니다.
  steps:
  - start: *web
    say:
      en: "Goal 1: learn what each component does, in the control plane and on the workers."
      ko: "목표 1: 컨트롤 플레인과 워커 노드의 컴포넌트가 각각 무슨 일을 하는지 이해합니다."
    notes:
      en: >-
        This is a running cluster, not a slide. The three control-plane machines are at the top, and the four workers
        are below them. One question runs through the whole hour: what still works when a component fails?
      ko: >-
        화면은 슬라이드가 아니라 실행 중인
        클러스터입니다. 위는 컨트롤 플레인 세 대, 아래는 워커 네 대입니다. 한 시간 동안 이어지는 질문은 하나입니다.
        어느 한 부분이 죽으면 무엇이 계속 동작할까요?
    explanation:
      en: >-
        The control plane is the set of programs that manage the cluster. Here it runs on three machines. The four
        workers are the nodes that run your applications. Keep one question in mind: what still works when a component
        fails?
      ko: >-
        컨트롤 플레인은 클러스터를 관리하는 프로그램들이며, 여기서는 머신 세 대에서 실행됩니다. 워커 네 대는
        애플리케이션을 위한 노드입니다. 컴포넌트 하나가 죽으면 무엇이 계속 동작할지 생각하며 읽어 보세요.
  - do:
    - scale: {name: web, replicas: 4}
    - wait: apps.web.ready == 4
    say:
      en: "Goal 2: see how they communicate. When we add a Pod, nearly every message goes through the API server."
      ko: "목표 2: 컴포넌트 간 통신을 분석합니다. Pod(파드) 하나를 늘리는 메시지는 거의 모두 API 서버를 지납니다."
    subjects: [kubectl, etcd, kube-scheduler, kube-controller-manager, "worker-*", app=web]
    notes:
      en: >-
        Do not explain the arrows yet. Just ask which box nearly all the arrows touch. Collect guesses about what would
        happen if two of these boxes talked to each other directly. Leave the guesses on the board for part 3.
      ko: >-
        화살표는 아직 설명하지 않습니다. 거의 모든 화살표가 닿는 상자가 무엇인지만 물어봅니다. 두 상자가 직접 통신하면
        어떻게 될지 학생들의 생각을 받아 칠판에 적어 두고, 3부에서 다시 봅니다.
    explanation:
      en: >-
        The API server is the program that responds to kubectl, and the other components are its clients too. Each arrow
        is a message caused by scaling from three Pods to four. Part 3 follows messages like these one by one.
      ko: >-
        API 서버는 kubectl의 요청에 응답하는 프로그램이고, 다른 컴포넌트도 그 클라이언트입니다. 화살표는 Pod를 셋에서
        넷으로 늘릴 때 오간 메시지입니다. 3부에서 이런 메시지를 하나씩 따라갑니다.
  - do: [run: kubectl create configmap goal --from-literal=number=3]
    say:
      en: "Goal 3: find out where the state lives. The etcd leader copies every write to its followers."
      ko: "목표 3: 상태가 어디에 저장되는지 파악합니다. etcd 리더가 모든 쓰기를 팔로워에 복제합니다."
    show: raft
    subjects: [entries]
    notes:
      en: >-
        Everything the cluster knows is in etcd: what should run, where it runs, and every Secret. The other components
        can be thrown away and started again, but etcd cannot. Ask where Docker keeps this information on a single
        machine, and what happens to it when that machine dies. Now press the I key and have everyone open the page on
        their phone. Point out that votes are anonymous and ungraded, and that guessing wrong helps the answer stick.
      ko: >-
        클러스터가 아는 것은 전부 etcd에 있습니다. 무엇이 실행되어야 하는지, 어디서 실행되는지, 모든 Secret까지입니다.
        다른 컴포넌트는 버리고 다시 시작해도 되지만 etcd는 그럴 수 없습니다. 머신 한 대의 Docker는 같은 정보를 어디에
        두는지, 그 머신이 죽으면 어떻게 되는지 물어봅니다. 이제 I를 눌러 모두 휴대폰으로 접속하게 합니다. 투표는 익명이고
        채점하지 않는다고 알려 줍니다. 틀려 봐야 답이 기억에 남습니다.
    explanation:
      en: >-
        etcd is the cluster's database. It records what should run and where, and it stores every Secret. It runs as
        several copies, called members. One member, the leader, puts the writes in order, and the others follow it.
      ko: >-
        etcd는 클러스터의 데이터베이스로, 무엇을 어디서 실행할지와 모든 Secret(시크릿)을 저장합니다. 여러 개를 함께
        실행하며 각각을 멤버라고 합니다. 리더인 멤버가 쓰기의 순서를 정하고, 나머지 팔로워는 이를 따릅니다.
  - question:
      ask:
        en: We will cut the power to all three control-plane machines. What happens to the Pods?
        ko: 이제 컨트롤 플레인 세 대의 전원을 모두 끕니다. Pod는 어떻게 될까요?
      subjects: [etcd, kube-scheduler, kube-controller-manager, app=web]
      options:
      - text: {en: They stop in seconds, ko: 몇 초 안에 멈춘다}
        right: saved.soon == 0
        why: {en: "Containers run on the workers, not on the control plane.", ko: 컨테이너는 컨트롤 플레인이 아니라 워커에서 실행됩니다.}
        instead:
          do: [{fault: crash-host, host: "worker-*"}, wait: 5s, save: {soon: apps.web.running}]
          say: {en: Pods stop immediately if their workers lose power., ko: Pod가 바로 멈추는 것은 워커의 전원이 꺼졌을 때입니다.}
      - text: {en: They stop in a minute, ko: 1분 안에 멈춘다}
        right: saved.soon > 0 && apps.web.running == 0
        why: {en: A kubelet keeps its Pods running even when it is cut off., ko: kubelet은 연결이 끊겼다고 Pod를 멈추지 않습니다.}
      - text: {en: They keep running, ko: 계속 실행된다}
        right: apps.web.running == 4
    do:
    - {fault: crash-host, host: "cp-*"}
    - wait: 5s
    - save: {soon: apps.web.running}
    - wait: 70s
    - run: kubectl get pods --request-timeout=3s
    say:
      en: kubectl no longer gets a response, but all four Pods keep running.
      ko: kubectl은 더 이상 응답을 받지 못하지만 Pod 네 개는 계속 실행됩니다.
    subjects: [kubectl, etcd, kube-scheduler, kube-controller-manager, app=web]
    notes:
    - en: >-
        The control plane is the top row: API server, etcd, scheduler and controller manager. Older texts call these
        machines masters. Do not give any hints. If the class is split, press A and have students try to convince their
        neighbours.
      ko: >-
        컨트롤 플레인은 위쪽의 API 서버, etcd, 스케줄러, 컨트롤러 매니저입니다. 예전 자료에서는 마스터 노드라고 부릅니다.
        힌트는 주지 않습니다. 의견이 갈리면 A를 눌러 옆 사람을 설득해 보게 합니다.
    - en: >-
        More than a minute has passed. The control plane makes the decisions, and the workers carry them out. Without
        the control plane, nothing new starts, but whatever is running keeps running. Ask what an operator would notice
        first: kubectl stops responding, and nothing can be deployed or scaled. Customers notice nothing, as long as
        cluster DNS runs on a worker. At the end of the hour, the class will answer this question for every component.
      ko: >-
        1분이 넘게 지났습니다.
        컨트롤 플레인은 결정하고 워커는 실행합니다. 컨트롤 플레인이 없으면 새 일은 없지만 하던 일도 멈추지 않습니다. 운영자가
        무엇을 가장 먼저 알아챌지 물어봅니다. kubectl이 응답하지 않고 배포도 확장도 안 되지만, 클러스터 DNS가 워커에
        있으면 고객은 모릅니다. 수업 끝에는 모든 컴포넌트에 대해 같은 질문에 답해 봅니다.
    explanation:
      en: >-
        The control plane makes the decisions, and the workers run the containers. Without the control plane you cannot
        deploy or scale, but whatever is already running keeps running. Your users may notice nothing, as long as
        cluster DNS runs on a worker.
      ko: >-
        컨트롤 플레인은 결정하고, 컨테이너는 워커가 실행합니다. 컨트롤 플레인이 없으면 배포도 확장도 할 수 없지만 실행
        중인 것은 멈추지 않습니다. 클러스터 DNS가 워커에 있다면 사용자는 장애를 모를 수도 있습니다.
  summary:
  - en: The control plane makes decisions, and the workers run the Pods.
    ko: 컨트롤 플레인은 결정하고, 워커는 Pod를 실행합니다.
  - en: Components talk through the API server. The state is in etcd.
    ko: 컴포넌트는 API 서버를 통해 통신하고, 상태는 etcd에 있습니다.
  - en: Pods keep running even without the control plane.
    ko: 컨트롤 플레인이 멈춰도 실행 중인 Pod는 계속 실행됩니다.

- title: {en: Cluster architecture, ko: 클러스터 아키텍처}
  minutes: 20
  detours: [rest-api, custom-resource, taints, node-affinity, job, garbage-collection, probes,
            container-runtimes, ipvs, network-policy, cluster-dns, dashboard, monitoring]
  opening:
    start: *web
    subjects: [kube-apiserver, kube-scheduler, kube-controller-manager, "worker-*/kubelet", "worker-*/containerd", "worker-*/kube-proxy"]
    notes:
      en: >-
        This part covers what each component does. For now, treat etcd simply as a data store. We look inside it in part
        4.
      ko: >-
        이번에는 어느 컴포넌트가 무슨 일을 하는지 봅니다. etcd는 일단 저장소로만 보고, 내부는 4부에서 다룹니다.
    explanation:
      en: >-
        Kubernetes consists of several small programs, each with one job. This part starts them one at a time, so that
        you can see what each one adds. For now, think of etcd simply as a data store. Part 4 looks inside it.
      ko: >-
        Kubernetes는 역할이 하나씩인 여러 프로그램으로 이루어집니다. 이번에는 이들을 하나씩 켜면서 각각 무슨 일을 하는지
        봅니다. etcd는 일단 저장소로만 보고, 내부는 4부에서 다룹니다.
  steps:
  - start:
      do:
      - {fault: hang-process, component: "*/kube-controller-manager"}
      - {fault: hang-process, component: "*/kube-scheduler"}
      - {fault: hang-process, component: "worker-*/kubelet"}
    do: [run: kubectl create configmap shop]
    say:
      en: kubectl sends a request to the API server and gets a response.
      ko: kubectl이 API 서버에 요청을 보내고, API 서버가 응답합니다.
    show: overview
    subjects: [kubectl]
    only: true
    notes:
      en: >-
        We build up the cluster one component at a time. Components that we have not introduced yet are stopped, not
        just hidden. The API server is the only way into the cluster. It serves a REST API, organized into groups such
        as core, apps, networking, storage and RBAC, and CRDs can add more. It checks who is making the request, whether
        they have permission, and whether the object is valid. It is stateless, so several instances can run behind a
        load balancer.
      ko: >-
        컴포넌트를 하나씩 동작시키며 클러스터를 조립합니다. 나머지는 실제로 멈춰 있습니다. API 서버는 클러스터의
        유일한 입구입니다. Core, Apps, Networking,
        Storage, RBAC 그룹의 REST API를 제공하고 CRD로 확장됩니다. 누가 요청했는지, 권한이 있는지, 오브젝트가 올바른지
        검사합니다. 상태를 갖지 않으므로 로드 밸런서 뒤에 여러 대를 둘 수 있습니다.
    explanation:
      en: >-
        The API server is the cluster's front door: an HTTP API for creating, reading, changing and deleting objects. It
        checks who is making the request, whether they have permission, and whether the object is valid. The components
        that act on objects are stopped for now.
      ko: >-
        API 서버는 클러스터의 입구로, 오브젝트를 생성, 조회, 수정, 삭제하는 HTTP API를 제공합니다. 누가 요청했는지,
        권한이 있는지, 오브젝트가 올바른지 검사합니다. 오브젝트를 보고 동작하는 컴포넌트는 아직 멈춰 있습니다.
  - do: [run: kubectl create deployment web --image=nginx:1.27 --replicas=3, wait: 1s, expect: size(apps.web.pods) == 0]
    say:
      en: etcd stores what we ask for. The Deployment is saved, but nothing else happens.
      ko: etcd는 우리가 요청한 것을 저장합니다. Deployment(디플로이먼트)가 기록되었을 뿐, 다른 일은 일어나지 않습니다.
    show: overview
    subjects: [kubectl, etcd]
    only: true
    notes:
      en: >-
        etcd is a distributed key-value store, and only the API server talks to it. kubectl said "created", yet there is
        no Pod. Kubernetes is declarative: all we have done is store the desired state. Ask which component acts on it.
      ko: >-
        etcd는 분산 키-값 저장소이고 API 서버만 etcd와 통신합니다. kubectl은 "created"라고 했지만 Pod는 하나도 없습니다.
        Kubernetes는 선언적입니다. 원하는 상태를 저장했을 뿐입니다. 그럼 누가 실현할지 물어봅니다.
    explanation:
      en: >-
        kubectl said "created", yet there is no Pod. Kubernetes is declarative: you store the state you want, and other
        components make it happen. The API server is the only component that talks to etcd.
      ko: >-
        kubectl은 "created"라고 했지만 Pod는 없습니다. Kubernetes는 선언적이어서, 원하는 상태를 저장해 두면 다른
        컴포넌트가 그것을 실현합니다. 컴포넌트 중 etcd와 통신하는 것은 API 서버뿐입니다.
  - do: [{fault: resume-process, component: "*/kube-controller-manager"}, wait: apps.web.pending == 3]
    say:
      en: The controller manager sees the Deployment and creates three Pods. They are not on a node yet.
      ko: 컨트롤러 매니저가 Deployment를 보고 Pod 세 개를 만듭니다. 노드는 아직 미정입니다.
    subjects: [etcd, kube-controller-manager]
    only: true
    notes:
      en: >-
        The controller manager runs many controllers: Deployment, ReplicaSet, Node, Job, Namespace, volumes and more.
        Each one compares the actual state with the desired state and acts on the difference. Here the Deployment
        controller created a ReplicaSet, and the ReplicaSet controller created the Pods. So far, the Pods exist only as
        API objects.
      ko: >-
        컨트롤러 매니저 안에는 Deployment, ReplicaSet, Node, Job, Namespace, 볼륨 등 많은 컨트롤러가 있습니다. 각각 원하는
        상태와 실제 상태를 비교해 조정합니다. 방금은 Deployment 컨트롤러가 ReplicaSet을, ReplicaSet 컨트롤러가 Pod를
        만들었습니다. Pod는 아직 오브젝트일 뿐입니다.
    explanation:
      en: >-
        A controller drives one kind of object toward its desired state, and the controller manager runs many
        controllers. One of them created a ReplicaSet for the Deployment, and another created the ReplicaSet's Pods. So
        far, these Pods are just records in etcd.
      ko: >-
        컨트롤러는 한 종류의 오브젝트를 원하는 상태로 맞추며, 컨트롤러 매니저는 이런 컨트롤러를 여럿 실행합니다. 하나가
        Deployment의 ReplicaSet을, 다른 하나가 그 Pod를 만들었습니다. Pod는 아직 etcd의 기록일 뿐입니다.
  - question:
      ask:
        en: Three Pods are waiting for a node. What will the scheduler do when we start it?
        ko: Pod 셋은 노드가 없습니다. 스케줄러를 켜면 무엇을 할까요?
      subjects: [etcd, kube-controller-manager, kube-scheduler]
      only: true
      options:
      - text: {en: Start their containers, ko: 컨테이너를 시작한다}
        right: apps.web.running == 3
        why: {en: Starting containers is the kubelet's job., ko: 컨테이너를 시작시키는 것은 kubelet뿐입니다.}
        instead:
          before: [{fault: resume-process, component: "worker-*/kubelet"}]
          say: {en: "Once the kubelets are running, the containers start.", ko: kubelet이 동작하면 컨테이너가 시작됩니다.}
      - text: {en: Just pick their nodes, ko: 노드만 정해 준다}
        right: apps.web.pending == 0 && apps.web.running == 0
      - text: {en: Wait until a worker asks, ko: 워커가 요청할 때까지 기다린다}
        right: apps.web.pending == 3
        why: {en: It watches for unscheduled Pods itself., ko: 스케줄러는 노드가 없는 Pod를 스스로 감시합니다.}
    do: [{fault: resume-process, component: "*/kube-scheduler"}, wait: apps.web.pending == 0, wait: 8s]
    say:
      en: The scheduler binds each Pod to a node. The Pods stay Pending because the kubelets are stopped.
      ko: 스케줄러가 Pod마다 노드를 바인딩합니다. kubelet이 멈춰 있어 Pod는 계속 대기합니다.
    subjects: [etcd, kube-controller-manager, kube-scheduler, app=web]
    only: true
    notes:
      en: >-
        Scheduling sets just one field, spec.nodeName, which is written through the API server. Ask why it makes sense
        to separate choosing a node from starting the Pod. The scheduler needs a view of all nodes, while starting a
        container involves only one. Since the result is just a field, you can write your own scheduler or set the field
        yourself.
      ko: >-
        스케줄링의 결과는 API 서버를 통해 기록하는 spec.nodeName 필드 하나가 전부입니다. 결정과 실행을 왜 나눴을지
        물어봅니다. 스케줄러는 모든 노드를 봐야 하지만 컨테이너 시작은 노드 하나의 일입니다. 결과가 필드 하나뿐이므로 커스텀
        스케줄러를 만들 수도 있고 필드를 직접 지정할 수도 있습니다.
    explanation:
      en: >-
        Binding a Pod means setting one field, spec.nodeName, through the API server. Choosing a node requires a view of
        the whole cluster. Starting containers involves only one node, so it is left to the kubelet, the agent on each
        node.
      ko: >-
        바인딩은 API 서버를 통해 spec.nodeName 필드 하나를 채우는 일입니다. 노드를 고르려면 클러스터 전체를 봐야 합니다.
        컨테이너 시작은 노드 하나의 일이므로 각 노드의 에이전트인 kubelet이 맡습니다.
  - do: [{fault: resume-process, component: "worker-*/kubelet"}, wait: apps.web.ready == 3]
    say:
      en: Each kubelet sees its Pods, tells the runtime to start them, and reports that they are running.
      ko: kubelet이 자기 노드의 Pod를 보고, 런타임으로 컨테이너를 시작한 뒤 상태를 보고합니다.
    subjects: [etcd, kube-controller-manager, kube-scheduler, "worker-*/kubelet", "worker-*/containerd", app=web]
    only: true
    notes:
      en: >-
        The kubelet is the node's agent. It uses CRI to talk to a runtime such as containerd or CRI-O, which pulls the
        image. CNI plugins set up the Pod's network, and CSI drivers provide its volumes. The kubelet also runs the
        health checks.
      ko: >-
        kubelet은 노드의 에이전트입니다. containerd나 CRI-O 같은 런타임과 CRI로 통신하고, 런타임이 이미지를 받습니다.
        네트워크는 CNI, 볼륨은 CSI가 맡습니다. 헬스 체크도 kubelet이 수행합니다.
    explanation:
      en: >-
        The container runtime, such as containerd or CRI-O, is the program that pulls images and runs containers. The
        kubelet calls it through a standard API, the Container Runtime Interface (CRI). At this point, your application
        is finally running.
      ko: >-
        컨테이너 런타임은 containerd나 CRI-O처럼 이미지를 받아 컨테이너를 실행하는 프로그램입니다. kubelet은 표준 API인
        컨테이너 런타임 인터페이스(CRI)로 런타임을 호출합니다. 이제야 애플리케이션이 실제로 실행됩니다.
  - do: [run: kubectl expose deployment web --port=80, wait: 2s]
    say:
      en: kube-proxy writes rules on its node. These rules spread the Service's traffic across the three Pods.
      ko: kube-proxy는 자기 노드에 규칙을 씁니다. 규칙이 주소 하나를 Pod 세 개로 분산합니다.
    show: service-rules
    subjects: [service/web, worker-1, worker-1/kube-proxy]
    notes:
      en: >-
        Pods come and go, so clients use the Service's virtual address. kube-proxy writes iptables, nftables or IPVS
        rules for it. Stress that kube-proxy's job is to write rules, because a later question depends on this.
      ko: >-
        Pod는 계속 바뀌므로 클라이언트는 서비스의 가상 IP를 씁니다. kube-proxy는 그 주소에 대한 iptables, nftables, IPVS
        규칙 중 하나를 씁니다. '규칙을 쓴다'는 점을 기억해 둡니다.
    explanation:
      en: >-
        Pods come and go, so clients use the Service's stable, virtual address. kube-proxy runs on every node and turns
        each Service and its ready Pods into network rules, using Linux features such as iptables or nftables.
      ko: >-
        Pod는 계속 바뀌므로 클라이언트는 서비스의 고정된 가상 IP를 씁니다. kube-proxy는 모든 노드에서 실행되며, 서비스와
        준비된 Pod의 목록을 iptables나 nftables 같은 리눅스의 네트워크 규칙으로 바꿉니다.
  - do: [wait: 1s]
    say:
      en: Add-ons such as DNS are ordinary Pods.
      ko: DNS 같은 애드온은 평범한 Pod입니다.
    show: node-list
    subjects: [k8s-app=kube-dns]
    notes:
      en: >-
        DNS, the dashboard and monitoring are not part of the core. They are scheduled and restarted like any other
        application.
      ko: DNS, 대시보드, 모니터링은 핵심 컴포넌트가 아니며 다른 애플리케이션처럼 스케줄링되고 재시작됩니다.
    explanation:
      en: >-
        An add-on provides a cluster feature that is not part of the core, such as monitoring or the DNS that resolves
        Service names. It is scheduled and restarted like your own applications, so you debug it with the same commands.
      ko: >-
        애드온은 모니터링이나 서비스 이름을 찾아 주는 DNS처럼 핵심 컴포넌트에 없는 기능을 제공합니다. 일반
        애플리케이션처럼 스케줄링되고 재시작되므로 문제도 같은 명령으로 조사합니다.
  - say:
      en: "That is the whole cluster: the control plane at the top and the workers below."
      ko: 여기까지가 클러스터의 전체 구조입니다. 위는 컨트롤 플레인, 아래는 워커입니다.
    notes:
      en: >-
        Review the chain from kubectl to the container. Have five students take turns naming the next component and what
        it writes. Now that all the pieces are in place, we take a closer look at three of them: the controller manager,
        the workers and the scheduler.
      ko: >-
        kubectl부터 컨테이너까지의 순서를 되짚습니다. 다섯 명이 차례로 다음 컴포넌트와 그것이 기록하는 내용을 말하게 합니다.
        이제 컨트롤러 매니저,
        워커, 스케줄러를 차례로 자세히 봅니다.
    explanation:
      en: >-
        The chain is always the same: the API server stores your Deployment in etcd, controllers create Pods, the
        scheduler picks nodes, and kubelets start the containers. If an application does not start, look for the first
        missing step.
      ko: >-
        순서는 늘 같습니다. API 서버가 Deployment를 etcd에 저장하고, 컨트롤러가 Pod를 만들고, 스케줄러가 노드를 고르고,
        kubelet이 컨테이너를 시작합니다. 애플리케이션이 뜨지 않으면 어느 단계에서 멈췄는지부터 찾습니다.
  - question:
      ask:
        en: We will delete one of these three Pods. What will we see ten seconds later?
        ko: 이제 Pod 세 개 중 하나를 삭제합니다. 10초 뒤에는 어떻게 되어 있을까요?
      do: [save: {pod: "apps.web.pods[0]"}]
      show: applications
      options:
      - text: {en: A new Pod with a new name, ko: 새 이름의 새 Pod가 생긴다}
        right: size(apps.web.pods) == 3 && !(saved.pod in apps.web.pods)
      - text: {en: Only the other two Pods, ko: 나머지 Pod 두 개만 남는다}
        right: size(apps.web.pods) == 2
        why: {en: The desired state is still three Pods., ko: 원하는 상태는 여전히 세 개입니다.}
        instead:
          before: [{fault: crash-process, component: "*/kube-controller-manager"}]
          say: {en: "Without the controller manager, only two Pods remain.", ko: 컨트롤러 매니저가 없으면 Pod는 두 개로 남습니다.}
          show: applications
      - text: {en: "The same Pod, restarted", ko: 같은 Pod가 재시작된다}
        right: saved.pod in apps.web.pods
        why: {en: A deleted Pod never comes back., ko: 삭제된 Pod는 돌아오지 않습니다.}
    do: [{run: "kubectl delete pod ${{ saved.pod }}", background: true}, wait: 10s]
    say:
      en: The ReplicaSet controller counted two Pods instead of three, so it created another.
      ko: ReplicaSet(레플리카셋) 컨트롤러는 Pod가 셋이 아니라 둘인 것을 보고 하나를 새로 만들었습니다.
    show: control-loop
    subjects: ["controller:replicaset", app=web]
    notes:
      en: >-
        This is the control loop: observe, diff, act, repeat. That is all there is to self-healing. The watch event just
        wakes up the controller, which then counts the Pods. As a result, it does the right thing even after a missed
        event or a restart. Ask what it would do if it found four Pods. The same kind of loop rolls out Deployments,
        runs Jobs and collects garbage.
      ko: >-
        이것이 제어 루프입니다. 관찰하고, 비교하고, 조정하기를 반복합니다. 자가 치유는 이 루프의 결과일 뿐입니다. watch
        이벤트는 컨트롤러를 깨울 뿐이고, 컨트롤러는 Pod의 개수를 셉니다. 그래서 이벤트를 놓쳤거나 재시작한 뒤에도 올바르게
        동작합니다. Pod가 네 개라면 어떻게 할지 물어봅니다. Deployment 롤아웃, Job 실행, 가비지 컬렉션도 원하는
        상태만 다를 뿐 같은 루프입니다.
    explanation:
      en: >-
        This is a control loop: observe, compare with the desired state, act, and repeat. That is all there is to
        self-healing. The controller counts the Pods each time, so it does the right thing even after a missed change or
        a restart.
      ko: >-
        관찰하고, 원하는 상태와 비교하고, 조정하기를 반복하는 것이 제어 루프(컨트롤 루프)이며, 자가 치유는 그
        결과입니다. 컨트롤러는 매번 Pod의 개수를 세므로 변경을 놓쳤거나 재시작한 뒤에도 올바르게 동작합니다.
  - question:
      ask:
        en: kube-proxy crashes on every node. Do requests to the Service still get through?
        ko: 모든 노드의 kube-proxy가 죽습니다. 서비스로 보낸 요청은 도착할까요?
      do: [{fault: crash-process, component: "*/kube-proxy"}, wait: 2s]
      subjects: ["worker-*/kube-proxy", app=web]
      options:
      - text: {en: "Yes, as before", ko: 전과 같이 도착한다}
        right: requests.ok > 0 && requests.failed == 0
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
    do: [*requests]
    say:
      en: All six requests reach a Pod. The kernel still applies the rules that kube-proxy left behind.
      ko: 요청 여섯 개가 모두 Pod에 도착합니다. kube-proxy가 써 둔 규칙을 커널이 적용하기 때문입니다.
    show: service-rules
    subjects: ["service:default/web", worker-1]
    notes:
      en: >-
        We saw the same pattern with the control plane. Whatever is already set up keeps working, but nothing gets
        updated. Ask when anyone would notice the failure. It would show up at the next rollout, when the rules point to
        Pods that no longer exist. To demonstrate this, play the branch for the "No" option. In the old userspace mode,
        packets did pass through kube-proxy, which is how it got its name.
      ko: >-
        컨트롤 플레인과 같은 패턴입니다. 이미 설정된 것은 계속 동작하지만 갱신은 되지 않습니다. 이 장애가 언제 드러날지
        물어봅니다. 다음 롤아웃 때, 규칙이 사라진 Pod를 가리키면서 드러납니다. '모두 실패한다'의 브랜치에서 볼 수 있습니다.
        예전 userspace 모드에서는 패킷이 실제로 kube-proxy를 지났고, 이름도 거기서 왔습니다.
    explanation:
      en: >-
        Despite its name, kube-proxy does not carry the traffic: it only configures the Linux kernel. Without it, the
        rules stay in place but are no longer updated. You would notice at the next rollout, when the rules point to
        Pods that no longer exist.
      ko: >-
        이름과 달리 kube-proxy는 트래픽을 직접 전달하지 않고 리눅스 커널을 설정할 뿐입니다. kube-proxy가 없으면 규칙은
        남지만 갱신되지 않습니다. 다음 롤아웃 때 규칙이 사라진 Pod를 가리키면서 장애가 드러납니다.
  - scene: pod-life
    captions: [1, 2, 3]
    notes:
    - en: >-
        Now we look inside a worker. The kubelet does not start processes itself. It calls the runtime through CRI,
        which defines operations on sandboxes, images and containers. Any runtime that implements this interface will
        work. Most clusters use containerd, while Docker Engine needs an adapter.
      ko: >-
        워커의 내부입니다. kubelet은 프로세스를 직접 시작하지 않고 CRI로 런타임을 호출합니다. CRI에는 샌드박스, 이미지,
        컨테이너를 다루는 호출이 있고, 이를 구현한 런타임은 무엇이든 쓸 수 있습니다. 보통 containerd를 쓰며 Docker
        Engine은 어댑터가 필요합니다.
    - en: >-
        The kubelet starts containers in the order given in the Pod's spec. Ask what init containers are useful for.
        Typical answers are waiting for a database and fetching configuration.
      ko: >-
        kubelet은 Pod 스펙에 적힌 순서를 지킵니다. 초기화 컨테이너를 어디에 쓸지 물어봅니다. 데이터베이스를 기다리거나
        설정을 받아 오는 일입니다.
    - en: >-
        This is why the basic unit is the Pod rather than the container. The network belongs to the sandbox, so the
        containers reach each other on localhost, and a restarted container keeps the same address.
      ko: >-
        단위가 컨테이너가 아니라 Pod인 이유입니다. 네트워크는 샌드박스가 갖고 있으므로 컨테이너끼리는 localhost로 통신하고,
        컨테이너가 재시작되어도 주소는 그대로입니다.
    explanation:
    - en: >-
        A sandbox is the isolated environment that the containers in a Pod share. The runtime creates the sandbox and
        calls a network plugin through the Container Network Interface (CNI). Thanks to CRI and CNI, you can choose
        which runtime and network plugin your cluster uses.
      ko: >-
        샌드박스는 한 Pod의 컨테이너들이 함께 쓰는 격리된 환경입니다. 런타임이 샌드박스를 만들고 컨테이너 네트워크
        인터페이스(CNI)로 네트워크 플러그인을 호출합니다. CRI와 CNI 덕분에 런타임과 네트워크를 골라 쓸 수 있습니다.
    - en: >-
        An init container prepares the Pod, for example by waiting for a database or fetching configuration. The kubelet
        always runs init containers first, so the application can assume that the setup is complete.
      ko: >-
        초기화 컨테이너는 데이터베이스를 기다리거나 설정을 받아 오는 등의 준비 작업을 합니다. kubelet이 이 순서를
        지키므로 애플리케이션은 준비가 끝났다고 믿고 시작할 수 있습니다.
    - en: >-
        This is why Kubernetes runs Pods rather than individual containers. The network belongs to the sandbox, so the
        containers reach each other on localhost, and a restarted container keeps the same address.
      ko: >-
        Kubernetes의 실행 단위가 컨테이너가 아니라 Pod인 이유입니다. 네트워크는 샌드박스의 것이므로 컨테이너끼리는
        localhost로 통신하고, 컨테이너가 재시작되어도 주소는 그대로입니다.
  - start:
      do:
      - apply: &probed
          apiVersion: v1
          kind: Pod
          metadata: {name: shop, labels: {app: shop}}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: shop
              image: busybox:1.36
              command: &serving [sh, -c, touch /tmp/ok; sleep 9999]
              readinessProbe: &probe {exec: {command: [cat, /tmp/ok]}, periodSeconds: 2}
      - run: kubectl expose pod shop --port=80
      - wait: apps.shop.ready == 1
      - wait: 10s
    question:
      ask:
        en: The readiness probe is about to fail. What will the kubelet do with the container?
        ko: 지금은 준비성 프로브가 성공합니다. 실패하기 시작하면 kubelet은 컨테이너를 어떻게 할까요?
      show: pod-timeline
      subjects: &readiness [app=shop, "probe:readiness"]
      options:
      - text: {en: Restart it, ko: 재시작한다}
        right: apps.shop.restarts > 0
        why: {en: Only liveness and startup probes trigger a restart., ko: 재시작시키는 것은 활성 프로브와 스타트업 프로브입니다.}
        instead:
          before:
          - run: kubectl delete pod shop
          - apply:
              <<: *probed
              spec:
                terminationGracePeriodSeconds: 1
                containers: [{name: shop, image: "busybox:1.36", command: *serving, livenessProbe: *probe}]
          - wait: apps.shop.ready == 1
          say: {en: "When the same check is used as a liveness probe, the container restarts.", ko: 같은 검사를 활성 프로브로 쓰면 재시작됩니다.}
          show: pod-timeline
          subjects: [app=shop, "probe:liveness"]
      - text: {en: Leave it running, ko: 그대로 둔다}
        right: apps.shop.restarts == 0 && apps.shop.running == 1
    do: [run: kubectl exec shop -- rm /tmp/ok, wait: 20s]
    say:
      en: The container keeps running. The Pod is just marked as not ready and stops receiving Service traffic.
      ko: 컨테이너는 계속 실행됩니다. Pod가 준비되지 않았다고 보고되어 서비스 트래픽만 끊깁니다.
    show: pod-timeline
    subjects: *readiness
    notes:
      en: >-
        The kubelet runs health checks locally, so they continue even without the control plane. A readiness probe
        determines whether the Pod should receive traffic, and a liveness probe determines whether the container should
        be restarted. Ask which of the two should check a database connection. If the liveness probe checked the
        connection, a database outage would restart every container that uses the database.
      ko: >-
        헬스 체크는 노드의 kubelet이 하므로 컨트롤 플레인이 없어도 계속됩니다. 준비성 프로브는 트래픽을 받아도 되는지를, 활성
        프로브는 재시작해야 하는지를 묻습니다. 데이터베이스 연결은 어느 쪽에서 검사해야 할지 물어봅니다. 활성 프로브로 검사하면
        데이터베이스 장애 한 번에 모든 Pod의 컨테이너가 재시작됩니다.
    explanation:
      en: >-
        The kubelet runs the probes on its own node. The readiness probe determines whether a Pod receives traffic, and
        the liveness probe determines whether a container is restarted. Do not check a database in a liveness probe, or
        a database outage will restart every container that has this probe.
      ko: >-
        프로브는 각 노드의 kubelet이 실행합니다. 준비성 프로브는 트래픽을 받을지를, 활성 프로브는 재시작할지를
        결정합니다. 활성 프로브로 데이터베이스를 검사하면 데이터베이스 장애 한 번에 이를 쓰는 컨테이너가 모두
        재시작됩니다.
  - scene: scheduler-decision
    captions: [2, 4]
    notes:
    - en: >-
        The scheduler works in stages. First it filters the nodes by free resources, taints, affinity and topology
        spread. Have the class read out why each node was rejected. If no node is left, the Pod normally stays Pending.
        However, a Pod with a high enough priority can preempt another Pod.
      ko: >-
        스케줄러는 단계적으로 일합니다. 먼저 여유 리소스, 테인트, 어피니티, 토폴로지 분산(토폴로지 분배)으로 노드를
        필터링합니다. 각 노드가 왜 탈락했는지 학생들이 노드에서 읽게 합니다. 남는 노드가 없으면 Pod는 Pending으로 남고,
        우선순위가 높으면 다른 Pod를 선점합니다.
    - en: >-
        Next, the scheduler scores the remaining nodes, picks the best one, and sends a binding to the API server.
        Required rules act as filters, while preferred rules affect the score. Ask whether a Pod moves when a better
        node appears. It never does.
      ko: >-
        이어서 남은 노드에 점수를 매기고, 최고점 노드를 골라 API 서버에 바인딩을 보냅니다. 필수 규칙은 필터이고 선호 규칙은
        점수입니다. 더 좋은 노드가 생기면 Pod가 옮겨 가는지 물어봅니다. 옮겨 가지 않습니다.
    explanation:
    - en: >-
        A request is the CPU or memory that a Pod reserves. A node is ruled out if it has too little capacity left, is
        cordoned (closed to new Pods), or has a taint (a mark that keeps Pods away). If no node passes, the Pod stays
        Pending.
      ko: >-
        요청량은 Pod가 예약하는 CPU나 메모리의 양입니다. 남은 양이 부족하거나, cordon(새 Pod 배치 금지)되었거나,
        테인트(Pod를 막는 표시)가 있는 노드는 제외됩니다. 통과한 노드가 없으면 Pod는 Pending으로 남습니다.
    - en: >-
        Each scheduler plugin scores one factor, such as a node's free capacity. Filters determine where a Pod can run,
        and scores determine where it fits best. The choice is made only once, so the Pod does not move when a better
        node appears.
      ko: >-
        스케줄러의 플러그인은 노드의 여유 공간 같은 기준을 하나씩 평가합니다. 필터는 실행할 수 있는 노드를, 점수
        매기기(스코어링)는 그중 가장 알맞은 노드를 가립니다. 선택은 한 번뿐이어서 더 좋은 노드가 생겨도 Pod는 옮겨 가지
        않습니다.
  - scene: apiserver-crash
    captions: [1, 2, 3]
    notes:
    - en: >-
        So far we have talked as if there were one API server. In fact there are three behind a load balancer. kubectl
        and the workers know only the load balancer's address.
      ko: >-
        지금까지 API 서버를 하나처럼 말했지만 실제로는 셋입니다. kubectl과 워커는 로드 밸런서의 주소만 압니다.
    - en: >-
        Point out which server handled the write. Ask what would be lost if that server crashed now.
      ko: >-
        어느 서버가 쓰기를 받았는지 봐 둡니다. 지금 그 서버가 죽으면 무엇을 잃을지 물어봅니다.
    - en: >-
        Nothing is lost. API servers are stateless, so any of them can handle a request. This provides both availability
        and scalability. Ask whether three schedulers could share their work in the same way. Two schedulers might
        promise the same free CPU to different Pods, so only one scheduler is active. The others wait to take over its
        Lease. We return to this in the closing discussion.
      ko: >-
        아무것도 잃지 않습니다. API 서버는 무상태이므로 어느 것이든 응답할 수 있고, 고가용성과 수평 확장이 모두 여기서
        나옵니다. 스케줄러도 같은 방식으로 셋을 둘 수 있을지 물어봅니다. 둘이 동시에 일하면 같은 여유 CPU를 두 Pod에 줄 수
        있으므로 하나만 일하고 나머지는 Lease를 기다립니다. 마지막 토론에서 다시 다룹니다.
    explanation:
    - en: >-
        A single API server would be a single point of failure, so this cluster has three. kubectl and the workers know
        only the address of a load balancer, which forwards each connection to one of the servers.
      ko: >-
        API 서버가 하나뿐이면 단일 장애점이 되므로 이 클러스터에는 셋이 있습니다. kubectl과 워커는 로드 밸런서의 주소만
        알고, 로드 밸런서가 각 연결을 그중 하나에 전달합니다.
    - en: >-
        The API server that receives a write does not store it on its own disk. It passes the object to etcd and reports
        success once etcd confirms the write.
      ko: >-
        쓰기를 받은 API 서버는 오브젝트를 자기 디스크에 저장하지 않습니다. etcd에 전달하고, etcd가 저장을 확인한 뒤에야
        성공을 응답합니다.
    - en: >-
        API servers are stateless: all their data lives in etcd. If a server crashes, its clients simply reconnect. That
        is also why API servers can be upgraded one at a time while the cluster stays available.
      ko: >-
        API 서버는 자기만 가진 데이터가 없는 무상태 서버입니다. 접속한 서버가 죽으면 클라이언트는 다시 연결하기만 하면
        됩니다. 클러스터를 멈추지 않고 한 대씩 업그레이드할 수 있는 것도 이 때문입니다.
  - start: *web
    question:
      ask:
        en: A worker loses power. How long until its Pod is replaced?
        ko: 워커 하나의 전원이 꺼집니다. 대체 Pod가 실행되기까지 얼마나 걸릴까요?
      do: [save: {node: "apps.web.nodes[0]", old: apps.web.pods}, {fault: crash-host, host: "${{ saved.node }}"}, wait: 1s]
      subjects: [kube-controller-manager, app=web]
      options:
      - text: {en: A few seconds, ko: 몇 초}
        right: seconds < 30
        why: {en: A silent node might just be slow., ko: 응답 없는 노드가 그저 느린 것일 수도 있습니다.}
      - text: {en: About a minute, ko: 1분쯤}
        right: seconds >= 30 && seconds < 180
        why: {en: "By then the node is NotReady, but its Pods wait longer.", ko: 그때 NotReady가 되지만 Pod는 더 기다립니다.}
        instead:
          before:
          - run: &impatient >-
              kubectl patch deployment web -p '{"spec": {"template": {"spec": {"tolerations":
              [{"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 10}]}}}}'
          - run: kubectl rollout status deployment web
          say: {en: "With tolerationSeconds set to 10, it takes about a minute.", ko: tolerationSeconds가 10이면 1분쯤 걸립니다.}
      - text: {en: About six minutes, ko: 6분쯤}
        right: seconds >= 180
    do: [wait: "apps.web.ready == 3 && !(saved.node in apps.web.nodes)"]
    say:
      en: Kubernetes waits briefly for the node to respond, then waits another 300 seconds before evicting the Pod.
      ko: 대부분은 기다리는 시간입니다. 노드를 잠깐 기다린 뒤, Pod를 300초 기다립니다.
    show: story
    subjects: ["pod/${{ apps.web.pods.filter(p, !(p in saved.old))[0] }}"]
    notes:
      en: >-
        Self-healing is slow on purpose. For availability you need replicas on several nodes, not faster recovery. From
        the outside, a dead node and a node behind a broken link look the same. If Pods were replaced immediately, every
        brief network glitch would move a whole node's workload, and two copies of a database might end up running. Ask
        students which of their own applications could afford to be down for six minutes.
      ko: >-
        자가 치유는 일부러 느립니다. 가용성은 빠른 복구가 아니라 여러 노드에 둔 레플리카로 확보합니다. 밖에서 보면 죽은
        노드와 링크가 끊긴 노드는 구별되지 않습니다. 즉시 교체한다면 짧은 네트워크 장애마다 노드 하나의 작업이 통째로
        옮겨 가고, 데이터베이스가 중복 실행될 수도 있습니다. 학생들의 애플리케이션 중 6분을 기다릴 수 있는 것이 있는지
        물어봅니다.
    explanation:
      en: >-
        A dead node and a broken link look the same, so Kubernetes waits on purpose. After nearly a minute the node is
        marked NotReady. A default Pod setting, called a toleration, then delays eviction by another 300 seconds. To
        keep an application available, run replicas on several nodes.
      ko: >-
        죽은 노드와 링크가 끊긴 노드는 구별되지 않으므로 일부러 기다립니다. 1분 가까이 지나면 노드가 NotReady가 되고,
        Pod의 기본 설정인 톨러레이션에 따라 300초를 더 기다립니다. 가용성이 필요하면 레플리카를 여러 노드에 둡니다.
  - scene: load-balancer
    captions: [1, 2]
    notes:
    - en: >-
        The last component exists only in cloud clusters. The cloud controller manager contains the provider-specific
        code for nodes, routes and load balancers, while CSI drivers handle disks. This keeps the rest of Kubernetes the
        same everywhere.
      ko: >-
        마지막 컴포넌트는 클라우드에만 있습니다. 노드, 라우트, 로드 밸런서를 다루는 공급자별 코드는 클라우드 컨트롤러 매니저에,
        디스크를 다루는 코드는 CSI 드라이버에 있습니다. 그래서 나머지는 어디서나 같습니다.
    - en: >-
        This is the same control loop, now acting on the cloud. Ask what happens to a LoadBalancer Service on a plain
        kubeadm cluster. Its external address stays pending forever.
      ko: >-
        같은 제어 루프가 클라우드를 조정할 뿐입니다. kubeadm만으로 만든 클러스터에서는 어떻게 될지 물어봅니다. 주소가 계속
        pending으로 남습니다.
    explanation:
    - en: >-
        The cloud controller manager contains the provider-specific code for nodes, routes and load balancers. This
        keeps the rest of Kubernetes the same everywhere. A zone is a part of the cloud, such as a data center, that can
        fail independently.
      ko: >-
        노드, 라우트, 로드 밸런서를 다루는 클라우드 공급자별 코드는 클라우드 컨트롤러 매니저에 있습니다. 그래서 나머지는
        어디서나 같습니다. 존은 데이터 센터처럼 장애가 따로 발생하는 클라우드의 구역입니다.
    - en: >-
        This is the same control loop, but it acts on the cloud's API. Kubernetes has no external load balancer of its
        own. In a cluster without such a controller, the Service's external address stays pending.
      ko: >-
        같은 제어 루프가 이번에는 클라우드의 API를 호출합니다. Kubernetes 자체에는 외부 로드 밸런서가 없으므로, 이런
        컨트롤러가 없는 클러스터에서는 서비스의 외부 주소가 계속 pending으로 남습니다.
  summary:
  - en: Controllers drive the actual state toward the desired state.
    ko: 컨트롤러는 실제 상태를 원하는 상태(의도한 상태)에 계속 맞춥니다.
  - en: The scheduler picks a node, and the kubelet there starts the Pod.
    ko: 스케줄러가 노드를 고르면 그 노드의 kubelet이 Pod를 시작합니다.
  - en: kube-proxy writes rules, and the kernel forwards the packets.
    ko: kube-proxy는 규칙을 쓰고, 패킷은 커널이 전달합니다.
  - en: By default, a dead node's Pods are replaced after about six minutes.
    ko: 죽은 노드의 Pod는 기본 설정에서 약 6분 뒤에 교체됩니다.

- title: {en: How components communicate, ko: 컴포넌트 간 통신}
  minutes: 15
  detours: [relist, identity-providers, roles, authorizers, kubelet-certificate, admission-webhook, quota]
  opening:
    subjects: [kubectl, kube-apiserver]
    notes:
      en: >-
        We now move from the boxes to the lines between them. Almost all of the lines end at the API server.
      ko: >-
        이제 컴포넌트 사이의 연결을 봅니다. 거의 모든 연결이 API 서버로 모입니다.
    explanation:
      en: >-
        You now know what each component does. This part is about the connections between them: how a component learns
        that it has work to do, and how the API server decides whom to trust.
      ko: >-
        각 컴포넌트의 역할을 알았으니 이제 그 사이의 연결을 봅니다. 컴포넌트가 할 일이 생긴 것을 어떻게 아는지, API
        서버가 누구를 믿을지 어떻게 판단하는지 살펴봅니다.
  steps:
  - scene: pod-creation
    notes:
    - en: >-
        This sequence diagram shows the messages exchanged as the simulated cluster creates a Pod. There are three
        phases: store, schedule and run. In the first phase, the API server does not respond until etcd confirms the
        write. Ask what "created" means at this point. The object exists, but no node has been chosen and no container
        is running. Then ask which component acts next, and how it finds out about the Pod.
      ko: >-
        시뮬레이션한 클러스터가 Pod를 만들 때 오간 메시지를 그린 시퀀스 다이어그램입니다. 저장, 스케줄링, 실행의 세
        구간이 있습니다. 첫 구간에서 API 서버는 etcd가 쓰기를 확인한 뒤에야 응답합니다. 이 순간의 "created"가 무슨
        뜻인지 물어봅니다. 오브젝트만 있을 뿐 노드도 컨테이너도 없습니다. 다음에는 누가 움직이고 그것을 어떻게 알지
        물어봅니다.
    - en: >-
        Nothing calls the scheduler. It opened a watch when it started, and the new Pod arrives on that watch as an
        event. The scheduler's decision is just another write through the API server. Ask again which component is next.
      ko: >-
        스케줄러를 호출한 쪽은 없습니다. 스케줄러가 시작할 때 열어 둔 watch로 새 Pod가 이벤트로 도착합니다. 그 결정도
        API 서버를 거치는 쓰기 하나입니다. 다음은 누구일지 다시 물어봅니다.
    - en: >-
        Each kubelet watches only the Pods assigned to its node. The call to the runtime is local, over a socket on that
        machine. The kubelet then writes what it sees into the Pod's status.
      ko: >-
        kubelet은 자기 노드에 배정된 Pod만 watch합니다. 런타임 호출은 그 머신의 소켓으로 하는 로컬 호출입니다. 그런
        다음 kubelet은 관찰한 것을 Pod의 status에 기록합니다.
    - en: >-
        Count the writes to etcd with the class: the spec, the binding and the status. This picture is also a tool for
        troubleshooting. Ask where to look if a Pod is Pending and has no node (the scheduler). Then ask where to look
        if it has a node but no container (the kubelet).
      ko: >-
        etcd 쓰기를 함께 세어 봅니다. 스펙, 바인딩, 상태 세 번입니다. 이 그림은 장애를 찾는 도구이기도 합니다. 노드 없이
        Pending인 Pod와, 노드는 있는데 컨테이너가 없는 Pod가 각각 어느 구간에서 막힌 것인지 물어봅니다. 앞의 것은
        스케줄러를, 뒤의 것은 kubelet을 살펴봐야 합니다.
    explanation:
    - en: >-
        A Pod starts in three phases: store, schedule and run. kubectl gets its response after the first phase, so
        "created" means only that the object exists. No node has been chosen, and no container is running.
      ko: >-
        Pod는 저장, 스케줄링, 실행의 세 단계를 거쳐 시작됩니다. kubectl은 첫 단계가 끝나면 응답을 받습니다. 따라서
        "created"는 오브젝트가 생겼다는 뜻일 뿐, 아직 노드도 컨테이너도 없습니다.
    - en: >-
        A watch is a request that stays open so that the API server can send each change as it happens. The scheduler
        opened one when it started. The scheduler's decision is just one more write to the Pod.
      ko: >-
        watch는 계속 열려 있는 요청으로, API 서버는 변경이 생길 때마다 이를 통해 알려 줍니다. 스케줄러는 시작할 때
        watch를 열어 두었습니다. 스케줄러의 결정도 Pod에 대한 쓰기 하나일 뿐입니다.
    - en: >-
        Each kubelet watches only the Pods assigned to its node. The kubelet's call to the runtime never leaves the
        node. The kubelet then writes what it sees into the Pod's status, which is what kubectl get pods shows you.
      ko: >-
        kubelet은 자기 노드에 배정된 Pod만 watch합니다. 런타임 호출은 그 머신 안에서 이루어집니다. 그런 다음 관찰한
        내용을 Pod의 status에 기록하며, kubectl get pods가 보여 주는 것이 이 내용입니다.
    - en: >-
        Each phase leaves a write in etcd: the spec, the binding and the status. Knowing this helps with
        troubleshooting. If a Pod is Pending without a node, look at the scheduler. If it has a node but no container,
        look at that node's kubelet.
      ko: >-
        단계마다 스펙, 바인딩, 상태가 차례로 etcd에 기록되므로 장애를 찾는 단서가 됩니다. 노드 없이 Pending이면
        스케줄러를, 노드는 있는데 컨테이너가 없으면 그 노드의 kubelet을 살펴봅니다.
  - question:
      ask:
        en: The scheduler's machine is cut off from all workers. Does a new Pod still start?
        ko: 스케줄러가 있는 머신과 모든 워커 사이의 링크를 끊습니다. 새 Pod가 시작될까요?
      do: [{fault: cut-link, host: "worker-*", peer: "${{ leaders.scheduler }}"}, wait: 1ms]
      show: links
      subjects: [kube-scheduler, "worker-*/kubelet"]
      options:
      - text: {en: "Yes, it starts", ko: 시작된다}
        right: apps.new.running == 1
      - text: {en: "No, it is never scheduled", ko: 노드를 배정받지 못한다}
        right: apps.new.pending == 1
        why: {en: The scheduler learns about nodes from the API server., ko: 스케줄러는 노드 정보를 API 서버에서 받습니다.}
        instead:
          do: [{fault: crash-process, component: "*/kube-scheduler"}, run: kubectl run new --image=nginx:1.27, wait: 10s]
          say: {en: "With no scheduler running, the Pod is never assigned a node.", ko: 실행 중인 스케줄러가 없으면 노드를 배정받지 못합니다.}
      - text: {en: "No, the kubelet is never told", ko: kubelet이 통보받지 못한다}
        right: apps.new.pending == 0 && apps.new.running == 0
        why: {en: The scheduler never calls a kubelet., ko: 스케줄러는 kubelet을 호출하지 않습니다.}
    do:
    - run: kubectl run new --image=nginx:1.27
    - wait: apps.new.ready == 1 || seconds > 20
    say:
      en: The Pod runs. The scheduler and the kubelet each talk to the API server, never to each other.
      ko: Pod가 실행됩니다. 스케줄러와 kubelet은 각자 API 서버와 통신할 뿐, 서로 통신하지 않습니다.
    subjects: [kube-scheduler, "${{ apps.new.nodes + ['etcd'] }}", run=new]
    notes:
      en: >-
        Components share state instead of calling each other, so each can fail, restart or be replaced independently.
        Return to the guesses you collected at the start. The price of this design is that every component must be able
        to reach the API server, which in turn must check every request. The rest of this part covers those two points.
      ko: >-
        컴포넌트는 서로 호출하지 않고 상태를 공유합니다. 그래서 각각 따로 죽고, 재시작하고, 교체될 수 있습니다. 처음에 적어 둔
        생각으로 돌아갑니다. 이 설계의 대가로 API 서버는 모두가 접근할 수 있어야 하고 모두를 검사해야 합니다. 이 부분의
        나머지는 그 두 가지에 대한 것입니다.
    explanation:
      en: >-
        Components share objects instead of calling each other, so each can fail, restart or be replaced independently.
        The price is that every component must be able to reach the API server, which in turn must check every request.
      ko: >-
        컴포넌트는 서로 호출하는 대신 오브젝트를 공유하므로 하나씩 따로 재시작하거나 교체할 수 있습니다. 그 대신 모든
        컴포넌트가 API 서버에 접속할 수 있어야 하고, API 서버는 그 모두를 검사해야 합니다.
  - scene: watch
    captions: [1, 2, 3]
    notes:
    - en: >-
        How does a component find out about a change if nothing calls it? Compare two clients. Both list the objects
        once and keep a cache. One then polls repeatedly. The other client opens a watch, which is a long-running
        request that streams changes.
      ko: >-
        아무도 호출해 주지 않는데 변경을 어떻게 알까요? 두 클라이언트를 비교합니다. 둘 다 목록을 한 번 읽어 캐시에 둡니다. 그
        뒤 하나는 계속 다시 묻고, 다른 하나는 응답이 계속 열려 있는 요청인 watch를 엽니다.
    - en: >-
        The event carries only the changed object and its version. If the connection drops, the client resumes from that
        version. If the version is too old, the client fetches the whole list again.
      ko: >-
        이벤트에는 바뀐 오브젝트와 그 버전만 담깁니다. 연결이 끊기면 그 버전부터 이어 받고, 버전이 너무 오래되었으면 목록을 다시
        읽습니다.
    - en: >-
        Have the class estimate the load if 5,000 kubelets polled once a second. Instead of polling, every controller
        reads from its own cache, which puts no load on the API server. The trade-off is that the cache may lag slightly
        behind.
      ko: >-
        kubelet 5,000개가 1초마다 폴링하면 비용이 얼마일지 추정해 보게 합니다. 모든 컨트롤러는 대신 이런 캐시에서
        읽으므로 API 서버에 부담을 주지 않습니다. 그 대가로 캐시는 조금 늦을 수 있습니다.
    explanation:
    - en: >-
        A cache is the client's own in-memory copy of the objects. There are two ways to keep it up to date: polling
        (asking again at regular intervals) and watching.
      ko: >-
        캐시는 클라이언트가 자기 메모리에 두는 오브젝트의 사본입니다. 캐시를 최신으로 유지하는 방법은 두 가지입니다.
        일정한 간격으로 다시 묻는 폴링과 watch입니다.
    - en: >-
        The event carries only the changed object and its version. If the connection drops, the client resumes from the
        last version it saw. If that version is too old, the client fetches the whole list again.
      ko: >-
        이벤트에는 바뀐 오브젝트와 그 버전만 담깁니다. 연결이 끊기면 클라이언트는 마지막으로 본 버전부터 이어 받습니다.
        그 버전이 너무 오래되었으면 전체 목록을 다시 읽습니다.
    - en: >-
        If 5,000 kubelets polled once a second, the API server would send 5,000 lists a second. Instead, components read
        from a cache that a watch keeps up to date. The trade-off is that the cache may lag slightly behind.
      ko: >-
        kubelet 5,000개가 1초마다 폴링하면 API 서버는 매초 목록 5,000개를 보내야 합니다. 그래서 컴포넌트는 watch로
        갱신되는 캐시에서 읽습니다. 그 대신 캐시는 조금 늦을 수 있습니다.
  - scene: tls-links
    captions: [1, 2, 4]
    notes:
    - en: >-
        Since everything passes through the API server, it has to be secure. Every connection to it uses TLS. When you
        browse the web, only the server presents a certificate. Here, the control-plane components and the kubelets
        present certificates too. Pods send a token instead.
      ko: >-
        모든 것이 입구 하나를 지나므로 그 입구가 안전해야 합니다. 입구로 가는 연결은 모두 TLS를 씁니다. 브라우저에서는 서버만
        인증서를 제시하지만 여기서는 컨트롤 플레인과 kubelet도 자기 인증서를 제시합니다. Pod는 대신 토큰을 보냅니다.
    - en: >-
        The name in a certificate is the component's identity. Ask why etcd has its own certificate authority. Without a
        separate authority, any kubelet's certificate would grant access to etcd and every Secret in it, bypassing all
        the API server's checks.
      ko: >-
        인증서의 이름이 곧 컴포넌트의 신원입니다. etcd가 왜 인증 기관을 따로 두는지 물어봅니다. 그렇지 않으면 아무
        kubelet의 인증서로도 etcd에 접속해, 뒤에 나올 검사를 모두 건너뛰고 모든 Secret을 읽을 수 있습니다.
    - en: >-
        Kubelets renew their client certificates automatically. The control-plane certificates that kubeadm issues
        expire after a year unless the cluster is upgraded. Expired certificates are a common cause of outages. After
        the TLS handshake, a request goes through three checks: authentication, authorization and admission.
      ko: >-
        kubelet은 클라이언트 인증서를 자동으로 갱신합니다. kubeadm이 만든 컨트롤 플레인 인증서는 업그레이드하지 않으면 1년 뒤
        만료되며 흔한 장애 원인입니다. TLS 다음에는 인증, 권한 부여, 승인 제어의 세 검사가 있습니다.
    explanation:
    - en: >-
        TLS, the encryption behind HTTPS, protects connections to the API server. A certificate states its owner's name
        and is signed by a certificate authority (CA). If you trust the authority, you can trust the name.
      ko: >-
        API 서버로 가는 연결은 HTTPS에도 쓰이는 암호화 방식인 TLS로 보호합니다. 인증서에는 소유자의 이름이 적혀 있고
        인증 기관(CA)이 서명합니다. 그 인증 기관을 신뢰하면 이름도 믿을 수 있습니다.
    - en: >-
        On the web, usually only the server proves who it is. Here the client proves its identity too. This is called
        mutual TLS. If etcd trusted the cluster's authority, any kubelet's certificate could be used to read every
        Secret directly.
      ko: >-
        웹에서는 보통 서버만 신원을 증명하지만 여기서는 클라이언트도 증명합니다. 이를 상호 TLS라고 합니다. etcd가
        클러스터의 인증 기관을 신뢰한다면 어느 kubelet의 인증서로든 모든 Secret을 직접 읽을 수 있습니다.
    - en: >-
        The name in the certificate is the kubelet's user name, so the API server can tell the nodes apart. Certificates
        expire. Kubelets renew their certificates automatically, but forgotten control-plane certificates are a common
        cause of outages.
      ko: >-
        인증서의 이름이 kubelet의 사용자 이름이므로 API 서버는 노드를 구별할 수 있습니다. 인증서는 만료됩니다. kubelet은
        자동으로 갱신하지만, 컨트롤 플레인 인증서는 갱신을 잊어 장애가 나는 일이 흔합니다.
  - question:
      ask:
        en: A RoleBinding lets the user lee list Pods. The user jane has no binding. Can she list them too?
        ko: lee는 바인딩이 있어 Pod를 조회합니다. 바인딩이 없는 사용자 jane도 조회할 수 있을까요?
      do: [run: kubectl create rolebinding lee --clusterrole=view --user=lee, wait: 1s, run: kubectl get pods --as lee]
      show: access
      subjects: [request]
      options:
      - text: {en: "Yes, nothing forbids it", ko: 금지하는 규칙이 없으니 된다}
        right: last.ok
        why: {en: RBAC denies anything that no rule allows., ko: RBAC에는 허용하는 규칙만 있습니다.}
        instead:
          before: [run: kubectl create rolebinding jane --clusterrole=view --user=jane, wait: 1s]
          say: {en: "Once she is bound to the view role, she can list Pods.", ko: view Role에 바인딩하면 조회할 수 있습니다.}
      - text: {en: "No: 401 Unauthorized", ko: 401 Unauthorized로 거부된다}
        right: last.output.contains('Unauthorized')
        why: {en: 401 means that authentication failed., ko: 401은 인증에 실패했다는 뜻입니다.}
      - text: {en: "No: 403 Forbidden", ko: 403 Forbidden으로 거부된다}
        right: last.output.contains('Forbidden')
    do: [run: kubectl get pods --as jane]
    say:
      en: She passes authentication, but authorization finds no rule that allows her request.
      ko: 인증은 통과하지만, 권한 부여(인가) 단계에서 허용하는 규칙을 찾지 못해 거부됩니다.
    show: request
    subjects: [request]
    notes:
      en: >-
        Authentication establishes who you are, using a certificate, a ServiceAccount token, OIDC, a webhook or a proxy.
        Authorization decides what you are allowed to do, usually through RBAC. Requests are denied by default.
        Kubernetes does not store users, so the user name comes from the credentials. Here the administrator
        impersonates jane with --as. A Role lists the verbs allowed on resources, and a binding grants that Role to a
        user or group. Ask the class what jane is missing, then play the branch for the "Yes" option. Kubelets and
        programs running in Pods are users too, and the first two detours show their permissions.
      ko: >-
        인증은 누구인지를 묻습니다. 인증서, 서비스 어카운트 토큰, OIDC, 웹훅, 프록시로 확인합니다. 권한 부여는 무엇을 할 수
        있는지를 묻고 보통 RBAC을 씁니다. 기본값은 거부입니다. Kubernetes는 사용자를 저장하지 않습니다. 이름은 자격
        증명에서 나오며, 여기서는 관리자가 --as로 jane을 가장합니다.
        Role은 리소스에 대한 동작의 목록이고, 바인딩이 그것을 사용자나 그룹에 줍니다. jane에게 무엇이
        빠졌는지 말해 보게 한 뒤 '된다'는 선택지의 브랜치를 실행합니다. Pod 안의 프로그램과 kubelet도 사용자입니다.
        이들의 권한은 처음 두 곁가지에서 볼 수 있습니다.
    explanation:
      en: >-
        Authentication establishes who you are, and returns 401 if it fails. Authorization decides what you are allowed
        to do, and returns 403 if it denies the request. In role-based access control (RBAC), a role lists the allowed
        actions, and a binding grants the role to a user. Everything else is denied.
      ko: >-
        인증은 누구인지 확인하며 실패하면 401입니다. 권한 부여는 무엇을 할 수 있는지 확인하며 실패하면 403입니다. 역할
        기반 접근 제어(RBAC)에서는 허용할 동작을 Role(롤)에 적고 바인딩으로 사용자에게 줍니다. 그 밖의 요청은
        거부됩니다.
  - scene: service-account
    detour: {en: A Pod's identity and permissions, ko: Pod의 신원과 권한}
    captions: [1, 3, 4]
    notes:
    - en: >-
        Programs in Pods need an identity too. The kubelet mounts a token for the Pod's ServiceAccount into each
        container. The token is signed, so the API server can verify it without a password list.
      ko: >-
        Pod 안의 프로그램도 신원이 필요합니다. kubelet은 Pod의 서비스 어카운트 토큰을 컨테이너에 넣어 줍니다. 서명된
        토큰이므로 API 서버는 비밀번호 목록 없이 검증할 수 있습니다.
    - en: >-
        Follow the chain: subject, binding, role, rule. The same role can be bound to many subjects. A RoleBinding
        applies to one namespace, while a ClusterRoleBinding applies to the whole cluster.
      ko: >-
        주체, 바인딩, Role, 규칙의 순서로 따라갑니다. 같은 Role을 여럿에게 바인딩할 수 있습니다. RoleBinding은
        네임스페이스 하나에서, ClusterRoleBinding은 클러스터 전체에서 유효합니다.
    - en: >-
        This is the principle of least privilege. Ask what an attacker would gain by breaking into this Pod. Then ask
        what would change if someone had bound its account to cluster-admin just to make an error go away.
      ko: >-
        최소 권한 원칙입니다. 이 Pod에 침입한 공격자가 무엇을 얻을지, 오류를 없애려고 이 계정을 cluster-admin에
        바인딩했다면 어떨지 물어봅니다.
    explanation:
    - en: >-
        A ServiceAccount is an identity for programs. This one is called robot. The kubelet mounts a token for the Pod's
        account into its containers. The token is a signed string that identifies the account, so the API server does
        not need a list of passwords.
      ko: >-
        서비스 어카운트는 프로그램을 위한 신원이며, 여기서는 robot입니다. kubelet이 그 토큰을 Pod의 컨테이너에 넣어
        줍니다. 토큰은 어카운트 이름을 담아 서명한 문자열이므로 API 서버는 비밀번호 목록 없이 검증합니다.
    - en: >-
        Permissions follow a chain: account, binding, role, rule. One role can be bound to many users and accounts. A
        RoleBinding applies to one namespace, while a ClusterRoleBinding applies to the whole cluster.
      ko: >-
        권한은 어카운트, 바인딩, Role, 규칙의 순서로 이어집니다. Role 하나를 여러 사용자와 어카운트에 바인딩할 수
        있습니다. RoleBinding은 네임스페이스 하나에서, ClusterRoleBinding은 클러스터 전체에서 유효합니다.
    - en: >-
        This is the principle of least privilege: give a program only what it needs. An attacker who breaks into a Pod
        gets all the permissions of its account. Never grant the all-powerful cluster-admin role just to make an error
        go away.
      ko: >-
        프로그램에 필요한 권한만 주는 것이 최소 권한 원칙입니다. Pod에 침입한 공격자는 그 어카운트의 권한을 얻습니다.
        그러므로 오류를 없애려고 모든 권한을 가진 cluster-admin을 바인딩해서는 안 됩니다.
  - scene: who-may
    detour: {en: What a kubelet can read, ko: kubelet이 읽을 수 있는 범위}
    captions: [4]
    notes:
      en: >-
        Components are users too. Each component gets only the permissions it needs, so a compromised node cannot read
        data from the whole cluster.
      ko: 컴포넌트도 사용자입니다. 필요한 권한만 받으므로 노드 하나를 탈취당해도 클러스터 전체를 읽을 수 없습니다.
    explanation:
      en: >-
        The Node authorizer works alongside RBAC and handles requests from kubelets. It lets each kubelet read only what
        its own Pods need, such as their Secrets. An attacker who takes over one node therefore cannot read everything
        in the cluster.
      ko: >-
        Node authorizer는 RBAC과 별도로 kubelet의 권한을 검사합니다. Secret 등은 자기 노드의 Pod에 필요한 것만
        허용합니다. 그래서 노드 하나를 탈취한 공격자도 클러스터 전체를 읽을 수는 없습니다.
  - scene: admission
    captions: [2, 3]
    notes:
    - en: >-
        The third check looks at the object itself and does not apply to reads. Admission can reject a request that RBAC
        has allowed. Webhooks, policies and quotas plug in here.
      ko: >-
        세 번째 검사는 오브젝트 자체를 보며, 읽기 요청에는 적용되지 않습니다. RBAC이 허용한 요청도 승인 제어가 거부할 수 있습니다.
        웹훅, 정책, 쿼터가 여기에 붙습니다.
    - en: >-
        Mutating admission can change objects. Point out the added tolerations, which explain the 300-second wait in the
        earlier question. Ask why mutation comes before validation. If mutation came after validation, a change could
        break a rule that had already been checked.
      ko: >-
        변형 단계는 오브젝트를 바꾸기도 합니다. 추가된 톨러레이션을 가리킵니다. 앞의 질문에 나온 300초가 여기서 들어간 것입니다.
        왜 변형이 검증보다 먼저인지 물어봅니다. 순서가 반대면 이미 검사한 규칙을 변형이 깨뜨릴 수 있습니다.
    explanation:
    - en: >-
        Admission is the third check, after authentication and authorization. It looks at the content of a write and can
        reject a request that RBAC has allowed. Here the Pod refers to a priority class, an object that defines how
        important a Pod is.
      ko: >-
        승인 제어는 인증과 권한 부여에 이은 세 번째 검사입니다. 쓰기 요청의 내용을 보며, RBAC이 허용한 요청도 거부할 수
        있습니다. 여기서 Pod가 지정한 우선순위 클래스(프라이어리티클래스)는 Pod의 중요도를 정하는 오브젝트입니다.
    - en: >-
        Mutating admission changes an object before it is stored. The tolerations added here are the reason a Pod stays
        on a dead node for 300 seconds. Validating admission comes afterwards, so that it checks the final object.
      ko: >-
        변형 승인은 오브젝트를 저장하기 전에 수정합니다. 죽은 노드의 Pod가 300초를 기다린 것은 여기서 추가된 톨러레이션
        때문입니다. 검증 승인은 최종 오브젝트를 검사해야 하므로 그다음에 실행됩니다.
  - start:
      do:
      - run: kubectl create quota small --hard=pods=2
      - run: kubectl create deployment web --image=nginx:1.27 --replicas=2
      - wait: apps.web.ready == 2
    question:
      ask:
        en: The Deployment's two Pods use up the quota. What happens if you scale to four replicas?
        ko: Deployment의 Pod 두 개로 쿼터가 가득 찼습니다. 넷으로 늘리면 어떻게 될까요?
      show: quota
      options:
      - text: {en: kubectl gets an error, ko: kubectl이 오류를 받는다}
        right: "!last.ok"
        why: {en: kubectl only changes the replica count., ko: kubectl은 숫자를 바꿀 뿐 Pod를 만들지 않습니다.}
      - text: {en: Only two Pods exist, ko: Pod는 둘뿐이다}
        right: last.ok && size(apps.web.pods) == 2
      - text: {en: "Two Pods run, two are Pending", ko: 둘은 실행되고 둘은 Pending}
        right: last.ok && size(apps.web.pods) == 4
        why: {en: A rejected Pod is never stored., ko: 거부된 Pod는 저장되지도 않습니다.}
    do: [run: kubectl scale deployment web --replicas=4, wait: 3s]
    say:
      en: The new replica count is accepted, but admission rejects the extra Pods. There are still only two.
      ko: 변경은 받아들여지지만, 추가 Pod는 승인 제어(어드미션 컨트롤)가 거부합니다. Pod는 여전히 둘뿐입니다.
    show: quota
    notes:
      en: >-
        This question ties the whole part together. Controllers are ordinary clients, and their requests go through the
        same three checks. The ReplicaSet controller made the request, so it receives the error, records it as an Event
        and retries. When kubectl prints "scaled", that does not mean the Pods are running. Ask students how they would
        find the cause. The answer is to run kubectl describe on the ReplicaSet.
      ko: >-
        이 부분 전체를 잇는 질문입니다. 컨트롤러도 클라이언트일 뿐이어서 그 요청도 같은 세 검사를 받습니다. 오류는 요청한 쪽인
        ReplicaSet 컨트롤러가 받고, 컨트롤러는 이벤트로 기록한 뒤 다시 시도합니다. 그래서 kubectl의
        "scaled"는 실행 중이라는 뜻이 아닙니다. 원인을 어디서 찾을지 물어봅니다. ReplicaSet을 kubectl
        describe로 보면 됩니다.
    explanation:
      en: >-
        A quota limits what a namespace can use, and it applies to controllers too. The error goes to the ReplicaSet
        controller, which records an Event and tries again. In other words, "scaled" does not mean "running". Run
        kubectl describe on the ReplicaSet to see why Pods are missing.
      ko: >-
        쿼터는 네임스페이스의 사용량을 제한하며 컨트롤러의 요청에도 적용됩니다. 오류는 ReplicaSet 컨트롤러가 받아
        이벤트로 기록하고 재시도합니다. "scaled"는 실행 중이라는 뜻이 아니며, 원인은 ReplicaSet을 kubectl describe로
        보면 나옵니다.
  summary:
  - en: Components share objects through the API server.
    ko: 컴포넌트는 API 서버를 통해 오브젝트를 공유합니다.
  - en: They list objects once, then watch for changes.
    ko: 목록은 한 번만 읽고, 그 뒤의 변경은 watch로 받습니다.
  - en: TLS protects connections, and certificates identify components.
    ko: TLS로 연결을 보호하고, 인증서로 컴포넌트의 신원을 확인합니다.
  - en: A write must pass authentication, authorization and admission.
    ko: 쓰기 요청은 인증, 권한 부여, 승인 제어를 모두 통과해야 합니다.

- title: {en: etcd and state, ko: etcd와 상태 관리}
  minutes: 10
  detours: [five-members, etcd-members, etcd-compaction, lease-expiry, etcd-disaster]
  opening:
    subjects: [etcd]
    notes:
      en: >-
        Every write so far has ended up in this box. Ask what would be left of the cluster if this data were lost.
      ko: >-
        지금까지의 쓰기는 모두 여기에 저장되었습니다. 이 데이터를 잃으면 클러스터에 무엇이 남을지 물어봅니다.
    explanation:
      en: >-
        Every write so far has ended up in etcd. Other components can be replaced, but if etcd's data is lost, the
        cluster no longer knows what should run. This part shows how etcd keeps that data safe.
      ko: >-
        지금까지의 쓰기는 모두 etcd에 저장되었습니다. 다른 컴포넌트는 교체하면 되지만, etcd의 데이터를 잃으면 클러스터는
        무엇을 실행해야 하는지 알 수 없습니다. etcd가 이 데이터를 어떻게 지키는지 살펴봅니다.
  steps:
  - scene: etcd-store
    captions: [1, 2]
    notes:
    - en: >-
        Each object is stored under one key, made up of its kind, namespace and name. Ask students what the key for one
        of their Secrets would be, and whether someone with a copy of this disk could read the Secret.
      ko: >-
        오브젝트 하나가 키 하나이고, 키는 종류, 네임스페이스, 이름의 계층을 이룹니다. 자기가 만든 Secret은 어느 키에
        있을지, 이 디스크의 사본을 가진 사람은 그것을 읽을 수 있을지 물어봅니다.
    - en: >-
        A write is committed once a majority of the members have stored it. Every write increments a global revision
        counter, and an object's resourceVersion is the revision of its last change. Watches read this history, and
        compaction removes the older revisions. etcd also supports transactions, as well as leases that delete keys
        after a set time.
      ko: >-
        쓰기는 멤버의 과반이 받아야 확정됩니다. 쓰기마다 리비전이 하나씩 올라가고, 오브젝트의 resourceVersion은
        마지막으로 바뀐 때의 리비전입니다. watch는 이 이력을 읽고, 압축은 오래된 이력을 지웁니다. etcd에는 트랜잭션과, 시간이 지나면 키를 지우는
        리스도 있습니다.
    explanation:
    - en: >-
        etcd is a key-value store: it has no tables, only values that you look up by key. Secrets are stored in the same
        way. Unless encryption at rest is turned on, anyone with a copy of etcd's disk can read them.
      ko: >-
        etcd는 테이블 없이 이름으로 값을 찾는 키-값 저장소입니다. Secret도 같은 방식으로 저장됩니다. 저장 데이터
        암호화를 켜지 않았다면 etcd 디스크의 사본만 있어도 누구나 읽을 수 있습니다.
    - en: >-
        The log is the ordered list of writes. A write is committed (made final) once a majority of the members have
        stored it. Each change increments a counter called the revision. An object's resourceVersion is the revision of
        its last change.
      ko: >-
        로그는 쓰기를 순서대로 적은 목록입니다. 멤버의 과반이 받은 쓰기는 커밋, 즉 확정됩니다. 변경마다 리비전이라는
        번호가 올라가고, 오브젝트의 resourceVersion은 마지막으로 바뀐 때의 리비전입니다.
  - scene: leader-crash
    captions: [2, 3, 4]
    notes:
    - en: >-
        This is Raft. One leader orders all writes and sends heartbeats. Each follower has a timer that is reset by
        every heartbeat. The timers are randomized, so one usually expires well before the others and split votes are
        rare.
      ko: >-
        이것이 Raft입니다. 리더 하나가 모든 쓰기의 순서를 정하고 하트비트를 보냅니다. 팔로워의 타이머는 하트비트를 받을 때마다
        초기화됩니다. 타이머가 무작위여서 대개 하나가 먼저 만료되므로 표가 갈리는 일은 드뭅니다.
    - en: >-
        To keep elections safe, a member votes only once per term, and only for a candidate whose log is at least as up
        to date as its own. Ask why there cannot be two leaders in one term. The reason is that any two majorities have
        a member in common.
      ko: >-
        안전성: 멤버는 임기마다 한 번만, 자기보다 로그가 뒤처지지 않은 후보에게만 투표합니다. 한 임기에 리더가 둘일 수 없는
        이유를 물어봅니다. 두 과반에는 반드시 겹치는 멤버가 있습니다.
    - en: >-
        Because majorities overlap, the winner has every committed write. No operator had to intervene, and clients
        simply wait or retry.
      ko: >-
        같은 이유로 당선자는 확정된 쓰기를 모두 갖고 있습니다. 사람이 개입하지 않았고 클라이언트는 기다리거나 재시도할 뿐입니다.
    explanation:
    - en: >-
        The members reach agreement using an algorithm called Raft. The leader sends regular heartbeats, and each one
        resets a follower's timer. The timers have random lengths, so one follower usually times out first and starts an
        election.
      ko: >-
        멤버들은 Raft라는 알고리즘으로 합의합니다. 리더는 주기적으로 하트비트를 보내고, 팔로워는 받을 때마다 타이머를
        초기화합니다. 타이머의 길이가 무작위여서 대개 하나가 먼저 만료되어 선거를 시작합니다.
    - en: >-
        A term is a numbered period that begins with an election. A member votes only once per term, and only for a
        candidate whose log is at least as up to date as its own. Any two majorities have a member in common, so a term
        cannot have two leaders.
      ko: >-
        임기는 선거로 시작되는, 번호가 붙은 기간입니다. 멤버는 임기마다 한 번만, 자기보다 로그가 뒤처지지 않은 후보에게
        투표합니다. 두 과반에는 반드시 겹치는 멤버가 있으므로 한 임기에 리더가 둘일 수 없습니다.
    - en: >-
        No committed write is lost, because each one is stored on a majority of the members. Those members would not
        vote for a candidate that is missing the write. No operator has to intervene. Clients simply wait a moment or
        retry.
      ko: >-
        커밋된 쓰기는 사라지지 않습니다. 과반이 그 쓰기를 갖고 있고, 이들은 그것이 없는 후보에게 투표하지 않기
        때문입니다. 운영자가 개입할 필요 없이 클라이언트는 잠시 기다리거나 재시도하면 됩니다.
  - scene: partition
    captions: [1, 3, 4]
    notes:
    - en: >-
        This case is harder than a crash. The leader is still running and has no way of knowing that it has been cut
        off. Ask whether it can still commit a write.
      ko: >-
        리더가 죽는 것보다 어려운 경우입니다. 리더는 살아 있고, 고립된 쪽이 자기인지 알 수 없습니다. 이 리더가 쓰기를 확정해도
        되는지 물어봅니다.
    - en: >-
        The isolated leader cannot commit anything. At most one side has a majority, so there is no split brain. etcd
        gives up availability on the smaller side to stay consistent.
      ko: >-
        안 됩니다. 과반은 많아야 한쪽에만 있으므로 스플릿 브레인이 생기지 않습니다. etcd는 일관성을 지키려고 소수 쪽의 가용성을
        포기합니다.
    - en: >-
        The old leader stepped down when it stopped hearing from a majority. Now the old leader learns that a newer term
        has begun. Nothing is merged: any entries that the old leader could not commit are overwritten.
      ko: >-
        예전 리더는 과반의 응답이 끊겼을 때 이미 물러났고, 이제 더 높은 임기를 알게 됩니다. 병합은 없습니다. 커밋하지 못한
        엔트리는 덮어씁니다.
    explanation:
    - en: >-
        In a network partition, all members are running, but some cannot reach the others. That is harder to handle than
        a crash: the leader cannot tell whether the others have died or are just unreachable.
      ko: >-
        네트워크 분할은 멤버가 모두 살아 있는데 일부가 서로 통신하지 못하는 상황입니다. 멤버가 죽는 것보다 까다롭습니다.
        리더는 다른 멤버가 죽었는지 연결만 끊겼는지 알 수 없기 때문입니다.
    - en: >-
        If both sides accepted writes, there would be two conflicting versions of the cluster, which is known as split
        brain. However, at most one side can have a majority. etcd stays consistent by becoming unavailable on the
        smaller side.
      ko: >-
        양쪽이 모두 쓰기를 받으면 클러스터의 상태가 둘로 갈라지는 스플릿 브레인이 생깁니다. 하지만 과반은 많아야
        한쪽에만 있습니다. etcd는 소수 쪽의 가용성을 포기하고 일관성을 지킵니다.
    - en: >-
        The old leader stepped down when it stopped hearing from a majority. It now learns that a newer term has begun.
        Nothing is merged: any entries that the old leader could not commit are overwritten. No client was ever told
        that those writes had succeeded.
      ko: >-
        이전 리더는 과반의 응답이 끊겼을 때 이미 물러났고, 이제 더 높은 임기를 알게 됩니다. 로그를 병합하지 않고,
        커밋하지 못한 엔트리는 덮어씁니다. 그 쓰기는 클라이언트에게 성공했다고 응답한 적이 없습니다.
  - start: {cluster: {etcd: {external: 4}}}
    question:
      ask:
        en: This etcd cluster has four members instead of three. Two of them crash. Do writes succeed?
        ko: etcd 멤버가 셋이 아니라 넷입니다. 그중 둘이 죽으면 쓰기가 될까요?
      do:
      - save: {two: etcd.followers}
      - {fault: crash-process, component: "${{ saved.two[0] }}/etcd"}
      - {fault: crash-process, component: "${{ saved.two[1] }}/etcd"}
      - wait: 1ms
      show: raft
      only: true
      options:
      - text: {en: "No, just as with three", ko: 안 된다. 셋일 때와 같다}
        right: "!last.ok"
      - text: {en: "Yes, four is safer than three", ko: 된다. 넷이 셋보다 안전하다}
        right: last.ok
        why: {en: Two is only half. A majority takes three., ko: 넷 중 둘은 절반일 뿐이고 과반은 셋입니다.}
        instead:
          cluster: {etcd: {external: 5}}
          say: {en: "With five members, three survive and writes succeed.", ko: 멤버가 다섯이면 셋이 남아 쓰기가 됩니다.}
          show: raft
          subjects: [entries]
    do: [wait: 5s, run: kubectl create configmap test]
    say:
      en: Two out of four is not a majority, so writes fail. Four members tolerate only one failure, just like three.
      ko: 넷 중 둘은 과반이 아니어서 아무것도 쓸 수 없습니다. 넷도 셋과 똑같이 하나의 장애만 견딥니다.
    show: raft
    subjects: [votes]
    notes:
      en: >-
        That is why clusters have 3, 5 or 7 members. If the majority is lost for good, etcd must be rebuilt from a
        snapshot or from a surviving member's data. For clusters of one to seven members, have the class work out the
        size of a majority and how many members can fail. If two out of four were enough, a network partition could
        produce two leaders. Replication is not a backup. The detour "Taking an etcd snapshot" shows how to make one.
      ko: >-
        그래서 멤버 수는 3, 5, 7로 합니다. 과반을 영구히 잃으면 스냅샷이나 남은 멤버의 데이터로 etcd를 다시 구성해야
        합니다. 멤버가 하나일 때부터 일곱일
        때까지 과반과 견딜 수 있는 장애 수를 계산해 보게 합니다. 넷 중 둘로 충분하다면 네트워크가 분할될 때 리더가 둘이 됩니다.
        복제는 백업이 아닙니다. 백업은 곁가지 'etcd 스냅샷'에서 볼 수 있습니다.
    explanation:
      en: >-
        The majority that etcd needs is called a quorum: more than half of all members. If half were enough, a network
        partition could produce two leaders. That is why clusters have 3, 5 or 7 members, which lets them tolerate 1, 2
        or 3 failures respectively.
      ko: >-
        etcd에 필요한 과반, 즉 전체 멤버의 절반을 넘는 수를 쿼럼이라고 합니다. 절반으로 충분하다면 네트워크가 분할될 때
        리더가 둘이 될 수 있습니다. 그래서 멤버는 3, 5, 7개로 두며, 각각 1, 2, 3개의 장애를 견딥니다.
  - scene: etcd-backup
    detour: {en: Taking an etcd snapshot, ko: etcd 스냅샷}
    captions: [1, 2]
    notes:
    - en: >-
        Replication is not a backup: an accidental deletion is immediately copied to every member. Since etcd stores all
        cluster state, this one file holds every object, Secrets included. The keys in /etc/kubernetes/pki and the data
        in volumes must be backed up separately.
      ko: >-
        복제는 백업이 아닙니다. 실수로 한 삭제도 즉시 모든 멤버에 복제됩니다. 모든 상태가 etcd에 있으므로 이 파일 하나에
        Secret을 포함한 모든 오브젝트가 있습니다. /etc/kubernetes/pki의 키와 볼륨의 데이터는 따로 백업해야 합니다.
    - en: >-
        A restore takes the cluster back to this revision, and all later writes are lost. Ask students how often they
        would take a snapshot and where they would keep it. Another detour shows a full recovery.
      ko: >-
        복원하면 이 리비전으로 돌아가고 그 뒤의 쓰기는 모두 사라집니다. 스냅샷을 얼마나 자주 뜨고 어디에 보관할지 물어봅니다. 복구
        전체 과정은 다른 곁가지에 있습니다.
    explanation:
    - en: >-
        Replication is not a backup: an accidental deletion is immediately copied to every member. A snapshot holds
        every object, Secrets included, so protect it. Certificates, keys and volume data must be backed up separately.
      ko: >-
        복제는 백업이 아닙니다. 실수로 한 삭제도 즉시 모든 멤버에 복제됩니다. 스냅샷에는 Secret을 포함한 모든 오브젝트가
        있으므로 안전하게 보관해야 합니다. 클러스터의 인증서와 키, 볼륨의 데이터는 따로 백업합니다.
    - en: >-
        A restore takes the cluster back to that revision, and all later writes are lost. How often you take snapshots
        therefore determines how much work you could lose. Store the files somewhere other than the etcd machines.
      ko: >-
        복원하면 클러스터가 그 리비전으로 돌아가고 이후의 쓰기는 모두 사라집니다. 따라서 최대 스냅샷 간격만큼의 작업을
        잃을 수 있습니다. 파일은 etcd 머신이 아닌 곳에 보관합니다.
  - scene: slow-link
    notes:
    - en: >-
        We now turn from etcd to the objects it stores. There are three kinds of state: the desired state in the spec,
        the actual state on the machine, and the observed state in the status. So far, only the desired state has
        changed.
      ko: >-
        이제 etcd에 담긴 오브젝트를 봅니다. 상태는 셋입니다. spec의 원하는 상태, 머신의 실제 상태, status의 관찰된
        상태입니다. 지금은 첫 번째만 바뀌었습니다.
    - en: >-
        kubectl get shows the status, which is only the most recent report. Remind the class of the worker that lost
        power: its Pod was still listed as Running.
      ko: >-
        kubectl get이 보여 주는 것은 status, 즉 마지막 보고입니다. 전원이 꺼진 워커의 Pod가 실행 중으로 보이던
        것을 떠올려 봅니다.
    - en: >-
        etcd is strongly consistent, but the cluster is only eventually consistent. Ask what that means for a deployment
        script. It should wait for the right status rather than sleep for a fixed time.
      ko: >-
        etcd는 강한 일관성을 보장하지만 클러스터 전체는 최종 일관성만 보장합니다. 배포 스크립트에는 어떤 의미일지 물어봅니다. 몇 초가
        아니라 status를 기다려야 합니다.
    explanation:
    - en: >-
        A Pod has three kinds of state: the desired state in its spec, the actual state on the machine, and the reported
        state in its status. Changes take time to propagate from the spec to the machine, and from there to the status.
        So far, only the spec has changed.
      ko: >-
        Pod의 상태는 셋입니다. spec의 원하는 상태, 머신의 실제 상태, status의 보고된 상태입니다. 변경이 전달되는 데는
        시간이 걸립니다. 지금은 spec만 바뀌었습니다.
    - en: >-
        kubectl get shows the most recent report rather than checking the node. That report can be wrong in either
        direction. A running Pod may appear as Pending, and a Pod whose worker has lost power may appear as Running.
      ko: >-
        kubectl get은 노드를 직접 보지 않고 마지막 보고를 보여 줍니다. 그래서 실행 중인 Pod가 Pending으로 보이기도 하고,
        전원이 꺼진 워커의 Pod가 Running으로 보이기도 합니다.
    - en: >-
        This is eventual consistency: the states converge, but you cannot predict how long that will take. A deployment
        script should therefore wait for the right status, as kubectl wait does, rather than sleep for a fixed time.
      ko: >-
        시간이 지나면 결국 상태가 일치하는 것을 최종 일관성이라고 합니다. 얼마나 걸릴지는 미리 알 수 없습니다. 따라서
        배포 스크립트는 정해진 몇 초가 아니라 kubectl wait처럼 status를 기다려야 합니다.
  - scene: two-writers
    captions: [2, 3, 4]
    notes:
    - en: >-
        Many components write to the same objects without locking them. Ask what would happen to A's change if B now
        simply stored its own copy.
      ko: >-
        여러 컴포넌트가 같은 오브젝트에 쓰지만 아무도 잠그지 않습니다. 지금 B가 자기 사본을 그대로 저장하면 A의 변경은 어떻게
        될지 물어봅니다.
    - en: >-
        An update includes the version that the client last read. etcd checks the version and writes the object in a
        single transaction. This is optimistic concurrency control.
      ko: >-
        업데이트 요청은 읽었던 버전을 함께 보내고, etcd는 비교와 쓰기를 트랜잭션 하나로 처리합니다. 낙관적 동시성 제어입니다.
    - en: >-
        Conflicts are routine for a controller, which simply runs its loop again. Ask why locks would be worse. A
        component that crashed while holding a lock would block all the others.
      ko: >-
        컨트롤러에게 충돌은 일상입니다. 루프를 한 번 더 돌 뿐입니다. 잠금이 왜 더 나쁜지 물어봅니다. 잠금을 쥔 채 죽은
        컴포넌트가 나머지를 모두 막습니다.
    explanation:
    - en: >-
        Two clients, A and B, have read the same object, and each changes its own copy. Neither client locks the object.
        If B could now simply store its copy, A's change would be lost without any error.
      ko: >-
        클라이언트 A와 B가 같은 오브젝트를 읽어 각자의 사본을 수정합니다. 오브젝트를 잠그지는 않습니다. 지금 B가 자기
        사본을 그대로 저장할 수 있다면 A의 변경은 아무 오류 없이 사라집니다.
    - en: >-
        An update includes the resourceVersion that the client last read, and it succeeds only if that version is still
        current. etcd checks the version and writes the object in a single step. This is optimistic concurrency control:
        conflicts are detected instead of prevented.
      ko: >-
        업데이트는 읽었던 resourceVersion을 함께 보내고, 그것이 아직 최신일 때만 저장됩니다. etcd는 비교와 쓰기를 한
        번에 처리합니다. 충돌을 미리 막지 않고 감지하는 이 방식이 낙관적 동시성 제어입니다.
    - en: >-
        Conflicts are routine for a controller, which simply runs its loop again. Locks would be worse, because a
        component that crashed while holding one would block all the others.
      ko: >-
        컨트롤러에게 충돌은 흔한 일이어서 루프를 한 번 더 돌면 됩니다. 잠금을 쓴다면 잠금을 쥔 채 죽은 컴포넌트 하나가
        나머지를 모두 막게 됩니다.
  summary:
  - en: A write is committed once a majority of etcd members have it.
    ko: 쓰기는 etcd 멤버의 과반이 받아야 확정됩니다.
  - en: Three members tolerate one failure, and five tolerate two.
    ko: 멤버가 셋이면 하나, 다섯이면 둘이 죽어도 동작합니다.
  - en: Spec is the desired state. Status is the reported state.
    ko: spec은 원하는 상태이고, status는 마지막으로 보고된 상태입니다.
  - en: An update based on a stale version is rejected and must be retried.
    ko: 오래된 버전으로 보낸 업데이트는 거부되므로 다시 읽고 재시도합니다.

- title: {en: A real configuration, ko: 아키텍처 구성 분석}
  minutes: 7
  detours: [cluster-settings, mutual-tls]
  opening:
    start: {cluster: lecture}
    subjects: [kube-apiserver, etcd]
    notes:
      en: >-
        This cluster was built from a kubeadm configuration file, which appears in the next step. We will see how that
        file sets up the API servers and etcd.
      ko: >-
        다음 단계에 나오는 kubeadm 설정 파일로 만든 클러스터입니다. 파일이 API 서버와 etcd를 어떻게 배치하는지 읽어
        봅니다.
    explanation:
      en: >-
        kubeadm is the official tool for setting up a cluster on your own machines. This cluster was built from a
        kubeadm configuration file. The next steps show how that file sets up the API servers and etcd.
      ko: >-
        kubeadm은 준비된 머신에 클러스터를 구성하는 공식 도구입니다. 이 클러스터는 kubeadm 설정 파일로 만들었습니다.
        파일이 API 서버와 etcd를 어떻게 배치하는지 읽어 봅니다.
  steps:
  - start: {cluster: lecture}
    say:
      en: The control-plane endpoint is the address of a load balancer in front of the API servers.
      ko: 파일의 controlPlaneEndpoint는 API 서버 앞에 둔 로드 밸런서의 주소입니다.
    show: file
    subjects: [controlPlaneEndpoint]
    notes:
      en: >-
        kubeadm does not create a load balancer. You set one up first and put its address in the file. Here, Orrery has
        set it up for you. Click a line to see what it configures, or click a box to see the lines that configure it.
        Ask what would happen if the endpoint pointed to a single API server. Losing that machine would cut off kubectl
        and every worker, even though two servers would still be running.
      ko: >-
        kubeadm은 로드 밸런서를 만들지 않습니다. 미리 준비한 것의 주소를 파일에 적을 뿐이고, 여기서는 Orrery가 준비했습니다.
        줄을 클릭하면 해당하는 상자가, 상자를 클릭하면 해당하는 줄이 표시됩니다.
        엔드포인트가 API 서버 한 대를 직접 가리키면 어떻게 될지 물어봅니다. 나머지 두 대가 살아 있어도 그 머신이 죽으면
        kubectl과 모든 워커의 연결이 끊깁니다.
    explanation:
      en: >-
        kubeadm does not create this load balancer. You set it up first and put its address in the file. If the endpoint
        pointed to a single API server, losing that machine would cut off kubectl and every worker, even though two
        servers would still be running.
      ko: >-
        kubeadm은 로드 밸런서를 만들지 않습니다. 미리 준비하고 파일에는 주소만 적습니다. 엔드포인트가 API 서버 한 대를
        가리킨다면, 그 머신이 죽을 때 나머지 두 대가 살아 있어도 kubectl과 모든 워커의 연결이 끊깁니다.
  - say:
      en: These endpoints point to three external etcd members, each on its own machine.
      ko: 엔드포인트 세 개는 전용 머신에서 실행되는 외부 etcd 멤버 셋을 가리킵니다.
    show: file
    subjects: [etcd.external.endpoints]
    notes:
      en: >-
        Like the load balancer, an external etcd cluster must be running before you run kubeadm init. With this layout,
        losing a control-plane machine does not take an etcd member down with it. The alternative is stacked etcd, which
        needs half as many machines. To compare the two, click "Edit and boot" and remove the etcd section.
      ko: >-
        이 etcd도 kubeadm init 전에 미리 실행해 두어야 합니다.
        컨트롤 플레인 머신이 죽어도 etcd 멤버는 줄지 않습니다. 대안인 스택형 etcd는 머신이 절반만 필요합니다. '수정해서
        부팅'으로 etcd 항목을 지우고 비교해 봅니다.
    explanation:
      en: >-
        With external etcd, losing a control-plane machine does not take an etcd member down with it, but you have to
        set up etcd yourself first. kubeadm's default is stacked etcd, with a member on each control-plane machine.
        Stacked etcd needs three machines instead of six.
      ko: >-
        외부 etcd를 쓰면 컨트롤 플레인 머신이 죽어도 etcd 멤버는 줄지 않지만, etcd를 미리 직접 구성해야 합니다.
        kubeadm의 기본값은 컨트롤 플레인 머신마다 멤버를 두는 스택형 etcd로, 머신이 여섯 대가 아닌 세 대면 됩니다.
  - say:
      en: Services and Pods get their addresses from two separate subnets.
      ko: 서비스와 Pod는 서로 다른 두 서브넷에서 주소를 받습니다.
    show: configuration
    subjects: ["setting:serviceSubnet", "setting:podSubnet"]
    notes:
      en: >-
        Each node gets its own block of the Pod subnet. A /16 split into /24 blocks is enough for 256 nodes. A Service's
        address does not belong to any Pod or machine, and works only through kube-proxy's rules. The detour "Logs and
        packets" covers the rest of the file. The detour "Checking a cluster's health" demonstrates commands such as
        kubectl get nodes and etcdctl endpoint health.
      ko: >-
        노드마다 Pod 서브넷의 한 블록을 받습니다. /16을 /24 블록으로 나누면 노드 256개까지 쓸 수 있습니다. 서비스의
        주소는 어느 Pod나 머신의 것도 아니며 kube-proxy의 규칙을 통해서만 동작합니다. 파일의 나머지는 곁가지 '로그와
        패킷'에, kubectl get nodes나 etcdctl endpoint health 같은 명령은 '클러스터 점검 명령'에 있습니다.
    explanation:
      en: >-
        A subnet is a range of IP addresses. Each node gets its own block of the Pod subnet: a /16 split into /24 blocks
        is enough for 256 nodes. A Service's address does not belong to any Pod or machine, and works only through
        kube-proxy's rules.
      ko: >-
        서브넷은 IP 주소의 범위입니다. 노드마다 Pod 서브넷의 한 블록을 받으며, /16을 /24 블록으로 나누면 노드 256개까지
        쓸 수 있습니다. 서비스의 주소는 어느 Pod나 머신의 것도 아니고 kube-proxy의 규칙으로만 동작합니다.
  - detour: {en: Logs and packets, ko: 로그와 패킷}
    start: {cluster: lecture}
    say:
      en: The file sets the audit log path and the names to include in the API server certificate.
      ko: 파일에는 감사 로그의 경로와 API 서버 인증서에 넣을 이름이 있습니다.
    show: file
    subjects: [apiServer]
    notes:
      en: >-
        With only these settings, a real API server would log nothing. The server also needs an audit policy, which you
        set with audit-policy-file. Both the policy and the log must be mounted through extraVolumes. Orrery supplies a
        policy for you. When a client connects to a host name, it checks that the server's certificate includes that
        name. Ask what happens if someone later renames the load balancer. Every client will refuse to connect until the
        certificate is reissued. Next, we trace the cluster's activity with three commands: tail -f /var/log/audit.log,
        journalctl -u kubelet -f and tcpdump.
      ko: >-
        이 파일만으로는 실제 API 서버가 아무것도 기록하지 않습니다. audit-policy-file로 정책을 지정하고, 정책과 로그의
        경로를 extraVolumes로 마운트해야 합니다. 여기서는 Orrery가 정책을 제공합니다. 클라이언트는 자기가 접속한 이름이
        서버 인증서에 있는지 확인합니다. 나중에 로드 밸런서의 이름을 바꾸면 어떻게 될지 물어봅니다. 인증서를 다시 발급할
        때까지 모든 클라이언트가 연결을 거부합니다. 이어서 tail -f /var/log/audit.log, journalctl -u kubelet -f,
        tcpdump로 클러스터의 동작을 추적합니다.
    explanation:
      en: >-
        The audit log records requests to the API server. A real cluster also needs a policy that says what to record,
        and volume mounts for the policy and the log. The certificate must include the host name that clients connect
        to, or they will reject it.
      ko: >-
        감사 로그는 API 서버가 받은 요청을 기록합니다. 실제 클러스터에서는 무엇을 기록할지 정하는 정책과 두 파일의
        마운트도 필요합니다. 클라이언트는 자기가 접속한 이름이 서버 인증서에 없으면 연결을 거부합니다.
  - do:
    - {run: 'tail -f /var/log/audit.log | grep "Pod"', background: true}
    - apply: {apiVersion: apps/v1, kind: Deployment, metadata: {name: one}, spec: {replicas: 4, selector: {matchLabels: {app: one}},
              template: {metadata: {labels: {app: one}}, spec: {containers: [{name: one, image: "nginx:1.27"}]}}}}
    - wait: apps.one.ready == 4
    say: {en: The audit log shows who did what to each Pod., ko: 감사 로그에는 누가 Pod에 무엇을 했는지 남습니다.}
    show: audit
    subjects: ["resource:pods"]
    output: {mark: ['"verb":"patch"', "system:node"], last: 1, width: 66}
    notes:
      en: >-
        Have the class find the user in each line. The user is a controller, the scheduler or a kubelet, not the person
        who created the Deployment. Each API server writes its own log, so in practice you need to search all three.
      ko: >-
        각 줄에서 사용자를 찾아보게 합니다. Deployment를 만든 사람이 아니라 컨트롤러, 스케줄러, kubelet입니다. 감사
        로그는 API 서버마다 따로 쓰므로 실제로 조사할 때는 셋을 모두 봐야 합니다.
    explanation:
      en: >-
        The users here are a controller, the scheduler and the kubelets, not the person who created the Deployment. Each
        API server logs only the requests it handles, so in practice you need to search all three logs.
      ko: >-
        여기 나오는 사용자는 Deployment를 만든 사람이 아니라 컨트롤러, 스케줄러, kubelet입니다. API 서버는 자기가 처리한
        요청만 기록하므로 실제로 조사할 때는 세 서버의 로그를 모두 봐야 합니다.
  - do:
    - {run: journalctl -u kubelet -f, host: worker-1, background: true}
    - apply: {apiVersion: v1, kind: Pod, metadata: {name: two, labels: {app: two}}, spec: {nodeName: worker-1, containers: [{name: two, image: "nginx:1.27"}]}}
    - wait: apps.two.ready == 1
    say: {en: "A new Pod reaches its node through a watch, and the kubelet logs it.", ko: "새 Pod가 watch로 노드에 도착하고, kubelet이 그것을 로그에 남깁니다."}
    show: reported
    subjects: [app=two]
    output: {mark: [SyncLoop ADD], lines: [SyncLoop ADD], last: 1, width: 66}
    notes:
      en: >-
        This is the third phase of the sequence diagram, seen from the node. Look here when a Pod has a node but no
        container. The kubelet runs as a system service rather than a Pod, so you read its log with journalctl.
      ko: >-
        시퀀스 다이어그램의 세 번째 구간을 노드에서 본 것입니다. 노드는 배정되었는데 컨테이너가 없으면 여기를 봅니다.
        kubelet은 Pod가 아니라 머신의 서비스이므로 로그를 journalctl로 읽습니다.
    explanation:
      en: >-
        SyncLoop ADD means that the kubelet has learned of a new Pod. Read this log when a Pod has a node but no
        container. The kubelet runs as a system service rather than a Pod, so you use journalctl on the node instead of
        kubectl logs.
      ko: >-
        SyncLoop ADD는 kubelet이 새 Pod를 알게 되었다는 뜻입니다. 노드는 배정되었는데 컨테이너가 없으면 이 로그를
        봅니다. kubelet은 Pod가 아니라 머신의 서비스이므로 kubectl logs 대신 그 머신에서 journalctl을 씁니다.
  - do:
    - delete: {resource: pods, name: two}
    - {run: tcpdump -i eth0 -n, host: worker-1, background: true}
    - wait: 3s
    - expect: last.output.contains(' > ') && last.output.split('\n').all(line, !line.contains(' > ') || line.contains('.6443'))
    say:
      en: Even without a filter, every captured packet is going to or from the API server's port, 6443.
      ko: 필터 없이 캡처했는데도 모든 패킷이 API의 6443 포트와 주고받은 것입니다.
    subjects: [worker-1]
    show: connections
    output: {mark: ["6443"], last: 2, width: 70}
    notes:
      en: >-
        You would normally filter by port (tcpdump -i any port 6443 -n), but that would hide any other traffic. We can
        see addresses and packet lengths, but TLS hides the content. Ask which ports need to be open in a firewall.
        Workers need to reach port 6443, but not etcd's port 2379. At other times, workers also pull images, resolve
        names and carry Pod traffic. For kubectl logs and exec, the API server connects to the kubelet on port 10250.
      ko: >-
        tcpdump -i any port 6443 -n처럼 필터를 주면 다른 트래픽이 보이지 않으므로 여기서는 필터를 뺐습니다. TLS 때문에
        주소와 길이만 보이고 내용은 보이지 않습니다. 방화벽에서 어느 포트를 열어야 할지 물어봅니다. 워커에는 6443이
        필요하고 etcd의 2379는 필요 없습니다. 평소에는 이미지 다운로드, DNS, Pod 간 트래픽도 오갑니다. 로그와 exec에는
        API 서버가 kubelet의 10250 포트로 접속합니다.
    explanation:
      en: >-
        tcpdump lists a machine's packets, but TLS hides their content. A worker needs to reach the API server's port,
        but never etcd's port 2379. At other times, a worker also pulls images and carries Pod traffic. For kubectl logs
        and exec, the API server connects to the kubelet on port 10250.
      ko: >-
        tcpdump는 머신의 패킷을 보여 주지만 내용은 TLS로 가려집니다. 워커에는 API 포트가 필요하고 etcd의 2379는 필요
        없습니다. 평소에는 이미지 다운로드와 Pod 트래픽도 오가며, 로그와 exec에는 API 서버가 kubelet의 10250 포트로
        접속합니다.
  - scene: commands
    detour: {en: Checking a cluster's health, ko: 클러스터 점검 명령}
    notes:
    - en: >-
        This detour runs common health checks, starting with kubectl get nodes, on a cluster where etcd runs in Pods.
        Students can try the commands in their own branches. Ready means that the kubelet recently reported the node as
        healthy.
      ko: >-
        kubectl get nodes를 비롯해 자주 쓰는 점검 명령입니다. etcd가 Pod로 실행되는 클러스터에서 입력합니다. 학생들도
        자기 브랜치에서 입력해 볼 수 있습니다. Ready는 kubelet이 최근에 노드가 정상이라고 보고했다는 뜻입니다.
    - en: >-
        Ask how the API server's Pod can start when there is no API server yet. The kubelet starts it from a file on the
        machine. This is called a static Pod.
      ko: >-
        API 서버가 없을 때 API 서버의 Pod는 누가 시작할지 물어봅니다. kubelet이 자기 머신의 파일을 읽어 시작합니다.
        스태틱 Pod입니다.
    - en: >-
        Both checks rely on kubectl. If kubectl is not working, use crictl on the machine to check etcd first and then
        the API server. A static Pod is named after its node, so on a node called master1 this Pod would be
        etcd-master1. The /healthz endpoint still works, but it has been superseded by /livez and /readyz.
      ko: >-
        두 검사 모두 kubectl이 필요합니다. kubectl이 안 되면 머신에서 crictl로 etcd, API 서버 순으로 확인합니다. 스태틱
        Pod에는 노드 이름이 붙으므로 노드가 master1이라면 etcd-master1입니다. /healthz도 아직 응답하지만 /livez와
        /readyz로 대체되었습니다.
    - en: >-
        Older guides look up the leader in an Endpoints object. The leader renews this Lease every two seconds. If it
        stops doing so, another scheduler takes over.
      ko: >-
        예전 자료는 리더를 Endpoints에서 찾습니다. 리더는 이 Lease를 2초마다 갱신하고, 갱신이 멈추면 다른 스케줄러가
        이어받습니다.
    - en: >-
        These are the same writes as in the sequence diagram, now seen from etcd. Reading from etcd is a good way to
        learn, but never write to it directly, because that bypasses every check.
      ko: >-
        시퀀스 다이어그램의 쓰기를 이번에는 etcd 쪽에서 봅니다. 공부할 때 etcd를 읽는 것은 좋지만 직접 쓰면 안 됩니다.
        모든 검사를 건너뛰기 때문입니다.
    explanation:
    - en: >-
        This is a good first check on any cluster. Ready means that the kubelet recently reported its node as healthy.
        It does not tell you whether the applications on that node are working.
      ko: >-
        클러스터를 점검할 때 가장 먼저 쓰기 좋은 명령입니다. Ready는 그 노드의 kubelet이 최근에 노드가 정상이라고
        보고했다는 뜻입니다. 그 위의 애플리케이션이 정상이라는 뜻은 아닙니다.
    - en: >-
        These are static Pods: the kubelet starts them from files on its own machine, without a scheduler or an API
        server. That is how the API server itself can run as a Pod. A static Pod's name ends with its node's name.
      ko: >-
        kubelet이 스케줄러나 API 서버 없이 자기 머신의 파일을 읽어 시작하는 스태틱 Pod입니다. 그래서 API 서버 자신도
        Pod로 실행될 수 있습니다. 스태틱 Pod의 이름 끝에는 노드 이름이 붙습니다.
    - en: >-
        Both checks go through kubectl. If that fails, log in to the machine and use crictl, which queries the runtime
        directly. Check etcd first, then the API server. The /healthz endpoint still works, but it has been superseded
        by /livez and /readyz.
      ko: >-
        두 검사 모두 kubectl이 필요합니다. kubectl이 안 되면 머신에 접속해, 런타임에 직접 묻는 crictl로 etcd, API 서버
        순으로 확인합니다. /healthz도 아직 응답하지만 /livez와 /readyz로 대체되었습니다.
    - en: >-
        A Lease is a small object that records its current holder. The Lease expires unless it is renewed. The active
        scheduler renews it every two seconds. If the renewals stop, another scheduler takes over. Older guides look up
        the leader in an Endpoints object.
      ko: >-
        Lease는 보유자의 이름을 담은 작은 오브젝트로, 갱신하지 않으면 만료됩니다. 리더인 스케줄러가 2초마다 갱신하고,
        갱신이 멈추면 다른 스케줄러가 이어받습니다. 예전 자료는 이 정보를 Endpoints 오브젝트에서 찾습니다.
    - en: >-
        etcdctl is etcd's own client. Each key appears several times, as the Pod is created, bound to a node and updated
        with its status. Reading from etcd is a good way to learn, but never write to it directly, because that bypasses
        all of the API server's checks.
      ko: >-
        etcdctl은 etcd 전용 클라이언트입니다. Pod의 생성, 바인딩, 상태 보고 때마다 같은 키가 다시 나타납니다. 공부할 때
        etcd를 읽는 것은 좋지만, 직접 쓰면 API 서버의 검사를 모두 건너뛰므로 쓰지는 않습니다.
  summary:
  - en: Clients reach the API servers through one load balancer.
    ko: 클라이언트는 로드 밸런서 주소 하나로 API 서버에 접속합니다.
  - en: External etcd needs more machines, but it isolates failures.
    ko: 외부 etcd는 머신이 더 필요하지만 장애가 분리됩니다.
  - en: Pods and Services have separate address ranges.
    ko: Pod와 서비스는 서로 다른 주소 대역을 씁니다.

- title: {en: Discussion, ko: 토론 및 정리}
  minutes: 3
  detours: [scheduler-failover, quorum-loss]
  opening:
    subjects: [kube-apiserver, etcd, kube-scheduler, kube-controller-manager, "worker-*/kubelet"]
    notes:
      en: >-
        Return to the opening question. Split the class into five groups, one for each highlighted component. Give them
        two minutes to agree on what stops working without their component, and whether more replicas of it would help.
      ko: >-
        처음의 질문으로 돌아갑니다. 표시된 컴포넌트마다 한 조씩 다섯 조로 나눕니다. 그 컴포넌트가 없으면 무엇이 멈추는지,
        레플리카를 늘리면 무엇이 좋아지는지 2분 동안 토의하게 합니다.
    explanation:
      en: >-
        You can now answer the opening question. Recall what each of the five highlighted components does. You can then
        work out what breaks when each component fails, and whether more replicas would help.
      ko: >-
        이제 처음의 질문에 답할 수 있습니다. 표시된 다섯 컴포넌트가 각각 무슨 일을 하는지 떠올려 보세요. 그러면 그
        컴포넌트가 없을 때 무엇이 멈추는지, 레플리카를 늘리면 도움이 되는지 알 수 있습니다.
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
      settle: true
      rows:
      - title: {en: API server, ko: API 서버}
        do: [{fault: crash-process, component: "*/kube-apiserver"}]
        reasons:
        - {en: They run on workers, ko: 워커에서 실행됨}
        - {en: The rules stay in place, ko: 노드에 규칙이 남음}
        - {en: No server responds, ko: 응답할 서버가 없음}
        - {en: No API to create them, ko: 생성할 API가 없음}
        - {en: Controllers are cut off, ko: 컨트롤러도 API가 필요}
      - title: {en: etcd, ko: etcd}
        do: [{fault: crash-process, component: "*/etcd"}]
        reasons:
        - {en: They run on workers, ko: 워커에서 실행됨}
        - {en: The rules stay in place, ko: 노드에 규칙이 남음}
        - {en: The API needs etcd, ko: API에 etcd가 필요}
        - {en: They cannot be stored, ko: 저장할 곳이 없음}
        - {en: No change is saved, ko: 변경을 저장하지 못함}
      - title: {en: Scheduler, ko: 스케줄러}
        do: [{fault: crash-process, component: "*/kube-scheduler"}]
        reasons:
        - {en: Already scheduled, ko: 이미 노드에 배치됨}
        - {en: The rules stay in place, ko: 노드에 규칙이 남음}
        - {en: The API still works, ko: API는 정상}
        - {en: They stay Pending, ko: Pending으로 남음}
        - {en: Never scheduled, ko: 대체 Pod 배치 불가}
      - title: {en: Controller manager, ko: 컨트롤러 매니저}
        do: [{fault: crash-process, component: "*/kube-controller-manager"}]
        reasons:
        - {en: Containers still restart, ko: 컨테이너 재시작도 됨}
        - {en: Endpoints stay as is, ko: 엔드포인트가 유지됨}
        - {en: The API still works, ko: API는 정상}
        - {en: Bare Pods only, ko: 단독 Pod만 가능}
        - {en: Nothing creates them, ko: 대체 Pod 생성 불가}
      - title: {en: kubelet, ko: kubelet}
        do: [{fault: crash-process, component: "*/kubelet"}]
        reasons:
        - {en: containerd runs them, ko: 런타임이 계속 실행}
        - {en: Nodes turn NotReady, ko: 노드가 NotReady가 됨}
        - {en: The API still works, ko: API는 정상}
        - {en: Nothing starts them, ko: 시작할 주체가 없음}
        - {en: Nothing starts them, ko: 대체 Pod 시작 불가}
      columns:
      - {title: {en: Running Pods, ko: 실행 중인 Pod}, check: apps.web.running == 3}
      - {title: {en: Service traffic, ko: 서비스 트래픽}, do: [*requests], check: requests.ok == 6, show: applications, subjects: [service/web]}
      - title: {en: kubectl, ko: kubectl}
        do: [run: kubectl create configmap test --request-timeout=5s && kubectl delete configmap test]
        check: last.ok
        output: {last: 2}
      - title: {en: New Pods, ko: 새 Pod}
        do:
        - run: kubectl delete pod new --force --ignore-not-found --request-timeout=5s
        - run: kubectl run new --image=nginx:1.27 --request-timeout=5s
        - wait: "!last.ok || apps.new.running == 1 || seconds > 15"
        check: last.ok && apps.new.running == 1
      - title: {en: Replacing lost Pods, ko: 죽은 Pod 교체}
        do: [{fault: crash-host, host: "${{ apps.web.nodes[0] }}"}, wait: apps.web.running == 3 || seconds > 85]
        check: apps.web.running == 3
    notes:
      en: >-
        Click the cells to enter each group's guesses, and ask for their reasoning. Press Page Down to test the next
        row. Running Pods survive all five failures. Service traffic stops only in the last row: without kubelets, the
        nodes become NotReady and their Pods are removed from the Service's endpoints. Without the API server or etcd,
        nothing can be changed. Without the controller manager, you can create only bare Pods, as kubectl run does here.
        A new Deployment gets no Pods. Replacing a Pod from a crashed node takes all five components. Restarting a
        crashed container takes only the kubelet, so that kind of self-healing still works in the first four rows.
      ko: >-
        조마다 이유를 듣고 칸을 클릭해 예상을 적은 뒤 Page Down으로 다음 행을 시험합니다. 실행 중인 Pod는 어느 행에서나
        살아남습니다. 트래픽은 마지막 행에서만 끊깁니다. kubelet이 없으면 노드가 NotReady가 되고 Pod가 서비스의
        엔드포인트에서 빠지기 때문입니다. API 서버나 etcd가 없으면 아무것도 바꿀 수 없습니다. 컨트롤러 매니저가 없으면
        여기서처럼 kubectl run으로 단독 Pod만 만들 수 있고, 새 Deployment의 Pod는 생기지 않습니다. 죽은 노드의 Pod를
        교체하려면 다섯 모두 필요합니다. 죽은 컨테이너는 kubelet 혼자 재시작하므로 이런 자가 치유는 처음 네 행에서도
        동작합니다.
    explanation:
      en: >-
        For each cell, think about which components have to act. Service traffic goes only to ready Pods. "New Pods"
        tests a bare Pod, created without a Deployment. "Replacing lost Pods" tests a node crash. If only a container
        crashes, the kubelet restarts it without any help.
      ko: >-
        칸마다 어느 컴포넌트가 동작해야 하는지 생각해 보세요. 서비스 트래픽은 준비 상태인 Pod로만 갑니다. '새 Pod'는
        Deployment 없이 kubectl run으로 만드는 단독 Pod이고, '죽은 Pod 교체'는 노드가 죽은 경우입니다. 컨테이너만 죽으면
        kubelet이 혼자 재시작합니다.
  - say: {en: "If we add replicas, which components share the work, and which just stand by?", ko: "레플리카를 늘리면 무엇이 확장되고 무엇이 대기만 할까요?"}
    table:
      title: {en: Component, ko: 컴포넌트}
      rows:
      - title: {en: API server, ko: API 서버}
        do: [save: {role: "'kube-apiserver'", host: "'cp-2'"}]
        show: replicas
        subjects: ["role:kube-apiserver"]
        reasons:
        - {en: They are stateless, ko: 무상태라 모두 응답함}
        - {en: Each handles its own clients, ko: 클라이언트를 나눠 맡음}
        - {en: Clients reconnect to another, ko: 다른 서버에 다시 연결}
      - title: {en: etcd, ko: etcd}
        do: [save: {role: "'etcd'", host: leaders.etcd}]
        show: raft
        subjects: [entries]
        reasons:
        - {en: Members share the reads, ko: 읽기는 멤버들이 나눠 처리}
        - {en: Each stores every write, ko: 모두가 모든 쓰기를 저장}
        - {en: Two out of three is a majority, ko: 셋 중 둘이면 과반}
      - title: {en: Scheduler, ko: 스케줄러}
        do: [save: {role: "'kube-scheduler'", host: leaders.scheduler}]
        show: replicas
        subjects: ["role:kube-scheduler"]
        reasons:
        - {en: Two could overbook a node, ko: 둘이면 노드를 중복 예약}
        - {en: Only the leader binds Pods, ko: 리더만 Pod를 바인딩}
        - {en: A standby takes over, ko: 대기하던 쪽이 이어받음}
      - title: {en: Controller manager, ko: 컨트롤러 매니저}
        do: [save: {role: "'kube-controller-manager'", host: leaders.controllerManager}]
        show: replicas
        subjects: ["role:kube-controller-manager"]
        reasons:
        - {en: Two could duplicate Pods, ko: 둘이면 Pod를 중복 생성}
        - {en: Only the leader acts, ko: 리더만 컨트롤러를 실행}
        - {en: A standby takes over, ko: 대기하던 쪽이 이어받음}
      columns:
      - title: {en: Several are active, ko: 여럿이 동시에 일함}
        do: [scale: {name: web, replicas: 9}, wait: apps.web.ready == 9]
        check: work[saved.role].busy > 1
      - {title: {en: They split the write load, ko: 쓰기 부하를 나눔}, check: "work[saved.role].share < 1.0"}
      - title: {en: One can fail safely, ko: 하나가 죽어도 됨}
        do:
        - {fault: crash-process, component: "${{ saved.host }}/${{ saved.role }}"}
        - wait: 20s
        - run: for try in 1 2 3; do kubectl scale deployment web --replicas=10 && break; done
        - wait: apps.web.running == 10 || seconds > 120
        check: apps.web.running == 10
    notes:
      en: >-
        Only the stateless API server scales for both reads and writes. etcd members share the read load, but every
        member stores every write, so adding members makes writes slower. The scheduler and the controller manager each
        have one active leader, while the other replicas stand by.
      ko: >-
        무상태인 API 서버만 읽기와 쓰기가 모두 확장됩니다. etcd는 읽기는 나눌 수 있지만 모든 멤버가 모든 쓰기를
        저장하므로 멤버가 늘면 쓰기가 느려집니다. 나머지는 리더 하나만 일하고 다른 것은 대기합니다.
    explanation:
      en: >-
        Replicas offer two different benefits. They add capacity if they share the work, and they improve availability
        if one can take over from another. For each component, think about what it stores and whether two replicas could
        make conflicting decisions.
      ko: >-
        레플리카로 얻는 것은 두 가지입니다. 일을 나누면 처리량이 늘고, 서로 대신할 수 있으면 가용성이 높아집니다.
        컴포넌트마다 무엇을 저장하는지, 둘이 동시에 일하면 결정이 충돌할 수 있는지 생각해 보세요.
  - say: {en: Today's keywords fall into four groups., ko: 오늘의 핵심 키워드를 네 묶음으로 정리합니다.}
    show: keywords
    notes:
      en: Click a keyword to list the scenes that illustrate it. Students can find the same index under Scenes.
      ko: 키워드를 클릭하면 그것을 보여 주는 장면이 나옵니다. 학생들은 장면 화면에서 같은 색인을 볼 수 있습니다.
    explanation:
      en: >-
        Three ideas connect these keywords. The desired state is stored in etcd, components share it through the API
        server, and control loops make it happen. If you can explain a keyword in terms of these ideas, you understand
        it.
      ko: >-
        세 가지 개념이 이 키워드들을 연결합니다. 원하는 상태는 etcd에 저장되고, 컴포넌트는 API 서버를 통해 이를
        공유하며, 제어 루프가 이를 실현합니다. 각 키워드를 이 세 가지로 설명해 보세요.
  summary:
  - en: A failed component blocks some changes, but Pods keep running.
    ko: 컴포넌트가 죽으면 일부 변경이 막히지만 Pod는 계속 실행됩니다.
  - en: API servers are stateless, so adding more spreads the load.
    ko: API 서버는 무상태이므로 늘리면 부하가 분산됩니다.
  - en: More etcd members add resilience and read capacity, not write capacity.
    ko: etcd 멤버를 늘리면 장애에 강해지고 읽기도 분산되지만, 쓰기는 분산되지 않습니다.
  - en: Only one scheduler and one controller manager are active at a time.
    ko: 스케줄러와 컨트롤러 매니저는 리더만 일하고 나머지는 대기합니다.
