/** 한국어. `{name}(이/가)`처럼 쓰면 앞말의 받침에 맞는 조사가 붙는다. */
import type { en } from '../en';
import { access } from './access';
import { acts } from './acts';
import { applications } from './applications';
import { atlas } from './atlas';
import { branches } from './branches';
import { course } from './course';
import { exercises } from './exercises';
import { faults } from './faults';
import { hops } from './hops';
import { inspector } from './inspector';
import { names } from './names';
import { narration } from './narration';
import { navigation } from './navigation';
import { pictures } from './pictures';
import { raft } from './raft';
import { saved } from './saved';
import { scenes } from './scenes';
import { scheduling } from './scheduling';
import { services } from './services';
import { shell } from './shell';
import { stage } from './stage';
import { stories } from './stories';
import { teaching } from './teaching';
import { terminal } from './terminal';
import { time } from './time';

export const ko: Record<keyof typeof en, string> = {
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
};
