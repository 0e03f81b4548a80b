/** The YAML editor. It is large, so it is loaded when an object is opened. */
import { autocompletion, type Completion, type CompletionContext, completionKeymap, type CompletionResult, startCompletion } from '@codemirror/autocomplete';
import { yaml } from '@codemirror/lang-yaml';
import { foldEffect, indentUnit } from '@codemirror/language';
import { type Diagnostic, forceLinting, linter, lintGutter } from '@codemirror/lint';
import { Annotation, Compartment, EditorState, Prec } from '@codemirror/state';
import { EditorView, hoverTooltip, keymap, type ViewUpdate } from '@codemirror/view';
import { basicSetup } from 'codemirror';
import { t } from '../../text/index.svelte';
import '../../text/later';
import { codeTheme } from './codetheme';
import { samePlace } from './cursor';
import { noiseIn } from './noise';
import { placeAt, type Schema, type Schemas, valuesOf } from './schema';
import { brokenAt, entriesOf, locate, parseYaml, stepsOf } from './yamlpath';

/** A problem that the schema does not find: an error from the API server, or a conflict with another change. */
export interface Complaint {
  path: string;
  text: string;
  severity: 'error' | 'warning';
  /** Its position, if no field is given. */
  line?: number;
  /** A suggested value. */
  instead?: string;
}

export interface Handlers {
  /** `replaced`: the whole text was replaced by pasting. */
  typed: (text: string, replaced: boolean) => void;
  save: () => void;
  label: string;
  /** The caller parses the text itself and reports syntax errors. */
  judged?: boolean;
}

const OwnChange = Annotation.define<boolean>();
/** The problems have changed, but not the text. */
const Refreshed = Annotation.define<boolean>();

export class YamlEditor {
  readonly view: EditorView;
  private readonly locked = new Compartment();
  private schemas: Schemas | null = null;
  private complaints: Complaint[] = [];

  constructor(parent: HTMLElement, text: string, private readonly handlers: Handlers) {
    const save = () => {
      handlers.save();
      return true;
    };
    this.view = new EditorView({
      parent,
      state: EditorState.create({
        doc: text,
        extensions: [
          Prec.high(keymap.of([{ key: 'Mod-s', run: save, preventDefault: true }, { key: 'Mod-Enter', run: save }, ...completionKeymap])),
          basicSetup,
          yaml(),
          indentUnit.of('  '),
          codeTheme,
          lintGutter(),
          linter(() => this.diagnostics(), { delay: 350, needsRefresh: (update) => update.transactions.some((transaction) => transaction.annotation(Refreshed) ?? false) }),
          autocompletion({ override: [(context) => this.complete(context)], icons: false }),
          hoverTooltip((_, pos) => this.describe(pos), { hoverTime: 350 }),
          this.locked.of([]),
          EditorView.contentAttributes.of({ tabindex: '0', 'aria-label': handlers.label, 'data-testid': 'yaml-editor' }),
          EditorView.updateListener.of((update) => {
            if (!update.docChanged || update.transactions.every((transaction) => transaction.annotation(OwnChange))) return;
            this.complaints = this.complaints.filter((complaint) => complaint.severity === 'warning');
            const replaced = isReplaced(update);
            if (replaced) this.fold();
            handlers.typed(this.text(), replaced);
          }),
        ],
      }),
    });
    this.fold();
  }

  text(): string {
    return this.view.state.doc.toString();
  }

  /** Shows another text. If the old one was edited, undo brings it back. */
  show(text: string): void {
    if (text === this.text()) return;
    const top = this.view.scrollDOM.scrollTop;
    const insert = this.view.state.toText(text);
    const selection = samePlace(this.view.state.selection, this.text(), insert.toString());
    this.view.dispatch({ changes: { from: 0, to: this.view.state.doc.length, insert }, selection, annotations: OwnChange.of(true) });
    this.view.scrollDOM.scrollTop = top;
    this.fold();
  }

  private fold(): void {
    const { doc } = this.view.state;
    this.view.dispatch({ effects: noiseIn(this.text()).map(([first, last]) => foldEffect.of({ from: doc.line(first).to, to: doc.line(last).to })) });
  }

  know(schemas: Schemas | null): void {
    this.schemas = schemas;
    this.tell();
  }

  lock(readOnly: boolean): void {
    this.view.dispatch({ effects: this.locked.reconfigure(readOnly ? [EditorState.readOnly.of(true)] : []) });
  }

  complain(complaints: Complaint[]): void {
    this.complaints = complaints;
    this.tell();
  }

  private tell(): void {
    this.view.dispatch({ annotations: Refreshed.of(true) });
    forceLinting(this.view);
  }

  /** The line of a field, from 1. */
  lineOf(path: string): number {
    const entry = locate(entriesOf(this.text()), stepsOf(path));
    return this.view.state.doc.lineAt(Math.min(entry?.at.from ?? 0, this.view.state.doc.length)).number;
  }

  goTo(line: number): void {
    const at = this.view.state.doc.line(Math.max(1, Math.min(line, this.view.state.doc.lines))).from;
    this.view.dispatch({ selection: { anchor: at }, effects: EditorView.scrollIntoView(at, { y: 'center' }) });
    this.view.focus();
  }

  destroy(): void {
    this.view.destroy();
  }

