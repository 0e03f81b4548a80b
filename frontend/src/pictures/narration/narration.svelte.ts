/** The narrating line. It shows the step of the story at the instant on the screen, and never chooses among sources. */
import { store } from '../../state/store.svelte';
import { localize, t } from '../../text/index.svelte';
import type { ConsequenceRecord, StepView } from '../../wire';
import { problemsAt, type Tables } from './problems';
import { calmSentence, isOutdated } from './situation';

export interface Sentence {
  text: string;
  tone: StepView['tone'];
  /** It stays the same while only a counter in the text changes. */
  key: string;
}

/** A line of an earlier release's recording is shown for so long. */
const RECORDED_NS = 5e9;

const table: Tables = (type) => store.table(type);
const keyOf = ({ began_ns, text }: ConsequenceRecord) => `${store.run?.id} ${began_ns} ${text.en}`;
const said = (text: string, tone: Sentence['tone']): Sentence => ({ text, tone, key: text });

class Narrator {
  private readonly open = $derived(problemsAt(table));
  readonly problems = $derived(this.open.length);
  /** The worst outage that the story on the screen is not about. */
  readonly notice = $derived.by(() => {
    const { story } = store;
    return story ? this.open.find(({ id, isOutage }) => isOutage && !story.explains.includes(id)) : undefined;
  });
  private dismissed = $state('');
  /** What the latest failure means for the applications, until it is dismissed or the user has gone on to something else. */
  readonly consequence = $derived.by(() => {
    const record = table('consequence').get('consequence');
    const marks = () => store.marks.filter(({ t_ns }) => t_ns < (store.second + 1) * 1e9);
    return record && keyOf(record) !== this.dismissed && !isOutdated(record, table, marks()) ? record : undefined;
  });
  readonly current: Sentence = $derived.by(() => {
    if (!store.story) return this.recorded() ?? this.atRest();
    const { whole, step } = store.story;
    return { text: localize(step.sentence), tone: step.tone, key: `${whole.id} ${step.from_ns}` };
  });

  dismiss(): void {
    if (this.consequence) this.dismissed = keyOf(this.consequence);
  }

  /** Recordings of earlier releases have no stories, but sentences of their own. */
  private recorded(): Sentence | undefined {
    if (store.moment?.sentence) return said(localize(store.moment.sentence), 'plain');
    const line = table('story').get(`story/${store.pace.focus}`)?.latest;
    const { consequence } = this;
    if (!line || consequence?.tone === 'bad' || store.second * 1e9 > line.end_ns + RECORDED_NS)
      return consequence && said(localize(consequence.text), consequence.tone);
    const parts = { actor: localize(line.actor), text: localize(line.text), setting: localize(line.setting) };
    return said(t(line.setting ? 'story.sentence.setting' : 'story.sentence', parts), 'plain');
  }

  private atRest(): Sentence {
    const [worst] = this.open;
    if (worst) return said((worst.isStall && worst.text) || worst.title, 'bad');
    return said(calmSentence(table, store.pace.paused && store.direction === 0, store.second * 1e9), 'plain');
  }
}

export const narrator = new Narrator();
