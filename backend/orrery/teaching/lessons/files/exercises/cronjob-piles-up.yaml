format: exercise/1
id: cronjob-piles-up
title:
  en: A CronJob whose runs pile up
  ko: 쌓여 가는 CronJob
topic: workloads
level: 2
minutes: 10
vary: {app: [export, invoices, sync, digest]}
task:
  en: >-
    The CronJob `${{ saved.app }}` starts a Job every minute. A run normally takes seconds, but right now every run
    hangs because a partner's server is not responding. Running Pods are piling up.


    You cannot fix the partner's server. Make sure that from now on only one run is active at a time, and that a fresh
    run still starts at least every two minutes. Do not change what the container runs or how its Pod is labelled.
  ko: >-
    `${{ saved.app }}` CronJob은 1분마다 작업을 시작합니다. 보통은 몇 초면 끝나지만, 지금은 협력사 서버가 응답하지 않아 모든 작업이 멈춰 있습니다.
    실행 중인 Pod가 계속 늘어납니다.


    협력사 서버는 손댈 수 없습니다. 지금도 앞으로도 작업이 한 번에 하나만 실행되게 하되, 적어도 2분에 한 번은 새 작업이 시작되게 하세요. 컨테이너가 실행하는 내용과
    Pod의 레이블은 바꾸지 마세요.
start:
  cluster: small
  do:
    - save: {cron: "'cronjobs/' + saved.app"}
    - apply:
        apiVersion: orrery.dev/v1
        kind: Image
        metadata: {name: "course/${{ saved.app }}"}
        spec: {runs: 24h, size: 5Mi, log: [connecting to partner.example.com, waiting for an answer]}
problem:
  - apply:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: "${{ saved.app }}"}
      spec:
        schedule: "* * * * *"
        jobTemplate:
          spec:
            template:
              metadata: {labels: {app: "${{ saved.app }}"}}
              spec:
                restartPolicy: Never
                containers: [{name: run, image: "course/${{ saved.app }}:v1"}]
  - wait: apps[saved.app].running == 2
goals:
  - id: cleared
    text:
      en: The pile-up is cleared
      ko: 쌓인 작업이 정리된다
    check: apps[saved.app].running <= 1
    holds: 10s
    expected:
      en: at most one running Pod
      ko: 실행 중인 Pod가 한 개 이하
    found:
      en: ${{ apps[saved.app].running }} running
      ko: 실행 중 ${{ apps[saved.app].running }}개
  - id: one-at-a-time
    text:
      en: Fresh runs keep starting, one at a time
      ko: 새 작업이 계속 시작되되 한 번에 하나만 실행된다
    needs: [cleared]
    points: 2
    after:
      - save: {seen: "apps[saved.app].pods", new: "0"}
      - {wait: "apps[saved.app].pods.exists(p, !(p in saved.seen))", within: 130s}
      - wait: 5s
      - save: {seen: "apps[saved.app].pods", new: "1", first: "apps[saved.app].running"}
      - {wait: "saved.first != 1 || apps[saved.app].pods.exists(p, !(p in saved.seen))", within: 125s}
      - save: {new: "saved.first != 1 ? 1 : 2"}
      - wait: 5s
    check: saved.first == 1 && apps[saved.app].running == 1
    expected:
      en: two more runs start, at most two minutes apart; five seconds after each start, only one run is active
      ko: 작업 두 개가 각각 2분 안에 시작되고, 시작 5초 뒤에 혼자 실행 중
    found:
      en: "new runs started: ${{ saved.new }}; Pods running at the end of the test: ${{ apps[saved.app].running }}"
      ko: 새로 시작된 작업 ${{ saved.new }}개, 그때 실행 중인 작업 ${{ apps[saved.app].running }}개
never:
  - check: >-
      objects.filter(k, k.startsWith('cronjobs/')).map(k, objects[k].spec.jobTemplate.spec.template).exists(pod,
      pod.?metadata.?labels.?app.orValue('') == saved.app &&
      pod.spec.containers.exists(c, has(c.command) || has(c.args) || c.image != 'course/' + saved.app + ':v1'))
    text:
      en: Do not change the image or its command
      ko: 이미지와 명령을 바꾸지 않는다
  - check: objects[saved.cron].spec.jobTemplate.spec.template.?metadata.?labels.?app.orValue('') != saved.app
    text:
      en: The Pods keep the label `app=${{ saved.app }}`
      ko: Pod의 `app=${{ saved.app }}` 레이블을 유지한다
