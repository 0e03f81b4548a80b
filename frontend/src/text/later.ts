/** Adds the texts that are loaded with their view, to keep the first screen small. */
import { en } from './en';
import { check } from './en/check';
import { rights } from './en/rights';
import { ko } from './ko';
import { check as checkInKorean } from './ko/check';
import { rights as rightsInKorean } from './ko/rights';

Object.assign(en, check, rights);
Object.assign(ko, checkInKorean satisfies Record<keyof typeof check, string>);
Object.assign(ko, rightsInKorean satisfies Record<keyof typeof rights, string>);
