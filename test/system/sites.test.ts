import { describe, expect, it } from 'vitest';
import { selectNodes } from '../../src/old-diagnosis/answer/select-nodes.ts';
import { newIdentityHints, readIdentityHints } from '../../src/system/identity-hints.ts';
import { resolveNodes } from '../../src/system/resolve-nodes.ts';
import { sitesOf } from '../../src/system/sites.ts';
import type { HintedStream } from '../../src/system/streams.ts';
import { diagnoseLogs, type Logs } from '../synthetic/diagnose-logs.ts';
import { every, service } from '../synthetic/write-log.ts';

function stream(source: string, ...lines: string[]): HintedStream {
  const hints = newIdentityHints();
  for (const line of lines) readIdentityHints(hints, line);
  return { key: source, source, rawNode: undefined, records: 100, hints };
}

const cluster = (folder: string, subnet: number, ...more: string[]): HintedStream[] =>
  ['oak', 'elm', 'ash'].map((name, i) =>
    stream(`${folder}/${name}.log`, `listening on 10.0.${subnet}.${i + 1}:8300`, ...more),
  );
const folder = (name: string, stems: readonly string[], ...lines: string[]): HintedStream[] =>
  stems.map((stem) => stream(`${name}/${stem}.log`, ...lines));
const WORKERS = ['worker-1', 'worker-2', 'api'];

describe('folders with logs of the same names', () => {
  it.each([
    ['each has hosts of its own', [...cluster('eu', 1), ...cluster('us', 2)]],
    ['both use the same private addresses', [...cluster('eu', 1), ...cluster('us', 1)]],
    [
      'each holds numbered members and names no address',
      [...folder('eu', WORKERS), ...folder('us', WORKERS)],
    ],
  ])('are sites where %s', (_, streams) => expect(sitesOf(streams)).toHaveLength(2));

  it.each([
    ['one mentions a host of the other', [...cluster('eu', 1, 'dial 10.0.2.1:8300'), ...cluster('us', 2)]],
    [
      'they call the same server',
      ['m1', 'm2'].flatMap((name) => folder(name, WORKERS, 'connected to 10.0.0.9:5432')),
    ],
    [
      'they hold the programs of a machine',
      ['m1', 'm2'].flatMap((name) => folder(name, ['agent', 'db', 'proxy'])),
    ],
    ['a log lies beside them', [...cluster('eu', 1), ...cluster('us', 2), stream('gateway.log')]],
  ])('are no sites where %s', (_, streams) => expect(sitesOf(streams)).toEqual([]));
});

describe('one system at two sites', () => {
  const site = (name: string, downS?: number): Logs => {
    const work = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'info "request completed"');
    const failed = 'error "call failed" "error":"dial tcp db-1:5432: connect: connection refused"';
    const again = `90 info "starting server"\n${work(91, 200)}`;
    return {
      [`${name}/db-1.log`]: service('db')(work(0, downS ?? 200), downS ? again : ''),
      [`${name}/db-2.log`]: service('db')(work(0, 200)),
      [`${name}/shop.log`]: service('shop')(work(0, 200), downS ? every(1, downS + 1, 89, failed) : ''),
    };
  };

  it.each(['eu', 'us'])('resolves a name to the node at the same site (%s)', (hit) => {
    const [first] = diagnoseLogs({ ...site('eu'), ...site('us'), ...site(hit, 60) });
    expect(first).toMatchObject({ pattern: 'node-crash', culprits: [`${hit}/db-1`] });
    expect(first?.nodes).toEqual([`${hit}/db-1`, `${hit}/shop`]);
  });

  it('selects the nodes of all sites by a bare name', () => {
    const directory = resolveNodes([...cluster('eu', 1), ...cluster('us', 2)]);
    expect(selectNodes(['oak'], directory).names).toEqual(['eu/oak', 'us/oak']);
  });
});
