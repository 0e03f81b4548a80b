/** The files of a drop or of a file dialog. Of a folder only those are read that `orrery check` reads. */
import { readTextFile } from '../../model/textFile';
import { t } from '../../text/index.svelte';
import '../../text/later';
import type { DroppedFile } from '../../wire';

export const MOST_MIB = 40;
const MOST_FILES = 20_000;

export interface ChosenFile {
  /** With its folder, if a folder was chosen. */
  path: string;
  file: Blob;
}

const isLeftOut = (name: string) =>
  name.startsWith('.') || ['logs', 'events', 'events.json', 'node_modules'].includes(name);
const isInFolder = (path: string) => path.includes('/');

export const isRead = (path: string): boolean =>
  !isInFolder(path) || (/\.(ya?ml|json)$/i.test(path) && !path.split('/').slice(1).some(isLeftOut));

export const chosenIn = (files: FileList): ChosenFile[] =>
  [...files].map((file) => ({ path: file.webkitRelativePath || file.name, file }));

/** Must be called during the event. */
export async function droppedIn({ items, files }: DataTransfer): Promise<ChosenFile[]> {
  const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (!entries.some((entry) => entry.isDirectory)) return chosenIn(files);
  const found: ChosenFile[] = [];
  for (const entry of entries) {
    const path = entry.fullPath.slice(1);
    if (found.length > MOST_FILES) break;
    if (entry.isDirectory)
      entries.push(...(await childrenOf(entry as FileSystemDirectoryEntry)).filter(({ name }) => !isLeftOut(name)));
    else if (isRead(path))
      found.push({
        path,
        file: await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject)),
      });
  }
  return found;
}

async function childrenOf(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const [reader, children] = [folder.createReader(), [] as FileSystemEntry[]];
  for (;;) {
    const more = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (more.length === 0) return children;
    children.push(...more);
  }
}

/** Throws an error with a sentence for the user. */
export async function readChosen(chosen: ChosenFile[]): Promise<{ name: string; files: DroppedFile[] }> {
  const read = chosen.filter(({ path }) => isRead(path)).sort((one, other) => (one.path < other.path ? -1 : 1));
  if (read.length === 0) throw new Error(t('check.noFiles'));
  if (read.length > MOST_FILES || read.reduce((sum, { file }) => sum + file.size, 0) > MOST_MIB * 2 ** 20)
    throw new Error(t('check.tooLarge', { most: MOST_MIB, files: MOST_FILES }));
  const files = await Promise.all(
    read.map(async ({ path, file }) => {
      const text = await readTextFile(file);
      if (text === undefined) throw new Error(t('check.notText', { name: path }));
      return { name: path, text, is_found: isInFolder(path) };
    }),
  );
  const [first = '', ...others] = new Set(read.map(({ path }) => path.replace(/\/.*/, '/')));
  return { name: others.length > 0 ? t('check.andMore', { name: first, count: others.length }) : first, files };
}
