/** The progress of the person at this browser. */
import { keepValue, keptValue } from '../../model/kept';
import { route } from '../../state/route.svelte';
import { toasts } from '../../state/toasts.svelte';
import { t } from '../../text/index.svelte';
import { isSame, merged, type Missed, NOTHING, type Progress, progressIn, readProgress } from './progress';

const KEY = 'orrery-course';
const kept = () => progressIn(keptValue(KEY)) ?? NOTHING;

class Learner {
  progress = $state.raw(kept());
  /** False: the browser has refused to keep it. */
  isKept = $state(true);

  finish(chapters: readonly string[]): void {
    if (chapters.some((id) => !this.progress.done.includes(id))) this.add({ done: [...chapters] });
  }

  /** A wrong prediction in a chapter. It waits for the chapter after this one. */
  miss(chapter: string, step: string, right: number): void {
    const { done, missed } = this.progress;
    if (missed.some((each) => isSame(each, { chapter, step }))) return;
    this.add({
      missed: [
        { chapter, step, right, done: done.length + Number(!done.includes(chapter)), ms: Date.now(), isLearnt: false },
      ],
    });
  }

  review(missed: Missed, isRight: boolean): void {
    this.add({
      missed: [
        { ...missed, done: this.progress.done.length, ms: Math.max(Date.now(), missed.ms + 1), isLearnt: isRight },
      ],
    });
  }

  /** Adds the progress in a file's text or a link's code, and shows the map. */
  take(text: string): void {
    const read = readProgress(text);
    if (read) this.add(read);
    toasts.say(read ? t('course.loaded') : t('course.unreadable'), !read);
    route.set({ view: 'course', choice: null }, route.view === 'course');
  }

  /** Another tab may have added something too. */
  private add(more: Partial<Progress>): void {
    this.progress = merged(merged(kept(), this.progress), { ...NOTHING, ...more });
    this.isKept = keepValue(KEY, this.progress);
  }
}

export const learner = new Learner();
