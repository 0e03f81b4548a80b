// node site_digests.mjs FILES NAMES: runs site_digests.py with the Python of a site.

import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';

const [files, names] = process.argv.slice(2);
const { loadPyodide } = await import(`${files}/pyodide/pyodide.js`);
const { default: createPyodideModule } = await import(`${files}/pyodide/pyodide.asm.js`);
const python = await loadPyodide({ indexURL: `${files}/pyodide/`, createPyodideModule });
const { loader, contents, native } = JSON.parse(readFileSync(`${files}/start.json`));
for (const [path, name] of Object.entries(native)) {
  python.FS.mkdirTree(dirname(path));
  python.FS.writeFile(path, readFileSync(`${files}/${name}`));
}
const install = python.runPython(`${loader}\ninstall_from_javascript`);
install(contents, (name) => new Uint8Array(readFileSync(`${files}/python/${name}.pack`)));
try {
  console.log(python.runPython(`${readFileSync(new URL('site_digests.py', import.meta.url))}\ngc.enable()\ndigests`)(names));
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
