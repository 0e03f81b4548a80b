format: exercise/1
id: broken-scheduler
title: {en: New Pods are never scheduled, ko: 새 Pod에 노드가 배정되지 않는다}
topic: troubleshooting
level: 2
minutes: 7
show: overview
vary: {app: [shop, blog, wiki, forum], mistake: [file, image, command, cpu, port]}
task:
  en: >-
    Ever since someone worked on the control plane node `cp-1`, new Pods have been stuck in Pending, although the
    workers have room. The Deployment `${{ saved.app }}` is waiting for its two Pods.


    Find and fix the mistake so that these Pods, and any future ones, are scheduled. Do not assign nodes by hand. Log in
    with `ssh cp-1`.
  ko: |-
    누군가 컨트롤 플레인 `cp-1`에서 작업한 뒤로, 워커에 여유가 있는데도 새 Pod가 모두 Pending 상태에 머뭅니다. `${{ saved.app }}` Deployment도 Pod 두 개를 기다리고 있습니다.

    잘못된 곳을 찾아 수정해서 이 Pod들과 앞으로 만들 Pod에 노드가 배정되게 하세요. 노드를 직접 지정하면 안 됩니다. `ssh cp-1` 명령으로 접속할 수 있습니다.
start:
  cluster: small
  do:
    - wait: apps['kube-dns'].ready == 2
problem:
  - run: >-
      cd /etc/kubernetes; ${{ {
      'file': 'sed -i s,--kubeconfig=/etc/kubernetes/scheduler,--kubeconfig=/etc/kubernetes/kube-scheduler, manifests/kube-scheduler.yaml',
      'image': 'sed -i s,scheduler:v1,scheduler:1, manifests/kube-scheduler.yaml',
      'command': 'sed -i "s,- kube-scheduler,- kube-schedule," manifests/kube-scheduler.yaml',
      'cpu': 'sed -i s,100m,100, manifests/kube-scheduler.yaml',
      'port': 'sed -i s,:6443,:6433, scheduler.conf; crictl stop $(crictl ps -q --name kube-scheduler)'
      }[saved.mistake] }}
  - wait: 3s
  - run: kubectl create deployment ${{ saved.app }} --image=nginx:1.27 --replicas=2
  - wait: apps[saved.app].pending == 2
goals:
  - id: runs
    text: {en: "Both `${{ saved.app }}` Pods are ready", ko: "`${{ saved.app }}` Pod 두 개가 모두 Ready 상태다"}
    check: apps[saved.app].ready >= 2 && apps[saved.app].placedByHand == 0
    holds: 3s
    expected: {en: "two ready Pods, placed by the scheduler", ko: 스케줄러가 배치한 Ready 상태의 Pod 두 개}
    found:
      en: "${{ apps[saved.app].ready }} ready, ${{ apps[saved.app].pending }} without a node, ${{ apps[saved.app].placedByHand }} placed by hand"
      ko: "Ready ${{ apps[saved.app].ready }}개, 노드가 없는 Pod ${{ apps[saved.app].pending }}개, 직접 배치한 Pod ${{ apps[saved.app].placedByHand }}개"
  - id: schedules
    text: {en: A new Pod is scheduled automatically, ko: 새 Pod에 노드가 자동으로 배정된다}
    needs: [runs]
    after:
      - run: >-
          kubectl run scheduling-check --image=nginx:1.27 &&
          kubectl wait --for=condition=PodScheduled pod/scheduling-check --timeout=40s
        mayFail: true
    check: last.ok
    expected: {en: the Pod is assigned to a node within 40 s, ko: 40초 안에 Pod에 노드가 배정됨}
    found: {en: "${{ last.output }}", ko: "${{ last.output }}"}
