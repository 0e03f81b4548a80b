import { describe, expect, it } from 'vitest';
import { aDecision } from '../../parts/decision/decision.fixture';
import { settings } from '../../settings/settings.svelte';
import type { ExplainedPod, FixView } from '../../wire';
import { differs, movedPods, pairsOf } from './compare';
import { applied, fixText } from './fixing';
import { shortened } from './names';
import { lineOfProblem, namedLine } from './problems';
import { turnedOff, withWeight } from './weights';

function anAnswer(more: Partial<ExplainedPod> = {}): ExplainedPod {
  return { ...aDecision(), why: 'worker-3 has the highest total', causes: [], fixes: [], problems: [], gates: [], weights: {}, timings: [], ...more };
}

describe('comparing two answers', () => {
  const [first, second, third] = anAnswer().nodes;
  const now = anAnswer({ selected: 'worker-2', nodes: [first!, { ...second!, refusal: null }, { ...third!, weighted: [300, 80], total: 380 }] });

  it('marks different winners, totals and verdicts, and lists those nodes first', () => {
    const pairs = pairsOf(anAnswer(), now);
    expect(pairs.map((pair) => [pair.node, pair.winner, pair.verdict, pair.total])).toEqual([
      ['worker-3', true, false, true],
      ['worker-2', true, true, false],
      ['worker-10', false, true, false],
      ['worker-1', false, false, false],
    ]);
    expect(pairs.filter(differs).length).toBe(3);
    expect(pairs[0]!.now!.parts).toEqual([{ plugin: 'TaintToleration', weighted: 300 }, { plugin: 'NodeResourcesFit', weighted: 80 }]);
  });

  it('lists the Pods that get another node', () => {
    expect(movedPods([anAnswer()], [now, anAnswer({ pod: 'default/new' })])).toEqual([
      { pod: 'default/web', before: 'worker-3', now: 'worker-2' },
      { pod: 'default/new', before: undefined, now: 'worker-3' },
    ]);
  });
});

describe('plugin weights in a configuration', () => {
  const START = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';

  it('are added to an empty configuration', () => {
    expect(withWeight('', 'default-scheduler', 'ImageLocality', 5)).toBe(`${START}profiles:\n- schedulerName: default-scheduler\n  plugins:\n    score:\n      enabled:\n      - name: ImageLocality\n        weight: 5\n`);
  });

  it('keep a JSON configuration JSON', () => {
    const changed = withWeight('{"kind": "KubeSchedulerConfiguration"}', 'mine', 'ImageLocality', 5);
    expect(JSON.parse(changed)).toMatchObject({ profiles: [{ plugins: { score: { enabled: [{ name: 'ImageLocality', weight: 5 }] } } }] });
  });

  it('are changed only in the profile of that scheduler, and everything else stays as typed', () => {
    const text = `${START}# ours\nprofiles:\n- schedulerName: other\n- schedulerName: mine\n  plugins:\n    score:\n      enabled:\n      - name: ImageLocality\n        weight: 2\n    filter:\n      disabled: []\nparallelism: 4\n`;
    const changed = withWeight(text, 'mine', 'ImageLocality', 7);
    expect(changed).toBe(text.replace('weight: 2', 'weight: 7'));
    const off = withWeight(changed, 'mine', 'ImageLocality', 0);
    expect(turnedOff(off, 'mine')).toEqual(['ImageLocality']);
    expect(off).toContain('parallelism: 4');
    expect(off).toContain('# ours');
    expect(turnedOff(withWeight(off, 'mine', 'ImageLocality', 1), 'mine')).toEqual([]);
    expect(withWeight(text, 'other', 'NodeAffinity', 3)).toContain('- schedulerName: other\n  plugins:\n    score:\n      enabled:\n      - name: NodeAffinity\n        weight: 3\n- schedulerName: mine');
  });
});

const FIX: FixView = { node: 'b', changes: [{ plugin: 'P', kind: 'uncordon', text: 'uncordon b', arguments: {} }], commands: [], edits: [] };

