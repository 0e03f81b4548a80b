import { beforeEach, describe, expect, it } from 'vitest';
import { settings } from '../../settings/settings.svelte';
import type { RemedyView, WayInView } from '../../wire';
import { eventText, remedyText, wayInText } from './why';

const remedy = (en: string, ko = en): RemedyView => ({ plugin: 'P', kind: 'k', arguments: {}, text: { en, ko } });
const UNCORDON = remedy('uncordon the node', '노드의 cordon 풀기');
const LESS = remedy('lower the Pod’s cpu request by 500m', 'Pod의 cpu 요청을 500m 줄이기');

describe('texts of remedies', () => {
  beforeEach(() => {
    settings.language = 'en';
  });

  it('say which changes would make the Pod fit', () => {
    expect(remedyText([LESS])).toBe('To fit here: lower the Pod’s cpu request by 500m.');
    expect(remedyText([UNCORDON, LESS])).toBe('To fit here: uncordon the node and lower the Pod’s cpu request by 500m.');
    expect(remedyText([])).toBe('');
    settings.language = 'ko';
    expect(remedyText([UNCORDON, LESS])).toBe('필요한 변경: 노드의 cordon 풀기, Pod의 cpu 요청을 500m 줄이기');
  });

  it('name the smallest change for the whole Pod', () => {
    const way: WayInView = { node: 'worker-2', remedies: [remedy('uncordon worker-2')], nodes: 1 };
    expect(wayInText(way)).toBe('Smallest change that would make the Pod fit: uncordon worker-2.');
    expect(wayInText({ ...way, nodes: 3 })).toBe('Smallest change that would make the Pod fit: uncordon worker-2. The same kind of change works for 3 nodes.');
  });

  it('describe the events that requeue a Pod, and show unknown events unchanged', () => {
    expect(eventText('AssignedPod/Delete')).toBe('the removal of a Pod from a node');
    expect(eventText('Node/Unheard')).toBe('Node/Unheard');
  });
});
