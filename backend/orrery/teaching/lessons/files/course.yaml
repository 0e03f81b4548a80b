format: lesson/1
course: true
title: {en: Kubernetes from the first Pod, ko: 첫 Pod부터 배우는 쿠버네티스}
text:
  en: >-
    Twelve short chapters in which you build a web shop, break it and repair it. All you need is some experience with a
    shell.
  ko: 짧은 열두 장에 걸쳐 웹 쇼핑몰을 만들고, 망가뜨리고, 복구합니다. 셸을 써 본 경험만 있으면 됩니다.
parts:
  - title: {en: All chapters, ko: 전체 장}
    minutes: 162
    steps:
      - exercise: course/pods.yaml
      - exercise: course/kubectl.yaml
      - exercise: course/yaml.yaml
      - exercise: course/deployments.yaml
      - exercise: course/services.yaml
      - exercise: course/rollouts.yaml
      - exercise: course/configuration.yaml
      - exercise: course/probes.yaml
      - exercise: course/resources.yaml
      - exercise: course/volumes.yaml
      - exercise: course/namespaces.yaml
      - exercise: course/failures.yaml
glossary:
  - id: kubernetes
    name: {en: Kubernetes, ko: 쿠버네티스 (Kubernetes)}
    text:
      en: >-
        Kubernetes runs programs in containers on a group of machines. You describe what should be running, and it works
        continuously to keep things that way.
      ko: >-
        쿠버네티스는 여러 머신에서 프로그램을 컨테이너로 실행하는 시스템입니다. 무엇이 실행되어야 하는지 알려 주면 그
        상태가 되도록 계속 일합니다.
    sketch:
      en: "you > *Kubernetes > machine, machine"
      ko: "사용자 > *쿠버네티스 > 머신, 머신"
  - id: node
    name: {en: Node, ko: 노드 (Node)}
    text:
      en: >-
        A node is a physical or virtual machine in a cluster. Worker nodes run your Pods.
      ko: >-
        노드는 클러스터를 이루는 물리 머신이나 가상 머신 한 대입니다. 사용자의 Pod는 워커 노드에서 실행됩니다.
    sketch:
      en: "cluster(*node(Pod, Pod), *node(Pod))"
      ko: "클러스터(*노드(Pod, Pod), *노드(Pod))"
  - id: cluster
    name: {en: Cluster, ko: 클러스터 (Cluster)}
    text:
      en: >-
        A cluster is a group of machines that Kubernetes manages as a unit. It consists of a control plane and the
        worker nodes that run your programs.
      ko: >-
        클러스터는 쿠버네티스가 하나로 묶어 관리하는 머신의 집합입니다. 컨트롤 플레인과, 프로그램을 실행할 워커 노드로
        이루어집니다.
    sketch:
      en: "*cluster(control plane, worker node, worker node)"
      ko: "*클러스터(컨트롤 플레인, 워커 노드, 워커 노드)"
  - id: kubectl
    name: kubectl
    text:
      en: >-
        kubectl is the command-line tool for inspecting and changing a cluster. It only sends requests; the cluster does
        the work.
      ko: >-
        kubectl은 클러스터를 조회하고 변경하는 명령입니다. 요청을 보낼 뿐이고 실제 작업은 클러스터가 합니다.
    sketch:
      en: "you > *kubectl > cluster"
      ko: "사용자 > *kubectl > 클러스터"
  - id: control-plane
    name: {en: Control plane, ko: 컨트롤 플레인 (Control plane)}
    text:
      en: >-
        The control plane is the set of programs that manage a cluster. It stores what you have asked for and decides
        which node does what.
      ko: >-
        컨트롤 플레인은 클러스터를 관리하는 프로그램들입니다. 사용자의 요청을 저장하고 어느 노드가 무엇을 할지
        결정합니다.
    sketch:
      en: "kubectl > *control plane > worker node, worker node"
      ko: "kubectl > *컨트롤 플레인 > 워커 노드, 워커 노드"
  - id: image
    name: {en: Image, ko: 이미지 (Image)}
    text:
      en: >-
        An image is a package containing a program and all the files it needs. You can start any number of containers
        from one image.
      ko: >-
        이미지는 프로그램과 실행에 필요한 파일을 모두 묶은 것입니다. 이미지 하나로 컨테이너를 몇 개든 시작할 수
        있습니다.
    sketch:
      en: "*image(program, files) > container, container"
      ko: "*이미지(프로그램, 파일) > 컨테이너, 컨테이너"
  - id: container
    name: {en: Container, ko: 컨테이너 (Container)}
    text:
      en: >-
        A container is a program that is started from an image and runs in isolation from other programs on the same
        machine. When a container is replaced, the files it wrote are lost unless they are on a volume.
      ko: >-
        컨테이너는 이미지로 시작해 같은 머신의 다른 프로그램과 격리되어 실행되는 프로그램입니다. 볼륨이 아닌 곳에 쓴
        파일은 컨테이너가 교체되면 사라집니다.
    sketch:
      en: "image > Pod(*container)"
      ko: "이미지 > Pod(*컨테이너)"
  - id: pod
    name: {en: Pod, ko: Pod (파드)}
    text:
      en: >-
        A Pod is the smallest unit that Kubernetes runs: one container, or a few that belong together. It has its own IP
        address and stays on one node for its whole life.
      ko: >-
        Pod는 쿠버네티스가 실행하는 가장 작은 단위로, 컨테이너 하나 또는 함께 동작하는 몇 개를 담습니다. 자기 IP 주소를
        가지며 끝날 때까지 한 노드에 머뭅니다.
    sketch:
      en: "node(*Pod(container), *Pod(container, container))"
      ko: "노드(*Pod(컨테이너), *Pod(컨테이너, 컨테이너))"
  - id: registry
    name: {en: Registry, ko: 레지스트리 (Registry)}
    text:
      en: >-
        A registry, such as Docker Hub, is a server that stores images. A node pulls (downloads) an image from a
        registry before starting a container from it.
      ko: >-
        레지스트리는 Docker Hub처럼 이미지를 보관하는 서버입니다. 노드는 여기에서 이미지를 내려받아야 컨테이너를 시작할
        수 있습니다.
    sketch:
      en: "*registry(image, image) > node"
      ko: "*레지스트리(이미지, 이미지) > 노드"
  - id: tag
    name: {en: Tag, ko: 태그 (Tag)}
    text:
      en: >-
        A tag identifies one version of an image. It comes after the colon, as in `nginx:1.27`, and defaults to `latest`
        if you leave it out.
      ko: >-
        태그는 이미지의 버전을 가리키며 `nginx:1.27`처럼 콜론 뒤에 씁니다. 생략하면 `latest` 태그가 쓰입니다.
    sketch: "nginx(*1.27, *1.28)"
  - id: kubelet
    name: kubelet
    text:
      en: >-
        The kubelet runs on every node, where it starts the Pods' containers and reports to the control plane. By
        default it restarts any container that exits; a Pod's `restartPolicy` can change that.
      ko: >-
        kubelet은 각 노드에서 Pod의 컨테이너를 시작하고 상태를 컨트롤 플레인에 보고하는 프로그램입니다. 기본 설정에서는
        종료된 컨테이너를 다시 시작하며, 이 동작은 Pod의 `restartPolicy`로 바꿀 수 있습니다.
    sketch:
      en: "control plane > node(*kubelet, Pod)"
      ko: "컨트롤 플레인 > 노드(*kubelet, Pod)"
  - id: object
    name: {en: Object, ko: 오브젝트 (Object)}
    text:
      en: >-
        An object is a record that the cluster keeps about something, such as a Pod or a node. You control Kubernetes by
        creating, changing and deleting objects.
      ko: >-
        오브젝트는 Pod나 노드 등에 대해 클러스터가 저장하는 기록입니다. 오브젝트를 만들고 바꾸고 삭제하는 것으로
        쿠버네티스를 다룹니다.
    sketch:
      en: "kubectl > API server(*Pod shop, *Node worker-1)"
      ko: "kubectl > API 서버(*Pod shop, *Node worker-1)"
  - id: kind
    name: {en: Kind, ko: 종류 (Kind)}
    text:
      en: >-
        An object's kind is its type, such as Pod or Node. Most commands take the kind first and then the name.
      ko: >-
        종류(kind)는 Pod나 Node처럼 오브젝트가 무엇인지를 나타냅니다. 대부분의 명령에는 종류를 먼저, 이름을 나중에
        씁니다.
    sketch: "*Pod(shop, blog) | *Node(worker-1, worker-2)"
  - id: api-server
    name: {en: API server, ko: API 서버 (API server)}
    text:
      en: >-
        The API server is the part of the control plane that validates and stores objects. kubectl and all the other
        parts of Kubernetes go through it to read or change an object.
      ko: >-
        API 서버는 컨트롤 플레인에서 오브젝트를 검사하고 저장하는 부분입니다. kubectl과 쿠버네티스의 모든 컴포넌트는
        API 서버를 통해서만 오브젝트를 읽고 바꿉니다.
    sketch:
      en: "kubectl, kubelet > *API server > objects"
      ko: "kubectl, kubelet > *API 서버 > 오브젝트"
  - id: log
    name: {en: Log, ko: 로그 (Log)}
    text:
      en: >-
        A container's log is whatever its program prints, and a long log is split (rotated) into several files.
        `kubectl logs` shows only the latest file, and `kubectl logs --previous` shows the log from before the last
        restart.
      ko: >-
        컨테이너의 로그는 프로그램이 출력한 내용으로, 길어지면 여러 파일로 나뉘며(로테이션) `kubectl logs`는 가장 최근
        파일만 보여 줍니다. `--previous`를 붙이면 재시작 직전 컨테이너의 로그를 봅니다.
    sketch:
      en: "container > *log > kubectl logs"
      ko: "컨테이너 > *로그 > kubectl logs"
  - id: event
    name: {en: Event, ko: 이벤트 (Event)}
    text:
      en: >-
        An Event is a short note about something Kubernetes did, or failed to do, with an object. `kubectl describe`
        lists recent Events at the end of its output.
      ko: >-
        이벤트는 쿠버네티스가 오브젝트에 한 일이나 하지 못한 일을 적은 짧은 기록입니다. `kubectl describe` 출력의 끝에
        최근 이벤트가 나옵니다.
    sketch: "*Scheduled > *Pulled > *Started"
  - id: scheduler
    name: {en: Scheduler, ko: 스케줄러 (Scheduler)}
    text:
      en: >-
        The scheduler is the part of the control plane that chooses a node for each new Pod. If no node is suitable, the
        Pod stays `Pending`.
      ko: >-
        스케줄러는 컨트롤 플레인에서 새 Pod가 실행될 노드를 고르는 부분입니다. 맞는 노드가 없으면 Pod는 `Pending` 상태로
        기다립니다.
    sketch:
      en: "new Pod > *scheduler > node with room"
      ko: "새 Pod > *스케줄러 > 여유 있는 노드"
  - id: crash-loop
    name: CrashLoopBackOff
    text:
      en: >-
        This status means that a container keeps exiting, and you can usually find the cause in its log. The kubelet
        waits before each restart and doubles the delay every time, up to five minutes.
      ko: >-
        컨테이너가 계속 종료되어 kubelet이 재시작 전에 기다리는 상태로, 대기 시간은 최대 5분까지 매번 두 배로
        늘어납니다. 원인은 대개 컨테이너의 로그에 있습니다.
    sketch:
      en: "start > !exit > *wait > start"
      ko: "시작 > !종료 > *대기 > 시작"
  - id: image-pull
    name: ImagePullBackOff
    text:
      en: >-
        This status means that the node could not pull an image (`ErrImagePull`) and is waiting before it tries again.
        Usually the name or the tag is wrong; the Events give the details.
      ko: >-
        노드가 이미지를 내려받지 못해(`ErrImagePull`) 다시 시도하기 전에 기다리는 상태입니다. 대개 이름이나 태그가 틀린
        것이며 이벤트에 자세한 내용이 나옵니다.
    sketch:
      en: "pull > !not found > *wait > pull"
      ko: "내려받기 > !실패 > *대기 > 내려받기"
  - id: manifest
    name: {en: Manifest, ko: 매니페스트 (Manifest)}
    text:
      en: >-
        A manifest is a file that describes one or more objects. `kubectl apply -f` sends it to the cluster.
      ko: >-
        매니페스트는 오브젝트를 하나 이상 적어 둔 파일입니다. `kubectl apply -f`로 클러스터에 보냅니다.
    sketch: "*shop.yaml > kubectl apply > Pod shop"
  - id: yaml
    name: YAML
    text:
      en: >-
        YAML is a text format made up of keys and values, with indentation to show how they are nested. Indent with
        spaces, never with tabs.
      ko: >-
        YAML은 키와 값으로 이루어지며 들여쓰기로 소속을 나타내는 텍스트 형식입니다. 들여쓰기에는 탭이 아니라 공백을
        씁니다.
    sketch: "*spec:(containers:(name: web, image: nginx))"
  - id: spec
    name: {en: spec, ko: spec (명세)}
    text:
      en: >-
        The spec is the part of an object that describes what you want. You write it, and Kubernetes acts on it.
      ko: >-
        spec은 오브젝트에서 원하는 바를 적는 부분입니다. 사용자가 쓰고 쿠버네티스가 그에 따라 동작합니다.
    sketch:
      en: "you > object(*spec, status)"
      ko: "사용자 > 오브젝트(*spec, status)"
  - id: desired-state
    name: {en: Desired state, ko: 원하는 상태 (Desired state)}
    text:
      en: >-
        The desired state is what the cluster should look like, according to the specs of its objects. Kubernetes
        constantly compares it with the current state and corrects any difference.
      ko: >-
        원하는 상태는 오브젝트의 spec에 적힌, 클러스터가 갖춰야 할 모습입니다. 쿠버네티스는 이를 현재 상태와 계속 비교해
        차이를 없앱니다.
    sketch:
      en: "*desired: 3 Pods, now: 2 Pods > start one more"
      ko: "*원하는 상태: Pod 3개, 현재: Pod 2개 > 하나 더 시작"
  - id: status
    name: {en: status, ko: status (현재 상태)}
    text:
      en: >-
        The status is the part of an object where Kubernetes reports the current state. You read it, but you do not
        write it.
      ko: >-
        status는 오브젝트에서 쿠버네티스가 현재 상태를 보고하는 부분입니다. 사용자는 읽기만 하고 쓰지 않습니다.
    sketch:
      en: "Kubernetes > object(spec, *status)"
      ko: "쿠버네티스 > 오브젝트(spec, *status)"
  - id: deployment
    name: {en: Deployment, ko: Deployment (디플로이먼트)}
    text:
      en: >-
        A Deployment keeps a set number of identical Pods running. When you change the Deployment's template, the Pods
        are replaced (a few at a time by default).
      ko: >-
        Deployment는 똑같은 Pod를 정해진 개수만큼 유지합니다. 템플릿을 바꾸면 Pod를 교체하며, 기본 설정에서는 몇 개씩
        차례로 바꿉니다.
    sketch: "*Deployment > ReplicaSet > Pod, Pod, Pod"
  - id: replica
    name: {en: Replica, ko: 레플리카 (Replica)}
    text:
      en: >-
        A replica is one of an application's identical Pods. Replicas share the work, and if one fails, the others carry
        on.
      ko: >-
        레플리카는 한 애플리케이션의 똑같은 Pod 중 하나입니다. 레플리카가 여럿이면 일을 나누고, 하나가 죽어도 나머지가
        계속 일합니다.
    sketch: "replicas: 3 > *Pod, *Pod, *Pod"
  - id: replicaset
    name: {en: ReplicaSet, ko: ReplicaSet (레플리카셋)}
    text:
      en: >-
        A ReplicaSet creates or deletes Pods until it has the right number. A Deployment creates one ReplicaSet for each
        version of its template.
      ko: >-
        ReplicaSet은 자기 Pod의 수를 세어 개수가 맞을 때까지 Pod를 만들거나 삭제합니다. Deployment는 템플릿의 버전마다
        ReplicaSet을 하나씩 만듭니다.
    sketch: "Deployment > *ReplicaSet > Pod, Pod, Pod"
  - id: controller
    name: {en: Controller, ko: 컨트롤러 (Controller)}
    text:
      en: >-
        A controller is a program that watches objects and acts when the current state differs from the desired state.
        The control plane has one for Deployments, one for ReplicaSets, and many more.
      ko: >-
        컨트롤러는 오브젝트를 지켜보다가 현재 상태가 원하는 상태와 다르면 조치하는 프로그램입니다. 컨트롤 플레인에는
        Deployment용, ReplicaSet용을 비롯해 많은 컨트롤러가 있습니다.
    sketch:
      en: "desired: 3, found: 2 > *controller > new Pod"
      ko: "원하는 수: 3, 현재: 2 > *컨트롤러 > 새 Pod"
  - id: template
    name: {en: Pod template, ko: Pod 템플릿 (Pod template)}
    text:
      en: >-
        The template is the part of a Deployment that describes its Pods. Every new Pod is created from it.
      ko: >-
        템플릿은 Deployment에서 Pod의 모습을 적는 부분입니다. 새 Pod는 모두 템플릿을 본떠 만들어집니다.
    sketch:
      en: "Deployment(*template) > Pod, Pod"
      ko: "Deployment(*템플릿) > Pod, Pod"
  - id: label
    name: {en: Label, ko: 레이블 (Label)}
    text:
      en: >-
        A label is a key-value pair attached to an object, such as `app=shop`. Labels let both you and Kubernetes find
        objects without knowing their names.
      ko: >-
        레이블은 `app=shop`처럼 오브젝트에 붙이는 키와 값의 쌍입니다. 레이블이 있으면 사용자도 쿠버네티스도 이름을
        몰라도 오브젝트를 찾을 수 있습니다.
    sketch: "Pod(*app=shop) | Pod(*app=shop) | Pod(*app=db)"
  - id: selector
    name: {en: Selector, ko: 셀렉터 (Selector)}
    text:
      en: >-
        A selector picks out objects by their labels. An object matches only if it has all the labels listed in the
        selector.
      ko: >-
        셀렉터는 레이블로 오브젝트를 고르는 조건입니다. 셀렉터에 적힌 레이블을 모두 가진 오브젝트만 선택됩니다.
    sketch: "*app=shop? > Pod(app=shop), Pod(app=shop) | Pod(app=db)"
  - id: service
    name: {en: Service, ko: Service (서비스)}
    text:
      en: >-
        A Service gives a group of Pods a single name and address that do not change. It forwards each connection to one
        of the ready Pods that match its selector.
      ko: >-
        Service는 여러 Pod에 변하지 않는 이름과 주소를 하나 줍니다. 각 연결을 셀렉터에 맞는 준비된 Pod 중 하나로
        전달합니다.
    sketch:
      en: "visitor > *Service > Pod, Pod, Pod"
      ko: "방문자 > *Service > Pod, Pod, Pod"
  - id: port
    name: {en: Port, ko: 포트 (Port)}
    text:
      en: >-
        A port is a number that identifies one of the programs at an IP address; web servers usually listen on port 80.
        A Service accepts connections on its `port` and forwards them to the `targetPort` on its Pods.
      ko: >-
        포트는 한 IP 주소에 있는 프로그램을 구분하는 번호이며 웹 서버는 보통 80번을 씁니다. Service는 `port`로 연결을
        받아 Pod의 `targetPort`로 전달합니다.
    sketch: "Service(*port 80) > Pod(*targetPort 80)"
  - id: endpoint
    name: {en: Endpoint, ko: 엔드포인트 (Endpoint)}
    text:
      en: >-
        An endpoint is the address and port of one Pod behind a Service. A Service without a ready endpoint refuses all
        connections.
      ko: >-
        엔드포인트는 Service 뒤에 있는 Pod 하나의 주소와 포트입니다. 준비된 엔드포인트가 없는 Service는 모든 연결을
        거부합니다.
    sketch: "Service > *10.244.1.2:80, *10.244.2.2:80"
  - id: rollout
    name: {en: Rollout, ko: 롤아웃 (Rollout)}
    text:
      en: >-
        A rollout replaces the Pods of a Deployment after its template has changed. By default it replaces a few Pods at
        a time and waits for the new ones to become ready, so the application stays available.
      ko: >-
        롤아웃은 템플릿이 바뀐 뒤 Deployment의 Pod를 교체하는 과정입니다. 기본 설정에서는 몇 개씩 교체하며 새 Pod가
        준비되기를 기다리므로 애플리케이션이 계속 응답합니다.
    sketch:
      en: "before(old, old) > *rollout(old, new) > after(new, new)"
      ko: "교체 전(구버전, 구버전) > *롤아웃(구버전, 신버전) > 교체 후(신버전, 신버전)"
  - id: revision
    name: {en: Revision, ko: 리비전 (Revision)}
    text:
      en: >-
        A revision is one version of a Deployment's template, kept as a ReplicaSet. `kubectl rollout undo` returns to an
        earlier one.
      ko: >-
        리비전은 Deployment 템플릿의 한 버전이며 ReplicaSet으로 보관됩니다. `kubectl rollout undo`로 이전 리비전으로
        돌아갑니다.
    sketch:
      en: "Deployment > *revision 1: no Pods, *revision 2: 3 Pods"
      ko: "Deployment > *리비전 1: Pod 없음, *리비전 2: Pod 3개"
  - id: variable
    name: {en: Environment variable, ko: 환경 변수 (Environment variable)}
    text:
      en: >-
        An environment variable is a named value that a program receives when it starts. A running container keeps the
        values it started with.
      ko: >-
        환경 변수는 프로그램이 시작할 때 받는, 이름이 붙은 값입니다. 실행 중인 컨테이너는 시작할 때 받은 값을 그대로
        유지합니다.
    sketch:
      en: "*CURRENCY=EUR > container"
      ko: "*CURRENCY=EUR > 컨테이너"
  - id: configmap
    name: {en: ConfigMap, ko: ConfigMap (컨피그맵)}
    text:
      en: >-
        A ConfigMap is an object that stores settings as keys and values. Pods receive them as environment variables or
        as files.
      ko: >-
        ConfigMap은 설정을 키와 값으로 담는 오브젝트입니다. Pod는 이를 환경 변수나 파일로 받습니다.
    sketch: "*ConfigMap(CURRENCY=EUR) > Pod, Pod"
  - id: secret
    name: {en: Secret, ko: Secret (시크릿)}
    text:
      en: >-
        A Secret is like a ConfigMap, but is meant for passwords and keys, and access to it can be restricted
        separately. Its values are merely encoded, so anyone who can read the Secret or create Pods in its namespace can
        see them.
      ko: >-
        Secret은 ConfigMap과 비슷하지만 비밀번호와 키를 담아 접근 권한을 따로 제한할 수 있게 한 것입니다. 값은 인코딩만
        되어 있어서 Secret을 읽거나 같은 네임스페이스에 Pod를 만들 권한이 있으면 누구나 알아낼 수 있습니다.
    sketch: "*Secret(password) > Pod"
  - id: probe
    name: {en: Probe, ko: 프로브 (Probe)}
    text:
      en: >-
        A probe is a check that the kubelet runs on a container at regular intervals, such as fetching a web page.
        Without probes, a container counts as healthy as long as its program is running.
      ko: >-
        프로브는 웹 페이지 요청처럼 kubelet이 컨테이너에 반복해서 하는 검사입니다. 프로브가 없으면 프로그램이 실행
        중이기만 해도 정상으로 봅니다.
    sketch:
      en: "kubelet > *GET / > container"
      ko: "kubelet > *GET / > 컨테이너"
  - id: readiness
    name: {en: Readiness probe, ko: 준비성 프로브 (Readiness probe)}
    text:
      en: >-
        A readiness probe checks whether a container can handle requests right now. While the probe is failing, the Pod
        is not ready and Services send it no traffic, but nothing is restarted.
      ko: >-
        준비성 프로브는 컨테이너가 지금 요청을 받을 수 있는지 검사합니다. 실패하는 동안 Pod는 준비되지 않은 상태가 되어
        Service에서 빠지지만 재시작되지는 않습니다.
    sketch:
      en: "*probe fails > !Pod not ready > no requests"
      ko: "*프로브 실패 > !준비되지 않은 Pod > 요청 없음"
  - id: liveness
    name: {en: Liveness probe, ko: 활성 프로브 (Liveness probe)}
    text:
      en: >-
        A liveness probe checks whether a container is still working. If the probe fails several times in a row, the
        kubelet stops the container and, by default, restarts it.
      ko: >-
        활성 프로브는 컨테이너가 아직 살아서 동작하는지 검사합니다. 연속으로 여러 번 실패하면 kubelet이 컨테이너를
        종료하고, 기본 설정에서는 다시 시작합니다.
    sketch:
      en: "!stuck container > *probe fails > new container"
      ko: "!멈춘 컨테이너 > *프로브 실패 > 새 컨테이너"
  - id: request
    name: {en: Resource request, ko: 리소스 요청 (Resource request)}
    text:
      en: >-
        A request is the amount of CPU or memory reserved for a container. To decide whether a Pod fits on a node, the
        scheduler adds up requests rather than actual usage.
      ko: >-
        리소스 요청은 컨테이너를 위해 예약하는 CPU나 메모리의 양입니다. 스케줄러는 실제 사용량이 아니라 요청의 합으로
        Pod가 노드에 들어가는지 판단합니다.
    sketch:
      en: "node with 4 CPUs(*Pod: 2, *Pod: 1, free: 1)"
      ko: "CPU 4개인 노드(*Pod: 2, *Pod: 1, 여유: 1)"
  - id: limit
    name: {en: Resource limit, ko: 리소스 제한 (Resource limit)}
    text:
      en: >-
        A limit is the maximum amount of CPU or memory that a container may use. A container that reaches its CPU limit
        is slowed down, and one that exceeds its memory limit is killed (`OOMKilled`).
      ko: >-
        리소스 제한은 컨테이너가 쓸 수 있는 CPU나 메모리의 상한입니다. CPU 제한에 닿으면 느려지고 메모리 제한을 넘으면
        강제 종료됩니다(`OOMKilled`).
    sketch:
      en: "needs 100Mi > *limit 50Mi > !OOMKilled"
      ko: "100Mi 필요 > *제한 50Mi > !OOMKilled"
  - id: node-selector
    name: {en: Node selector, ko: 노드 셀렉터 (Node selector)}
    text:
      en: >-
        A Pod's `nodeSelector` lists labels that its node must have. If no node has them all, the Pod stays `Pending`.
      ko: >-
        Pod의 `nodeSelector`에는 노드가 가져야 할 레이블을 적습니다. 모두 가진 노드가 없으면 Pod는 `Pending` 상태로
        남습니다.
    sketch:
      en: "Pod(*disk=ssd?) > node(disk=ssd) | node(disk=hdd)"
      ko: "Pod(*disk=ssd?) > 노드(disk=ssd) | 노드(disk=hdd)"
  - id: taint
    name: {en: Taint, ko: 테인트 (Taint)}
    text:
      en: >-
        A taint is a mark on a node that keeps Pods away. If the taint's effect is `NoSchedule`, only Pods that tolerate
        the taint are placed on that node.
      ko: >-
        테인트는 Pod가 오지 못하게 노드에 붙이는 표시입니다. 효과가 `NoSchedule`이면 이를 허용하는 Pod만 그 노드에
        배치됩니다.
    sketch:
      en: "Pod with toleration > node(*taint) | !other Pod"
      ko: "톨러레이션이 있는 Pod > 노드(*테인트) | !다른 Pod"
  - id: toleration
    name: {en: Toleration, ko: 톨러레이션 (Toleration)}
    text:
      en: >-
        A toleration is an entry in a Pod's spec that allows the Pod to run on nodes with a matching taint. It does not
        send the Pod there; a node selector does that.
      ko: >-
        톨러레이션은 일치하는 테인트가 있는 노드에도 Pod가 배치될 수 있게 합니다. Pod를 그 노드로 보내지는 않으며, 그
        일은 노드 셀렉터가 합니다.
    sketch:
      en: "Pod(*toleration) > node(taint)"
      ko: "Pod(*톨러레이션) > 노드(테인트)"
  - id: volume
    name: {en: Volume, ko: 볼륨 (Volume)}
    text:
      en: >-
        A volume is a directory that is attached to a Pod's containers, or "mounted" in them. An `emptyDir` volume lasts
        as long as the Pod, whereas a volume backed by a claim outlives the Pod.
      ko: >-
        볼륨은 Pod가 컨테이너에 연결(마운트)하는 디렉터리입니다. `emptyDir`은 Pod와 수명이 같고, 클레임으로 얻은 볼륨은
        Pod가 사라져도 남습니다.
    sketch:
      en: "container(/data) > *volume"
      ko: "컨테이너(/data) > *볼륨"
  - id: claim
    name: {en: PersistentVolumeClaim, ko: PersistentVolumeClaim (클레임)}
    text:
      en: >-
        A PersistentVolumeClaim (PVC) requests storage with a given size, access mode and class. It stays `Pending`
        until a PersistentVolume is bound to it.
      ko: >-
        PersistentVolumeClaim(PVC)은 크기, 접근 모드, 클래스를 정해 저장 공간을 요청합니다. PersistentVolume이 바인딩될
        때까지는 `Pending` 상태입니다.
    sketch:
      en: "Pod > *claim > PersistentVolume"
      ko: "Pod > *클레임 > PersistentVolume"
  - id: persistent-volume
    name: {en: PersistentVolume, ko: PersistentVolume (퍼시스턴트 볼륨)}
    text:
      en: >-
        A PersistentVolume (PV) represents a piece of real storage, such as a disk. It exists independently of any Pod
        and is bound to at most one claim.
      ko: >-
        PersistentVolume(PV)은 디스크 같은 실제 저장 공간 하나를 나타냅니다. Pod와 별개로 존재하며 클레임 하나에
        바인딩됩니다.
    sketch:
      en: "Pod > claim > *PersistentVolume"
      ko: "Pod > 클레임 > *PersistentVolume"
  - id: storage-class
    name: {en: StorageClass, ko: StorageClass (스토리지 클래스)}
    text:
      en: >-
        A StorageClass describes a type of storage that claims can request, and the cluster usually creates their
        PersistentVolumes automatically. A claim that does not specify a class gets the cluster's default, if there is
        one.
      ko: >-
        StorageClass는 저장 공간의 종류이며, 보통 이를 요청하는 클레임마다 PersistentVolume이 자동으로 만들어집니다.
        클래스를 적지 않은 클레임에는 기본 클래스가 있으면 그것이 쓰입니다.
    sketch:
      en: "claim > *StorageClass > new PersistentVolume"
      ko: "클레임 > *StorageClass > 새 PersistentVolume"
  - id: namespace
    name: {en: Namespace, ko: 네임스페이스 (Namespace)}
    text:
      en: >-
        A namespace is a named group of objects in which no two objects of the same kind can share a name. Namespaces
        keep names and permissions separate, but all namespaces share the same nodes and network.
      ko: >-
        네임스페이스는 오브젝트를 묶는 단위이며 이름은 그 안에서 같은 종류끼리만 겹치지 않으면 됩니다. 이름과 권한은
        나누지만 노드나 네트워크를 나누지는 않습니다.
    sketch: "*default(shop, db) | *test(shop)"
  - id: service-account
    name: {en: ServiceAccount, ko: ServiceAccount (서비스 어카운트)}
    text:
      en: >-
        A ServiceAccount is the identity that a program uses when it talks to the API server. A new ServiceAccount can
        do almost nothing until a Role is bound to it.
      ko: >-
        ServiceAccount는 프로그램이 API 서버에 접근할 때 쓰는 신원입니다. 새로 만든 계정은 Role을 받기 전에는 거의
        아무것도 할 수 없습니다.
    sketch:
      en: "program > *ServiceAccount > API server"
      ko: "프로그램 > *ServiceAccount > API 서버"
  - id: role
    name: {en: Role, ko: Role (롤)}
    text:
      en: >-
        A Role lists the verbs that are allowed on each kind of object within one namespace. Roles have no deny rules:
        anything that has not been granted is forbidden.
      ko: >-
        Role은 한 네임스페이스에서 어떤 종류에 어떤 동사를 허용할지 나열합니다. Role은 허용만 하며, 어느 Role도 허용하지
        않은 것은 금지됩니다.
    sketch: "ServiceAccount > RoleBinding > *Role(list pods)"
  - id: role-binding
    name: {en: RoleBinding, ko: RoleBinding (롤 바인딩)}
    text:
      en: >-
        A RoleBinding grants a Role to users or ServiceAccounts within one namespace. This way of managing permissions
        is called role-based access control (RBAC).
      ko: >-
        RoleBinding은 한 네임스페이스에서 사용자나 ServiceAccount에 Role을 부여합니다. 이렇게 권한을 주는 방식을 RBAC(역할
        기반 접근 제어)라고 합니다.
    sketch: "ServiceAccount > *RoleBinding > Role"
  - id: eviction
    name: {en: Eviction, ko: 축출 (Eviction)}
    text:
      en: >-
        An eviction terminates a Pod because its node has failed, is being drained, or is running out of memory or disk
        space. The Pod itself does not move, but if it belongs to a ReplicaSet, a new one is created to replace it.
      ko: >-
        축출은 노드에 장애가 났거나, 노드를 드레인하거나, 노드의 메모리나 디스크가 부족해서 Pod를 종료하는 것입니다.
        Pod가 옮겨 가는 것은 아니며, ReplicaSet에 속한 Pod라면 새 Pod가 대신 만들어집니다.
    sketch:
      en: "node(Pod) > *eviction > other node(new Pod)"
      ko: "노드(Pod) > *축출 > 다른 노드(새 Pod)"
  - id: drain
    name: {en: Drain, ko: 드레인 (Drain)}
    text:
      en: >-
        `kubectl drain` closes a node to new Pods and evicts the ones already running there, typically before
        maintenance. `kubectl uncordon` opens the node again.
      ko: >-
        `kubectl drain`은 정비 등을 앞두고 노드에 새 Pod가 오지 못하게 막고 기존 Pod를 축출합니다. `kubectl
        uncordon`으로 다시 엽니다.
    sketch:
      en: "*drained node > node(Pod, Pod)"
      ko: "*드레인한 노드 > 노드(Pod, Pod)"
  - id: budget
    name: {en: PodDisruptionBudget, ko: PodDisruptionBudget (중단 예산)}
    text:
      en: >-
        A PodDisruptionBudget specifies how many of an application's Pods must stay available during planned work, such
        as a drain. The budget does not prevent crashes, nor does it stop a node that runs out of memory or disk space
        from evicting Pods.
      ko: >-
        PodDisruptionBudget은 계획된 작업 중에 애플리케이션의 Pod가 몇 개는 남아 있어야 하는지 정합니다. 드레인은 이를
        지키며 기다리지만, 장애나 노드의 메모리·디스크 부족으로 인한 축출은 막지 못합니다.
    sketch:
      en: "drain > *at least 2 > Pod, Pod"
      ko: "드레인 > *최소 2개 > Pod, Pod"
