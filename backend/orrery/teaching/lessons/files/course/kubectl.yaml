format: exercise/1
id: kubectl
title: {en: Reading the cluster with kubectl, ko: kubectl로 클러스터 읽기}
task:
  en: Use get, describe and logs to find out what is wrong.
  ko: get, describe, logs 세 명령으로 무엇이 잘못되었는지 알아냅니다.
topic: troubleshooting
level: 1
minutes: 12
show: nodes
start:
  cluster: small
  do:
    - run: rm *.yaml; kubectl run shop --image=nginx:1.27
    - wait: apps.shop.ready == 1
steps:
  - id: wide
    details: [address]
    say:
      en: |
        Your shop is running again. The cluster keeps a record of every Pod, every node and everything else it knows
        about. Each record is called an [[object|object]] and has a name and a [[kind|kind]], such as Pod.

        kubectl reads objects from the [[api-server|API server]], the part of the control plane that handles all
        requests. The `-o` option sets the output format, and `-o wide` adds extra columns.
      ko: |
        쇼핑몰이 실행 중입니다. 클러스터는 Pod와 노드를 비롯해 자신이 아는 모든 것을 기록해 둡니다. 이 기록을
        [[object]]라고 합니다. 오브젝트에는 이름과 [[kind]](예: Pod)가 있습니다.

        kubectl은 [[api-server]]에서 오브젝트를 읽어 옵니다. API 서버는 모든 요청을 받는 컨트롤 플레인의 창구입니다.
        `-o` 옵션은 출력 형식을 정하며, `-o wide`는 열을 더 보여 줍니다.
    task:
      en: "Find the Pod's node and IP address. The address identifies the Pod on the network."
      ko: Pod가 있는 노드와 Pod의 IP 주소(네트워크에서 쓰는 번호)를 알아보세요.
    type: [kubectl get pods -o wide]
    until: printed.contains(objects['pods/shop'].status.podIP)
    accepts: [[kubectl describe pod shop], [kubectl get pod shop -owide]]
    mistakes:
      - when: last.ok && last.output.contains('RESTARTS')
        say: {en: That shows only the default columns. Add `-o wide`., ko: 짧은 목록입니다. `-o wide`를 덧붙이세요.}
        example: [kubectl get pods]
    then:
      en: >-
        Every Pod gets its own IP address, as if it were a small machine. The picture shows the same address. You can
        ignore the last two columns in this course.
      ko: >-
        Pod는 작은 머신처럼 저마다 IP 주소를 받습니다. 그림에도 같은 주소가 보입니다. 마지막 두 열은 이 코스에서 쓰지
        않습니다.
  - id: visit
    say:
      en: >-
        By default, every node and Pod in the cluster can reach that address, so you can visit the shop from your
        terminal.
      ko: >-
        기본 설정에서는 클러스터의 모든 노드와 Pod가 이 주소에 접속할 수 있습니다. 그래서 터미널에서 바로 쇼핑몰에
        접속할 수 있습니다.
    task: {en: Fetch the page from the Pod's address., ko: Pod의 주소에서 페이지를 가져오세요.}
    type: [curl ADDRESS]
    until: printed.contains('Welcome to nginx')
    hints:
      - en: The address appears in the `IP` column and in the picture.
        ko: 주소는 `IP` 열과 그림에 있습니다.
    solution: ["curl ${{ objects['pods/shop'].status.podIP }}"]
    mistakes:
      - when: last.output.contains('Could not resolve host')
        say:
          en: curl could not find a machine with that name. Use the IP address, which is four numbers separated by dots.
          ko: curl이 그 이름의 머신을 찾지 못했습니다. 숫자 네 개로 된 IP 주소를 쓰세요.
        example: [curl shop]
  - id: logs
    say:
      en: |
        A container's output is saved as its [[log|log]], and `kubectl logs` shows the most recent part. This command
        assumes you mean a Pod, so the name alone is enough.
      ko: |
        컨테이너의 프로그램이 출력한 내용은 [[log]]로 보관되고, 최근 내용을 `kubectl logs`로 볼 수 있습니다. 기본 대상이
        Pod이므로 종류 없이 이름만 씁니다.
    task: {en: Read the shop's log., ko: 쇼핑몰의 로그를 읽어 보세요.}
    type: [kubectl logs shop]
    until: printed.contains('GET / ')
    accepts: [[kubectl logs pod/shop --tail=3], [kubectl logs -f shop]]
    mistakes:
      - when: last.line.matches('logs pods? ')
        say:
          en: kubectl treated `pod` as the Pod's name. Leave that word out of this command.
          ko: kubectl이 `pod`를 Pod의 이름으로 읽었습니다. 여기서는 그 단어를 빼세요.
        example: [kubectl logs pod shop]
    then:
      en: The line containing `GET /` records your visit. nginx writes a line like this for every request.
      ko: "`GET /`이 있는 줄이 방금 한 접속입니다. nginx는 요청마다 이런 줄을 하나씩 남깁니다."
  - id: describe
    say:
      en: |
        The log tells you what the program did, while `kubectl describe` tells you what Kubernetes did. Its output is
        long, but you do not need to understand all of it. The most useful part is the list of [[event|Events]] at the
        end.
      ko: |
        로그가 프로그램이 한 일을 알려 준다면, `kubectl describe`는 쿠버네티스가 한 일을 알려 줍니다. 출력이 길지만 다
        이해할 필요는 없습니다. 가장 쓸모 있는 것은 맨 끝의 [[event]] 목록입니다.
    task: {en: Describe the Pod., ko: Pod의 상세 정보를 보세요.}
    type: [kubectl describe pod shop]
    until: printed.contains('Successfully assigned')
    accepts: [[kubectl describe pods], [kubectl describe pod shop | less], [kubectl get events]]
    then:
      en: |
        Read the Events from the top. First the [[scheduler|scheduler]], the part of the control plane that chooses
        nodes, assigned the Pod to a worker. Then the kubelet pulled the image, created the container and started it.

        Events are left out when you describe several objects at once, so always give a name. To page through long
        output, add `| less`, then press Space for the next page, `/` to search and `q` to quit.
      ko: |
        이벤트를 위에서부터 읽어 보세요. 먼저 컨트롤 플레인에서 노드 선택을 맡는 [[scheduler]]가 Pod를 워커에
        배정했습니다. 그다음 kubelet이 이미지를 내려받고, 컨테이너를 만들고, 시작했습니다.

        여러 오브젝트를 한꺼번에 보면 이벤트가 생략되므로 이름을 지정하세요. 출력이 길면 `| less`를 덧붙이세요. Space로
        넘기고 `/`로 검색하고 `q`로 끝냅니다.
  - id: crash
    details: []
    do:
      - run: >-
          kubectl run mailer --image=busybox:1.37 -- sh -c
          'echo "mailer: starting"; echo "mailer: error: no mail server was given"; sleep 1; exit 1'
    begins: apps.mailer.restarts > 0
    say:
      en: |
        A colleague has added a Pod named `mailer` to send the shop's emails, but its program keeps exiting right after
        it starts. The kubelet doubles the delay before each restart, up to five minutes. While it waits, the Pod shows
        [[crash-loop]].
      ko: |
        동료가 쇼핑몰의 이메일을 보낼 `mailer` Pod를 추가했습니다. 그런데 프로그램이 시작하자마자 끝나기를 반복합니다.
        kubelet은 다시 시작할 때마다 대기 시간을 최대 5분까지 두 배씩 늘리고, 기다리는 동안 Pod에는 [[crash-loop]]
        상태가 표시됩니다.
    question:
      ask:
        en: The container has exited. Can you still read what its program printed?
        ko: 컨테이너가 이미 끝났습니다. 프로그램이 출력한 내용을 아직 읽을 수 있을까요?
      options:
        - text: {en: "No, the log is lost with the container", ko: "아니요, 로그도 컨테이너와 함께 사라진다"}
          right: "!printed.contains('no mail server')"
          why:
            en: The node keeps the log of the last container that exited, so that you can find the cause.
            ko: 원인을 찾을 수 있도록 노드는 마지막으로 끝난 컨테이너의 로그를 보관합니다.
        - text: {en: "Yes, the node keeps its last log", ko: "네, 노드가 마지막 로그를 보관한다"}
          right: printed.contains('no mail server')
    task: {en: Find out what the mailer is complaining about., ko: mailer가 어떤 오류를 내는지 알아보세요.}
    until: printed.matches('(?m)^mailer. error')
    hints:
      - en: You need to see what the program printed, so look at its log.
        ko: 프로그램이 출력한 내용, 곧 로그가 필요합니다.
    solution: [kubectl logs mailer]
    mistakes:
      - when: last.output.contains('Back-off restarting')
        say:
          en: "The Events show that the container keeps exiting, but only the program can tell you why. Read its log."
          ko: 이벤트는 컨테이너가 계속 끝난다는 것만 알려 줍니다. 이유는 프로그램만 압니다. 로그를 읽으세요.
        example: [sleep 5; kubectl describe pod mailer]
    then:
      en: |
        Kubernetes cannot fix a program that is missing a setting. Chapter 7 shows how to pass settings to programs.
        Your colleague will now remove the mailer.
      ko: |
        설정이 빠진 프로그램을 쿠버네티스가 고쳐 줄 수는 없습니다. 설정을 주는 방법은 7장에서 배웁니다. mailer는 이제
        동료가 치웁니다.
  - id: break
    details: [image]
    do: [delete: {resource: pods, name: mailer}]
    say:
      en: |
        Now break the shop yourself. `kubectl set image` changes a container's image, and `pod/shop` is another way to
        write the kind and name. The container's name goes before the `=`. That name is also `shop`, because
        `kubectl run` names the container after its Pod.
      ko: |
        이번에는 쇼핑몰을 직접 망가뜨려 봅시다. `kubectl set image`는 이미지를 바꿉니다. `pod/shop`은 종류와 이름을 쓰는
        또 다른 방법입니다. `=` 앞에는 컨테이너 이름을 쓰는데, `kubectl run`은 컨테이너에 Pod와 같은 이름을 붙입니다.
    question:
      ask:
        en: There is no version 9.99 of nginx. What happens when you ask for it?
        ko: nginx에는 9.99 버전이 없습니다. 이 버전을 요청하면 어떻게 될까요?
      options:
        - text: {en: kubectl rejects the change with an error, ko: kubectl이 오류를 내며 변경을 거부한다}
          right: objects['pods/shop'].spec.containers[0].image == 'nginx:1.27'
          why:
            en: The API server stores your request without asking the registry whether the image exists.
            ko: API 서버는 요청을 저장할 뿐, 이미지가 있는지 레지스트리에 확인하지 않습니다.
        - text: {en: "It is accepted, and the shop stops", ko: 변경이 받아들여지고 쇼핑몰이 멈춘다}
          right: objects['pods/shop'].spec.containers[0].image != 'nginx:1.27' && apps.shop.running == 0
        - text:
            en: It is accepted, and the old version keeps running
            ko: 변경이 받아들여지고 이전 버전이 계속 실행된다
          right: objects['pods/shop'].spec.containers[0].image != 'nginx:1.27' && apps.shop.running > 0
          why:
            en: The kubelet stops the old container first, and only then tries to pull the new image.
            ko: kubelet은 이전 컨테이너를 먼저 멈춘 다음에 새 이미지를 내려받으려고 합니다.
    task: {en: Give the shop an image that does not exist., ko: 존재하지 않는 이미지로 바꾸세요.}
    type: [kubectl set image pod/shop shop=nginx:9.99]
    until: >-
      objects['pods/shop'].status.containerStatuses[0].state.waiting.reason in ['ErrImagePull', 'ImagePullBackOff']
    then:
      en: |
        kubectl printed `image updated`. That only means the request was stored, not that it worked.

        You may see `CrashLoopBackOff` here as well as `ErrImagePull`. That is because the old container has exited and
        the kubelet is waiting before it starts another. The status alone does not always tell you the cause.
      ko: |
        kubectl은 `image updated`라고 답했습니다. 요청이 저장되었다는 뜻일 뿐, 성공했다는 뜻은 아닙니다.

        여기서는 `ErrImagePull` 말고 `CrashLoopBackOff`도 보일 수 있습니다. 이전 컨테이너가 끝나서 kubelet이 다음
        시작까지 기다리기 때문입니다. 이처럼 상태만으로는 원인을 알 수 없을 때도 있습니다.
  - id: diagnose
    details: []
    say:
      en: >-
        Suppose you did not know the cause. The new program never started, so the log still shows the old container's
        output.
      ko: 원인을 모른다고 해 봅시다. 새 프로그램은 시작되지도 못했으므로 로그에는 이전 컨테이너의 내용만 있습니다.
    task:
      en: Find the message from the kubelet that explains why the container cannot start.
      ko: 컨테이너를 시작할 수 없는 이유가 적힌 kubelet의 메시지를 찾으세요.
    until: printed.matches('(?i)(failed to pull|Back-off pulling) image')
    hints:
      - en: A Pod's Events show what Kubernetes did with it. They appear at the end of the `kubectl describe` output.
        ko: 쿠버네티스가 Pod에 한 일은 `kubectl describe` 출력 끝의 이벤트에 있습니다.
    solution: [kubectl describe pod shop]
    accepts: [[kubectl get events]]
    mistakes:
      - when: last.line.contains('logs') && last.output != ''
        say:
          en: A log contains only what the program printed. To see what Kubernetes did, describe the Pod.
          ko: 로그에는 프로그램이 출력한 것만 있습니다. 쿠버네티스가 한 일을 봐야 하므로 describe를 쓰세요.
        example: [kubectl logs shop]
      - when: last.output.contains('RESTARTS')
        say:
          en: The list only shows that something is wrong. `kubectl describe` tells you what and why.
          ko: >-
            목록은 문제가 있다는 것만 보여 줍니다. 무엇이 왜 문제인지는 `kubectl describe`가 알려 줍니다.
        example: [kubectl get pods]
    then:
      en: The `Warning` Events show which image could not be found.
      ko: "`Warning` 유형의 이벤트에 찾지 못한 이미지의 이름이 나옵니다."
  - id: repair
    details: [image]
    say:
      en: Now you know the cause. The last version that worked was 1.27.
      ko: 원인을 알았습니다. 잘 동작하던 버전은 1.27입니다.
    task: {en: Get the shop running again., ko: 쇼핑몰이 다시 실행되게 하세요.}
    until: apps.shop.ready == 1 && objects['pods/shop'].spec.containers[0].image.contains('nginx')
    hints:
      - en: Use the same command that broke it, but with the right tag. Press the up arrow to recall earlier commands.
        ko: 망가뜨릴 때 쓴 명령에 올바른 태그를 쓰세요. 위쪽 화살표를 누르면 이전 명령이 나옵니다.
    solution: [kubectl set image pod/shop shop=nginx:1.27]
    accepts: [[kubectl delete pod shop, kubectl run shop --image=nginx:1.27]]
    mistakes:
      - when: last.output.contains('unable to find container')
        say:
          en: Nothing was changed. The container's name, `shop`, goes before the `=`.
          ko: 아무것도 바뀌지 않았습니다. `=` 앞에는 컨테이너 이름인 `shop`을 써야 합니다.
        example: [kubectl set image pod/shop nginx=nginx:1.27]
    then:
      en: >-
        The shop is running again. You will often follow these same steps: look at the list, find the cause and change
        one thing.
      ko: 다시 실행됩니다. 목록을 보고, 원인을 찾고, 하나만 바꾸는 이 순서를 앞으로도 자주 쓰게 됩니다.
debrief:
  en: |
    - `kubectl get` shows which object has a problem.
    - `kubectl describe` shows what Kubernetes did with it. Read the Events when a container does not start.
    - `kubectl logs` shows what the program printed. Read the log when a container starts and then exits.
    - A successful command only means that your request was stored. Always check the result.
  ko: |
    - `kubectl get`은 어느 오브젝트에 문제가 있는지 보여 줍니다.
    - `kubectl describe`는 쿠버네티스가 한 일을 보여 줍니다. 컨테이너가 시작되지 않으면 이벤트를 읽으세요.
    - `kubectl logs`는 프로그램의 출력을 보여 줍니다. 컨테이너가 시작했다가 끝나면 로그를 읽으세요.
    - 명령이 성공했다는 것은 요청이 저장되었다는 뜻입니다. 결과는 항상 확인하세요.
