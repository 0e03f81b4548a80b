/** Keeps a check across reloads. Its files hold real secrets, so it uses the tab's storage, which ends with the tab. */
import type { CheckReportView, CheckRequest, FindingView } from '../../wire';

const RESULT = 'orrery-check';
const FILES = 'orrery-check-files';
/** Browsers store about 5 million, and the drafts of other views need room too. */
const MOST_CHARACTERS = 2_000_000;

export type CheckInput = Pick<CheckRequest, 'name' | 'files' | 'is_example'>;
export type Fixable = FindingView & { fix: NonNullable<FindingView['fix']> };
export interface CheckResult {
  name: string;
  applied: Fixable[];
  report: CheckReportView | null;
  isOutdated: boolean;
}

function read(key: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

/** Returns false, and leaves no older value behind, if the value does not fit. Null only removes the older value. */
function write(key: string, value: unknown): boolean {
  try {
    sessionStorage.removeItem(key);
    const text = JSON.stringify(value);
    if (text.length > MOST_CHARACTERS) return false;
    if (value !== null) sessionStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** What a reload would lose. Each step includes those before it. */
export type Loss = 'nothing' | 'files' | 'report' | 'fixes';

export const keptInput = () => read(FILES) as CheckInput | null;
export const keptResult = () => read(RESULT) as CheckResult | null;
export const keepInput = (input: CheckInput | null): boolean => write(FILES, input);

/** Keeps as much as fits. The files give way first, because people still have them, and the fixes last. */
export function keepResult(result: CheckResult | null): Loss {
  if (write(RESULT, result) || !result) return 'nothing';
  keepInput(null);
  if (write(RESULT, result)) return 'files';
  return write(RESULT, { ...result, report: null }) ? 'report' : 'fixes';
}
