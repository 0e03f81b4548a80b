// node pyodide.mjs FOLDER_OF_PYODIDE compile|start, with the work as JSON on its input (see packs.py).

import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';

const [home, command] = process.argv.slice(2);
const asked = await json(process.stdin);
const { loadPyodide } = await import(pathToFileURL(`${home}/pyodide.mjs`));
const pyodide = await loadPyodide();

const COMPILE = `
import importlib.util, marshal, warnings
warnings.simplefilter("ignore")
header = importlib.util.MAGIC_NUMBER + b"\\1" + bytes(11)  # with a hash that is never checked
lambda source, name: header + marshal.dumps(compile(source, name, "exec", dont_inherit=True))
`;

function compile({ folder, modules }) {
  const compiled = pyodide.runPython(COMPILE);
  for (const [name, key, source] of modules) {
    const code = compiled(source, name);
    writeFileSync(`${folder}/${key}.${process.pid}`, code.toJs());
    renameSync(`${folder}/${key}.${process.pid}`, `${folder}/${key}`);
    code.destroy();
  }
}

/** Prints the top-level modules that were imported. */
async function start({ packs, loader, settings }) {
  const install = pyodide.runPython(`${loader}\nlambda names, fetch: install(names, lambda name: fetch(name).to_bytes())`);
  install(Object.keys(packs), (name) => new Uint8Array(readFileSync(packs[name])));
  const { promise: answered, resolve: reply } = Promise.withResolvers();
  const server = pyodide.pyimport('orrery.in_browser.server').BrowserServer(settings, '/data', { reply });
  await server.start();
  server.request('1', 'GET', '/api/info', '');
  await answered;
  console.log(pyodide.runPython('import json; json.dumps(sorted({name.partition(".")[0] for name in sys.modules}))'));
}

try {
  await { compile, start }[command](asked);
  process.stdout.write('', () => process.exit(0));
} catch (error) {
  process.stderr.write(`${error.message}\n`, () => process.exit(1));
}