describe('a fix', () => {
  const TEXT = 'kind: Node\nmetadata:\n  name: a\nspec:\n  unschedulable: true\n  taints:\n  - key: k\n    effect: NoSchedule\n---\nkind: Pod\nmetadata:\n  name: web\n';

  it('makes the same changes in the text as in the objects', () => {
    const old = { metadata: { name: 'a' }, spec: { unschedulable: true, taints: [{ key: 'k', effect: 'NoSchedule' }] } };
    const fixed = applied(TEXT, { ...FIX, edits: [
      { kind: 'Node', namespace: '', name: 'a', old, new: { metadata: { name: 'a', labels: { disk: 'ssd' } }, spec: { taints: [] } } },
      { kind: 'Pod', namespace: 'default', name: 'web', old: { kind: 'Pod' }, new: null },
    ] });
    expect(fixed).toBe('kind: Node\nmetadata:\n  name: a\n  labels:\n    disk: ssd\n');
  });

  it('changes the template of a workload whose Pods do not exist yet', () => {
    const text = 'kind: Deployment\nmetadata:\n  name: web\nspec:\n  template:\n    spec:\n      schedulerName: wrong\n';
    const pod = (schedulerName: string) => ({ metadata: { ownerReferences: [{ kind: 'ReplicaSet', name: 'web' }] }, spec: { schedulerName } });
    const fixed = applied(text, { ...FIX, edits: [{ kind: 'Pod', namespace: 'default', name: 'web-1', old: pod('wrong'), new: pod('right') }] });
    expect(fixed).toBe(text.replace('wrong', 'right'));
  });

  describe.each([['on one line', ''], ['as kubectl prints it', '    '], ['with tabs', '\t']])('in JSON %s', (_, indent) => {
    const node = { kind: 'Node', metadata: { name: 'a' }, spec: { unschedulable: true, podCIDR: '10.0.0.0/24' } };
    const pod = { kind: 'Pod', metadata: { name: 'web' }, spec: { containers: [{ name: 'on', image: 'nginx' }] } };
    const other = { kind: 'Pod', metadata: { name: 'other' } };
    const fixedNode = { ...node, spec: { podCIDR: '10.0.0.0/24' } };
    const fixedPod = { ...pod, spec: { containers: [{ name: 'on', image: 'httpd' }], tolerations: [{ key: 'k', value: 'true' }] } };
    const added = { kind: 'PersistentVolume', metadata: { name: 'disk' } };
    const fix = { ...FIX, edits: [
      { kind: 'Node', namespace: '', name: 'a', old: node, new: fixedNode },
      { kind: 'Pod', namespace: 'default', name: 'web', old: pod, new: fixedPod },
      { kind: 'Pod', namespace: 'default', name: 'other', old: other, new: null },
      { kind: 'PersistentVolume', namespace: '', name: 'disk', old: null, new: added },
    ] };
    const inARow = (...objects: object[]) => objects.map((each) => `${JSON.stringify(each, null, indent)}\n`).join('');

    it('changes, removes and adds the objects of a List', () => {
      const list = (...items: object[]) => inARow({ kind: 'List', items });
      expect(applied(list(node, other, pod), fix)).toBe(list(fixedNode, fixedPod, added));
    });

    it('does the same for objects in a row', () => {
      expect(applied(inARow(node, other, pod), fix)).toBe(inARow(fixedNode, fixedPod, added));
    });
  });

  it('writes no block YAML inside braces', () => {
    const fix = { ...FIX, edits: [{ kind: 'Pod', namespace: '', name: 'web', old: { metadata: { labels: { a: 'b' } } }, new: { metadata: { labels: { a: 'b', c: 'd' } } } }] };
    expect(applied('kind: Pod\nmetadata: {name: web, labels: {a: b}}\n', fix)).toBe('kind: Pod\nmetadata: {name: web, labels: {"a":"b","c":"d"}}\n');
  });

  it('is described in one sentence', () => {
    settings.language = 'en';
    expect(fixText({ ...FIX, changes: [FIX.changes[0]!, { ...FIX.changes[0]!, text: 'label b with x=y' }] })).toBe('Uncordon b and label b with x=y.');
  });
});

it('leaves out the domain that all nodes share, but not in commands', () => {
  const end = '.eu-central-1.compute.internal';
  const [node, command] = [`ip-10-0-2-7${end}`, `kubectl uncordon ip-10-0-2-7${end}`];
  const change = { ...FIX.changes[0]!, text: `uncordon ${node}` };
  const reply = { warnings: [], pods: [], name_end: end, decisions: [anAnswer({ selected: node, fixes: [{ ...FIX, node, changes: [change], commands: [command] }] })] };
  const [pod] = shortened(reply, end).decisions;
  expect([pod!.selected, pod!.fixes[0]!.node, pod!.fixes[0]!.changes[0]!.text]).toEqual(['ip-10-0-2-7', 'ip-10-0-2-7', 'uncordon ip-10-0-2-7']);
  expect(pod!.fixes[0]!.commands).toEqual([command]);
});

describe('the line of a problem', () => {
  const TEXT = 'kind: Node\nmetadata:\n  name: a\n---\nkind: Pod\nmetadata:\n  name: web\n';

  it('is the line of the field in the message', () => {
    const config = 'kind: KubeSchedulerConfiguration\nprofiles:\n- plugins:\n    score:\n      enabled:\n      - name: Nope\n';
    expect(lineOfProblem(config, 'profiles[0].plugins.score.enabled[0].name: there is no plugin Nope')).toBe(6);
    expect(lineOfProblem(`${TEXT}spec:\n  priority: x\n`, 'Pod web: spec.priority: must be an integer')).toBe(9);
  });

  it('is recognized in both languages when the message names it', () => {
    expect(['line 19: the key', '19행: 키', 'Pod web: no line'].map(namedLine)).toEqual([19, 19, undefined]);
  });

  it('is the line, or that of the object or document, in the message', () => {
    expect(lineOfProblem(TEXT, 'document 2: Pod web: spec.containers is missing')).toBe(7);
    expect(lineOfProblem(TEXT, 'document 2 is not an object')).toBe(5);
    expect(lineOfProblem(TEXT, 'line 7: a mapping was expected')).toBe(7);
    expect(lineOfProblem(TEXT, 'there is nothing')).toBeUndefined();
  });
});
