import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { alarmsIn, alarmsOf } from './alarms.ts';

const RECORDINGS = ['redis-crash-loop', 'etcd-healthy-rolling-restart', 'redis-sentinel-cut-pair'];
const UID = '3e14c8df-19ab-4c77-a276-0c5fd3a90b12';

/** Names of the log of a node's process that was started `run` times before. */
const NAMES: Record<string, (node: string, run: number) => string> = {
  'pods of Kubernetes': (node, run) => `pods/shop_${node}_${UID}/store/${run}.log`,
  'containers of Kubernetes': (node, run) => `${node}_shop_store-${String(9 - run).repeat(64)}.log`,
  glog: (node, run) => `store.${node}.root.log.INFO.20261122-16400${run}.${1000 + run}`,
  CockroachDB: (node, run) => `store.${node}.root.2026-11-22T16_40_0${run}Z.00${1000 + run}.log`,
  'numbers that grow': (node, run) => (run === 0 ? `${node}.log` : `${node}.${run}.log`),
};

/** Splits a log at each repetition of its first line: the runs of its process. */
function runsOf(log: string): string[] {
  const lines = log.split('\n');
  const [opening = ''] = lines;
  const isStart = (line: string): boolean =>
    line !== '' && line.replace(/\d/g, '') === opening.replace(/\d/g, '');
  const starts = lines.flatMap((line, i) => (isStart(line) ? [i] : []));
  return starts.map((start, i) => `${lines.slice(start, starts[i + 1]).join('\n')}\n`);
}

describe('one file per run of a process gives the same findings', () => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'runs-'));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it.each(RECORDINGS.flatMap((name) => Object.keys(NAMES).map((by) => [name, by] as const)))(
    '%s, named as %s',
    async (name, by) => {
      const logs = fileURLToPath(new URL(`${name}/logs`, import.meta.url));
      const root = join(folder, `${name}-${by.replaceAll(' ', '-')}`);
      for (const file of readdirSync(logs)) {
        for (const [run, text] of runsOf(readFileSync(join(logs, file), 'utf8')).entries()) {
          const path = join(root, NAMES[by]?.(basename(file, '.log'), run) ?? file);
          mkdirSync(dirname(path), { recursive: true });
          writeFileSync(path, text);
        }
      }
      expect(await alarmsIn(root)).toEqual(await alarmsOf(name));
    },
  );

  it.each(RECORDINGS)('%s, rotated in the middle', async (name) => {
    const logs = fileURLToPath(new URL(`${name}/logs`, import.meta.url));
    const root = join(folder, `${name}-rotated`);
    mkdirSync(root, { recursive: true });
    for (const file of readdirSync(logs)) {
      const lines = readFileSync(join(logs, file), 'utf8').split('\n');
      const middle = Math.floor(lines.length / 2);
      writeFileSync(join(root, `${file}.1`), `${lines.slice(0, middle).join('\n')}\n`);
      writeFileSync(join(root, file), lines.slice(middle).join('\n'));
    }
    expect(await alarmsIn(root)).toEqual(await alarmsOf(name));
  });
});
