// node pyodide.mjs FOLDER_OF_PYODIDE compile|start|compress, with the work as JSON on its input (see packs.py).

import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import zlib from 'node:zlib';

const [home, command] = process.argv.slice(2);
const asked = await json(process.stdin);
const { loadPyodide } = await import(pathToFileURL(`${home}/pyodide.mjs`));

function compressed(path, level) {
  const { ZSTD_c_compressionLevel, ZSTD_c_windowLog } = zlib.constants;
  return promisify(zlib.zstdCompress)(readFileSync(path), { params: { [ZSTD_c_compressionLevel]: level, [ZSTD_c_windowLog]: 24 } });
}

/** A higher level takes five times as long, and saves 3 %. */
const compress = ({ folder }) => Promise.all(readdirSync(folder).map(async (name) => writeFileSync(`${folder}/${name}`, await compressed(`${folder}/${name}`, 10))));

async function compile({ compiler, folder, modules }) {
  const pyodide = await loadPyodide({ env: { PYTHONNODEBUGRANGES: '1' } });
  const bytecode = pyodide.runPython(`${compiler}\nimport gc\ngc.disable()\nbytecode`);
  for (const [path, key, source] of modules) {
    const code = bytecode(source, path);
    writeFileSync(`${folder}/${key}.${process.pid}`, code.toJs());
    renameSync(`${folder}/${key}.${process.pid}`, `${folder}/${key}`);
    code.destroy();
  }
}

/** Prints the paths of the modules that were imported before the loader, and after it. */
async function start({ contents, pack, loader, settings }) {
  const [pyodide, data] = await Promise.all([loadPyodide(), compressed(pack, 1)]);
  const install = pyodide.runPython(`${loader}\ninstall_from_javascript`);
  const standard = () => pyodide.runPython(`[
    module.__file__.partition(".zip/")[2] for module in sys.modules.values()
    if isinstance(getattr(module, "__loader__", None), zipimporter)
  ]`).toJs();
  const before = standard();
  const packs = install(JSON.stringify(contents), () => new Uint8Array(data));
  const { promise: answered, resolve: reply } = Promise.withResolvers();
  const server = pyodide.pyimport('orrery.site.browser.server').BrowserServer(settings, '/data', { reply });
  await server.start();
  server.request('1', 'GET', '/api/info', '');
  await answered;
  console.log(JSON.stringify([before, [...standard(), ...packs.found]]));
}

try {
  await { compile, start, compress }[command](asked);
  process.stdout.write('', () => process.exit(0));
} catch (error) {
  process.stderr.write(`${error.message}\n`, () => process.exit(1));
}
