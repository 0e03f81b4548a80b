import type { MomentRecord } from '../wire';

export const moment = (from_ns: number, fields: Partial<MomentRecord> = {}): MomentRecord => ({
  type: 'moment', id: `moment/${from_ns}`, kind: 'message', flow: 1, event: from_ns, time_ns: from_ns, from_ns, to_ns: from_ns + 1000, ms: 1000, sentence: '',
  source: '', target: '', protocol: 'api', subject: '', label: '', tone: 'plain', pod: '', node: '', nodes: [], cpu_milli: 0, memory_bytes: 0, is_last: false, ...fields,
});
