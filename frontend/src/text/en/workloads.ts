export const workloads = {
  'workload.hint': 'Click a Service to see where its requests went.',
  'workload.autoscaler': 'Autoscaler',
  'workload.range': '{least}–{most} Pods',
  'workload.unmeasured': 'unknown',
  'workload.metric': '{metric} {value}, target {target}',
  'workload.budget': 'Budget',
  'workload.allows': '{count} {count|eviction|evictions} allowed',
  'workload.refuses': 'refuses an eviction',
  'workload.waiting': 'waiting',
  'workload.restricts': 'restricts traffic',
} as const;
