/** What the views say about a recorded run. Tests that need a layout, or change the cluster, are in tests/browser. */
import { describe, expect, test } from 'vitest';
import { click, openPage, part, parts, press, recording, shown, until } from './recordedPage';

const textOf = (element: Element | null | undefined) => element?.textContent.trim() ?? '';
const count = (text: string, wanted: string) => text.split(wanted).length - 1;
const nowNs = () => Number(parts('clock')[0]?.dataset.ns);

/** The decision as it is shown: the columns of filters and scores, and the cells of each node. */
function readMatrix(table: HTMLElement) {
  const [groups = [], plugins = []] = [...table.querySelectorAll('thead tr')].map((row) => [...row.children]);
  const filters = Number(groups[1]?.getAttribute('colspan'));
  const rows = [...table.querySelectorAll<HTMLElement>('tbody tr[data-testid]')].map((row) => {
    const cells = [...row.children].slice(1);
    return {
      node: row.dataset.testid!.slice('row-'.length),
      isSelected: row.dataset.selected === 'true',
      verdicts: cells.slice(0, filters).map(textOf),
      scores: cells.slice(filters, -1).map((cell) => Number(textOf(cell.querySelector('b')))),
      total: Number(textOf(cells.at(-1))),
    };
  });
  return { filters: plugins.slice(0, filters).map(textOf), scores: plugins.slice(filters).map(textOf), rows };
}

describe('scheduling', () => {
  test('a decision shows the results of the filters, the scores and the chosen node', async () => {
    await openPage('stage');
    await click('pod-web');
    await click('open-decision');
    await click('replay-skip');
    await until(() => shown('decision-pod').includes('→'));
    const { filters, scores, rows } = readMatrix(await part('decision-matrix'));

    const plugins = [...filters, ...scores].join().replaceAll(/\s/g, '').toLowerCase();
    const used = ['NodeUnschedulable', 'NodeName', 'TaintToleration', 'NodeResourcesFit', 'ImageLocality'];
    for (const plugin of [...used, 'NodeResourcesBalancedAllocation']) expect(plugins).toContain(plugin.toLowerCase());
    expect(plugins).not.toContain('nodeaffinity');
    expect(shown('idle-plugins')).toContain('affinity');

    const rejected = rows.filter((row) => row.verdicts.includes('rejected'));
    const workers = rows.filter((row) => !rejected.includes(row));
    expect(rejected.map((row) => row.node).sort()).toEqual(['cp-1', 'cp-2', 'cp-3']);
    expect(workers.map((row) => row.node).sort()).toEqual(['worker-1', 'worker-2', 'worker-3', 'worker-4']);
    for (const row of workers) {
      expect(row.verdicts.filter(Boolean)).toHaveLength(filters.length);
      expect(row.scores).toHaveLength(scores.length);
      expect(row.scores.reduce((sum, score) => sum + score)).toBe(row.total);
      expect(row.total).toBeGreaterThan(0);
    }
    const chosen = workers.filter((row) => row.isSelected);
    expect(chosen.map((row) => row.total)).toEqual([Math.max(...workers.map((row) => row.total))]);
    expect(shown('decision-pod')).toContain(chosen[0]!.node);
    const { store } = await import('../src/state/store.svelte');
    expect([...store.table('pod').values()].find((pod) => pod.name === 'web')?.node).toBe(chosen[0]!.node);
  });

  test('a Pod that fits nowhere shows the reason for each node, and what would help', async () => {
    await openPage('scheduling');
    (await until(() => parts('queued').find((each) => textOf(each).includes('big')))).click();
    await until(() => shown('decision-pod').includes('big'));
    await click('replay-skip');
    await until(() => count(shown('decision-matrix'), 'Insufficient cpu') === 1);
    (await part('scheduling-view')).querySelector<HTMLElement>('[type=checkbox]')!.click();
    await until(() => count(shown('decision-matrix'), 'Insufficient cpu') === 4);
    await until(() => shown('way-in').includes('96,000m'));
    expect(shown('scheduling-view')).toContain('0/7 nodes are available');
    expect(parts('remedy')).toHaveLength(7);
  });
});

describe('the keys of the clock', () => {
  async function moveWith(key: string, shiftKey = false): Promise<number> {
    const beforeNs = nowNs();
    press(key, shiftKey);
    await until(() => nowNs() !== beforeNs);
    return nowNs();
  }

  test('step through events in both directions', async () => {
    await openPage('stage');
    const liveNs = nowNs();
    const [oneBackNs, twoBackNs] = [await moveWith('E', true), await moveWith('E', true)];
    expect(oneBackNs).toBeLessThan(liveNs);
    expect(twoBackNs).toBeLessThan(oneBackNs);
    expect(await moveWith('e')).toBe(oneBackNs);
  });

  test('a step back names the message that arrived', async () => {
    await openPage('stage');
    for (let step = 0; step < 3; step++) {
      const beforeNs = nowNs();
      expect(await moveWith('PageUp')).toBeLessThan(beforeNs);
      expect(await until(() => shown('narration'))).not.toContain('Paused');
    }
  });

  test('zoom the timeline, as their list says', async () => {
    await openPage('stage');
    const leastS = () => Number(parts('time-bar')[0]?.getAttribute('aria-valuemin'));
    const usualS = leastS();
    for (const key of ']]') press(key);
    await until(() => leastS() > usualS);
    for (const key of '['.repeat(20)) press(key);
    await until(() => leastS() < usualS);
    press('?');
    await until(() => shown('keys-dialog').includes('timeline: zoom out, zoom in'));
  });
});

test('the panel of a node names its zone', async () => {
  await openPage('stage');
  (await part('host-worker-4')).querySelector<HTMLElement>('button.title')!.click();
  expect(await until(() => shown('inspector-zone'))).toBe('zone-b');
});

test('clusters of one to seven members are compared while members fail', async () => {
  await openPage('raft');
  await click('open-sizes');
  await until(() => document.querySelectorAll('[data-over=true]').length === 7);
  expect(location.hash).toBe('#/raft/sizes');
  const results = document.querySelectorAll('[data-testid^=size-] .result b');
  expect([...results].map(textOf)).toEqual(['0', '0', '1', '1', '2', '2', '3']);
});

test('a server that cannot check says so before anyone picks files', async () => {
  await openPage('stage', { '/api/access': { ...recording.answers['/api/access'], check_refusal: 'Use WSL.' } });
  await click('view-check');
  expect(await until(() => shown('check-refusal'))).toBe('Use WSL.');
  expect(parts('check-example')).toEqual([]);
});
