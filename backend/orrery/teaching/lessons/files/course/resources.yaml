format: exercise/1
id: resources
title: {en: Resources and scheduling, ko: 리소스와 스케줄링}
task:
  en: Specify how much room a Pod needs and which nodes it can run on.
  ko: Pod에 얼마의 리소스가 필요하고 어느 노드에서 실행될 수 있는지 정합니다.
topic: workloads
level: 1
minutes: 15
show: nodes
start:
  cluster: small
  do:
    - run: |
        rm *.yaml; cat > shop.yaml <<EOF
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: shop
        spec:
          replicas: 2
          selector:
            matchLabels:
              app: shop
          template:
            metadata:
              labels:
                app: shop
            spec:
              containers:
              - name: web
                image: nginx:1.27
        EOF
        cat > report.yaml <<EOF
        apiVersion: v1
        kind: Pod
        metadata:
          name: report
          labels:
            app: report
        spec:
          containers:
          - name: report
            image: polinux/stress
            command: [stress, --vm, "1", --vm-bytes, 200M]
            resources:
              limits:
                memory: 100Mi
        EOF
        cat > cache.yaml <<EOF
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: cache
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: cache
          template:
            metadata:
              labels:
                app: cache
            spec:
              containers:
              - name: redis
                image: redis:7
              nodeSelector:
                disk: ssd
        EOF
        kubectl apply -f shop.yaml
    - wait: apps.shop.ready == 2
