/**
 * Writes patched copies of files of the user's Go standard library, for `go build -overlay`. The copies call the
 * gate, dsdebug's Go code that logs an operation and can delay it, at each function in `hooks.ts`. The installed
 * files are not changed, and the copies keep their line numbers.
 */

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { HOOKS, type Hook } from './hooks.ts';

/** The name under which a file imports the package of the gate, whether or not it has that import already. */
const ALIAS = 'dsdebug';

export interface Overlay {
  /** The `Replace` of `go build -overlay`. */
  readonly replacements: Record<string, string>;
  /** The hooks that do not match this release, such as `chansend in runtime/chan.go`. */
  readonly missing: readonly string[];
}

/** @param gate the folder with a file for each package that the gate extends @param out a new folder */
export function writeOverlay(goroot: string, gate: string, out: string): Overlay {
  const root = join(goroot, 'src');
  const texts = new Map(
    readdirSync(gate).map((name) => [
      `${name.slice(0, -'.go'.length)}/dsdebug.go`,
      readFileSync(join(gate, name), 'utf8'),
    ]),
  );
  // Go's cache keeps the path of an overlaid file. Every package depends on `runtime`, so this constant forces a
  // rebuild for another root.
  texts.set(
    'runtime/dsdebug_root.go',
    `package runtime\n\nconst DsdebugRoot = ${JSON.stringify(`${root}/`)}\n`,
  );
  const missing: string[] = [];
  for (const [file, hooks] of Map.groupBy(HOOKS, (hook) => hook.file)) {
    const isThere = existsSync(join(root, file));
    if (!isThere && hooks.every(({ isOptional }) => isOptional)) continue;
    const lines = isThere ? readFileSync(join(root, file), 'utf8').split('\n') : [];
    const prefix = file.startsWith('runtime/') ? '' : `${ALIAS}.`;
    for (const hook of hooks)
      if (!insert(lines, hook, prefix) && !hook.isOptional) missing.push(`${hook.name} in ${file}`);
    const clause = lines.findIndex((line) => line.startsWith('package '));
    if (prefix) lines[clause] = `${lines[clause]?.split(' ', 2).join(' ')}; import ${ALIAS} "runtime"`;
    texts.set(file, lines.join('\n'));
  }
  mkdirSync(out, { recursive: true });
  const replacements = Array.from(texts, ([file, text]) => {
    const path = join(out, file.replaceAll('/', '-'));
    writeFileSync(path, text);
    return [join(root, file), path];
  });
  return { replacements: Object.fromEntries(replacements), missing };
}

/** @returns whether the file has the function, with the parameters that the hook names */
function insert(lines: string[], { name, code, results }: Hook, prefix: string): boolean {
  const [method, type] = name.split('.').reverse();
  const at = lines.findIndex((line) => {
    const head = HEAD.exec(line)?.groups;
    return head !== undefined && head.name === method && head.type === type && line.includes(' {');
  });
  const line = lines[at];
  const { 0: start = '', groups } = HEAD.exec(line ?? '') ?? {};
  if (line === undefined) return false;
  const names = [groups?.receiver, ...parametersIn(line.slice(start.length))];
  let isComplete = true;
  const filled = code.replaceAll('runtime.', prefix).replace(/\$([r\d])/g, (_, which: string) => {
    const found = names[which === 'r' ? 0 : Number(which)];
    isComplete &&= found !== undefined;
    return found ?? '';
  });
  const [signature, body] = [line.slice(0, line.indexOf(' {')), line.slice(line.indexOf(' {') + 2)];
  const head = results ? `${signature.slice(0, signature.lastIndexOf('('))}(${results})` : signature;
  lines[at] = `${head} { if ${prefix}DsdebugIsOn() { ${filled} };${body}`;
  return isComplete;
}

const HEAD = /^func (?:\((?<receiver>\w{1,40}) \*(?<type>\w{1,40})\) )?(?<name>\w{1,40})\(/;

/** @param rest what follows the opening parenthesis */
function parametersIn(rest: string): string[] {
  const parameters = [''];
  let depth = 0;
  for (const char of rest) {
    depth += Number(char === '(') - Number(char === ')');
    if (depth < 0) break;
    if (char === ',' && depth === 0) parameters.push('');
    else parameters[parameters.length - 1] += char;
  }
  return parameters.flatMap((text) => text.trim().split(' ', 1)[0] || []);
}
