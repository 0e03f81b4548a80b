import type { StoryRecord } from '../wire';

/** A story whose steps begin at these instants, and last a microsecond. */
export const story = (flow: number, begins: number[], fields: Partial<StoryRecord> = {}): StoryRecord => ({
  type: 'narrative',
  id: `narrative/${flow}`,
  flows: [flow],
  title: `Story ${flow}`,
  state: 'done',
  explains: [],
  steps: begins.map((from_ns, index) => ({
    title: '',
    sentence: `Step ${index + 1} of story ${flow}.`,
    background: '',
    tone: 'plain',
    about: [],
    actors: [],
    topic: '',
    decision: null,
    time_ns: from_ns,
    from_ns,
    to_ns: from_ns + 1000,
  })),
  ...fields,
});
