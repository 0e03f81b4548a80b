/** What the Overview gives up, in this order, until it fits: first the control plane's room, then the healthy Pods'. */
export const DENSITY = {
  full: 0,
  /** Replicas have no names. */
  brief: 1,
  /** Gaps are narrow, and the parts of a worker that do nothing are left out. */
  bare: 2,
  /** The control plane takes two low rows. */
  flat: 3,
  /** Pods are chips. */
  chips: 4,
  /** Healthy Pods are counted, and only the broken parts of a worker are drawn. */
  counts: 5,
  /** The others have no names. */
  signs: 6,
  /** The row of Services is left out: the timeline has their lanes. */
  least: 7,
} as const;
