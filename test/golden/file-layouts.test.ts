import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { alarmsIn, alarmsOf } from './alarms.ts';

const RECORDINGS = ['etcd-healthy-rolling-restart', 'galera-transfer-denied', 'redis-crash-loop'];

const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');
const half = (lines: readonly string[]): number => lines.length >> 1;

/** Ways in which the log of a node is saved. */
const WAYS: Record<string, (node: string, lines: string[]) => Record<string, string>> = {
  'with numbered lines': (node, lines) => ({
    [`${node}.log`]: textOf(lines.map((line, i) => `${String(i + 1).padStart(6)}\t${line}`)),
  }),
  'newest first': (node, lines) => ({ [`${node}.log`]: textOf(lines.toReversed()) }),
  'with a hole': (node, lines) => ({
    [`${node}.log`]: `${textOf(lines.slice(0, 2))}${'\0'.repeat(900)}${textOf(lines.slice(2))}`,
  }),
  'in folders of hours': (node, lines) => ({
    [`2026/11/21/10/${node}.log`]: textOf(lines.slice(0, half(lines))),
    [`2026/11/21/11/${node}.log`]: textOf(lines.slice(half(lines))),
  }),
  'beside settings and notes': (node, lines) => ({
    [`${node}.log`]: textOf(lines),
    [`${node}.conf`]: '# The server stops on "No space left on device".\nstop = yes\n',
    'notes.md': 'We suspect a split brain.\nOut of memory was ruled out.\n',
  }),
};

describe('the findings do not depend on how the logs were saved', () => {
  it.each(RECORDINGS.flatMap((name) => Object.keys(WAYS).map((way) => [name, way] as const)))(
    '%s, %s',
    async (name, way) => {
      const logs = fileURLToPath(new URL(`${name}/logs`, import.meta.url));
      const files = readdirSync(logs).map((file) =>
        WAYS[way]?.(basename(file, '.log'), readFileSync(join(logs, file), 'utf8').trimEnd().split('\n')),
      );
      expect(await alarmsIn(temporaryFolder(Object.assign({}, ...files)))).toEqual(await alarmsOf(name));
    },
  );
});
