format: exercise/1
id: pods
title: {en: Containers and Pods, ko: 컨테이너와 Pod}
task:
  en: Start your first program on a cluster and see what happens when it stops.
  ko: 클러스터에서 첫 프로그램을 실행하고, 프로그램이 멈추면 어떻게 되는지 봅니다.
topic: workloads
level: 1
minutes: 12
show: nodes
start:
  cluster: small
  do: [run: rm *.yaml]
steps:
  - id: cluster
    say:
      en: |
        You are going to open a web shop and keep it running. [[kubernetes]] will help: you tell it which programs
        should run, and it finds machines for them.

        Each machine is a [[node|node]], and together they form a [[cluster|cluster]]. The nodes that run your programs
        are called workers. The picture shows your two workers, which are still empty. On a phone, use the tabs to
        switch between the text, the terminal and the picture.

        This simulated cluster is yours alone, so you cannot do any harm. The terminal's **Undo** button reverts your
        last change, and the circular arrow next to it restarts the chapter. Click any underlined word to see what it
        means.
      ko: |
        이 코스에서는 웹 쇼핑몰을 열고 계속 운영해 봅니다. [[kubernetes]]가 이 일을 돕습니다. 어떤 프로그램을 실행할지
        알려 주면 쿠버네티스가 실행할 머신을 찾아 줍니다.

        머신 한 대를 [[node]], 노드를 모두 묶은 것을 [[cluster]]라고 합니다. 사용자의 프로그램을 실행하는 노드는
        워커라고 부릅니다. 그림에 아직 비어 있는 워커 두 대가 보입니다. 휴대폰에서는 탭으로 설명, 터미널, 그림을
        오갑니다.

        이 클러스터는 혼자 쓰는 시뮬레이션이므로 무엇을 망가뜨려도 괜찮습니다. 터미널의 **되돌리기**는 마지막 변경을
        취소하고, 그 옆의 둥근 화살표는 이 장을 처음부터 다시 시작합니다. 밑줄 친 단어를 클릭하면 언제든 뜻을 볼 수
        있습니다.
  - id: nodes
    say:
      en: |
        You talk to a cluster through a program called [[kubectl]]. Type its name, then a verb such as `get`, and then
        the thing you want to act on.
      ko: |
        클러스터에는 [[kubectl]]이라는 프로그램으로 명령합니다. 프로그램 이름 뒤에 `get` 같은 동사를 쓰고, 그 뒤에
        대상을 씁니다.
    task:
      en: List the nodes. Type this command in the terminal, or click it. Then press Enter.
      ko: 노드 목록을 보세요. 이 명령을 터미널에 입력하거나 클릭한 뒤 Enter를 누르세요.
    type: [kubectl get nodes]
    until: printed.contains('cp-1') && printed.contains('worker-1')
    accepts: [[kubectl get node], [kubectl get no -o wide], [kubectl describe nodes], [kubectl get no -o name]]
    mistakes:
      - when: last.output.contains('No resources found')
        say:
          en: That command did not list the nodes. Ask for `nodes`.
          ko: 다른 것을 조회했고, 그것은 아직 하나도 없습니다. `nodes`를 조회하세요.
        example: [kubectl get pods]
    then:
      en: |
        `Ready` means that a node is working. The list includes a third node, `cp-1`. It runs the
        [[control-plane|control plane]], the programs that manage the cluster. Your terminal runs there too, which is
        why the prompt says `cp-1`.

        kubectl often prints more than you need. The course points out what matters, and you can ignore the rest.
      ko: |
        `Ready`는 노드가 정상이라는 뜻입니다. 그림에 없는 `cp-1` 노드도 있습니다. 클러스터를 관리하는 프로그램인
        [[control-plane]]이 이 노드에서 실행됩니다. 터미널도 이 노드에 접속해 있어서 프롬프트에 `cp-1`이 보입니다.

        kubectl은 필요한 것보다 많이 출력할 때가 많습니다. 중요한 부분은 코스에서 짚어 주므로 나머지는 넘어가도 됩니다.
  - id: run
    details: [image]
    say:
      en: |
        The shop's pages are served by nginx, a popular web server. You do not need to install it on a node, because it
        comes as an [[image|image]]: a package containing the program and all the files it needs. A running copy of an
        image is a [[container|container]].

        Kubernetes always wraps a container in a [[pod]]. You give the Pod a name, and Kubernetes places it on a node.
      ko: |
        쇼핑몰 페이지는 널리 쓰이는 웹 서버인 nginx가 제공합니다. nginx를 노드에 직접 설치하지는 않습니다. 프로그램과
        필요한 파일을 모두 묶은 [[image]]로 받습니다. 이미지를 실행한 것이 [[container]]입니다.

        쿠버네티스는 컨테이너를 항상 [[pod]]로 감싸서 실행합니다. 이름이 붙고 노드에 배치되는 단위는 Pod입니다.
    question:
      ask:
        en: You ask for a Pod without specifying a node. Where will it run?
        ko: 노드를 지정하지 않고 Pod를 요청합니다. Pod는 어디에서 실행될까요?
      options:
        - text: {en: "On `cp-1`, where I type the command", ko: 명령을 입력한 `cp-1`에서}
          right: apps.shop.nodes == ['cp-1']
          why:
            en: >-
              kubectl only sends your request. The control plane then chooses a worker, no matter where you typed the
              command.
            ko: kubectl은 요청을 보낼 뿐입니다. 어디에서 입력했든 컨트롤 플레인이 워커를 고릅니다.
        - text: {en: On one of the two workers, ko: 두 워커 중 한 곳에서}
          right: apps.shop.nodes in [['worker-1'], ['worker-2']]
        - text: {en: On both workers at the same time, ko: 두 워커에서 동시에}
          right: size(apps.shop.nodes) > 1
          why:
            en: A Pod runs on exactly one node. To use two nodes, you need two Pods.
            ko: Pod 하나는 노드 하나에서만 실행됩니다. 노드 두 대를 쓰려면 Pod가 두 개 필요합니다.
    task:
      en: Start a Pod named `shop` and watch the picture.
      ko: 이름이 `shop`인 Pod를 시작하고 그림을 지켜보세요.
    type: [kubectl run shop --image=nginx:1.27]
    until: >-
      apps.shop.ready == 1 && objects['pods/shop'].spec.containers[0].image.contains('nginx')
    accepts: [[kubectl run --image nginx shop]]
    mistakes:
      - when: >-
          objects['pods/shop'].status.containerStatuses[0].state.waiting.reason in ['ErrImagePull', 'ImagePullBackOff']
        say:
          en: The Pod exists, but its image does not. Press **Undo** and copy the image name exactly.
          ko: Pod는 생겼지만 그런 이미지는 없습니다. 터미널의 **되돌리기**를 누르고 이미지 이름을 정확히 입력하세요.
        example: [kubectl run shop --image=ngnix:1.27]
      - when: last.changed && last.output.matches('^pod/.* created') && !('pods/shop' in objects)
        say:
          en: That started a Pod with a different name. Press **Undo** and name it `shop`.
          ko: 다른 이름의 Pod가 생겼습니다. 터미널의 **되돌리기**를 누르고 이름을 `shop`으로 하세요.
        example: [kubectl run web --image=nginx:1.27]
    then:
      en: |
        The control plane chose a worker. That node downloaded the image from a [[registry|registry]], a server that
        stores images, and started the container. The `1.27` after the colon is the image's [[tag|tag]], which
        identifies its version.
      ko: |
        컨트롤 플레인이 워커를 골랐습니다. 이미지는 [[registry]]라는 서버에 있습니다. 워커가 거기서 이미지를 내려받아
        컨테이너를 시작했습니다. 콜론 뒤의 `1.27`은 이미지의 버전을 나타내는 [[tag]]입니다.
  - id: list
    say:
      en: >-
        A real cluster does not come with a picture, so you need to be able to find the same information in the
        terminal.
      ko: 실제 클러스터에는 그림이 없으므로 같은 내용을 터미널에서도 볼 수 있어야 합니다.
    task:
      en: List the Pods. The command is similar to the one you used for the nodes.
      ko: Pod 목록을 보세요. 노드 목록을 볼 때와 비슷한 명령입니다.
    until: printed.matches('shop[^\\n]*Running') || printed.matches('Status:\\s+Running')
    hints:
      - en: You listed the nodes with `kubectl get nodes`. Replace the last word.
        ko: 노드 목록은 `kubectl get nodes`로 봤습니다. 마지막 단어를 바꾸세요.
    solution: [kubectl get pods]
    accepts: [[kubectl get pod shop], [kubectl get po -A], [kubectl get all]]
    mistakes:
      - when: last.output.contains('ROLES')
        say: {en: Those are the nodes. Ask for `pods`., ko: 노드 목록입니다. `pods`를 조회하세요.}
        example: [kubectl get nodes]
    then:
      en: |
        The `1/1` under `READY` means that the Pod has one container and that the container is ready. `RESTARTS` shows
        how many times the container has been restarted.

        If you have a mouse, hover over the name `shop` in the terminal to highlight the Pod in the picture.
      ko: |
        그림의 "실행 중"이 터미널에서는 `Running`입니다. `READY` 열의 `1/1`은 Pod의 컨테이너 한 개 중 한 개가 일할
        준비가 되었다는 뜻입니다. `RESTARTS` 열은 컨테이너를 다시 시작한 횟수입니다.

        마우스가 있다면 터미널의 `shop` 위에 올려 보세요. 그림에서 그 Pod가 표시됩니다.
  - id: inside
    say:
      en: |
        A container has its own files and programs, separate from the node's. `kubectl exec` runs a command inside a
        container. Give it the Pod's name, then `--`, and then the command.

        Here the command is curl, which fetches a web page. `localhost` refers to the Pod itself.
      ko: |
        컨테이너에는 노드와 분리된 자기만의 파일과 프로그램이 있습니다. `kubectl exec`는 그 안에서 명령을 실행합니다.
        Pod 이름, `--`, 실행할 명령 순서로 씁니다.

        여기서는 웹 페이지를 가져오는 curl을 실행합니다. `localhost`는 이 Pod 자신을 뜻합니다.
    task: {en: Ask the web server for its page., ko: 웹 서버에 페이지를 요청해 보세요.}
    type: [kubectl exec shop -- curl localhost]
    until: printed.contains('Welcome to nginx')
    accepts: [[kubectl exec -it shop -- sh, curl localhost]]
    mistakes:
      - when: last.line.startsWith('curl') && !last.ok && last.output != ''
        say:
          en: That ran curl on `cp-1`, which has no web server. Put `kubectl exec shop --` in front of it.
          ko: curl이 웹 서버가 없는 `cp-1`에서 실행되었습니다. 앞에 `kubectl exec shop --`를 붙이세요.
        example: [curl localhost]
    then:
      en: That text is the HTML of nginx's welcome page. The shop is open.
      ko: 출력된 글은 nginx 환영 페이지의 HTML입니다. 쇼핑몰이 열렸습니다.
  - id: stop
    do: [save: {restarts: apps.shop.restarts}]
    say:
      en: >-
        Programs sometimes crash. You can simulate that with `nginx -s stop`, which stops the web server and therefore
        the container.
      ko: 프로그램은 가끔 죽습니다. 흉내를 내 봅시다. `nginx -s stop`은 웹 서버를 종료하고, 그러면 컨테이너도 끝납니다.
    question:
      ask:
        en: The program in the container exits. What happens next?
        ko: 컨테이너의 프로그램이 끝나면 어떻게 될까요?
      options:
        - text: {en: The Pod stays stopped until I start it, ko: 내가 시작할 때까지 Pod가 멈춰 있다}
          right: apps.shop.ready == 0
          why:
            en: >-
              You asked for a running Pod, and that request still applies. By default, its container is restarted for
              you.
            ko: Pod를 실행해 달라는 요청은 여전히 유효합니다. 기본 설정에서는 컨테이너가 자동으로 다시 시작됩니다.
        - text: {en: A new Pod starts on the other worker, ko: 다른 워커에서 새 Pod가 시작된다}
          right: "!original['pods/shop']"
          why:
            en: A Pod never moves. Only its container is replaced, on the same node.
            ko: Pod는 옮겨 다니지 않습니다. 같은 노드에서 컨테이너만 교체됩니다.
        - text: {en: The same Pod gets a new container, ko: 같은 Pod에서 새 컨테이너가 시작된다}
          right: original['pods/shop'] && apps.shop.ready == 1
    task: {en: Stop the web server., ko: 웹 서버를 종료하세요.}
    type: [kubectl exec shop -- nginx -s stop]
    until: apps.shop.restarts > saved.restarts && apps.shop.ready == 1
    accepts: [[kubectl exec shop -- kill 1]]
    then:
      en: |
        Every node runs a helper program called the [[kubelet]]. The kubelet starts the containers on its node. By
        default, it also restarts any container that exits. You can change this with the Pod's `restartPolicy` setting.
        `kubectl get pods` now shows the restart.
      ko: |
        모든 노드에서는 [[kubelet]]이라는 프로그램이 실행됩니다. kubelet은 그 노드에 있는 Pod의 컨테이너를 시작하고,
        기본 설정에서는 컨테이너가 종료되면 다시 시작합니다. 이 동작은 Pod의 `restartPolicy` 설정으로 바꿀 수 있습니다.
        이제 `kubectl get pods`에 재시작 횟수가 보입니다.
  - id: delete
    say:
      en: >-
        Now try something more drastic. The verb `delete` is followed by the kind of thing to delete (here, `pod`) and
        then its name.
      ko: 이번에는 더 크게 망가뜨려 봅시다. `delete` 동사 뒤에는 종류(여기서는 `pod`)와 이름을 씁니다.
    question:
      ask: {en: "You delete the Pod `shop`. Does it come back?", ko: "`shop` Pod를 삭제하면 다시 생길까요?"}
      options:
        - text: {en: "No, the Pod is gone for good", ko: "아니요, 완전히 사라진다"}
          right: size(apps.shop.pods) == 0
        - text: {en: "Yes, the kubelet starts it again", ko: "네, kubelet이 다시 시작한다"}
          right: size(apps.shop.pods) > 0
          why:
            en: >-
              The kubelet restarts containers only in Pods that still exist. It does not recreate a Pod that you have
              deleted.
            ko: kubelet은 존재하는 Pod의 컨테이너를 다시 시작합니다. 삭제한 Pod를 새로 만들지는 않습니다.
    task: {en: Delete the Pod `shop`., ko: "`shop` Pod를 삭제하세요."}
    type: [kubectl delete pod NAME]
    until: "!('pods/shop' in objects)"
    solution: [kubectl delete pod shop]
    accepts: [[kubectl delete pod/shop], [kubectl delete pods --all]]
    mistakes:
      - when: last.output.contains('resource type "shop"')
        say:
          en: "Nothing was deleted, because kubectl needs the kind before the name. Put `pod` in front of `shop`."
          ko: 삭제되지 않았습니다. 이름 앞에 종류가 필요합니다. `shop` 앞에 `pod`를 쓰세요.
        example: [kubectl delete shop]
    then:
      en: >-
        A standalone Pod is never replaced. In chapter 4 you will learn how to have Pods replaced automatically. The
        word `default` in kubectl's output is the name of the group your Pods are in. Chapter 11 explains these groups.
      ko: >-
        단독으로 만든 Pod는 삭제되면 아무도 다시 만들어 주지 않습니다. 그 일을 해 주는 것은 4장에서 배웁니다. kubectl의
        응답에 나온 `default`는 Pod가 속한 그룹의 이름이며 11장에서 설명합니다.
  - id: repair
    do: [run: kubectl run shop --image=ngnix:1.27]
    begins: >-
      objects['pods/shop'].status.containerStatuses[0].state.waiting.reason in ['ErrImagePull', 'ImagePullBackOff']
    say:
      en: |
        A colleague noticed that the shop was closed and restarted it in a hurry, but it is not running.

        `ErrImagePull` means that the node could not download ("pull") the image. [[image-pull]] means that the node is
        waiting before it tries again.
      ko: |
        쇼핑몰이 닫힌 것을 본 동료가 급하게 다시 시작했는데 실행되지 않습니다.

        `ErrImagePull`은 노드가 이미지를 내려받지(pull) 못했다는 뜻입니다. [[image-pull]]는 다시 시도하기 전에 기다리는
        중이라는 뜻입니다.
    task:
      en: Use the picture to find the mistake. Then get a Pod named `shop` running again with the image `nginx:1.27`.
      ko: 그림에서 실수를 찾으세요. 그리고 `nginx:1.27` 이미지로 `shop` Pod가 다시 실행되게 하세요.
    until: apps.shop.ready == 1 && objects['pods/shop'].spec.containers[0].image.contains('nginx')
    hints:
      - en: Read the image name in the picture letter by letter.
        ko: 그림에 있는 이미지 이름을 한 글자씩 읽어 보세요.
      - en: The name is misspelt. Delete this Pod with `kubectl delete` and start a new one with `kubectl run`.
        ko: 이름의 철자가 틀렸습니다. `kubectl delete`로 이 Pod를 삭제하고 `kubectl run`으로 새로 시작하세요.
    solution: [kubectl delete pod shop, kubectl run shop --image=nginx:1.27]
    accepts: [[kubectl set image pod/shop shop=nginx:1.27]]
    mistakes:
      - when: last.output.contains('already exists')
        say:
          en: The broken Pod is still using the name `shop`, so no new Pod was created. Delete the broken one first.
          ko: 고장 난 Pod가 아직 `shop` 이름을 쓰고 있어서 새 Pod가 만들어지지 않았습니다. 먼저 삭제하세요.
        example: [kubectl run shop --image=nginx:1.27]
    then:
      en: >-
        The cluster accepts any image name. You do not find out whether the image exists until a node tries to pull it.
      ko: 클러스터는 이미지 이름을 일단 받아들입니다. 이미지가 실제로 있는지는 노드가 내려받을 때에야 드러납니다.
debrief:
  en: |
    - An image is a packaged program, and a container is a running copy of it.
    - A Pod wraps a container and runs on one node.
    - By default, the kubelet restarts a container that exits. A deleted Pod stays deleted.
    - You have used `kubectl get`, `run`, `exec` and `delete`.
  ko: |
    - 이미지는 프로그램을 묶은 것이고, 컨테이너는 이미지를 실행한 것입니다.
    - Pod는 컨테이너를 감싸며 노드 하나에서 실행됩니다.
    - 기본 설정에서는 종료된 컨테이너를 kubelet이 다시 시작합니다. 삭제한 Pod는 돌아오지 않습니다.
    - `kubectl get`, `run`, `exec`, `delete`를 써 봤습니다.
