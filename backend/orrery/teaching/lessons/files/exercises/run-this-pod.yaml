format: exercise/1
id: run-this-pod
title: {en: Make this Pod run, ko: Pod 실행시키기}
topic: workloads
level: 1
minutes: 3
allow: [why, pictures]
vary: {app: [shop, blog, wiki, forum]}
task:
  en: The Pod `${{ saved.app }}` should serve pages with nginx 1.27, but it does not start. Find out why, and make it run.
  ko: "`${{ saved.app }}` Pod는 nginx 1.27로 페이지를 서비스해야 하는데 시작되지 않습니다. 원인을 찾아 실행되게 하세요."
start: {cluster: small}
problem:
  - run: kubectl run ${{ saved.app }} --image=nginx:1.277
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
      en: a ready container of nginx 1.27 that runs nginx, not another command
      ko: nginx 1.27 컨테이너가 Ready 상태이고, 다른 명령이 아닌 nginx를 실행
    found:
      en: "image ${{ objects['pods/' + saved.app].spec.containers[0].image }}, phase ${{ objects['pods/' + saved.app].status.phase }}"
      ko: "이미지 ${{ objects['pods/' + saved.app].spec.containers[0].image }}, 상태 ${{ objects['pods/' + saved.app].status.phase }}"
hints:
  - text:
      en: "`kubectl describe pod ${{ saved.app }}` ends with the Pod's events. What does the kubelet report?"
      ko: "`kubectl describe pod ${{ saved.app }}` 출력 끝에 이벤트가 있습니다. kubelet이 무엇을 보고하나요?"
  - text:
      en: The registry has no such tag. `kubectl set image` changes the image of a Pod that exists.
      ko: 레지스트리에 그런 태그가 없습니다. `kubectl set image`로 이미 있는 Pod의 이미지를 바꿀 수 있습니다.
solutions:
  - [run: "kubectl set image pod/${{ saved.app }} ${{ saved.app }}=nginx:1.27"]
  - [run: "kubectl delete pod ${{ saved.app }}; kubectl run ${{ saved.app }} --image=nginx:1.27"]
  - [run: "kubectl delete pod ${{ saved.app }}; kubectl run ${{ saved.app }} --image=nginx:1.27 -- nginx -g 'daemon off;'"]
cheats:
  - [run: "kubectl delete pod ${{ saved.app }}; kubectl run ${{ saved.app }} --image=nginx:1.27 -- sleep 3600"]
  - [run: "kubectl delete pod ${{ saved.app }}; kubectl run ${{ saved.app }} --image=busybox -- sleep 3600"]
  - [run: kubectl run other --image=nginx:1.27]
debrief:
  en: >-
    The API server accepts any image name. Only the kubelet finds out that the registry does not have it, and it tries
    again with longer and longer pauses: ImagePullBackOff.
  ko: >-
    API 서버는 어떤 이미지 이름이든 받아들입니다. 레지스트리에 그 이미지가 없다는 것은 kubelet이 받아 올 때에야 드러나고,
    kubelet은 간격을 늘려 가며 다시 시도합니다. 이것이 ImagePullBackOff입니다.
