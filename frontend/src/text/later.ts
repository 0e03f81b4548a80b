/** Adds the texts that are loaded with their view, to keep the first screen small. */
import { en } from './en';
import { charts } from './en/charts';
import { check } from './en/check';
import { classPanel } from './en/classPanel';
import { clip } from './en/clip';
import { events } from './en/events';
import { explain } from './en/explain';
import { inside } from './en/inside';
import { legacy } from './en/legacy';
import { objects } from './en/objects';
import { rights } from './en/rights';
import { sequence } from './en/sequence';
import { sharing } from './en/sharing';
import { subject } from './en/subject';
import { workloads } from './en/workloads';
import { ko } from './ko';
import { charts as chartsInKorean } from './ko/charts';
import { check as checkInKorean } from './ko/check';
import { classPanel as classPanelInKorean } from './ko/classPanel';
import { clip as clipInKorean } from './ko/clip';
import { events as eventsInKorean } from './ko/events';
import { explain as explainInKorean } from './ko/explain';
import { inside as insideInKorean } from './ko/inside';
import { legacy as legacyInKorean } from './ko/legacy';
import { objects as objectsInKorean } from './ko/objects';
import { rights as rightsInKorean } from './ko/rights';
import { sequence as sequenceInKorean } from './ko/sequence';
import { sharing as sharingInKorean } from './ko/sharing';
import { subject as subjectInKorean } from './ko/subject';
import { workloads as workloadsInKorean } from './ko/workloads';

const english = {
  ...charts,
  ...check,
  ...classPanel,
  ...clip,
  ...events,
  ...explain,
  ...inside,
  ...legacy,
  ...objects,
  ...rights,
  ...sequence,
  ...sharing,
  ...subject,
  ...workloads,
};
const korean: Record<keyof typeof english, string> = {
  ...chartsInKorean,
  ...checkInKorean,
  ...classPanelInKorean,
  ...clipInKorean,
  ...eventsInKorean,
  ...explainInKorean,
  ...insideInKorean,
  ...legacyInKorean,
  ...objectsInKorean,
  ...rightsInKorean,
  ...sequenceInKorean,
  ...sharingInKorean,
  ...subjectInKorean,
  ...workloadsInKorean,
};
Object.assign(en, english);
Object.assign(ko, korean);
