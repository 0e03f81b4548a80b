import { bytesText } from '../../../text/format';
import type { Focus } from './focus';

/** An amount of CPU or memory as a manifest would have it. */
export function amountOf(value: number, gauge: Focus['gauge']): string {
  if (gauge === 'cpu') return `${value}m`;
  if (value >= 2 ** 20) return bytesText(value * 2 ** 20);
  return value < 1024 ? `${value}Mi` : `${Number((value / 1024).toFixed(1))}Gi`;
}