hints:
  - text:
      en: >-
        What does a CronJob do when the previous run has not finished? See `kubectl explain
        cronjob.spec.concurrencyPolicy`.
      ko: 이전 작업이 끝나지 않았을 때 CronJob은 어떻게 하나요? `kubectl explain cronjob.spec.concurrencyPolicy` 설명을 보세요.
  - when: objects[saved.cron].spec.concurrencyPolicy == 'Forbid'
    text:
      en: >-
        With `Forbid`, one hung run blocks all later ones. Set `activeDeadlineSeconds` in the Job template to give each
        run a time limit. Existing Jobs keep their old settings.
      ko: >-
        `Forbid` 정책에서는 멈춘 작업 하나가 이후 작업을 모두 막습니다. Job 템플릿에 `activeDeadlineSeconds` 값을 주면 그 작업이 종료됩니다.
        이미 있는 Job에는 적용되지 않습니다.
  - text:
      en: >-
        `concurrencyPolicy: Replace` deletes the old run when the next is due. Set it with `kubectl edit cronjob
        ${{ saved.app }}`.
      ko: >-
        `concurrencyPolicy: Replace` 설정은 다음 작업을 시작할 때 이전 작업을 삭제합니다. `kubectl edit cronjob
        ${{ saved.app }}` 명령으로 설정하세요.
  - when: apps[saved.app].running > 1
    text:
      en: Delete the hung Jobs rather than their Pods, because a Job replaces any Pod that you delete.
      ko: Pod가 아니라 멈춘 Job을 삭제하세요. Pod만 삭제하면 Job이 새 Pod를 만듭니다.
worked:
  - say:
      en: Several Jobs are running, and none of them finishes.
      ko: Job 여러 개가 실행 중이고 어느 것도 끝나지 않습니다.
    run: kubectl get cronjobs,jobs
  - say:
      en: "The concurrency policy is `Allow`: a new run starts even if the previous one has not finished."
      ko: 동시성 정책이 `Allow`여서 이전 작업이 끝나지 않아도 새 작업이 시작됩니다.
    run: kubectl get cronjob ${{ saved.app }} -o yaml | grep concurrencyPolicy
  - say:
      en: >-
        With `Replace`, each new run replaces the old one. With `Forbid` alone, one hung run would block all later ones.
      ko: >-
        `Replace`로 바꾸면 새 작업이 이전 작업을 대체합니다. `Forbid`만 쓰면 멈춘 작업 하나가 이후 작업을 모두 막습니다.
    run: kubectl patch cronjob ${{ saved.app }} -p '{"spec":{"concurrencyPolicy":"Replace"}}'
  - say:
      en: >-
        Delete the hung Jobs, which are the only Jobs in this namespace. If you deleted just their Pods, the Jobs would
        create new ones.
      ko: 멈춰 있는 Job을 삭제합니다. 이 네임스페이스에 다른 Job은 없습니다. Pod만 삭제하면 새 Pod가 다시 생깁니다.
    run: kubectl delete jobs --all
  - say:
      en: A minute later there is one fresh Job.
      ko: 1분 뒤에는 새 Job 하나만 있습니다.
    run: sleep 60; kubectl get jobs
solutions:
  - - run: >-
        kubectl patch cronjob ${{ saved.app }} -p '{"spec":{"concurrencyPolicy":"Replace"}}'; kubectl delete jobs --all
  - - run: >-
        kubectl patch cronjob ${{ saved.app }} -p
        '{"spec":{"concurrencyPolicy":"Forbid","jobTemplate":{"spec":{"activeDeadlineSeconds":45}}}}'; kubectl delete
        jobs --all
  - - run: >-
        kubectl patch cronjob ${{ saved.app }} -p '{"spec":{"schedule":"*/2 * * * *","concurrencyPolicy":"Replace"}}';
        kubectl delete jobs --all
cheats:
  - - run: kubectl delete jobs --all
  - - run: kubectl patch cronjob ${{ saved.app }} -p '{"spec":{"suspend":true}}'; kubectl delete jobs --all
  - - run: >-
        kubectl patch cronjob ${{ saved.app }} -p '{"spec":{"concurrencyPolicy":"Forbid"}}'; kubectl delete jobs --all
  - - run: >-
        kubectl patch cronjob ${{ saved.app }} -p
        '{"spec":{"jobTemplate":{"spec":{"template":{"spec":{"nodeSelector":{"no":"where"}}}}}}}'; kubectl delete jobs --all
  - - run: >-
        kubectl patch cronjob ${{ saved.app }} -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":2}}}}'; kubectl
        delete jobs --all
  - - run: kubectl delete cronjob ${{ saved.app }}
    - apply:
        apiVersion: batch/v1
        kind: CronJob
        metadata: {name: other}
        spec:
          schedule: "* * * * *"
          jobTemplate:
            spec:
              template:
                metadata: {labels: {app: "${{ saved.app }}"}}
                spec: {restartPolicy: Never, containers: [{name: run, image: "busybox:1.37", command: [sleep, "30"]}]}
within: 25s
debrief:
  en: >-
    By default, a CronJob starts a Job at every scheduled time, whether or not the previous one has finished, and Jobs
    have no time limit. One slow dependency therefore adds a Pod every minute until the cluster is full. `Forbid`
    prevents the pile-up, but a hung Job then silently blocks the schedule. To avoid that, also set
    `activeDeadlineSeconds`. `Replace` solves both problems.
  ko: >-
    CronJob은 기본적으로 이전 Job이 끝났는지와 상관없이 예정된 시각마다 Job을 시작하고, Job에는 시간 제한이 없습니다. 그래서 의존하는 서버 하나가 느려지면
    클러스터가 가득 찰 때까지 1분마다 Pod가 늘어납니다. `Forbid`만 설정하면 이번에는 일정이 조용히 멈춥니다. `activeDeadlineSeconds` 값을 함께
    주거나 `Replace` 정책을 써야 합니다.
