import { describe, expect, it } from 'vitest';
import { answerRows, cellsOf, importantFirst, laneOrder, lanesOf, placeOf, type RequestPart, shownRequest } from './pipeline';

const BASE: RequestPart = {
  kind: 'request',
  handshake: 0,
  event: 1,
  verb: 'create',
  resource: 'pods',
  namespace: 'default',
  name: '',
  user: 'kubernetes-admin',
  by_cluster: false,
  started_ns: 100,
  decided_ns: null,
  stages: [],
  refusal: null,
  audit_level: '',
  code: null,
  reason: '',
  ended_ns: null,
};
const stageVerdict = (stage: string, verdict: 'allow' | 'deny' | 'changed' | 'pass', reason = '') => ({ stage, verdict, reason });
const READ = [stageVerdict('TLS', 'pass'), stageVerdict('authentication', 'allow'), stageVerdict('priority and fairness', 'pass'), stageVerdict('authorization', 'allow'), stageVerdict('storage', 'pass')];

describe('a request in the pipeline', () => {
  it('is at the first stage until there are results', () => {
    expect(placeOf(BASE)).toBe(0);
    expect(cellsOf(BASE).map((cell) => cell.mark)).toEqual(['here', 'ahead', 'ahead', 'ahead', 'ahead', 'ahead', 'ahead', 'ahead', 'ahead', 'ahead']);
  });

  it('waits for a seat of its priority level', () => {
    const request = { ...BASE, stages: READ.slice(0, 3) };
    expect(placeOf(request)).toBe(2);
    expect(cellsOf(request)[2]!.mark).toBe('here');
  });

  it('waits for storage; a read skips admission', () => {
    const request = { ...BASE, decided_ns: 200, stages: READ };
    expect(placeOf(request)).toBe(8);
    expect(cellsOf(request).map((cell) => cell.mark)).toEqual(['pass', 'allow', 'pass', 'allow', 'skipped', 'skipped', 'skipped', 'skipped', 'here', 'ahead']);
  });

  it('has passed all stages once it is answered', () => {
    const request = { ...BASE, decided_ns: 200, stages: READ, code: 200, ended_ns: 300 };
    expect(placeOf(request)).toBe(10);
    expect(cellsOf(request).at(-2)!.mark).toBe('pass');
  });

  it('does not say that the write of a component needs no delivery', () => {
    const last = (verb: string) => cellsOf({ ...BASE, verb, by_cluster: true, stages: READ, code: 200 }).at(-1)!.mark;
    expect([last('patch'), last('list')]).toEqual(['unfollowed', 'skipped']);
  });

  it('shows a decoding error in the column of the handler', () => {
    const stages = [...READ.slice(0, 4), stageVerdict('decoding', 'deny', 'unknown field "x"')];
    const cells = cellsOf({ ...BASE, decided_ns: 200, stages, code: 400, ended_ns: 200 });
    expect(cells.find((cell) => cell.mark === 'deny')).toMatchObject({ stage: 'handler', reason: 'unknown field "x"' });
    expect(cells.at(-1)!.mark).toBe('skipped');
  });
});

it('lists requests without an answer first, each group from newest to oldest', () => {
  const at = (started_ns: number, code: number | null) => ({ ...BASE, started_ns, code });
  const order = [at(1, 200), at(2, null), at(3, 201), at(0, null)].sort(laneOrder).map((request) => request.started_ns);
  expect(order).toEqual([2, 0, 3, 1]);
});

it('shows the reasons for the chosen request, else for the newest of a person, and always draws that one', () => {
  const item = (event: number, by_cluster: boolean) => ({ id: String(event), part: { ...BASE, event, by_cluster, started_ns: event, code: 200 } });
  const requests = [item(1, false), item(2, false), item(3, true), item(4, true), item(5, true)];
  const shown = (event: number | null) => shownRequest(requests, event)?.part.event;
  expect([shown(null), shown(4), shown(99)]).toEqual([2, 4, 2]);
  expect(shownRequest([item(7, true), item(6, true)], null)?.part.event).toBe(7);
  expect(lanesOf(requests, requests[1], 3).map(({ id }) => id)).toEqual(['2', '5', '4']);
  expect(lanesOf(requests, requests[4], 3).map(({ id }) => id)).toEqual(['5', '4', '3']);
});

it('shows a refusal before the stages that were passed', () => {
  const stages = [stageVerdict('TLS', 'pass'), stageVerdict('authentication', 'allow'), stageVerdict('authorization', 'deny', 'no')];
  expect(importantFirst(stages).map(({ stage }) => stage)).toEqual(['authorization', 'TLS', 'authentication']);
});

it('shows first the request and the results that have the step to which the atlas or a scene points', () => {
  const stages = [...READ, stageVerdict('watch', 'pass'), stageVerdict('reaction', 'pass')];
  expect(importantFirst(stages, 'reaction').map(({ stage }) => stage).slice(0, 3)).toEqual(['watch', 'reaction', 'TLS']);
  const requests = [{ id: 'write', part: { ...BASE, stages } }, { id: 'read', part: { ...BASE, event: 2, started_ns: 200, stages: READ } }];
  expect([shownRequest(requests, null, 'watch'), shownRequest(requests, null, 'connect'), shownRequest(requests, 2, 'watch')].map((item) => item?.id)).toEqual(['write', 'read', 'read']);
});

it('adds up responses by verb', () => {
  const rows = answerRows({
    kind: 'answers',
    counts: [
      { verb: 'get', code: 200, count: 3 },
      { verb: 'get', code: 404, count: 1 },
      { verb: 'create', code: 201, count: 9 },
    ],
  });
  expect(rows.map(({ verb, total }) => [verb, total])).toEqual([
    ['create', 9],
    ['get', 4],
  ]);
});
