/** English texts, one file per area of the page. All languages have the same keys; `{name}` is a placeholder. */
import { access } from './access';
import { acts } from './acts';
import { applications } from './applications';
import { atlas } from './atlas';
import { branches } from './branches';
import type { charts } from './charts';
import type { check } from './check';
import type { classPanel } from './classPanel';
import type { clip } from './clip';
import { course } from './course';
import type { events } from './events';
import { exercises } from './exercises';
import type { explain } from './explain';
import { faults } from './faults';
import type { inside } from './inside';
import { hops } from './hops';
import { inspector } from './inspector';
import type { legacy } from './legacy';
import { names } from './names';
import { narration } from './narration';
import { navigation } from './navigation';
import type { objects } from './objects';
import { pictures } from './pictures';
import { raft } from './raft';
import type { rights } from './rights';
import type { subject } from './subject';
import type { workloads } from './workloads';
import { saved } from './saved';
import { scenes } from './scenes';
import { scheduling } from './scheduling';
import type { sequence } from './sequence';
import { services } from './services';
import type { sharing } from './sharing';
import { shell } from './shell';
import { stage } from './stage';
import { stories } from './stories';
import { teaching } from './teaching';
import { terminal } from './terminal';
import { time } from './time';

export const en = {
  ...access,
  ...acts,
  ...applications,
  ...atlas,
  ...branches,
  ...course,
  ...exercises,
  ...faults,
  ...hops,
  ...inspector,
  ...names,
  ...narration,
  ...navigation,
  ...pictures,
  ...raft,
  ...saved,
  ...scenes,
  ...scheduling,
  ...services,
  ...shell,
  ...stage,
  ...stories,
  ...teaching,
  ...terminal,
  ...time,
} as const;

/** With those of `../later.ts`. */
export type TextKey = keyof typeof en | keyof (typeof charts & typeof check & typeof classPanel & typeof clip & typeof events & typeof explain & typeof inside & typeof legacy & typeof objects & typeof rights & typeof subject & typeof sequence & typeof sharing & typeof workloads);