hints:
  - text:
      en: >-
        `kubectl describe pod` shows no events for the waiting Pods, not even FailedScheduling. Which component should
        have handled them? Look for it in `kubectl -n kube-system get pods`.
      ko: "기다리는 Pod를 `kubectl describe pod`로 보면 FailedScheduling조차 없이 이벤트가 비어 있습니다. 어느 컴포넌트가 이 Pod를 처리해야 할까요? `kubectl -n kube-system get pods`로 확인해 보세요."
  - text:
      en: >-
        Run `kubectl -n kube-system describe pod kube-scheduler-cp-1` and read the Pod's log. It is a static Pod, so
        editing or deleting it with kubectl changes nothing. Its manifest is in `/etc/kubernetes/manifests` on `cp-1`.
      ko: "`kubectl -n kube-system describe pod kube-scheduler-cp-1` 출력과 로그를 읽어 보세요. 스태틱 Pod라서 kubectl로 수정하거나 삭제해도 바뀌지 않습니다. 매니페스트는 `cp-1`의 `/etc/kubernetes/manifests`에 있습니다."
  - when: saved.mistake == 'file'
    text:
      en: >-
        `--kubeconfig` points to a file that does not exist. Compare that path with the output of `ls /etc/kubernetes`
        and with the path of the Pod's volume.
      ko: "`--kubeconfig` 플래그가 없는 파일을 가리킵니다. `ls /etc/kubernetes` 결과, 그리고 Pod의 볼륨과 비교해 보세요."
  - when: saved.mistake == 'image'
    text:
      en: >-
        The registry has no such tag. Compare the tag with those of the other images:
        `grep image: /etc/kubernetes/manifests/*`.
      ko: "레지스트리에 그런 태그가 없습니다. `grep image: /etc/kubernetes/manifests/*` 명령으로 다른 이미지와 비교해 보세요."
  - when: saved.mistake == 'command'
    text:
      en: The first word of `command` must be the program in the image, `kube-scheduler`.
      ko: "`command`의 첫 항목은 이미지에 들어 있는 프로그램인 `kube-scheduler`여야 합니다."
  - when: saved.mistake == 'cpu'
    text:
      en: The Pod requests 100 whole CPUs, so the kubelet rejects it. A tenth of one CPU is written `100m`.
      ko: Pod가 CPU를 100개나 요청해서 kubelet이 거부합니다. CPU 0.1개는 `100m`으로 씁니다.
  - when: saved.mistake == 'port'
    text:
      en: >-
        The API server listens on port 6443. Correct `server` in `/etc/kubernetes/scheduler.conf`. The scheduler reads
        this file only at startup, so restart the scheduler by stopping its container with `crictl stop`.
      ko: "API 서버의 포트는 6443입니다. `/etc/kubernetes/scheduler.conf`의 `server`를 수정하세요. 스케줄러는 시작할 때만 이 파일을 읽으므로 `crictl stop`으로 컨테이너를 중지해야 합니다."
worked:
  - when: saved.mistake != 'port'
    say:
      en: The scheduler assigns Pods to nodes, but its own Pod, `kube-scheduler-cp-1`, is not running.
      ko: Pod에 노드를 배정하는 것은 스케줄러입니다. 그런데 `kube-scheduler-cp-1` Pod가 실행되고 있지 않습니다.
    run: kubectl -n kube-system get pods -l tier=control-plane
  - when: saved.mistake == 'port'
    say:
      en: The scheduler assigns Pods to nodes, so look at its own Pod, `kube-scheduler-cp-1`. That Pod has restarted.
      ko: Pod에 노드를 배정하는 것은 스케줄러이므로 `kube-scheduler-cp-1` Pod를 확인합니다. 재시작된 적이 있습니다.
    run: kubectl -n kube-system get pods -l tier=control-plane
  - when: saved.mistake == 'file'
    say:
      en: Its log says that `kube-scheduler.conf` does not exist. The file is called `scheduler.conf`.
      ko: 로그에 `kube-scheduler.conf` 파일이 없다고 나옵니다. 실제 파일 이름은 `scheduler.conf`입니다.
    run: kubectl -n kube-system logs kube-scheduler-cp-1 --tail=5; ls /etc/kubernetes
  - when: saved.mistake == 'file'
    say:
      en: The scheduler is a static Pod, so correct `--kubeconfig` in its manifest on `cp-1`.
      ko: 스태틱 Pod이므로 `cp-1`에 있는 매니페스트에서 `--kubeconfig` 값을 수정합니다.
    run: sed -i 's/kube-scheduler.conf/scheduler.conf/' /etc/kubernetes/manifests/kube-scheduler.yaml
  - when: saved.mistake == 'image'
    say:
      en: Its image cannot be pulled. The tag should start with `v`, like the tags of the other Kubernetes components.
      ko: 이미지를 받지 못하고 있습니다. 다른 쿠버네티스 컴포넌트와 달리 태그에 `v`가 빠져 있습니다.
    run: "grep image: /etc/kubernetes/manifests/*"
  - when: saved.mistake == 'image'
    say:
      en: The scheduler is a static Pod, so correct the tag in its manifest on `cp-1`.
      ko: 스태틱 Pod이므로 `cp-1`에 있는 매니페스트에서 태그를 수정합니다.
    run: sed -i 's/kube-scheduler:1/kube-scheduler:v1/' /etc/kubernetes/manifests/kube-scheduler.yaml
  - when: saved.mistake == 'command'
    say:
      en: The events say that the image has no program called `kube-schedule`. The last letter is missing.
      ko: 이벤트에 `kube-schedule` 실행 파일이 없다고 나옵니다. 마지막 글자가 빠졌습니다.
    run: kubectl -n kube-system describe pod kube-scheduler-cp-1 | tail
  - when: saved.mistake == 'command'
    say:
      en: The scheduler is a static Pod, so correct the command in its manifest on `cp-1`.
      ko: 스태틱 Pod이므로 `cp-1`에 있는 매니페스트에서 명령을 수정합니다.
    run: sed -i 's/- kube-schedule$/- kube-scheduler/' /etc/kubernetes/manifests/kube-scheduler.yaml
  - when: saved.mistake == 'cpu'
    say:
      en: The Pod requests 100 whole CPUs, so the kubelet rejected it.
      ko: Pod가 CPU를 100개나 요청해서 kubelet이 거부했습니다.
    run: kubectl -n kube-system describe pod kube-scheduler-cp-1 | grep -i cpu
  - when: saved.mistake == 'cpu'
    say:
      en: The scheduler is a static Pod, so change its manifest on `cp-1`. A tenth of a CPU is written `100m`.
      ko: 스태틱 Pod이므로 `cp-1`에 있는 매니페스트를 수정합니다. CPU 0.1개는 `100m`으로 씁니다.
    run: "sed -i 's/cpu: 100$/cpu: 100m/' /etc/kubernetes/manifests/kube-scheduler.yaml"
  - when: saved.mistake == 'port'
    say:
      en: Its log shows refused connections to port 6433. The API server listens on 6443.
      ko: 로그를 보면 6433번 포트로의 연결이 거부되고 있습니다. API 서버의 포트는 6443번입니다.
    run: sleep 15; kubectl -n kube-system logs kube-scheduler-cp-1 --tail=5
  - when: saved.mistake == 'port'
    say:
      en: Correct `server` in the scheduler's kubeconfig.
      ko: 스케줄러의 kubeconfig에서 `server` 값을 수정합니다.
    run: sed -i 's/:6433/:6443/' /etc/kubernetes/scheduler.conf
  - when: saved.mistake == 'port'
    say:
      en: The scheduler reads that file only at startup. Stop its container, and the kubelet will start a new one.
      ko: 스케줄러는 시작할 때만 이 파일을 읽습니다. 컨테이너를 중지하면 kubelet이 새로 시작합니다.
    run: crictl stop $(crictl ps -q --name kube-scheduler)
  - say:
      en: The new scheduler becomes the leader and assigns the waiting Pods to nodes.
      ko: 새 스케줄러가 리더가 되어 대기 중인 Pod에 노드를 배정합니다.
    run: kubectl rollout status deployment/${{ saved.app }} --timeout=120s
