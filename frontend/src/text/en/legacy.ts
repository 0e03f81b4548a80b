/** English: the names of the old Policy API. */
export const legacy = {
  'legacy.open': 'Old names: predicates and priorities',
  'legacy.title': 'Predicates and priorities, and the plugins that replaced them',
  'legacy.intro':
    'Until v1.22, a Policy file listed predicates, which accept or reject a node, and priorities, which score it. In v1.23, they were replaced by the Filter and Score plugins listed in KubeSchedulerConfiguration.',
  'legacy.search': 'Find a name',
  'legacy.close': 'Close',
  'legacy.predicate': 'Predicates, now Filter',
  'legacy.priority': 'Priorities, now Score',
  'legacy.old': 'old name',
  'legacy.now': 'plugin',
  'legacy.gone': 'removed',
  'legacy.none': 'No matching names.',
  'legacy.note.general': 'Combines four checks: resources, node name, ports and node selector.',
  'legacy.note.ports': 'Former name: PodFitsPorts.',
  'legacy.note.host': 'The documentation called it PodFitsHost. It checks spec.nodeName.',
  'legacy.note.selector': 'nodeSelector and required node affinity.',
  'legacy.note.condition':
    'A node that is not ready has the taint node.kubernetes.io/not-ready. Only Pods that tolerate it can run there.',
  'legacy.note.memory': 'Replaced by the taint node.kubernetes.io/memory-pressure.',
  'legacy.note.disk': 'Replaced by the taint node.kubernetes.io/disk-pressure.',
  'legacy.note.pid': 'Replaced by the taint node.kubernetes.io/pid-pressure.',
  'legacy.note.binding': 'The plugin also runs at Reserve and PreBind, where it binds the volume.',
  'legacy.note.limits':
    'Each cloud had its own plugin. Since v1.31 these plugins have been off by default, and the CSI driver’s limit in CSINode applies instead.',
  'legacy.note.label': 'The NodeLabel plugin was removed in v1.23. Use node affinity instead.',
  'legacy.note.service': 'The ServiceAffinity plugin was removed in v1.23. Use Pod affinity instead.',
  'legacy.note.least': 'Now scoringStrategy LeastAllocated, the default.',
  'legacy.note.most': 'Now scoringStrategy MostAllocated.',
  'legacy.note.ratio': 'Now scoringStrategy RequestedToCapacityRatio.',
  'legacy.note.spread':
    'This was first replaced by the SelectorSpread plugin. Today, PodTopologySpread’s default constraints distribute Pods across nodes and zones.',
  'legacy.note.spreading': 'An older name for SelectorSpreadPriority.',
  'legacy.note.even': 'Its weight is still 2.',
  'legacy.note.avoid':
    'Nodes with the preferAvoidPods annotation got no points. The weight of 10,000 outweighed all other priorities. Removed in v1.23; use a taint instead.',
  'legacy.note.resourceLimits':
    'Gave one point to a node that satisfied the Pod’s limits. Introduced as alpha in v1.9 and later removed.',
  'legacy.note.equal': 'Gave every node the same score. For the same effect, disable all Score plugins.',
} as const;
