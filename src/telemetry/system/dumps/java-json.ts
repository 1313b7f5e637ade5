/** Reads `jcmd Thread.dump_to_file -format=json`, token by token, so that each thread keeps its line. */

import { parseJson } from '#common/json';
import type { DumpReader, Thread } from './dump.ts';
import { JavaThreads } from './java-threads.ts';

const START = /^\{? ?"threadDump": ?\{/;
const LINE = /^(?:"|[{}[\]],?$)/;
/** A brace, or a string with the colon that makes it a key. */
const TOKEN = /[{}]|("(?:[^"\\]|\\.){0,20000}")(:)?/g;

export function javaJsonDump(first: string): DumpReader | undefined {
  if (!START.test(first)) return undefined;
  const threads = new JavaThreads();
  let depth = first.startsWith('{') ? 0 : 1;
  let key: string | undefined;
  let id: string | undefined;
  let timeMs: number | undefined;

  const takeValue = (value: string, place: Thread['place']): void => {
    if (key === 'time') timeMs ??= Date.parse(value) || undefined;
    else if (key === 'tid') id = value;
    else if (key === 'name') threads.add(value, id, place);
    else if (key === 'state') threads.setState(value);
    else if (key === 'stack') threads.addFrame(value);
    else if (key === 'blockedOn' || key === 'object') threads.addLock('wants', value);
    else if (key === 'waitingOn') threads.addLock('released', value);
    else if (key === 'locks') threads.addLock('holds', value);
  };

  return {
    noun: 'thread',
    take(written, place) {
      const text = written.trim();
      if (key !== undefined && (depth === 0 || START.test(text) || !LINE.test(text))) return false;
      for (const [token, quoted, colon] of text.matchAll(TOKEN)) {
        if (quoted === undefined) depth += token === '{' ? 1 : -1;
        else if (colon) key = quoted.slice(1, -1);
        else takeValue(String(parseJson(quoted) ?? ''), place);
      }
      return true;
    },
    finish: () => threads.finish(),
    details: () => ({ ...(timeMs !== undefined && { timeMs }), ...(depth > 0 && { flaw: 'is cut off' }) }),
  };
}
