/** What the Overview gives up, in this order, until it fits: first the control plane's room, then the healthy Pods'. */
export const DENSITY = {
  full: 0,
  /** Replicas have no names. */
  brief: 1,
  /** Gaps are narrow, and the parts of a worker that do nothing are left out. */
  bare: 2,
  /** The control plane takes two low rows. */
  flat: 3,
  /** Pods are chips, and only the parts of a worker are drawn that are broken or a subject. */
  chips: 4,
  /** Healthy Pods are counted. */
  counts: 5,
  /** The other Pods have no names, and workers without a frame only the part in which theirs differ. */
  signs: 6,
  /** The row of Services is left out: the timeline has their lanes. */
  noServices: 7,
  /** Pods that are starting are counted too. */
  startingCounted: 8,
  /** The control plane is a row of chips, without arrows. */
  row: 9,
  /** Only one worker has a frame. */
  oneFrame: 10,
  /** All Pods are counted by their state, and of many workers those without a frame have no names. */
  allCounted: 11,
  /** All workers are chips. */
  least: 12,
} as const;
