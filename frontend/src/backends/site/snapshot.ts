/** Keeps Python's memory for the next visit. A visit works without it, so nothing here fails. */
import { ended, openDatabase, result } from './database';

/** `files`: those that Python has unpacked, by their paths. */
export interface Snapshot {
  memory: Blob;
  files: [string, Uint8Array][];
}

/** Python would run a memory that is cut short, and that can end the tab. */
type StoredSnapshot = Snapshot & { size: number };

const STORE = 'snapshot';
const ON_TRIAL = 'on trial';

/** It has one snapshot at most, and gives it only to the same files in the same version of the browser. */
export class KeptSnapshot {
  private readonly database: Promise<IDBDatabase>;
  private readonly key: string;

  constructor(storage: string, files: string) {
    this.database = (async () => openDatabase(`${storage} snapshot`, [STORE]))();
    this.key = `${files} ${navigator.userAgent}`;
  }

  /** Until `confirm`, it is on trial: if this start does not succeed, the next one does without it. */
  take(): Promise<Snapshot | undefined> {
    return this.change(async (store) => {
      const [snapshot, isOnTrial] = await Promise.all([result<StoredSnapshot | undefined>(store.get(this.key)), result(store.get(ON_TRIAL))]);
      if (!snapshot || isOnTrial || snapshot.size !== snapshot.memory.size) return void store.clear();
      store.put(true, ON_TRIAL);
      return snapshot;
    });
  }

  async confirm(): Promise<void> {
    await this.change((store) => store.delete(ON_TRIAL));
  }

  async replace(snapshot: Snapshot | undefined): Promise<void> {
    await this.change((store) => {
      store.clear();
      if (snapshot) store.put({ ...snapshot, size: snapshot.memory.size } satisfies StoredSnapshot, this.key);
    });
  }

  private async change<T>(work: (store: IDBObjectStore) => T | Promise<T>): Promise<T | undefined> {
    try {
      const transaction = (await this.database).transaction(STORE, 'readwrite');
      return (await Promise.all([work(transaction.objectStore(STORE)), ended(transaction)]))[0];
    } catch {
      return undefined;
    }
  }
}