steps:
  - id: request
    details: [resources]
    say:
      en: |
        Each worker has four CPUs, which its Pods share. A container can reserve part of that capacity with a
        [[request|resource request]]. `1500m` means 1500 thousandths of a CPU, or one and a half CPUs.

        The picture shows how much of each node has been requested. This includes requests from Kubernetes' own Pods,
        which are not shown.
      ko: |
        워커마다 CPU가 네 개 있고 Pod들이 이를 나눠 씁니다. 컨테이너는 [[request]]으로 그중 일부를 예약할 수 있습니다.
        `1500m`은 1000분의 1500, 곧 CPU 한 개 반입니다.

        리소스 요청은 방문자가 보내는 요청과 다른 것입니다. 그림은 노드마다 요청량의 합을 보여 줍니다. 그림에 없는
        쿠버네티스 자체 Pod의 요청량도 포함됩니다.
    task:
      en: Request one and a half CPUs for each of the shop's Pods.
      ko: 쇼핑몰의 Pod마다 CPU 한 개 반을 요청하세요.
    type: [kubectl set resources deployment shop --requests=cpu=1500m]
    until: >-
      apps.shop.ready == 2 && size(apps.shop.pods) == 2
      && apps.shop.pods.all(pod, objects['pods/' + pod].spec.containers[0].resources.requests.cpu == '1500m')
    accepts: [[kubectl set resources deployment/shop --requests=cpu=1.5]]
    mistakes:
      - when: objects['deployments/shop'].spec.template.spec.containers[0].resources.requests.cpu == '1500'
        say:
          en: >-
            Without the `m`, you are asking for 1500 whole CPUs, and no node has that many. Run the command again with
            `1500m`.
          ko: "`m`이 없으면 CPU 1500개를 요청하는 것이고 그런 노드는 없습니다. `1500m`으로 다시 실행하세요."
        example: [kubectl set resources deployment shop --requests=cpu=1500]
  - id: full
    say:
      en: The shop has no visitors right now, so its Pods actually use almost no CPU.
      ko: 지금은 방문자가 없어서 Pod가 실제로 쓰는 CPU는 거의 없습니다.
    question:
      ask:
        en: Two idle workers have four CPUs each. If five Pods each request 1.5 CPUs, how many of them will run?
        ko: CPU가 네 개씩인 한가한 워커가 둘 있습니다. 1.5씩 요청하는 Pod 다섯 개 중 몇 개가 실행될까요?
      options:
        - text: {en: "Five, because they use so little", ko: 실제로는 조금만 쓰므로 다섯 개}
          right: apps.shop.pending == 0
          why:
            en: The scheduler adds up requests and ignores actual usage.
            ko: 스케줄러는 요청의 합만 보고 실제 사용량은 보지 않습니다.
        - text: {en: "Four, because two fit on a node", ko: 노드마다 두 개가 들어가므로 네 개}
          right: apps.shop.pending == 1
        - text: {en: "Five, because 7.5 is less than 8", ko: 7.5가 8보다 작으므로 다섯 개}
          right: apps.shop.pending == 0 && size(apps.shop.nodes) == 5
          why:
            en: A Pod must fit on a single node. It cannot combine the spare capacity of two nodes.
            ko: Pod는 노드 하나에 들어가야 합니다. 두 노드에 남은 양을 합칠 수는 없습니다.
    task: {en: Scale the shop to five replicas., ko: 쇼핑몰의 레플리카를 다섯 개로 늘리세요.}
    type: [kubectl scale deployment shop --replicas=5]
    until: size(apps.shop.pods) == 5 && apps.shop.ready >= 4
  - id: pending
    say:
      en: "The fifth Pod is `Pending` because it is waiting for a node. The scheduler records the reason in an Event."
      ko: >-
        다섯 번째 Pod는 노드를 기다리는 `Pending` 상태(그림에서는 "대기")입니다. 스케줄러는 그 이유를 이벤트에 남깁니다.
    task: {en: Find out why that Pod has no node., ko: 그 Pod에 노드가 없는 이유를 읽어 보세요.}
    until: printed.contains('Insufficient cpu')
    hints:
      - en: Find the Pod's name with `kubectl get pods`, then describe the Pod.
        ko: "`kubectl get pods`로 이름을 찾아 describe로 보세요."
    solution: ["kubectl describe pod ${{ apps.shop.pods.filter(pod, !has(objects['pods/' + pod].spec.nodeName))[0] }}"]
    accepts: [[kubectl get events]]
    mistakes:
      - when: last.line.contains('describe') && last.ok
        say:
          en: The Event is not in this output. Describe only the Pod that has the problem, using its full name.
          ko: 이 출력에는 그 이벤트가 없습니다. 문제가 있는 Pod 하나만 이름 전체를 적어 describe로 보세요.
        example: [kubectl describe deployment shop]
    then:
      en: |
        The first sentence of the message explains why each node was ruled out. You can ignore the rest. Two nodes have
        `Insufficient cpu`. The third node is `cp-1`, which has a [[taint|taint]]: a mark that keeps ordinary Pods away.

        The fix is to use fewer replicas, smaller requests or more nodes. Your colleague will scale back to two
        replicas.
      ko: |
        메시지의 첫 문장에 모든 노드의 이유가 나옵니다. 나머지는 넘어가도 됩니다. 두 대는 CPU
        부족(`Insufficient cpu`)입니다. 나머지 한 대인 `cp-1`에는 일반 Pod가 오지 못하게 하는 표시인 [[taint]]가
        있습니다.

        레플리카를 줄이거나, 요청량을 줄이거나, 노드를 늘리면 해결됩니다. 동료가 레플리카를 두 개로 되돌립니다.
  - id: limit
    do: [scale: {name: shop, replicas: 2}]
    say:
      en: |
        A request does not stop a container from using more than it asked for, but a [[limit|limit]] does. A container
        that reaches its CPU limit is just slowed down.

        `report.yaml` describes a Pod whose program needs 200 megabytes of memory. Its `resources.limits.memory` field
        allows only `100Mi` (one `Mi` is about a megabyte). To set limits on a Deployment, use `kubectl set resources`
        with `--limits`.
      ko: |
        리소스 요청은 컨테이너가 더 많이 쓰는 것을 막지 않습니다. 그것을 막는 것은 [[limit]]입니다. CPU 제한에 도달한
        컨테이너는 느려질 뿐입니다.

        `report.yaml`은 메모리 200메가바이트가 필요한 프로그램의 Pod입니다. 그런데 `resources.limits.memory` 필드의
        제한은 `100Mi`입니다. `Mi`는 약 1메가바이트입니다. Deployment의 제한은 `kubectl set resources`의 `--limits`로
        정합니다.
    question:
      ask:
        en: A program needs more memory than its limit allows, but its node has plenty. What happens?
        ko: 프로그램에 제한보다 많은 메모리가 필요하고 노드에는 메모리가 넉넉합니다. 어떻게 될까요?
      options:
        - text: {en: It is started and then killed, ko: 시작되었다가 강제 종료된다}
          right: apps.report.restarts > 0
        - text: {en: It runs but is slowed down, ko: 실행되지만 느려진다}
          right: apps.report.restarts == 0 && apps.report.pending == 0
          why:
            en: >-
              A program can wait for CPU time, but not for memory. A container that exceeds its memory limit is killed.
            ko: >-
              CPU 시간은 기다렸다가 받을 수 있지만 메모리는 그럴 수 없습니다. 메모리 제한을 넘은 컨테이너는 강제
              종료됩니다.
        - text: {en: Its Pod never gets a node, ko: Pod가 노드에 배정되지 못한다}
          right: apps.report.pending == 1
          why:
            en: The scheduler does not know what a program will need. It knows only the numbers in the manifest.
            ko: 스케줄러는 프로그램이 얼마나 쓸지 모릅니다. 매니페스트에 적힌 숫자만 압니다.
    task: {en: Start the report Pod., ko: report Pod를 시작하세요.}
    type: [kubectl apply -f report.yaml]
    until: objects['pods/report'].status.containerStatuses[0].lastState.terminated.reason == 'OOMKilled'
    then:
      en: >-
        The container keeps being killed and restarted. `kubectl describe pod report` shows the reason `OOMKilled` under
        `Last State`. OOM stands for "out of memory". The picture also shows a memory request. If you set only a limit,
        the request defaults to the same value.
      ko: >-
        컨테이너가 강제 종료되고 재시작을 반복합니다. 이유는 `kubectl describe pod report`의 `Last State`에 메모리
        부족을 뜻하는 `OOMKilled`로 나옵니다. 그림에는 리소스 요청도 보입니다. 요청을 적지 않으면 제한과 같은 값이
        됩니다.
  - id: selector
    do: [run: kubectl delete pod report --wait=false; kubectl apply -f cache.yaml]
    begins: apps.cache.pending == 1
    say:
      en: |
        Your colleague has removed the report and applied `cache.yaml`. It runs a cache, a program that keeps copies of
        the shop's most popular pages. The cache needs a fast disk, so its template has a
        [[node-selector|node selector]].

        ```
        nodeSelector:
          disk: ssd
        ```

        Nodes have labels too, but none of them is labelled `disk: ssd`. That is why the Pod's Event says "didn't match
        Pod's node affinity/selector". Node affinity is a more flexible way to express the same kind of requirement.
        `kubectl get nodes --show-labels` lists the labels on each node.
      ko: |
        동료가 report를 없애고, 자주 찾는 페이지를 잠시 저장해 두는 프로그램인 캐시를 `cache.yaml`로 실행했습니다. 빠른
        디스크가 필요해서 템플릿에 [[node-selector]]가 있습니다.

        ```
        nodeSelector:
          disk: ssd
        ```

        노드에도 레이블이 있지만 이 레이블을 가진 노드는 없습니다. 그래서 Pod의 이벤트에 "didn't match Pod's node
        affinity/selector"가 나옵니다. node affinity는 같은 조건을 더 일반적으로 적는 방법입니다. 노드의 레이블은
        `kubectl get nodes --show-labels`로 볼 수 있습니다.
    task:
      en: "`worker-2` has a fast disk. Add the label to that node."
      ko: "`worker-2`에 그런 디스크가 있습니다. 레이블을 붙이세요."
    type: [kubectl label node NODE disk=ssd]
    until: apps.cache.nodes == ['worker-2'] && apps.cache.ready == 1
    solution: [kubectl label node worker-2 disk=ssd]
    mistakes:
      - when: apps.cache.nodes == ['worker-1']
        say:
          en: >-
            The cache went to `worker-1` because the scheduler trusts the label. Press **Restart this step** below.
          ko: >-
            스케줄러는 레이블을 그대로 믿으므로 cache가 `worker-1`로 갔습니다. 아래의 **이 단계 다시 시작**을 누르세요.
        example: [kubectl label node worker-1 disk=ssd]
    then:
      en: You did not have to touch the Pod. The scheduler tries again when something changes.
      ko: Pod는 건드리지 않아도 됐습니다. 스케줄러는 무언가 바뀌면 다시 시도합니다.
  - id: taint
    say:
      en: |
        A selector steers a Pod to a node, while a taint keeps other Pods off that node. A taint has a key, a value and
        an effect. Here they are `for`, `cache` and `NoSchedule`.
      ko: |
        셀렉터는 Pod를 노드로 이끌고, 테인트는 다른 Pod가 그 노드에 오지 못하게 합니다. 테인트는 키, 값, 효과로
        이루어지며 여기서는 각각 `for`, `cache`, `NoSchedule`입니다.
    question:
      ask:
        en: You add a taint with the `NoSchedule` effect to a node. What happens to the Pods already running there?
        ko: 노드에 효과가 `NoSchedule`인 테인트를 붙이면 그 노드에서 실행 중인 Pod는 어떻게 될까요?
      options:
        - text: {en: They are removed, ko: 노드에서 제거된다}
          right: apps.cache.ready == 0
          why:
            en: "`NoSchedule` affects only scheduling, and these Pods have already been scheduled."
            ko: "`NoSchedule`은 스케줄링에만 영향을 주는데, 이 Pod들은 이미 노드에 배정되어 있습니다."
        - text: {en: They stay where they are, ko: 그대로 남는다}
          right: apps.cache.ready == 1
    task: {en: Reserve `worker-2` with a taint., ko: 테인트로 `worker-2`를 예약하세요.}
    type: ["kubectl taint node worker-2 for=cache:NoSchedule"]
    until: >-
      objects['nodes/worker-2'].spec.taints.exists(each,
      each.key == 'for' && each.value == 'cache' && each.effect == 'NoSchedule')
    mistakes:
      - when: last.changed && last.output.contains('tainted')
        say:
          en: That taint has the wrong node, key, value or effect. Press **Undo** and copy the command exactly.
          ko: 테인트의 노드, 키, 값, 효과 중 하나가 다릅니다. **되돌리기**를 누르고 그대로 입력하세요.
        example: ["kubectl taint node worker-2 for=cahce:NoSchedule"]
    then:
      en: Everything looks fine. `kubectl describe node worker-2` shows the taint on the `Taints` line.
      ko: 아무 문제도 없어 보입니다. `kubectl describe node worker-2`의 `Taints` 줄에서 표시를 볼 수 있습니다.
  - id: repair
    do: [run: kubectl delete pods -l app=cache]
    begins: apps.cache.pending == 1
    say:
      en: |
        The cache's Pod has just been replaced, and the new one is `Pending`. A Pod needs a matching
        [[toleration|toleration]] to be scheduled on the tainted node. Add one to the template's `spec`, indented by six
        spaces like `nodeSelector`. Replace `KEY` and `VALUE` with the taint's key and value:

        ```
        tolerations:
        - key: KEY
          value: VALUE
          effect: NoSchedule
        ```
      ko: |
        cache의 Pod가 교체되었는데 새 Pod가 `Pending`입니다. 테인트가 있는 노드에는 일치하는 [[toleration]]이 있는 Pod만
        갈 수 있습니다. 템플릿의 `spec`에 `nodeSelector`와 같은 들여쓰기(공백 여섯 칸)로 적습니다. `KEY`와 `VALUE`
        자리에는 테인트의 키와 값을 씁니다.

        ```
        tolerations:
        - key: KEY
          value: VALUE
          effect: NoSchedule
        ```
    task:
      en: Get the cache running on `worker-2` again without removing the taint.
      ko: cache가 다시 `worker-2`에서 실행되게 하세요. 테인트는 그대로 둬야 합니다.
    until: >-
      apps.cache.nodes == ['worker-2'] && apps.cache.ready == 1
      && objects['pods/' + apps.cache.pods[0]].spec.tolerations.exists(each, !has(each.key) || each.key == 'for')
      && objects['nodes/worker-2'].spec.taints.exists(each, each.key == 'for')
    hints:
      - en: Use `nano cache.yaml` to add the toleration at the end of the file. Then apply the file.
        ko: "`nano cache.yaml`로 파일 끝에 톨러레이션을 추가한 뒤 적용하세요."
      - en: Its key is `for`, and its value is `cache`.
        ko: 키는 `for`, 값은 `cache`입니다.
    solution:
      - |
        cat >> cache.yaml <<EOF
              tolerations:
              - key: for
                value: cache
                effect: NoSchedule
        EOF
      - kubectl apply -f cache.yaml
    mistakes:
      - when: "!has(objects['nodes/worker-2'].spec.taints)"
        say:
          en: Without the taint, any Pod can use that node again. Press **Undo** and change the cache instead.
          ko: 테인트를 없애면 아무 Pod나 그 노드를 쓰게 됩니다. **되돌리기**를 누르고 cache를 바꾸세요.
        example: [kubectl taint node worker-2 for-]
      - when: apps.cache.nodes == ['worker-1']
        say:
          en: The cache is running, but on the node with the slow disk. Press **Undo** and add a toleration instead.
          ko: cache가 실행되지만 디스크가 느린 노드에 있습니다. **되돌리기**를 누르고 톨러레이션을 추가하세요.
        example: [kubectl label node worker-1 disk=ssd]
    then:
      en: The selector sends the cache to that node, and the toleration lets it in.
      ko: 셀렉터가 cache를 그 노드로 보내고, 톨러레이션이 들어갈 수 있게 해 줍니다.
debrief:
  en: |
    - Requests determine where a Pod fits. Limits determine how much it can use.
    - A node selector restricts a Pod to nodes with certain labels. A taint keeps Pods off a node unless they have a
      matching toleration.
    - If a Pod cannot be scheduled, `kubectl describe pod` shows why the scheduler rejected each node.
  ko: |
    - 요청은 Pod가 어디에 들어갈지를, 제한은 얼마나 쓸 수 있는지를 정합니다.
    - 노드 셀렉터는 노드에 레이블을 요구합니다. 테인트는 톨러레이션이 없는 Pod를 막습니다.
    - 노드에 배정되지 못한 Pod는 `kubectl describe pod`로 스케줄러가 적은 노드별 이유를 봅니다.
