import { describe, expect, it } from 'vitest';
import type { HopRecord, MessageView } from '../../wire';
import { lastRequest, tracesOf } from './traces';

const message = (source: string, target: string, kind: string, word = '') => ({ source, target, kind, label: `${kind} ${word}`.trim(), protocol: 'raft' }) as MessageView;
const ELECTION = [
  message('c', 'b', 'RequestPreVote'),
  message('b', 'a', 'RequestVote'),
  message('b', 'c', 'RequestVote'),
  message('c', 'b', 'VoteReply', 'granted'),
  message('b', 'a', 'AppendEntries', '7'),
  message('b', 'c', 'AppendEntries', '7'),
  message('b', 'c', 'Heartbeat'),
];
const drawn = (marks: string[]) =>
  tracesOf(ELECTION, marks, { isUp: (member) => member !== 'a', isCut: () => false, isSubject: (member) => member === 'b' }).map(({ source, target, look, lost }) => `${source}${target} ${look}${lost ? ' lost' : ''}`);

describe('the arrows of a step', () => {
  it('shows the election of the leader, with the request that a dead member never got', () => {
    expect(drawn(['part:votes'])).toEqual(['ba ask lost', 'bc ask', 'cb granted']);
  });

  it('shows entries only where they arrive', () => {
    expect(drawn(['part:entries'])).toEqual(['bc append']);
    expect(drawn([])).toEqual(['ba ask lost', 'bc append', 'cb granted']);
  });
});

describe('the last request', () => {
  const hop = (source: string, target: string, last_ns: number) => ({ source, target, last_ns, flow: 1 }) as HopRecord;
  const [asked, answered] = [hop('kubectl', 'kube-apiserver', 10), hop('kube-apiserver', 'kubectl', 20)];

  it('is shown while it waits, and in the step of its answer', () => {
    expect(lastRequest([asked], 15)).toEqual({ request: asked, answer: null });
    expect(lastRequest([asked, answered], 15)).toEqual({ request: asked, answer: answered });
    expect(lastRequest([asked, answered], 25)).toBeNull();
  });
});