  private diagnostics(): Diagnostic[] {
    const text = this.text();
    const tree = parseYaml(text);
    const entries = entriesOf(text, tree);
    const found: Diagnostic[] = [];
    const broken = this.handlers.judged ? null : brokenAt(tree);
    if (broken) found.push({ from: broken.from, to: Math.max(broken.to, Math.min(broken.from + 1, text.length)), severity: 'error', message: t('yaml.broken') });
    for (const finding of this.schemas?.check(entries) ?? []) {
      const meant = finding.args['meant'];
      found.push({
        from: finding.from,
        to: Math.min(finding.to, text.length),
        severity: 'error',
        message: t(`yaml.${finding.kind}`, finding.args),
        ...(meant ? { actions: [{ name: meant, apply: (view, from, to) => view.dispatch({ changes: { from, to, insert: meant } }) }] } : {}),
      });
    }
    for (const { path, text: message, severity, instead, line } of this.complaints) {
      const entry = locate(entries, stepsOf(path));
      const { doc } = this.view.state;
      const whole = line !== undefined && line <= doc.lines ? doc.line(line) : null;
      const place = whole && whole.to > whole.from ? { from: whole.from, to: whole.to } : entry && entry.kind === 'scalar' && entry.value.to > entry.value.from ? entry.value : (entry?.at ?? { from: 0, to: Math.min(1, text.length) });
      found.push({
        ...place,
        severity,
        message: path ? `${path}: ${message}` : message,
        ...(instead !== undefined && entry?.kind === 'scalar' ? { actions: [{ name: t('yaml.take', { value: instead }), apply: (view, from, to) => view.dispatch({ changes: { from, to, insert: instead } }) }] } : {}),
      });
    }
    return found;
  }

  private complete(context: CompletionContext): CompletionResult | null {
    if (!this.schemas) return null;
    const text = this.text();
    const place = placeAt(text, context.pos);
    if (!place || (!context.explicit && place.mode === 'key' && place.from === context.pos)) return null;
    if (place.mode === 'value') {
      const schema = this.schemas.at(place.path);
      const values = schema ? valuesOf(schema) : [];
      return values.length > 0 ? { from: place.from, options: values.map((label) => ({ label, type: 'enum' })), validFor: /^[\w.-]*$/ } : null;
    }
    const there = locate(entriesOf(text), place.path);
    const taken = there && there.path.length === place.path.length ? (there.keys ?? []) : [];
    const word = text.slice(place.from, context.pos);
    const colon = /^[\w.-]*:/.test(text.slice(place.from));
    const options = this.schemas
      .fields(place.path)
      .filter((field) => field.name === word || !taken.includes(field.name))
      .map((field): Completion => ({
        label: field.name,
        detail: `${typeOf(field.schema)}${field.required ? ` · ${t('yaml.needed')}` : ''}`,
        ...(field.schema.description ? { info: field.schema.description } : {}),
        boost: field.required ? 2 : 0,
        apply: colon ? field.name : insertion(field.name, field.schema, place.from - (text.lastIndexOf('\n', place.from - 1) + 1)),
      }));
    return options.length > 0 ? { from: place.from, options, validFor: /^[\w.-]*$/ } : null;
  }

  private describe(pos: number): { pos: number; end: number; create: () => { dom: HTMLElement } } | null {
    const entry = entriesOf(this.text()).findLast((item) => typeof item.path.at(-1) === 'string' && item.at.from <= pos && pos <= item.at.to);
    const schema = entry && this.schemas?.at(entry.path);
    if (!entry || !schema) return null;
    return {
      pos: entry.at.from,
      end: entry.at.to,
      create: () => {
        const dom = document.createElement('div');
        dom.className = 'cm-diagnostic';
        const head = document.createElement('strong');
        head.textContent = `${entry.path.filter((step) => typeof step === 'string').join('.')}  ${typeOf(schema)}`;
        const text = document.createElement('div');
        text.textContent = schema.description ?? '';
        dom.append(head, text);
        return { dom };
      },
    };
  }
}

/** Whether a paste has replaced everything except white space. */
function isReplaced(update: ViewUpdate): boolean {
  if (!update.transactions.some((transaction) => transaction.isUserEvent('input.paste'))) return false;
  let left = '';
  update.changes.iterGaps((from, _, length) => (left += update.startState.sliceDoc(from, from + length)));
  return left.trim() === '';
}

function typeOf(schema: Schema): string {
  if (schema.type === 'array') return `[]${schema.items?.type ?? t('yaml.objects')}`;
  return schema.format && schema.format !== 'free' ? `${schema.type ?? ''} (${schema.format})` : (schema.type ?? '');
}

/** A completed field, ready for typing its value: on the same line, or indented on the next one. */
function insertion(name: string, schema: Schema, column: number): Completion['apply'] {
  return (view, completion, from, to) => {
    const inner = ' '.repeat(column);
    const text = schema.type === 'object' && schema.format !== 'free' ? `${name}:\n${inner}  ` : schema.type === 'array' ? `${name}:\n${inner}- ` : `${name}: `;
    view.dispatch({ changes: { from, to, insert: text }, selection: { anchor: from + text.length } });
    void completion;
    if (valuesOf(schema).length > 0) startCompletion(view);
  };
}

