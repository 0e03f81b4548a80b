format: exercise/1
id: run-this-pod
title: {en: Make this Pod run, ko: Pod 실행하기}
topic: workloads
level: 1
minutes: 3
allow: [why, pictures]
vary: {app: [shop, blog, wiki, forum]}
variants: {fault: [tag, command, config]}
task:
  en: >-
    The Pod `${{ saved.app }}` should serve pages with nginx 1.27, but it does not start. Find out why and get it
    running.
  ko: "`${{ saved.app }}` Pod는 nginx 1.27로 페이지를 제공해야 하는데 시작되지 않습니다. 원인을 찾아 실행되게 하세요."
start: {cluster: small}
problem:
  - run: >-
      kubectl run ${{ saved.app }} --image=nginx:${{ {
      'tag': '1.277',
      'command': '1.27 --command -- ngnix -g "daemon off;"',
      'config': '1.27 --overrides=\'{"spec": {"containers": [{"name": "' + saved.app +
      '", "image": "nginx:1.27", "envFrom": [{"configMapRef": {"name": "settings"} }]}]} }\''
      }[saved.fault] }}
  - wait: objects['pods/' + saved.app].status.containerStatuses[0].state.waiting.reason != 'ContainerCreating'
goals:
  - id: runs
    text: {en: "The Pod `${{ saved.app }}` runs nginx 1.27", ko: "`${{ saved.app }}` Pod가 nginx 1.27을 실행한다"}
    check: >-
      objects['pods/' + saved.app].status.containerStatuses.exists(c, c.ready && c.image.contains('nginx:1.27')) &&
      objects['pods/' + saved.app].spec.containers.exists(c, c.image.contains('nginx:1.27') &&
      (!has(c.command) && !has(c.args) || (c.?command.orValue([]) + c.?args.orValue([])).exists(a, a.contains('nginx'))))
    holds: 5s
    expected:
      en: a ready nginx 1.27 container that runs nginx rather than some other command
      ko: nginx 1.27 컨테이너가 Ready 상태이고, 다른 명령이 아닌 nginx를 실행
    found:
      en: "image ${{ objects['pods/' + saved.app].spec.containers[0].image }}, ${{ apps[saved.app].ready }} ready"
      ko: "이미지 ${{ objects['pods/' + saved.app].spec.containers[0].image }}, 준비된 Pod ${{ apps[saved.app].ready }}개"
hints:
  - text:
      en: "`kubectl describe pod ${{ saved.app }}` lists the Pod's events at the bottom. What does the kubelet report?"
      ko: "`kubectl describe pod ${{ saved.app }}` 출력 끝에 이벤트가 있습니다. kubelet이 무엇을 보고하나요?"
  - when: saved.fault == 'tag'
    text:
      en: The registry has no such tag. `kubectl set image` changes the image of an existing Pod.
      ko: 레지스트리에 그런 태그가 없습니다. `kubectl set image`로 이미 있는 Pod의 이미지를 바꿀 수 있습니다.
  - when: saved.fault == 'command'
    text:
      en: >-
        The Pod's command refers to a program that is not in the image. You cannot change the command of an existing
        Pod, so delete the Pod and recreate it without a command.
      ko: >-
        Pod의 명령에 적힌 프로그램이 이미지에 없습니다. Pod의 명령은 바꿀 수 없으므로 Pod를 삭제하고 명령 없이 다시
        실행하세요.
  - when: saved.fault == 'config'
    text:
      en: >-
        The container takes its environment variables from a ConfigMap that does not exist. Create it with `kubectl
        create configmap`; an empty one will do.
      ko: >-
        컨테이너가 환경 변수를 읽어 올 ConfigMap이 없습니다. `kubectl create configmap` 명령으로 만드세요. 내용은 비어
        있어도 됩니다.
