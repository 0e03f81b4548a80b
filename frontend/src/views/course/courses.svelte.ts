/** The courses of the server, with their glossaries. */
import { attempt } from '../../actions/actions';
import { api } from '../../state/api';
import type { CourseChapter, CourseView, TermView } from '../../wire';

class Courses {
  list = $state.raw<readonly CourseView[]>([]);
  problem = $state('');
  /** A lecturer's term hides the built-in one with the same id. */
  readonly terms: ReadonlyMap<string, TermView> = $derived(
    new Map(this.list.toReversed().flatMap(({ glossary }) => glossary.map((term) => [term.id, term]))),
  );
  private loading: Promise<void> | undefined;

  async load(): Promise<void> {
    this.problem = '';
    this.list = (await attempt(api.courses(), (sentence) => (this.problem = sentence))) ?? this.list;
    if (this.problem) this.loading = undefined;
  }

  /** Loads them once. */
  need(): Promise<void> {
    return (this.loading ??= this.load());
  }

  placeOf(
    chapter: string,
  ): { course: CourseView; chapter: CourseChapter; number: number; next: CourseChapter | undefined } | undefined {
    const course = this.list.find(({ chapters }) => chapters.some(({ id }) => id === chapter));
    const at = course?.chapters.findIndex(({ id }) => id === chapter) ?? 0;
    return course && { course, chapter: course.chapters[at]!, number: at + 1, next: course.chapters[at + 1] };
  }
}

export const courses = new Courses();
