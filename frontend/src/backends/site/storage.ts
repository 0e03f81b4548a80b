/** The data folder of a static site, in the browser's database. Only the tab that has opened it last may write. */
import { ended, openDatabase, result } from './database';

const [FILES, OWNER] = ['files', 'owner'];

export class KeptFiles {
  private readonly token = crypto.getRandomValues(new Uint32Array(2)).join();
  /** Changes that could not be written yet; undefined: the file was deleted. */
  private readonly unsaved = new Map<string, Uint8Array | undefined>();

  private constructor(private readonly database: IDBDatabase) {}

  static async open(name: string): Promise<KeptFiles> {
    return new KeptFiles(await openDatabase(name, [FILES, OWNER]));
  }

  /** All files by their paths. From now on they belong to this tab. */
  async take(): Promise<[string, Uint8Array][]> {
    const transaction = this.database.transaction([FILES, OWNER], 'readwrite');
    transaction.objectStore(OWNER).put(this.token, OWNER);
    const files = transaction.objectStore(FILES);
    const [paths, contents] = await Promise.all([result(files.getAllKeys()), result(files.getAll())]);
    return paths.map((path, index) => [path as string, contents[index] as Uint8Array]);
  }

  /** Writes all changes or none. False if another tab has taken the files. */
  async save(changes: Iterable<[string, Uint8Array | undefined]>): Promise<boolean> {
    for (const [path, contents] of changes) this.unsaved.set(path, contents);
    const transaction = this.database.transaction([FILES, OWNER], 'readwrite');
    if ((await result(transaction.objectStore(OWNER).get(OWNER))) !== this.token) return false;
    const files = transaction.objectStore(FILES);
    for (const [path, contents] of this.unsaved) void (contents ? files.put(contents, path) : files.delete(path));
    await ended(transaction);
    this.unsaved.clear();
    return true;
  }
}