solutions:
  - - &repair
      run: >-
        cd /etc/kubernetes; sed -i s,:6433,:6443, scheduler.conf;
        sed -i -e s,kube-scheduler.conf,scheduler.conf, -e s,scheduler:1,scheduler:v1, -e 's,- kube-schedule$,&r,'
        -e 's,cpu: 100$,&m,' manifests/kube-scheduler.yaml; crictl ps -q --name kube-scheduler | xargs -r crictl stop
  - - run: >-
        cd /etc/kubernetes; mv manifests/kube-scheduler.yaml /tmp; sleep 2; sed -i s,cp-1:6433,k8s-api:6443, scheduler.conf;
        sed -e s,kube-scheduler.conf,scheduler.conf, -e s,scheduler:1.37.0,scheduler:v1.37.1, -e 's,- kube-schedule$,&r,'
        -e 's,cpu: 100$,cpu: 1,' /tmp/kube-scheduler.yaml > manifests/scheduler.yaml
cheats:
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec": {"template": {"spec": {"nodeName": "worker-1"} } } }'
  - [run: kubectl -n kube-system delete pod kube-scheduler-cp-1]
  - [run: systemctl restart kubelet]
  - - run: >-
        for pod in $(kubectl get pods -l app=${{ saved.app }} -o name); do
        echo "{apiVersion: v1, kind: Binding, metadata: {name: ${pod#pod/} }, target: {name: worker-1 } }" |
        kubectl create -f -; done
    - *repair
within: 50s
debrief:
  en: >-
    The scheduler assigns Pods to nodes; without it, they stay Pending and have no events at all. It runs as a static
    Pod: the kubelet starts it from a file on the control plane node, and kubectl shows only a mirror Pod. Editing the
    manifest restarts the scheduler automatically. A change to the scheduler's kubeconfig, however, has no effect until
    the next restart.
  ko: >-
    Pod에 노드를 배정하는 것은 스케줄러뿐입니다. 스케줄러가 없으면 Pod는 이벤트 하나 없이 Pending 상태에 머뭅니다. 스케줄러는 kubelet이
    컨트롤 플레인의 파일을 보고 실행하는 스태틱 Pod이고, kubectl에 보이는 것은 미러일 뿐입니다. 매니페스트를 바꾸면 자동으로 재시작되지만,
    kubeconfig는 시작할 때만 읽습니다.
