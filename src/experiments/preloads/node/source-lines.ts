/**
 * Turns a stack frame into `file:line` in the original source, through the source maps of Node.js or of a test
 * runner. If the line cannot be known for sure, the result is undefined.
 */

import fs from 'node:fs';
import { findSourceMap, SourceMap, type SourceMapPayload } from 'node:module';
import { fileURLToPath } from 'node:url';
import { builtin } from './builtins.ts';
import { vitestState } from './running-test.ts';
import { unwatched } from './unwatched.ts';
import { apply, type Callable, field, isCallable } from './wrap.ts';

const { readFileSync } = fs;
const RealError = Error;
const lines = new Map<string, string | undefined>();
const verbatim = new Map<string, boolean>();
const vitestMaps = new WeakMap<object, SourceMap>();

export function sourceLine({
  file,
  callSite,
}: {
  file: string;
  callSite: NodeJS.CallSite;
}): string | undefined {
  const key = `${file}:${callSite.getPosition()}`;
  if (!lines.has(key)) {
    try {
      lines.set(
        key,
        unwatched(() => find(file, callSite)),
      );
    } catch {
      // The code has no file, or its source map is broken.
      lines.set(key, undefined);
    }
  }
  return lines.get(key);
}

function find(file: string, callSite: NodeJS.CallSite): string | undefined {
  const [line, column] = [callSite.getLineNumber(), callSite.getColumnNumber()];
  if (line === null || column === null || !file.startsWith('/')) return undefined;
  const nodeMap = findSourceMap(callSite.getFileName() ?? file);
  const map = nodeMap ?? vitestMapOf(file);
  if (map) {
    const entry = map.findEntry(line - 1, column - 1);
    if (!('originalLine' in entry) || entry.generatedLine !== line - 1) return undefined;
    const isElsewhere = nodeMap && entry.originalSource.startsWith('file:');
    return `${isElsewhere ? fileURLToPath(entry.originalSource) : file}:${entry.originalLine + 1}`;
  }
  if (isVerbatim(file, callSite)) return `${file}:${line}`;
  return vitestState() === undefined ? askFormatter(file, callSite) : undefined;
}

function vitestMapOf(file: string): SourceMap | undefined {
  const modules = field(vitestState(), 'evaluatedModules');
  const cache = field(vitestState(), 'moduleCache');
  const [byId, older] = [field(modules, 'getModuleSourceMapById'), field(cache, 'getSourceMap')];
  const payload = (
    isCallable(byId)
      ? field(apply(byId, modules, [file]), 'map')
      : isCallable(older) && apply(older, cache, [file])
  ) as SourceMapPayload | undefined;
  if (!payload) return undefined;
  if (!vitestMaps.has(payload)) vitestMaps.set(payload, new SourceMap(payload));
  return vitestMaps.get(payload);
}

/** Whether the code that runs is the text of its file, or that text with its types blanked out by Node.js. */
function isVerbatim(file: string, callSite: NodeJS.CallSite): boolean {
  const hash = callSite.getScriptHash();
  const key = `${hash} ${file}`;
  if (!verbatim.has(key)) {
    const text = readFileSync(file, 'utf8');
    const isRunning = (code: string): boolean => builtin('node:crypto').hash('sha256', code) === hash;
    verbatim.set(key, isRunning(text) || isRunning(text.replace(/^\ufeff/, '')) || isStripped(file));
  }
  return verbatim.get(key) === true;
}

/**
 * Whether Node.js itself has stripped the file's types. Other TypeScript compilers bring source maps or their own
 * stack formatter.
 */
function isStripped(file: string): boolean {
  return (
    /\.[cm]?ts$/.test(file) &&
    process.features.typescript === 'strip' &&
    ownFormatter() === undefined &&
    vitestState() === undefined &&
    (Reflect.get(process, 'moduleLoadList') as string[]).some((name) => name.includes('amaro'))
  );
}

/** The `Error.prepareStackTrace` that the program has installed, if any. */
function ownFormatter(): Callable | undefined {
  const format: unknown = RealError.prepareStackTrace;
  return isCallable(format) && format.name !== 'ErrorPrepareStackTrace' ? format : undefined;
}

/** Jest, ts-node and Babel apply their source maps when a stack is formatted. */
function askFormatter(file: string, callSite: NodeJS.CallSite): string | undefined {
  const format = ownFormatter();
  if (format === undefined) return undefined;
  const text = String(format(new RealError(), [callSite]));
  const at = text.lastIndexOf(`${file}:`);
  const line = Number.parseInt(text.slice(at + file.length + 1), 10);
  return at >= 0 && line > 0 ? `${file}:${line}` : undefined;
}
