// static/build/saved/: the page as one script and one style sheet, for the files that Share saves. They are made of the finished
// chunks, so nothing is compiled twice.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { build, normalizePath, type Plugin, type Rolldown } from 'vite';

/** The lazy parts that need a server. */
const LEFT_OUT = /\/src\/(views\/(terminal|exercises|explain|compare|access)\/|teaching\/(saved\/making\/|Recorder|handout|exporting))/;
const PRELOADS = /__vite__mapDeps\(\[[\d,]*\]\)/g;
/** Joins a path with forward slashes, as Vite does in module ids, also on Windows. */
const resolve = (...parts: string[]) => normalizePath(path.resolve(...parts));

export function savedPage(): Plugin {
  return {
    name: 'saved-page',
    apply: (config, { command }) => command === 'build' && !config.build?.ssr,
    async writeBundle({ dir = '' }, bundle) {
      const chunks = new Map(Object.values(bundle).flatMap((each) => (each.type === 'chunk' ? [[resolve(dir, each.fileName), each] as const] : [])));
      const entry = [...chunks].find(([, chunk]) => chunk.isEntry)![0];
      const isLeftOut = (name: string) => {
        const { facadeModuleId, moduleIds = [] } = chunks.get(resolve(dir, 'assets', name)) ?? {};
        return LEFT_OUT.test(normalizePath(facadeModuleId ?? moduleIds.at(-1) ?? ''));
      };
      const load = (id: string) =>
        chunks.get(normalizePath(id))?.code.replace(PRELOADS, '[]').replace(/import\([`"]\.\/([^`"]+)[`"]\)/g, (all, name: string) => (isLeftOut(name) ? 'Promise.reject(new Error())' : all));
      const [{ output }] = (await build({
        configFile: false,
        logLevel: 'error',
        plugins: [{ name: 'chunks', enforce: 'pre', load }],
        build: { write: false, target: 'es2022', lib: { entry, formats: ['es'] }, rolldownOptions: { output: { codeSplitting: false, minify: true } } },
      })) as [Rolldown.RolldownOutput];
      // The first screen's styles come first, as on the page.
      const used = [entry, ...output[0].moduleIds].flatMap((id) => [...(chunks.get(normalizePath(id))?.viteMetadata?.importedCss ?? [])]);
      const first = chunks.get(entry)!.imports.flatMap((name) => [...(chunks.get(resolve(dir, name))?.viteMetadata?.importedCss ?? [])]);
      const styles = [...new Set([used[0]!, ...first, ...used])].map((name) => (bundle[name] as Rolldown.OutputAsset).source);
      mkdirSync(resolve(dir, 'saved'), { recursive: true });
      writeFileSync(resolve(dir, 'saved/page.js'), output[0].code);
      writeFileSync(resolve(dir, 'saved/page.css'), styles.join(''));
    },
  };
}
