/** Saves a run or a lesson as one HTML file. */
import type { LessonView } from '../../../wire';
import { makeLessonFile } from './lesson';
import { makeRunFile } from './run';
import { saveFile } from './SavingDialog.svelte';

export const saveRun = (branch: string, minutes: number, withSecrets: boolean): void =>
  saveFile((making) => makeRunFile(branch, minutes, withSecrets, making));
export const saveLesson = (lesson: LessonView): void => saveFile((making) => makeLessonFile(lesson, making));
