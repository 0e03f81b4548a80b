export const workloads = {
  'workload.hint': 'Service를 클릭하면 요청이 어디로 갔는지 볼 수 있습니다.',
  'workload.autoscaler': '오토스케일러',
  'workload.range': '{least}–{most}개',
  'workload.unmeasured': '측정값 없음',
  'workload.metric': '{metric} {value}, 목표 {target}',
  'workload.budget': '중단 예산',
  'workload.allows': '축출 {count}개 허용',
  'workload.refuses': '축출 거부 중',
  'workload.waiting': '대기 중',
  'workload.restricts': '트래픽 제한',
} as const;
