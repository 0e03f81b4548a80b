import { describe, expect, it } from 'vitest';
import { Answers, type Entry } from './answers';

const END = 1000;
const answers = (...entries: [string, unknown][]) => new Answers(entries.map(([path, body]): Entry => [path, 200, body]));

describe('the answers of a recording', () => {
  it('tell a story as far as it had come, and a running wait up to the instant', () => {
    const waiting = { running: true, start_ns: 10, end_ns: 10 };
    const file = answers(['/story/why?subject=pod%3A1&at_ns=50', { title: 'late', lines: [] }], ['/story/why?subject=pod%3A1&at_ns=10', { title: 'early', lines: [waiting] }]);
    expect(file.answer('/story/why?subject=pod:1&at_ns=40', END)).toEqual([200, { title: 'early', lines: [{ ...waiting, end_ns: 40 }] }]);
    expect(file.answer('/story/why?subject=pod:1&at_ns=50', END)?.[1]).toMatchObject({ title: 'late' });
    expect(file.answer('/story/why?subject=pod:2&at_ns=50', END)).toBeUndefined();
  });

  it('do not give an older version of an object for one that was left out', () => {
    const list = (revision: number) => ({ rows: [{ id: 'object/nodes//a', revision }] });
    const file = answers(['/objects?at_ns=0', list(1)], ['/objects?at_ns=100', list(2)], ['/object?resource=nodes&namespace=&name=a&at_ns=0', { revision: 1 }]);
    expect(file.answer('/object?resource=nodes&name=a&at_ns=99', END)).toEqual([200, { revision: 1 }]);
    expect(file.answer('/object?resource=nodes&name=a&at_ns=100', END)).toBeUndefined();
    expect(file.answer('/object?resource=nodes&name=a&revision=1', END)).toEqual([200, { revision: 1 }]);
  });

  it('filter events and give them in pages', () => {
    const rows = [1, 2, 3, 4, 5].map((event) => ({ event, t_ns: event * 250, type: 'MessageSent', source: event === 2 ? 'cp-10/etcd' : 'cp-1/etcd', target: '', title: '', flow: 0 }));
    const file = answers(['/events?after=0', { rows: rows.slice(0, 3) }], ['/events?after=3', { rows: rows.slice(3) }]);
    expect(file.answer('/events?component=cp-1&limit=2', END)?.[1]).toMatchObject({ rows: [{ event: 3 }, { event: 4 }], older: 3 });
    expect(file.answer('/events?component=cp-1&limit=2&before=3', END)?.[1]).toMatchObject({ rows: [{ event: 1 }], older: null });
  });
});