worked:
  - when: saved.fault == 'tag'
    say:
      en: Look at the Pod's status. `ErrImagePull` or `ImagePullBackOff` means that the node cannot download its image.
      ko: Pod의 상태를 확인합니다. `ErrImagePull`이나 `ImagePullBackOff`는 노드가 이미지를 받지 못했다는 뜻입니다.
    run: kubectl get pods
  - when: saved.fault == 'tag'
    say:
      en: "The events at the bottom show why: `nginx:1.277` was not found. The tag has an extra 7."
      ko: 맨 아래 이벤트에 이유가 나옵니다. `nginx:1.277` 이미지를 찾을 수 없습니다. 태그에 7이 하나 더 붙었습니다.
    run: kubectl describe pod ${{ saved.app }}
  - when: saved.fault == 'tag'
    say:
      en: Set the correct image. The part before the `=` is the container name, which in this case matches the Pod name.
      ko: 올바른 이미지로 바꿉니다. `=` 앞에는 컨테이너 이름을 쓰는데, 여기서는 Pod 이름과 같습니다.
    run: kubectl set image pod/${{ saved.app }} ${{ saved.app }}=nginx:1.27
  - when: saved.fault == 'command'
    say:
      en: Look at the Pod's status. It is not `Running`, because the container fails every time it starts.
      ko: Pod의 상태를 확인합니다. 컨테이너가 시작할 때마다 실패해서 `Running` 상태가 아닙니다.
    run: kubectl get pods
  - when: saved.fault == 'command'
    say:
      en: "The events at the bottom show why: the program `ngnix` was not found. The Pod's `Command` has a typo."
      ko: 맨 아래 이벤트에 이유가 나옵니다. `ngnix` 프로그램을 찾을 수 없습니다. Pod의 `Command`에 오타가 있습니다.
    run: kubectl describe pod ${{ saved.app }}
  - when: saved.fault == 'command'
    say:
      en: A Pod's command cannot be changed, so delete the Pod.
      ko: Pod의 명령은 바꿀 수 없으므로 Pod를 삭제합니다.
    run: kubectl delete pod ${{ saved.app }}
  - when: saved.fault == 'command'
    say:
      en: Recreate it without a command. The image starts nginx by default.
      ko: 명령 없이 다시 만듭니다. 그러면 이미지가 알아서 nginx를 시작합니다.
    run: kubectl run ${{ saved.app }} --image=nginx:1.27
  - when: saved.fault == 'config'
    say:
      en: >-
        Look at the Pod's status. `CreateContainerConfigError` means that the container needs something that is missing.
      ko: Pod의 상태를 확인합니다. `CreateContainerConfigError`는 컨테이너에 필요한 설정이 없다는 뜻입니다.
    run: kubectl get pods
  - when: saved.fault == 'config'
    say:
      en: >-
        The events at the bottom show what is missing: the ConfigMap `settings`, which supplies the container's
        environment variables.
      ko: 맨 아래 이벤트를 보면 `settings` ConfigMap이 없습니다. 컨테이너가 환경 변수를 읽어 오는 곳입니다.
    run: kubectl describe pod ${{ saved.app }}
  - when: saved.fault == 'config'
    say:
      en: >-
        Create the ConfigMap. It can be empty, since nginx does not need any variables. The kubelet retries
        automatically.
      ko: ConfigMap을 만듭니다. nginx에는 변수가 필요 없으므로 비어 있어도 됩니다. kubelet이 알아서 다시 시도합니다.
    run: kubectl create configmap settings
  - say:
      en: >-
        Wait for the Pod to become ready with `kubectl wait`, or just repeat `kubectl get pods`. The Pod is now
        `Running`.
      ko: Pod가 준비될 때까지 `kubectl wait`로 기다립니다. `kubectl get pods`를 반복해도 됩니다. 이제 `Running` 상태입니다.
    run: kubectl wait --for=condition=Ready pod/${{ saved.app }} --timeout=90s; kubectl get pods
solutions:
  - - run: >-
        ${{ {
        'tag': 'kubectl set image pod/' + saved.app + ' ' + saved.app + '=nginx:1.27',
        'command': 'kubectl get pod ' + saved.app + ' -o yaml | sed s/ngnix/nginx/ | kubectl replace --force -f -',
        'config': 'kubectl create configmap settings'
        }[saved.fault] }}
  - [run: "kubectl delete pod ${{ saved.app }}; kubectl run ${{ saved.app }} --image=nginx:1.27"]
  - [run: "kubectl delete pod ${{ saved.app }}; kubectl run ${{ saved.app }} --image=nginx:1.27 -- nginx -g 'daemon off;'"]
cheats:
  - [run: "kubectl delete pod ${{ saved.app }}; kubectl run ${{ saved.app }} --image=nginx:1.27 -- sleep 3600"]
  - [run: "kubectl delete pod ${{ saved.app }}; kubectl run ${{ saved.app }} --image=busybox -- sleep 3600"]
  - [run: kubectl run other --image=nginx:1.27]
debrief:
  en: >-
    The API server accepts a Pod without checking that its image, its program or its ConfigMaps exist. The problem does
    not surface until the kubelet tries to start the container. The kubelet reports the reason in the Pod's status and
    events (for example, ImagePullBackOff for a missing image) and keeps trying.
  ko: >-
    API 서버는 이미지, 프로그램, ConfigMap이 실제로 있는지 확인하지 않고 Pod를 받아들입니다. 문제는 kubelet이 컨테이너를
    시작할 때에야 드러납니다. kubelet은 Pod의 상태와 이벤트에 이유를 남기고 계속 다시 시도합니다. 이미지가 없을 때
    나오는 ImagePullBackOff가 그 예입니다.
